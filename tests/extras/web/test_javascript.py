"""Tests of the linker that turns a page's ES modules into one inline script."""

from __future__ import annotations

import pytest

from sim.extras.web.javascript import bundle_javascript_file, bundle_javascript_modules


def test_dependencies_are_linked_once_and_before_their_importers() -> None:
    sources = {
        "main.js": 'import { twice } from "./maths.js";\nimport {\n  TWO,\n} from "./constants.js";\ntwice(TWO);\n',
        "maths.js": 'import { TWO } from "./constants.js";\nexport function twice(x) {\n  return TWO * x;\n}\n',
        "constants.js": "export const TWO = 2;\n",
        "unused.js": "export const THREE = 3;\n",
    }
    script = bundle_javascript_modules(sources, "main.js")
    assert script.count("const TWO = 2;") == 1
    assert script.index("const TWO = 2;") < script.index("function twice") < script.index("twice(TWO);")
    assert 'const { twice } = pactsimModules["maths.js"];' in script
    assert "return { twice };" in script
    assert "THREE" not in script


def test_only_comments_on_their_own_lines_are_removed() -> None:
    code = '/** @type {URL} */ (url).href = "https://example.org";\nrun();\n'
    script = bundle_javascript_modules(
        {"main.js": f"/**\n * Remove this.\n */\n{code}  // Remove this too.\n"}, "main.js"
    )
    assert code in script
    assert "Remove" not in script


def test_circular_import_is_reported() -> None:
    sources = {"a.js": 'import { b } from "./b.js";\n', "b.js": 'import { a } from "./a.js";\n'}
    with pytest.raises(ValueError, match=r"a\.js -> b\.js -> a\.js"):
        bundle_javascript_modules(sources, "a.js")


@pytest.mark.parametrize(
    "line", ["export let count = 0;", "export default 1;", 'import { a as b } from "./a.js";', 'import "./a.js";']
)
def test_unsupported_syntax_is_reported(line: str) -> None:
    with pytest.raises(ValueError, match=r"main\.js: unsupported"):
        bundle_javascript_modules({"main.js": f"{line}\n", "a.js": ""}, "main.js")


@pytest.mark.parametrize(
    ("package", "entry"),
    [
        ("sim.extras.web.explorer", "main.js"),
        ("sim.extras.classroom", "phone.js"),
        ("sim.extras.classroom", "projector.js"),
        ("sim.extras.classroom", "teacher.js"),
    ],
)
def test_page_script_can_be_inlined(package: str, entry: str) -> None:
    script = bundle_javascript_file(package, entry).lower()
    assert "</script" not in script
    assert "<!--" not in script
