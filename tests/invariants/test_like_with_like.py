"""A tiny change has a tiny effect in every run, on every route that makes it on one side of a comparison."""

from __future__ import annotations

import re
import shlex
from pathlib import Path

import numpy as np
import pandas as pd
import pytest
import yaml
from schema_cases import PAKISTAN, simulate_recorded_values

import sim
from sim.cli.app import run_cli_app
from sim.evidence.loader import load_evidence
from sim.evidence.retired import VALUELESS_PARAMETERS
from sim.scenario.input_warnings import describe_scenario_warnings
from sim.scenario.study import load_and_harmonise_scenarios

# In the evidence, Japan's trust is 0.48, and runs draw it from 0.15 to 0.65.
NUDGE = "Japan.trust_in_us=0.4799999"
HELD = "JPN.trust_in_us is held at 0.48"
TINY = 1e-4
QUICK = "--runs 8 --until 2029 --workers 1 --no-figures"
BASE = {"extends": "asian_nato", "horizon": {"end": 2029}, "countries": {"PAK": PAKISTAN}}
BASE["flashpoints"] = {"korea": {"name": "Korea", "hazard": 0.2}}


@pytest.fixture
def command(tmp_path, monkeypatch, capsys):
    """Run a command in an empty folder, and return what it printed, as one line."""
    monkeypatch.chdir(tmp_path)

    def run(text):
        assert run_cli_app(shlex.split(text)) == 0
        return " ".join("".join(capsys.readouterr()).split())

    return run


def measure_largest_difference(study):
    """Return the largest difference from the first scenario in any run, year and country."""
    table = study.table("countries").set_index(["scenario", "replicate", "year", "country"]).sort_index()
    values = table[["trust", "alignment", "effort"]]
    first, *others = study.scenarios
    return max((values.loc[name] - values.loc[first]).abs().max().max() for name in others)


def load_pair(source, *sets):
    return load_and_harmonise_scenarios([source, source], sets, load_evidence())


def assert_nearly_the_same_runs(before, after):
    old, new = (simulate_recorded_values(scenario, range(4)) for scenario in (before, after))
    np.testing.assert_allclose(new, old, rtol=TINY, atol=TINY)


@pytest.mark.sample(7)
@pytest.mark.parametrize(
    "arguments",
    [
        f"status_quo --set {NUDGE}",
        f"status_quo copy.yaml --set B:{NUDGE}",
        f"status_quo copy.yaml --set A:{NUDGE}",
        f"status_quo copy.yaml other.yaml --set copy:{NUDGE}",
        "status_quo --countries table.csv",
        "status_quo copy.yaml --set B:countries_file=table.csv",
        "status_quo with_table.yaml",
    ],
)
def test_tiny_change_has_a_tiny_effect_in_a_command(command, arguments):
    Path("copy.yaml").write_text("extends: status_quo\n")
    Path("other.yaml").write_text("extends: status_quo\n")
    Path("table.csv").write_text("country,trust_in_us\nJapan,0.47999\n")
    Path("with_table.yaml").write_text("extends: status_quo\ncountries_file: table.csv\n")

    printed = command(f"compare {arguments} {QUICK}")

    assert measure_largest_difference(sim.open_study("latest")) < TINY
    assert printed.count(HELD) == 1
    assert "both replace the range 0.15 to 0.65" in printed
    assert "instead of a range" not in printed


@pytest.mark.sample(3)
@pytest.mark.parametrize(
    "arguments",
    [
        lambda: (["status_quo"], {"sets": {"Japan.trust_in_us": 0.4799999}}),
        lambda: (["status_quo", sim.load_scenario("status_quo", [NUDGE])], {}),
        lambda: (["status_quo"], {"countries": pd.DataFrame({"country": ["Japan"], "trust_in_us": [0.47999]})}),
    ],
    ids=["sets", "loaded_scenario", "frame"],
)
def test_tiny_change_has_a_tiny_effect_in_python(arguments, caplog):
    scenarios, options = arguments()
    study = sim.compare(*scenarios, replicates=8, until=2029, workers=1, **options)
    assert measure_largest_difference(study) < TINY
    assert caplog.text.count(HELD) == 1


