"""Every list of inputs gives the `gdp_ppp` that the model derives from a new `gdp`."""

from pathlib import Path

import numpy as np
import pytest

import sim
from sim.scenario.effective import EffectiveValues
from sim.studies.simulation.factory import ModelFactory
from sim.studies.simulation.parameter_table import build_parameter_rows

REMARK = "GDP at purchasing power changes in proportion"
PAKISTAN = {"name": "Pakistan", "like": "IDN", "near": "IND", "gdp": 300}
WEAK_YEN = 5715 * 3000 / 4190


def read_simulated(scenario, path, runs):
    (model,) = ModelFactory(scenario.evidence, (scenario,)).build_models(range(runs))
    return model.scenario_parameters.get(model.inputs.evidence, path)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("owner", "keys", "sets"),
    [
        ("countries.JPN", {}, ["Japan.gdp=3000"]),
        ("countries.JPN", {}, ["Japan.gdp=3000", "Japan.gdp_ppp=5715"]),
        ("countries.JPN", {}, ["Japan.gdp=3000", "all.gdp_ppp=2000"]),
        ("countries.VNM", {}, ["ASEAN.gdp*=2"]),
        ("countries.VNM", {"countries": {"all": {"gdp": 900}}}, []),
        ("powers.CHN", {}, ["China.gdp=9000"]),
        ("powers.USA", {}, ["US.gdp*=0.5"]),
        ("countries.KHM", {"add": ["KHM"]}, ["Cambodia.gdp=100"]),
        ("countries.PAK", {"countries": {"PAK": PAKISTAN}}, ["PAK.gdp=600"]),
        ("countries.PAK", {"countries": {"PAK": PAKISTAN | {"what_if": {"gdp": 600}}}}, []),
        ("countries.PAK", {"countries": {"PAK": PAKISTAN | {"gdp_ppp": 1000, "what_if": {"gdp": 600}}}}, []),
    ],
)
def test_listed_value_is_the_simulated_one(owner, keys, sets):
    source, path = {"extends": "status_quo", "horizon": 2027, **keys}, f"{owner}.gdp_ppp"
    simulated = read_simulated(sim.load_scenario(source, [*sets, "draws=central"]), path, 1)

    scenario = sim.load_scenario(source, sets)
    (row,) = [row for row in build_parameter_rows(ModelFactory(scenario.evidence, (scenario,))) if row["path"] == path]
    assert simulated == pytest.approx(row["value"])
    assert simulated == pytest.approx(EffectiveValues(scenario)[path].value)
    drawn = read_simulated(scenario, path, 200)
    assert np.all((row["low"] - 1e-6 <= drawn) & (drawn <= row["high"] + 1e-6))
    if owner.startswith("countries."):
        listed = sim.countries(source, sets=sets).loc[owner.removeprefix("countries."), "gdp_ppp"]
        assert simulated == pytest.approx(listed)


@pytest.mark.slow
def test_unchanged_cell_of_a_table_is_scaled_and_named(run_cli):
    header = "country,name,gdp (billion USD),gdp_ppp (billion PPP $)"
    Path("weak_yen.csv").write_text(f"{header}\nJPN,Japan,3000,5715\n", encoding="utf-8")
    command = "compare status_quo --countries weak_yen.csv --until 2027 --runs 2 --no-figures"
    assert REMARK in " ".join(run_cli(*command.split()).out.split())
    numbers = sim.open_study("latest").table("numbers").query("path == 'countries.JPN.gdp_ppp'")
    assert sorted(numbers["value"]) == pytest.approx([WEAK_YEN, 5715])


@pytest.mark.parametrize(
    ("arguments", "is_named"),
    [
        ("status_quo --set Japan.gdp=3000", True),
        ("status_quo --set Japan.gdp=3000 --set Japan.gdp_ppp=5715", False),
        ("status_quo --set all.gdp*=2", True),
        ("status_quo --set Japan.trust_in_us=0.2", False),
        ("mine.yaml", True),
    ],
)
def test_changed_names_it_only_if_it_follows(run_cli, arguments, is_named):
    Path("mine.yaml").write_text("extends: status_quo\ncountries: {Japan: {gdp: 3000}}", encoding="utf-8")
    screen = " ".join(run_cli("check", *arguments.split()).out.split())
    assert "Changed:" in screen
    assert (REMARK in screen) == is_named


@pytest.mark.slow
def test_changed_does_not_name_it_if_the_baseline_sets_it(run_cli):
    sets = "--set A:Japan.gdp=3000 --set A:Japan.gdp_ppp=5715 --set draws=central"
    screen = run_cli(*f"compare status_quo status_quo {sets} --until 2027 --runs 2 --no-figures".split()).out
    assert "3000 → 4190" in screen
    assert REMARK not in " ".join(screen.split())
