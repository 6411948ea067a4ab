"""Choose which settings of the levers to evaluate: all of them if there are few, otherwise by NSGA-II."""

from __future__ import annotations

import warnings
from collections.abc import Callable, Iterator, Mapping, Sequence
from itertools import islice, product
from typing import TYPE_CHECKING, Any

import numpy as np
lazy import optuna
lazy from optuna.distributions import CategoricalDistribution, FloatDistribution, IntDistribution

from sim.extras.analyses.advice.levers import Lever, LeverSearchSpace, Setting
from sim.model.numerics import Floats

if TYPE_CHECKING:
    from optuna.distributions import BaseDistribution

POPULATION_SIZE = 16
"""Settings per generation.

Tested on seven levers with a known front of hypervolume 0.83. After 400 evaluations, a population of 16 with blend
crossover (BLX-alpha, Eshelman and Schaffer 1993) reaches 0.80, and a population of 24 without it 0.65. 800 evaluations
reach the whole front.
"""

_MAX_STALLED_GENERATIONS = 40
"""The search ends after this many consecutive generations without a new setting."""


def search_lever_settings(
    space: LeverSearchSpace,
    compute_losses: Callable[[Sequence[Setting]], Floats],
    n_objectives: int,
    max_evaluations: int,
    seed: int,
    should_stop: Callable[[], bool] = lambda: False,
) -> dict[Setting, Floats]:
    """Evaluate settings one generation at a time, each at most once.

    Args:
        space: The levers.
        compute_losses: Returns the losses of settings, shape (settings, objectives), with NaN for an invalid setting.
        n_objectives: Number of objectives.
        max_evaluations: Largest number of settings to evaluate.
        seed: Seed of the genetic algorithm.
        should_stop: Called after each generation. The search ends if it returns True.

    Returns:
        The losses of each setting, in the order of evaluation.
    """
    losses: dict[Setting, Floats] = {}
    if space.size <= max_evaluations:
        generations = _iter_exhaustive_setting_batches(space)
    else:
        generations = _iter_nsga2_generations(space, losses, n_objectives, seed)

    for generation in generations:
        new_settings = [setting for setting in dict.fromkeys(generation) if setting not in losses]
        new_settings = new_settings[: max_evaluations - len(losses)]
        if new_settings:
            losses.update(zip(new_settings, compute_losses(new_settings), strict=True))
        if len(losses) >= max_evaluations or should_stop():
            break
    return losses


def _iter_exhaustive_setting_batches(space: LeverSearchSpace) -> Iterator[list[Setting]]:
    """Yield every possible setting, `POPULATION_SIZE` at a time."""
    settings = product(*(lever.values for lever in space.levers))
    while generation := list(islice(settings, POPULATION_SIZE)):
        yield [space.normalise(setting) for setting in generation]


def _iter_nsga2_generations(
    space: LeverSearchSpace, losses: Mapping[Setting, Floats], n_objectives: int, seed: int
) -> Iterator[list[Setting]]:
    """Yield the generations of NSGA-II until it stops finding new settings.

    The caller must add the losses of each generation to `losses` before it asks for the next one.
    """
    optuna.logging.set_verbosity(optuna.logging.WARNING)
    with warnings.catch_warnings():  # Optuna marks this crossover as experimental.
        warnings.simplefilter("ignore", optuna.exceptions.ExperimentalWarning)
        crossover = optuna.samplers.nsgaii.BLXAlphaCrossover()
    sampler = optuna.samplers.NSGAIISampler(population_size=POPULATION_SIZE, crossover=crossover, seed=seed)
    study = optuna.create_study(directions=["minimize"] * n_objectives, sampler=sampler)
    distributions = {lever.path: _make_optuna_distribution(lever) for lever in space.levers}

    stalled_generations = 0
    while stalled_generations < _MAX_STALLED_GENERATIONS:
        trials = [study.ask(distributions) for _ in range(POPULATION_SIZE)]
        settings = [_optuna_params_to_setting(space, trial.params) for trial in trials]
        n_evaluated = len(losses)
        yield settings

        stalled_generations = 0 if len(losses) > n_evaluated else stalled_generations + 1
        for trial, setting in zip(trials, settings, strict=True):
            if setting in losses and np.isfinite(losses[setting]).all():
                study.tell(trial, losses[setting].tolist())
            else:
                study.tell(trial, state=optuna.trial.TrialState.FAIL)


def _make_optuna_distribution(lever: Lever) -> BaseDistribution:
    """Return the Optuna distribution of a lever: over its range if it is continuous, else over its value indices."""
    if not lever.values:
        return FloatDistribution(lever.low, lever.high)
    if lever.is_numeric:
        return IntDistribution(0, len(lever.values) - 1)
    return CategoricalDistribution(range(len(lever.values)))


def _optuna_params_to_setting(space: LeverSearchSpace, params: Mapping[str, Any]) -> Setting:
    """Convert the parameters of an Optuna trial to a setting."""
    values = []
    for lever in space.levers:
        sampled = params[lever.path]
        values.append(lever.values[int(sampled)] if lever.values else sampled)
    return space.normalise(tuple(values))
