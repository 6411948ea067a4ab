"""Tests of country tables: the round trip, edited cells, ranges, inheritance and errors."""

from __future__ import annotations

import csv
import io
import random
from pathlib import Path
from typing import Any

import numpy as np
import openpyxl
import pytest

import sim
from sim.errors import InputError
from sim.scenario.country_table.writer import build_country_table, render_country_csv, render_country_workbook
from sim.scenario.loader import scenario_from_resolved_dict
from sim.scenario.models import Scenario
from sim.scenario.names.lookup import get_numeric_scenario_setting
from sim.scenario.templates import build_scenario_json_schema, render_copied_scenario_file
from sim.studies.simulation.factory import ModelFactory

FIJI = {"like": "PNG", "near": "NZL", "hub_trust": {"low": 0.2, "value": 0.3, "high": 0.4}}
WARY = {"name": "wary", "extends": "status_quo", "countries": {"JPN": {"hub_trust": 0.2}, "all": {"regime": 0.5}}}


@pytest.fixture(autouse=True)
def _work_in_empty_folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)


def load(text: str, scenario: Any = "status_quo", sets: Any = ()) -> Scenario:
    Path("mine.csv").write_text(text, encoding="utf-8")
    return sim.load_scenario(scenario, sets, countries="mine.csv")


def export(source: Any = "status_quo") -> str:
    scenario = sim.load_scenario(source)
    return render_country_csv(build_country_table(scenario, scenario.include)).decode("utf-8-sig")


def list_changes(scenario: Scenario) -> dict[str, Any]:
    return {override.path.removeprefix("countries."): override.after for override in scenario.overrides}


@pytest.mark.parametrize(
    "source", ["asian_nato", "history_1990", WARY, {"extends": "status_quo", "countries": {"FJI": FIJI}}]
)
def test_unedited_table_changes_nothing(source: Any) -> None:
    original = sim.load_scenario(source)
    for text in (export(source), export("status_quo")):
        scenario = load(text, source)
        assert scenario.resolved() == original.resolved()
        assert not scenario.overrides
        assert any("no values differ" in note for note in scenario.notes)


@pytest.mark.parametrize("seed", range(5))
def test_exactly_the_edited_cells_become_overrides(seed: int) -> None:
    """Edit random cells, drop and shuffle rows and columns, and save in a random notation."""
    rng = random.Random(seed)
    header, *rows = csv.reader(io.StringIO(export()))
    rows = rng.sample(rows, rng.randint(2, len(rows)))
    numeric = rng.sample(range(2, len(header) - 2), rng.randint(2, 20))
    expected = {}
    for row in rows:
        for index in numeric:
            if rng.random() < 0.2:
                row[index] = ""
            elif rng.random() < 0.2 and 0 < float(row[index]) * 0.9 != round(float(row[index]) * 0.9, 3):
                row[index] = f"{float(row[index]) * 0.9:.6f}"
                expected[row[0], header[index].split()[0]] = float(row[index])

    order = rng.sample([rng.choice([0, 1]), *numeric], len(numeric) + 1)
    separator = rng.choice(",;\t")
    mark = "." if separator == "," else rng.choice(".,")
    lines = [separator.join(row[index].replace(".", mark) for index in order) for row in [header, *rows]]
    scenario = load("\r\n".join(lines))

    table = sim.countries(scenario)
    assert len(scenario.overrides) == len(expected)
    assert {cell: table.loc[cell] for cell in expected} == expected


def test_workbook_is_read_back_after_a_spreadsheet_saves_it() -> None:
    scenario = sim.load_scenario("status_quo")
    book = openpyxl.load_workbook(io.BytesIO(render_country_workbook(build_country_table(scenario, ["JPN", "KOR"]))))
    sheet = book.active
    sheet["C2"].number_format = "0%"
    sheet["C3"] = 0.35
    sheet["D3"] = 0.004
    sheet["D3"].number_format = "0.0%"
    book.save("mine.xlsx")
    scenario = sim.load_scenario("status_quo", countries="mine.xlsx")
    assert list_changes(scenario) == {"KOR.hub_trust": 0.35, "KOR.export_share_challenger": 0.4}
    assert not scenario.notes


