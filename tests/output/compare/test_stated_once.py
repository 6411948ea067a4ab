"""The opening of a screen states each change once."""

from __future__ import annotations

import re

import pytest

from sim.output.compare.answer.context import build_context
from sim.output.compare.answer.simulated import describe_scenarios
from sim.pipeline.stages.simulate import build_simulation_manifest
from sim.scenario.comparison.study import load_and_harmonise_scenarios
from sim.studies.analysis.results import StudyResults
from sim.studies.simulation.request import RunRequest

CARS = {"id": "cars", "type": "tariff", "start": 2027, "change": 50, "coverage": 0.34, "countries": ["JPN"]}
DEAL = {**CARS, "id": "deal", "start": 2028, "change": -5}
RAISES = "In 2027 the United States raises its tariffs on Japan by {} points on 34% of exports."
LOWERS = "In 2028 the United States lowers its tariffs on Japan by 5 points on 34% of exports."
SETS = "In 2027 the United States sets its tariffs on Japan at {}% (13.1% in 2026)."
TRUST = {"type": "set_parameter", "start": 2030, "parameter": "Japan.trust_in_us", "value": 0.3}


def rate(code, percent):
    return {"type": "tariff", "start": 2027, "rate": percent, "countries": [code]}


def change(code, points):
    return {"type": "tariff", "start": 2027, "change": points, "countries": [code]}


def define(name, *policies, **settings):
    return {"name": name, "extends": "status_quo", "policies": list(policies), **settings}


def read_opening(evidence, sources, sets=()):
    request = RunRequest("compare" if sources[1:] else "run", load_and_harmonise_scenarios(sources, sets, evidence))
    results = StudyResults(build_simulation_manifest(request, evidence, 1), {})
    changes = build_context(results, after_sentences=True).list_changes()
    return [*describe_scenarios(results, results.scenarios[-1]), *changes]


OPENINGS = {
    "shared policy": (
        [define("a", CARS), define("b", CARS, DEAL)],
        [],
        [LOWERS, "Both scenarios: " + RAISES.format(50)],
    ),
    "policy of the baseline": (
        [define("a", CARS, DEAL), define("b", CARS)],
        [],
        ["Baseline: " + LOWERS, "Both scenarios: " + RAISES.format(50)],
    ),
    "override in both": (
        [define("a", CARS), define("b", CARS, DEAL)],
        ["cars.change=20"],
        [LOWERS, "Both scenarios: " + RAISES.format(20)],
    ),
    "rates": (
        ["status_quo", define("b", rate("VNM", 46), rate("MYS", 24), rate("IDN", 32))],
        [],
        [
            "In 2027 the United States sets its tariffs on Vietnam at 46% (13.8% in 2026), "
            "on Malaysia at 24% (7.2% in 2026), and on Indonesia at 32% (15.3% in 2026)."
        ],
    ),
    "dated value": (
        ["status_quo", define("b", TRUST)],
        [],
        ["In 2030 a value changes (Japan, trust in the US: 0.3)."],  # the baseline's differs by then from 0.48
    ),
    "dated value of the base year": (
        ["status_quo", define("b", TRUST | {"base_year": True})],
        [],
        ["In 2030 a base-year value changes (Japan, trust in the US: 0.48 → 0.30)."],
    ),
    "second dated value": (
        [define("a", TRUST), define("b", TRUST, {**TRUST, "start": 2035, "value": 0.2})],
        [],
        [
            "In 2035 a value changes (Japan, trust in the US: 0.2).",
            "Both scenarios: In 2030 a value changes (Japan, trust in the US: 0.3).",
        ],
    ),
    "changes of tariffs": (
        ["status_quo", define("b", change("VNM", 12), change("MYS", 4), change("IDN", -5))],
        [],
        [
            "In 2027 the United States raises its tariffs on Vietnam by 12 points (rate in 2026: 13.8%), "
            "on Malaysia by 4 points (rate in 2026: 7.2%), "
            "and the United States lowers its tariffs on Indonesia by 5 points (rate in 2026: 15.3%)."
        ],
    ),
    "tariff within one year": (
        ["status_quo", define("b", {**rate("VNM", 46), "start": "2027-04-09", "end": "2027-07-08"})],
        [],
        ["From 2027-04-09 to 2027-07-08 the United States sets its tariffs on Vietnam at 46% (13.8% in 2026)."],
    ),
    "own sentence and last year": (
        ["status_quo", define("b", CARS, sentence="Washington taxes Japanese cars.", horizon=2032)],
        [],
        ["Washington taxes Japanese cars. " + RAISES.format(50)],
    ),
    "rate in a run": (["status_quo"], ["Japan.tariff=30"], [SETS.format(30)]),
    "rate in the file of a run": (
        [define("a", rate("JPN", 40))],
        [],
        [SETS.format(40)],
    ),
    "vague sentence": (
        ["status_quo", define("b", rate("JPN", 40), sentence="A trade war begins.")],
        [],
        ["A trade war begins. " + SETS.format(40)],
    ),
    "dropped in both": (
        ["status_quo", define("b", drop=["PHL"])],
        ["drop+=PHL"],
        ["No new policy begins.", "Changed: Drop: Philippines"],
    ),
}


@pytest.mark.parametrize("case", OPENINGS)
def test_each_change_is_stated_once(evidence, case):
    sources, sets, expected = OPENINGS[case]
    assert read_opening(evidence, sources, sets) == expected


@pytest.mark.parametrize(
    ("pair", "words"),
    [
        (["status_quo", "tariffs_rise"], "15 points"),
        (["asian_nato", "asian_nato_with_tariffs"], "15 points"),
        (["asian_nato", "asian_nato_with_tariffs"], "offers"),
        (["asian_nato", "pact_with_korea"], "offers"),
    ],
)
def test_built_in_scenarios_repeat_no_policy(evidence, pair, words):
    assert " ".join(read_opening(evidence, pair)).count(words) == 1


def test_included_countries_are_not_also_left_out(evidence):
    *_, line = read_opening(evidence, ["status_quo"], ["include=[Japan,Korea,Australia]"])
    names = re.split(", | and ", line.removeprefix("Changed: Include: without "))
    assert sorted(names) == [
        "India", "Indonesia", "Malaysia", "New Zealand", "Philippines", "Singapore", "Taiwan", "Thailand", "Vietnam",
    ]  # fmt: skip
