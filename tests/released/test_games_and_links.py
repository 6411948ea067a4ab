"""Class games, links and files that the program wrote keep their cards and settings. Their results may change."""

from __future__ import annotations

import json
import shutil
from pathlib import Path
from urllib.parse import parse_qs

import pytest
import yaml

import sim
from sim.extras.classroom import save_file
from sim.extras.classroom.session import ClassroomGameSession
from sim.scenario.ineffective import find_ineffective_settings

HERE = Path(__file__).parent
GAMES = [
    "4569bbf/pages/class_half.yaml",  # these three have no format number
    "4569bbf/pages/class_finished.yaml",
    "4569bbf/pages/monday.yaml",
    "db8e6e8/pages/class_half.yaml",
    "db8e6e8/pages/monday.yaml",
    "1a5aed3/pages/class_half.yaml",
    "72df4b8/pages/class_half.yaml",
]
OLD_GAME = HERE / GAMES[0]


@pytest.mark.slow
@pytest.mark.parametrize("name", GAMES)
def test_game_keeps_its_cards_and_is_a_scenario(name, pactsim, tmp_path):
    path = Path(shutil.copy(HERE / name, tmp_path))
    stored = yaml.safe_load(path.read_text(encoding="utf-8"))["game"]

    game, _, scenes = save_file.load_saved_game(path)

    stored.pop("cards_checksum", None)  # The built-in cards may have been reworded since.
    stored.pop("deadline", None)  # A clock time of format 2, which is long past.
    assert stored.items() <= game.model_dump(mode="json").items()
    assert len(scenes) == len(stored["played"]) + 1
    pactsim("check", path.name)
    assert not [setting for setting in find_ineffective_settings(sim.load_scenario(path)) if ".end" in setting.path]


@pytest.mark.slow
@pytest.mark.parametrize("name", ["db8e6e8/pages/class_half.yaml", "72df4b8/pages/class_half.yaml"])
def test_open_round_of_formats_1_and_2_starts_afresh(name, tmp_path):
    path = Path(shutil.copy(HERE / name, tmp_path))
    minutes = yaml.safe_load(path.read_text(encoding="utf-8"))["game"].get("minutes", 7)
    session = ClassroomGameSession(path, save_file.load_saved_game(path))
    assert session.public_view()["left"] == pytest.approx(60 * minutes, abs=5)


@pytest.mark.slow
def test_teacher_is_told_of_the_newer_model_after_every_restart(tmp_path):
    path = Path(shutil.copy(OLD_GAME, tmp_path))
    ClassroomGameSession(path, save_file.load_saved_game(path), minutes=7).update_game()
    saved = yaml.safe_load(path.read_text(encoding="utf-8"))["game"]
    assert saved["format_version"] == save_file.GAME_FORMAT_VERSION

    session = ClassroomGameSession(path, save_file.load_saved_game(path), minutes=7)
    (notice,) = session.teacher_view(saved["keys"]["teacher"])["notices"]
    assert "recomputed under a newer one" in notice


@pytest.mark.slow
def test_game_opens_when_the_cards_have_changed(tmp_path, caplog):
    """The file says what a card did in its release, which need not be what the card does today."""
    path = tmp_path / "game.yaml"
    path.write_text(OLD_GAME.read_text(encoding="utf-8").replace("change: 0.33", "change: 0.31"), encoding="utf-8")
    game, _, scenes = save_file.load_saved_game(path)
    assert game.chosen == {"USA": "usa_open", "JPN": "ask_america"}
    assert "saved by another version" in caplog.text

    caplog.clear()
    save_file.write_game_save_file(path, game, scenes[-1])
    assert save_file.load_saved_game(path).game == game
    assert "saved by another version" not in caplog.text


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "link_format", "key"),
    [
        ("4569bbf/pages/link1.txt", None, "change"),
        ("4569bbf/pages/link2.txt", None, "change"),
        ("db8e6e8/pages/link1.txt", ["1"], "change"),
        ("f1494f2/pages/link1.txt", ["2"], "change"),
        ("f1494f2/pages/link2.txt", ["2"], "change"),
        ("d241ccd/pages/link1.txt", ["2"], "change"),
        ("d241ccd/pages/link2.txt", ["2"], "change"),
        ("5191af7/pages/link1.txt", ["3"], "change"),
        ("5191af7/pages/link1.txt", ["3"], "start"),
        ("72df4b8/pages/link1.txt", ["4"], "change"),
    ],
)
def test_scenario_in_a_link_keeps_its_settings(name, link_format, key):
    """The tests in `tests/browser` check that the page reads the rest of a link."""
    link = parse_qs((HERE / name).read_text(encoding="utf-8").strip().removeprefix("#"))
    assert link.get("format") == link_format
    scenario = json.loads(link[key][0])

    file = sim.answer({"scenario": scenario, "worlds": 2, "explain": False})["file"]

    assert file.get("countries") == scenario.get("countries")
    for linked, answered in zip(scenario["policies"], file["policies"], strict=True):
        linked.pop("minimum", None)  # a link may spell out this default
        assert linked.items() <= answered.items()


def test_downloaded_scenario_keeps_its_settings():
    scenario = sim.load_scenario(HERE / "4569bbf/pages/downloaded.yaml").resolved()
    assert scenario["countries"]["JPN"] == {"median_age": 54.3, "hub_trust": 0.2, "export_share_challenger": 40}
    pact, tariff = scenario["policies"]
    assert (pact["quorum"], tariff["change"]) == (3, 25)


@pytest.mark.parametrize(("name", "changed"), [("unedited.yaml", {}), ("edited.yaml", {"JPN": ["hub_trust"]})])
def test_only_the_edits_of_a_starter_file_count(name, changed):
    """The file lists the built-in values of its release, which need not be today's."""
    countries = sim.load_scenario(HERE / "2d100e2/files" / name).resolved().get("countries", {})
    assert {code: list(values.get("what_if", values)) for code, values in countries.items()} == changed
