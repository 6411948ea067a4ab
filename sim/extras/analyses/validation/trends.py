"""Compare simulated changes in defence spending and trade from 2015 to 2024 with published statistics."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass

import numpy as np

from sim.evidence.loader import Evidence
from sim.extras.analyses.validation.hindcast import load_historical_scenario
from sim.extras.analyses.validation.scoring import ValidationTestStatistic, compare_loss_with_benchmarks
from sim.studies.simulation.factory import ModelFactory
from sim.studies.simulation.measurement import OutcomeToMeasure, simulate_and_measure_outcomes

SPENDING_TEST = "change in defence spending"
EXPORT_TEST = "change in exports to China"

FIRST_YEAR = 2015
LAST_YEAR = 2024


@dataclass(frozen=True)
class ObservedTrend:
    """A published series whose change the model is compared with.

    Attributes:
        test: Name of the test.
        target: Entry of `seeds/targets.yaml`, with the first year under `given` and the last under `values`.
        outcome: The model's outcome for the same quantity.
        measure: Label of the row in the scorecard.
        unit: Unit of the error.
        note: The publisher, and what was known when the model's coefficients were set.
    """

    test: str
    target: str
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
        outcome="effort.end",
        measure="defence spending, 2015-24",
        unit="% of GDP",
        note="data from SIPRI; how much spending responds to a threat was set knowing these years",
    ),
    ObservedTrend(
        test=EXPORT_TEST,
        target="export_share_2024",
        outcome="export_share.end",
        measure="China's export share, 2015-24, in sample",
        unit="points",
        note="data from the IMF; in sample, because `trade_trend_sd` was derived from the same data",
    ),
)


def list_countries_observed_in_both_years(evidence: Evidence, trend: ObservedTrend) -> list[str]:
    """Return the countries of the first year's edition that have observations for both years."""
    if trend.target not in evidence.targets or FIRST_YEAR not in evidence.editions:
        return []
    target = evidence.targets[trend.target]
    edition = evidence.for_edition(FIRST_YEAR)
    return [code for code in edition.countries if code in target.given and code in target.values]


def describe_missing_historical_series(evidence: Evidence) -> list[str]:
    """Return a warning for each series that the evidence has no data for, such as a copy from an older version."""
    return [
        f"the {trend.test} is not tested: it needs '{trend.target}' in targets.yaml and the {FIRST_YEAR} edition"
        for trend in TRENDS
        if not list_countries_observed_in_both_years(evidence, trend)
    ]


def score_trends_against_no_change(evidence: Evidence, worlds: int, seed: int) -> Iterator[ValidationTestStatistic]:
    """Compare the model's mean absolute error in each series with that of assuming no change."""
    observed_countries = {
        trend: codes for trend in TRENDS if (codes := list_countries_observed_in_both_years(evidence, trend))
    }
    if not observed_countries:
        return

    outcomes: set[OutcomeToMeasure] = set()
    for trend, countries in observed_countries.items():
        outcomes.update(trend.select_outcome(code, year) for code in countries for year in (FIRST_YEAR, LAST_YEAR))
    scenario = load_historical_scenario(evidence, FIRST_YEAR, events=True)
    factory = ModelFactory(scenario.evidence, (scenario.model_copy(update={"seed": seed}),))
    values, _ = simulate_and_measure_outcomes(factory, [outcomes], range(worlds), 1)

    for trend, countries in observed_countries.items():
        target = evidence.targets[trend.target]
        observed = np.array([target.values[code] - target.given[code] for code in countries])
        first = np.array([values[0, trend.select_outcome(code, FIRST_YEAR)].mean() for code in countries])
        last = np.array([values[0, trend.select_outcome(code, LAST_YEAR)].mean() for code in countries])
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
