"""Estimators of sensitivity indices: Sobol', Morris, PAWN and one-at-a-time swings."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from statistics import NormalDist
from typing import Any, NamedTuple

import numpy as np
from numpy.typing import ArrayLike, NDArray

from sim.common.utils.statistics import CONFIDENCE_LEVEL
from sim.studies.sweeps.design import DEFAULT_MORRIS_LEVELS, points_per_sampling_group

Floats = NDArray[np.float64]
Ints = NDArray[np.int64]

SCREENING_THRESHOLD = 0.05
"""Share of the variance, or of the largest index, below which a dimension is considered non-influential.

This is the level used by Sarrazin, Pianosi and Wagener (2016), Environmental Modelling & Software 79.
"""

MAX_SLICES = 10
"""Maximum number of slices into which PAWN divides an input."""

MIN_POINTS_PER_SLICE = 50
"""Target minimum for the number of points in a slice of a continuous input."""

MAX_CDF_STEPS = 200
"""Maximum number of outcome quantiles at which PAWN compares distributions."""

N_RESAMPLES = 100
"""Number of bootstrap samples, and of permutations for the null distribution."""


@dataclass(frozen=True)
class SweepInputSample:
    """The input values at a sweep's points, and the design that generated them.

    Attributes:
        design: The design, as recorded in the manifest.
        paths: Parameter path of each dimension.
        inputs: Input values, shape (points, dimensions). A text value is coded as its index in `categories`. NaN means
            that the scenario keeps its own value.
        seed: The sweep's random seed.
        categories: Values of each text dimension in alphabetical order, by path.
    """

    design: Mapping[str, Any]
    paths: tuple[str, ...]
    inputs: Floats
    seed: int
    categories: Mapping[str, list[str]]

    @property
    def design_type(self) -> str:
        """Type of the design, such as `sobol` or `grid`."""
        return str(self.design["type"])

    @property
    def n_dimensions(self) -> int:
        """Number of varied inputs."""
        return len(self.paths)

    @property
    def group_size(self) -> int:
        """Number of consecutive points in a Sobol' base sample or Morris trajectory; 1 for other designs."""
        second_order = self.design.get("second_order", True)
        return points_per_sampling_group(self.design_type, self.n_dimensions, second_order=second_order) or 1


class SensitivityIndexEstimate(NamedTuple):
    """A sensitivity index with its confidence interval.

    Each array has shape (dimensions,). For second-order indices it is a matrix with values above the diagonal.
    """

    value: Floats
    low: Floats
    high: Floats


class SensitivityIndicesOfOneMethod(NamedTuple):
    """The indices computed by one method, and the criteria for classifying dimensions as influential.

    Attributes:
        estimates: The indices, by name.
        thresholds: Index value at which each dimension becomes influential.
        scale: Reference value for the width of the confidence intervals.
        lower_bounds: A dimension is influential if this value reaches its threshold.
        upper_bounds: A dimension is non-influential if this value is below its threshold.
    """

    estimates: Mapping[str, SensitivityIndexEstimate]
    thresholds: Floats
    scale: float
    lower_bounds: Floats
    upper_bounds: Floats

    def classify_dimension(self, dimension: int) -> str:
        """Return whether the dimension with this index is influential: `yes`, `no` or `unsure`."""
        threshold = self.thresholds[dimension]
        if self.lower_bounds[dimension] >= threshold > 0:
            return "yes"
        if self.upper_bounds[dimension] < threshold:
            return "no"
        return "unsure"


