"""A `nuclear_support` of 0 gets a note if the country can still build a bomb."""

import pytest

import sim
from sim.cli import main
from sim.scenario.comparison.input_warnings import describe_scenario_warnings

NOTE = "Japan's nuclear_support is 0, but a neighbour's new bomb can raise it"
ZERO = "Japan.nuclear_support=0"
NOBODY = "countries.all.nuclear_support=0"
DATED_ZERO = "policies.ban={type: set_parameter, start: 2030, parameter: countries.JPN.nuclear_support, value: 0}"
KOREAN_BOMB = "policies.bomb={type: set_parameter, start: 2027, parameter: countries.KOR.nuclear_armed, value: 1}"


def list_notes(sets, source="status_quo"):
    scenario = sim.load_scenario(source, sets)
    return [note for note in describe_scenario_warnings([scenario], scenario.evidence) if "rule out a bomb" in note]


@pytest.mark.parametrize("setting", [ZERO, DATED_ZERO])
def test_note_names_the_country_and_the_setting_that_rules_out_a_bomb(setting):
    (note,) = list_notes([setting])
    assert note.startswith(NOTE)
    assert "set nuclear_latency to 0" in note


def test_file_gets_a_note_for_each_country():
    countries = {"Japan": {"nuclear_support": 0}, "Australia": {"nuclear_support": 0}}
    notes = list_notes([], {"extends": "hub_exit", "countries": countries})
    assert sorted(note.path for note in notes) == ["countries.AUS.nuclear_support", "countries.JPN.nuclear_support"]


@pytest.mark.parametrize("sets", [[], ["Japan.nuclear_support=0.01"], ["Japan.nuclear_latency=0"]])
def test_other_values_get_no_note(sets):
    assert list_notes(sets) == []


def test_range_of_the_evidence_that_starts_at_zero_gets_no_note():
    assert list_notes([], "history_1951") == []


@pytest.mark.slow
@pytest.mark.parametrize(
    ("sets", "is_possible"),
    [
        ([ZERO], True),
        ([ZERO, "Japan.nuclear_latency=0"], False),
        ([ZERO, "nuclear_domino=0"], False),
        ([ZERO, "bomb=0"], False),
        ([NOBODY], False),
        ([NOBODY, KOREAN_BOMB], True),
        ([NOBODY, "Korea.nuclear_armed=1"], True),
    ],
)
def test_note_appears_only_if_japan_builds_a_bomb_in_some_run(sets, is_possible):
    sets = ["bomb=1", *sets]  # a high rate, so that few runs show what is possible
    study = sim.run("status_quo", sets=sets, runs=20, until=2036, quick=True, workers=1)
    assert (study.table("countries").query("country == 'JPN'")["nuclear"].max() > 0) == is_possible
    assert len(list_notes(sets)) == is_possible


def test_country_that_has_a_bomb_gets_no_note():
    assert list_notes(["India.nuclear_support=0"]) == []


@pytest.mark.slow
@pytest.mark.parametrize(
    "command",
    [
        f"check status_quo --set {ZERO}",
        f"compare status_quo --set {ZERO} --runs 2 --until 2028 --no-figures",
        "sweep status_quo --vary Japan.nuclear_support=0,0.5 --runs 2 --until 2028 --no-figures",
    ],
)
def test_commands_print_the_note_once(command, tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    assert main(command.split()) == 0
    assert " ".join("".join(capsys.readouterr()).split()).count(NOTE) == 1


@pytest.mark.slow
def test_page_gets_the_note():
    answer = sim.answer({"scenario": "status_quo", "assume": {"Japan.nuclear_support": 0}, "worlds": 2})
    assert [note for note in answer["notes"] if NOTE in str(note)]
