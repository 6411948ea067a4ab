"""Tests of writing studies atomically, cleaning up temporary folders and reporting corrupt studies."""

from __future__ import annotations

import json
import math
import os
from pathlib import Path

import pandas as pd
import pyarrow.parquet as pq
import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st
from small_study import write_study

from sim.common.storage.listing import list_studies
from sim.common.storage.staging import clean_up_abandoned_temp_folders, temporary_folder
from sim.common.storage.studies import open_study
from sim.common.storage.study_writer import add_tables_to_study, extend_study, stage_study, write_text_files
from sim.errors import InputError, RunFailed


def contents(folder: Path) -> dict[str, bytes]:
    return {path.name: path.read_bytes() for path in sorted((folder / "tables").iterdir())}


@pytest.mark.parametrize("file_format", ["parquet", "csv"])
def test_equal_tables_give_equal_bytes(small, tmp_path, file_format) -> None:
    content = small.make_frames()
    first = write_study(tmp_path / "one", "s", small.make_manifest(), small.to_arrow_tables(content), file_format)
    shuffled = {name: frame.sample(frac=1, random_state=3)[frame.columns[::-1]] for name, frame in content.items()}
    later = small.make_manifest(created="2027-01-01T00:00:00Z", wall_seconds=99)
    second = write_study(tmp_path / "two", "s", later, small.to_arrow_tables(shuffled), file_format)
    assert contents(first) == contents(second)
    assert open_study(first).manifest.tables == open_study(second).manifest.tables


@pytest.mark.parametrize("file_format", ["parquet", "csv"])
def test_tables_survive_a_round_trip(small, tmp_path, file_format) -> None:
    content = small.make_frames()
    content["countries"] = content["countries"].assign(
        alignment=-0.25,
        cooperation=0.5,
        reputation=0.6,
        reliability=0.7,
        sanction=0.0,
        export_share=20.0,
        median_age=40.0,
    )
    content["draws"] = small.make_draws_table({"law.a": [0.1, 1 / 3, math.pi, 1e-300]})
    content["failures"] = pd.DataFrame(
        {
            "scenario": ["NA"],
            "replicate": [3],
            "error": ['it\'s "broken", twice'],
            "traceback": ["line 1\n  line 2,\n"],
        }
    )
    study = small.write_small_study(tmp_path, content, format=file_format)
    assert study.table("draws")["value"].tolist() == [0.1, 1 / 3, math.pi, 1e-300]
    assert study.table("failures").to_dict("records") == content["failures"].to_dict("records")
    read = study.table("countries")
    assert read["member"].dtype == bool
    assert read["year"].dtype == "int32"
    pd.testing.assert_frame_equal(
        read.astype(object), content["countries"][read.columns.tolist()].astype(object).reset_index(drop=True)
    )


@pytest.mark.slow
@settings(max_examples=40, deadline=None, suppress_health_check=[HealthCheck.function_scoped_fixture])
@given(values=st.lists(st.floats(allow_nan=False, allow_infinity=False), min_size=1, max_size=20))
def test_csv_keeps_every_bit(small, tmp_path, values) -> None:
    study = small.write_small_study(tmp_path, {"draws": small.make_draws_table({"law.a": values})}, format="csv")
    assert study.table("draws")["value"].tolist() == values


@pytest.mark.parametrize("error", [ValueError("no"), KeyboardInterrupt()])
def test_a_failure_leaves_the_old_study_and_nothing_else(small, tmp_path, error) -> None:
    old = contents(small.write_small_study(tmp_path, small.make_frames()).path)

    tables = small.to_arrow_tables(small.make_frames(replicates=2))
    with pytest.raises(type(error)), stage_study(tmp_path, "small", small.make_manifest(), tables):
        raise error
    assert [path.name for path in tmp_path.iterdir()] == ["small"]
    assert contents(tmp_path / "small") == old


def test_full_disk_gives_a_one_line_error(small, tmp_path) -> None:
    with (
        pytest.raises(RunFailed, match="could not be written: No space left on device"),
        stage_study(tmp_path, "s", small.make_manifest(), small.to_arrow_tables(small.make_frames())),
    ):
        raise OSError(28, "No space left on device")
    assert list(tmp_path.iterdir()) == []


