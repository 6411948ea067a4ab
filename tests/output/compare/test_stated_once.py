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
TRUST = {"type": "set_parameter", "start": 2030, "parameter": "Japan.trust_in_us", "value": 0.3}


def rate(code, percent):
    return {"type": "tariff", "start": 2027, "rate": percent, "countries": [code]}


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
            "Changed: Vietnam, US tariff: 13.8% → 46% from 2027",
            "Changed: Malaysia, US tariff: 7.2% → 24% from 2027",
            "Changed: Indonesia, US tariff: 15.3% → 32% from 2027",
        ],
    ),
    "dated value": (
        ["status_quo", define("b", TRUST)],
        [],
        ["Changed: Japan, trust in the US: 0.48 → 0.30 from 2030"],
    ),
    "rate in a run": (["status_quo"], ["Japan.tariff=30"], ["Changed: Japan, US tariff: 13.1% → 30% from 2027"]),
    "rate in the file of a run": (
        [define("a", rate("JPN", 40))],
        [],
        ["In 2027 the United States sets its tariffs on Japan at 40%."],
    ),
    "vague sentence": (
        ["status_quo", define("b", rate("JPN", 40), sentence="A trade war begins.")],
        [],
        ["A trade war begins.", "Changed: Japan, US tariff: 13.1% → 40% from 2027"],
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
