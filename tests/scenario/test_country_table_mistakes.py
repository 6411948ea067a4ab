"""Country tables with comments, other units or another layout are read correctly, or refused in a few lines."""

from __future__ import annotations

import time
import zipfile
from pathlib import Path

import openpyxl
import pytest

import sim
from sim.errors import InputError
from sim.scenario.country_table.writer import build_country_table, render_country_csv, render_country_workbook
from sim.scenario.files.search import find_scenario_files
from tests.scenario.test_country_table import export, list_changes, load

WIDE_DOWNLOAD = [
    ["Data Source", "Indicators"],
    [],
    ["Last Updated Date", "2026-06-30"],
    [],
    ["Country Name", "Country Code", "Indicator Name", "2023", "2024"],
    ["World", "WLD", "GDP", "1.0e14", "1.1e14"],
    ["Japan", "JPN", "GDP", "4.2e12", "4.0e12"],
]


@pytest.fixture(autouse=True)
def _work_in_empty_folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)


def refuse(text: str, scenario: str = "status_quo") -> list[str]:
    with pytest.raises(InputError) as caught:
        load(text, scenario)
    return str(caught.value).splitlines()


def test_commented_row_is_left_out() -> None:
    scenario = load("country,trust_in_us\nJapan,0.3\n#South Korea,0.1\nTaiwan,0.2\n")
    assert list_changes(scenario) == {"JPN.hub_trust": 0.3, "TWN.hub_trust": 0.2}
    assert scenario.notes == ("mine.csv: left out line 3, which starts with #",)


@pytest.mark.parametrize(
    "text", ["country,gdp\n// Korea,900\n", "country,gdp\n%Korea,900\n", "gdp,country\n900,#Korea\n"]
)
def test_other_comments_are_not_taken_for_countries(text: str) -> None:
    assert "looks like a comment" in refuse(text)[0]


@pytest.mark.parametrize(
    ("column", "row", "scenario", "words"),
    [
        ("hub_troops", "Australia,2500", "status_quo", "looks like another unit"),
        ("hub_troops", "Singapore,250", "status_quo", "looks like another unit"),
        ("hub_troops", "Japan,5000", "status_quo", "looks like another unit"),
        ("gdp", "Brunei,15500", "whole_theatre", "looks like another unit"),
        ("gdp", "Japan,4.1", "status_quo", "write '4.1 trillion' or '4.1 billion'"),
        ("gdp", "Thailand,18600", "status_quo", "looks like another unit"),  # in baht
        ("gdp", "Korea,1300", "history_1951", "looks like another unit"),
        ("defence_effort", "Indonesia,0.008", "status_quo", "is ambiguous"),
        ("trade_dependence", "Japan,0.4", "status_quo", "is ambiguous"),  # by chance the value of 1951
        ("median_age", "Japan,+5", "status_quo", "median_age+="),
        ("trade_dependence", "Japan,+10%", "status_quo", "trade_dependence+="),
        ("trust_in_us", "Japan,-0.1", "status_quo", "trust_in_us+="),
        ("trust_in_us", "Japan,*0.5", "status_quo", "a cell holds the new value"),
        ("tariff", "Japan,25", "status_quo", "--set Japan.tariff=25"),
        ("US tariff (%)", "Japan,25", "status_quo", "--set Japan.tariff=25"),
        ("control_sensitivty", "Japan,0.5", "status_quo", "lists the parameters"),
        ("year", "Japan,2030", "status_quo", "call it '#year'"),
    ],
)
def test_mistaken_cell_is_refused(column: str, row: str, scenario: str, words: str) -> None:
    (message,) = refuse(f"country,{column}\n{row}\n", scenario)
    assert words in message


@pytest.mark.parametrize(
    ("column", "country", "text"),
    [
        ("hub_troops", "AUS", "20"),
        ("hub_troops", "KOR", "0"),
        ("hub_troops", "JPN", "100"),
        ("guarantee", "VNM", "1"),
        ("trust_in_us", "JPN", "0.01"),
        ("hub_troops", "TWN", "30"),
        ("working_age_change", "JPN", "+5"),
    ],
)
def test_possible_value_is_used_without_a_note(column: str, country: str, text: str) -> None:
    scenario = load(f"country,{column}\n{country},{text}\n")
    assert list(list_changes(scenario).values()) == [float(text)]
    assert not [note for note in scenario.notes if note.startswith("mine.csv")]


