"""A built-in name may differ in case, and have spaces or hyphens for underscores."""

import shlex
from pathlib import Path

import pytest

import sim

SMALL = ("--runs", "2", "--until", "2027", "--no-figures")


@pytest.fixture(autouse=True)
def _work_in_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def write(name, text):
    Path(name).parent.mkdir(exist_ok=True)
    Path(name).write_text(text, encoding="utf-8")


@pytest.mark.slow
@pytest.mark.sample(3)
@pytest.mark.parametrize(
    "command",
    [
        'compare "Asian NATO" status-quo',
        'compare "Asian NATO" --baseline status-quo --set Asian-NATO:tariff=30',
        'run "Asian NATO"',
        'explain Japan "Asian NATO"',
        'explain "Asian NATO" --against Asian-NATO --set tariff=30',
        'sweep "Asian NATO" --vary tariff=0,30 --workers 1',
    ],
)
def test_study_is_that_of_the_plain_names(run_cli, command):
    plain = command.replace('"Asian NATO"', "asian_nato").replace("Asian-NATO", "asian_nato")
    for text in (command, plain.replace("status-quo", "status_quo")):
        result = run_cli(*shlex.split(text), *SMALL)
        assert result.code == 0, result.err
    assert len(list(Path("results").glob("[!.]*/manifest.json"))) == 1


@pytest.mark.parametrize(
    "command",
    [
        'check "Asian NATO"',
        "check Tariff-and-commitment",
        "check sweep.yaml",
        "countries Japan --scenario US-retreat",
        'new mine.yaml --extends "Asian NATO"',
        'new mine.yaml --copy "Asian NATO"',
    ],
)
def test_other_commands_accept_it(run_cli, command):
    write("sweep.yaml", "base: Asian NATO\nlevers: {tariff: [0, 30]}")
    result = run_cli(*shlex.split(command))
    assert result.code == 0, result.err


@pytest.mark.slow
def test_python_and_extends_accept_it():
    assert sim.load_scenario("Asian NATO").resolved() == sim.load_scenario("asian_nato").resolved()
    assert sim.load_scenario({"extends": "ASIAN-nato"}).resolved() == (
        sim.load_scenario({"extends": "asian_nato"}).resolved()
    )
    study = sim.compare("Status quo", "Asian NATO", runs=2, until=2027)
    assert study.scenarios == ("status_quo", "asian_nato")
    assert study.difference("crises", "ASIAN-NATO").value == study.difference("crises").value


@pytest.mark.parametrize("folder", [".", "scenarios"])
def test_file_of_that_name_comes_first(folder):
    write(f"{folder}/asian-nato.yaml", "extends: asian-nato\nhorizon: 2029")
    for source in ("asian-nato", {"extends": "asian-nato"}):
        scenario = sim.load_scenario(source)
        assert (scenario.end, scenario.policies[0].type) == (2029, "formal_pact")


def test_catalogue_lists_the_plain_name_of_a_parent():
    write("scenarios/mine.yaml", "extends: Asian NATO")
    assert sim.scenarios().loc["mine", "extends"] == "asian_nato"


def test_other_names_stay_unknown():
    write("scenarios/japan.yaml", "extends: status_quo")
    for name in ("Japan", "Asian NATOs"):
        with pytest.raises(sim.InputError, match="no scenario has this name"):
            sim.load_scenario(name)


@pytest.mark.slow
def test_folder_and_study_of_that_name_keep_their_meaning(run_cli):
    write("asian-nato/mine.yaml", "extends: us_retreat")
    assert run_cli("compare", "status_quo", "asian-nato", *SMALL).code == 0
    study = sim.open_study("latest")
    assert study.scenarios == ("status_quo", "mine")

    study.path.rename("Status-Quo")
    assert run_cli("explain", "Status-Quo", "Japan", "--no-figures").code == 0
    assert set(sim.open_study("latest").scenarios) == {"status_quo", "mine"}
