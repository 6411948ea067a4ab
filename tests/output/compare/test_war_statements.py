"""What the output says of wars: their expected number, and what an imposed one costs."""

from __future__ import annotations

import pytest

import sim
from sim.errors import SourceLocation
from sim.output.compare.answer.build import build_summary
from sim.output.ranking.ranking_matrix import RankingMatrix
from sim.studies.analysis.caveats import list_study_caveats
from sim.studies.analysis.results import StudyResults

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def results():
    scenarios = ("status_quo", "taiwan_attacked", "us_retreat")
    return sim.compare(*scenarios, replicates=100, sets={"horizon.end": 2034}).material


def list_war_outcomes(results):
    return [row.outcome.name for row in build_summary(results).outcomes if "wars" in row.outcome.name]


def test_conclusions_rest_on_expected_wars_and_tables_keep_the_count(results):
    assert list_war_outcomes(results) == ["expected_wars.sum"]
    assert "wars.sum" not in [column.selected.key for column in RankingMatrix(results).list_all_outcomes()]
    assert {"wars.sum", "expected_wars.sum"} <= set(results.frame("ranking"))
    assert {"wars.sum", "expected_wars.sum"} <= set(results.frame("reversals")["outcome"])


def test_study_without_expected_wars_shows_no_substitute(results):
    tables = {name: results.frame(name).query("outcome != 'expected_wars.sum'") for name in ("levels", "comparison")}
    assert list_war_outcomes(StudyResults(results.manifest, {**results.tables, **tables})) == []


def test_imposed_war_is_reported_with_its_cost(results):
    summary = build_summary(results, "taiwan_attacked")
    assert summary.wars[0].sentences[-1].startswith("The war costs Taiwan")
    assert "Crises and wars include the scripted ones." in summary.notes
    assert summary.find_row("economic_loss.sum").changes["all"].difference > 1


@pytest.mark.release
def test_crises_that_a_conquest_ends_are_no_finding():
    conquest = {"type": "conquest", "start": 2028, "countries": ["TWN"]}
    study = sim.compare(
        "status_quo", {"name": "falls", "extends": "status_quo", "policies": [conquest]}, replicates=100
    )
    assert study.material.comparison_rows("expected_wars.sum", "falls")["all"]["ci_high"] < 0
    text = " ".join(str(study).split())
    assert "scripted ones" not in text  # a conquest is no war
    assert "A conquered country's crises end, which is no gain" in text
    assert "more wars" not in text


def test_losses_from_a_few_random_invasions_are_no_finding(results):
    (losses,) = (
        column for column in RankingMatrix(results).list_all_outcomes() if column.name == "First-year war losses"
    )
    assert list(losses.changes) == ["taiwan_attacked"]


def test_losses_from_an_imposed_war_are_said_to_last_one_year(results):
    losses = results.outcome_resolver.resolve("war_loss", SourceLocation("outcome"))
    assert "one year" in " ".join(list_study_caveats(results.manifest, [losses], "taiwan_attacked"))
    assert list_study_caveats(results.manifest, [losses], "us_retreat") == []
