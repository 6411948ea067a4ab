"""What the classroom game and the page give to type does what it says when it is pasted."""

from __future__ import annotations

import csv
import json
import re
import shlex
from pathlib import Path

import pytest
import yaml

import sim
from sim.cli import main
from sim.extras.classroom.claims import GameReplays, evaluate_claim_in_game
from sim.extras.classroom.deck import load_game_deck
from sim.extras.classroom.game import create_initial_game_state
from sim.extras.classroom.rollout import simulate_classroom_game_points
from sim.extras.classroom.save_file import SaveFileGameSection, initialize_classroom_game, write_game_save_file
from sim.extras.web.endpoint import answer_explorer_request
from sim.scenario.files.search import find_scenario_files

TYPED = re.compile(r"pactsim [a-z ]+(?=`)|--[a-z]+(?: add\+=\S*})?|\b[a-z]+(?:\.[A-Za-z_]{3,})+")
"""A command, an option or the path of a setting."""


@pytest.fixture(autouse=True)
def _work_in_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def test_list_of_claims_keeps_them_and_ends_the_warning(caplog):
    def load_claims(entry):
        text = find_scenario_files("class")["asia"].read_text("utf-8")
        Path("deck.yaml").write_text(re.sub(r"(?m)^claims: .*", entry, text), encoding="utf-8")
        caplog.clear()
        return load_game_deck(Path("deck.yaml")).claims

    load_claims("claims: {C026: {bar: cost, change: lower}, C002: {bar: voters, change: lower}}")
    assert load_claims(re.search(r"write (claims: .*)", caplog.text)[1]) == ("C026", "C002")
    assert caplog.text == ""


@pytest.mark.slow
@pytest.mark.parametrize("name", ["monday.yaml", "Monday's class.yaml"])
def test_commands_in_a_saved_game_open_it(without_summaries, name):
    game = initialize_classroom_game(Path(name), SaveFileGameSection(world=7, seats=("Vietnam", "Japan")))
    text = write_game_save_file(Path(name), game.game, game.snapshots[-1]).decode()
    resume, compare = map(shlex.split, re.findall(r": pactsim (.*)", text))

    assert main([*resume, "--print", "cards.html"]) == 0  # instead of serving the game
    cards = Path("cards.html").read_text("utf-8")
    assert ("Vietnam" in cards, "Philippines" in cards) == (True, False)
    assert main([*compare, "--runs", "2", "--until", "2028", "--workers", "1", "--no-figures"]) == 0
    manifest = json.loads(next(Path("results").rglob("manifest.json")).read_text("utf-8"))
    _, played = manifest["scenarios"].values()
    assert [sorted(policy["invited"]) for policy in played["policies"] if "invited" in policy] == [["JPN", "VNM"]]


@pytest.mark.parametrize(
    ("baseline", "mistake", "n_steps", "n_countries"),
    [
        ("horizon: 2027", "horizon: 2029", 2, 12),
        ("step: 0.5", "step: 1", 4, 12),
        ("include: [JPN, KOR]", "include: [JPN]", 2, 2),
    ],
)
def test_line_makes_a_file_comparable_on_the_page(baseline, mistake, n_steps, n_countries):
    def ask(line):
        against, scenario = ({"extends": "status_quo", "horizon": 2027} | yaml.safe_load(x) for x in (baseline, line))
        return answer_explorer_request({"against": against, "scenario": yaml.dump(scenario), "worlds": 2})

    (problem,) = ask(mistake)["problems"]
    answer = ask(re.search(r"write (.*?) in ", problem)[1])
    assert (len(answer["years"]), len(answer["countries"])) == (n_steps, n_countries)


@pytest.mark.slow
@pytest.mark.release
def test_command_tests_the_claim_of_a_game(capsys):
    state = create_initial_game_state(load_game_deck(), 7).play_round({})
    scenarios = [state.build_scenario(state.policies, pact=pact) for pact in (True, False)]
    replays = GameReplays(state, [6, 7], *simulate_classroom_game_points(scenarios, [6, 7], state.year))
    command = evaluate_claim_in_game(replays, "C026")["general"].partition(": pactsim ")[2]
    assert main([*command.split(), "--runs", "2", "--workers", "1", "--no-figures"]) == 0
    assert re.search(r"C\d{3}", capsys.readouterr().out)[0] == "C026"


def test_translations_keep_what_is_typed():
    with (Path(sim.__file__).parent / "extras/web/explorer/words.csv").open(encoding="utf-8", newline="") as file:
        typed = [(part, row) for row in csv.reader(file) for part in TYPED.findall(row[0])]
    assert {"--set add+={code}", "pactsim evidence institutions", "parameters.heed"} <= {part for part, _ in typed}
    assert [(part, text) for part, row in typed for text in row if part not in text] == []
