"""A file with a shorter step keeps the default start of its policies, and built-in scenarios take its step."""

import pytest

import sim
from sim.output.shared.changes import list_all_changes
from sim.scenario.comparison.comparability import check_scenarios_comparable
from sim.scenario.comparison.study import load_and_harmonise_scenarios

DUTY = {"type": "tariff", "change": 46, "countries": ["JPN"]}
QUARTERLY = {"name": "quarterly", "extends": "status_quo", "step": 0.25, "horizon": 2028, "policies": [DUTY]}


@pytest.mark.slow
@pytest.mark.parametrize("keyword", ["when", "while"])
def test_policy_with_a_condition_starts_in_the_second_year(keyword):
    scenario = QUARTERLY | {"policies": [DUTY | {keyword: "posture == ally"}]}
    japan = sim.run(scenario, replicates=1, until=2027).table("countries").query("country == 'JPN'")
    assert japan["year"][japan["tariff_loss"] > 0].tolist() == [2027, 2027.25, 2027.5, 2027.75]


@pytest.mark.slow
def test_policy_with_a_condition_may_still_end_in_the_base_year():
    scenario = QUARTERLY | {"policies": [DUTY | {"when": "posture == ally", "end": 2026}]}
    japan = sim.run(scenario, replicates=1, until=2027).table("countries").query("country == 'JPN'")
    assert japan["year"][japan["tariff_loss"] > 0].tolist() == [2026.25, 2026.5, 2026.75]


@pytest.mark.parametrize(
    ("others", "sets", "steps"),
    [
        ([QUARTERLY], [], [0.25, 0.25]),
        ([QUARTERLY | {"step": 0.333333}], [], [1 / 3, 1 / 3]),
        (["asian_nato", QUARTERLY], ["horizon.end=2029"], [0.25, 0.25, 0.25]),
        ([QUARTERLY], ["step=0.5"], [0.5, 0.5]),
        ([QUARTERLY], ["A:step=1"], [1, 0.25]),
        ([QUARTERLY, QUARTERLY | {"name": "yearly", "step": 1}], [], [1, 0.25, 1]),
    ],
)
def test_built_in_scenarios_take_the_step_on_which_the_files_agree(others, sets, steps, evidence):
    scenarios = load_and_harmonise_scenarios(["status_quo", *others], sets, evidence)
    assert [scenario.step for scenario in scenarios] == steps
    assert len({scenario.end for scenario in scenarios}) == 1


def test_files_with_different_steps_are_refused_with_the_cure(evidence):
    scenarios = load_and_harmonise_scenarios([QUARTERLY | {"name": "yearly", "step": 1}, QUARTERLY], [], evidence)
    with pytest.raises(sim.InputError, match=r"use --set step=0\.25"):
        check_scenarios_comparable(scenarios)


@pytest.mark.parametrize(
    ("scenario", "sets", "line"),
    [
        (QUARTERLY, {}, "Step: 0.25 years"),
        (QUARTERLY, {"step": 0.25}, "Step: 0.25 years"),
        (QUARTERLY | {"step": 1}, {"step": 0.5}, "Step: 1 → 0.5 years"),
    ],
)
@pytest.mark.slow
def test_comparison_states_its_step_once(scenario, sets, line):
    study = sim.compare("status_quo", scenario, sets=sets, replicates=2)
    assert [change for change in list_all_changes(study.manifest) if "Step" in change] == [
        f"Changed: {line} (in both scenarios)"
    ]


def test_page_gives_the_baseline_the_step_of_the_scenario():
    answer = sim.answer({"scenario": "extends: status_quo\nhorizon: 2027\nstep: 0.5\n", "worlds": 2, "explain": False})
    assert not answer.get("problems")
    assert list(answer["years"]) == [2026, 2026.5, 2027, 2027.5]
