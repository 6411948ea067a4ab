"""Test whether the sign of an effect holds across the sampled parameters, and find where it turns if it does not.

Both claims need evidence, so there is a third verdict for runs that support neither. The runs are those of the study:
each parameter is examined on its own, while all the others vary.
"""

from __future__ import annotations

import math
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass
from itertools import chain
from typing import Any, NamedTuple

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from sim.common.schema.manifest import Manifest
from sim.common.schema.outcomes import ALL, Array
from sim.common.schema.outcomes.builtin import PACT_AT_END
from sim.common.schema.tables import ALL_RUNS, IF_IMPOSED, SIGN_ERROR_RATE, WHERE_FORMED
from sim.common.utils.statistics import mean_with_confidence_interval, student_t_quantile
from sim.studies.analysis.results import OutcomeAndScope, PerWorldOutcomeProvider, Row, dataframe_to_dicts
from sim.studies.analysis.runs.stored_worlds import StoredWorldTrajectories, open_outcome_source
from sim.studies.analysis.uncertainty.assumptions import (
    END_GROUPS,
    DrawReader,
    find_changed_parameters,
    iter_draw_chunks,
    list_sampled_parameters,
    make_draw_reader,
    read_outcome_by_scenario,
)
from sim.studies.analysis.uncertainty.correlations import order_rows
from sim.studies.analysis.uncertainty.trends import FALSE_DISCOVERY_RATE, assess_trends, correlate_with_parameter_ranks

TAIL_SHARES = (1 / 20, 1 / 10, 1 / 5, 1 / 3)
"""The shares of runs, at one end of a parameter, in which the opposite sign is sought."""

MIN_TAIL_RUNS = 20
"""The mean of fewer runs is too far from normal to be tested."""

_TEST_LEVEL = SIGN_ERROR_RATE - 2 * FALSE_DISCOVERY_RATE
"""The level of the one-sided t tests. The rest of the error rate covers false trends and the tests' approximation."""

_PACT_AT_END = (PACT_AT_END.name, ALL)


