"""The page's overview and headline marks are those of the command line, whether stored or computed for a request."""

from __future__ import annotations

from typing import Any

import numpy as np
import pytest

import sim
from sim.common.utils.formatting import format_percent
from sim.evidence.loader import load_evidence
from sim.extras.web.endpoint import simulate_web_request
from sim.extras.web.explorer.scenario_pairs import pair_with_baseline
from sim.extras.web.first_screen import describe_hub_consent, serialize_overview
from sim.extras.web.live_reversals import add_reversals_table
from sim.output.text.belief_answers import WorldSubsetAnalyser
from sim.output.text.overview_chart import build_overview_chart
from sim.studies.analysis.loader import load_stored_study_results
from sim.studies.analysis.stored_worlds import StoredWorldTrajectories

RUNS = 120


def read_stored_overview(study: sim.Comparison, scenario: str) -> Any:
    results = load_stored_study_results(study.store)
    subsets = WorldSubsetAnalyser(results, StoredWorldTrajectories(study.store))
    per_world = subsets.select_worlds(np.ones(RUNS, np.bool_), {})
    return serialize_overview(pair_with_baseline(results, per_world, scenario))


@pytest.mark.slow
@pytest.mark.parametrize("scenario", ["asian_nato", "us_retreat"])
def test_overview_is_that_of_the_figure(scenario: str) -> None:
    pair = sim.compare("status_quo", scenario, replicates=RUNS)
    chart = build_overview_chart(load_stored_study_results(pair.store))
    assert chart is not None
    overview = read_stored_overview(sim.compare("status_quo", "hub_exit", scenario, replicates=RUNS), scenario)
    for name, panel in (("countries", chart.countries), ("outcomes", chart.outcomes)):
        assert [(row["label"], row["levels"]) for row in overview[name]] == [
            (row.label, row.levels) for row in panel.rows
        ]
    assert overview["conclusions"]

    results, _ = simulate_web_request({"scenario": scenario, "worlds": RUNS})
    live: Any = serialize_overview(add_reversals_table(results, load_evidence(), np.arange(RUNS)))
    assert {**live, "assumption": ""} == {**overview, "assumption": ""}


@pytest.mark.parametrize(
    ("scenario", "series"), [("asian_nato", "pact_in_force"), ("taiwan_attacked", "conquered.TWN")]
)
def test_mark_is_the_headline_and_lies_on_its_series(scenario: str, series: str) -> None:
    answer = sim.answer({"scenario": scenario, "worlds": 20, "explain": False})
    mark = answer["mark"]
    assert mark["series"] == series
    assert answer["say"]["lines"][0][slice(*answer["say"]["number"])].startswith(format_percent(mark["value"]))
    drawn = answer["series"]["scenarios"][1][series][answer["series"]["years"].index(mark["year"])]
    assert mark["value"] == pytest.approx(1 - drawn if mark.get("isComplement") else drawn)


def test_hub_consent_is_read_from_the_votes() -> None:
    results, _ = simulate_web_request({"scenario": "asian_nato", "worlds": 20, "explain": False})
    consents = results.scenario_rows("pact_votes", "asian_nato")[0]["hub_consents"]
    assert f"does so at first in {format_percent(consents)} of runs" in describe_hub_consent(results, "asian_nato")
    assert describe_hub_consent(results, "status_quo") == ""
