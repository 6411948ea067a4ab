"""The file that `pactsim new` writes, from its creation to its comparison."""

from __future__ import annotations

import shlex
from pathlib import Path

import numpy as np
import pytest
from schema_cases import simulate_recorded_values

import sim

EXAMPLE = Path(__file__).parents[3] / "scenarios" / "examples" / "mine.yaml"
QUICK = ("--runs", "3", "--workers", "1", "--no-figures")


@pytest.fixture
def edit(run_cli):
    """Create `mine.yaml`, and return a function that replaces a text in it."""
    assert run_cli("new", "mine.yaml").code == 0

    def replace(old, new):
        text = Path("mine.yaml").read_text(encoding="utf-8")
        assert text.count(old) == 1
        Path("mine.yaml").write_text(text.replace(old, new), encoding="utf-8")

    return replace


def assert_same_runs(file, scenario, *sets):
    expected = simulate_recorded_values(sim.load_scenario(scenario, sets), range(2))
    np.testing.assert_array_equal(simulate_recorded_values(sim.load_scenario(file), range(2)), expected)


@pytest.mark.usefixtures("edit")
def test_example_in_the_repository_is_the_new_file(run_cli):
    assert Path("mine.yaml").read_text(encoding="utf-8") == EXAMPLE.read_text(encoding="utf-8")
    assert "mine" not in run_cli("scenarios").out.split()


@pytest.mark.slow
@pytest.mark.sample(3)
@pytest.mark.parametrize("option", ["--extends", "--copy"])
@pytest.mark.parametrize("parent", ["status_quo", "asian_nato", "whole_theatre", "pacific_pact_1951", "nato_1952"])
def test_unedited_file_gives_the_results_of_its_parent(run_cli, option, parent):
    assert run_cli("new", "mine.yaml", option, parent).code == 0
    assert "\ncountry_table:" in Path("mine.yaml").read_text(encoding="utf-8")
    scenario = sim.load_scenario("mine.yaml")
    assert (scenario.overrides, scenario.notes) == ((), sim.load_scenario(parent).notes)
    assert_same_runs("mine.yaml", parent)


@pytest.mark.slow
@pytest.mark.sample(3)
@pytest.mark.parametrize(
    ("old", "new", "override", "listed"),
    [
        ("0.48", "45%", "Japan.trust_in_us=0.45", "Japan, trust in the US: 0.48 → 0.45"),
        ("34.6", "20", "AUS.trade_dependence=20", "Australia, exports to China: 34.6% → 20%"),
        (
            "-18.7",
            "\N{MINUS SIGN}30",
            "TWN.working_age_change=-30",
            "population: \N{MINUS SIGN}18.7% → \N{MINUS SIGN}30% in 15 years",
        ),
        ("46.2", "55", "KOR.median_age=55", "South Korea, median age: 46.2 → 55"),
    ],
)
def test_edited_cell_equals_the_override_and_is_the_only_change(run_cli, edit, old, new, override, listed):
    edit(old, new)
    assert_same_runs("mine.yaml", "status_quo", override)
    printed = run_cli("compare", "status_quo", "mine.yaml", "--until", "2028", *QUICK).out
    assert printed.count("Changed:") == 1
    assert listed in printed


@pytest.mark.slow
def test_policies_can_be_switched_on(edit):
    edit("#  - {type: formal_pact", "  - {type: formal_pact")
    assert_same_runs("mine.yaml", "asian_nato")
    edit("#  - {type: tariff", "  - {type: tariff")
    assert_same_runs("mine.yaml", "asian_nato", "tariff=25")


@pytest.mark.slow
def test_baseline_follows_the_edited_last_year(run_cli, edit):
    edit("2045", "2029")
    assert run_cli("compare", "status_quo", "mine.yaml", *QUICK).code == 0
    last_years = sim.open_study("latest").table("theatre").groupby("scenario", observed=True)["year"].max()
    assert last_years.tolist() == [2029, 2029]


@pytest.mark.slow
def test_override_of_an_edited_cell_starts_from_that_cell(run_cli, edit):
    edit("0.48", "0.45")
    printed = run_cli("compare", "mine.yaml", "--set", "JPN.trust_in_us=0.3", "--until", "2028", *QUICK).out
    assert "mine, before and after" in printed
    assert "Changed: Japan, trust in the US: 0.45 → 0.30\n" in printed


@pytest.mark.parametrize(
    ("old", "new", "line", "advice"),
    [
        ("0.48,", "", 15, "4 cells"),
        ("[Vietnam,", "[Vietnam] #", 23, "1 cell"),
        ("0.48", "0,45", 15, "decimals with a point"),
        ("India", "JPN", 15, "already in line 13"),
        ("Japan", "Japn", 15, "'Japan'"),
        ("0.48", "45", 15, "45%"),
        ("17.6", "0.2", 15, "write 20"),
        ("50.2", "50%", 15, "years"),
        ("median_age", "median_ag", 9, "'median_age'"),
        ("- [country", "# [country", 12, "must name the columns"),
        ("- [Japan,", "- Japan #", 15, "brackets"),
    ],
)
def test_mistake_is_reported_with_its_line(run_cli, edit, old, new, line, advice):
    edit(old, new)
    result = run_cli("check", "mine.yaml")
    assert result.code == 2
    assert f"mine.yaml:{line}:" in result.err
    assert advice in result.err


def test_table_never_names_a_file(tmp_path):
    (tmp_path / "table.csv").write_text("country,trust_in_us\nJapan,0.3\n", encoding="utf-8")
    scenario = {"extends": "status_quo", "country_table": str(tmp_path / "table.csv")}
    (problem,) = sim.answer({"scenario": scenario})["problems"]
    assert "list of rows" in problem


@pytest.mark.slow
def test_unedited_cell_keeps_a_corrected_value_of_the_evidence(run_cli, edit):
    assert run_cli("evidence", "--copy", "my_seeds").code == 0
    japan = Path("my_seeds/countries/JPN.yaml")
    japan.write_text(japan.read_text(encoding="utf-8").replace("value: 0.48", "value: 0.44"), encoding="utf-8")
    edit("46.2", "55")
    scenario = sim.load_scenario("mine.yaml", evidence="my_seeds")
    assert scenario.evidence.countries["JPN"].parameters["hub_trust"].value == 0.44
    assert scenario.countries == {"KOR": {"median_age": 55}}


@pytest.mark.slow
def test_copy_states_each_value_once(run_cli):
    Path("own.yaml").write_text("extends: status_quo\ncountries: {Japan: {trust_in_us: 0.31}}", encoding="utf-8")
    run_cli("new", "first.yaml", "--copy", "own.yaml")
    run_cli("new", "second.yaml", "--copy", "first.yaml")
    text = Path("second.yaml").read_text(encoding="utf-8")
    assert (text.count("0.31"), text.count("country_table"), text.count("n/a")) == (1, 1, 1)
    assert_same_runs("second.yaml", "own.yaml")


def test_parent_with_an_unknown_policy_can_be_extended(run_cli):
    Path("own.yaml").write_text("extends: status_quo\npolicies: [{type: my_own}]\n", encoding="utf-8")
    assert run_cli("new", "child.yaml", "--extends", "own.yaml").code == 0
    assert "extends: own.yaml" in Path("child.yaml").read_text(encoding="utf-8")


@pytest.mark.slow
def test_suggested_command_runs(run_cli):
    run_cli("new", "own.yaml")
    printed = run_cli("new", "yes.yaml", "--extends", "own").out
    arguments = shlex.split(printed.partition("run: pactsim")[2])
    assert run_cli(*arguments, "--until", "2027", *QUICK).code == 0