@pytest.mark.parametrize(
    ("text", "changes"),
    [
        ("Country,Trust in US,Notes\n日本,30%,a guess\n", {"JPN.hub_trust": 0.3}),
        ('name,HUB_TRUST (%)\n"Korea, Rep.",30\n', {"KOR.hub_trust": 0.3}),
        (",posture,treaty\nkorea,US partner,Suspended\n", {"KOR.posture": "network", "KOR.treaty": "suspended"}),
        ("country;median_age\nJPN;50,5 to 60,5\n", {"JPN.median_age": {"low": 50.5, "value": 55.5, "high": 60.5}}),
        ("country,trust_in_us\nJPN,20-40%\n", {"JPN.hub_trust": {"low": 0.2, "value": 0.3, "high": 0.4}}),
        (
            "country,working_age_change\nJPN,-30..-20\n",
            {"JPN.working_age_change": {"low": -30, "value": -25, "high": -20}},
        ),
        (
            "country,trust_in_us,trust_in_us_low,trust_in_us_high\nJPN,0.3,0.1,0.9\nAUS,NA,,\n",
            {"JPN.hub_trust": {"low": 0.1, "value": 0.3, "high": 0.9}},
        ),
    ],
)
def test_notations(text: str, changes: dict[str, Any]) -> None:
    scenario = load(text)
    assert list_changes(scenario) == changes
    assert scenario_from_resolved_dict(scenario.resolved()) == scenario
    assert not load(export(scenario), scenario).overrides[len(changes) :]
    assert load(export(scenario)).countries == scenario.countries


def test_all_errors_name_their_cells() -> None:
    text = (
        "My table\n"
        "country,trust_in_us,trade_dependnce,notes,trade_dependence,hub_trust,gdp (trillions),hub_troops\n"
        'Korea,48,,"two\nlines",0.2,,,28500\n'
        "Jappan,,,,,,,\n"
        "KOR,0.5..0.3,,,2026-01-02,,,\n"
        ",0.3,,,,,,\n"
    )
    with pytest.raises(InputError) as caught:
        load(text)
    expected = {
        "C2": "did you mean 'trade_dependence'?",
        "F2": "already in cell B2",
        "G2": "the unit of gdp is 'billion USD'",
        "B3": "write 0.48 or 48%",
        "E3": "write 20% or 0.2%",
        "H3": "write '28500 thousand'",
        "A4": "did you mean 'Japan'?",
        "A5": "already in row 3",
        "B5": "reversed",
        "E5": "is a date",
        "A6": "no country",
    }
    messages = str(caught.value).splitlines()
    assert len(messages) == len(expected)
    for message, (cell, words) in zip(messages, expected.items(), strict=True):
        assert message.startswith("mine.csv:")
        assert f"cell {cell}" in message
        assert words in message


def sample_trust(scenario: Scenario, code: str) -> np.ndarray:
    (model,) = ModelFactory(scenario.evidence, (scenario,)).build_models(range(40))
    return np.broadcast_to(model.parameters.countries["hub_trust"][scenario.include.index(code)], 40)


def test_each_run_draws_from_a_range_with_the_usual_random_draw() -> None:
    scenario = load("country,trust_in_us\nJPN,0.1..0.2\n")
    assert get_numeric_scenario_setting(scenario, "countries.JPN.hub_trust") == 0.15
    drawn = sample_trust(scenario, "JPN")
    assert 0.1 <= drawn.min() < 0.11
    assert 0.19 < drawn.max() <= 0.2
    assert drawn.argsort().tolist() == sample_trust(sim.load_scenario("status_quo"), "JPN").argsort().tolist()


@pytest.mark.parametrize(("override", "value"), [("JPN.trust_in_us=0.7", 0.7), ("draws=central", 0.15)])
def test_later_override_replaces_a_range(override: str, value: float) -> None:
    scenario = load("country,trust_in_us\nJPN,0.1..0.2\n", sets=[override])
    assert set(sample_trust(scenario, "JPN")) == {value}


@pytest.mark.slow
def test_narrow_range_is_a_what_if_like_a_number() -> None:
    options: dict[str, Any] = {"replicates": 4, "workers": 1}
    table = sim.countries()[["trust_in_us"]].astype(object)
    table.loc["JPN", "trust_in_us"] = "0.0499999..0.0500001"
    by_range = sim.run("status_quo", countries=table, sets={"horizon.end": 2029}, **options)
    by_number = sim.run("status_quo", sets={"horizon.end": 2029, "JPN.trust_in_us": 0.05}, **options)
    np.testing.assert_allclose(by_range.table("countries")["effort"], by_number.table("countries")["effort"], rtol=1e-4)
    numbers = by_range.table("numbers").set_index("path").loc["countries.JPN.hub_trust"]
    assert (numbers["low"], numbers["high"]) == (0.0499999, 0.0500001)


def test_countries_file_is_relative_inherited_and_below_later_values(tmp_path: Path) -> None:
    folder = tmp_path / "study"
    folder.mkdir()
    (folder / "mine.csv").write_text("country,trust_in_us\nJPN,0.3\nKOR,0.3\nAUS,0.3\n")
    (folder / "base.yaml").write_text("extends: status_quo\ncountries: {JPN: {hub_trust: 0.1}}\n")
    (folder / "parent.yaml").write_text("extends: base\ncountries_file: mine.csv\n")
    (tmp_path / "child.yaml").write_text("extends: study/parent.yaml\ncountries: {KOR: {hub_trust: 0.9}}\n")
    scenario = sim.load_scenario("child.yaml")
    assert {code: entry["hub_trust"] for code, entry in scenario.countries.items()} == {
        "JPN": 0.3,
        "KOR": 0.9,
        "AUS": 0.3,
    }
    assert "not used for KOR.trust_in_us" in scenario.notes[0]
    assert "countries_file" not in scenario.resolved()
    assert '"study/mine.csv"' in render_copied_scenario_file(folder / "parent.yaml", tmp_path / "copy.yaml")
    assert "countries_file" in build_scenario_json_schema()["properties"]


