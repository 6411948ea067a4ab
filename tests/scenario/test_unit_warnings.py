"""Test the warnings about fractions given where percentages are expected, and the reverse."""

from __future__ import annotations

from typing import Any

import pytest

import sim
from sim.scenario.loader import load_scenario


def notes(**entries: Any) -> tuple[str, ...]:
    return load_scenario({"extends": "status_quo", **entries}).notes


@pytest.mark.parametrize(
    ("path", "value", "advice"),
    [
        ("countries.JPN.export_share_hub", 0.2, "write 20 for 20%"),
        ("countries.JPN.exports_gdp", 0.07, "write 7 for 7%"),
        ("countries.JPN.export_share_hub", "0.2 %", ""),  # explicit unit
        ("countries.JPN.export_share_hub", 2, ""),
        ("countries.MNG.export_share_hub", 0.2, ""),  # it exports next to nothing there
        ("countries.JPN.defence_effort", 0.9, ""),  # of GDP: as others spend
        ("countries.JPN.defence_effort", 0.02, "write 2 for 2%"),  # nobody spends so little, and many spend 2%
        ("countries.JPN.growth_per_worker", 0.5, ""),
        ("countries.JPN.hub_trust", 0.5, ""),
    ],
)
def test_unit_warning_for_country_parameter(path: str, value: object, advice: str) -> None:
    _, code, name = path.split(".")
    warnings = notes(add=["MNG"], countries={code: {name: value}})
    assert (len(warnings), advice in " ".join(warnings)) == (bool(advice), True)


def test_unit_warning_for_set_parameter_policy() -> None:
    policy = {"type": "set_parameter", "start": 2030, "parameter": "countries.JPN.export_share_hub", "value": 0.2}
    (note,) = notes(policies=[policy])
    assert note.startswith("policies.0.value is 0.2%; write 20 for 20%")


def test_no_unit_warning_when_another_country_uses_percent() -> None:
    exports = {"JPN": {"export_share_hub": 0.2}, "KOR": {"export_share_hub": 0.1}}
    assert len(notes(countries=exports)) == 2
    assert notes(countries={**exports, "AUS": {"export_share_hub": 4}}) == ()


def test_no_unit_warning_when_the_same_file_gives_another_tariff_in_points() -> None:
    small = {"id": "small", "type": "tariff", "start": 2027, "change": 0.6, "countries": ["KOR"]}
    assert notes(policies=[small, {"type": "tariff", "start": 2027, "change": 12, "countries": ["VNM"]}]) == ()
    (note,) = notes(extends="tariffs_rise", policies=[small])  # its 15 points were written by somebody else
    assert "write 60 for 60 points" in note


def test_unit_warning_for_policy_field() -> None:
    (note,) = notes(policies=[{"id": "steel", "type": "tariff", "start": 2027, "rate": 0.25}])
    assert note.startswith("policies.steel.rate is 0.25%; write 25 for 25%")
    (note,) = notes(policies=[{"type": "tariff", "start": 2027, "change": -0.1, "coverage": 0.5}])
    assert note.startswith("policies.0.change is -0.1 points; write -10 for -10 points")
    assert notes(policies=[{"type": "growth", "start": 2027, "power": "hub", "change": 0.5}]) == ()
    (note,) = notes(policies=[{"type": "burden_demand", "start": 2027, "target": 0.035}])
    assert "write 3.5 for 3.5% of GDP" in note
    (note,) = notes(policies=[{"type": "troop_change", "start": 2027, "change": 5}])
    assert note == "policies.0.change is 500%; write 0.05 for 5%"
    small = {"type": "tariff", "start": 2018, "change": 0.5}
    assert load_scenario({"edition": 2015, "policies": [small]}).notes == ()  # as duties were then


@pytest.mark.slow
@pytest.mark.parametrize("name", sim.scenarios().index)
def test_bundled_scenarios_have_no_unit_warnings(name: str) -> None:
    assert not [note for note in load_scenario(name).notes if "write" in note]
