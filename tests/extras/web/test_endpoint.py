"""Assumptions, selected runs, previews and paused work in requests to the model."""

from __future__ import annotations

from collections.abc import Generator
from typing import Any
from unittest.mock import Mock

import pytest

import sim
from sim.common.utils import resumable
from sim.evidence.loader import load_evidence
from sim.extras.web import live_runs
from sim.extras.web.endpoint import answer_explorer_request

SHORT = {"horizon": {"end": 2029}}
REQUEST = {"scenario": {"extends": "asian_nato", **SHORT}, "against": {"extends": "status_quo", **SHORT}, "worlds": 6}


@pytest.mark.slow
def test_assumptions_apply_to_both_scenarios() -> None:
    trust = {"countries": {"JPN": {"hub_trust": 0.2}}}
    in_files = {**REQUEST, "scenario": REQUEST["scenario"] | trust, "against": REQUEST["against"] | trust}
    assumed = sim.answer({**REQUEST, "assume": {"countries.JPN.trust_in_us": 0.2}})
    assert assumed["series"] == sim.answer(in_files)["series"]
    assert assumed["series"] == sim.answer({**REQUEST, "assume": {"Japan.trust_in_us": 0.2}})["series"]
    assert assumed["series"]["scenarios"][0] != sim.answer(REQUEST)["series"]["scenarios"][0]


@pytest.mark.parametrize(
    "invalid",
    [
        {"assume": {"countries_file": 1}},
        {"assume": {"countries.JPN.hub_trust": "low"}},
        {"assume": ["countries.JPN.hub_trust=0.2"]},
        {"worlds": []},
        {"worlds": [1, 0]},
        {"explain": "no"},
    ],
)
def test_invalid_value_is_reported_with_its_key(invalid: dict[str, Any]) -> None:
    (problem,) = sim.answer({**REQUEST, **invalid})["problems"]
    assert problem.startswith(next(iter(invalid)))


@pytest.mark.slow
def test_answer_without_explanations_has_the_same_numbers() -> None:
    quick = sim.answer({**REQUEST, "worlds": [1, 2, 3, 4, 5, 6], "explain": False})
    full = sim.answer(REQUEST)
    assert quick["why"] == [[], []]
    for key in ("scenarios", "series", "levels"):
        assert quick[key] == full[key]
    assert [vote["signs"] for vote in quick["votes"]] == [vote["signs"] for vote in full["votes"]]


@pytest.mark.slow
def test_rest_of_an_answer_simulates_only_the_imposed_pact(monkeypatch: pytest.MonkeyPatch) -> None:
    request = {**REQUEST, "worlds": 9}
    first = answer_explorer_request({**request, "impose": False})
    simulate = Mock(wraps=live_runs.iter_simulation_steps)
    monkeypatch.setattr(live_runs, "iter_simulation_steps", simulate)
    complete = answer_explorer_request({**request, "impose": True})
    assert simulate.call_count == 1
    assert complete["say"]["lines"][0] == first["say"]["lines"][0]
    assert complete["series"] == first["series"]


def test_scenario_equal_to_its_baseline_is_answered() -> None:
    answer = sim.answer({"scenario": "status_quo", "worlds": 5, "explain": False})
    baseline, scenario = answer["series"]["scenarios"]
    assert baseline == scenario
    assert answer["say"]["lines"]


@pytest.mark.slow
def test_paused_answer_equals_an_uninterrupted_one(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(resumable, "SLICE_SECONDS", 0)
    assert answer_explorer_request({**REQUEST, "worlds": 7, "client": "tab"}) == {"pending": True}
    while (response := answer_explorer_request({**REQUEST, "client": "tab"})).get("pending"):
        pass
    assert response == answer_explorer_request(REQUEST)


def test_client_abandons_only_its_own_task(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(resumable, "SLICE_SECONDS", 0)
    ended = []

    def compute(name: str) -> Generator[None, None, str]:
        try:
            yield
            return name
        finally:
            ended.append(name)

    tasks: resumable.ResumableTasks[str] = resumable.ResumableTasks()
    for client, name in (("first", "old"), ("second", "other"), ("first", "new")):
        assert tasks.advance(client, name, compute(name)) is None
    assert ended == ["old"]
    assert tasks.advance("second", "other", compute("restarted")) == "other"


@pytest.mark.slow
def test_country_outside_a_pact_in_force_is_compared_with_joining() -> None:
    pact = {"type": "formal_pact", "start": 2027, "invited": ["AUS", "JPN"], "open_to": ["IDN"], "in_force": True}
    answer = sim.answer({**REQUEST, "scenario": {"extends": "status_quo", **SHORT, "policies": [pact]}, "world": 1})
    member = ["conquered", *load_evidence().postures].index("pact")
    in_2028 = dict(zip(answer["countries"], answer["why_by_year"][1][2], strict=True))
    held, alternative, *_ = in_2028["IDN"]
    assert held != member
    assert alternative == member
    assert member not in in_2028["MYS"][:2]
