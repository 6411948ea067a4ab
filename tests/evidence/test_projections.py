"""Validating and looking up `projections.yaml`."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

import pytest

from sim.cli.evidence_checks import validate_evidence_folder
from sim.evidence.loader import load_evidence
from sim.output.inputs.evidence_lookup import look_up_evidence

EditFile = Callable[[str, str, str], None]

STEADY = ", ".join(["50"] * 15)
PROJECTIONS = f"""\
demography:
  source: [imf]
  first_year: 2025
  workforce:
    CHN: [100, {STEADY}]
  median_age:
    KOR: [45, {STEADY}]
spending_plans:
  JPN: {{target: 2.0, year: 2027, source: [walt], provenance: published}}
"""


@pytest.fixture
def seeds(minimal_seeds: Path) -> Path:
    (minimal_seeds / "projections.yaml").write_text(PROJECTIONS, encoding="utf-8")
    return minimal_seeds


def test_projections_may_cover_a_country_that_only_scenarios_add(seeds: Path, edit_file: EditFile) -> None:
    edit_file("projections.yaml", "KOR:", "PAK:")
    assert validate_evidence_folder(seeds) == []


@pytest.mark.parametrize(
    ("old", "new", "line", "message"),
    [
        ("[imf]", "[imff]", 1, "unknown source 'imff'"),
        ("[walt]", "[wal]", 9, "unknown source 'wal'"),
        ("KOR:", "KOX:", 7, "unknown country code 'KOX'"),
        ("JPN:", "Japan:", 9, "'JPN'"),
        ("JPN:", "USA:", 9, "is a power"),
        ("2025", "2030", 3, "later than the base year"),
        ("2025", "soon", 3, "whole number"),
        ("  first_year: 2025\n", "", 1, "'first_year'"),
        ("[45, ", "[", 7, "16"),
        ("[45, ", "[-45, ", 7, "-45"),
        ("[100, ", "[many, ", 5, "must be a number"),
        ("target: 2.0", "target: 200", 9, "200"),
        ("year: 2027, ", "", 9, "'year'"),
        ("{target: 2.0, year: 2027, source: [walt], provenance: published}", "2.0", 9, "mapping"),
        (PROJECTIONS, "[]", 1, "mapping"),
    ],
    ids=lambda value: str(value)[:20],
)
def test_error_is_reported_once_with_its_line(
    seeds: Path, edit_file: EditFile, old: str, new: str, line: int, message: str
) -> None:
    edit_file("projections.yaml", old, new)
    (problem,) = map(str, validate_evidence_folder(seeds))
    assert f"projections.yaml:{line}:" in problem
    assert message in problem


def test_country_lookup_has_its_projections_with_sources() -> None:
    evidence = load_evidence()
    (japan,) = look_up_evidence(evidence, "JPN")
    workforce, median_age, plan = japan["projections"]
    assert workforce["values"] == evidence.projections.workforce["JPN"]
    assert f"{evidence.projections.median_age['JPN'][20]:g} in 2045" in median_age["text"]
    assert plan["text"].startswith("2% of GDP by 2027")
    assert [source["id"] for source in japan["source"]] == ["un-wpp-2024", "economist"]
    assert look_up_evidence(evidence.for_edition(1990), "JPN")[0]["projections"] == []
