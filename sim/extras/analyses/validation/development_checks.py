"""Run the development checks: experiments whose effects are expected to lie in a stated range.

The model was designed with these checks in view, so they are reported separately from the validation scorecard.

`side` moves only when the posture changes, but its ranges describe degrees of leaning, so each is also scored on
`alignment`. Both results are reported, because rescoring does not improve the model.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from sim.common.parsing.csv_reader import InputTable
from sim.common.parsing.yaml_reader import read_yaml
from sim.common.schema.outcomes.builtin import ALIGNMENT, MEAN_ALIGNMENT, MEAN_SIDE, SIDE
from sim.common.schema.outcomes.catalogue import build_outcome_catalogue
from sim.evidence.loader import Evidence
from sim.evidence.paths import find_evidence_folder
from sim.extras.analyses.validation.scoring import (
    NEGLIGIBLE_CHANGE,
    Progress,
    ValidationTestStatistic,
    classify_change_vs_expected_range,
)
from sim.scenario.loader import load_scenario
from sim.scenario.models import Scenario
from sim.studies.simulation.factory import ModelFactory
from sim.studies.simulation.measurement import OutcomeToMeasure, simulate_and_measure_outcomes

TEST_NAME = "development checks"
DEFAULT_BASELINE = "status_quo"

ALIGNMENT_OUTCOMES = ((SIDE, ALIGNMENT), (MEAN_SIDE, MEAN_ALIGNMENT))
"""Each outcome that is scored twice, with its continuous counterpart. Checks of a named posture have none."""

NEAR_MISS_TOLERANCE = 0.15
"""Distance from an end of the expected range, relative to that end, within which a miss counts as near."""

SCENARIOS_PER_GROUP = 6
"""Number of scenarios simulated together, which limits memory use."""


@dataclass(frozen=True)
class ExpectedExperimentEffect:
    """The expected effect of an experiment on one outcome.

    Attributes:
        experiment: Key of the experiment in `seeds/experiments.yaml`.
        description: The experiment in words.
        outcome: Name of the outcome.
        scope: A country or flashpoint, or "all".
        low: Smallest expected change.
        high: Largest expected change.
    """

    experiment: str
    description: str
    outcome: str
    scope: str
    low: float
    high: float

    @property
    def label(self) -> str:
        """The outcome and its scope, as written in the `why` section of an experiment."""
        return f"{self.outcome} {self.scope}"

    def select_outcome(self, evidence: Evidence, countries: Sequence[str]) -> OutcomeToMeasure:
        """Return the outcome to measure. Averages give all countries the same weight, whatever their size."""
        if self.scope != "all":
            return OutcomeToMeasure(self.outcome, (self.scope,))
        outcome = build_outcome_catalogue(evidence.postures)[self.outcome]
        if outcome.across in ("gdp", "capability"):
            return OutcomeToMeasure(self.outcome, tuple(countries))
        return OutcomeToMeasure(self.outcome, ())

    def is_near_boundary(self, change: float) -> bool:
        """Return whether a change is close to either end of the expected range."""
        for end in (self.low, self.high):
            tolerance = NEGLIGIBLE_CHANGE if end == 0 else NEAR_MISS_TOLERANCE * abs(end)
            if abs(change - end) <= tolerance:
                return True
        return False


def read_behaviour_check_expectations() -> list[ExpectedExperimentEffect]:
    """Read the expected effects from `seeds/expectations.csv`."""
    table = InputTable(
        find_evidence_folder() / "expectations.csv", "experiment", "what", "outcome", "of", "low", "high"
    )
    expectations = [
        ExpectedExperimentEffect(
            experiment=table.get_cell(row, "experiment"),
            description=table.get_cell(row, "what"),
            outcome=table.get_cell(row, "outcome"),
            scope=table.get_cell(row, "of"),
            low=table.read_number(row, "low", "the low end"),
            high=table.read_number(row, "high", "the high end"),
        )
        for row in table.rows
    ]
    table.raise_if_invalid()
    return expectations


def read_development_check_experiments() -> Mapping[str, Mapping[str, Any]]:
    """Read the definitions of the experiments from `seeds/experiments.yaml`, by key."""
    experiments: Mapping[str, Mapping[str, Any]] = read_yaml(find_evidence_folder() / "experiments.yaml", []).data
    return experiments


def count_development_check_scenarios() -> int:
    """Return the number of scenarios that the development checks simulate: the experiments and their baselines."""
    experiments = read_development_check_experiments()
    keys = {expectation.experiment for expectation in read_behaviour_check_expectations()}
    baselines = {experiments[key].get("extends", DEFAULT_BASELINE) for key in keys}
    return len(keys) + len(baselines)


def build_development_check_scenario(experiment: Mapping[str, Any], evidence: Evidence) -> Scenario:
    """Build the scenario of an experiment.

    An experiment is a scenario definition with three further keys: `set` lists overrides, `all` sets parameters in
    every country, and `why` explains missed expectations.
    """
    definition = {"extends": DEFAULT_BASELINE, **experiment}
    overrides = list(definition.pop("set", ()))
    shared_parameters = definition.pop("all", {})
    definition.pop("why", None)

    scenario = load_scenario(definition, overrides, evidence)
    if not shared_parameters:
        return scenario
    for code in scenario.include:
        overrides += [f"countries.{code}.{name}={value}" for name, value in shared_parameters.items()]
    return load_scenario(definition, overrides, evidence)


def simulate_experiment_means(
    evidence: Evidence,
    expectations: Sequence[ExpectedExperimentEffect],
    worlds: int,
    seed: int,
    workers: int | None = None,
    progress: Progress = lambda _: None,
) -> list[tuple[float, float]]:
    """Return the mean outcome of each expectation without and with its experiment, in the same worlds."""
    experiments = read_development_check_experiments()
    keys = dict.fromkeys(expectation.experiment for expectation in expectations)
    baselines = {key: experiments[key].get("extends", DEFAULT_BASELINE) for key in keys}
    scenarios = {}
    for name in dict.fromkeys(baselines.values()):
        scenarios[name] = build_development_check_scenario({"extends": name}, evidence)
    for key in keys:
        scenarios[key] = build_development_check_scenario(experiments[key], evidence)

    selections: dict[str, dict[ExpectedExperimentEffect, OutcomeToMeasure]] = {name: {} for name in scenarios}
    for expectation in expectations:
        for name in (expectation.experiment, baselines[expectation.experiment]):
            selections[name][expectation] = expectation.select_outcome(evidence, scenarios[name].include)

    means: dict[tuple[str, ExpectedExperimentEffect], float] = {}
    names = list(scenarios)
    for start in range(0, len(names), SCENARIOS_PER_GROUP):
        group = names[start : start + SCENARIOS_PER_GROUP]
        factory = ModelFactory(evidence, tuple(scenarios[name].model_copy(update={"seed": seed}) for name in group))
        outcomes = [set(selections[name].values()) for name in group]
        values, _ = simulate_and_measure_outcomes(factory, outcomes, range(worlds), workers or 1, progress)
        for index, name in enumerate(group):
            for expectation, selection in selections[name].items():
                means[name, expectation] = float(values[index, selection].mean())

    return [
        (means[baselines[expectation.experiment], expectation], means[expectation.experiment, expectation])
        for expectation in expectations
    ]


def run_model_behaviour_checks(
    evidence: Evidence, worlds: int, seed: int, workers: int | None = None, progress: Progress = lambda _: None
) -> Iterator[ValidationTestStatistic]:
    """Run the development checks and yield the result of each."""
    expectations = read_behaviour_check_expectations()
    experiments = read_development_check_experiments()
    counterparts = {
        expectation: replace(expectation, outcome=alignment.name)
        for expectation in expectations
        for side, alignment in ALIGNMENT_OUTCOMES
        if expectation.outcome == side.name
    }
    measured = [*expectations, *counterparts.values()]
    means = simulate_experiment_means(evidence, measured, worlds, seed, workers, progress)

    findings = {}
    for expectation, (baseline_mean, experiment_mean) in zip(measured, means, strict=True):
        explanations = experiments[expectation.experiment].get("why", {})
        findings[expectation] = _judge_expected_effect(expectation, experiment_mean - baseline_mean, explanations)
    for expectation in expectations:
        on_alignment = findings[counterparts[expectation]] if expectation in counterparts else None
        yield replace(findings[expectation], on_alignment=on_alignment)


def _judge_expected_effect(
    expectation: ExpectedExperimentEffect, change: float, explanations: Mapping[str, str]
) -> ValidationTestStatistic:
    """Compare a simulated change with its expected range. `explanations` is the `why` section of the experiment."""
    verdict = classify_change_vs_expected_range(change, expectation.low, expectation.high)
    if verdict == "met":
        note = ""
    elif expectation.is_near_boundary(change):
        note = "Nearly as expected."
    else:
        note = explanations.get(expectation.label, "")
    return ValidationTestStatistic(
        TEST_NAME,
        f"{expectation.description}: {expectation.label}",
        unit="",
        model=change,
        verdict=verdict,
        expected_low=expectation.low,
        expected_high=expectation.high,
        note=note,
    )
