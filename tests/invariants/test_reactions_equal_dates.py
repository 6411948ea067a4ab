"""Each run of a scenario with conditions equals the same run of a scenario with its dates written out."""

from __future__ import annotations

import math
from collections.abc import Iterable
from dataclasses import replace
from fractions import Fraction
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd
import pytest
import yaml
from model_runs import run_model
from policy_cases import PACT, POLICY_CASES
from reacting_cases import (
    BACKGROUNDS,
    BASE,
    CUSTOM_TYPE,
    FIRST_YEAR,
    ONE_TIME_TYPES,
    TEMPLATES,
    Case,
    Run,
    draw_case,
)

import sim
from sim.model.events import list_events_of_world
from sim.model.recorder import ALL_COLUMNS, BatchResultRecorder, RecordedColumns
from sim.policy import plugins
from sim.scenario.loader import load_scenario
from sim.scenario.models import Scenario
from sim.scenario.schedule import build_time_grid
from sim.studies.simulation.factory import ModelFactory, PerWorldOverrides

RUNS = range(6)
STEPS = [Fraction(1), Fraction(1, 3), Fraction(1), Fraction(1, 2), Fraction(1, 4)]
CASES = [(seed, STEPS[seed % len(STEPS)]) for seed in range(len(TEMPLATES))]
CASE_IDS = [f"{seed}-{template.entry['type']}" for seed, template in enumerate(TEMPLATES)]

ROUNDING = 1e-9
"""A third of a year is no exact number, and policies that end at other times are summed in another order."""

# Types for which the runs of a batch would need different ties or parameters.
REFUSED_TYPES = {"minilateral", "institution", "set_parameter"}

MIXED = [
    {"type": "tariff", "change": 25, "while": "government < 0"},
    {"type": "growth", "power": "challenger", "change": -3, "while": "serious_crisis"},
    {"type": "embargo", "share": 0.3, "when": "member", "duration": 2},
    PACT | {"in_force": True, "when": "crisis.taiwan"},
]


class Resentful(sim.Country):
    """Changes a value that conditions read."""

    def step(self):
        self.trust_in_us = 0.97 * self.trust_in_us


@pytest.fixture(autouse=True)
def _custom_type(tmp_path: Path, isolated_plugins: None) -> None:
    (tmp_path / "snub.py").write_text(CUSTOM_TYPE, encoding="utf-8")
    plugins.load_plugins([tmp_path / "snub.py"])


def simulate(scenario: Scenario, runs: Iterable[int], **options: Any) -> BatchResultRecorder:
    (model,) = ModelFactory(scenario.evidence, (scenario,), **options).build_models(list(runs))
    model.record_events()
    return model.run()


def load_short_scenario(*policies: dict[str, Any]) -> Scenario:
    return load_scenario(BASE | {"horizon": {"end": 2033}, "policies": list(policies)})


def assert_same_tables(found: Run, expected: Run, tolerance: float = 0) -> None:
    for table, columns in found.record.columns._asdict().items():
        for index, column in enumerate(columns):
            values = getattr(found.record, table)[..., index, found.position]
            other_index = getattr(ALL_COLUMNS, table).index(column)
            other = getattr(expected.record, table)[..., other_index, expected.position]
            np.testing.assert_allclose(values, other, rtol=tolerance, atol=tolerance, err_msg=column)


def list_events(run: Run, scenario: Scenario) -> tuple[list[tuple], list[tuple]]:
    """Return the starts and ends of the policies that react, and all other events."""
    grid = build_time_grid(scenario.evidence, scenario)
    turns, others = [], []
    for event in list_events_of_world(run.record.events.to_array(), run.position, grid):
        step = round((event.year - FIRST_YEAR) / grid.step)
        if event.event in ("policy_start", "policy_end"):
            turns.append((event.value, step, event.event, event.country))
        else:
            others.append((step, event.event, event.country, event.flashpoint, event.before, event.after, event.cause))
    return sorted(turns), others


