"""A sweep draws no conclusion from a scenario that it does not vary."""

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


def test_chance_is_that_of_the_scenario_with_the_pact():
    sweep = sim.sweep("asian_nato", "status_quo", vary={"ASEAN.median_age": [30, 50]}, **SMALL)
    assert "pact's chance by 2029 in “Asian NATO”" in " ".join(str(sweep).split())