def compute_sobol_indices(
    sample: SweepInputSample, outputs: Floats, *, second_order: bool
) -> SensitivityIndicesOfOneMethod:
    """Compute first-order, total and optionally second-order Sobol' indices.

    Args:
        sample: The sweep's sample.
        outputs: Outcome values, shape (base samples, group size).
        second_order: Whether to compute second-order indices, provided that the design supports them.
    """
    from SALib.analyze import sobol

    if not sample.design["second_order"]:
        second_order = False
    elif not second_order:
        # Drop the points that only second-order indices need.
        n_dimensions = sample.n_dimensions
        outputs = outputs[:, [*range(n_dimensions + 1), 2 * n_dimensions + 1]]

    # A bootstrap sample that misses a rare outcome has zero variance.
    with np.errstate(all="ignore"):
        result = sobol.analyze(
            _make_salib_problem(sample),
            outputs.ravel(),
            calc_second_order=second_order,
            conf_level=CONFIDENCE_LEVEL,
            seed=_make_salib_seed(sample),
        )

    total = _make_symmetric_estimate(result["ST"], result["ST_conf"])
    estimates = {"first": _make_symmetric_estimate(result["S1"], result["S1_conf"]), "total": total}
    if second_order:
        estimates["second"] = _make_symmetric_estimate(result["S2"], result["S2_conf"])
    thresholds = np.full(sample.n_dimensions, SCREENING_THRESHOLD)
    return SensitivityIndicesOfOneMethod(
        estimates, thresholds, scale=1.0, lower_bounds=total.low, upper_bounds=total.high
    )


def compute_morris_indices(
    sample: SweepInputSample, inputs: Floats, outputs: Floats, widths: Floats
) -> SensitivityIndicesOfOneMethod:
    """Compute the mean absolute value (mu*), mean (mu) and standard deviation (sigma) of the elementary effects.

    Effects are in the unit of the outcome and refer to the whole range of a dimension. A change of name counts as
    the whole range.

    Args:
        sample: The sweep's sample.
        inputs: Input values, shape (trajectories, group size, dimensions).
        outputs: Outcome values, shape (trajectories, group size).
        widths: The width of each dimension's range. NaN where a step always covers the same share of it.
    """
    from SALib.analyze import morris

    # SALib divides every difference by the grid's step, but lists and whole numbers take other steps.
    levels = sample.design.get("levels", DEFAULT_MORRIS_LEVELS)
    grid_step = levels / (2 * (levels - 1))
    moves = np.abs(np.diff(inputs, axis=1))
    fixed_shares = np.where(np.isin(sample.paths, list(sample.categories)), 1.0, grid_step)
    shares = np.divide(moves, widths, out=(moves > 0) * fixed_shares, where=widths > 0)
    step_shares = shares.max(axis=2)  # a step moves one dimension
    differences = np.diff(outputs, axis=1) * grid_step / np.where(step_shares > 0, step_shares, 1.0)
    outputs = np.pad(differences.cumsum(axis=1), [(0, 0), (1, 0)])

    with np.errstate(all="ignore"):
        result = morris.analyze(
            _make_salib_problem(sample),
            inputs.reshape(-1, sample.n_dimensions),
            outputs.ravel(),
            conf_level=CONFIDENCE_LEVEL,
            num_levels=levels,
            seed=_make_salib_seed(sample),
        )
    mu_star = _make_symmetric_estimate(result["mu_star"], result["mu_star_conf"])
    estimates = {
        "mu_star": mu_star,
        "mu": _make_symmetric_estimate(result["mu"], np.nan),
        "sigma": _make_symmetric_estimate(result["sigma"], np.nan),
    }
    return _set_thresholds_by_largest_effect(estimates, mu_star.value, mu_star.low, mu_star.high)


def compute_one_at_a_time_indices(swing: SensitivityIndexEstimate) -> SensitivityIndicesOfOneMethod:
    """Screen the swings of a one-at-a-time design.

    A swing is the difference in the outcome between the two ends of a dimension, with all others at their centre.
    """
    abs_low = np.abs(swing.low)
    abs_high = np.abs(swing.high)
    includes_zero = (swing.low <= 0) & (swing.high >= 0)
    lower_bounds = np.where(includes_zero, 0.0, np.fmin(abs_low, abs_high))
    upper_bounds = np.fmax(abs_low, abs_high)
    return _set_thresholds_by_largest_effect({"swing": swing}, swing.value, lower_bounds, upper_bounds)


