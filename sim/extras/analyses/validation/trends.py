"""Compare simulated changes in defence spending and trade with published statistics."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from itertools import groupby

import numpy as np

from sim.common.schema.outcomes.builtin import EFFORT_AT_END, EXPORT_SHARE
from sim.evidence.loader import Evidence
from sim.extras.analyses.validation.hindcast import load_historical_scenario
from sim.extras.analyses.validation.scoring import ValidationTestStatistic, compare_loss_with_benchmarks
from sim.studies.simulation.factory import ModelFactory
from sim.studies.simulation.measurement import OutcomeToMeasure, simulate_and_measure_outcomes

SPENDING_TEST = "change in defence spending"
EXPORT_TEST = "change in exports to China"


@dataclass(frozen=True)
class ObservedTrend:
    """A published series whose change the model is compared with.

    Attributes:
        test: Name of the test.
        target: Entry of `seeds/targets.yaml`, with the first year under `given` and the last under `values`.
        first_year: The year of the edition from which the runs start.
        last_year: The year of the second observation.
        outcome: The model's outcome for the same quantity.
        measure: Label of the row in the scorecard.
        unit: Unit of the error.
        note: The publisher, and what was known when the model's coefficients were set.
    """

    test: str
    target: str
    first_year: int
    last_year: int
    outcome: str
    measure: str
    unit: str
    note: str

    def select_outcome(self, country: str, year: int) -> OutcomeToMeasure:
        """Return the model's outcome for one country and year."""
        return OutcomeToMeasure(f"{self.outcome}@{year}", (country,))


TRENDS = (
    ObservedTrend(
        test=SPENDING_TEST,
        target="defence_spending_2024",
        first_year=2015,
        last_year=2024,
        outcome=EFFORT_AT_END.name,
        measure="defence spending, 2015-24",
        unit="% of GDP",
        note="data from SIPRI; how much spending responds to a threat was set knowing these years",
    ),
    ObservedTrend(
        test=EXPORT_TEST,
        target="export_share_2024",
        first_year=2015,
        last_year=2024,
        outcome=EXPORT_SHARE.name,
        measure="China's export share, 2015-24, in sample",
        unit="points",
        note="data from the IMF; in sample, because `trade_trend_sd` was derived from the same data",
    ),
    ObservedTrend(
        test=SPENDING_TEST,
        target="defence_spending_2014",
        first_year=2000,
        last_year=2014,
        outcome=EFFORT_AT_END.name,
        measure="defence spending, 2000-14, in sample",
        unit="% of GDP",
        note="data from SIPRI; 2000-14 is in sample, because `arming` and `appetite` were lowered on these years",
    ),
)


def list_countries_observed_in_both_years(evidence: Evidence, trend: ObservedTrend) -> list[str]:
    """Return the countries of the first year's edition that have observations for both years."""
    if trend.target not in evidence.targets or trend.first_year not in evidence.editions:
        return []
    target = evidence.targets[trend.target]
    edition = evidence.for_edition(trend.first_year)
    return [code for code in edition.countries if code in target.given and code in target.values]


def describe_missing_historical_series(evidence: Evidence) -> list[str]:
    """Return a warning for each series that the evidence has no data for, such as a copy from an older version."""
    return [
        f"the {trend.test} from {trend.first_year} is not tested: "
        f"it needs '{trend.target}' in targets.yaml and the {trend.first_year} edition"
        for trend in TRENDS
        if not list_countries_observed_in_both_years(evidence, trend)
    ]


def score_trends_against_no_change(evidence: Evidence, worlds: int, seed: int) -> Iterator[ValidationTestStatistic]:
    """Compare the model's mean absolute error in each series with that of assuming no change."""
    for period, trends in groupby(TRENDS, lambda trend: (trend.first_year, trend.last_year)):
        yield from _score_period(evidence, trends, period, worlds, seed)


def _score_period(
    evidence: Evidence, trends: Iterable[ObservedTrend], period: tuple[int, int], worlds: int, seed: int
) -> Iterator[ValidationTestStatistic]:
    """Score the series that have the same first and last year, on the same runs."""
    first_year, last_year = period
    observed_countries = {
        trend: codes for trend in trends if (codes := list_countries_observed_in_both_years(evidence, trend))
    }
    if not observed_countries:
        return

    outcomes: set[OutcomeToMeasure] = set()
    for trend, countries in observed_countries.items():
        outcomes.update(trend.select_outcome(code, year) for code in countries for year in period)
    scenario = load_historical_scenario(evidence, first_year, events=True, end=last_year)
    factory = ModelFactory(scenario.evidence, (scenario.model_copy(update={"seed": seed}),))
    values, _ = simulate_and_measure_outcomes(factory, [outcomes], range(worlds), 1)

    for trend, countries in observed_countries.items():
        target = evidence.targets[trend.target]
        observed = np.array([target.values[code] - target.given[code] for code in countries])
        first = np.array([values[0, trend.select_outcome(code, first_year)].mean() for code in countries])
        last = np.array([values[0, trend.select_outcome(code, last_year)].mean() for code in countries])
        yield compare_loss_with_benchmarks(
            trend.test,
            trend.measure,
            trend.unit,
            np.abs(last - first - observed),
            {"no change": np.abs(observed)},
            np.array(countries),
            f"mean absolute error in {len(countries)} countries, given the events of the period; {trend.note}",
            targets=(trend.target,),
        )
