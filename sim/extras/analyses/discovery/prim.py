"""The patient rule induction method (PRIM), which finds boxes with a high density of cases of interest.

`find_prim_boxes` peels the space down to a small box, chooses a box from the peeling trajectory, prunes its
insignificant limits, pastes cases back and tests the result against shuffled data. It then repeats this on the
remaining cases.
"""

from __future__ import annotations

import math
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

import numpy as np
lazy from scipy.special import betainc

from sim.extras.analyses.discovery.boxes import (
    MAX_RESTRICTED_DIMENSIONS,
    BoxDimensionLimit,
    BoxWithCaseCount,
    DiscoveryBoxCaseCount,
    DiscoveryCases,
    ParameterBox,
)
from sim.model.numerics import Flags, Floats

PEEL_FRACTION = 0.05
"""Share of a box's cases that one step of peeling removes, or one step of pasting adds."""

DEFAULT_MIN_MASS = 0.05
"""Smallest share of all cases that a box may hold."""

DEFAULT_MAX_BOXES = 3

MIN_COVERAGE = 0.05
"""Smallest share of all cases of interest that a box must cover."""

SIGNIFICANCE_LEVEL = 0.05
"""Largest quasi-p value of a limit, and largest permutation p value of a box."""

N_PERMUTATIONS = 39
N_BOOTSTRAP_SAMPLES = 40

MAX_RESAMPLED_CASES = 10_000
"""The permutation test and the bootstrap use a random subsample of at most this many cases."""


@dataclass(frozen=True)
class SignificantPrimBox:
    """A statistically significant box, with its diagnostics.

    Attributes:
        box: The box, after pruning and pasting.
        trajectory: The peeling trajectory, starting with the whole space.
        chosen_step: Index of the step in the trajectory from which the box was derived.
        counts: Cases in the box that are in no earlier box.
        searched: All cases outside the earlier boxes.
        quasi_p_values: Quasi-p value of each limit, by the index of its dimension.
        reproducibility: Share of bootstrap samples in which each dimension is restricted, shape (dimensions,).
        permutation_p_value: Share of shuffled data sets, counting the real one, that give at least as good a box.
    """

    box: ParameterBox
    trajectory: list[BoxWithCaseCount]
    chosen_step: int
    counts: DiscoveryBoxCaseCount
    searched: DiscoveryBoxCaseCount
    quasi_p_values: dict[int, float]
    reproducibility: Floats
    permutation_p_value: float


def find_prim_boxes(
    cases: DiscoveryCases, seed: int, min_mass: float = DEFAULT_MIN_MASS, max_boxes: int = DEFAULT_MAX_BOXES
) -> list[SignificantPrimBox]:
    """Find significant boxes one after another, each among the cases outside the earlier ones.

    Args:
        cases: The cases to search.
        seed: Seed of the permutation test and the bootstrap.
        min_mass: Smallest share of all cases that a box may hold.
        max_boxes: Largest number of boxes to return.
    """
    rng = np.random.default_rng(seed)
    total_of_interest = cases.count_all().of_interest
    remaining = cases
    boxes: list[SignificantPrimBox] = []
    while len(boxes) < max_boxes:
        searched = remaining.count_all()
        if searched.of_interest in (0, searched.cases):
            break

        remaining_mass = min(1.0, min_mass * len(cases) / len(remaining))
        trajectory = peel_prim_box(remaining, remaining_mass)
        chosen_step = choose_best_peeling_step(trajectory)
        box = drop_insignificant_box_limits(remaining, trajectory[chosen_step].box)
        box = widen_box_by_pasting(remaining, box)

        counts = remaining.count_in(box)
        covers_too_little = counts.of_interest < MIN_COVERAGE * total_of_interest
        if not box.limits or covers_too_little or counts.density <= searched.density:
            break
        p_value = _run_permutation_test(remaining, remaining_mass, rng)
        if p_value > SIGNIFICANCE_LEVEL:
            break

        quasi_p_values = {
            dimension: compute_quasi_p_value(remaining, box, box.without_limit(dimension)) for dimension in box.limits
        }
        boxes.append(
            SignificantPrimBox(
                box=box,
                trajectory=trajectory,
                chosen_step=chosen_step,
                counts=counts,
                searched=searched,
                quasi_p_values=quasi_p_values,
                reproducibility=_bootstrap_reproducibility(remaining, remaining_mass, rng),
                permutation_p_value=p_value,
            )
        )
        remaining = remaining.select(~box.contains(remaining.columns))
    return boxes


# --- Peeling ---