@pytest.mark.parametrize(
    "override",
    [
        "countries.JPN={trust_in_us: 0.4799999}",
        "countries.Japan.what_if.hub_trust=0.4799999",
        "countries={Japan: {what_if: {trust_in_us: 0.4799999}}}",
        "parameters={provocation: 0.8000001}",
        "powers.CHN={growth_per_worker: 4.3000001}",
        "flashpoints={taiwan_strait: {what_if: {hazard: 0.0800001}}}",
    ],
)
def test_tiny_change_in_a_nested_entry_has_a_tiny_effect(override):
    before, after = load_pair({"extends": "status_quo", "horizon": {"end": 2029}}, f"B:{override}")
    assert "is held at" in before.notes[-1]
    assert_nearly_the_same_runs(before, after)


def test_sweep_varies_one_of_two_equal_scenarios():
    vary = {"B:Japan.trust_in_us": [0.1, 0.48]}
    sweep = sim.sweep("status_quo", "status_quo", vary=vary, replicates=4, until=2029, workers=1)
    trust = sweep.table("worlds").groupby(["scenario", "point"], observed=True)["trust.mean"].mean()
    assert trust["status_quo_2", 0] < trust["status_quo", 0] == trust["status_quo", 1] == trust["status_quo_2", 1]


@pytest.mark.sample(2)
@pytest.mark.parametrize(
    "arguments", [f"status_quo --set {NUDGE}", "status_quo hub_exit --set A:allies.trust_in_us=0.3"]
)
def test_brief_does_not_present_a_held_value_as_part_of_the_proposal(command, arguments):
    command(f"compare {arguments} {QUICK}")
    assert "Assumed" not in command("brief")


def test_different_values_on_the_two_sides_are_not_called_a_shared_change(command):
    printed = command(f"compare status_quo hub_exit --set A:JPN.trust_in_us=0.3 --set B:JPN.trust_in_us=0.1 {QUICK}")
    assert "made in both scenarios" not in printed


@pytest.mark.slow
def test_repeated_study_keeps_or_gains_the_held_value(command):
    Path("copy.yaml").write_text("extends: status_quo\n")
    command(f"compare status_quo copy.yaml {QUICK}")
    for changes in (f"--set B:{NUDGE}", "", "--runs 6"):
        printed = command(f"run --from latest {changes} --workers 1 --no-figures")
        assert 0 < measure_largest_difference(sim.open_study("latest")) < TINY
        assert "has an effect of its own" not in printed


def test_tiny_change_has_a_tiny_effect_in_a_ranking(command):
    Path("set").mkdir()
    for name in ("first", "second"):
        Path(f"set/{name}.yaml").write_text("extends: status_quo\n")
    assert HELD in command(f"compare set --set first:{NUDGE} --rank trust {QUICK}")
    for name in ("first", "second"):
        assert sim.open_study("latest").differences(name)["value"].abs().max() < TINY


def test_tiny_change_has_a_tiny_effect_in_a_sweep():
    copy = {"name": "copy", "extends": "status_quo"}
    sweep = sim.sweep("status_quo", copy, vary={"tariff": [0, 20]}, sets=[f"B:{NUDGE}"], replicates=4, until=2029)
    trust = sweep.table("worlds").set_index(["scenario", "point", "replicate"])["trust.mean"]
    assert np.abs(trust.loc["copy"].to_numpy() - trust.loc["status_quo"].to_numpy()).max() < TINY


def nudge(path, parameter):
    direction = 1 if parameter.value < parameter.high else -1
    return f"{path}={parameter.value + direction * 1e-9 * (parameter.high - parameter.low):.15f}"


def list_nudges():
    """Return overrides that fix the coefficients, or one parameter of all countries, beside their central values."""
    evidence = sim.load_scenario(BASE).evidence
    codes = sim.load_scenario(BASE).include

    cases = {}
    for name in evidence.definitions.keys() - set(VALUELESS_PARAMETERS):
        parameters = {code: evidence.countries[code].parameters.get(name) for code in codes}
        cases[name] = [nudge(f"{code}.{name}", one) for code, one in parameters.items() if one and one.is_sampled]
    cases["coefficients"] = [nudge(f"parameters.{name}", one) for name, one in evidence.law.items() if one.is_sampled]
    return [sets for _, sets in sorted(cases.items()) if sets]


def list_nudges_of_powers_and_flashpoints():
    """Return the same for each power and flashpoint, of which one is redefined and so has only some ranges."""
    evidence = sim.load_scenario(BASE).evidence
    cases = []
    for section in ("powers", "flashpoints"):
        for key, record in getattr(evidence, section).items():
            sampled = {name: one for name, one in record.parameters.items() if one.is_sampled}
            cases.append([nudge(f"{section}.{key}.{name}", one) for name, one in sampled.items()])
    return [sets for sets in cases if sets]


