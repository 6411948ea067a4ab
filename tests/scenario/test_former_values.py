"""A country table that an earlier release wrote keeps its meaning, although built-in values have changed since."""

from __future__ import annotations

import shutil
from pathlib import Path
from typing import Any

import pytest

import sim
from sim.evidence.loader import Evidence
from sim.evidence.retired import iter_former_values

NOTE = "where it has the default of an earlier version"


def list_changes(table: list[list[Any]], **keys: Any) -> dict[str, Any]:
    scenario = sim.load_scenario({"extends": "status_quo", "country_table": table, **keys})
    return {override.path: override.after for override in scenario.overrides}


def test_old_scenario_file_changes_only_its_edited_cell_and_says_so() -> None:
    table = [["country", "trust_in_us", "trade_dependence"], ["Indonesia", 0.23, 22.1], ["Japan", 0.3, 17.6]]
    scenario = sim.load_scenario({"extends": "status_quo", "country_table": table})
    assert scenario.countries == {"JPN": {"hub_trust": 0.3}}
    assert sum(f"not used for IDN.trade_dependence, {NOTE}" in note for note in scenario.notes) == 1


def test_old_export_with_ranges_changes_nothing(tmp_path: Path) -> None:
    file = tmp_path / "old.csv"
    file.write_text(
        "country,gdp,gdp_low,gdp_high,hub_troops,defence_effort\nJPN,4026,3966,4092,,\nPHL,,,,0.311,1.2..1.8\n",
        encoding="utf-8",
    )
    scenario = sim.load_scenario("status_quo", countries=file)
    assert scenario.overrides == ()
    assert [NOTE in note for note in scenario.notes] == [True]


@pytest.mark.parametrize(
    ("row", "expected"),
    [
        (["Indonesia", 22.2], {"countries.IDN.export_share_challenger": 22.2}),
        (["Japan", 22.1], {"countries.JPN.export_share_challenger": 22.1}),
    ],
)
def test_other_number_or_country_is_an_edit(row: list[Any], expected: dict[str, float]) -> None:
    assert list_changes([["country", "trade_dependence"], row]) == expected


def test_former_value_counts_where_it_was_inherited() -> None:
    table = [["country", "trade_dependence", "distance_challenger"], ["PAK", 22.1, 1891]]
    assert list_changes(table, countries={"PAK": {"like": "IDN", "near": "IND", "gdp": 375}}) == {}


@pytest.mark.slow
def test_file_still_overrides_a_corrected_copy(evidence: Evidence, tmp_path: Path) -> None:
    copy = shutil.copytree(evidence.root, tmp_path / "mine", ignore=shutil.ignore_patterns("editions", "history"))
    indonesia = copy / "countries" / "IDN.yaml"
    indonesia.write_text(indonesia.read_text(encoding="utf-8").replace("value: 23.6", "value: 25"), encoding="utf-8")
    file = tmp_path / "old.csv"
    file.write_text("country,trade_dependence\nIDN,22.1\n", encoding="utf-8")
    scenario = sim.load_scenario("status_quo", countries=file, seeds=copy)
    assert scenario.countries == {"IDN": {"export_share_challenger": 22.1}}


def test_former_values_are_recognisable(evidence: Evidence) -> None:
    """A default is recognised by its value and range, so no other country may share those of a changed one."""
    for former in iter_former_values():
        ranges = {}
        for code, country in evidence.countries.items():
            parameter = country.parameters[former.name]
            ranges[code] = (parameter.low, parameter.value, parameter.high)
        assert ranges[former.code] != (former.low, former.value, former.high)
        assert list(ranges.values()).count(ranges[former.code]) == 1, former
