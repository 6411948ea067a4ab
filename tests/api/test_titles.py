"""The keys of a dict of scenarios name the columns of `options`."""

from __future__ import annotations

import pickle
from typing import Any

import pytest

import sim

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("without_summaries")]

SMALL: dict[str, Any] = {"runs": 3, "until": 2028}


def test_titles_with_spaces_are_columns() -> None:
    options = {"As now": "status_quo", "Pact": "asian_nato", "US retreat": sim.load_scenario("us_retreat")}
    study = sim.compare(options, **SMALL)
    assert list(study.options("Japan")) == list(study.options("US")) == ["As now", "Pact", "US retreat"]
    assert list(study.options("Japan").attrs["postures"]) == list(options)
    assert list(pickle.loads(pickle.dumps(study)).options("Japan")) == list(options)


def test_numbers_are_columns() -> None:
    options = {rate: sim.load_scenario("status_quo", {"tariff": rate}) for rate in (12.5, 25)}
    options[0] = "status_quo"
    study = sim.compare(options, baseline=0, **SMALL)
    table = study.options("Vietnam")
    assert list(table) == [0, 12.5, 25]
    assert table.loc["Gain, % of GDP a year", 25] < table.loc["Gain, % of GDP a year", 12.5]
    assert study.difference("trust", 25).b == "25"


def test_loaded_scenarios_keep_their_names() -> None:
    study = sim.compare({"Now": sim.load_scenario("status_quo"), "With pact": sim.load_scenario("asian_nato")}, **SMALL)
    assert study.scenarios == ("status_quo", "asian_nato")
    assert study.difference("trust", "asian_nato").b == study.difference("trust", "With pact").b == "With pact"
    assert list(study.options("Japan")) == ["Now", "With pact"]
