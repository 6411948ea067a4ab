"""Run the experiments that test published claims, and judge each against its expectations.

Array shapes use R for worlds and K for uncertain parameters.
"""

from __future__ import annotations

import json
import math
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property
from itertools import pairwise
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

from sim.common.schema.grammar.expressions import snap_to_threshold
from sim.errors import RunFailed
from sim.evidence.loader import Evidence
from sim.extras.essays.loader import ClaimExperiment, ClaimPrediction
from sim.extras.essays.verdicts import (
    ClaimSampleWithExpectedRange,
    ClaimVerdict,
    MeanWithConfidenceInterval,
    compute_claim_verdict,
)
from sim.scenario.models import DESCRIPTIVE_KEYS, Scenario
from sim.studies.analysis.uncertainty.terciles import assign_terciles
from sim.studies.simulation.factory import ModelFactory
from sim.studies.simulation.measurement import OutcomeToMeasure, simulate_and_measure_outcomes
from sim.studies.simulation.output import WorldFailure

Array = NDArray[np.float64]


def make_scenario_settings_key(scenario: Scenario) -> str:
    """Return a key that is equal for scenarios with the same settings, whatever their name, seed and replicates."""
    ignored = (*DESCRIPTIVE_KEYS, "replicates", "seed")
    settings = {key: value for key, value in scenario.resolved().items() if key not in ignored}
    return json.dumps(settings, sort_keys=True)


def list_outcomes_for_expectation(expectation: ClaimPrediction) -> tuple[OutcomeToMeasure, ...]:
    """Return the quantities to measure for an expectation; there are several if it compares places or outcomes."""
    if expectation.order is not None:
        return tuple(OutcomeToMeasure(expectation.outcome, (place,)) for place in expectation.order)
    outcomes = (expectation.outcome, *(expectation.exceeds or ()))
    return tuple(OutcomeToMeasure(outcome, expectation.scopes) for outcome in outcomes)


def _list_experiment_outcomes(experiment: ClaimExperiment) -> list[OutcomeToMeasure]:
    quantities: list[OutcomeToMeasure] = []
    for expectation in experiment.expect:
        quantities += list_outcomes_for_expectation(expectation)
    return quantities


@dataclass
class ClaimExperimentMeasurements:
    """The measured quantities in every world of the scenarios that a set of experiments needs.

    Attributes:
        replicates: Number of worlds of each scenario, R.
        names: Names of the K uncertain parameters.
        draws: Their values, which all scenarios share, shape (R, K).
        values: Measurements by scenario key and quantity, shape (R,); NaN for failed worlds.
        failures: The failed worlds.
        scenarios: The distinct scenarios, by key.
    """

    replicates: int
    names: tuple[str, ...]
    draws: Array
    values: dict[tuple[str, OutcomeToMeasure], Array] = field(default_factory=dict)
    failures: list[WorldFailure] = field(default_factory=list)
    scenarios: dict[str, Scenario] = field(default_factory=dict)

    @cached_property
    def terciles(self) -> NDArray[np.int64]:
        """The tercile of each world by each parameter, from 0 (low) to 2 (high), shape (R, K)."""
        return np.stack([assign_terciles(column) for column in self.draws.T], axis=1)


def collect_experiment_scenarios(experiments: Iterable[ClaimExperiment]) -> dict[str, Scenario]:
    """Return the distinct scenarios of some experiments, by the key from `make_scenario_settings_key`."""
    scenarios: dict[str, Scenario] = {}
    for experiment in experiments:
        for arm in experiment.arms:
            scenarios.setdefault(make_scenario_settings_key(arm.scenario), arm.scenario)
    return scenarios


