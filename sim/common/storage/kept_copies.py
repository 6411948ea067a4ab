"""Keep a file or folder under another name before something else takes its place, and tell the user.

`summary.md` is kept as `summary_old1.md`, or under the next number that is free.
"""

from __future__ import annotations

import os
import re
import shutil
from collections.abc import Iterable
from contextlib import suppress
from itertools import count
from pathlib import Path

from sim.common.parsing.files import display_path
from sim.common.utils.retry import rename_folder
from sim.errors import log_warning

_CHUNK_BYTES = 1 << 20


def have_same_content(first: Path, second: Path) -> bool:
    """Return whether two paths are files with the same bytes. Unlike `filecmp`, this caches nothing."""
    if not (first.is_file() and second.is_file()) or first.stat().st_size != second.stat().st_size:
        return False
    with first.open("rb") as first_file, second.open("rb") as second_file:
        while chunk := first_file.read(_CHUNK_BYTES):
            if chunk != second_file.read(_CHUNK_BYTES):
                return False
    return True


def find_current_file(folder: Path, pattern: str) -> Path | None:
    """Return the first file that matches a pattern and is not a kept copy of an earlier one."""
    current = [path for path in folder.glob(pattern) if not re.search(r"_old\d+$", path.stem)]
    return min(current, default=None)


def keep_copies(paths: Iterable[Path]) -> None:
    """Copy files that are about to be replaced or deleted, and log a warning that names the copies.

    The copies share one number. An existing copy with the same content is reused, so repeating a script adds none.
    Empty files, such as those of `mktemp`, need no copy.
    """
    paths = sorted({path for path in paths if path.is_file() and path.stat().st_size})
    if not paths:
        return
    for number in count(1):
        copies = {path: path.with_stem(f"{path.stem}_old{number}") for path in paths}
        missing = {path: copy for path, copy in copies.items() if not have_same_content(path, copy)}
        if any(map(os.path.lexists, missing.values())):
            continue
        with suppress(FileExistsError):  # another process has just taken the number
            for path, copy in missing.items():
                _copy_to_new_file(path, copy)
            break

    if len(paths) == 1:
        log_warning(f"the earlier {display_path(paths[0])} is kept as {copies[paths[0]].name}")
    else:
        folder = Path(os.path.commonpath(paths))
        names = ", ".join(str(copy.relative_to(folder)) for copy in copies.values())
        log_warning(f"{len(paths)} earlier files in {display_path(folder.absolute())} are kept as {names}")


def _copy_to_new_file(source: Path, target: Path) -> None:
    """Copy a file with its dates and permissions. Raise `FileExistsError` if the target exists."""
    target.touch(exist_ok=False)
    try:
        with source.open("rb") as source_file, target.open("wb") as target_file:
            shutil.copyfileobj(source_file, target_file, _CHUNK_BYTES)
            target_file.flush()
            os.fsync(target_file.fileno())
    except BaseException:
        target.unlink()
        raise
    with suppress(OSError):  # some network drives refuse this
        shutil.copystat(source, target)


def move_folder_aside(folder: Path, like: Path) -> Path:
    """Rename a folder to the name of `like` with the first free ending `_oldN`, and return its new path."""
    candidates = (like.with_name(f"{like.name}_old{number}") for number in count(1))
    return rename_folder(folder, next(path for path in candidates if not os.path.lexists(path)))