def compute_pawn_indices(sample: SweepInputSample, inputs: Floats, outputs: Floats) -> SensitivityIndicesOfOneMethod:
    """Compute PAWN indices and screen them against those of inputs that have no effect.

    Args:
        sample: The sweep's sample.
        inputs: Input values, shape (points, 1, dimensions).
        outputs: Outcome values, shape (points, 1).
    """
    rng = np.random.default_rng(sample.seed)
    estimator = PawnSensitivityEstimator(inputs.reshape(-1, sample.n_dimensions), outputs.ravel())
    distances = estimator.compute_distances()
    half_widths = NormalDist().inv_cdf((1 + CONFIDENCE_LEVEL) / 2) * estimator.bootstrap_standard_errors(rng)
    lows = np.maximum(distances - half_widths, 0.0)
    highs = distances + half_widths
    median = SensitivityIndexEstimate(distances[0], lows[0], highs[0])
    maximum = SensitivityIndexEstimate(distances[1], lows[1], highs[1])

    null_means, null_limits = estimator.simulate_null_distances(rng)
    null_median = null_means[0]
    median_limit, maximum_limit = null_limits

    # An insignificant index may still hide an effect. To rule one out, its interval must end less than
    # SCREENING_THRESHOLD above the null mean. Adding the limit turns this into a comparison with the threshold.
    shifted_high = median.high - null_median - SCREENING_THRESHOLD + median_limit
    stands_out = (maximum.value > maximum_limit) | ~(median.value < median_limit)
    return SensitivityIndicesOfOneMethod(
        {"median": median, "maximum": maximum},
        thresholds=median_limit,
        scale=1.0,
        lower_bounds=median.value,
        upper_bounds=np.where(stands_out, np.inf, shifted_high),
    )


class PawnSensitivityEstimator:
    """Estimator of PAWN indices from an arbitrary sample.

    The points are divided into slices along each input. The outcome's distribution in each slice is compared with its
    distribution over all points by the Kolmogorov-Smirnov distance. The methods return arrays of shape (2, dimensions):
    row 0 is for the median distance over an input's slices, and row 1 for the maximum.

    Args:
        inputs: Input values, shape (points, dimensions).
        outputs: Outcome values, shape (points,).
    """

    def __init__(self, inputs: Floats, outputs: Floats) -> None:
        self._slices = np.stack([_bin_input_values(column) for column in inputs.T], axis=1)
        step_values = np.unique(outputs)
        if len(step_values) > MAX_CDF_STEPS:
            probabilities = np.arange(1, MAX_CDF_STEPS + 1) / MAX_CDF_STEPS
            step_values = np.unique(np.quantile(outputs, probabilities, method="inverted_cdf"))
        self._steps = np.searchsorted(step_values, outputs, side="left")

    def compute_distances(self) -> Floats:
        """Compute the median and maximum distance for each input."""
        return self._compute_distances(self._slices, self._steps)

    def bootstrap_standard_errors(self, rng: np.random.Generator) -> Floats:
        """Estimate the standard errors of the distances by resampling points."""
        n_points = len(self._steps)
        distances = []
        for _ in range(N_RESAMPLES):
            points = rng.integers(n_points, size=n_points)
            distances.append(self._compute_distances(self._slices[points], self._steps[points]))
        return np.asarray(np.std(distances, axis=0, ddof=1))

    def simulate_null_distances(self, rng: np.random.Generator) -> tuple[Floats, Floats]:
        """Simulate the distances of inputs that have no effect, by permuting the outcome values.

        Returns:
            The mean distances, and limits that no input exceeds in 19 out of 20 samples.
        """
        distances = np.array(
            [self._compute_distances(self._slices, rng.permutation(self._steps)) for _ in range(N_RESAMPLES)]
        )
        # The mean differs between inputs: it is smaller for those with few distinct values.
        means = distances.mean(axis=0)
        largest_excess = (distances - means).max(axis=2)
        margins = np.quantile(largest_excess, (1 + CONFIDENCE_LEVEL) / 2, axis=0)
        return means, means + margins[:, None]

    def _compute_distances(self, slices: Ints, steps: Ints) -> Floats:
        """Compute the distances for a resample, given each point's slices and its step of the outcome's CDF."""
        n_inputs = slices.shape[1]
        n_slices = int(self._slices.max()) + 1
        n_steps = int(self._steps.max()) + 1

        # Count the points in every combination of input, slice and step at once.
        cells = (np.arange(n_inputs) * n_slices + slices) * n_steps + steps[:, None]
        counts = np.bincount(cells.ravel(), minlength=n_inputs * n_slices * n_steps)
        cumulative_counts = counts.reshape(n_inputs, n_slices, n_steps).cumsum(axis=2, dtype=np.float64)
        slice_sizes = cumulative_counts[:, :, -1]

        overall_cdf = np.bincount(steps, minlength=n_steps).cumsum() / len(steps)
        with np.errstate(invalid="ignore"):
            slice_cdfs = cumulative_counts / slice_sizes[:, :, None]
            distances = np.abs(slice_cdfs - overall_cdf).max(axis=2)
        distances[slice_sizes == 0] = np.nan
        return np.array([np.nanmedian(distances, axis=1), np.nanmax(distances, axis=1)])


