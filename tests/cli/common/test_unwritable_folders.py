"""All commands reject an unwritable folder before computing anything, and report a full disk as a failure."""

from __future__ import annotations

import errno
import os
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from cli_results import CommandStudy, RunCli

pytestmark = pytest.mark.slow


@pytest.fixture
def closed(monkeypatch: pytest.MonkeyPatch) -> Callable[[Path], None]:
    """A function that makes a folder appear read-only. File permissions would not work when the tests run as root."""

    def close(folder: Path) -> None:
        real = Path.mkdir

        def mkdir(path: Path, *args: Any, **kwargs: Any) -> None:
            if path.is_relative_to(folder):
                raise PermissionError(errno.EACCES, os.strerror(errno.EACCES))
            real(path, *args, **kwargs)

        monkeypatch.setattr(Path, "mkdir", mkdir)

    return close


def test_read_only_folder_is_bad_input(
    run_cli: RunCli, closed: Callable[[Path], None], simulated: CommandStudy, tmp_path: Path
) -> None:
    study = simulated.folder
    before = {path.name for path in study.rglob("*")}
    closed(study)
    for words in (
        ("plot", str(study)),
        ("sensitivity", str(study)),
        ("discover", str(study), "--where", "side.end > 0"),
        ("export", str(study), "-o", str(study / "out")),
        ("run", "status_quo", "--results", str(study / "more")),
        ("report", str(study), "-o", str(study / "page.html")),
    ):
        result = run_cli(*words)
        assert (result.code, result.out) == (2, "")
        assert "cannot save" in result.err, result.err
    assert {path.name for path in study.rglob("*")} == before


def test_file_in_place_of_a_folder_is_bad_input(run_cli: RunCli, simulated: CommandStudy, tmp_path: Path) -> None:
    (tmp_path / "file").touch()
    result = run_cli("export", str(simulated.folder), "-o", "file")
    assert result.code == 2
    assert result.err.startswith("file: ")


def test_full_disk_is_a_failure(
    run_cli: RunCli, simulated: CommandStudy, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def full(*_: Any, **__: Any) -> None:
        raise OSError(errno.ENOSPC, os.strerror(errno.ENOSPC))

    monkeypatch.setattr("sim.common.storage.export.write_table_csv", full)
    result = run_cli("export", str(simulated.folder), "-o", "out")
    assert (result.code, result.out) == (1, "")
    assert "No space left on device" in result.err
