"""A sweep draws no conclusion from a scenario that it does not vary."""

import re

import pytest

import sim

pytestmark = pytest.mark.slow

SMALL = {"replicates": 30, "until": 2029}


@pytest.fixture(scope="module")
def sweep():
    return sim.sweep("asian_nato", "tariffs_rise", vary={"tariff": [0, 50]}, **SMALL)


def test_chance_of_an_unvaried_pact_is_no_finding(sweep):
    text = " ".join(str(sweep).split())
    assert "alignment in 2029 in “Tariffs rise” is" in text
    assert "pact's chance" not in text


def test_unvaried_scenario_has_no_curve(sweep):
    figure = sweep.figure("response")
    assert [text.get_text() for text in figure.legends[0].texts] == ["Asian NATO (not varied)", "Tariffs rise"]
    assert {sum(line.get_marker() == "o" for line in axes.lines) for axes in figure.axes} == {1}


@pytest.mark.release
def test_chance_is_that_of_the_scenario_with_the_pact():
    sweep = sim.sweep("asian_nato", "status_quo", vary={"ASEAN.median_age": [30, 50]}, **SMALL)
    assert "pact's chance by 2029 in “Asian NATO”" in " ".join(str(sweep).split())


def test_unvaried_scenario_has_no_effect_to_explain(sweep):
    with pytest.raises(sim.InputError, match="asian_nato: is not varied in this sweep"):
        sim.explain(sweep, outcome="pact")


def test_table_says_which_scenario_is_not_varied(sweep):
    text = " ".join(str(sweep).split())
    assert "“Asian NATO” is not varied." in text
    assert "“Tariffs rise” is not varied" not in text


@pytest.mark.release
def test_value_that_does_not_reach_a_scenario_is_not_given_with_its_result():
    sweep = sim.sweep("asian_nato", "tariffs_rise", vary={"pact.start": [2027, 2028], "tariff": [0, 50]}, **SMALL)
    text = " ".join(str(sweep).split())
    assert re.search(r"in “Asian NATO” [a-z :]+ \d+% at 2027, and \d+% at 2028\.", text)
    assert re.search(r"in “Tariffs rise” is \S+ at 0%, and \S+ at 50%\.", text)
    assert "\nChanged: Pact, start: 2027 → 2028\n" in str(sim.explain(sweep, outcome="pact"))
