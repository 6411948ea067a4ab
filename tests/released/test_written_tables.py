"""A cell of a country table counts unless Pactsim wrote it, in this release or in an earlier one."""

from __future__ import annotations

import shutil
from hashlib import sha256
from pathlib import Path

import pandas as pd
import pytest

import sim
from sim.cli import main
from sim.evidence.paths import find_evidence_folder
from sim.extras.web.endpoint import answer_explorer_request

HERE = Path(__file__).parent
WARY = {"name": "wary", "extends": "status_quo", "horizon": 2029, "countries": {"Japan": {"trust_in_us": 0.2}}}
TRUST = "hub_trust: {value: 0.48"


def list_values(source, seeds=None, **options):
    return sim.load_scenario(source, evidence=seeds, **options).resolved().get("countries", {})


def replace_once(path: Path, old: str, new: str) -> None:
    text = path.read_text(encoding="utf-8")
    assert text.count(old) == 1
    path.write_text(text.replace(old, new), encoding="utf-8")


@pytest.fixture
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("wary.yaml").write_text("extends: status_quo\ncountries: {Japan: {trust_in_us: 0.2}}\n", encoding="utf-8")
    return tmp_path


def copy_evidence(target: Path, trust: float) -> Path:
    """Return evidence in which Japan has another trust, as a later release may."""
    shutil.copytree(find_evidence_folder(), target)
    replace_once(target / "countries/JPN.yaml", TRUST, f"hub_trust: {{value: {trust}")
    return target


@pytest.mark.parametrize("parent", ["wary.yaml", "status_quo"])
def test_typed_default_counts_as_with_set(folder, parent):
    Path("t.csv").write_text("country,trust_in_us\nJapan,0.48\n", encoding="utf-8")
    inline = {"extends": parent, "country_table": [["country", "trust_in_us"], ["Japan", 0.48]]}
    expected = {"JPN": {"hub_trust": 0.48}}
    assert list_values(parent, sets={"Japan.trust_in_us": 0.48}) == expected
    assert list_values(parent, countries="t.csv") == expected
    assert list_values(inline) == expected


def test_typed_default_counts_in_a_data_frame():
    table = pd.DataFrame({"country": ["JPN"], "trust_in_us": [0.48]})
    assert list_values(WARY, countries=table) == {"JPN": {"hub_trust": 0.48}}


def test_typed_default_counts_beside_a_code_and_a_name(folder):
    Path("t.csv").write_text("country,name,trust_in_us\nJPN,Japan,0.48\n", encoding="utf-8")
    assert list_values("wary.yaml", countries="t.csv") == {"JPN": {"hub_trust": 0.48}}


def test_data_frame_that_pandas_saved_changes_nothing(folder):
    sim.countries().to_csv("t.csv")
    assert list_values("wary.yaml", countries="t.csv") == {"JPN": {"hub_trust": 0.2}}


@pytest.mark.parametrize("reset_index", [False, True])
def test_value_of_a_scenario_can_be_edited_to_the_default_in_a_part_of_a_data_frame(reset_index):
    table = sim.countries(WARY)[["trust_in_us"]]
    assert list_values(WARY, countries=table) == {"JPN": {"hub_trust": 0.2}}
    table.loc["JPN", "trust_in_us"] = 0.48
    assert list_values(WARY, countries=table.reset_index() if reset_index else table) == {"JPN": {"hub_trust": 0.48}}


@pytest.mark.slow
def test_typed_default_counts_on_the_page():
    text = "extends: status_quo\ncountry_table: [[country, trust_in_us], [Japan, 0.48]]\n"
    assert answer_explorer_request({"scenario": text, "worlds": 2})["file"]["countries"] == {"JPN": {"hub_trust": 0.48}}


def test_part_of_a_data_frame_counts_only_where_it_is_edited():
    table = sim.countries()[["trust_in_us"]]
    table.loc["KOR", "trust_in_us"] = 0.3
    assert list_values(WARY, countries=table) == {"JPN": {"hub_trust": 0.2}, "KOR": {"hub_trust": 0.3}}


@pytest.mark.slow
@pytest.mark.parametrize("release", ["2d100e2", "72df4b8"])
def test_released_export_changes_nothing_after_a_value_changes(folder, release):
    table = HERE / release / "files/table.csv"
    assert list_values("status_quo", countries=table, seeds=copy_evidence(folder / "later", 0.5)) == {}
    assert list_values(WARY, countries=table) == {"JPN": {"hub_trust": 0.2}}


@pytest.mark.slow
@pytest.mark.parametrize(("name", "changed"), [("unedited.yaml", {}), ("edited.yaml", {"JPN": {"hub_trust": 0.3}})])
def test_released_starter_counts_only_its_edits_after_a_value_changes(folder, name, changed):
    assert list_values(HERE / "2d100e2/files" / name, seeds=copy_evidence(folder / "later", 0.5)) == changed


@pytest.mark.slow
@pytest.mark.parametrize("name", ["all.csv", "all.xlsx"])
def test_table_remembers_values_that_no_release_has(folder, name):
    earlier, later = copy_evidence(folder / "earlier", 0.5), copy_evidence(folder / "later", 0.52)
    assert main(["countries", "-o", name, "--evidence", str(earlier)]) == 0
    assert main(["new", "mine.yaml", "--evidence", str(earlier)]) == 0
    assert list_values("status_quo", countries=name, seeds=later) == {}
    assert list_values("mine.yaml", seeds=later) == {}


def test_exported_value_of_a_scenario_can_be_edited_to_the_default(folder):
    assert main(["countries", "--scenario", "wary.yaml", "-o", "all.csv"]) == 0
    assert list_values("status_quo", countries="all.csv") == {"JPN": {"hub_trust": 0.2}}
    replace_once(Path("all.csv"), "Japan,0.2,", "Japan,0.48,")
    assert list_values("wary.yaml", countries="all.csv") == {"JPN": {"hub_trust": 0.48}}


def test_starter_follows_its_parent_until_it_is_edited(folder):
    assert main(["new", "mine.yaml", "--extends", "wary.yaml"]) == 0
    replace_once(Path("wary.yaml"), "0.2", "0.25")
    assert list_values("mine.yaml") == {"JPN": {"hub_trust": 0.25}}
    replace_once(Path("mine.yaml"), " 0.20,", " 0.48,")
    assert list_values("mine.yaml") == {"JPN": {"hub_trust": 0.48}}


def test_released_values_never_change():
    """Tables in users' hands are read against this file."""
    text = (find_evidence_folder() / "released.csv").read_text(encoding="utf-8")
    assert sha256(text.encode()).hexdigest()[:12] == "154760117f74"
