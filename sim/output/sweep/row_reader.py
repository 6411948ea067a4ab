"""Arrange the stored values of a grid by its factors."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING, Any

import numpy as np
from numpy.typing import NDArray

from sim.common.schema.outcomes.builtin import HUB_UTILITY
from sim.common.schema.outcomes.wording import Wording
from sim.output.compare.answer.parts import Change
from sim.output.compare.answer.shown_outcomes import show_change
from sim.output.sweep.outcomes import SweptOutcome
from sim.output.sweep.summary_parts import BASELINE, Cell, SweepFactor, SweepRow
from sim.studies.analysis.omissions import describe_omission
from sim.studies.analysis.results import Row, StudyResults
from sim.studies.sweeps.overview import BASELINE_TABLE, CHANGES_TABLE, COUNTRIES_TABLE, SCENARIO_NUMBER
from sim.studies.sweeps.results.grid_axes import SweepGridAxis, read_sweep_grid
from sim.studies.sweeps.results.unswept import find_unswept_value

if TYPE_CHECKING:
    import pandas as pd

_STATISTICS = ["difference", "ci_low", "ci_high"]


def _build_dimension_factor(results: StudyResults, number: int, axis: SweepGridAxis) -> SweepFactor:
    usual = find_unswept_value(results, results.rows("dimensions")[number - 1]) if axis.values else None
    unreached = [index for index, name in enumerate(results.scenarios) if not results.manifest.is_varied(name, number)]
    factor = SweepFactor(number, axis.title, axis.labels, axis.values, axis.span, usual, unreached)
    if axis.values and axis.is_percentage:
        return replace(factor, title=axis.bare_title, labels=[f"{label}%" for label in axis.labels])
    return factor


def _build_scenario_factor(results: StudyResults) -> SweepFactor:
    first, *others = map(results.manifest.title, results.scenarios)
    labels = [results.scenario_title(scenario) for scenario in results.scenarios]  # short, for a legend
    span = f"{others[0] if len(others) == 1 else 'Another scenario'} instead of {first}"
    return SweepFactor(SCENARIO_NUMBER, "Scenario", labels, (), span)


class SweepRowReader:
    """Arranges the stored values of an outcome by cell.

    Attributes:
        results: The sweep.
        grid: Its dimensions.
        factors: The dimensions that have several values, and the scenario if there are several or nothing else varies.
    """

    def __init__(self, results: StudyResults) -> None:
        grid = read_sweep_grid(results)
        assert grid is not None
        self.results = results
        self.grid = grid
        self._axes = {number: axis for number, axis in enumerate(grid.axes, start=1) if len(axis) > 1}
        factors = [_build_dimension_factor(results, number, axis) for number, axis in self._axes.items()]
        if len(results.scenarios) > 1 or not factors:
            factors.append(_build_scenario_factor(results))
        self.factors = tuple(factors)

    def get_scenario(self, cell: Cell) -> str:
        """Return the name of a cell's scenario."""
        scenarios = self.results.scenarios
        return scenarios[cell[-1] if len(scenarios) > 1 else 0]

    def list_values(self, cell: Cell) -> list[tuple[Row, float | str]]:
        """Return each row of the table `dimensions` with its value in a cell, even if it has only one."""
        levels = dict(zip(self._axes, cell, strict=False))
        values: list[tuple[Row, float | str]] = []
        for dimension, axis in zip(self.results.rows("dimensions"), self.grid.axes, strict=True):
            values.append((dimension, (axis.values or axis.keys)[levels.get(dimension["number"], 0)]))
        return values

    def describe_change(self, cell: Cell, change: Change) -> dict[str, Any]:
        """Return a change in a cell with the keys of `--json`."""
        return {
            "scenario": self.get_scenario(cell),
            "point": {dimension["path"]: value for dimension, value in self.list_values(cell)},
            "level_a": change.before,
            "level_b": change.after,
            "difference": change.difference,
            "ci_low": change.low,
            "ci_high": change.high,
        }

    def read(self, selected: SweptOutcome, label: str) -> SweepRow:
        """Return the row of an outcome."""
        rows: dict[tuple[str, ...], SweepRow] = self.results.sweep_rows
        key = (selected.outcome.name, selected.scope, *selected.members)
        if key not in rows:
            rows[key] = self._arrange(selected, label)
        return replace(rows[key], selected=selected, label=label)

    def _arrange(self, selected: SweptOutcome, label: str) -> SweepRow:
        shape = tuple(map(len, self.factors))
        summary = selected.select_frame(self.results, "summary")
        means = np.full(shape, np.nan)
        means[self._locate(summary)] = summary["mean"]
        frames = [self._select_changes(selected, factor) for factor in self.factors]
        frames.append(selected.select_frame(self.results, BASELINE_TABLE))
        if summary.empty and len(own := selected.select_frame(self.results, COUNTRIES_TABLE)):
            frames[BASELINE] = own
            means[self._locate(own)] = own["baseline"] + own["difference"]
        if not self.results.is_modelled(selected):
            means[...] = np.nan
            frames = [frame[:0] for frame in frames]
        void = [name for name in self.results.scenarios if selected.is_void(self.results, name)]
        changes = np.full((len(frames), len(_STATISTICS), *shape), np.nan)
        for position, frame in enumerate(frames):
            rows = frame[~frame["scenario"].isin(void)] if void else frame
            if len(rows):
                changes[position][:, *self._locate(rows)] = rows[_STATISTICS].to_numpy(dtype=np.float64).T
        baselines = None
        if len(frames[BASELINE]):
            baselines = np.full(shape, np.nan)
            baselines[self._locate(frames[BASELINE])] = frames[BASELINE]["baseline"]
        row = SweepRow(selected, label, means, changes, baselines=baselines)
        return replace(row, omission=describe_omission(self.results, selected, is_identical=row.is_identical))

    def read_selected(self, selected: SweptOutcome) -> SweepRow:
        """Return the row of an outcome that a comparison lacks, with enough decimals to show how it varies."""
        if selected.key == HUB_UTILITY.name:
            return replace(self.read_gain_of_hub().relate_to_baseline(as_index=False), is_additional=True)
        row = self.read(selected, selected.label_with_unit)
        decimals = selected.outcome.decimals + selected.choose_extra_decimals(row.means.ravel().tolist())
        finer = replace(selected, outcome=replace(selected.outcome, decimals=decimals))
        return replace(row, selected=finer, is_additional=True)

    def read_gain_of_hub(self) -> SweepRow:
        """Return the hub's utility under the name of its gain. Its level has no meaning, so relate it to a baseline."""
        outcome = show_change(self.results, SweptOutcome(HUB_UTILITY)).outcome
        wording = Wording(subject="the mean gain of {hub} to {year} (% of GDP a year)")
        gain = SweptOutcome(replace(outcome, wording=wording))
        return self.read(gain, gain.label_with_unit)

    def _select_changes(self, selected: SweptOutcome, factor: SweepFactor) -> pd.DataFrame:
        """Return the paired differences along a factor."""
        rows = selected.select_frame(self.results, CHANGES_TABLE)
        return rows[rows["number"] == factor.number]

    def _locate(self, rows: pd.DataFrame) -> tuple[NDArray[np.int64], ...]:
        """Return each factor's level in the rows of a table with the columns `scenario` and `point`."""
        points = rows["point"].to_numpy(dtype=np.int64)
        levels = [np.asarray(axis.level_indices)[points] for axis in self._axes.values()]
        if self.factors[-1].number == SCENARIO_NUMBER:
            levels.append(np.array([self.results.scenarios.index(name) for name in rows["scenario"]], dtype=np.int64))
        return tuple(levels)