def test_pages_and_manifests_cannot_name_a_table() -> None:
    Path("mine.csv").write_text("country,trust_in_us\nJPN,0.3\n")
    for source in ({"countries_file": "mine.csv"}, "extends: status_quo\ncountries_file: mine.csv\n"):
        answer = sim.answer({"scenario": source, "worlds": 1})
        assert "a page cannot read files" in str(answer)
    with pytest.raises(InputError, match="not allowed in a resolved scenario"):
        scenario_from_resolved_dict({**sim.load_scenario("status_quo").resolved(), "countries_file": "mine.csv"})


@pytest.mark.parametrize(("age", "changes"), [("50.200001", {}), ("50.2001", {"JPN.median_age": 50.2001})])
def test_only_six_digits_count(age: str, changes: dict[str, float]) -> None:
    assert list_changes(load(f"country,median_age (years)\nJPN,{age}\n")) == changes


def test_range_in_single_precision_keeps_its_central_value() -> None:
    fiji = FIJI | {"hub_trust": {"low": 0.2, "value": 0.3, "high": 0.6}}
    scenario = {"extends": "status_quo", "countries": {"FJI": fiji}}
    header = "country,name,trust_in_us_low (0-1),trust_in_us_high (0-1)"
    assert not load(f"{header}\nFJI,Fiji,0.2,0.60000002\n", scenario).overrides


def test_dataframe_round_trip() -> None:
    table = sim.countries()
    assert table.attrs["units"]["defence_effort"] == "% of GDP"
    table.loc["KOR", "trade_dependence"] /= 2
    table.loc["JPN", "median_age"] = np.nan
    for given in (table, table.reset_index(), table.set_index("name")):
        assert list_changes(sim.load_scenario("asian_nato", countries=given)) == {"KOR.export_share_challenger": 9.75}
    with pytest.raises(InputError, match="must be a DataFrame"):
        sim.load_scenario("asian_nato", countries=["JPN"])


@pytest.mark.parametrize(
    ("header", "cell", "plain"),
    [
        ("gdp", "$4.2 trillion", "4200"),
        ("gdp", "US$480 Billion", "480"),
        ("gdp", "4100000 million USD", "4100"),
        ("gdp", "4.3 thousand", "4300"),
        ("gdp_ppp", "$7000bn", "7000"),
        ("gdp", "4..5 trillion", "4000..5000"),
        ("gdp", "$900 billion to $4.1 trillion", "900..4100"),
        ("hub_troops", "28.5 thousand", "28.5"),
        ("distance_challenger", "1.5 thousand", "1500"),
        ("gdp (billions)", "4300", "4300"),
        ("gdp (USD billion)", "4.3 trillion", "4300"),
        ("gdp (in billions of US dollars)", "4300", "4300"),
        ("gdp (US$bn)", "4300", "4300"),
        ("gdp_ppp (PPP $ billion)", "7000", "7000"),
        ("hub_troops (thousand)", "30", "30"),
    ],
)
def test_amount_in_words_is_read_in_the_unit_of_its_parameter(header: str, cell: str, plain: str) -> None:
    scenario = load(f"country,{header}\nJapan,{cell}\n")
    assert scenario.overrides
    assert scenario.countries == load(f"country,{header.split()[0]}\nJapan,{plain}\n").countries


@pytest.mark.parametrize(
    ("header", "cell", "reason"),
    [
        ("gdp", "€4.2 trillion", "the unit is 'billion USD'"),
        ("gdp", "A$4.2 trillion", "the unit is 'billion USD'"),
        ("gdp", "4200 billion EUR", "the unit is 'billion USD'"),
        ("gdp", "4200 billion EUR[1]", "must be a number"),
        ("gdp", "¥4..5 trillion", "the unit is 'billion USD'"),
        ("gdp", "$4200000000000", "must be between"),
        ("hub_troops", "$30 thousand", "the unit is 'thousands'"),
        ("gdp (billion €)", "4300", "convert the column"),
        ("gdp (S$ billion)", "4300", "convert the column"),
        ("gdp (billion PPP $)", "4300", "convert the column"),
        ("gdp (USD)", "4300", "convert the column"),
        pytest.param("gdp", "9" * 330, "must be a number", id="infinite"),
        ("gdp", "1e308 trillion", "must be a number"),
        ("gdp_low", "1..2", "must be a number, not"),
    ],
)
def test_amount_in_another_unit_is_refused(header: str, cell: str, reason: str) -> None:
    with pytest.raises(InputError, match=reason):
        load(f"country,{header}\nJapan,{cell}\n")
