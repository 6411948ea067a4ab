"""Users name the policies of a built-in scenario by id, type and index, so a released scenario keeps all three."""

from pathlib import Path

import pytest
import yaml

import sim
from sim.scenario.loader import load_scenario

HERE = Path(__file__).parent
RELEASED_POLICIES = yaml.safe_load((HERE / "scenario_policies.yaml").read_text(encoding="utf-8"))
VIETNAM = {"type": "security_guarantee", "start": 2027, "countries": ["VNM"], "change": 0.3}


def test_table_has_exactly_the_released_scenarios():
    lines = [line for path in HERE.glob("surface-*.txt") for line in path.read_text(encoding="utf-8").splitlines()]
    released = {line.removeprefix("scenario ") for line in lines if line.startswith("scenario ")}
    assert set(RELEASED_POLICIES) == released


@pytest.mark.parametrize("name", RELEASED_POLICIES)
def test_released_scenario_keeps_its_policies(name, evidence):
    found = [f"{policy.id} {policy.type}" for policy in load_scenario(name, (), evidence).policies]
    assert found == RELEASED_POLICIES[name], "a new policy needs a new scenario"


@pytest.mark.parametrize(
    "content",
    [
        {"extends": "taiwan_attacked_defended", "policies": [VIETNAM]},
        {"extends": ["taiwan_attacked_defended", "taiwan_clarity"]},
    ],
)
def test_type_names_the_guarantee_that_it_named_before_promise_was_added(content):
    scenario = sim.load_scenario(content, ["security_guarantee.change=50%"])
    promise, own = (policy for policy in scenario.policies if policy.type == "security_guarantee")
    assert (promise.id, promise.change, own.change) == ("promise", 0.55, 0.5)


def test_sweep_varies_the_users_guarantee_beside_promise(pactsim):
    base = {"extends": "taiwan_attacked_defended", "policies": [VIETNAM]}
    sweep = {"base": base, "levers": {"security_guarantee.change": [0.1, 0.5]}}
    Path("mine.yaml").write_text(yaml.safe_dump(sweep), encoding="utf-8")
    pactsim("check", "mine.yaml")


def test_type_names_promise_if_it_is_the_only_guarantee():
    """This is what the path has meant since 0.16.0."""
    scenario = sim.load_scenario("taiwan_attacked_defended", ["security_guarantee.change=30%"])
    (promise,) = (policy for policy in scenario.policies if policy.type == "security_guarantee")
    assert (promise.id, promise.change) == ("promise", 0.3)
