"""`model.country` finds an agent by any name, and the agents' data frame has the year."""

from __future__ import annotations

from typing import Any, ClassVar

import pytest

import sim

SHORT = {"horizon.end": 2028}


@pytest.mark.slow
def test_country_is_found_by_any_name_and_keeps_its_code() -> None:
    model = sim.PactModel(world=0, sets=SHORT)
    korea = next(agent for agent in model.agents if agent.name == "KOR")
    for name in ("KOR", "kor", "South Korea", "Korea"):
        assert model.country(name) is korea
    assert type(korea.name) is str
    with pytest.raises(sim.InputError, match="did you mean 'Japan'"):
        model.country("Jappan")


def test_own_country_of_a_subclass_keeps_its_meaning() -> None:
    class WithMethod(sim.PactModel):
        def country(self, index: int) -> str:
            return str(self.countries[index].name)

    assert WithMethod(world=0, sets=SHORT).country(0) == "AUS"


@pytest.mark.slow
def test_rule_finds_a_country_in_a_batch() -> None:
    class Follower(sim.Country):
        records: ClassVar = {"watched": "the trust of Japan"}

        @property
        def watched(self) -> Any:
            return self.model.country("Japan").trust

    table = sim.run("status_quo", country=Follower, replicates=3, until=2028).table("countries")
    watched = table.query("country == 'IND'")["watched"].to_list()
    assert watched == pytest.approx(table.query("country == 'JPN'")["trust"].to_list(), abs=1e-6)


def test_agents_frame_has_the_year() -> None:
    model = sim.PactModel(world=0, sets=SHORT)
    model.run_model()
    frame = model.datacollector.get_agent_vars_dataframe()
    assert frame.query("country == 'JPN'")["year"].to_list() == [2026, 2027, 2028]
