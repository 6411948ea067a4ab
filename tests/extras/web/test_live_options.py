"""The page's table of options is that of `compare --country`."""

from __future__ import annotations

from typing import Any

import pytest

import sim
from sim.common.utils.messages import messages_to_plain_text
from sim.extras.web.endpoint import answer_explorer_request
from sim.extras.web.live_options import build_pact_options, serialize_options
from sim.output.compare.details.option_tables import find_options
from sim.scenario.loader import load_scenario

RUNS = 60
INVITED = ["AUS", "JPN", "KOR"]


def offer(title: str, **terms: Any) -> dict[str, Any]:
    pact = {"type": "formal_pact", "start": 2027, "invited": INVITED, **terms}
    return {"extends": "status_quo", "title": title, "horizon": {"end": 2032}, "policies": [pact]}


BASELINE = {"extends": "status_quo", "title": "No pact", "horizon": {"end": 2032}}
OFFERED = offer("Two suffice", quorum=2)
ALL_JOIN = offer("If all join", in_force=True)
OTHERS_JOIN = offer("If only the others join", in_force=True, invited=["AUS", "JPN"])


def ask(options: object, worlds: int = RUNS) -> dict[str, Any]:
    return answer_explorer_request({"scenario": OFFERED, "against": BASELINE, "worlds": worlds, "options": options})


def to_english(phrase: Any) -> Any:
    """Render the messages in a part of the page's answer."""
    if isinstance(phrase, list | tuple):
        return [to_english(part) for part in phrase]
    if not isinstance(phrase, dict):
        return phrase
    text = phrase["template"].format_map({name: to_english(value) for name, value in phrase.get("args", {}).items()})
    return text[:1].upper() + text[1:] if phrase.get("capital") else text


@pytest.mark.slow
@pytest.mark.sample(3)
@pytest.mark.parametrize(
    ("code", "added"), [("KOR", [ALL_JOIN, OTHERS_JOIN]), ("TWN", [ALL_JOIN]), ("USA", [ALL_JOIN])]
)
def test_table_equals_that_of_a_saved_comparison(code: str, added: list[dict[str, Any]]) -> None:
    named = [{**scenario, "name": f"option_{index}"} for index, scenario in enumerate([BASELINE, OFFERED, *added])]
    study = sim.compare(*named, replicates=RUNS, workers=1)
    options = find_options(study.material, code)
    assert options is not None
    expected = messages_to_plain_text(serialize_options(options))

    found = ask({"code": code, "titles": ["No pact", "Two suffice"]})["options"]
    assert len(expected["table"]) > 8
    assert to_english(found["table"]) == to_english(expected["table"])
    verdict, *on_joining = to_english(found["verdicts"])
    assert [verdict] == expected["verdicts"]
    if OTHERS_JOIN in added:
        pair = find_options(sim.compare(*named[2:], replicates=RUNS, workers=1).material, code)
        assert pair is not None
        assert on_joining.pop().endswith(pair.verdict)
    assert on_joining == []
    assert found["values"] == {label: pytest.approx(row, abs=1e-4) for label, row in expected["values"].items()}


@pytest.mark.parametrize(
    ("terms", "invited"),
    [
        ({}, [INVITED, ["AUS", "JPN"]]),
        ({"in_force": True}, [["AUS", "JPN"]]),
        ({"invited": ["JPN", "KOR"], "open_to": "all"}, [["JPN", "KOR"], ["JPN"]]),
        ({"invited": ["KOR"], "minimum": 1}, [["KOR"]]),
    ],
)
def test_added_options_have_the_pact_in_force(terms: dict[str, Any], invited: list[list[str]]) -> None:
    variants = build_pact_options(load_scenario(offer("A pact", **terms)), "KOR")
    pacts = [variant.policies[0] for variant in variants.values()]
    assert [sorted(pact.invited) for pact in pacts] == invited
    for pact in pacts:
        assert pact.in_force
        assert pact.minimum <= len(pact.invited)
        assert "KOR" in pact.invited or "KOR" not in (pact.open_to or ())


def test_scenario_without_a_pact_has_no_further_options() -> None:
    assert build_pact_options(load_scenario("us_retreat"), "KOR") == {}


@pytest.mark.parametrize("options", ["KOR", {"code": "KOR"}, {"code": "XXX", "titles": ["A", "B"]}])
def test_invalid_request_is_refused(options: object) -> None:
    (problem,) = ask(options, worlds=2)["problems"]
    assert problem.startswith("options: ")
