"""Files, headings and columns by which a script finds a result keep the names of every release."""

import openpyxl
import pandas as pd
import pytest

import sim

pytestmark = pytest.mark.slow

HEADINGS = {  # of 0.10.0, and of 0.11.0
    "Defence spending, % of GDP, mean to 2035": "Mean defence spending, % of GDP, to 2035",
    "Pact in force by 2035, % of runs": "Pact forms, % of runs, by 2035",
}


def test_ranking_has_the_headings_of_both_releases(tmp_path):
    study = sim.compare("status_quo", "tariffs_rise", "asian_nato", replicates=4, until=2035)
    files = study.export(tmp_path, "csv", "main")
    effects, intervals = (pd.read_csv(next(f for f in files if name in f.name)) for name in ("effects", "intervals"))
    assert set(effects.columns[-len(HEADINGS) :]) == set(HEADINGS)
    intervals = intervals.set_index("Outcome")
    for former, current in HEADINGS.items():
        assert effects[former].equals(effects[current])
        assert intervals.loc[former].reset_index(drop=True).equals(intervals.loc[current].reset_index(drop=True))

    workbook = openpyxl.load_workbook(study.export(tmp_path, "excel", "main")[0])
    sheet = workbook["Effects"]
    (hidden,) = (columns for columns in sheet.column_dimensions.values() if columns.hidden)
    assert {cell.value for cell in sheet[3][hidden.min - 1 : hidden.max]} == set(HEADINGS)
    sheet = workbook["Intervals"]
    assert {sheet.cell(row, 2).value for row, style in sheet.row_dimensions.items() if style.hidden} == set(HEADINGS)


def test_countries_do_not_displace_the_heat_maps_of_outcomes(pactsim):
    varied = ["--vary=tariff=0,40", "--vary=Japan.trust_in_us=0.2,0.8"]
    selected = ["--outcome=trust,effort,crises", "--country=Japan,Korea"]
    pactsim("sweep", "status_quo", *varied, *selected, "--runs=2", "--until=2028", "--no-figures")
    files = pactsim("plot", "--figure=heatmaps", "--format=svg")
    assert "heatmaps-effort.svg" in files
    assert "heatmaps-crises.svg" in files


class RecordsHubGdp(sim.Country):
    records = {"hub_gdp": "a number of the rule's own"}  # noqa: RUF012
    hub_gdp = 7.0


def test_column_of_a_rule_survives_a_join_with_the_theatre():
    study = sim.run("status_quo", country=RecordsHubGdp, replicates=2, until=2027)
    joined = study.table("countries").merge(study.table("theatre"), on=["scenario", "replicate", "year"])
    assert set(joined["hub_gdp"]) == {7}
    assert joined["challenger_gdp"].min() > 10_000


def test_heat_map_of_a_pacts_chance_keeps_its_file(pactsim):
    varied = ["--vary=tariff=0,60", "--vary=allies.trust_in_us=0.1,0.6"]
    pactsim("sweep", "status_quo", "asian_nato", *varied, "--runs=30", "--until=2028", "--no-figures")
    assert "heatmaps-pact_in_force.svg" in pactsim("plot", "--figure=heatmaps", "--format=svg")
