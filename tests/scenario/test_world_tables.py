"""A country table may have the rows of the whole world."""

from __future__ import annotations

import csv

import pycountry
import pytest

from sim.errors import InputError
from sim.scenario.comparison.input_warnings import describe_input_warnings
from sim.scenario.loader import load_scenario

WORLD = {country.alpha_3: country.name for country in pycountry.countries}
REGIONS = {"WLD": "World", "TMN": "Middle East & North Africa", "SAS": "South Asia", "": "ASEAN"}


def load(tmp_path, rows, *sets: str, header=("country", "defence_effort")):
    path = tmp_path / "world.csv"
    with path.open("w", encoding="utf-8", newline="") as file:
        csv.writer(file).writerows([header, *rows])
    return load_scenario({"extends": "status_quo", "countries_file": str(path)}, sets)


@pytest.mark.slow
def test_one_note_names_the_countries_without_a_value(tmp_path) -> None:
    names = {code: name for code, name in (WORLD | REGIONS).items() if code != "TWN"}
    rows = [(name, code, "Spending", ". ." if code == "VNM" else 2.27) for code, name in names.items()]
    scenario = load(tmp_path, rows, header=("Entity", "Code", "Indicator Name", "defence_effort"))
    (note,) = describe_input_warnings([scenario], scenario.evidence)
    assert f"{len(rows) - 11} rows of other countries and regions; it has no value for Taiwan and Vietnam. " in note
    # 2.27 is also a former default of India.
    assert scenario.countries["JPN"] == scenario.countries["IND"] == {"defence_effort": 2.27}


def test_a_country_that_an_override_adds_gets_its_value(tmp_path) -> None:
    scenario = load(tmp_path, [(code, 2.5) for code in WORLD], "add+=Cambodia")
    assert scenario.countries["KHM"] == {"defence_effort": 2.5}


def test_a_misspelt_country_is_the_only_error(tmp_path) -> None:
    with pytest.raises(InputError, match="unknown country 'Phillipnes'") as error:
        load(tmp_path, [(name, 2.5) for name in (WORLD | {"PHL": "Phillipnes"}).values()])
    assert len(error.value.problems) == 1
