"""Simulate candidates during the search, then verify the best of them in fresh worlds."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from functools import cached_property

import numpy as np

from sim.common.schema.outcomes import DISPUTED_PARAMETERS
from sim.errors import InputError, RunFailed
from sim.evidence.loader import Evidence
from sim.extras.analyses.advice.candidates import AdviceScenarioFactory
from sim.extras.analyses.advice.levers import Lever, Setting
from sim.extras.analyses.advice.objectives import OptimisationObjective, find_outcome_objective_indices
from sim.extras.analyses.advice.pareto import find_pareto_front, select_spread_pareto_points
from sim.extras.analyses.advice.regret import ParetoRegretAnalysis, group_worlds_by_parameter_tercile
from sim.extras.analyses.advice.search import search_lever_settings
from sim.model.numerics import Floats
from sim.scenario.effective import EffectiveValues
from sim.scenario.models import Scenario
from sim.studies.simulation.factory import ModelFactory, WorldIds
from sim.studies.simulation.interrupts import DeferredInterrupt
from sim.studies.simulation.measurement import simulate_and_measure_outcomes
from sim.studies.simulation.output import WorldFailure

MEMBER_LETTERS = "ABCDEFGH"
"""Names of the verified members of the front, starting with the best in the first goal."""


@dataclass
class PolicyCandidateEvaluator:
    """Measures the objectives of candidates, all in the same worlds.

    Attributes:
        candidates: Builds the scenario for a setting.
        evidence: The evidence for the scenario's base year.
        objectives: The goals and costs.
        n_worlds: Number of worlds per candidate during the search.
        workers: Number of processes. None uses one per core.
        progress: Called with the number of worlds that have just finished.
        failures: The worlds that have failed so far.
        rejections: The first validation error of each invalid setting so far.
    """

    candidates: AdviceScenarioFactory
    evidence: Evidence
    objectives: tuple[OptimisationObjective, ...]
    n_worlds: int
    workers: int | None = None
    progress: Callable[[int], object] = lambda n_worlds: None
    failures: list[WorldFailure] = field(default_factory=list)
    rejections: list[str] = field(default_factory=list)

    @property
    def signs(self) -> Floats:
        """1 if higher is better, -1 if lower is better, shape (objectives,)."""
        return np.array([objective.sign for objective in self.objectives])

    @cached_property
    def baseline_values(self) -> Floats:
        """The objectives of the baseline in the worlds of the search, shape (objectives, worlds)."""
        return np.asarray(self.measure_scenarios([self.candidates.baseline], range(self.n_worlds))[0])

    def measure_scenarios(self, scenarios: Sequence[Scenario], world_ids: Sequence[int]) -> Floats:
        """Simulate scenarios and return their objectives, shape (scenarios, objectives, worlds).

        Values are NaN for failed worlds and for objectives that are levers.
        """
        selections = {
            index: objective.selection
            for index, objective in enumerate(self.objectives)
            if objective.selection is not None
        }
        requested = [set(selections.values())] * len(scenarios)
        factory = ModelFactory(self.evidence, tuple(scenarios))
        measured, failures = simulate_and_measure_outcomes(factory, requested, world_ids, self.workers, self.progress)
        self.failures += failures

        values = np.full((len(scenarios), len(self.objectives), len(world_ids)), np.nan)
        for index, selection in selections.items():
            values[:, index] = [measured[scenario, selection] for scenario in range(len(scenarios))]
        return values

    def fill_lever_objectives(self, values: Floats, settings: Sequence[Setting]) -> None:
        """Write the objectives that are levers into `values`, whose first axes are (settings, objectives)."""
        for index, objective in enumerate(self.objectives):
            if objective.lever_index is not None:
                for row, setting in enumerate(settings):
                    values[row, index] = setting[objective.lever_index]

    def evaluate_settings(self, settings: Sequence[Setting]) -> Floats:
        """Return the mean objectives of settings, shape (settings, objectives), with NaN for an invalid setting.

        A world can fail under one setting and not under another. Each setting is therefore measured by its difference
        from the baseline in the worlds that both finished, so that a missing world favours no candidate.
        """
        scenarios: dict[int, Scenario] = {}
        for row, setting in enumerate(settings):
            try:
                scenarios[row] = self.candidates.build_scenario(setting)
            except InputError as error:
                self.rejections.append(str(error.problems[0]))
                self.progress(self.n_worlds)

        means = np.full((len(settings), len(self.objectives)), np.nan)
        if scenarios:
            values = self.measure_scenarios(list(scenarios.values()), range(self.n_worlds))
            valid_means = _finite_mean(self.baseline_values) + _finite_mean(values - self.baseline_values)
            self.fill_lever_objectives(valid_means, [settings[row] for row in scenarios])
            means[list(scenarios)] = valid_means
        return means


@dataclass(frozen=True)
class PolicySearchResult:
    """The settings that a search evaluated, and the comparison of the best.

    Attributes:
        evaluator: The evaluator that was used, with its record of failures and rejections.
        settings: The settings, in the order of evaluation.
        means: Their mean objectives, shape (settings, objectives), with NaN for an invalid setting.
        front_indices: Indices in `settings` of the whole Pareto front.
        member_indices: Indices in `settings` of the members of the front that were verified in fresh worlds.
        comparison: The statistics of those members.
    """

    evaluator: PolicyCandidateEvaluator
    settings: tuple[Setting, ...]
    means: Floats
    front_indices: Sequence[int]
    member_indices: Sequence[int]
    comparison: ParetoRegretAnalysis

    @property
    def levers(self) -> tuple[Lever, ...]:
        """The levers that were searched."""
        return self.evaluator.candidates.space.levers

    @property
    def objectives(self) -> tuple[OptimisationObjective, ...]:
        """The goals and costs."""
        return self.evaluator.objectives

    @property
    def baseline_means(self) -> Floats:
        """The mean objectives of the baseline in the worlds of the search, shape (objectives,)."""
        return _finite_mean(self.evaluator.baseline_values)

    @property
    def member_means(self) -> Floats:
        """The mean objectives of the verified members in the worlds of the search, shape (members, objectives)."""
        return self.means[list(self.member_indices)]

    @property
    def member_settings(self) -> list[Setting]:
        """The settings of the verified members."""
        return [self.settings[index] for index in self.member_indices]

    @property
    def member_letters(self) -> str:
        """One letter for each verified member."""
        return MEMBER_LETTERS[: len(self.member_indices)]

    @property
    def recommended_letter(self) -> str:
        """The letter of the member with the least regret."""
        return MEMBER_LETTERS[self.comparison.recommended]


def search_and_verify_pareto_front(
    evaluator: PolicyCandidateEvaluator,
    max_evaluations: int,
    n_fresh_worlds: int,
    max_members: int,
    on_interrupt: Callable[[], object] = lambda: None,
) -> PolicySearchResult:
    """Search for the Pareto front and compare some of its members in fresh worlds.

    Args:
        evaluator: Measures the candidates.
        max_evaluations: Largest number of settings to evaluate.
        n_fresh_worlds: Number of worlds for the comparison.
        max_members: Largest number of members to compare.
        on_interrupt: Called if Ctrl-C ends the search early. The settings evaluated until then are still compared.

    Raises:
        RunFailed: If no candidate could be run, or if all fresh worlds failed.
    """
    signs = evaluator.signs
    with DeferredInterrupt() as interrupt:
        _ = evaluator.baseline_values  # Simulate the baseline before any candidate.

        def compute_losses(settings: Sequence[Setting]) -> Floats:
            means = evaluator.evaluate_settings(settings)
            # Once a generation has finished, there is a result worth keeping after Ctrl-C.
            interrupt.start_deferring()
            return np.asarray(-signs * means)

        losses_by_setting = search_lever_settings(
            evaluator.candidates.space,
            compute_losses,
            n_objectives=len(signs),
            max_evaluations=max_evaluations,
            seed=evaluator.candidates.baseline.seed,
            should_stop=lambda: interrupt.requested,
        )
    if interrupt.requested:
        on_interrupt()

    settings = tuple(losses_by_setting)
    losses = np.stack(list(losses_by_setting.values()))
    front = find_pareto_front(losses)
    if not front:
        errors = [failure.error for failure in evaluator.failures] + evaluator.rejections
        reason = f"first error: {errors[0]}" if errors else "an objective has no finite value"
        raise RunFailed(f"none of the {len(settings)} candidates could be run; {reason}")

    members = [front[row] for row in select_spread_pareto_points(losses[front], max_members)]
    comparison = _verify_settings_out_of_sample(evaluator, [settings[index] for index in members], n_fresh_worlds)
    return PolicySearchResult(evaluator, settings, np.asarray(-signs * losses), front, members, comparison)


def _verify_settings_out_of_sample(
    evaluator: PolicyCandidateEvaluator, settings: Sequence[Setting], n_worlds: int
) -> ParetoRegretAnalysis:
    """Run settings and the baseline in worlds that the search did not use, keeping the worlds that all finished."""
    world_ids = range(evaluator.n_worlds, evaluator.n_worlds + n_worlds)
    scenarios = [evaluator.candidates.build_scenario(setting) for setting in settings]
    values = evaluator.measure_scenarios([*scenarios, evaluator.candidates.baseline], world_ids)
    evaluator.fill_lever_objectives(values, settings)

    outcome_values = values[:, find_outcome_objective_indices(evaluator.objectives)]
    finished = np.isfinite(outcome_values).all(axis=(0, 1))
    if not finished.any():
        raise RunFailed(f"all {n_worlds} verification runs failed; first error: {evaluator.failures[0].error}")

    parameters = _sample_disputed_parameters(evaluator, np.asarray(world_ids)[finished])
    groups = group_worlds_by_parameter_tercile(parameters, int(finished.sum()))
    return ParetoRegretAnalysis(evaluator.signs, values[:, :, finished], groups)


def _sample_disputed_parameters(evaluator: PolicyCandidateEvaluator, world_ids: WorldIds) -> dict[str, Floats]:
    """Return the value in each world of the disputed parameters that the baseline leaves uncertain."""
    baseline = evaluator.candidates.baseline
    assigned = EffectiveValues(baseline).assigned
    names = [name for name in DISPUTED_PARAMETERS if f"parameters.{name.removeprefix('law.')}" not in assigned]
    if baseline.draws == "central" or not names:
        return {}
    draws = ModelFactory(evaluator.evidence, (baseline,)).draw_parameters(world_ids, names)
    return dict(zip(names, draws.T, strict=True))


def _finite_mean(values: Floats) -> Floats:
    """Return the mean of the finite values along the last axis, or NaN where there are none."""
    finite = np.isfinite(values)
    count = finite.sum(axis=-1)
    total = np.where(finite, values, 0.0).sum(axis=-1)
    return np.asarray(np.where(count > 0, total / np.maximum(count, 1), np.nan))