@dataclass(frozen=True)
class _Tail:
    """The runs at one end of a parameter, and the evidence that the effect has the opposite sign there.

    Attributes:
        parameter: The parameter's row of the `numbers` table.
        side: `below` for the end with the low values, or `above`.
        draws: The parameter's values, ordered from this end inwards, shape (runs,).
        effects: The effect in the same runs, multiplied by its usual sign.
    """

    parameter: Row
    side: str
    draws: Array
    effects: Array

    @property
    def sizes(self) -> list[int]:
        """The numbers of runs that are tested."""
        sizes = [int(share * len(self.effects)) for share in TAIL_SHARES]
        return [size for size in sizes if size >= MIN_TAIL_RUNS]

    @property
    def lowest_mean(self) -> float:
        """The smallest mean effect among the tested numbers of runs."""
        return min(float(self.effects[:size].mean()) for size in self.sizes)

    def is_reversed(self, error_rate: float) -> bool:
        """Return whether the mean effect is significantly negative, with Bonferroni's correction for the sizes."""
        limits = {size: student_t_quantile(error_rate / len(self.sizes), size - 1) for size in self.sizes}
        return any(_compute_t_statistic(self.effects[:size]) < limit for size, limit in limits.items())

    @property
    def reversed_runs(self) -> int:
        """The number of runs before the turning point, by the more cautious of two estimates.

        The minimum of the cumulative effect suits any shape, but a few noisy runs can move it far. The zero of a line
        through the runs around it is steadier, but overshoots if the effect flattens beyond the turning point.
        """
        runs = len(self.effects)
        lowest = int(np.cumsum(self.effects[:-1]).argmin()) + 1
        reach = min(lowest, runs - lowest, runs // 4)
        slope, level = np.polyfit(np.arange(-reach, reach) + 0.5, self.effects[lowest - reach : lowest + reach], 1)
        excess = np.clip(level / slope, 0, lowest // 2) if slope > 0 else 0
        return lowest - round(float(excess))

    @property
    def turning_point(self) -> float:
        """The parameter's value at the turning point."""
        count = self.reversed_runs
        return float(self.draws[count - 1 : count + 1].mean())


def _compute_t_statistic(values: Array) -> float:
    """Return Student's t for a mean of zero, corrected for positive skewness by a cubic transformation.

    A sample that happens to lack the rare large values has both a low mean and a low spread, so it would look negative.
    """
    mean = float(values.mean())
    if np.ptp(values) == 0:
        return math.copysign(math.inf, mean) if mean else 0.0
    spread = float(values.std(ddof=1))
    t = mean / spread * math.sqrt(len(values))
    skew = max(0.0, float((((values - mean) / spread) ** 3).mean())) / math.sqrt(len(values))
    return t + skew * t**2 / 3 + skew**2 * t**3 / 27 + skew / 6


class _Screening(NamedTuple):
    """What one pass over all parameters shows about some effects.

    Attributes:
        correlations: Correlation of each effect with each parameter's rank, shape (effects, parameters).
        lowest: The lowest confidence bound of each effect at any end of any parameter, shape (effects,).
        highest: The highest such bound.
    """

    correlations: Array
    lowest: Array
    highest: Array


def build_reversals_table(
    worlds: StoredWorldTrajectories, quantities: Mapping[str, Sequence[OutcomeAndScope]]
) -> pd.DataFrame:
    """Assess the signs of some differences from the baseline, given for each scenario.

    If only the scenario has a pact, and only in some runs, the runs that end with it are also assessed on their own.
    """
    study = worlds.study
    if not quantities or not study.has_table("numbers"):
        return pd.DataFrame()
    all_quantities = dict.fromkeys(chain([_PACT_AT_END], *quantities.values()))
    source = open_outcome_source(worlds, names={outcome for outcome, _ in all_quantities})
    numbers = dataframe_to_dicts(study.table("numbers"))
    return pd.DataFrame(assess_differences(source, study.manifest, source.replicates, quantities, numbers))


def assess_differences(
    source: PerWorldOutcomeProvider,
    manifest: Manifest,
    replicates: NDArray[Any],
    quantities: Mapping[str, Sequence[OutcomeAndScope]],
    numbers: Sequence[Row],
) -> list[dict[str, Any]]:
    """Return the rows of the `reversals` table, given the outcomes of the runs `replicates` and the table `numbers`."""
    all_quantities = dict.fromkeys(chain([_PACT_AT_END], *quantities.values()))
    values = {key: read_outcome_by_scenario(source, *key) for key in all_quantities}

    rows = []
    for scenario, keys in quantities.items():
        index = manifest.names.index(scenario)
        effects = np.stack([values[key][index] - values[key][0] for key in keys])
        candidates = list_sampled_parameters(numbers, [scenario, manifest.names[0]])
        changed = find_changed_parameters(numbers, [scenario, manifest.names[0]])
        finished = ~np.isnan(effects).any(axis=0)
        has_pact = finished & (values[_PACT_AT_END] > 0)
        selections = {ALL_RUNS: finished}
        if not has_pact[0].any() and 0 < has_pact[index].sum() < finished.sum():
            selections[WHERE_FORMED] = has_pact[index]
        for basis, selected in selections.items():
            read_draws = make_draw_reader(manifest.seed, replicates[selected])
            assessed = assess_signs(np.compress(selected, effects, axis=1), candidates, read_draws, changed)
            rows += _add_keys(scenario, basis, keys, assessed)
    return rows


def build_pact_reversal_rows(
    scenario: str, effects: Mapping[OutcomeAndScope, Array], numbers: Sequence[Row], read_draws: DrawReader
) -> list[dict[str, Any]]:
    """Assess the signs of the effects of imposing a scenario's pact, given their value in each run."""
    candidates = list_sampled_parameters(numbers, [scenario])
    names = list(dict.fromkeys(row["scenario"] for row in numbers))
    changed = find_changed_parameters(numbers, names if len(names) <= 2 else [names[0], scenario])
    assessed = assess_signs(np.stack(list(effects.values())), candidates, read_draws, changed)
    return _add_keys(scenario, IF_IMPOSED, list(effects), assessed)


def _add_keys(scenario: str, basis: str, keys: Sequence[OutcomeAndScope], rows: Sequence[Row]) -> list[dict[str, Any]]:
    return [
        {"scenario": scenario, "basis": basis, "outcome": outcome, "scope": scope, **row}
        for (outcome, scope), row in zip(keys, rows, strict=True)
    ]


def assess_signs(
    effects: Array, candidates: Sequence[Row], read_draws: DrawReader, changed: Collection[str] = ()
) -> list[dict[str, Any]]:
    """Return a row of the `reversals` table, without its key, for each of some effects.

    Args:
        effects: Paired differences, shape (effects, runs).
        candidates: The `path`, `unit` and `meaning` of each sampled parameter.
        read_draws: Provides the values of candidates in the same runs.
        changed: Paths of the parameters that the comparison changes. They are never named, but a sign holds only if
            it does so across their ranges too.
    """
    runs = effects.shape[1]
    can_test = bool(candidates) and runs // END_GROUPS >= MIN_TAIL_RUNS
    screening = _screen_parameters(effects, candidates, read_draws) if can_test else None
    rows = []
    for index, values in enumerate(effects):
        mean, low, high = map(float, mean_with_confidence_interval(values))
        sign = 1 if low > 0 else -1 if high < 0 else 0
        row: dict[str, Any] = {"difference": mean, "ci_low": low, "ci_high": high, "sign": sign}
        row["verdict"] = "undecided" if sign else "no_effect"
        row |= dict.fromkeys(("parameter", "unit", "meaning", "side", "other_parameters"), "")
        row |= dict.fromkeys(("turning_point", "reversed_share", "reversed_difference"))
        if screening is not None:
            all_trends = _iter_trends(screening.correlations[index], candidates, read_draws, runs)
            trends = [trend for trend in all_trends if trend.parameter["path"] not in changed]
            has_margin = screening.lowest[index] > 0 or screening.highest[index] < 0
            row |= _assess_sign(values, sign, trends, has_margin=has_margin)
        rows.append({**row, "candidates": len(candidates), "worlds": runs})
    return rows


def _screen_parameters(effects: Array, candidates: Sequence[Row], read_draws: DrawReader) -> _Screening:
    """Measure the trend of every effect in every parameter, and bound it in the lowest and highest fifth of runs."""
    runs = effects.shape[1]
    size = runs // END_GROUPS
    correlations = []
    lowest = np.full(len(effects), np.inf)
    highest = -lowest
    for draws in iter_draw_chunks(candidates, read_draws, runs):
        correlations.append(correlate_with_parameter_ranks(effects, draws))
        order, _ = order_rows(draws)
        for end in (order[:, :size], order[:, -size:]):
            # All bounds must agree for a sign to hold, so they need no correction for their number.
            _, low, high = mean_with_confidence_interval(effects[:, end], 1 - 2 * _TEST_LEVEL)
            lowest = np.minimum(lowest, low.min(axis=1))
            highest = np.maximum(highest, high.max(axis=1))
    return _Screening(np.concatenate(correlations, axis=1), lowest, highest)


class _Trend(NamedTuple):
    """A parameter with a significant trend in an effect, and its value in each run."""

    parameter: Row
    is_rising: bool
    draws: Array

    def select_tail(self, values: Array, sign: int) -> _Tail:
        """Return the end of the parameter at which an effect that usually has some sign is weakest."""
        is_low_end = self.is_rising == (sign > 0)
        order = np.argsort(self.draws if is_low_end else -self.draws, kind="stable")
        return _Tail(self.parameter, "below" if is_low_end else "above", self.draws[order], sign * values[order])


def _iter_trends(correlations: Array, candidates: Sequence[Row], read_draws: DrawReader, runs: int) -> Iterator[_Trend]:
    """Yield the parameters with a significant trend in an effect."""
    for index in np.flatnonzero(assess_trends(correlations, runs).significant).tolist():
        (draws,) = read_draws([candidates[index]])
        yield _Trend(candidates[index], bool(correlations[index] > 0), draws)


def _assess_sign(values: Array, sign: int, trends: Sequence[_Trend], *, has_margin: bool) -> dict[str, Any]:
    """Return the columns that the trends in one effect determine.

    Args:
        values: The effect in each run.
        sign: The sign of its mean, or 0 if that is not significant.
        trends: The parameters with a significant trend.
        has_margin: Whether the sign is significant at both ends of every parameter.
    """
    error_rate = _TEST_LEVEL / max(len(trends), 1)
    usual_sign = sign or (1 if values.mean() >= 0 else -1)
    tails = [trend.select_tail(values, usual_sign) for trend in trends]
    reversed_tails = [tail for tail in tails if tail.is_reversed(error_rate)]
    if not sign:
        # Opposite effects may cancel out, but then both must be shown.
        other_ends = [trend.select_tail(values, -usual_sign) for trend in trends]
        confirmed = [tail.parameter for tail in other_ends if tail.is_reversed(error_rate)]
        reversed_tails = [tail for tail in reversed_tails if tail.parameter in confirmed]

    if reversed_tails:
        tail, *others = sorted(reversed_tails, key=lambda tail: float(tail.effects[: tail.reversed_runs].sum()))
        count = tail.reversed_runs
        return {
            **_describe_tail(tail),
            "verdict": "reverses",
            "sign": usual_sign,
            "other_parameters": " ".join(other.parameter["path"] for other in others),
            "turning_point": tail.turning_point,
            "reversed_share": count / len(values),
            "reversed_difference": usual_sign * float(tail.effects[:count].mean()),
        }
    if not sign:
        return {}
    doubtful = [tail for tail in tails if _is_doubtful(tail)]
    if doubtful:
        return _describe_tail(min(doubtful, key=lambda tail: tail.lowest_mean))
    return {"verdict": "holds"} if has_margin else {}


def _is_doubtful(tail: _Tail) -> bool:
    """Return whether the runs at the weak end of a trend fail to confirm the usual sign."""
    _, low, _ = mean_with_confidence_interval(tail.effects[: len(tail.effects) // END_GROUPS], 1 - 2 * _TEST_LEVEL)
    return bool(low <= 0 or tail.lowest_mean <= 0)


def _describe_tail(tail: _Tail) -> dict[str, str]:
    parameter = tail.parameter
    return {
        "parameter": parameter["path"],
        "unit": parameter["unit"],
        "meaning": parameter["meaning"],
        "side": tail.side,
    }
