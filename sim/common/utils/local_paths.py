"""Remove machine-specific paths from commands and other data that are stored."""

from __future__ import annotations

import os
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
    prefix, path = split_option(content)
    if Path(path).is_absolute():
        with suppress(OSError, ValueError):  # The text is not a valid path, or is on another drive.
            if Path(path).exists():
                return prefix + os.path.relpath(path)
    return content


def split_option(argument: str) -> tuple[str, str]:
    """Split `--option=value` into `--option=` and `value`. Any other argument has an empty prefix."""
    if not argument.startswith("--"):
        return "", argument
    option, equals, value = argument.partition("=")
    return option + equals, value
