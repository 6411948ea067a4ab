"""Outcomes that no study stores by default can be asked for, and give way to what users have written."""

from __future__ import annotations

import json

import pytest

import sim
from sim.common.schema.grammar.condition_names import ConditionResolver, RunValue, StepValue
from sim.common.schema.outcomes.catalogue import register_outcomes
from sim.errors import SourceLocation
from sim.studies.analysis.outcome_resolvers import build_scenario_outcome_resolver

SMALL = ("--runs", "4", "--until", "2029", "--workers", "1", "--no-figures")
SWEEP = ("sweep", "status_quo", "--vary", "tariff=0,40", *SMALL)
OPTION = SourceLocation("--outcome")


@pytest.fixture(scope="module")
def study():
    return sim.run("status_quo", sets={"tariff": 40}, replicates=4, until=2029)


@pytest.mark.slow
@pytest.mark.parametrize("column", ["capability", "trade_loss", "export_share"])
def test_values_equal_those_of_the_yearly_table(study, column):
    by_year = study.table("countries").query("country == 'JPN'").groupby("year")[column].mean()
    expected = {".end": by_year[2029], ".end@2027": by_year[2027], ".mean": by_year.mean()}
    for suffix, value in expected.items():
        assert study.levels(column + suffix, of="Japan")["mean"].item() == pytest.approx(value)


def test_python_lists_them_last_and_no_table_stores_them(study):
    is_on_request = sim.outcomes(on_request=True)["on_request"]
    assert is_on_request["gdp.end"]
    assert is_on_request.is_monotonic_increasing
    assert set(study.table("levels")["outcome"]) == set(is_on_request.index[~is_on_request])
    assert set(study.table("levels")["outcome"]) == set(sim.outcomes().index)


def test_a_bare_name_in_a_condition_reads_the_yearly_column(read_scenario):
    outcomes = build_scenario_outcome_resolver(read_scenario("status_quo"))
    resolver = ConditionResolver(outcomes.countries, {}, {}, outcomes)
    assert isinstance(resolver.resolve("gdp.Japan", OPTION), StepValue)
    assert isinstance(resolver.resolve("gdp.end.Japan", OPTION), RunValue)


@pytest.mark.usefixtures("isolated_plugins")
def test_a_users_outcome_keeps_its_stem_label_and_unit(read_scenario):
    own = sim.Outcome("gdp.mean", "Capability", "countries", "countries", "effort", "mean", "sum")
    register_outcomes({own.name: own})
    resolver = build_scenario_outcome_resolver(read_scenario("status_quo"))
    for text in ("gdp", "gdp.mean.Japan", "Capability"):
        outcome = resolver.resolve(text, OPTION).outcome
        assert (outcome.column, outcome.unit) == ("effort", "countries")
    assert resolver.resolve("nuclear.mean.Japan", OPTION).outcome.unit == "share of runs and years"


@pytest.mark.slow
@pytest.mark.usefixtures("isolated_plugins")
def test_a_users_stored_outcome_never_gets_the_builtin_value():
    own = sim.Outcome("gdp.end", "Mine", "probability", "countries", "trust", "end", "mean")
    register_outcomes({own.name: own})
    study = sim.run("status_quo", replicates=2, until=2028)
    register_outcomes({}, removed=[own.name])

    assert study.levels("gdp.end")["mean"].item() == study.levels("trust.end")["mean"].item()
    with pytest.raises(sim.InputError, match=r"gdp\.end cannot be measured"):
        study.levels("gdp.end@2027")


@pytest.mark.slow
@pytest.mark.parametrize("name", ["alignment.allies", "capability"])
def test_a_folder_is_refused_before_it_is_simulated(run_cli, tmp_path, name):
    folder = tmp_path / "options"
    folder.mkdir()
    for base in ("tariffs_rise", "us_retreat"):
        (folder / f"my_{base}.yaml").write_text(f"extends: {base}\n", encoding="utf-8")
    result = run_cli("compare", str(folder), "--outcome", name, "--results", str(tmp_path / "out"), *SMALL)
    assert "needs the yearly tables; add --keep" in result.err
    assert not list(tmp_path.glob("out/*"))


@pytest.mark.slow
def test_a_sweep_gives_a_countrys_outcomes_as_a_run_does(run_cli, study):
    result = run_cli(*SWEEP, "--country", "Japan", "--outcome", "capability,trade_loss.end@2028", "--json")
    assert result.code == 0, result.err
    rows = [row for row in json.loads(result.out)["selected"] if row["point"] == 1]
    assert [row["outcome"] for row in rows] == ["capability.end", "trade_loss.end@2028"]
    for row in rows:
        assert row["mean"] == pytest.approx(study.levels(row["outcome"], of="Japan")["mean"].item())


@pytest.mark.slow
def test_a_sweep_prints_only_the_named_country(run_cli):
    out = run_cli(*SWEEP, "--country", "Korea").out
    assert "South Korea" in out
    assert "Mean spending" in out
    assert "Vietnam" not in out


def test_a_sweep_refuses_a_country_that_it_cannot_measure(run_cli):
    assert "did you mean 'Japan'" in run_cli(*SWEEP, "--country", "Jappan").err
    assert "--country: would change the study" in run_cli("sweep", "--resume", "latest", "--country", "Japan").err
