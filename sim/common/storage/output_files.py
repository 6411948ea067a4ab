"""Check output paths before any work is done, and write files atomically without losing those that they replace."""

from __future__ import annotations

import os
import secrets
import shutil
import sys
from collections.abc import Collection, Iterable, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from sim.common.parsing.files import display_path
from sim.common.storage.kept_copies import have_same_content, keep_copies
from sim.common.utils.interrupts import stop_if_interrupted
from sim.common.utils.retry import replace_file
from sim.errors import InputError, RunFailed

_TABLE_SUFFIXES = (".csv", ".tsv", ".xlsx", ".xls", ".ods", ".parquet", ".dta", ".json")
_PICTURE_SUFFIXES = (".png", ".svg", ".pdf", ".jpg", ".jpeg", ".eps", ".tif", ".tiff")
_FILE_SUFFIXES = (*_TABLE_SUFFIXES, *_PICTURE_SUFFIXES, ".txt", ".md", ".html", ".docx", ".zip")
"""Only these mark a file, because a folder's name can have a dot too, as in `trust_0.3`."""


def read_file_extension(target: Path | None, extensions: Collection[str]) -> str:
    """Return the extension of an output that is named like a file, such as `svg`. Empty for a folder.

    Raises:
        InputError: It is not among the `extensions` that can be written.
    """
    if target is None or target.suffix.lower() not in _FILE_SUFFIXES or target.is_dir():
        return ""
    extension = target.suffix.lower().removeprefix(".")
    if extension not in extensions:
        endings = " or ".join(f".{name}" for name in extensions)
        raise InputError.at(target, f"has the wrong extension; give a folder, or a file that ends in {endings}")
    check_output_file(target, "the file", target.name)
    return extension


def check_output_folder(path: Path, what: str) -> Path:
    """Check that a folder is writable or can be created, and return it.

    Args:
        path: The folder.
        what: Its intended contents, for the error message.
    """
    # Only a trial shows which names and rights a disk accepts. It is made aside, so it leaves nothing behind.
    folder = Path(os.path.normpath(path.absolute()))
    existing = next(filter(os.path.lexists, (folder, *folder.parents)), None)
    if existing is None:  # only on Windows can the root of a path be absent
        raise InputError.at(path, f"cannot save {what}: drive {folder.drive} not found")
    trial = existing / f".{secrets.token_hex(4)}"
    try:
        if existing.is_file():
            raise InputError.at(path, f"cannot save {what}: {display_path(existing)} is not a folder")
        (trial / folder.relative_to(existing)).mkdir(parents=True)
    except OSError as error:
        raise InputError.at(path, f"cannot save {what}: {describe_os_error(error)}") from None
    finally:
        shutil.rmtree(trial, ignore_errors=True)
    return path


def check_output_file(path: Path, what: str, example: str) -> Path:
    """Check that a file can be created in an existing folder, and return its path.

    Args:
        path: The file.
        what: Its intended contents, for the error message.
        example: A file name to suggest if `path` is a folder.
    """
    if path.is_dir():
        raise InputError.at(path, f"is a folder; give a file name such as {example}")
    folder = path.absolute().parent
    if not folder.is_dir():
        raise InputError.at(path, f"folder '{display_path(path.parent)}' does not exist")
    if not (path.is_fifo() or path.is_char_device()):  # such as /dev/stdout
        check_output_folder(folder, what)
    return path


def create_results_folder(root: Path) -> None:
    """Create the results folder if it is missing. Raise `InputError` if that is impossible."""
    try:
        root.mkdir(parents=True, exist_ok=True)
    except OSError as error:
        raise InputError.at(root, f"cannot save results: {error.strerror or error}") from None


def write_and_fsync(path: Path, content: bytes) -> None:
    """Write a file and wait until its content is on the disk."""
    with path.open("wb") as file:
        file.write(content)
        file.flush()
        os.fsync(file.fileno())


def write_atomically(path: Path, content: bytes, *, keep_copy: bool = False) -> None:
    """Write a file so that readers see either its old content or all of the new content.

    Args:
        path: The file.
        content: Its new content.
        keep_copy: Whether to keep the old content under another name if it is different.
    """
    temporary_path = path.with_name(f".{path.name}-{secrets.token_hex(4)}")
    try:
        write_and_fsync(temporary_path, content)
        if keep_copy and not have_same_content(temporary_path, path):
            keep_copies([path])
        replace_file(temporary_path, path)
    except BaseException:
        with suppress(OSError):
            temporary_path.unlink()
        raise


def write_output_file(path: Path, content: bytes) -> None:
    """Write a file that the user named, atomically. A different file of that name is kept under another name.

    Raises:
        InputError: The file cannot be written.
    """
    stop_if_interrupted()
    try:
        if path.is_fifo() or path.is_char_device():  # such as /dev/stdout, which must not be replaced
            path.write_bytes(content)
        else:
            write_atomically(path, content, keep_copy=True)
    except OSError as error:
        raise InputError.at(path, f"cannot be written: {describe_os_error(error)}") from None


def move_output_files(source_dir: Path, folder: Path, files: Iterable[str]) -> None:
    """Move finished files into a folder on the same disk. Different files of those names are kept under other names.

    Args:
        source_dir: The folder that holds the files.
        folder: The destination.
        files: Paths relative to both folders.
    """
    changed_files = []
    for file in files:
        if have_same_content(source_dir / file, folder / file):
            with suppress(OSError):
                os.utime(folder / file)  # for tools such as make; replacing it would fail while Excel has it open
        else:
            changed_files.append(file)
    keep_copies(folder / file for file in changed_files)
    for file in changed_files:
        (folder / file).parent.mkdir(parents=True, exist_ok=True)
        replace_file(source_dir / file, folder / file)


@contextmanager
def convert_write_errors(path: Path, what: str) -> Iterator[None]:
    """Convert an `OSError` in the block to a `RunFailed` that says what could not be written to `path`."""
    try:
        yield
    except OSError as error:
        raise RunFailed(f"{display_path(path)}: {what} could not be written: {describe_os_error(error)}") from error


def describe_os_error(error: OSError) -> str:
    """Return the operating system's message for an error, rather than the wording of the library that raised it."""
    if sys.platform == "win32" and isinstance(error, PermissionError):
        name = Path(error.filename2 or error.filename or "the file").name
        return f"{error.strerror}; if {name} is open, close it in Excel or the program that shows it"
    if getattr(error, "winerror", None):  # `errno` only approximates the codes of Windows
        return str(error.strerror)
    return os.strerror(error.errno) if error.errno else str(error)
