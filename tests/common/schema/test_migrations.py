"""A stored study is upgraded in memory when it is opened."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pandas as pd
import pytest
import small_study as small

from sim.common.schema.manifest import SEAL_KEY
from sim.common.schema.outcomes.catalogue import build_outcome_catalogue
from sim.common.storage.codebook import build_codebook
from sim.common.storage.outcome_table import StoredOutcomeReader
from sim.common.storage.studies import StoredStudy, open_study
from sim.common.storage.study_writer import extend_study
from sim.common.storage.table_reader import StudyTableExportReader
from sim.common.storage.tables import build_entry_for_table_file
from sim.common.storage.validation import TableSchemaError, conform_to_schema

OWN_OUTCOME = {
    "name": "alignment.end",
    "label": "My alignment",
    "unit": "points",
    "table": "countries",
    "column": "alignment",
    "when": "end",
    "across": "sum",
}

for_each_format = pytest.mark.parametrize("table_format", ["parquet", "csv"])


def store(folder: Path, frames: dict[str, pd.DataFrame], table_format: str = "parquet", **entries: Any) -> StoredStudy:
    """Write tables without today's checks, and open them as a study."""
    tables = {}
    for name, frame in frames.items():
        path = folder / f"{name}.{table_format}"
        getattr(frame, f"to_{table_format}")(path, index=False)
        tables[name] = build_entry_for_table_file(path, folder)
    manifest = small.make_manifest(tables=tables, format=table_format, **entries)
    (folder / "manifest.json").write_text(manifest.to_json(), encoding="utf-8")
    return open_study(folder)


def store_with_own_alignment(folder: Path, table_format: str = "parquet", **frames: pd.DataFrame) -> StoredStudy:
    """Store a study in which the user's column `alignment` is 7.5, and the user's outcome `alignment.end` is 15."""
    frames["countries"] = small.make_frames()["countries"].assign(alignment=7.5)
    levels = {"scenario": "calm", "outcome": ["alignment.end", "trust.end"], "kind": "all", "scope": "all"}
    frames["levels"] = pd.DataFrame({**levels, "mean": [15.0, 0.5]})
    options = {"agent": {"records": {"alignment": "my own score"}}, "focus": "alignment.end@2027"}
    facts = small.make_metadata("AAA", "BBB", outcomes=[OWN_OUTCOME])
    return store(folder, frames, table_format, options=options, facts=facts)


@for_each_format
def test_column_that_was_not_recorded_is_missing(tmp_path: Path, table_format: str) -> None:
    countries = small.make_frames()["countries"].drop(columns=["alignment", "demand_loss"])
    table = store(tmp_path, {"countries": countries}, table_format).table("countries")
    assert table[["alignment", "demand_loss"]].isna().all(axis=None)
    assert table["trust"].tolist() == [0.5] * 32


@for_each_format
def test_retired_column_is_read_and_described(tmp_path: Path, table_format: str) -> None:
    study = store(tmp_path, {"flashpoints": small.make_frames()["flashpoints"].assign(helped=True)}, table_format)
    assert study.table("flashpoints")["helped"].tolist() == [True] * 32
    entries = build_codebook(study, {"flashpoints": StudyTableExportReader(study, "flashpoints").schema}, {})
    assert [entry.label for entry in entries if entry.variable == "helped"] == ["Hubland helped in that crisis"]


def test_retired_column_is_refused_in_a_new_table() -> None:
    tables = small.to_arrow_tables({"flashpoints": small.make_frames()["flashpoints"].assign(helped=True)})
    with pytest.raises(TableSchemaError, match="column 'helped' is unknown"):
        conform_to_schema("flashpoints", tables["flashpoints"])


@for_each_format
def test_own_names_that_are_now_built_in_are_renamed(tmp_path: Path, table_format: str) -> None:
    study = store_with_own_alignment(tmp_path, table_format)
    assert study.table("countries")["own_alignment"].tolist() == [7.5] * 32
    assert study.table("countries")["alignment"].isna().all()
    assert study.table("levels").set_index("outcome")["mean"].to_dict() == {"own_alignment.end": 15, "trust.end": 0.5}
    assert study.manifest.facts.outcomes == ({**OWN_OUTCOME, "name": "own_alignment.end", "column": "own_alignment"},)
    assert study.manifest.options == {
        "agent": {"records": {"own_alignment": "my own score"}},
        "focus": "own_alignment.end@2027",
    }


def test_own_outcome_is_renamed_in_the_table_of_outcomes(tmp_path: Path) -> None:
    keys = {"replicate": 0, "scenario": ["calm", "storm"], "kind": "all", "scope": "all"}
    study = store_with_own_alignment(tmp_path, outcomes=pd.DataFrame({**keys, "alignment.end": [15.0, 16.0]}))
    reader = StoredOutcomeReader(study)
    assert reader.read_column("own_alignment.end").ravel().tolist() == [15, 16]
    assert "alignment.end" not in reader.outcomes


def test_renaming_outlasts_the_addition_of_a_table(tmp_path: Path) -> None:
    folder = tmp_path / "study"
    folder.mkdir()
    store_with_own_alignment(folder)
    with extend_study(folder, small.to_arrow_tables({"draws": small.make_draws_table({"law.heed": [1.0]})})):
        pass
    study = open_study(folder)
    assert study.has_table("draws")
    assert study.table("countries")["own_alignment"].tolist() == [7.5] * 32


def test_opening_changes_no_file(tmp_path: Path) -> None:
    store_with_own_alignment(tmp_path)
    path = tmp_path / "manifest.json"
    content = json.loads(path.read_text(encoding="utf-8"))
    path.write_text(json.dumps({key: content[key] for key in content.keys() - {"format_version", "law", SEAL_KEY}}))
    before = {file: file.read_bytes() for file in tmp_path.iterdir()}

    study = open_study(tmp_path)
    assert [len(study.table(name)) for name in study.table_names] == [32, 2]
    assert (study.manifest.format_version, study.manifest.law) == (4, 1)
    assert {file: file.read_bytes() for file in tmp_path.iterdir()} == before


@pytest.mark.parametrize(("law", "omits_conquered"), [(5, False), (6, True)])
def test_means_keep_the_meaning_that_they_had(tmp_path: Path, law: int, omits_conquered: bool) -> None:
    facts = store(tmp_path, {}, law=law).manifest.facts
    assert build_outcome_catalogue((), facts)["side.end"].omits_conquered is omits_conquered