def _bin_input_values(column: Floats) -> Ints:
    """Return the slice index of each value of an input.

    An input with few distinct values gets one slice per value; others are split at quantiles. NaN has its own slice.
    """
    is_set = ~np.isnan(column)
    values = column[is_set]
    distinct = np.unique(values)
    slices = np.full(len(column), min(len(distinct), MAX_SLICES), dtype=np.int64)
    if len(distinct) <= MAX_SLICES:
        slices[is_set] = np.searchsorted(distinct, values)
    else:
        n_slices = min(MAX_SLICES, max(2, len(values) // MIN_POINTS_PER_SLICE))
        edges = np.unique(np.quantile(values, np.arange(1, n_slices) / n_slices))
        slices[is_set] = np.searchsorted(edges, values, side="right")
    return slices


def estimate_monte_carlo_noise_share(values: Floats) -> float:
    """Estimate the share of the variance of the point means that is Monte Carlo noise.

    Worlds with the same index use the same random draws at all points, so a world's common effect is removed first, as
    in a two-way analysis of variance. The noise variance of a mean is the residual mean square over the world count.

    Args:
        values: Outcome values, shape (points, worlds).

    Returns:
        A share from 0 to 1. NaN if there are fewer than two points or worlds, or if the means do not vary.
    """
    n_points, n_worlds = values.shape
    if n_points < 2 or n_worlds < 2:
        return np.nan
    point_means = values.mean(axis=1)
    variance_of_means = float(point_means.var(ddof=1))
    if not variance_of_means:
        return np.nan
    residuals = values - point_means[:, None] - values.mean(axis=0) + values.mean()
    residual_mean_square = float((residuals * residuals).sum()) / ((n_points - 1) * (n_worlds - 1))
    return float(min(1.0, residual_mean_square / n_worlds / variance_of_means))


def _set_thresholds_by_largest_effect(
    estimates: Mapping[str, SensitivityIndexEstimate], effects: Floats, lower_bounds: Floats, upper_bounds: Floats
) -> SensitivityIndicesOfOneMethod:
    """Set the thresholds and scale of indices in outcome units relative to the largest absolute effect."""
    largest = float(np.nanmax(np.abs(effects), initial=0.0))
    thresholds = np.full(effects.shape, SCREENING_THRESHOLD * largest)
    scale = largest if largest else np.nan
    return SensitivityIndicesOfOneMethod(estimates, thresholds, scale, lower_bounds, upper_bounds)


def _make_symmetric_estimate(value: ArrayLike, half_width: ArrayLike) -> SensitivityIndexEstimate:
    centre = np.asarray(value, dtype=np.float64)
    margin = np.asarray(half_width, dtype=np.float64)
    return SensitivityIndexEstimate(centre, centre - margin, centre + margin)


def _make_salib_problem(sample: SweepInputSample) -> dict[str, Any]:
    return {"num_vars": sample.n_dimensions, "names": list(sample.paths), "bounds": [[0.0, 1.0]] * sample.n_dimensions}


def _make_salib_seed(sample: SweepInputSample) -> int:
    """Return a positive seed, because SALib treats zero as no seed."""
    return sample.seed + 1
