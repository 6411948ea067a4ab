"""Remove from the browser's copy of the model the functions that nothing in it can call."""

from __future__ import annotations

import ast
import re
from collections import defaultdict
from collections.abc import Collection, Iterator

_DOTTED_NAME = re.compile(r"[\w.:]+")


def remove_unused_functions(modules: Collection[ast.Module], entry_point: str) -> None:
    """Remove, in place, the module-level functions that cannot be reached from an entry point, and their imports.

    Names are compared without their modules, which errs on the side of keeping a function.
    """
    functions: dict[str, list[ast.FunctionDef]] = defaultdict(list)
    pending = [entry_point]
    for module in modules:
        for statement in module.body:
            if isinstance(statement, ast.FunctionDef) and _runs_only_if_named(statement):
                functions[statement.name].append(statement)
            else:
                pending += _iter_mentioned_names(statement)

    # What remains in `functions` is never mentioned by code that can run.
    while pending:
        for function in functions.pop(pending.pop(), []):
            pending += _iter_mentioned_names(function)

    for module in modules:
        _UnusedImportRemover(functions).visit(module)
        module.body = [one for one in module.body if one not in functions.get(getattr(one, "name", ""), ())]


def _runs_only_if_named(function: ast.FunctionDef) -> bool:
    """Return False for a function that a decorator may register, or that Python calls, such as `__getattr__`."""
    return not function.decorator_list and not function.name.startswith("__")


def _iter_mentioned_names(code: ast.AST) -> Iterator[str]:
    """Yield the names that some code reads, also those in strings such as "sim.module:function"."""
    for node in ast.walk(code):
        match node:
            case ast.Name(id=name) | ast.Attribute(attr=name) | ast.alias(name=name, asname=str()):
                yield name
            case ast.Constant(value=str(text)) if _DOTTED_NAME.fullmatch(text):
                yield from re.split("[.:]", text)


class _UnusedImportRemover(ast.NodeTransformer):
    """Removes some names from `from` imports. The module is still imported, because that may have an effect."""

    def __init__(self, unused: Collection[str]) -> None:
        self._unused = unused

    def visit_ImportFrom(self, node: ast.ImportFrom) -> ast.stmt:
        node.names = [alias for alias in node.names if alias.name not in self._unused]
        return node if node.names else ast.Import([ast.alias(str(node.module))])
