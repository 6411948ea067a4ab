"""Lock files, which the operating system releases however their process ends."""

from __future__ import annotations

import os
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from io import BufferedWriter
from pathlib import Path
from typing import Literal

from sim.errors import InputError

REMOVES_OPEN_FILES = os.name == "posix"
"""Whether an open file can be deleted. Windows does not allow it."""

_POLL_SECONDS = 0.05

_MAX_MKDIR_ATTEMPTS = 100
"""Attempts to create the lock's folder, which another process may be removing at the same time."""

_WINDOWS_MAX_PATH = 260
"""Path length at which Windows fails to find a file, even one that was just created."""


@contextmanager
def file_lock(path: Path, timeout: float = 0) -> Iterator[bool | None]:
    """Hold a lock file for the duration of a block, and delete it afterwards.

    Args:
        path: The lock file. Its folder is created if necessary.
        timeout: Seconds to wait for another process to release the lock.

    Yields:
        True if the lock was acquired and False if another process holds it. None if locking is impossible, because
        the file system is read-only or, like some network drives, has no locks.

    Raises:
        InputError: If the folder is still missing after it was created.
    """
    deadline = time.monotonic() + timeout
    file = _try_acquire_lock(path)
    while file is False and time.monotonic() < deadline:
        time.sleep(_POLL_SECONDS)
        file = _try_acquire_lock(path)
    if not isinstance(file, BufferedWriter):
        yield file
        return
    try:
        yield True
    finally:
        if REMOVES_OPEN_FILES:
            # Delete before releasing, or the file might already be another process's lock.
            _remove_lock_file(path)
            file.close()
        else:
            # Deletion fails if another process has opened the file, which then owns it.
            file.close()
            _remove_lock_file(path)


def _try_acquire_lock(path: Path) -> BufferedWriter | Literal[False] | None:
    """Return the open, locked file; False if another process holds the lock; None if locking is impossible."""
    from filelock import lock_descriptor  # Takes 40 ms, which read-only commands avoid.

    attempts = 0
    while True:
        try:
            path.parent.mkdir(parents=True, exist_ok=True)
            file = path.open("ab")
        except FileNotFoundError:  # The folder was removed between the two calls.
            attempts += 1
            if attempts == _MAX_MKDIR_ATTEMPTS:
                raise _missing_folder_error(path) from None
            continue
        except OSError:
            return None
        try:
            if not lock_descriptor(file.fileno(), blocking=False):
                file.close()
                return False
            if not REMOVES_OPEN_FILES or os.path.samestat(os.fstat(file.fileno()), path.stat()):
                return file
        except FileNotFoundError:  # The previous holder has just deleted the file; try again.
            pass
        except OSError:
            file.close()
            _remove_lock_file(path)
            return None
        file.close()


def _missing_folder_error(path: Path) -> InputError:
    """Build the error for a lock whose folder disappears whenever it is created."""
    message = "cannot save results: the folder is still missing after it was created"
    length = len(str(path.absolute()))
    if length >= _WINDOWS_MAX_PATH:
        message += f"; a path in it has {length} characters and Windows allows {_WINDOWS_MAX_PATH - 1}"
        message += ", so choose a shorter one"
    return InputError.at(path.parent, message)


def _remove_lock_file(path: Path) -> None:
    with suppress(OSError):
        path.unlink()
