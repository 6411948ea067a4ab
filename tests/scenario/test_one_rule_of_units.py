"""A column, a file and a sweep are judged by all their values, and so are the edits of a file that Pactsim wrote."""

from __future__ import annotations

import html
import re
from pathlib import Path

import pytest

import sim
from sim.extras.reports.report import render_reproduction_steps
from sim.extras.web.endpoint import answer_explorer_request
from sim.scenario.effective import EffectiveValues
from sim.studies.sweeps.plan import SweepCommandLineOverrides
from sim.studies.sweeps.reading.loader import load_scenario_sweep, load_sweep_file
from sim.studies.sweeps.reading.saved_file import render_sweep_files


@pytest.fixture(autouse=True)
def _work_in_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def load_file(text):
    Path("mine.yaml").write_text(f"extends: status_quo\n{text}\n", "utf-8")
    return sim.load_scenario("mine.yaml")


def load_column(name, values):
    rows = "".join(f"{code},{value}\n" for code, value in values.items())
    Path("mine.csv").write_text(f"country,{name}\n{rows}", "utf-8")
    return sim.load_scenario("status_quo", countries="mine.csv")


def load_entries(name, values):
    return load_file("countries:\n" + "".join(f"  {code}: {{{name}: {value}}}\n" for code, value in values.items()))


def load_mapping(name, values):
    return sim.load_scenario({"countries": {code: {name: value} for code, value in values.items()}})


def prepare(evidence, vary, scenario="status_quo", sets=()):
    return load_scenario_sweep(evidence, SweepCommandLineOverrides(scenarios=(scenario,), vary=(vary,), sets=sets))


def reopen(evidence, files, name="sweep.yaml", old="", new=""):
    assert old in files[name]
    for file, text in (files | {name: files[name].replace(old, new)}).items():
        Path(file).write_text(text, "utf-8")
    return load_sweep_file(Path("sweep.yaml"), evidence, SweepCommandLineOverrides())


ROUTES = pytest.mark.parametrize("load", [load_column, load_entries, load_mapping])


@ROUTES
@pytest.mark.parametrize(
    ("name", "values"),
    [
        ("working_age_change", {"JPN": -17, "KOR": -21, "IND": 12, "AUS": 8, "VNM": 0.8}),
        ("defence_effort", {"IDN": 5, "PHL": 5, "THA": 5, "MYS": 5}),
        ("defence_effort", {"JPN": 5, "KOR": 6, "AUS": 4.5, "TWN": 10}),
        ("defence_effort", {"IDN": 2, "PHL": 3.5, "THA": 2.5, "MYS": 3}),
        ("defence_effort", {"THA": 5.5}),
    ],
)
def test_ordinary_values_are_read(load, name, values):
    assert {code: entry[name] for code, entry in load(name, values).countries.items()} == values


@ROUTES
@pytest.mark.parametrize(
    ("name", "values", "refused"),
    [
        ("defence_effort", {"IDN": 11.0, "PHL": 6.1, "THA": 5.5, "MYS": 4.3}, 4),
        ("export_share_challenger", {"JPN": 0.2, "KOR": 0.25, "AUS": 0.3, "TWN": 25}, 3),
        ("exports_gdp", {"JPN": 0.2, "SGP": 1.7}, 2),
    ],
)
def test_values_in_another_unit_are_refused_until_they_have_one(load, name, values, refused):
    with pytest.raises(sim.InputError) as caught:
        load(name, values)
    assert len(caught.value.problems) == refused
    scenario = load(name, {code: f"{value}%" for code, value in values.items()})
    assert {code: entry[name] for code, entry in scenario.countries.items()} == values


def test_tariff_above_one_does_not_clear_a_fraction():
    text = "policies: [{type: tariff, rate: 0.25, countries: [Japan]}, {type: tariff, rate: 1.45, countries: [China]}]"
    with pytest.raises(sim.InputError, match=r"(?s)write 25% or 0.25%.*write 145% or 1.45%"):
        load_file(text)
    assert len(answer_explorer_request({"scenario": f"extends: status_quo\n{text}\n"})["problems"]) == 2


@pytest.mark.parametrize(
    ("setting", "typed", "spellings"),
    [
        ("tariff=", "0:1:0.25", {"0:100%:25%": [0, 25, 50, 75, 100], "0:1%:0.25%": [0, 0.25, 0.5, 0.75, 1]}),
        ("Japan.trade_dependence=", "0:1", {"0:100%": [0, 20, 40, 60, 80, 100]}),
        ("tariff=", "0.25,1.45", {"25%,145%": [25, 145], "0.25%,1.45%": [0.25, 1.45]}),
        ("tariff.change=", "0,0.5", {"0,50": [0, 50], "0,0.5 points": [0, 0.5]}),
        ("Japan.gdp=", "4,5", {"4 trillion,5 trillion": [4000, 5000], "4 billion,5 billion": [4, 5]}),
        ("Japan.trust_in_us-=", "0,10,20", {"0,10%,20%": [0, 0.1, 0.2]}),
        ("all.trade_dependence*=", "50:100:50", {"50%:100%:50%": [0.5, 1]}),
    ],
)
def test_sweep_is_refused_and_its_spellings_work(evidence, setting, typed, spellings):
    with pytest.raises(sim.InputError) as caught:
        prepare(evidence, setting + typed)
    for spelling, values in spellings.items():
        assert spelling in str(caught.value)
        assert prepare(evidence, setting + spelling).points.columns[0].tolist() == values


