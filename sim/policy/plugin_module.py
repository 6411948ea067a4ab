"""Run a user's Python file as a module, and report its errors with their line."""

from __future__ import annotations

import ast
import re
import sys
import traceback
from importlib.util import decode_source, spec_from_file_location
from pathlib import Path
from types import ModuleType

from sim.common.parsing.files import display_path
from sim.errors import InputError, InputProblem, SourceLocation, suggest_similar_name
from sim.policy.levers import LEVER_SHAPES, Levers


class PluginModule(ModuleType):
    """The module of a plugin file, which keeps its source in order to locate errors.

    The attributes share a namespace with the file's own variables.

    Attributes:
        plugin_path: The path of the file, as the user gave it.
        plugin_lines: The lines of its source.
        plugin_tree: Its syntax tree.
    """

    plugin_path: str
    plugin_lines: list[str]
    plugin_tree: ast.Module

    def locate_class(self, cls: type) -> SourceLocation:
        """Return the location of a class definition."""
        return self.locate_name(cls.__name__)

    def locate_name(self, name: str) -> SourceLocation:
        """Return the last top-level class definition or assignment of a name; the first line if there is none."""
        line = 1
        for statement in self.plugin_tree.body:
            if name in _list_defined_names(statement):
                line = statement.lineno
        return SourceLocation(self.plugin_path, line, 1)

    def to_input_error(self, error: BaseException) -> InputError:
        """Convert an exception to an error at the file's last line in the traceback, with advice if there is any."""
        frames = traceback.extract_tb(error.__traceback__)
        lines = [frame.lineno or 0 for frame in frames if frame.filename == self.plugin_path]
        line = lines[-1] if lines else 1
        message = f"{type(error).__name__}: {' '.join(str(error).split())}"

        suggestion = None
        if isinstance(error, AttributeError) and error.name and error.obj is not None:
            attributes = [name for name in dir(error.obj) if not name.startswith("_")]
            suggestion = suggest_similar_name(error.name, attributes)

        if isinstance(getattr(error, "obj", None), Levers):
            message += f"; there are {', '.join(LEVER_SHAPES)}"
        elif isinstance(error, ValueError | IndexError) and line <= len(self.plugin_lines):
            # A likely cause is an array of the wrong shape.
            for lever in dict.fromkeys(re.findall(r"levers\.(\w+)", self.plugin_lines[line - 1])):
                if lever in LEVER_SHAPES:
                    message += f"; levers.{lever} has {LEVER_SHAPES[lever]}"
        return InputError([InputProblem(SourceLocation(self.plugin_path, line, 1), "", message, suggestion)])


def run_plugin_source(path: Path, source: bytes, module_name: str) -> PluginModule:
    """Run the source of a file as a new module.

    Raises:
        InputError: The source is not valid Python, or it raises an exception.
    """
    try:
        tree = ast.parse(source, display_path(path))
    except (SyntaxError, ValueError) as error:  # ValueError: the source contains a null byte
        line = getattr(error, "lineno", None) or 1
        column = getattr(error, "offset", None) or 1
        message = f"is not valid Python: {getattr(error, 'msg', error)}"
        raise InputError([InputProblem(SourceLocation(display_path(path), line, column), "", message)]) from None

    module = PluginModule(module_name)
    module.__file__ = str(path.resolve())
    module.__spec__ = spec_from_file_location(module_name, module.__file__)  # tracebacks need its loader
    module.plugin_path = display_path(path)
    module.plugin_lines = decode_source(source).splitlines()
    module.plugin_tree = tree
    sys.modules[module_name] = module  # pydantic looks up the names in annotations there
    try:
        exec(compile(tree, display_path(path), "exec"), vars(module))
    except (Exception, SystemExit) as error:
        del sys.modules[module_name]
        raise module.to_input_error(error) from None
    return module


def _list_defined_names(statement: ast.stmt) -> list[str]:
    if isinstance(statement, ast.ClassDef):
        return [statement.name]
    if isinstance(statement, ast.Assign):
        return [target.id for target in statement.targets if isinstance(target, ast.Name)]
    return []