def run_claim_experiments(
    experiments: Sequence[ClaimExperiment],
    evidence: Evidence,
    replicates: int,
    seed: int,
    workers: int | None = None,
    progress: Callable[[int], None] | None = None,
) -> ClaimExperimentMeasurements:
    """Simulate each distinct scenario of some experiments once, with common random numbers."""
    settings = {"seed": seed, "replicates": replicates}
    scenarios = {
        key: scenario.model_copy(update=settings) for key, scenario in collect_experiment_scenarios(experiments).items()
    }
    quantities: dict[str, set[OutcomeToMeasure]] = {key: set() for key in scenarios}
    for experiment in experiments:
        for arm in experiment.arms:
            quantities[make_scenario_settings_key(arm.scenario)].update(_list_experiment_outcomes(experiment))

    runs: ClaimExperimentMeasurements | None = None
    worlds = range(replicates)
    for keys in _group_compatible_scenarios(scenarios):
        group = tuple(scenarios[key] for key in keys)
        factory = ModelFactory(evidence.for_scenarios(*group), group)
        if runs is None:  # the first group determines the uncertain parameters
            names = _list_uncertain_parameters(factory, scenarios.values())
            runs = ClaimExperimentMeasurements(
                replicates, names, factory.draw_parameters(worlds, names), scenarios=scenarios
            )
        measurements, failures = simulate_and_measure_outcomes(
            factory, [quantities[key] for key in keys], worlds, workers, progress
        )
        for (index, quantity), values in measurements.items():
            runs.values[keys[index], quantity] = values
        runs.failures += failures
    if runs is None:
        raise ValueError("no experiment to run")
    return runs


def _group_compatible_scenarios(scenarios: Mapping[str, Scenario]) -> list[list[str]]:
    """Group the keys of scenarios that can share a model factory, those with the current evidence first."""
    groups: dict[tuple[object, ...], list[str]] = {}
    for key, scenario in scenarios.items():
        shape = (scenario.edition, scenario.start, scenario.end, scenario.step, scenario.include)
        groups.setdefault(shape, []).append(key)
    return sorted(groups.values(), key=lambda keys: scenarios[keys[0]].edition is not None)


def _list_uncertain_parameters(factory: ModelFactory, scenarios: Iterable[Scenario]) -> tuple[str, ...]:
    """Return the parameters that are uncertain in any scenario with the factory's edition and countries."""
    reference = factory.scenarios[0]
    names: set[str] = set()
    for scenario in scenarios:
        if scenario.edition == reference.edition and scenario.include == reference.include:
            names.update(ModelFactory(factory.evidence, (scenario,)).uncertain_parameters)
    return tuple(sorted(names))


@dataclass(frozen=True)
class ClaimPredictionTestResult:
    """The result of testing one expectation, or one pair within it.

    Attributes:
        expectation: The expectation.
        pair: The two compared places or outcomes, with the one expected to be higher first; otherwise empty.
        sample: The tested level or paired difference in each world, with its expected range.
        interval: The sample's mean and interval.
        without: Mean level in the control scenario; NaN if there is none.
        with_: Mean level in the treatment scenario.
        spread: Pooled standard deviation of the level over the worlds of both scenarios.
    """

    expectation: ClaimPrediction
    pair: tuple[str, ...]
    sample: ClaimSampleWithExpectedRange
    interval: MeanWithConfidenceInterval
    without: float
    with_: float
    spread: float


@dataclass(frozen=True)
class ExperimentWithVerdict:
    """An experiment with the model's verdict on its claim.

    Attributes:
        experiment: The experiment.
        verdict: The joint verdict on its expectations.
        findings: One result for each expectation, or for each pair that an expectation compares.
        finished: Mask of the worlds that finished in both scenarios, which are the ones used, shape (R,).
    """

    experiment: ClaimExperiment
    verdict: ClaimVerdict
    findings: tuple[ClaimPredictionTestResult, ...]
    finished: NDArray[np.bool_] = field(repr=False)

    @property
    def deciding(self) -> ClaimPredictionTestResult:
        """The result of the expectation that decided the verdict."""
        return self.findings[self.verdict.deciding]


class _TreatmentControlContrast(NamedTuple):
    """A quantity that an expectation tests, with its values in the control and the treatment scenario."""

    expectation: ClaimPrediction
    pair: tuple[str, ...]
    values: Array  # shape (2, R)


