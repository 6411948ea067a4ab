"""Tests of the codebook of an exported study."""

from __future__ import annotations

import csv
from collections.abc import Callable
from pathlib import Path

import pyarrow as pa
import pytest
from hypothesis import given
from hypothesis import strategies as st

from sim.common.schema.outcomes.catalogue import build_outcome_catalogue
from sim.common.schema.registry import get_question_table_schemas
from sim.common.schema.tables import CORE_TABLES
from sim.common.storage.codebook import CODEBOOK_COLUMNS, MAX_LABEL_LENGTH, describe_outcome_computation
from sim.common.storage.export import export_study
from sim.common.storage.stata import make_stata_variable_names
from sim.common.storage.studies import StoredStudy

StudyFactory = Callable[..., StoredStudy]


TABLES = {**CORE_TABLES, **get_question_table_schemas()}


def read_codebook(folder: Path) -> list[dict[str, str]]:
    """Return the rows of codebook.csv."""
    with (folder / "codebook.csv").open(encoding="utf-8", newline="") as file:
        return list(csv.DictReader(file))


@pytest.mark.slow
def test_codebook_describes_every_column(make_study: StudyFactory, tmp_path: Path) -> None:
    export_study(make_study(), tmp_path / "out", "csv")
    entries = read_codebook(tmp_path / "out")
    assert tuple(entries[0]) == CODEBOOK_COLUMNS
    for name, table in TABLES.items():
        variables = [row["variable"] for row in entries if row["table"] == name]
        assert variables[: len(table.columns)] == [column.name for column in table.columns]
    for row in entries:
        assert row["label"]
        assert len(row["label"]) <= MAX_LABEL_LENGTH
        assert not row["label"].endswith("...")
        assert len(row["definition"]) > len("; a row is ")
        assert row["type"] in ("text", "true or false", "integer", "number", "year")
    labels = {(row["table"], row["variable"]): row["label"] for row in entries}
    assert labels["countries", "blockade"].endswith("steps in")
    assert labels["events", "gain_security"].endswith("protection against threats")


def test_posture_names_are_listed_with_their_labels(make_study: StudyFactory, tmp_path: Path) -> None:
    export_study(make_study("countries"), tmp_path / "out", "csv")
    entries = {row["variable"]: row for row in read_codebook(tmp_path / "out")}
    assert "hedge = Hedging" in entries["posture"]["definition"]
    assert "| hedge | Hedging |" in (tmp_path / "out" / "codebook.md").read_text(encoding="utf-8")


def test_entry_matches_the_schema(make_study: StudyFactory, tmp_path: Path) -> None:
    export_study(make_study("countries"), tmp_path / "out", "csv")
    entries = {row["variable"]: row for row in read_codebook(tmp_path / "out")}
    assert entries["effort"] == {
        "table": "countries",
        "variable": "effort",
        "name": "effort",
        "label": "defence spending",
        "unit": "% of GDP",
        "definition": "defence spending; a row is one country in one year of one run",
        "type": "number",
        "low": "0",
        "high": "",
        "missing": "never missing",
        "key": "no",
    }
    assert (entries["side"]["low"], entries["side"]["high"], entries["signed"]["type"]) == ("-1", "1", "true or false")
    assert [name for name, row in entries.items() if row["key"] == "yes"] == [
        "scenario",
        "replicate",
        "year",
        "country",
    ]


def test_outcome_and_parameter_columns_are_described(make_study: StudyFactory, tmp_path: Path) -> None:
    export_study(make_study("outcomes", "worlds", "points", "dimensions"), tmp_path / "out", "csv")
    entries = {(row["table"], row["variable"]): row for row in read_codebook(tmp_path / "out")}
    assert entries["outcomes", "members.end"]["label"] == "Pact members, end"
    assert entries["outcomes", "members.end"]["unit"] == "countries"
    assert entries["outcomes", "part.hub_side.end"]["label"].endswith("part of the scope")
    assert entries["worlds", "side.end.JPN"]["label"] == "Side taken, end, JPN"
    assert entries["worlds", "side.end@2035"]["label"] == "Side taken, 2035"
    assert entries["points", "policies.tariffs.change"]["type"] == "number"


def test_sweep_dimension_has_its_own_meaning_and_unit(make_study: StudyFactory, tmp_path: Path) -> None:
    (first, *_) = make_study("dimensions").table("dimensions").to_dict("records")
    first |= {"path": "policies.tariffs.change", "meaning": "change of the duty", "unit": "tariff_percent"}
    export_study(make_study("points", dimensions=pa.Table.from_pylist([first])), tmp_path / "out", "csv", ("points",))
    last = read_codebook(tmp_path / "out")[-1]
    assert (last["label"], last["unit"]) == ("tariffs: change of the duty", "tariff %")


@pytest.mark.parametrize(
    ("name", "definition"),
    [
        ("members.end", "countries.member (is a member of the pact); in the last year; summed over countries"),
        ("hazard.mean", "flashpoints.hazard (crisis hazard); mean over the years; summed over flashpoints"),
        ("polarisation.end", "theatre.polarisation (how far the region is split into two camps); in the last year"),
    ],
)
def test_outcome_definition_describes_its_measurement(name: str, definition: str) -> None:
    assert describe_outcome_computation(build_outcome_catalogue()[name]) == definition


@pytest.mark.slow
@given(st.lists(st.text(min_size=1, max_size=50), unique=True, max_size=20))
def test_stata_names_are_valid_and_unique(columns: list[str]) -> None:
    names = make_stata_variable_names(columns)
    assert list(names) == columns
    assert len(set(names.values())) == len(columns)
    for name in names.values():
        assert name.isascii()
        assert name.isidentifier()
        assert len(name) <= 32
        assert name not in ("if", "in", "using", "with", "str8", "_all")


def test_colliding_stata_names_are_numbered() -> None:
    assert make_stata_variable_names(["a.b", "a_b", "if", "str7", "1st"]) == {
        "a.b": "a_b", "a_b": "a_b_2", "if": "if_", "str7": "str7_", "1st": "_1st",
    }  # fmt: skip
    long = make_stata_variable_names(["x" * 40 + "1", "x" * 40 + "2"])
    assert list(long.values()) == ["x" * 32, "x" * 30 + "_2"]