def test_abandoned_folders_are_removed_and_active_ones_kept(small, tmp_path) -> None:
    with temporary_folder(tmp_path, "thing") as aside, temporary_folder(tmp_path, "other"):
        aside.mkdir()
        for name in ("x-12ab", "gone-34cd"):
            (tmp_path / f".partial-{name}" / "deep").mkdir(parents=True)
            (tmp_path / f".{name}.pactsim-lock").touch()  # which nobody holds
        (tmp_path / ".partial-note").mkdir()
        (tmp_path / ".another.lock").touch()
        small.write_small_study(tmp_path, small.make_frames())
        assert {path.name for path in tmp_path.iterdir() if path.is_dir()} == {"small", aside.name, ".partial-note"}
    assert {path.name for path in tmp_path.iterdir()} == {"small", ".partial-note", ".another.lock"}


def test_unlocked_folder_is_removed_only_after_a_long_idle_time(tmp_path) -> None:
    """This covers disks without locks, and folders from versions that recorded a process ID instead."""
    fresh, stale = tmp_path / ".partial-x-4711", tmp_path / ".partial-y-4711"
    for folder in (fresh, stale):
        folder.mkdir()
    album = tmp_path / ".old-photos-2024"  # of somebody else
    (album / "beach").mkdir(parents=True)
    for folder in (stale, album / "beach", album):
        os.utime(folder, (0, 0))
    clean_up_abandoned_temp_folders(tmp_path)
    assert {*tmp_path.iterdir()} == {fresh, album}


def test_study_displaced_by_a_killed_process_is_restored(small, tmp_path) -> None:
    study = small.write_small_study(tmp_path, small.make_frames())
    study.path.rename(tmp_path / ".old-small-12ab")
    clean_up_abandoned_temp_folders(tmp_path)
    assert open_study(tmp_path / "small").table("theatre").shape[0] == 16


def test_new_parents_of_a_temporary_folder_are_removed(tmp_path) -> None:
    def stopped() -> None:
        with temporary_folder(tmp_path / "deep" / "down", "thing") as aside:
            assert not aside.exists()
            (aside / "half").mkdir(parents=True)
            raise KeyboardInterrupt

    with pytest.raises(KeyboardInterrupt):
        stopped()
    assert not list(tmp_path.iterdir())


def test_unrelated_folder_is_not_replaced(small, tmp_path) -> None:
    (tmp_path / "small").mkdir()
    (tmp_path / "small" / "thesis.txt").write_text("precious")
    with pytest.raises(InputError, match="is not a Pactsim study, so it was not replaced"):
        small.write_small_study(tmp_path, small.make_frames())
    assert (tmp_path / "small" / "thesis.txt").read_text() == "precious"


@pytest.mark.parametrize("name", ["", "../up", "a/b", ".hidden", "a b", "line\n", "x" * 300])
def test_invalid_study_name_is_rejected(small, tmp_path, name) -> None:
    with pytest.raises(InputError, match="is not a valid folder name"):
        write_study(tmp_path, name, small.make_manifest(), {})


def test_added_tables_replace_obsolete_ones(small, tmp_path, monkeypatch) -> None:
    study = small.write_small_study(tmp_path, small.make_frames())
    monkeypatch.chdir(study.path)
    add_tables_to_study(Path(), small.to_arrow_tables({"draws": small.make_draws_table({"law.a": [1.0]})}))
    gone = study.path / open_study(study.path).manifest.tables["draws"].file
    theatre = small.to_arrow_tables({"theatre": small.make_frames()["theatre"]})
    content = gone.read_bytes()
    with extend_study(study.path, theatre, instead_of=["draws", "theatre", "boxes"]) as extension:
        write_text_files(extension.staging_dir, {"page.md": "# New"})
    assert gone.with_stem("draws_old1").read_bytes() == content
    assert not gone.exists()
    assert open_study(study.path).manifest.tables == study.manifest.tables
    assert (study.path / "page.md").read_text() == "# New"


def test_failure_to_add_tables_keeps_the_existing_ones(small, tmp_path, monkeypatch) -> None:
    study = small.write_small_study(tmp_path, small.make_frames())
    before = {path: path.read_bytes() for path in study.path.rglob("*") if path.is_file()}
    write, left = pq.ParquetWriter.write_table, iter((True, False))

    def full(writer, table, **how) -> None:
        if not next(left):
            raise OSError(28, "No space left on device")
        write(writer, table, **how)

    monkeypatch.setattr(pq.ParquetWriter, "write_table", full)
    fresh = small.to_arrow_tables(
        {"draws": small.make_draws_table({"law.a": [1.0]}), "theatre": small.make_frames()["theatre"]}
    )
    with pytest.raises(RunFailed, match="small: tables could not be written: No space left on device"):
        add_tables_to_study(study.path, fresh)
    assert {path: path.read_bytes() for path in study.path.rglob("*") if path.is_file()} == before


