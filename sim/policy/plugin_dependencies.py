"""Find the helper modules, environment variables and data files that a file of custom policies depends on."""

from __future__ import annotations

import ast
import os
from collections.abc import Iterator
from pathlib import Path

from sim.common.utils.code_imports import iter_imports
from sim.common.utils.fingerprint import PythonObjectHasher, format_env_vars_for_fingerprint


def hash_plugin_dependencies(tree: ast.Module) -> str:
    """Return a hash of the user's modules and the environment variables that a file refers to; empty if none."""
    fingerprinter = PythonObjectHasher()
    modules = [fingerprinter.find_user_module(module, names) for module, names in iter_imports(tree)]
    dependencies: list[object] = [module for module in modules if module is not None]
    names = {getattr(node, "attr", None) or getattr(node, "id", None) for node in ast.walk(tree)}
    if names & {"environ", "getenv"}:
        dependencies += format_env_vars_for_fingerprint(set(_iter_string_literals(tree)))
    return fingerprinter.digest(dependencies) if dependencies else ""


def find_data_files_named_in_code(tree: ast.Module, folder: Path) -> set[Path]:
    """Return the existing data files that string literals name, relative to the working folder or to `folder`."""
    names = [name for name in _iter_string_literals(tree) if "." in name and not name.endswith(".py")]
    paths = [*map(Path, names), *(folder / name for name in names)]
    return {path.resolve() for path in paths if os.path.isfile(path)}  # noqa: PTH113 - never raises


def _iter_string_literals(tree: ast.Module) -> Iterator[str]:
    for node in ast.walk(tree):
        if isinstance(node, ast.Constant) and isinstance(node.value, str):
            yield node.value
