"""Choose the effects that lead a grid. Each is that of one point in one scenario, never an average."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

import numpy as np
from numpy.typing import NDArray

from sim.common.schema.outcomes.builtin import ALIGNMENT
from sim.common.schema.outcomes.lists import SECURITY_OUTCOMES, names_of
from sim.common.utils.statistics import CONFIDENCE_LEVEL, bonferroni_confidence_level, student_t_quantile
from sim.output.compare.answer.moves import MIN_RELIABLE_RUNS, is_large_enough
from sim.output.compare.answer.rows import rounds_to_zero
from sim.output.sweep.summary_parts import BASELINE, SweepEffect, SweepFactor, SweepRow
from sim.studies.analysis.results import StudyResults
from sim.studies.sweeps.design import Floats
from sim.studies.sweeps.overview import BASELINE_TABLE, SCENARIO_NUMBER

_MIN_SECURITY_SHARE = 0.02
"""A smaller relative effect on these is less of a finding than that no country moves."""

_SIMILAR_SHARE = 0.8
"""An earlier scenario is named if its effect is at least this share of the largest, so that noise does not choose."""

_TIE = 1e-9


class EffectFinder:
    """Searches a grid for clear effects. Without a baseline, they are measured from a dimension's first value.

    Attributes:
        axes: The positions of the factors that are dimensions.
    """

    def __init__(self, results: StudyResults, factors: Sequence[SweepFactor]) -> None:
        self._results = results
        self.axes = [position for position, factor in enumerate(factors) if factor.number != SCENARIO_NUMBER]
        self._references = [BASELINE] if BASELINE_TABLE in results.tables else self.axes
        shape = tuple(map(len, factors))
        levels = np.indices(shape)
        self._scenario_of_cell = levels[-1] if len(self.axes) < len(factors) else np.zeros(shape)
        self._is_inner = np.zeros(shape, bool)
        for axis in self.axes:
            if factors[axis].values:
                self._is_inner |= ~np.isin(levels[axis], (0, shape[axis] - 1))

    def find_largest(self, countries: Sequence[SweepRow], outcomes: Sequence[SweepRow]) -> SweepEffect | None:
        """Return the largest clear effect on a country, or else one on security."""
        if effect := self.find(self.select_named(countries)) or self.find(countries):
            return effect
        for key in names_of(SECURITY_OUTCOMES):
            effect = self.find([row for row in outcomes if row.selected.key == key])
            if effect and effect.size >= _MIN_SECURITY_SHARE * effect.change.before:
                return effect
        return None

    def locate(self, row: SweepRow, scenario: int | None = None, others: Iterable[SweepRow] = ()) -> SweepEffect | None:
        """Return the effect on a row that `explain` splits: its largest clear one, or else the largest at an end.

        Of equal ends, it takes the last at which any of the `others` differs, so not one that repeats the baseline.
        """
        if scenario is None:
            is_allowed, effect = self._mask_varied_scenarios(row), self.find([row])
        else:
            is_allowed = self._scenario_of_cell == scenario
            effect = self._find_largest([row], self._references, is_allowed)
        if effect:
            return effect
        reference = self._references[0]
        sizes = np.nan_to_num(np.abs(row.changes[reference, 0]), nan=-1)
        sizes[self._is_inner | ~is_allowed] = -np.inf
        is_largest = sizes == sizes.max()
        differs = is_largest & np.any([np.abs(other.changes[reference, 0]) > 0 for other in others], axis=0)
        cell = tuple(np.argwhere(differs if differs.any() else is_largest)[-1].tolist())
        change = row.find_change(reference, cell)
        return SweepEffect(row, cell, reference, change) if change else None

    def _mask_varied_scenarios(self, row: SweepRow) -> NDArray[np.bool_]:
        """Mark the cells in which the sweep can affect a row. A pact's chance needs a scenario with a pact."""
        names = row.selected.list_scenarios(self._results)
        varied = list(filter(self._results.manifest.is_varied, names)) or names
        return np.isin(self._scenario_of_cell, [self._results.scenarios.index(name) for name in varied])

    def select_named(self, countries: Sequence[SweepRow]) -> list[SweepRow]:
        """Return the rows of the countries that the user named or varied."""
        return [row for row in countries if row.selected.scope in self._results.manifest.options["countries"]]

    def find(self, rows: Sequence[SweepRow]) -> SweepEffect | None:
        """Return the largest clear effect on some rows."""
        masks = [self._scenario_of_cell == index for index in range(len(self._results.scenarios))]
        found = [self._find_largest(rows, self._references, mask) for mask in masks]
        effects = list(filter(None, found))
        largest = max((effect.size for effect in effects), default=0.0)
        return next((effect for effect in effects if effect.size >= _SIMILAR_SHARE * largest), None)

    def find_between_scenarios(self, rows: Sequence[SweepRow]) -> SweepEffect | None:
        """Return the largest clear difference from the first scenario."""
        return self._find_largest(rows, [len(self.axes)], self._scenario_of_cell > 0)

    def _find_largest(
        self, rows: Sequence[SweepRow], references: Sequence[int], mask: NDArray[np.bool_]
    ) -> SweepEffect | None:
        """Return the largest clear effect in some cells."""
        if self._results.manifest.replicates < MIN_RELIABLE_RUNS:
            return None
        best, best_score = None, 0.0
        for row in rows:
            for reference in references:
                scores = self._score_cells(row.changes[reference], len(references)) * mask
                position = np.unravel_index(scores.argmax(), scores.shape)
                cell = tuple(map(int, position))
                change = row.find_change(reference, cell)
                if change and scores[cell] > best_score and self._is_worth_stating(row, change.difference):
                    best, best_score = SweepEffect(row, cell, reference, change), scores[cell]
        return best

    def _score_cells(self, changes: Floats, n_references: int) -> Floats:
        """Return the size of each clear effect. A point within a range must beat the ends by more than its margin."""
        differences, lows, highs = changes
        # Some of many intervals exclude zero by chance, so widen them by their number.
        n_searches = n_references / len(self._results.scenarios)
        n_cells = self._is_inner.size
        n_ends = n_cells - int(self._is_inner.sum())
        widening = np.where(self._is_inner, self._widen(n_cells * n_searches), self._widen(n_ends * n_searches))
        margins = (highs - lows) / 2 * widening
        sizes = np.abs(differences)
        penalties = self._is_inner * (margins + _TIE)
        scores: Floats = np.where(sizes > margins, sizes - penalties, 0.0)
        return scores

    def _widen(self, n_intervals: float) -> float:
        """Return the factor by which several intervals must be widened to hold together."""
        degrees = self._results.manifest.replicates - 1
        joint = student_t_quantile((1 + bonferroni_confidence_level(round(n_intervals))) / 2, degrees)
        return joint / student_t_quantile((1 + CONFIDENCE_LEVEL) / 2, degrees)

    def _is_worth_stating(self, row: SweepRow, difference: float) -> bool:
        outcome = row.selected.outcome
        if self._results.get_builtin_name(outcome.name) == ALIGNMENT.name:
            return is_large_enough(difference)
        return not rounds_to_zero(outcome, difference)