@pytest.mark.parametrize("nudges", list_nudges_of_powers_and_flashpoints(), ids=lambda sets: sets[0].split(".")[1])
def test_tiny_change_of_a_power_or_flashpoint_has_a_tiny_effect(nudges):
    before, after = load_pair(BASE, *(f"B:{text}" for text in nudges))
    assert "held at" in before.notes[-1]
    assert_nearly_the_same_runs(before, after)


@pytest.mark.sample(6)
@pytest.mark.parametrize("nudges", list_nudges(), ids=lambda sets: sets[0].partition("=")[0])
def test_tiny_change_of_any_sampled_parameter_has_a_tiny_effect(nudges):
    before, after = load_pair(BASE, *(f"B:{text}" for text in nudges))
    assert_nearly_the_same_runs(before, after)


@pytest.mark.parametrize(
    ("own_values", "sets"),
    [
        ({}, ["B:Japan.trust_in_us-=1e-7"]),
        ({}, ["B:China.defence_effort*=1.0000001", "B:korea.war_share+=1e-9"]),
        ({}, ["taiwan_strait.hazard*=2", "B:taiwan_strait.hazard=0.1600001"]),
        ({}, ["Japan.trust_in_us+=0.1", "B:Japan.trust_in_us=0.5800001"]),
        (
            {"JPN": {"what_if": {"trust_in_us": {"low": 0.1, "value": 0.2, "high": 0.9}}}},
            ["B:JPN.trust_in_us=0.2000001"],
        ),
    ],
    ids=["relative", "relative_for_others", "after_a_relative_hazard", "after_a_relative_change", "range_of_the_file"],
)
def test_tiny_change_of_a_changed_range_has_a_tiny_effect(own_values, sets):
    assert_nearly_the_same_runs(*load_pair({**BASE, "countries": own_values}, *sets))


def test_value_for_a_group_holds_each_member_at_its_own_old_value():
    before, after = load_pair("status_quo", "B:allies.trust_in_us=0.3")
    countries = load_evidence().countries
    assert before.name == "status_quo"
    assert before.countries == {
        code: {"hub_trust": countries[code].parameters["hub_trust"].value} for code in ("AUS", "JPN", "KOR", "PHL")
    }
    assert {entry["hub_trust"] for entry in after.countries.values()} == {0.3}


@pytest.mark.parametrize("override", ["B:Japan.trust_in_us-=0.1", "B:tariff=25", "B:Japan.gdp*=2"])
def test_nothing_is_held_unless_a_range_is_replaced(override):
    before, _ = load_pair("status_quo", override)
    assert before == sim.load_scenario("status_quo")
    assert not before.notes


@pytest.mark.parametrize(
    ("entries", "advice"),
    [
        ({"countries": {"Japan": {"trust_in_us": 0.4799999}}}, "--set A:JPN.trust_in_us=0.48"),
        ({"countries": {"all": {"trust_in_us": 0.3}}}, "--set B:all.trust_in_us=0.3"),
        ({"parameters": {"provocation": 0.8000001}}, "--set A:provocation=0.8"),
        ({"powers": {"CHN": {"growth_per_worker": 4.3000001}}}, "--set A:CHN.growth_per_worker=4.3"),
        ({"flashpoints": {"korea": {"hazard": 0.1500001}}}, "--set A:korea.hazard=0.15"),
    ],
)
def test_files_stay_as_written_and_their_advice_fixes_both_sides(entries, advice, tmp_path):
    file = tmp_path / "mine.yaml"
    file.write_text(yaml.safe_dump({"extends": "status_quo", **entries}))
    evidence = load_evidence()

    scenarios = load_and_harmonise_scenarios(["status_quo", file], [], evidence)
    assert scenarios == (sim.load_scenario("status_quo"), sim.load_scenario(file))
    (warning,) = describe_scenario_warnings(scenarios, evidence)
    assert "is fixed in mine but drawn from a range in status_quo" in warning.replace(" are ", " is ")
    assert warning.endswith(f"to compare like with like, add {advice}")

    advised = load_and_harmonise_scenarios(["status_quo", file], re.findall(r"--set (\S+)", warning), evidence)
    assert advised[1] == scenarios[1]
    assert not any("drawn from a range" in line for line in describe_scenario_warnings(advised, evidence))
    if "all" not in advice:
        assert_nearly_the_same_runs(*advised)


def test_answer_advises_on_a_fixed_value_in_one_scenario():
    scenario = {"extends": "status_quo", "countries": {"JPN": {"trust_in_us": 0.46}}}
    notes = sim.answer({"scenario": scenario, "worlds": 2, "explain": False})["notes"]
    assert any("to compare like with like" in note for note in notes)