@pytest.mark.parametrize("vary", ["tariff=0:5:0.5", "tariff=0.5,20", "Thailand.defence_effort=4,5,6"])
def test_ordinary_sweep_is_read(evidence, vary):
    assert len(prepare(evidence, vary).points) > 1


@pytest.mark.parametrize(
    ("setting", "typed", "path", "value"),
    [
        ("allies.trust_in_us", "-=10", "countries.JPN.hub_trust", 0.38),
        ("all.trust_in_us", "+=10", "countries.JPN.hub_trust", 0.58),
        ("all.trade_dependence", "*=50", "countries.JPN.export_share_challenger", 8.8),
        ("Japan.trust_in_us", "-=10", "countries.JPN.hub_trust", 0.38),
        ("Japan.trust_in_us", "+=20", "countries.JPN.hub_trust", 0.68),
        ("Japan.trade_dependence", "*=50", "countries.JPN.export_share_challenger", 8.8),
    ],
)
def test_change_in_per_cent_needs_its_sign(setting, typed, path, value):
    """Japan's trust is 0.48, and it sends 17.6% of its exports to China."""
    with pytest.raises(sim.InputError, match=re.escape(f" {typed}%")):
        sim.load_scenario("status_quo", [setting + typed])
    assert EffectiveValues(sim.load_scenario("status_quo", [f"{setting}{typed}%"]))[path].value == pytest.approx(value)


def test_factor_that_passes_a_limit_is_not_taken_for_a_percentage():
    with pytest.raises(sim.InputError, match=r"1\.44 is out of range, must be at most 1$"):
        sim.load_scenario("status_quo", ["Japan.trust_in_us*=3"])


@ROUTES
@pytest.mark.parametrize("text", ["4.2 trillion", "$4.2 trillion", "4200 bn", "4200000 million"])
def test_amount_may_have_a_scale(load, text):
    assert load("gdp", {"JPN": text}).countries["JPN"]["gdp"] == 4200


def test_quoted_last_year_is_refused_for_its_quotes():
    with pytest.raises(sim.InputError, match=": until: must be a whole number; write 2035, without quotes"):
        load_file('until: "2035"')


def test_list_may_mix_names_and_numbers(evidence):
    sweep = prepare(evidence, "pact.duty=consult,article 5,1", "asian_nato")
    assert sweep.points.columns[0].tolist() == ["consult", "article 5", "1"]
    assert reopen(evidence, render_sweep_files(sweep)).plan.dimensions[0].values == ("consult", "article 5", 1)


def test_edited_scenario_of_a_saved_sweep_is_checked(evidence):
    sets = ("Japan.trade_dependence=0.4%",)
    files = render_sweep_files(prepare(evidence, "Korea.trust_in_us=0.2,0.4", "tariffs_rise", sets))
    (base,) = reopen(evidence, files, old="change: 15.0", new="change: 25").plan.bases.values()
    assert (base["policies"][0]["change"], base["countries"]["JPN"]["export_share_challenger"]) == (25, 0.4)
    with pytest.raises(sim.InputError, match=r"write 25 or '0\.25 points'$"):
        reopen(evidence, files, old="change: 15.0", new="change: 0.25")
    with pytest.raises(sim.InputError, match=r"write 30% or 0\.3%"):
        reopen(evidence, files, old="challenger: 0.4", new="challenger: 0.3")


def test_edited_points_of_a_saved_sweep_are_checked(evidence):
    definition = "base: status_quo\nlevers: {tariff: }\ndesign: {type: table, file: points.csv}\n"
    files = render_sweep_files(reopen(evidence, {"sweep.yaml": definition, "points.csv": "tariff\n0.1%\n0.5%\n"}))
    assert reopen(evidence, files).points.columns[0].tolist() == [0.1, 0.5]
    with pytest.raises(sim.InputError, match="write 10%,30% or"):
        reopen(evidence, files, "sweep_points.csv", "0.5", "0.3")


@pytest.mark.slow
def test_edited_scenario_of_a_report_is_checked():
    scenario = sim.load_scenario("status_quo", ["Japan.tariff=0.5%", "horizon=2028"])
    study = sim.run(scenario, runs=2)
    text = html.unescape(re.search(r"# Checksums[^<]*", render_reproduction_steps(study.material))[0])
    Path("full.yaml").write_text(text, "utf-8")
    assert sim.load_scenario("full.yaml").policies[0].rate == 0.5
    edited = text.replace("rate: 0.5", "rate: 0.3")
    Path("full.yaml").write_text(edited, "utf-8")
    with pytest.raises(sim.InputError, match=r"write 30% or 0\.3%"):
        sim.load_scenario("full.yaml")
    assert "problems" not in answer_explorer_request({"scenario": text, "worlds": 2, "explain": False})
    (problem,) = answer_explorer_request({"scenario": edited, "fileName": "full.yaml"})["problems"]
    assert "write 30% or 0.3%" in problem
