"""Compared scenarios take their draws, seed and runs from the user's files."""

from __future__ import annotations

import pytest

import sim
from sim.api.reporter import LoggingProgressReporter
from sim.errors import InputError
from sim.pipeline.commands.selection import select_scenarios
from sim.pipeline.question import QuestionSession
from sim.scenario.comparison.study import load_and_harmonise_scenarios
from sim.studies.sweeps.plan import SweepCommandLineOverrides
from sim.studies.sweeps.reading.loader import load_scenario_sweep

OWN_RUNS = "extends: asian_nato\ndraws: central\nseed: 7\nruns: 3\n"


@pytest.mark.parametrize("sources", [("status_quo", "mine.yaml"), ("mine.yaml", "status_quo")])
@pytest.mark.parametrize("is_loaded", [False, True])
def test_the_users_settings_hold_in_every_scenario(write, evidence, sources, is_loaded: bool) -> None:
    write("mine.yaml", OWN_RUNS)
    scenarios = load_and_harmonise_scenarios(
        list(map(sim.load_scenario, sources)) if is_loaded else sources, [], evidence
    )
    assert [(one.draws, one.seed, one.replicates) for one in scenarios] == [("central", 7, 3)] * 2


@pytest.mark.parametrize(
    ("line", "advice", "override"),
    [
        ("draws: prior", "--set draws=central or --set draws=prior", "draws=prior"),
        ("seed: 8", "--seed 7 or --seed 8", "seed=8"),
        ("runs: 4", "--runs 3 or --runs 4", "runs=4"),
    ],
)
def test_own_files_that_disagree_are_refused(write, evidence, line: str, advice: str, override: str) -> None:
    files = [write("a.yaml", OWN_RUNS), write("b.yaml", f"extends: status_quo\n{line}\n")]
    with pytest.raises(InputError, match=advice):
        load_and_harmonise_scenarios(files, [], evidence)
    assert len(load_and_harmonise_scenarios(files, [override], evidence)) == 2


def test_a_setting_for_one_scenario_is_refused(evidence) -> None:
    with pytest.raises(InputError, match="is prior in status_quo and central in us_retreat"):
        load_and_harmonise_scenarios(["status_quo", "us_retreat"], ["B:draws=central"], evidence)


@pytest.mark.slow
def test_a_sweep_takes_the_runs_of_the_users_file(write, evidence) -> None:
    def plan(*scenarios: str, **options):
        changes = SweepCommandLineOverrides(scenarios=scenarios, vary=("tariff=0,50",), **options)
        return load_scenario_sweep(evidence, changes).plan

    write("mine.yaml", OWN_RUNS)
    write("other.yaml", "extends: status_quo\nruns: 4\n")
    own = plan("status_quo", "mine.yaml")
    assert (own.replicates, own.seed, own.bases["status_quo"]["draws"]) == (3, 7, "central")
    assert plan("other.yaml", "mine.yaml", replicates=5).replicates == 5


@pytest.mark.slow
def test_the_page_takes_the_draws_of_an_opened_file() -> None:
    def answer(**request):
        scenario = {"extends": "asian_nato", "horizon": 2028, "draws": "central", "runs": 9}
        return sim.answer({"scenario": scenario, "worlds": 2, **request})["file"]

    assert (
        answer()["draws"] == answer(against={"extends": "status_quo", "horizon": 2028, "runs": 5})["draws"] == "central"
    )


@pytest.mark.slow
@pytest.mark.release
def test_a_ranking_of_all_scenarios_skips_a_file_with_other_draws(write, evidence) -> None:
    write("scenarios/mine.yaml", "extends: asian_nato\ndraws: central\n")
    scenarios, skipped = select_scenarios(QuestionSession(LoggingProgressReporter(False)), [], include_all=True)
    assert (scenarios[0].draws, skipped["mine"]) == ("prior", "other runs: add --set draws=central")
