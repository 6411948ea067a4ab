"""The page's summary has the numbers of a stored study's tables, also when it is computed for a request."""

from __future__ import annotations

from typing import Any

import pytest

import sim
from sim.common.utils.formatting import format_percent
from sim.common.utils.messages import encode_messages_for_translation
from sim.extras.web.endpoint import answer_explorer_request, simulate_web_request
from sim.extras.web.first_screen import MAP_COLOURS, describe_hub_consent, serialize_overview, serialize_results
from sim.extras.web.live_reversals import add_assumption_tables
from sim.output.compare.answer.build import build_summary

NEUTRAL = "#e2e0db"
DARK_BLUES = ("#2f7ab8", "#123f78")


def read_number(text: str) -> float:
    return float(text.replace("\N{MINUS SIGN}", "-").removesuffix("?"))


@pytest.mark.sample(2)
@pytest.mark.slow
@pytest.mark.parametrize("scenario", ["asian_nato", "us_retreat"])
def test_dashboard_has_the_summary_of_a_stored_study(scenario: str) -> None:
    results = sim.compare("status_quo", scenario, replicates=120).material
    summary = build_summary(results)
    assert summary.reversal_sentence
    live = answer_explorer_request({"scenario": scenario, "worlds": 120}, None, add_assumption_tables)
    assert live["say"] == encode_messages_for_translation(serialize_results(results, summary))
    assert live["overview"] == encode_messages_for_translation(serialize_overview(results, summary))


@pytest.mark.slow
@pytest.mark.release
def test_offered_pact_keeps_both_bases_beside_another_policy() -> None:
    def compare(tariff: int, **pact: Any) -> dict[str, Any]:
        policies = [{"type": "tariff", "start": 2027, "change": tariff}]
        if pact:
            policies.append({"type": "formal_pact", "start": 2027, "invited": ["AUS", "JPN"], **pact})
        return sim.answer({"scenario": {"extends": "status_quo", "policies": policies}, "worlds": 30})

    offered, imposed, without = compare(15, in_force=False), compare(15, in_force=True), compare(15)
    assert [len(answer["overview"]["columns"]) for answer in (offered, imposed, without)] == [2, 1, 1]
    for row, code in enumerate(offered["overview"]["countries"]):
        baseline, as_offered = (values[f"alignment.{code}"][-1] for values in offered["series"]["scenarios"])
        in_force, absent = (answer["series"]["scenarios"][1][f"alignment.{code}"][-1] for answer in (imposed, without))
        cells = offered["say"]["cells"][row]
        expected = [baseline, as_offered - baseline, in_force - absent]
        assert list(map(read_number, cells)) == pytest.approx(expected, abs=0.0052)
        for text, colours in zip(cells[1:], offered["say"]["colours"], strict=True):
            colour = MAP_COLOURS[colours[row]]
            assert (colour == NEUTRAL) == (text.endswith("?") or abs(read_number(text)) < 0.02)
    assert MAP_COLOURS[offered["say"]["colours"][1][offered["overview"]["countries"].index("AUS")]] in DARK_BLUES


@pytest.mark.slow
def test_pact_is_not_imposed_if_the_request_says_so() -> None:
    answer = sim.answer({"scenario": "asian_nato", "worlds": 2, "impose": False})
    assert len(answer["overview"]["columns"]) == 1


@pytest.mark.slow
@pytest.mark.parametrize(
    ("scenario", "series"), [("asian_nato", "pact_in_force"), ("taiwan_attacked", "conquered.TWN")]
)
def test_mark_is_the_headline_and_lies_on_its_series(scenario: str, series: str) -> None:
    answer = sim.answer({"scenario": scenario, "worlds": 20, "explain": False})
    mark = answer["mark"]
    assert mark["series"] == series
    assert f"{format_percent(mark['value'])} of runs" in answer["say"]["lines"][0]
    drawn = answer["series"]["scenarios"][1][series][answer["series"]["years"].index(mark["year"])]
    assert mark["value"] == pytest.approx(1 - drawn if "title" in mark else drawn)


@pytest.mark.slow
def test_hub_consent_is_read_from_the_votes() -> None:
    results, _ = simulate_web_request({"scenario": "asian_nato", "worlds": 20, "explain": False})
    consents = results.scenario_rows("pact_votes", "asian_nato")[0]["hub_consents"]
    assert f"does so at first in {format_percent(consents)} of runs" in describe_hub_consent(results, "asian_nato")
    assert describe_hub_consent(results, "status_quo") == ""
