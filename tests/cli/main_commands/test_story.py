"""The story of a run: which run is told, what is said about it, and who changes sides over all runs."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any
from unittest import mock

import numpy as np
import pandas as pd
import pytest
from cli_results import RunCli

import sim
from sim.common.schema.events import GAIN_TERMS, RunEvent
from sim.common.storage.studies import StoredStudy, open_study
from sim.errors import InputError
from sim.output.story.story_events import explain_event
from sim.studies.analysis.runs.selection import find_typical_run, select_run


@pytest.fixture(scope="module")
def study() -> sim.Comparison:
    sets = {"parameters.step": 0.1}
    return sim.compare("status_quo", "asian_nato", replicates=24, keep=20, until=2035, sets=sets, workers=1)


def test_the_typical_run_is_closest_to_the_medians() -> None:
    assert find_typical_run(np.array([[0, 0, 0, 0, 1.0], [1, 9, 5, 4, 4.5], [3, 3, 3, 3, 3]])) == 2


@pytest.mark.slow
def test_run_with_unusually_many_chance_moves_is_not_typical(study: sim.Comparison, tmp_path: Path) -> None:
    stored = open_study(study.to_folder(tmp_path, figures=False))
    typical = select_run(stored).replicate
    events = stored.table("events")
    move = events.query("event == 'posture'")[:1].assign(scenario="asian_nato", replicate=typical, cause="chance")
    tables = {name: stored.table(name) for name in stored.manifest.tables}
    tables["events"] = pd.concat([events, *[move] * 30])
    with mock.patch.object(StoredStudy, "table", lambda _, name, *args, **kwargs: tables[name]):
        assert select_run(stored).replicate != typical


@pytest.mark.slow
@pytest.mark.parametrize(
    ("cause", "security", "residual", "expected"),
    [
        (
            "utility",
            0.5,
            -0.2,
            "For: security +0.50. Against: not explained by the model -0.20. Net gain +0.30, probability 4%.",
        ),
        ("chance", 0.5, -0.6, "A chance move, not favoured by utility: net gain -0.10, probability 4%."),
        ("script", 0.5, 0, "The scenario sets this."),
        ("treaty_end", 0.5, 0, "Forced by the loss of its treaty."),
    ],
)
def test_terms_are_named_only_if_they_favoured_a_move(
    study: sim.Comparison, cause: str, security: float, residual: float, expected: str
) -> None:
    gains = dict.fromkeys(GAIN_TERMS, 0.0) | {"security": security, "unexplained": residual}
    event = RunEvent(2030, "posture", "VNM", before="hedge", after="network", cause=cause, value=0.04, gains=gains)
    assert explain_event(event, study.manifest.facts) == expected.replace("-", "\N{MINUS SIGN}")


@pytest.mark.slow
def test_every_move_is_told_with_a_reason(study: sim.Comparison) -> None:
    moves = study.table("events").query("scenario == 'asian_nato' and event == 'posture' and replicate < 5")
    assert len(moves) > 5
    for replicate, expected in moves.groupby("replicate"):
        events = study.story(replicate + 1).to_frame().query("event == 'posture'").explode("countries")
        assert sorted(zip(events["year"], events["countries"], strict=True)) == sorted(
            zip(expected["year"], expected["country"], strict=True)
        )
        assert ((events["reason"] != "") | events["text"].str.contains("conquered")).all()


@pytest.mark.slow
def test_a_condition_selects_among_the_runs_that_meet_it(study: sim.Comparison) -> None:
    story = study.story(where="pact_in_force.end > 0")
    formed = study.table("theatre").query("scenario == 'asian_nato' and year == 2035 and pact_in_force")
    assert story.replicate in formed["replicate"].tolist()
    assert story.to_dict()["selection"].startswith(f"{len(formed)} of 20 runs kept year by year")
    lines = story.to_frame()
    assert story.to_dict()["parting_year"] == 2027
    assert lines.query("event == 'pact_start'")["differs"].tolist() == [True]
    assert not lines.query("event == 'election'")["differs"].any()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        ({"run": 0}, "the study has 24 runs, counted from 1"),
        ({"run": 22}, "only up to run 20.*--keep 22"),
        ({"where": "wars > 50"}, "no run of asian_nato meets the condition"),
        ({"where": "warz > 0"}, "did you mean"),
        ({"where": "CHANGE(wars) > 0", "scenario": "A"}, "CHANGE needs"),
        ({"run": 1, "where": "wars > 0"}, "cannot be combined"),
        ({"scenario": "asian"}, "no scenario 'asian'"),
    ],
)
def test_a_missing_run_is_explained(study: sim.Comparison, arguments: dict[str, Any], message: str) -> None:
    with pytest.raises(InputError, match=message):
        study.story(**arguments)


@pytest.mark.slow
def test_study_without_events_has_no_story(study: sim.Comparison) -> None:
    tables = {name: entry for name, entry in study.manifest.tables.items() if name != "events"}
    older = StoredStudy(study.store.path, study.manifest.model_copy(update={"tables": tables}))
    with pytest.raises(InputError, match="did not record the events of single runs"):
        sim.Study(older).story(3)


@pytest.mark.slow
def test_side_changes_agree_with_the_yearly_table(study: sim.Comparison) -> None:
    rows = study.table("countries").query("scenario == 'status_quo' and posture != 'conquered'")
    rows = rows.assign(move=rows["side"] - rows.groupby(["replicate", "country"])["side"].transform("first"))
    table = study.table("side_changes").query("scenario == 'status_quo' and share > 0")
    for towards, moved in (("hub", rows[rows["move"] > 0]), ("challenger", rows[rows["move"] < 0])):
        years = moved.groupby(["country", "replicate"])["year"].min().groupby("country")
        found = table[table["towards"] == towards].set_index("country")
        assert found["share"].to_dict() == (years.size() / 20).to_dict()
        assert found["median_year"].to_dict() == years.quantile(0.5, interpolation="lower").to_dict()


@pytest.mark.slow
def test_the_command_prints_and_draws_the_story(study: sim.Comparison, run_cli: RunCli, tmp_path: Path) -> None:
    folder = study.to_folder(tmp_path / "results", figures=False)
    result = run_cli("story", "latest", "--run", "7")
    assert result.code == 0, result.err
    assert result.out.startswith(str(study.story(7)))
    assert (folder / "figures" / "story-run7.png").is_file()
    assert json.loads(run_cli("story", "--json", "--no-figures").out)["run"] == study.story().run
    assert "Who changes sides, and when" in run_cli("results", "latest", "--details").out
    assert "pactsim run asian_nato --runs 1" in run_cli("story", "asian_nato").err


@pytest.mark.slow
def test_a_single_run_is_told_as_a_story(run_cli: RunCli, tmp_path: Path) -> None:
    result = run_cli("run", "asian_nato", "--runs", "1", "--until", "2030", "--workers", "1")
    assert result.out.startswith("One possible future: ")
    assert "of runs" not in result.out
    assert "CI" not in result.out
    assert [path.name for path in tmp_path.glob("results/*/figures/*.png")] == ["story.png"]


@pytest.mark.release
def test_without_a_study_the_default_comparison_is_run_and_named(run_cli: RunCli) -> None:
    result = run_cli("story", "--no-figures")
    assert "pactsim compare status_quo asian_nato --runs 200" in result.err
    assert "most typical of 200 runs" in " ".join(result.out.split())
    assert "a single move in it may be rare" in " ".join(result.out.split())