def derive_turns(case: Case, run: Run) -> tuple[list[tuple], list[int]]:
    """Return the starts and ends that a run must log, and the step in which each policy first acts."""
    turns, first_steps = [], []
    for index, policy in enumerate(case.reacting, len(case.dated)):
        starts = []
        for code, start, end in policy.find_spells(run, case.step):
            starts.append(math.floor((start - FIRST_YEAR) / case.step))
            turns.append((index, starts[-1], "policy_start", code or ""))
            steps_to_end = (end - FIRST_YEAR) / case.step
            if steps_to_end <= len(run.record.theatre) - 1 and policy.template.entry["type"] not in ONE_TIME_TYPES:
                turns.append((index, math.ceil(steps_to_end), "policy_end", code or ""))
        first_steps.append(min(starts, default=0))
    return sorted(turns), first_steps


def assert_runs_equal_their_dates(case: Case, **options: Any) -> None:
    scenario = load_scenario(case.to_content())
    record = simulate(scenario, RUNS, **options)
    assert record.reaction_steps.any(), "no condition ever held"
    for position in RUNS[:4]:
        run = Run(record, position)
        turns, other_events = list_events(run, scenario)
        assert (turns, record.reaction_steps[:, position].tolist()) == derive_turns(case, run)

        dated = Run(simulate(case.write_out(run), [position], **options), 0)
        assert_same_tables(run, dated, ROUNDING)
        assert list_events(dated, scenario) == ([], other_events)

    for batch in ([0], [2, 5]):
        smaller = simulate(scenario, batch, **options)
        for position, run_id in enumerate(batch):
            assert_same_tables(Run(smaller, position), Run(record, run_id))
            assert list_events(Run(smaller, position), scenario) == list_events(Run(record, run_id), scenario)


