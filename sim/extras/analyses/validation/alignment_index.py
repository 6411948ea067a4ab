"""Compare simulated changes of alignment with the observed index in `seeds/history/alignment.yaml`.

The runs are given the events of the period, averaged over three years like the index, and scored by the CRPS.
The index has measurement error and passing swings that the model lacks. They are added to the runs as normal noise when
these are scored, with the size of the index's changes over up to five years in 1990-2014. The simple rules take their
spread from the same years. The size of movement counts only the part of the mean square change that grows with time.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from statistics import NormalDist
from typing import NamedTuple

import numpy as np

from sim.common.schema.outcomes.builtin import ALIGNMENT
from sim.common.utils.formatting import format_percent
from sim.evidence.history_records import AlignmentHistory
from sim.evidence.loader import Evidence
from sim.extras.analyses.validation.hindcast import load_historical_scenario
from sim.extras.analyses.validation.scoring import (
    BOOTSTRAP_SEED,
    ValidationTestStatistic,
    bootstrap_lead_over_benchmark,
    classify_change_vs_expected_range,
    compare_loss_with_benchmarks,
)
from sim.model.numerics import Floats
from sim.studies.simulation.factory import ModelFactory
from sim.studies.simulation.measurement import OutcomeToMeasure, simulate_and_measure_outcomes

CHANGE_TEST = "change in alignment"
MOVEMENT_TEST = "size of lasting movement"

LAST_TRAINING_YEAR = 2014
"""The noise and the simple rules are fitted to the index up to this year."""

PAST_YEARS = 10
"""The simple rules use this many years of a country's index, up to the first year of the forecast."""

AVERAGED_YEARS = 3
"""Most components of the index cover this many years, so the model's path is averaged over as many."""

PASSING_YEARS = 5
"""The longest window of a component. Changes over more years than this contain the full passing noise."""

MOVEMENT_YEARS = 10
LONGEST_LAG = 25

MIN_SAMPLES = 1000
"""Fewer runs are repeated with different noise, so that the number of runs does not bias the score."""


class Period(NamedTuple):
    """The first and last year of a forecast. The first is that of an edition."""

    origin: int
    end: int

    @property
    def label(self) -> str:
        """The years as a range, such as `2015-24`."""
        return f"{self.origin}-{self.end % 100:02}"


PERIODS = (Period(2000, LAST_TRAINING_YEAR), Period(2015, 2024))


@dataclass(frozen=True)
class ObservedIndex:
    """The observed alignment index of the countries that have a value in every year.

    Attributes:
        years: The consecutive years.
        countries: The country codes.
        values: The index, shape (years, countries).
    """

    years: tuple[int, ...]
    countries: tuple[str, ...]
    values: Floats

    @classmethod
    def from_history(cls, history: AlignmentHistory) -> ObservedIndex:
        """Convert the index of a history. It is empty if the history has none."""
        if history.alignment is None:
            return cls((), (), np.empty((0, 0)))
        rows = {code: row for code, row in history.alignment.counts.items() if None not in row}
        return cls(history.alignment.years, tuple(rows), np.array(list(rows.values()), float).T)

    def select(self, first_year: int, last_year: int, countries: Sequence[str]) -> Floats:
        """Return the index in some years and countries, shape (years, countries)."""
        rows = slice(self.years.index(first_year), self.years.index(last_year) + 1)
        return self.values[rows, [self.countries.index(code) for code in countries]]

    def list_scored_countries(self, evidence: Evidence, period: Period) -> list[str]:
        """Return the countries that can be scored in a period; none if the edition or some years are missing."""
        first_needed = PERIODS[0].origin - PAST_YEARS + 1
        if period.origin not in evidence.editions or not {first_needed, period.end} <= set(self.years):
            return []
        return [code for code in evidence.for_edition(period.origin).countries if code in self.countries]


def describe_untested_periods(history: AlignmentHistory) -> list[str]:
    """Return a warning if the evidence has no index for a period, as in a copy from an older version."""
    index = ObservedIndex.from_history(history)
    labels = [period.label for period in PERIODS if not index.list_scored_countries(history.evidence, period)]
    if not labels:
        return []
    return [f"alignment in {' and '.join(labels)} is not tested: it needs history/alignment.yaml and the editions"]