def test_tables_that_a_killed_process_was_adding_are_added(small, tmp_path, monkeypatch) -> None:
    """The process had replaced some of the files, but not yet the manifest."""
    study = small.write_small_study(tmp_path, small.make_frames())
    replace, left = Path.replace, iter((True, True))

    def killed(path: Path, target: Path) -> Path:
        if ".added" in path.parts and not next(left, False):
            raise KeyboardInterrupt
        return replace(path, target)

    fresh = small.to_arrow_tables(
        {**small.make_frames(replicates=2), "draws": small.make_draws_table({"law.a": [1.0]})}
    )
    with monkeypatch.context() as patched:
        patched.setattr(Path, "replace", killed)
        with pytest.raises(KeyboardInterrupt):
            add_tables_to_study(study.path, fresh)
    after = open_study(study.path)
    assert [len(after.table(name)) for name in ("draws", "theatre")] == [1, 8]
    assert {path.name for path in study.path.iterdir()} == {"manifest.json", "tables"}


@pytest.fixture
def study(small, tmp_path):
    return small.write_small_study(tmp_path, small.make_frames())


def list_manifest_errors(path) -> list[str]:
    with pytest.raises(InputError) as caught:
        open_study(path)
    return [str(problem) for problem in caught.value.problems]


@pytest.mark.parametrize(
    ("content", "said"),
    [
        (b'{"study": "x",\n oops}', ":2:2: not JSON: "),
        (b"", ":1:1: not JSON: "),
        (b"\xff\xfe\x00binary", ": is not valid JSON"),
        (b"[" * 100_000, ": is not valid JSON"),
        (b"[1, 2]", ": must be a mapping of keys to values"),
    ],
)
def test_a_broken_manifest(study, content, said) -> None:
    (study.path / "manifest.json").write_bytes(content)
    assert said in list_manifest_errors(study.path)[0]


def test_all_manifest_errors_are_reported(study) -> None:
    path = study.path / "manifest.json"
    content = json.loads(path.read_text())
    content |= {"replicates": 0, "kind": "A party"}
    del content["seed"]
    path.write_text(json.dumps(content))
    assert set(list_manifest_errors(study.path)) == {
        f"{path}: replicates: cannot be 0",
        f"{path}: kind: cannot be 'A party'",
        f"{path}: seed: is missing",
    }


def get_table_error(study, name: str = "theatre") -> str:
    with pytest.raises(InputError) as caught:
        open_study(study.path).table(name)
    (problem,) = caught.value.problems
    return str(problem)


def test_truncated_table_is_reported(study) -> None:
    path = study.path / "tables" / "theatre.parquet"
    path.write_bytes(path.read_bytes()[:-10])
    assert "the table is not the one recorded in manifest.json" in get_table_error(study)


def test_listing_flags_modified_studies(study) -> None:
    (entry,) = list_studies(study.path.parent)
    assert (entry.state, entry.about) == ("finished", "")
    manifest, table = study.path / "manifest.json", study.path / "tables" / "theatre.parquet"
    manifest.write_text(manifest.read_text(encoding="utf-8").replace('"seed": 7', '"seed": 8'), encoding="utf-8")
    (entry,) = list_studies(study.path.parent)
    assert (entry.state, entry.about) == ("finished", "manifest.json was edited")
    table.write_bytes(table.read_bytes()[:-10])
    (entry,) = list_studies(study.path.parent)
    assert entry.state == "broken"
    assert entry.about.startswith("tables/theatre.parquet has ")


@pytest.mark.parametrize("file_format", ["parquet", "csv"])
def test_table_with_wrong_content_is_reported(small, tmp_path, file_format) -> None:
    import hashlib

    study = small.write_small_study(tmp_path, small.make_frames(), format=file_format)
    path = study.path / study.manifest.tables["theatre"].file
    path.write_bytes(b"a,b\n1,2\n")
    manifest = study.path / "manifest.json"
    content = json.loads(manifest.read_text())
    content["tables"]["theatre"]["sha256"] = hashlib.sha256(b"a,b\n1,2\n").hexdigest()
    manifest.write_text(json.dumps(content))
    assert f"theatre.{file_format}: the table cannot be read: " in get_table_error(study)
