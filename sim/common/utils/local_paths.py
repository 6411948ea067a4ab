"""Remove machine-specific paths from commands and other data that are stored or published."""

from __future__ import annotations

import os
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path
from typing import Any


def make_paths_relative(content: Any) -> Any:
    """Return JSON-like data with existing absolute paths made relative to the working directory.

    This includes paths in arguments of the form `--option=path`. A stored command then reveals little about the
    machine, and still works in the directory where it was typed.
    """
    if isinstance(content, dict):
        return {key: make_paths_relative(value) for key, value in content.items()}
    if isinstance(content, list):
        return [make_paths_relative(value) for value in content]
    if not isinstance(content, str):
        return content
    prefix, path = _split_option(content)
    if Path(path).is_absolute():
        with suppress(OSError, ValueError):  # The text is not a valid path, or is on another drive.
            if Path(path).exists():
                return prefix + os.path.relpath(path)
    return content


def strip_local_paths_from_command(command: Sequence[str]) -> list[str]:
    """Return a command without its `--results` option, and with absolute paths reduced to file names."""
    stripped = []
    previous = ""
    for argument in command:
        is_results_option = previous == "--results" or argument.partition("=")[0] == "--results"
        previous = argument
        if is_results_option:
            continue
        prefix, value = _split_option(argument)
        if Path(value).is_absolute():
            value = Path(value).name
        stripped.append(prefix + value)
    return stripped


def _split_option(argument: str) -> tuple[str, str]:
    """Split `--option=value` into `--option=` and `value`. Any other argument has an empty prefix."""
    if not argument.startswith("--"):
        return "", argument
    option, equals, value = argument.partition("=")
    return option + equals, value