def evaluate_claim_experiment(experiment: ClaimExperiment, runs: ClaimExperimentMeasurements) -> ExperimentWithVerdict:
    """Test an experiment's expectations against the simulated worlds.

    Raises:
        RunFailed: If no world finished in both scenarios.
    """
    # An experiment without a control uses its only scenario in both roles.
    control_key = make_scenario_settings_key(experiment.arms[0].scenario)
    treatment_key = make_scenario_settings_key(experiment.arms[-1].scenario)
    levels = {
        quantity: np.stack([runs.values[control_key, quantity], runs.values[treatment_key, quantity]])
        for quantity in _list_experiment_outcomes(experiment)
    }
    finished = np.asarray(~np.isnan(np.stack(list(levels.values()))).any(axis=(0, 1)))
    if not finished.any():
        message = f"no run of {experiment.claim.id} finished in both scenarios"
        if runs.failures:
            message += f"; {runs.failures[0].scenario}: {runs.failures[0].error}"
        raise RunFailed(message)

    contrasts: list[_TreatmentControlContrast] = []
    for expectation in experiment.expect:
        measured = [levels[quantity][:, finished] for quantity in list_outcomes_for_expectation(expectation)]
        contrasts += _iter_treatment_contrasts(expectation, measured)
    samples = [build_treatment_vs_control_sample(contrast.expectation, *contrast.values) for contrast in contrasts]
    verdict = compute_claim_verdict(
        samples, runs.draws[finished], runs.terciles[finished], runs.names, is_assumed=experiment.assumption is not None
    )

    findings = []
    for contrast, sample, interval in zip(contrasts, samples, verdict.intervals, strict=True):
        control, treatment = contrast.values
        result = ClaimPredictionTestResult(
            contrast.expectation,
            contrast.pair,
            sample,
            interval,
            without=float(control.mean()) if experiment.without else math.nan,
            with_=float(treatment.mean()),
            spread=float(np.sqrt((control.var() + treatment.var()) / 2)),
        )
        findings.append(result)
    return ExperimentWithVerdict(experiment, verdict, tuple(findings), finished)


def _iter_treatment_contrasts(
    expectation: ClaimPrediction, measured: Sequence[Array]
) -> Iterator[_TreatmentControlContrast]:
    """Yield what an expectation tests, given values in the order of `list_outcomes_for_expectation`."""
    if expectation.order is not None:
        for pair, (higher, lower) in zip(pairwise(expectation.order), pairwise(measured), strict=True):
            yield _TreatmentControlContrast(expectation, pair, higher - lower)
    elif expectation.exceeds is not None:
        for name, other in zip(expectation.exceeds, measured[1:], strict=True):
            yield _TreatmentControlContrast(expectation, (expectation.outcome, name), measured[0] - other)
    else:
        yield _TreatmentControlContrast(expectation, (), measured[0])


def build_treatment_vs_control_sample(
    expectation: ClaimPrediction, without: Array, with_: Array
) -> ClaimSampleWithExpectedRange:
    """Build the sample that tests an expectation from the control and treatment values, each of shape (R,)."""
    if (threshold := expectation.level) is not None:
        low = -math.inf if threshold.above is None else threshold.above
        high = math.inf if threshold.below is None else threshold.below
        return ClaimSampleWithExpectedRange(snap_to_threshold(with_, low if high == math.inf else high), low, high)

    margin = expectation.by
    change = with_ - without
    if margin:
        change = snap_to_threshold(snap_to_threshold(change, margin), -margin)
    match expectation.change:
        case "higher":
            return ClaimSampleWithExpectedRange(change, low=margin, margin=margin)
        case "lower":
            return ClaimSampleWithExpectedRange(change, high=-margin, margin=margin)
        case "unchanged":
            return ClaimSampleWithExpectedRange(change, -margin, margin)
    # For `order` and `exceeds`, the values are already differences between two places or outcomes.
    return ClaimSampleWithExpectedRange(change if expectation.of == "change" else with_, low=0.0)
