"""Rewrite the `lazy` imports of a copy of `sim` for Python 3.14. Delete this when `.ci/windows` has 3.15.

Run it in the root of the copy, with that folder on PYTHONPATH.
"""

import ast
from pathlib import Path

from sim.extras.web.explorer.lazy_imports import expand_lazy_imports

MODULE_HOOKS = """
_LAZY_IMPORTS = {statements!r}

def __getattr__(name, fallback=globals().get("__getattr__")):
    if name in _LAZY_IMPORTS:
        exec(_LAZY_IMPORTS[name], globals())
        return globals()[name]
    if fallback:
        return fallback(name)
    raise AttributeError(f"module {{__name__!r}} has no attribute {{name!r}}")

def __dir__():
    return [*globals().keys() | _LAZY_IMPORTS.keys()]
"""


def rewrite_module(source: str, module: str) -> str:
    """Expand a module's lazy imports as the page does, but keep their names as attributes of the module.

    Each use reads the attribute, which is bound on first use. So names can be re-exported and patched, as in 3.15.
    """
    tree = ast.parse(source)
    statements = {}
    for index, node in enumerate(tree.body):
        if getattr(node, "is_lazy", False):
            names = [alias.asname or alias.name.partition(".")[0] for alias in node.names]
            statements |= dict.fromkeys(names, ast.unparse(node).removeprefix("lazy "))
            tree.body[index] = ast.parse(f"lazy from {module} import {', '.join(names)}").body[0]
    if not statements:
        return source
    expand_lazy_imports(tree)
    return ast.unparse(tree) + MODULE_HOOKS.format(statements=statements)


if __name__ == "__main__":
    for path in Path("sim").rglob("*.py"):
        module = ".".join(path.with_suffix("").parts).removesuffix(".__init__")
        path.write_text(rewrite_module(path.read_text(encoding="utf-8"), module), encoding="utf-8")