def peel_prim_box(cases: DiscoveryCases, min_mass: float) -> list[BoxWithCaseCount]:
    """Repeatedly remove the least interesting slice, and return the trajectory, starting with the whole space."""
    min_size = cases.min_box_size(min_mass)
    box = ParameterBox()
    inside = cases
    counts = cases.count_all()
    trajectory = [BoxWithCaseCount(box, counts)]
    while 0 < counts.of_interest < counts.cases:
        best_peel = _find_best_peel(inside, box, min_size)
        if best_peel is None:
            break
        box, kept = best_peel
        inside = inside.select(kept)
        counts = inside.count_all()
        trajectory.append(BoxWithCaseCount(box, counts))
    return trajectory


def _find_best_peel(inside: DiscoveryCases, box: ParameterBox, min_size: int) -> tuple[ParameterBox, Flags] | None:
    """Find the peel that raises the density most per case removed.

    Returns:
        The smaller box and the mask of the cases that stay in it, or None if no peel leaves `min_size` cases.
    """
    before = inside.count_all()
    best_gain = -math.inf
    best_peel = None
    for dimension in range(len(inside.columns)):
        for limit, kept in _iter_candidate_peels(inside, dimension, box.limits.get(dimension, BoxDimensionLimit())):
            n_kept = int(kept.sum())
            if not min_size <= n_kept < before.cases:
                continue
            density = int(inside.of_interest[kept].sum()) / n_kept
            gain = (density - before.density) / (before.cases - n_kept)
            if gain > best_gain:
                best_gain = gain
                best_peel = (box.with_limit(dimension, limit), kept)
    return best_peel


def _iter_candidate_peels(
    inside: DiscoveryCases, dimension: int, limit: BoxDimensionLimit
) -> Iterator[tuple[BoxDimensionLimit, Flags]]:
    """Yield slightly tighter limits on one dimension, each with the mask of the cases that satisfy it."""
    values = inside.columns[dimension]
    if inside.is_categorical(dimension):
        for category in np.unique(values):
            yield limit._replace(excluded=limit.excluded | {int(category)}), values != category
        return

    last = len(values) - 1
    n_peeled = min(math.ceil(PEEL_FRACTION * len(values)), last)
    ordered = np.partition(values, (0, n_peeled, last - n_peeled, last))
    minimum = ordered[0]
    maximum = ordered[last]
    if minimum == maximum:
        return

    # If the slice consists of tied values, such as a level of a grid, the whole level is removed.
    low = ordered[n_peeled]
    if low == minimum:
        low = values[values > minimum].min()
    high = ordered[last - n_peeled]
    if high == maximum:
        high = values[values < maximum].max()
    yield limit._replace(low=float(low)), values >= low
    yield limit._replace(high=float(high)), values <= high


def choose_best_peeling_step(trajectory: Sequence[BoxWithCaseCount]) -> int:
    """Return the peeling step with the highest gain, among those that restrict few enough dimensions."""
    baseline = trajectory[0].counts
    steps = [step for step, (box, _) in enumerate(trajectory) if len(box.limits) <= MAX_RESTRICTED_DIMENSIONS]
    return max(steps, key=lambda step: trajectory[step].counts.gain_over(baseline))


# --- Pasting ---


def widen_box_by_pasting(cases: DiscoveryCases, box: ParameterBox) -> ParameterBox:
    """Widen a box step by step, for as long as this increases its gain."""
    baseline = cases.count_all()
    gain = cases.count_in(box).gain_over(baseline)
    while True:
        candidates: list[ParameterBox] = []
        for dimension in box.limits:
            candidates.extend(_iter_widened_boxes(cases, box, dimension))
        gains = [cases.count_in(candidate).gain_over(baseline) for candidate in candidates]
        if not gains or max(gains) <= gain:
            return box
        best = int(np.argmax(gains))
        box = candidates[best]
        gain = gains[best]


def _iter_widened_boxes(cases: DiscoveryCases, box: ParameterBox, dimension: int) -> Iterator[ParameterBox]:
    """Yield boxes that are slightly wider in one dimension. A limit that excludes nothing is dropped."""
    limit = box.limits[dimension]
    unrestricted = box.without_limit(dimension)
    if limit.excluded:
        wider_limits = [limit._replace(excluded=limit.excluded - {category}) for category in sorted(limit.excluded)]
    else:
        values = cases.columns[dimension][unrestricted.contains(cases.columns)]
        wider_limits = _widen_bounds(limit, values)

    for wider in wider_limits:
        yield unrestricted if wider == BoxDimensionLimit() else box.with_limit(dimension, wider)


