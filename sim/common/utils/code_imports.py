"""Find the modules that a user's file or function imports, without running it."""

from __future__ import annotations

import ast
import dis
import linecache
import warnings
from collections.abc import Iterator
from contextlib import suppress
from functools import lru_cache
from importlib.util import resolve_name
from types import CodeType, FunctionType
from typing import NamedTuple


class ImportedModule(NamedTuple):
    """A module in an import statement.

    Attributes:
        module: Its absolute name.
        names: The names after `from module import`, some of which may be submodules.
    """

    module: str
    names: list[str]


def iter_imports(tree: ast.AST, package: str | None = None) -> Iterator[ImportedModule]:
    """Yield the imports in a syntax tree. Relative imports are resolved against `package`."""
    for node in ast.walk(tree):
        if isinstance(node, ast.Import):
            for alias in node.names:
                yield ImportedModule(alias.name, [])
        elif isinstance(node, ast.ImportFrom):
            with suppress(ImportError):  # the user's code reports the error when it runs the import itself
                module = resolve_name("." * node.level + (node.module or ""), package)
                yield ImportedModule(module, [alias.name for alias in node.names])


def list_function_imports(function: FunctionType) -> list[ImportedModule]:
    """Return the imports in the body of a function, including those of its nested functions."""
    code = function.__code__
    source = "".join(linecache.getlines(code.co_filename, function.__globals__))
    definition = _index_definitions(source).get(code)
    if definition is None:
        return _list_imports_without_source(code)
    return list(iter_imports(definition, function.__globals__.get("__package__")))


def iter_nested_code(code: CodeType) -> Iterator[CodeType]:
    """Yield a code object and those of the functions, classes and comprehensions in it."""
    yield code
    for constant in code.co_consts:
        if isinstance(constant, CodeType):
            yield from iter_nested_code(constant)


@lru_cache(maxsize=64)
def _index_definitions(source: str) -> dict[CodeType, ast.AST]:
    """Return the definition of each function in a file, by its compiled code.

    Code objects are compared by content, so a function that was edited after its import is not found.
    """
    try:
        with warnings.catch_warnings(action="ignore"):  # they were shown when the file was imported
            tree = ast.parse(source)
            module = compile(tree, "", "exec", dont_inherit=True)
    except (SyntaxError, ValueError):
        return {}
    definitions = {}
    for node in ast.walk(tree):
        if isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef):
            first_line = min(part.lineno for part in (node, *node.decorator_list))
            definitions[node.name, first_line] = node
    positions = {code: (code.co_name, code.co_firstlineno) for code in iter_nested_code(module)}
    return {code: definitions[position] for code, position in positions.items() if position in definitions}


def _list_imports_without_source(code: CodeType) -> list[ImportedModule]:
    """Return the imports of a function whose source is gone, as after `exec` or in some consoles.

    Only the two import instructions are read. The way in which Python passes them arguments changes between versions.
    """
    imports = []
    for nested in iter_nested_code(code):
        for instruction in dis.get_instructions(nested):
            if instruction.opname == "IMPORT_NAME":
                imports.append(ImportedModule(instruction.argval, []))
            elif instruction.opname == "IMPORT_FROM":
                imports[-1].names.append(instruction.argval)
    return imports
