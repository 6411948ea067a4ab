"""Results survive a rename that another program blocks, as a virus scanner does on Windows."""

from __future__ import annotations

import errno
import os
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest
from small_study import write_study

import sim
from sim.common.storage.output_files import write_atomically
from sim.common.storage.staging import StudyNotMovedError, clean_up_abandoned_temp_folders
from sim.common.storage.studies import open_study
from sim.common.storage.study_writer import add_tables_to_study
from sim.common.utils import retry


@contextmanager
def block_renames(is_blocked: Callable[[Path, int], bool]) -> Iterator[Counter[Path]]:
    """Fail each rename for which `is_blocked(source, earlier attempts)` is true, and count the attempts."""
    attempts = Counter[Path]()
    replace = os.replace

    def rename(source: Path, target: Path) -> None:
        attempts[Path(source)] += 1
        if is_blocked(Path(source), attempts[Path(source)] - 1):
            raise PermissionError(errno.EACCES, "Access is denied", str(source))
        replace(source, target)

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(os, "rename", rename)
        patch.setattr(os, "replace", rename)
        patch.setattr(retry, "RETRY_SECONDS", 0.2)
        yield attempts


def save_study(small, root: Path, replicates: int = 4) -> Path:
    return write_study(
        root, "study", small.make_manifest(), small.to_arrow_tables(small.make_frames(replicates=replicates))
    )


def count_replicates(folder: Path) -> int:
    return open_study(folder).table("theatre")["replicate"].nunique()


@pytest.mark.slow
def test_every_rename_is_retried(small, tmp_path: Path) -> None:
    sweep = {
        "base": {"extends": "asian_nato", "horizon": 2027},
        "levers": {"policies.pact.quorum": [2, 3]},
        "design": {"type": "grid"},
    }
    with block_renames(lambda source, attempt: attempt == 0) as attempts:
        save_study(small, tmp_path)
        folder = save_study(small, tmp_path, replicates=2)
        add_tables_to_study(folder, small.to_arrow_tables({"draws": small.make_draws_table({"law.a": [1.0]})}))
        write_atomically(tmp_path / "game.yaml", b"saved")
        swept = sim.run_sweep(sweep, replicates=2, results=tmp_path, workers=1)
        exported = swept.export(tmp_path / "export", "csv")
    assert min(attempts.values()) == 2
    assert count_replicates(folder) == 2
    assert open_study(folder).has_table("draws")
    assert (tmp_path / "game.yaml").read_bytes() == b"saved"
    assert len(swept.table("worlds")) == 4
    assert all(path.is_file() for path in exported)


def test_finished_study_is_kept_and_moved_into_place_later(small, tmp_path: Path) -> None:
    with block_renames(lambda source, attempt: source.parent == tmp_path):
        with pytest.raises(StudyNotMovedError) as caught:
            save_study(small, tmp_path)
        clean_up_abandoned_temp_folders(tmp_path)
    (kept,) = tmp_path.iterdir()
    assert f"kept in {kept}" in str(caught.value)
    assert count_replicates(kept) == 4

    clean_up_abandoned_temp_folders(tmp_path)
    assert [path.name for path in tmp_path.iterdir()] == ["study"]
    assert {path.name for path in (tmp_path / "study").iterdir()} == {"manifest.json", "tables"}


@pytest.mark.slow
@pytest.mark.parametrize("blocked", [("study",), (".partial-",), (".partial-", "study_old")])
def test_both_studies_survive_a_failed_replacement(small, tmp_path: Path, blocked: tuple[str, ...]) -> None:
    save_study(small, tmp_path)
    with block_renames(lambda source, attempt: source.parent == tmp_path and source.name.startswith(blocked)):
        with pytest.raises(StudyNotMovedError):
            save_study(small, tmp_path, replicates=2)
        clean_up_abandoned_temp_folders(tmp_path)
    assert sorted(map(count_replicates, tmp_path.iterdir())) == [2, 4]

    assert count_replicates(save_study(small, tmp_path, replicates=3)) == 3
    assert sorted(path.name for path in tmp_path.iterdir()) == ["study", "study_old1", "study_old2"]
    assert sorted(map(count_replicates, tmp_path.iterdir())) == [2, 3, 4]


def test_other_errors_are_not_retried(tmp_path: Path) -> None:
    with block_renames(lambda source, attempt: False) as attempts, pytest.raises(FileNotFoundError):
        retry.replace_file(tmp_path / "missing", tmp_path / "target")
    assert attempts.total() == 1
