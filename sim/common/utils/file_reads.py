"""Record which data files a user's code opens for reading."""

from __future__ import annotations

import os
import sys
import sysconfig
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from functools import cache
from pathlib import Path
from typing import Any

from sim.common.utils.hashing import hash_file_content

_recording: ContextVar[set[Path] | None] = ContextVar("recording", default=None)
_SYSTEM_FOLDERS = ("/dev", "/proc", "/sys", "/etc", "/usr/share")


@contextmanager
def record_file_reads(files: set[Path]) -> Iterator[None]:
    """Add to `files` every data file that this thread opens for reading inside the context."""
    _install_audit_hook()
    token = _recording.set(files)
    try:
        yield
    finally:
        _recording.reset(token)


def hash_text_file_or_empty(path: Path) -> str:
    """Return the SHA-256 of a file with CRLF read as LF, or an empty string if the file cannot be read."""
    try:
        return hash_file_content(path.read_bytes())
    except OSError:
        return ""


def is_system_or_package_file(path: Path) -> bool:
    """Return whether a file belongs to the system, Python, an installed package or Pactsim."""
    if "site-packages" in path.parts or "dist-packages" in path.parts:
        return True
    return any(path.is_relative_to(folder) for folder in _library_folders())


@cache
def _library_folders() -> tuple[Path, ...]:
    folders = [Path(sysconfig.get_path("stdlib")), Path(__file__).parents[2], *map(Path, _SYSTEM_FOLDERS)]
    return (*folders, *map(Path.resolve, folders))


@cache
def _install_audit_hook() -> None:
    """Install the audit hook once; Python cannot remove it again."""
    _library_folders()
    sys.addaudithook(_on_audit_event)


def _on_audit_event(event: str, arguments: tuple[Any, ...]) -> None:
    if event not in ("open", "sqlite3.connect"):
        return
    files = _recording.get()
    if files is None or not isinstance(arguments[0], str | bytes | os.PathLike):
        return
    if event == "open" and arguments[2] & (os.O_WRONLY | os.O_TRUNC):
        return  # the file's present content cannot be read
    name = os.fsdecode(arguments[0])
    if name.endswith((".py", ".pyc")) or not os.path.isfile(name):  # noqa: PTH113 - never raises
        return
    path = Path(name).resolve()
    if not is_system_or_package_file(path):
        files.add(path)