def score_alignment_against_index(
    history: AlignmentHistory, worlds: int, seed: int
) -> Iterator[ValidationTestStatistic]:
    """Score the change of alignment in each period, and the size of movement in the runs of the first."""
    index = ObservedIndex.from_history(history)
    for period in PERIODS:
        if countries := index.list_scored_countries(history.evidence, period):
            changes = simulate_changes(history.evidence, period, countries, worlds, seed)
            yield score_changes(index, period, countries, changes)
            if period == PERIODS[0]:
                yield score_movement(index, countries, changes)


def simulate_changes(evidence: Evidence, period: Period, countries: Sequence[str], worlds: int, seed: int) -> Floats:
    """Return the change of alignment by each year after the origin, shape (years, countries, worlds)."""
    scenario = load_historical_scenario(evidence, period.origin, events=True, end=period.end)
    factory = ModelFactory(scenario.evidence, (scenario.model_copy(update={"seed": seed}),))
    outcomes = [
        [OutcomeToMeasure(ALIGNMENT.by(year).name, (code,)) for code in countries]
        for year in range(period.origin, period.end + 1)
    ]
    values, _ = simulate_and_measure_outcomes(factory, [{item for row in outcomes for item in row}], range(worlds), 1)
    paths = np.array([[values[0, outcome] for outcome in row] for row in outcomes])
    return np.asarray(paths[1:] - paths[0])