@pytest.mark.sample(2)
@pytest.mark.parametrize(
    "scenario",
    [
        {"countries": {"JPN": {"trust_in_us": 0.45}}},
        {"policies": [{"type": "set_parameter", "parameter": "Japan.trust_in_us", "value": 0.45}]},
    ],
    ids=["country", "policy"],
)
def test_changed_parameter_is_never_named_as_a_reversal(scenario):
    """Against a range, the effect of a fixed value trivially turns where the range passes that value."""
    changed = {"name": "changed", "extends": "status_quo", **scenario}
    study = sim.compare("status_quo", changed, replicates=400, until=2029, workers=1)
    reversals = study.table("reversals")
    named = " ".join(
        [*reversals["parameter"], *reversals["other_parameters"], *study.table("assumptions")["parameter"]]
    )
    assert "JPN.hub_trust" not in named


# An ally's promise is 0.9, and runs draw it from 0.8 to 1. A pact asks for 2.5% of GDP, drawn from 2 to 3.5%.
PROMISE = "postures.ally.promise"
HELD_PROMISE = "promise_level (the quantile of every posture's promise) is held at 0.5"


@pytest.mark.slow
@pytest.mark.parametrize(
    "arguments",
    [
        f"asian_nato --set {PROMISE}=0.8999999",
        f"asian_nato --set {PROMISE}*=0.9999999",
        f"asian_nato copy.yaml --set A:{PROMISE}-=1e-7",
        "asian_nato value.yaml",
        "asian_nato policy.yaml",
    ],
)
def test_tiny_change_of_a_posture_has_a_tiny_effect_in_a_command(command, arguments):
    policy = {"type": "set_parameter", "start": 2028, "parameter": PROMISE, "value": 0.8999999}
    files = {"copy": {}, "value": {"postures": {"ally": {"promise": 0.8999999}}}, "policy": {"policies": [policy]}}
    for name, entries in files.items():
        Path(f"{name}.yaml").write_text(yaml.safe_dump({"extends": "asian_nato", **entries}))

    printed = command(f"compare {arguments} {QUICK}")

    assert measure_largest_difference(sim.open_study("latest")) < TINY
    assert printed.count(HELD_PROMISE) == 1
    assert "has an effect of its own" not in printed
    assert "percentile" not in command("brief").lower()


@pytest.mark.parametrize(
    "sets",
    [
        ["B:postures.hedge.promise=0.1000001"],
        ["B:postures.pact.duty=0.9999999"],
        ["B:postures.network={effort_ask: 1.5000001, duty: 0.0500001}"],
        ["B:pact.effort=2.5000001"],
        ["B:duty_level+=1e-7"],
        ["duty_level*=0.5", "B:postures.ally.duty=0.2750001"],
    ],
    ids=" ".join,
)
def test_tiny_change_of_any_attribute_of_a_posture_has_a_tiny_effect(sets):
    assert_nearly_the_same_runs(*load_pair(BASE, *sets))


@pytest.mark.slow
def test_tiny_change_of_a_posture_has_a_tiny_effect_in_python_and_on_the_page():
    study = sim.compare("asian_nato", sets={PROMISE: 0.8999999}, replicates=8, until=2029, workers=1)
    assert measure_largest_difference(study) < TINY

    scenario = {"extends": "status_quo", "postures": {"ally": {"promise": 0.8999999}}}
    answer = sim.answer({"scenario": scenario, "worlds": 4, "explain": False})
    assert answer["scenarios"][0]["postures"] == answer["scenarios"][1]["postures"]
    assert not any("drawn from a range" in note for note in answer["notes"])


@pytest.mark.sample(2)
@pytest.mark.parametrize("prefix", ["B:", ""])
def test_sweep_of_a_posture_holds_every_scenario(prefix):
    def simulate(**options):
        copy = {"name": "copy", "extends": "status_quo"}
        sweep = sim.sweep("status_quo", copy, replicates=4, until=2029, workers=1, **options)
        return sweep.table("worlds").set_index(["scenario", "point"]).sort_index()["deterrence.mean"]

    swept = simulate(vary={prefix + PROMISE: [0.7, 0.9]})
    held = simulate(vary={"promise_level": [0, 0.5]})
    for name in ("status_quo", "copy"):
        assert swept[name, 1].tolist() == held[name, 1].tolist()
    assert (swept["copy", 0].to_numpy() < swept["copy", 1].to_numpy()).all()