@pytest.mark.slow
@pytest.mark.generated(39)
@pytest.mark.parametrize(("seed", "step"), CASES, ids=CASE_IDS)
def test_each_run_equals_its_dates_written_out_in_any_batch(
    seed: int, step: Fraction, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("sim.model.world_levers.BLOCK_LENGTH", 3 + seed % 3)  # so that short runs have several blocks
    assert_runs_equal_their_dates(draw_case(seed, step))


@pytest.mark.slow
@pytest.mark.release
@pytest.mark.parametrize(("seed", "step"), CASES[:3], ids=str)
def test_the_same_holds_under_a_custom_rule(seed: int, step: Fraction) -> None:
    assert_runs_equal_their_dates(draw_case(seed, step), agent=Resentful)


def test_the_cases_cover_every_type() -> None:
    reacting = {policy.template.entry["type"] for case in CASES for policy in draw_case(*case).reacting}
    assert reacting == {*POLICY_CASES, "snub"} - REFUSED_TYPES
    assert {template.entry["type"] for template in BACKGROUNDS} >= REFUSED_TYPES


@pytest.mark.slow
def test_an_alliance_without_the_hub_forms_beside_a_policy_that_reacts() -> None:
    exit_and_alliance = [{"type": "hub_exit", "start": 2027, "years": 1}, BACKGROUNDS[-1].entry]
    dated = simulate(load_short_scenario(*exit_and_alliance), [0])
    never = {"type": "coercion", "strength": 2, "when": "year > 2100"}
    assert Run(dated, 0).theatre("pact_offered").any()
    assert_same_tables(Run(simulate(load_short_scenario(*exit_and_alliance, never), [0]), 0), Run(dated, 0))


@pytest.mark.parametrize("steps_per_year", [3, 12])
@pytest.mark.parametrize("condition", [{"when": "trust < 60%"}, {"while": "crisis"}])
def test_rounding_does_not_refuse_a_condition_beside_a_dated_policy(steps_per_year: int, condition: dict) -> None:
    dated = {"type": "embargo", "share": 0.2, "countries": ["AUS"], "start": 2027}
    reacting = {"type": "embargo", "share": 0.3, **condition}
    scenario = load_scenario(BASE | {"step": 1 / steps_per_year, "policies": [dated, reacting]})
    assert len(scenario.policies) == 2


@pytest.mark.slow
def test_the_later_of_two_rates_holds() -> None:
    general = {"type": "tariff", "rate": 20, "start": 2027}
    reacting = load_short_scenario({"type": "tariff", "rate": 50, "when": "year >= 2028", "duration": 2}, general)
    dated = load_short_scenario(
        general | {"end": 2028}, general | {"rate": 50, "start": 2029, "end": 2030}, general | {"start": 2031}
    )
    assert_same_tables(Run(simulate(reacting, [0]), 0), Run(simulate(dated, [0]), 0))


@pytest.mark.slow
def test_scenarios_in_one_batch_equal_separate_batches() -> None:
    scenarios = (
        load_short_scenario(*MIXED),
        load_short_scenario(PACT | {"in_force": True, "start": 2027}, {"type": "tariff", "change": 5, "start": 2028}),
        load_short_scenario(MIXED[-1] | {"when": "serious_crisis", "preparedness": 0.2}, MIXED[0] | {"change": 40}),
    )
    factory = ModelFactory(scenarios[0].evidence, scenarios)
    assert len({arrays.batch_key for arrays in factory.scenario_arrays}) == 1
    ids, indices = np.repeat(np.arange(3), 3), np.tile(np.arange(3), 3)
    (model,) = factory.build_models(ids, scenario_indices=[0], variation=PerWorldOverrides(ids, indices, {}))
    together = model.run()

    for index, scenario in enumerate(scenarios):
        separate = simulate(scenario, range(3))
        for run_id, position in enumerate(np.flatnonzero(indices == index)):
            assert_same_tables(Run(together, position), Run(separate, run_id))
        count = len(separate.reaction_steps)
        np.testing.assert_array_equal(together.reaction_steps[:count, indices == index], separate.reaction_steps)


@pytest.mark.slow
@pytest.mark.sample(5)
@pytest.mark.parametrize("seed", range(5))
def test_results_do_not_depend_on_the_recorded_columns(seed: int) -> None:
    scenario = load_scenario(replace(draw_case(seed, Fraction(1)), dated=[]).to_content())
    few = simulate(scenario, RUNS, columns=RecordedColumns(countries=("margin",)))
    everything = simulate(scenario, RUNS)
    for position in RUNS:
        assert_same_tables(Run(few, position), Run(everything, position))


@pytest.mark.release
def test_pact_model_a_ranking_and_two_workers_agree_with_a_comparison(tmp_path: Path) -> None:
    folder = tmp_path / "ranked"
    folder.mkdir()
    content = {"extends": "status_quo", "policies": MIXED}
    (folder / "mixed.yaml").write_text(yaml.safe_dump(content), encoding="utf-8")
    (folder / "other.yaml").write_text(yaml.safe_dump(content | {"policies": MIXED[2:]}), encoding="utf-8")
    options = {"replicates": 600, "until": 2032}  # more than one batch

    plain = sim.compare("status_quo", folder / "mixed.yaml", workers=1, **options)
    parallel = sim.compare("status_quo", folder / "mixed.yaml", workers=2, **options)
    for table in ("countries", "theatre", "flashpoints", "events", "comparison"):
        pd.testing.assert_frame_equal(parallel.table(table), plain.table(table), check_exact=True)

    ranked = sim.compare(folder, workers=1, **options).table("comparison")
    rows = ranked[ranked["b"] == "mixed"].reset_index(drop=True)
    pd.testing.assert_frame_equal(rows, plain.table("comparison"), check_exact=True)

    members = plain.table("countries").query("scenario == 'mixed' and member")
    world = int(members["replicate"].iloc[0])
    model = sim.PactModel(content | {"horizon": {"end": 2032}}, world=world)
    model.run_model()
    agents = model.datacollector.get_agent_vars_dataframe()
    recorded = plain.table("countries").query(f"scenario == 'mixed' and replicate == {world}")
    for column in ("alignment", "tariff_loss", "coercion_loss", "member"):
        np.testing.assert_array_equal(agents[column], recorded[column], column)


def test_results_do_not_depend_on_the_length_of_a_block(monkeypatch):
    dated = {"type": "tariff", "change": 20, "start": 2029, "end": 2030}
    reacting = {"type": "tariff", "change": 10, "countries": ["JPN"], "while": "year == 2027 or year == 2030"}
    whole = run_model(dated, reacting, end=2033).record.countries
    monkeypatch.setattr("sim.model.world_levers.BLOCK_LENGTH", 2)
    np.testing.assert_array_equal(run_model(dated, reacting, end=2033).record.countries, whole)
