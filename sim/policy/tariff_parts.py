"""Divide a country's exports to the hub into parts that each pay one tariff throughout.

Lost exports are not linear in the tariff, so a mean over goods or over a step would misstate them. A part is therefore
one sector, or all other goods, during one period of a step. Part 0 lies outside this division: it pools the sectors
that the scenario cannot foresee, such as those of custom policies.
"""

from __future__ import annotations

import math
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

Floats = NDArray[np.float64]

MAX_PERIODS = 24
"""The most periods in a step. Beyond that, neighbouring ones are joined and pay their mean tariff."""

ROUNDING = 1e-9
"""The share of a step below which an overlap is only the rounding error of steps such as a third of a year."""

_ALWAYS = (-math.inf, math.inf)


class TariffScope(NamedTuple):
    """The countries and the share of their goods on which a tariff falls, and the dates at which it can change."""

    countries: Sequence[str]
    coverage: float
    dates: Sequence[float]


@dataclass(frozen=True, eq=False)
class TariffParts:
    """The parts into which a scenario's tariffs divide the exports of each country.

    Attributes:
        coverages: The coverage of each sector, by country.
        dates: The dates within steps at which a tariff can change, in ascending order, by country.
        periods: The most periods that any country has in one step.
        goods: The most sectors that any country has, plus one for all other goods, which come last.
    """

    coverages: Mapping[str, Sequence[float]] = field(default_factory=dict)
    dates: Mapping[str, Floats] = field(default_factory=dict)
    periods: int = 1
    goods: int = 1

    def __len__(self) -> int:
        return 1 + self.periods * self.goods

    def divides(self, code: str) -> bool:
        """Return whether a country has a sector, or a date within a step."""
        return code in self.coverages or code in self.dates

    def compute_shares(
        self, starts: Floats, step: float, code: str, span: tuple[float, float] = _ALWAYS, coverage: float = 1.0
    ) -> Floats:
        """Return the share of each step's exports that lies in a part and pays a tariff; shape (steps, parts).

        By default, the tariff falls on all goods at all times, so the result is the size of each part.
        """
        periods = self._cover_periods(starts, step, code, span)
        shares = np.zeros((len(starts), len(self)))
        sectors = self.coverages.get(code, ())
        goods = np.zeros(self.goods)
        if coverage == 1:
            goods[: len(sectors)] = sectors
            goods[-1] = 1 - sum(sectors)  # negative if the sectors overlap, so that their losses still add up
        elif _identify_sector(coverage) in sectors:
            goods[sectors.index(_identify_sector(coverage))] = coverage
        else:
            shares[:, 0] = coverage * periods.sum(axis=1)
        shares[:, 1:] = (periods[:, :, None] * goods).reshape(len(shares), -1)
        return shares

    def _cover_periods(self, starts: Floats, step: float, code: str, span: tuple[float, float]) -> Floats:
        """Return the share of each step that lies in each of its periods and in a span; shape (steps, periods)."""
        dates = np.append(self.dates.get(code, ()), np.full(self.periods, np.inf))
        next_dates = dates[np.searchsorted(dates, starts)[:, None] + np.arange(self.periods - 1)]
        ends = starts + step
        edges = np.column_stack([starts, np.minimum(next_dates, ends[:, None]), ends])
        lengths: Floats = np.diff(edges.clip(*span)) / step
        return np.where(lengths < ROUNDING, 0, lengths)


def _identify_sector(coverage: float) -> float:
    """Return what the tariffs on one sector have in common, whether their coverage is written as 7.3% or as 0.073."""
    return round(coverage, 12)


def divide_exports(scopes: Iterable[TariffScope], starts: Floats, step: float) -> TariffParts:
    """Return the parts that some tariffs need, given the start of each step and its length."""
    sectors: dict[str, set[float]] = defaultdict(set)
    dates_by_step: dict[tuple[str, int], set[float]] = defaultdict(set)
    for countries, coverage, dates in scopes:
        if coverage != 1:
            for code in countries:
                sectors[code].add(_identify_sector(coverage))
        for date in dates:
            position = float(date - starts[0]) / step
            if 0 < position < len(starts) and abs(position - round(position)) > ROUNDING:
                for code in countries:
                    dates_by_step[code, int(position)].add(date)

    periods = 1
    kept_dates: dict[str, list[float]] = defaultdict(list)
    for (code, _), within_step in sorted(dates_by_step.items()):
        kept = sorted(within_step)[:: math.ceil(len(within_step) / (MAX_PERIODS - 1))]
        kept_dates[code] += kept
        periods = max(periods, len(kept) + 1)
    coverages = {code: sorted(own) for code, own in sectors.items()}
    arrays = {code: np.array(own) for code, own in kept_dates.items()}
    return TariffParts(coverages, arrays, periods, goods=1 + max(map(len, sectors.values()), default=0))
