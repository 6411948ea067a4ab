"""Link a page's ES modules into one inline script, so that the page is a single file and needs no build tools.

Browsers do not load modules from local files. An import map with `data:` URLs would avoid that, but it fails on older
phones and on sites whose content security policy allows only inline scripts. So each module is wrapped in a function,
and its imports become reads from a table of exports. This supports a subset of the module syntax:

- `import { a, b } from "./sibling.js";`, without `as` and without cycles;
- `export` before `function`, `async function`, `class` or `const`.

The table is the global `pactsimModules`. Tests and the browser console can use it: `pactsimModules["state.js"].state`.
"""

from __future__ import annotations

import re
from functools import cache
from importlib.resources import files

from markupsafe import Markup

_IMPORT = re.compile(r'^import \{((?:\s*\w+,)*\s*\w*\s*)\} from "\./([\w-]+\.js)";$', re.MULTILINE)
_EXPORT = re.compile(r"^export ((?:async function|function|class|const) (\w+))", re.MULTILINE)
_UNSUPPORTED = re.compile(r"^(?:import|export)\b.*", re.MULTILINE)

_COMMENT_LINES = re.compile(r"^ *(?:/\*\*(?:(?!\*/).)*\*/|//[^\n]*)\n", re.MULTILINE | re.DOTALL)
"""JSDoc blocks and line comments that have their lines to themselves. They are left out to keep pages small."""


@cache
def bundle_javascript_file(package: str, entry: str) -> Markup:
    """Return a module and everything it imports as one script.

    Args:
        package: The Python package whose `scripts` folder holds the modules.
        entry: File name of the entry point, such as "main.js".
    """
    folder = files(package).joinpath("scripts")
    sources = {file.name: file.read_text(encoding="utf-8") for file in folder.iterdir() if file.name.endswith(".js")}
    return Markup(bundle_javascript_modules(sources, entry))


def bundle_javascript_modules(sources: dict[str, str], entry: str) -> str:
    """Link an entry point and the modules that it imports, each after its dependencies.

    Args:
        sources: Source code by file name.
        entry: File name of the entry point.

    Raises:
        ValueError: If the imports form a cycle, or a module uses unsupported syntax.
    """
    linked: dict[str, str] = {}

    def visit(name: str, importers: tuple[str, ...]) -> None:
        if name in importers:
            raise ValueError(f"circular import: {' -> '.join((*importers, name))}")
        if name in linked:
            return
        for _, dependency in _IMPORT.findall(sources[name]):
            visit(dependency, (*importers, name))
        linked[name] = _wrap_javascript_module(name, sources[name])

    visit(entry, ())
    return "globalThis.pactsimModules = {};\n" + "".join(linked.values())


def _wrap_javascript_module(name: str, source: str) -> str:
    """Convert a module to a statement that runs it in its own scope and stores its exports."""
    exports = ", ".join(exported for _, exported in _EXPORT.findall(source))
    body = _COMMENT_LINES.sub("", source)
    body = _IMPORT.sub(r'const {\1} = pactsimModules["\2"];', body)
    body = _EXPORT.sub(r"\1", body)
    if unsupported := _UNSUPPORTED.search(body):
        raise ValueError(f"{name}: unsupported import or export: {unsupported[0]}")
    return f'\npactsimModules["{name}"] = (() => {{\n{body}\nreturn {{ {exports} }};\n}})();\n'
