"""Retry file operations that another program blocks for a moment.

On Windows, a virus scanner, search indexer or sync client opens every new file. While it does, neither the file nor
its folder can be renamed.
"""

from __future__ import annotations

import errno
import time
from collections.abc import Callable
from pathlib import Path

RETRY_SECONDS = 5.0
_FIRST_PAUSE = 0.01
_LONGEST_PAUSE = 0.25
_BLOCKED = (errno.EACCES, errno.EPERM, errno.EBUSY)


def retry_while_file_locked[T](operation: Callable[[], T]) -> T:
    """Call `operation` until the file is free, and raise its last error after `RETRY_SECONDS`."""
    deadline = time.monotonic() + RETRY_SECONDS
    pause = _FIRST_PAUSE
    while True:
        try:
            return operation()
        except OSError as error:
            is_blocked = isinstance(error, PermissionError) or error.errno in _BLOCKED
            if not is_blocked or time.monotonic() >= deadline:
                raise
        time.sleep(pause)
        pause = min(2 * pause, _LONGEST_PAUSE)


def replace_file(source: Path, target: Path) -> Path:
    """Move a file to `target`, replacing any file there, and return `target`."""
    return retry_while_file_locked(lambda: source.replace(target))


def rename_folder(source: Path, target: Path) -> Path:
    """Move a folder to `target`, which must not exist, and return `target`."""
    return retry_while_file_locked(lambda: source.rename(target))