def _widen_bounds(limit: BoxDimensionLimit, values: Floats) -> list[BoxDimensionLimit]:
    """Move each bound of a numeric limit outwards by one pasting step, or remove it if no value remains beyond it."""
    n_pasted = max(1, math.ceil(PEEL_FRACTION * int(limit.contains(values).sum())))
    below = np.sort(values[values < limit.low])[::-1]
    above = np.sort(values[values > limit.high])
    wider_limits = []
    if len(below):
        low = float(below[min(n_pasted, len(below)) - 1])
        wider_limits.append(limit._replace(low=low if low > below[-1] else -math.inf))
    if len(above):
        high = float(above[min(n_pasted, len(above)) - 1])
        wider_limits.append(limit._replace(high=high if high < above[-1] else math.inf))
    return wider_limits


# --- Significance ---


def drop_insignificant_box_limits(cases: DiscoveryCases, box: ParameterBox) -> ParameterBox:
    """Remove the limits that are not statistically significant, one at a time and starting with the weakest."""
    while box.limits:
        relaxations = list(box.iter_relaxations())
        p_values = [compute_quasi_p_value(cases, box, relaxed) for relaxed in relaxations]
        weakest = int(np.argmax(p_values))
        if p_values[weakest] <= SIGNIFICANCE_LEVEL:
            break
        box = relaxations[weakest]
    return box


def compute_quasi_p_value(cases: DiscoveryCases, box: ParameterBox, wider: ParameterBox) -> float:
    """Return the probability of at least as many cases of interest in a box, if its cases came from a wider one.

    The binomial tail P(X >= k) of n draws with success p is the regularised incomplete beta function I_p(k, n - k + 1).
    All cases of one design point count as a single draw, which is conservative.
    """
    inside = box.contains(cases.columns)
    if not cases.of_interest[inside].any():
        return 1.0
    n_draws = len(np.unique(cases.groups[inside]))
    n_successes = n_draws * float(cases.of_interest[inside].mean())
    return float(betainc(n_successes, n_draws - n_successes + 1, cases.count_in(wider).density))


def _subsample_cases(cases: DiscoveryCases, rng: np.random.Generator) -> DiscoveryCases:
    """Return at most `MAX_RESAMPLED_CASES` cases, chosen at random."""
    if len(cases) <= MAX_RESAMPLED_CASES:
        return cases
    return cases.select(rng.choice(len(cases), MAX_RESAMPLED_CASES, replace=False))


def _compute_best_box_gain(cases: DiscoveryCases, min_mass: float) -> float:
    """Return the gain of the box that peeling finds."""
    trajectory = peel_prim_box(cases, min_mass)
    chosen = trajectory[choose_best_peeling_step(trajectory)]
    return chosen.counts.gain_over(trajectory[0].counts)


def _run_permutation_test(cases: DiscoveryCases, min_mass: float, rng: np.random.Generator) -> float:
    """Return the p value of the best box's gain. Stops early, with a lower bound, once it cannot be significant."""
    sample = _subsample_cases(cases, rng)
    observed_gain = _compute_best_box_gain(sample, min_mass)
    _, first_case_of_group, group_of_case = np.unique(sample.groups, return_index=True, return_inverse=True)
    n_as_good = 1  # the real data count as one permutation
    for _ in range(N_PERMUTATIONS):
        # All cases of a design point move together to the coordinates of another point.
        new_groups = rng.permutation(len(first_case_of_group))[group_of_case]
        source_cases = first_case_of_group[new_groups]
        shuffled = replace(sample, columns=[column[source_cases] for column in sample.columns])
        if _compute_best_box_gain(shuffled, min_mass) >= observed_gain:
            n_as_good += 1
        if n_as_good > SIGNIFICANCE_LEVEL * (N_PERMUTATIONS + 1):
            break
    return n_as_good / (N_PERMUTATIONS + 1)


def _bootstrap_reproducibility(cases: DiscoveryCases, min_mass: float, rng: np.random.Generator) -> Floats:
    """Return how often each dimension is restricted when design points are resampled, shape (dimensions,)."""
    sample = _subsample_cases(cases, rng)
    order = np.argsort(sample.groups, kind="stable")
    group_starts = np.flatnonzero(np.diff(sample.groups[order])) + 1
    members = np.split(order, group_starts)

    times_restricted = np.zeros(len(cases.columns))
    for _ in range(N_BOOTSTRAP_SAMPLES):
        drawn_groups = rng.integers(len(members), size=len(members))
        resampled = sample.select(np.concatenate([members[group] for group in drawn_groups]))
        trajectory = peel_prim_box(resampled, min_mass)
        box = drop_insignificant_box_limits(resampled, trajectory[choose_best_peeling_step(trajectory)].box)
        times_restricted[list(box.limits)] += 1
    return times_restricted / N_BOOTSTRAP_SAMPLES
