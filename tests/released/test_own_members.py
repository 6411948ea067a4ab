"""A subclass of `Country` or `PactModel` may use every name that 0.5.0 left free.

members-13f709c.txt is what this file prints when it is run with that release installed.
"""

from __future__ import annotations

from pathlib import Path
from typing import Any

import mesa
import pandas as pd
import pytest

import sim

REACTING = {
    "extends": "asian_nato",
    "horizon": {"end": 2029},
    "policies": [{"type": "tariff", "change": 25, "when": "year >= 2027"}],
}
# The members that 0.6.0 added or made read-only.
COUNTRY_NAMES = ["_posture", "_name_postures", "_read_recorded", "recorded"]
MODEL_NAMES = ["postures", "reactions", "recorded", "hub_growth", "base_security", "current_security",
               "_proposals", "_user_code", "_complete_record", "_call_rule"]  # fmt: skip


class Loyal(sim.Country):
    def choose(self) -> Any:
        return self.declared if self.holds("ally") else super().choose()


def run_to_end(model: sim.PactModel) -> pd.DataFrame:
    model.run_model()
    return model.datacollector.get_agent_vars_dataframe()


def list_members(scenario: Any) -> set[str]:
    """Return the members of a finished model and of a country, including private ones, apart from Mesa's."""
    model = sim.PactModel(scenario, world=0, country=Loyal)
    model.run_model()
    plain = mesa.Model()
    members = set()
    for owner, ours, base in (("PactModel", model, plain), ("Country", model.countries[0], mesa.Agent(plain))):
        names = set(dir(ours)) - set(dir(base))
        members |= {f"{owner}.{name}" for name in names if not name.startswith(("__", "_sim_"))}
    return members


@pytest.fixture(scope="module")
def expected() -> pd.DataFrame:
    return run_to_end(sim.PactModel(REACTING, world=0, country=Loyal))


def test_no_member_takes_a_further_name() -> None:
    released = Path(__file__).with_name("members-13f709c.txt").read_text(encoding="utf-8").split()
    advice = "use a function or a field of `WorkingValues` or, outside sim/model/, begin the name with `_sim_`"
    assert sorted(list_members(REACTING).difference(released)) == [], advice


@pytest.mark.parametrize("name", COUNTRY_NAMES)
def test_class_attribute_of_a_rule_changes_nothing(name: str, expected: pd.DataFrame) -> None:
    model = sim.PactModel(REACTING, world=0, country=type("Mine", (Loyal,), {name: "hedge"}))
    pd.testing.assert_frame_equal(run_to_end(model), expected)
    country = model.countries[0]
    assert getattr(country, name) == "hedge"
    assert country.holds(country.postures[country.posture])
    assert -1 <= country.alignment <= 1


@pytest.mark.parametrize("name", MODEL_NAMES)
def test_attribute_of_a_model_keeps_its_value_and_changes_nothing(name: str, expected: pd.DataFrame) -> None:
    class Mine(sim.PactModel):
        def __init__(self) -> None:
            setattr(self, name, ["early"])
            super().__init__(REACTING, world=0, country=Loyal)
            setattr(self, name, [*getattr(self, name), "late"])

    model = Mine()
    pd.testing.assert_frame_equal(run_to_end(model), expected)
    assert getattr(model, name) == ["early", "late"]


@pytest.mark.slow
def test_rule_assigns_its_own_posture_in_a_study() -> None:
    class Mine(sim.Country):
        def choose(self) -> Any:
            self._posture = "hedge"
            return self.declared if self.holds("ally") else self._posture

    countries = sim.run("status_quo", country=Mine, replicates=2, until=2028).table("countries")
    assert set(countries.query("country == 'JPN'")["posture"]) == {"ally"}
    assert set(countries.query("country == 'IND' and year == 2028")["posture"]) == {"hedge"}


if __name__ == "__main__":
    print("\n".join(sorted(list_members("asian_nato"))))
