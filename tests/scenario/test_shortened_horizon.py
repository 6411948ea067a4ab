"""A shortened horizon leaves out later policies with a note. A policy with a wrong date stays an error."""

import numpy as np
import pytest

import sim
from sim.scenario.loader import load_scenario, scenario_from_resolved_dict

SHORT = "horizon.end=2028"
LATE = {"type": "commitment", "start": 2035, "change": -0.4}
EARLY = {"type": "tariff", "start": 2027, "rate": 20}
UNORDERED = {"extends": "status_quo", "policies": [LATE, EARLY]}


@pytest.mark.parametrize(
    ("source", "sets"),
    [
        ("us_retreat", ["horizon.end=2027"]),
        ("us_retreat", ["horizon.end-=18"]),
        ({"extends": "us_retreat", "horizon": 2027}, []),
    ],
)
def test_one_note_names_the_policies_that_do_not_act(source, sets):
    scenario = load_scenario(source, sets)
    assert [policy.id for policy in scenario.policies] == ["ukraine"]
    (note,) = scenario.notes
    assert "troops (2028), commitment (2028) and america_first (2029)" in note
    assert "America First" not in scenario.description
    assert scenario_from_resolved_dict(scenario.resolved()) == scenario


@pytest.mark.parametrize(
    ("content", "sets"),
    [
        ({"horizon": 2030, "policies": [LATE]}, []),
        ({"horizon": 2030, "policies": [LATE]}, [SHORT]),
        ({"policies": [LATE | {"start": 2050}]}, [SHORT]),
        ({"policies": [LATE]}, ["commitment.start=2040", SHORT]),
    ],
)
def test_start_that_was_written_for_this_horizon_is_an_error(content, sets):
    with pytest.raises(sim.InputError, match="starts after the horizon"):
        load_scenario({"extends": "status_quo", **content}, sets)


def test_file_can_be_lengthened_again_but_a_stored_scenario_cannot():
    shortened = {"extends": "us_retreat", "horizon": 2028}
    assert len(load_scenario(shortened, ["horizon.end=2030"]).policies) == 4
    with pytest.raises(sim.InputError, match="lacks the policy america_first"):
        load_scenario(load_scenario(shortened), ["horizon.end=2030"])


def test_overrides_follow_their_policies():
    scenario = load_scenario(UNORDERED, ["policies.0.change=-0.2", "policies.1.rate=30", SHORT])
    assert list(scenario.overrides) == [("policies.0.rate", 20, 30), ("horizon.end", 2045, 2028)]


@pytest.mark.parametrize(("path", "message"), [("commitment.change", "too early"), ("policies.0.change", "an 'id'")])
def test_sweep_does_not_vary_another_policy_instead(path, message):
    with pytest.raises(sim.InputError, match=message):
        sim.sweep(UNORDERED, vary={path: [0.1, 0.2]}, until=2028, replicates=2)


@pytest.mark.slow
@pytest.mark.release
def test_built_in_scenarios_keep_their_first_years(factory):
    n_shortened = 0
    for name in sim.scenarios().index:
        whole = load_scenario(name)
        last_start = int(max((policy.span[0] for policy in whole.policies), default=0))
        if last_start > whole.start + 2:
            n_shortened += 1
            pair = [load_scenario(name, [f"horizon.end={year}"]) for year in (last_start - 1, last_start)]
            short, long = (next(iter(factory(each).build_models(np.arange(4)))).run().countries for each in pair)
            np.testing.assert_array_equal(short, long[tuple(map(slice, short.shape))], err_msg=name)
    assert n_shortened > 15
