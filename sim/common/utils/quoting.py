"""Quote commands so that they can be pasted into the shell of this system."""

from __future__ import annotations

import os
import re
import shlex
import sys
from collections.abc import Iterable

_SAFE_ON_WINDOWS = re.compile(r"[\w.:/\\=+~-]+")


def format_shell_command(arguments: Iterable[str | os.PathLike[str]]) -> str:
    """Join arguments into a command line for a POSIX shell or, on Windows, for cmd.exe and PowerShell."""
    quote = _quote_for_windows if sys.platform == "win32" else shlex.quote
    return " ".join(quote(os.fspath(argument)) for argument in arguments)


def requote_for_this_shell(arguments: str) -> str:
    """Convert stored arguments, which are quoted for a POSIX shell on all platforms, for the shell of this system."""
    return format_shell_command(shlex.split(arguments))


def _quote_for_windows(argument: str) -> str:
    """Quote with double quotes, because cmd.exe passes single quotes on to the program.

    `subprocess.list2cmdline` is not enough: it leaves `>`, `&` and `|` unquoted, as in `members.end>=1`.
    """
    if _SAFE_ON_WINDOWS.fullmatch(argument):
        return argument
    # Backslashes are literal except before a quote, including the closing one.
    escaped = re.sub(r'(\\+)(?="|\Z)', r"\1\1", argument)
    escaped = escaped.replace('"', '""')
    return f'"{escaped}"'
