"""An outcome is declared once: other modules use its constant, and do not take its label or unit apart."""

import ast
import re
from pathlib import Path

import pytest

import sim
from sim.common.schema.outcomes.catalogue import build_outcome_catalogue

PACKAGE = Path(sim.__file__).parent
OUTCOMES = PACKAGE / "common" / "schema" / "outcomes"
DECLARATIONS = (OUTCOMES / "builtin.py", OUTCOMES / "on_request.py")
PARSING = re.compile(
    r"outcome\.(?:base_)?(?:unit|label)\.(?:startswith|endswith|remove(?:pre|suf)fix|split|partition)"
    r'|(?:startswith|endswith|remove(?:pre|suf)fix|replace)\(" ?(?:over the horizon|% of GDP|, end|by \{year\})'
)


def read_sources(*exempt: Path) -> dict[str, str]:
    paths = [path for path in PACKAGE.rglob("*.py") if path not in exempt and "migrations" not in path.parts]
    assert len(paths) > 100
    return {str(path.relative_to(PACKAGE)): path.read_text(encoding="utf-8") for path in paths}


@pytest.mark.slow
def test_only_its_declaration_spells_the_name_of_an_outcome() -> None:
    names = set(build_outcome_catalogue().all_names)
    quoted = re.compile(r"""["'](\w+\.\w+)["']""")
    found = []
    for module, source in read_sources(*DECLARATIONS).items():
        if names.intersection(quoted.findall(source)):  # parsing every module would take seconds
            constants = [node for node in ast.walk(ast.parse(source)) if isinstance(node, ast.Constant)]
            found += [f"{module}:{node.lineno}: {node.value}" for node in constants if node.value in names]
    assert not found, "import the outcome, and use its `name`"


@pytest.mark.slow
def test_only_the_class_takes_a_label_or_a_unit_apart() -> None:
    found = [module for module, source in read_sources(OUTCOMES / "__init__.py").items() if PARSING.search(source)]
    assert not found, "read a field or a property of the outcome"