@pytest.mark.slow
def test_long_table_is_refused_quickly_in_one_line() -> None:
    rows = "Japan,0.3\nKorea,0.3\nKenya,0.3\n" * 7000
    started = time.process_time()
    (repeated,) = refuse(f"country,trust_in_us\n{rows}")  # Kenya is skipped, as in a table of the world
    assert time.process_time() - started < 15  # minutes if each cell scans the rows above it
    assert repeated.endswith("keep one row per country (and 13,997 more like it, up to row 21000)")


@pytest.mark.parametrize(
    ("text", "causes"),
    [
        ("\n".join(",".join(row) + "," * bool(row) for row in WIDE_DOWNLOAD), ["each year (2023 to 2024)"]),
        ("Country Name,Series Name,2023 [YR2023]\nJapan,GDP,..\n", ["the year 2023"]),
        (
            "Entity,Code,Year,GDP per capita\n" + "Asia,,2020,1\nJapan,JPN,2020,2\n" * 9,
            ["each country and year", "a name such as"],
        ),
        ("geo,time,median_age\njpn,2020,48\njpn,2021,49\n", ["rename 'geo'", "delete the column 'time'"]),
        (
            "Title,,,\n,,,Population\nSource,UN,,\nIndex,Area,2020,2025\n1,Japan,48,50\n2,Asia,31,32\n3,World,30,31\n",
            ["rename 'Area'", "each year"],
        ),
        ("parameter,Japan,South Korea\ntrust_in_us,0.3,0.4\n", ["transpose it"]),
    ],
)
def test_download_gets_its_cause_and_remedy(text: str, causes: list[str]) -> None:
    *messages, remedy = refuse(text)
    assert all(cause in message for cause, message in zip(causes, messages, strict=True))
    assert "pactsim countries -o mine.csv" in remedy


def test_download_is_found_beside_its_metadata() -> None:
    book = openpyxl.Workbook()
    for sheet in (book.active, book.create_sheet("Metadata - Countries")):
        for row in WIDE_DOWNLOAD:
            sheet.append(row)
    book.save("download.xlsx")
    with zipfile.ZipFile("download.zip", "w") as archive:
        archive.writestr("API_GDP.csv", "\n".join(map(",".join, WIDE_DOWNLOAD)))
        archive.writestr("Metadata_Country.csv", "Country Code,Region\nJPN,Asia\n")
    for name in ("download.xlsx", "download.zip"):
        with pytest.raises(InputError, match="5:1: has a column for each year"):
            sim.load_scenario("status_quo", countries=name)


@pytest.mark.parametrize(
    "year", [1990, *(pytest.param(year, marks=pytest.mark.slow) for year in (1951, 1970, 2000, 2015))]
)
def test_export_of_a_past_edition_is_read_by_a_present_scenario(year: int) -> None:
    past = sim.countries(f"history_{year}").drop(columns="name")
    scenario = load(export(f"history_{year}"), "whole_theatre")
    assert sim.countries(scenario).loc[past.index, past.columns].equals(past)
    assert not [note for note in scenario.notes if "unit" in note]


def test_edited_cell_in_the_export_of_a_past_edition_is_still_checked() -> None:
    table = sim.countries("history_1990")
    table.loc["JPN", "trade_dependence_us"] = 0.3
    with pytest.raises(InputError, match=r"JPN.trade_dependence_us\): 0.3 is ambiguous") as caught:
        sim.load_scenario("status_quo", countries=table)
    assert len(caught.value.problems) == 1


@pytest.mark.generated(9)
@pytest.mark.slow
@pytest.mark.parametrize("name", find_scenario_files(""))
def test_every_export_is_read_back_unchanged(name: str) -> None:
    scenario = sim.load_scenario(name)
    columns = build_country_table(scenario, scenario.include)
    for file, render in (("all.csv", render_country_csv), ("all.xlsx", render_country_workbook)):
        Path(file).write_bytes(render(columns))
        assert sim.load_scenario(name, countries=file).resolved() == scenario.resolved()
