"""Rank the effects of a sweep's dimensions."""

from __future__ import annotations

import math
from collections.abc import Sequence
from dataclasses import dataclass

from sim.common.schema.outcomes import ALL, Outcome
from sim.common.utils.formatting import (
    IDENTICAL,
    MAX_EXTRA_DECIMALS,
    format_interval,
    format_outcome_difference,
    format_outcome_value_pair,
)
from sim.common.utils.messages import format_points
from sim.output.compare.answer.parts import UNCLEAR_MARK
from sim.output.shared.phrases import is_identical_row
from sim.output.sweep.labels import relabel_outcome
from sim.scenario.wording.setting_labels import label_parameter_with_unit
from sim.studies.analysis.results import Row, StudyResults
from sim.studies.sweeps.results.grid_axes import name_level

MIN_EFFECT_SIZE = 0.02
"""Smallest effect that is reported, in standard deviations of the outcome over worlds."""


@dataclass(frozen=True)
class SweepDimensionEffect:
    """The effect of one dimension on one outcome.

    Attributes:
        outcome: The outcome.
        path: Path of the dimension.
        name: Display name of the dimension.
        row: The row of the `effects` table.
        levels: The names of the levels that it compares, by `from` and `to`.
    """

    outcome: Outcome
    path: str
    name: str
    row: Row
    levels: dict[str, str]

    @property
    def size(self) -> float:
        """The absolute effect, in standard deviations of the outcome over worlds."""
        spread = float(self.row["spread"])
        difference = abs(float(self.row["difference"]))
        return difference / spread if spread > 0 and not math.isnan(difference) else 0.0

    @property
    def is_significant(self) -> bool:
        """Whether the effect is statistically significant and at least `MIN_EFFECT_SIZE`."""
        return bool(self.row["clear"]) and self.size >= MIN_EFFECT_SIZE

    def format_mean(self, end: str) -> str:
        """Format the outcome's mean at one end of the dimension, `from` or `to`."""
        mean_from, mean_to = format_outcome_value_pair(
            self.outcome, float(self.row["mean_from"]), float(self.row["mean_to"])
        )
        return mean_from if end == "from" else mean_to

    def format_difference(self, *, with_unit: bool = True) -> str:
        """Format the effect and its interval, with enough decimals to tell it from zero."""
        if is_identical_row(self.row):
            return IDENTICAL
        outcome = self.outcome
        difference = float(self.row["difference"])
        extra_decimals = 0
        while difference and extra_decimals < MAX_EXTRA_DECIMALS:
            if format_outcome_difference(outcome, difference, extra_decimals) != format_outcome_difference(
                outcome, 0.0, extra_decimals
            ):
                break
            extra_decimals += 1
        mark = "" if self.row["clear"] else UNCLEAR_MARK
        text = format_outcome_difference(outcome, difference, extra_decimals) + mark
        interval = format_interval(outcome, float(self.row["ci_low"]), float(self.row["ci_high"]), extra_decimals)
        return f"{format_points(text) if with_unit and outcome.display == 'percent' else text} ({interval})"


def rank_effect_rows(results: StudyResults, rows: Sequence[Row]) -> list[SweepDimensionEffect]:
    """Convert rows of the `effects` table to effects, significant ones first and then by decreasing size."""
    dimensions = {row["number"]: row for row in results.rows("dimensions")}
    labels = {number: label_parameter_with_unit(results.manifest, row) for number, row in dimensions.items()}
    effects = []
    for row in rows:
        path = str(dimensions[row["number"]]["path"])
        outcome = relabel_outcome(results.manifest, results.outcomes[row["outcome"]])
        levels = {end: name_level(results, dimensions[row["number"]], str(row[end])) for end in ("from", "to")}
        effects.append(SweepDimensionEffect(outcome, path, labels[row["number"]], row, levels))
    return sorted(effects, key=lambda effect: (not effect.is_significant, -effect.size))


def rank_sweep_effects(results: StudyResults) -> dict[tuple[str, str], list[SweepDimensionEffect]]:
    """Return the ranked regional effects to show, without those that a scripted conquest leaves without meaning."""
    return {
        (scenario, name): effects
        for (scenario, name), effects in _rank_all_effects(results).items()
        if results.has_meaning(name, scenario)
    }


def _rank_all_effects(results: StudyResults) -> dict[tuple[str, str], list[SweepDimensionEffect]]:
    """Return the regional effects by scenario and outcome, significant ones first and then by decreasing size."""
    effects: dict[tuple[str, str], list[SweepDimensionEffect]] = {}
    for effect in rank_effect_rows(results, [row for row in results.rows("effects") if row["scope"] == ALL]):
        effects.setdefault((effect.row["scenario"], effect.row["outcome"]), []).append(effect)
    keys = sorted(effects, key=lambda key: (results.scenarios.index(key[0]), results.outcomes.sort_key(key[1])))
    return {key: effects[key] for key in keys}


def sweep_effects_to_json(results: StudyResults) -> list[dict[str, object]]:
    """Return the ranked effects as JSON records, each with the path of its dimension instead of the number."""
    records: list[dict[str, object]] = []
    for effects in _rank_all_effects(results).values():
        for effect in effects:
            columns = {name: value for name, value in effect.row.items() if name != "number"}
            records.append({"path": effect.path, **columns})
    return records
