"""Tests of lock files."""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path

import pytest

from sim.common.utils import locks
from sim.common.utils.locks import file_lock
from sim.errors import InputError

HOLD_LOCK_SCRIPT = """
import sys
from pathlib import Path
from sim.common.utils.locks import file_lock
with file_lock(Path(sys.argv[1])) as held:
    print(held, flush=True)
    sys.stdin.read()
"""


def start_lock_holder(path: Path, *command_prefix: str) -> subprocess.Popen[str]:
    """Start a process that holds a lock until it is killed."""
    command = [*command_prefix, sys.executable, "-c", HOLD_LOCK_SCRIPT, str(path)]
    process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
    assert process.stdout is not None
    assert process.stdout.readline() == "True\n"
    return process


@pytest.fixture(params=[True, False], ids=["as on Unix", "as on Windows"])
def path(request: pytest.FixtureRequest, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    if request.param and not locks.REMOVES_OPEN_FILES:
        pytest.skip("this system cannot delete open files")
    monkeypatch.setattr(locks, "REMOVES_OPEN_FILES", request.param)
    return tmp_path / "new" / ".lock"


def test_lock_is_exclusive_and_deleted_afterwards(path: Path) -> None:
    with file_lock(path) as first, file_lock(path, 0.1) as second:
        assert (first, second) == (True, False)
    with file_lock(path) as again:
        assert again
    assert not path.exists()


def test_killed_process_releases_its_lock(path: Path) -> None:
    process = start_lock_holder(path)
    with file_lock(path) as held:
        assert held is False
    process.kill()
    process.communicate()
    assert path.exists()
    with file_lock(path) as held:
        assert held


def test_unwritable_location_yields_none(tmp_path: Path) -> None:
    (tmp_path / "file").touch()
    with file_lock(tmp_path / "file" / ".lock") as held:
        assert held is None


@pytest.mark.parametrize("depth", [1, 30])
def test_folder_that_keeps_vanishing_raises_input_error(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, depth: int
) -> None:
    """Windows behaves like this with paths of 260 characters or more."""
    created, lock_folder = list[Path](), tmp_path.joinpath(*["a_long_name"] * depth)

    def vanish(folder: Path, *args: object, **kwargs: object) -> None:
        created.append(folder)

    monkeypatch.setattr(Path, "mkdir", vanish)
    with (
        pytest.raises(InputError, match="still missing after it was created") as caught,
        file_lock(lock_folder / ".lock"),
    ):
        pass
    assert {*created} == {lock_folder}
    assert str(lock_folder) in str(caught.value)
    assert ("Windows" in str(caught.value)) == (depth == 30)


def test_folder_removed_once_is_created_again(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    mkdir, attempts = Path.mkdir, iter([False, True])
    monkeypatch.setattr(Path, "mkdir", lambda folder, **kwargs: mkdir(folder, **kwargs) if next(attempts) else None)
    with file_lock(tmp_path / "new" / ".lock") as held:
        assert held
