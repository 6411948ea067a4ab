"""Each correction of model 14 moves its answer the right way, and `explain` names a cause that adds up to it."""

import pytest

import sim

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("without_summaries")]

PACT = {"type": "formal_pact", "start": 2027, "invited": ["AUS", "JPN", "PHL"]}
IMPOSED = PACT | {"in_force": True}
CARS = {"type": "tariff", "start": 2027, "change": 50, "coverage": 0.34, "countries": ["JPN"]}
CHIPS = {"type": "tariff", "change": 100, "coverage": 0.2, "countries": ["VNM"], "while": "posture != network"}
ULTIMATUM = {"type": "export_controls", "share": 0.9, "countries": ["KOR"], "while": "posture == ally"}
DESERTION = {"type": "war", "start": 2028, "flashpoints": ["south_china_sea"], "us_response": "stays_out"}
BOMB = {"type": "set_parameter", "start": 2027, "parameter": "KOR.nuclear_armed", "value": 1}
ACCORD = {"type": "tariff", "start": 2027, "rate": 0, "countries": ["VNM"]}
ANNOUNCED = {"announced": True}

CASES = {
    "a pact without the US": ([IMPOSED], [IMPOSED | {"led": False}], "JPN", "alignment", -1, "leader"),
    "a cut on cars": ([CARS], [CARS, CARS | {"start": 2028, "change": -5}], "JPN", "economic_loss", -1, "tariffs"),
    "an announced tariff on chips": ([CHIPS], [CHIPS | ANNOUNCED], "VNM", "economic_loss", -1, "tariffs"),
    "an ultimatum": ([], [ULTIMATUM | ANNOUNCED], "KOR", "alignment", -1, "threats"),
    "a deserted member": ([IMPOSED], [IMPOSED, DESERTION], "PHL", "alignment", -1, "trust"),
    "a Korean bomb": ([], [BOMB], "JPN", "nuclear", 1, "neighbours_bombs"),
    "the end of tariffs": ([], [ACCORD], "VNM", "alignment", 1, "hub_market"),
}


def compare(before, after, until=2032):
    scenarios = [
        {"name": name, "extends": "status_quo", "policies": own} for name, own in (("a", before), ("b", after))
    ]
    return sim.compare(*scenarios, replicates=200, until=until, workers=1, quick=True)


@pytest.mark.sample(3)
@pytest.mark.parametrize(("before", "after", "code", "outcome", "sign", "cause"), CASES.values(), ids=CASES)
def test_main_cause_is_the_one_that_a_reader_expects(before, after, code, outcome, sign, cause):
    study = compare(before, after)
    parts = sim.explain(study, code, outcome=outcome).table("effect_parts").query("split == 'cause'")
    sizes = parts.set_index("part")["difference"]
    assert sizes.sum() == pytest.approx(study.difference(outcome, of=code).value, abs=1e-5)
    assert sign * sizes.sum() > 0
    assert (sign * sizes.drop("chance", errors="ignore")).idxmax() == cause
    assert sizes.get("other", 0) == pytest.approx(0, abs=1e-3)


@pytest.mark.release
@pytest.mark.sample(2)
@pytest.mark.parametrize(("led", "phrase"), [(False, "a pact without the US"), (True, "a pact with the US")])
def test_chance_of_a_pact_is_traced_to_its_leader(led, phrase):
    terms = PACT | {"invited": ["AUS", "JPN"]}
    study = compare([terms | {"led": not led}], [terms | {"led": led}], until=2035)
    parts = sim.explain(study, outcome="pact_in_force.ten_years").table("pact_parts").set_index("part")
    assert parts.loc["JPN", "phrase"] == phrase