# --- Changes since the first year ---------------------------------------------------------------------------------
def score_changes(
    index: ObservedIndex, period: Period, countries: Sequence[str], changes: Floats
) -> ValidationTestStatistic:
    """Compare the model's distribution of changes with those of the simple rules, by their CRPS.

    Args:
        index: The observed index.
        period: The years of the forecast.
        countries: The countries that are scored.
        changes: The result of `simulate_changes`.
    """
    path = index.select(period.origin, period.end, countries)
    observed = path[1:] - path[0]
    lags = np.arange(1, len(observed) + 1)
    training = index.select(index.years[0], LAST_TRAINING_YEAR, index.countries)
    spread = np.array([np.sqrt(np.mean((training[lag:] - training[:-lag]) ** 2)) for lag in lags])

    # A simple rule takes its whole spread from the training years. The model has its own lasting change, so its noise
    # stops growing after the first years.
    smoothed = average_recent_years(changes)
    repeated = np.tile(smoothed, -(-MIN_SAMPLES // changes.shape[-1]))
    noise = _build_standard_noise(repeated.shape[-1])
    samples = repeated + np.minimum(spread, spread[PASSING_YEARS - 1])[:, None, None] * noise
    past = index.select(period.origin - PAST_YEARS + 1, period.origin, countries)
    rival_losses = {
        name: crps(forecast[..., None] + spread[:, None, None] * noise, observed).mean(axis=0)
        for name, forecast in forecast_with_simple_rules(past, training, len(observed)).items()
    }

    is_in_sample = period.end <= LAST_TRAINING_YEAR
    note = (
        f"{period.label}, {len(countries)} countries, given the events of the period; the 90% ranges of the runs hold "
        f"{format_percent(_share_within_range(smoothed, observed))} of the observed index, and "
        f"{format_percent(_share_within_range(samples, observed))} with the passing noise that is added for scoring; "
        f"the mean absolute error is {np.abs(smoothed.mean(axis=-1) - observed).mean():.3f}, "
        f"and {np.abs(observed).mean():.3f} for no change"
    )
    if is_in_sample:
        note += "; in sample, because the noise, the simple rules and the range of `appetite` were set on these years"
    return compare_loss_with_benchmarks(
        CHANGE_TEST,
        f"alignment, {period.label}" + (", in sample" if is_in_sample else ""),
        "CRPS",
        crps(samples, observed).mean(axis=0),
        rival_losses,
        np.array(countries),
        note,
    )


def average_recent_years(changes: Floats) -> Floats:
    """Average each year's change with those of the years before it, like the index. Earlier changes are zero."""
    padded = np.concatenate([np.zeros((AVERAGED_YEARS - 1, *changes.shape[1:])), changes])
    shifted = [padded[start : start + len(changes)] for start in range(AVERAGED_YEARS)]
    return np.asarray(np.mean(shifted, axis=0))


def forecast_with_simple_rules(past: Floats, training: Floats, years: int) -> dict[str, Floats]:
    """Return each simple rule's change since the origin, shape (years, countries).

    Args:
        past: The index in the years up to the origin, shape (past years, countries).
        training: The index in the training years, to which the rate of reversion is fitted.
        years: The length of the forecast.
    """
    lags = np.arange(1, years + 1)
    starts = np.arange(PAST_YEARS // 2 - 1, len(training))  # a mean needs at least half of its years
    means = np.array([training[max(start - PAST_YEARS + 1, 0) : start + 1].mean(axis=0) for start in starts])
    gaps = training[starts] - means
    rates = []
    for lag in lags:
        changes = training[starts[:-lag] + lag] - training[starts[:-lag]]
        rates.append(np.linalg.lstsq(gaps[:-lag].reshape(-1, 1), changes.ravel(), rcond=None)[0][0])
    return {
        "no change": np.zeros((years, past.shape[1])),
        "linear trend": np.outer(lags, np.polyfit(np.arange(len(past)), past, 1)[0]),
        "reversion to the mean": np.outer(rates, past[-1] - past.mean(axis=0)),
    }


def crps(samples: Floats, observed: Floats) -> Floats:
    """Return the continuous ranked probability score of samples on the last axis. Lower is better.

    It is the mean distance from the observation, minus half the mean distance between two samples.
    """
    count = samples.shape[-1]
    half_distance = np.sort(samples, axis=-1) @ (2 * np.arange(count) - count + 1) / count**2
    return np.asarray(np.abs(samples - observed[..., None]).mean(axis=-1) - half_distance)


def _build_standard_noise(count: int) -> Floats:
    """Return evenly spaced quantiles of the standard normal distribution in random order."""
    quantiles = np.array([NormalDist().inv_cdf((rank + 0.5) / count) for rank in range(count)])
    return np.random.default_rng(BOOTSTRAP_SEED).permutation(quantiles)


def _share_within_range(samples: Floats, observed: Floats) -> float:
    low, high = np.quantile(samples, (0.05, 0.95), axis=-1)
    return float(np.mean((low <= observed) & (observed <= high)))


# --- The size of movement -----------------------------------------------------------------------------------------
def estimate_lasting_variance(values: Floats) -> Floats:
    """Return the yearly variance of each country's lasting change, from an index of shape (years, countries).

    Once the components' windows no longer overlap, the mean square change is a constant, which is passing noise, plus
    a term in proportion to the number of years, which is lasting change.
    """
    lags = np.arange(PASSING_YEARS, min(LONGEST_LAG + 1, len(values)))
    mean_squares = np.array([np.mean((values[lag:] - values[:-lag]) ** 2, axis=0) for lag in lags])
    return np.asarray(np.polyfit(lags, mean_squares, 1)[0])


def score_movement(index: ObservedIndex, countries: Sequence[str], changes: Floats) -> ValidationTestStatistic:
    """Check whether alignment moves as far in the model as the lasting part of the index does."""
    variances = MOVEMENT_YEARS * estimate_lasting_variance(index.select(index.years[0], index.years[-1], countries))
    observed, low, high = bootstrap_lead_over_benchmark(
        np.array(countries), lambda items: float(np.sqrt(max(variances[items].mean(), 0)))
    )
    model = float(np.sqrt(np.mean(changes[MOVEMENT_YEARS - 1] ** 2)))
    return ValidationTestStatistic(
        MOVEMENT_TEST,
        f"lasting movement in {MOVEMENT_YEARS} years",
        "",
        model,
        classify_change_vs_expected_range(model, low, high),
        observed=observed,
        expected_low=low,
        expected_high=high,
        note=(
            f"root mean square change of alignment in {len(countries)} countries, in the runs from "
            f"{PERIODS[0].origin} and in the lasting part of the index in {index.years[0]}-{index.years[-1]}, with its "
            "90% interval; no simple rule competes, so it is not counted among the tests"
        ),
    )
