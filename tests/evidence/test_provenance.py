"""Every input value is marked as published, derived or estimated."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest

from sim.common.parsing.yaml_reader import read_yaml
from sim.evidence.citations import iter_parameters
from sim.evidence.loader import Evidence, read_evidence
from sim.evidence.paths import find_evidence_folder
from sim.evidence.provenance import PROVENANCES
from sim.output.inputs.evidence_lookup import look_up_evidence


def iterate_values(data: Any) -> Iterator[dict[str, Any]]:
    """Yield each mapping that holds a value, without descending into its alternatives."""
    if isinstance(data, dict) and "value" in data:
        yield data
    elif isinstance(data, dict | list):
        for item in data.values() if isinstance(data, dict) else data:
            yield from iterate_values(item)


@pytest.mark.slow
def test_every_built_in_value_declares_its_provenance_once() -> None:
    paths = [path for path in find_evidence_folder().rglob("*.yaml") if path.stem not in ("timeline", "experiments")]
    values = [(path, value) for path in paths for value in iterate_values(read_yaml(path).data)]
    assert len(values) > 3000
    for path, value in values:
        assert value.get("provenance") in PROVENANCES, (path, value)
        assert not {"grade", "assumption"} & value.keys(), (path, value)


@pytest.mark.slow
def test_derived_values_explain_their_calculation_and_unchecked_ones_are_estimates(evidence: Evidence) -> None:
    for edition in (evidence, *map(evidence.for_edition, evidence.editions)):
        for value in iter_parameters(edition):
            if value.provenance == "derived":
                assert value.note, value.address
            if "not re-checked" in value.note:
                assert value.provenance == "estimated", value.address


@pytest.mark.parametrize(
    ("name", "provenance"),
    [("JPN.gdp", "published"), ("JPN.distance_challenger", "derived"), ("JPN.hub_trust", "estimated")],
)
def test_json_reports_provenance(evidence: Evidence, name: str, provenance: str) -> None:
    (record,) = look_up_evidence(evidence, name)
    assert record["provenance"] == provenance


@pytest.mark.parametrize(
    ("mark", "provenance"),
    [
        ("grade: A", "published"),
        ("grade: B", "derived"),
        ("grade: C", "estimated"),
        ("grade: B, assumption: true", "estimated"),
        ("grade: D, assumption: true", "estimated"),
        ("assumption: true", "estimated"),
        ("grade: A, draw: triangular", "published"),
    ],
)
def test_older_grades_are_converted(
    minimal_seeds: Path, edit_file: Callable[[str, str, str], None], mark: str, provenance: str
) -> None:
    edit_file("countries/JPN.yaml", "provenance: published", mark)
    problems: list[Any] = []
    evidence = read_evidence(minimal_seeds, problems)
    assert problems == []
    assert evidence.countries["JPN"].parameters["gdp"].provenance == provenance


def test_estimate_of_grade_c_needs_no_range(minimal_seeds: Path, edit_file: Callable[[str, str, str], None]) -> None:
    edit_file("countries/JPN.yaml", "low: 3900, high: 4100", "low: 4000, high: 4000")
    edit_file("countries/JPN.yaml", "provenance: published", "grade: C")
    problems: list[Any] = []
    evidence = read_evidence(minimal_seeds, problems)
    assert problems == []
    assert evidence.countries["JPN"].parameters["gdp"].provenance == "estimated"


def test_sources_are_shown_with_their_url(evidence: Evidence) -> None:
    (record,) = look_up_evidence(evidence, "JPN.defence_effort")
    assert [source["url"] for source in record["source"]] == ["https://www.sipri.org/databases/milex"]
