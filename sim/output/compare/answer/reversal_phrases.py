"""Put the `reversals` and `pact_reversals` tables into short phrases: each conclusion, and what would reverse it.

This module is part of the browser bundle, so it must not import pandas.
"""

from __future__ import annotations

import math
from dataclasses import dataclass

from sim.common.schema.outcomes import ALL
from sim.common.schema.outcomes.wording import Directions
from sim.common.schema.tables import ALL_RUNS, IF_IMPOSED
from sim.common.utils.formatting import attach_unit, format_number, format_unit
from sim.common.utils.messages import Message, translatable
from sim.output.compare.answer.assumptions import name_assumption
from sim.output.shared.phrases import format_country_name, format_posture_as_verb_phrase, get_great_power_names
from sim.studies.analysis.results import OutcomeAndScope, Row, StudyResults

_MAX_EXCEPTIONAL_SHARE = 0.4
"""A reversal in a larger share of runs is no exception, so both sides of the turning point are stated alike."""

_MAX_EXTRA_DECIMALS = 3
"""A threshold near an end of its range needs more decimals to lie inside it."""

_POSTURE_DIRECTIONS = translatable(Directions("{country} {predicate} more often", "{country} {predicate} less often"))
_OTHER_DIRECTIONS = translatable(Directions("{outcome} is higher", "{outcome} is lower"))


@dataclass(frozen=True)
class Conclusion:
    """The direction of one effect, and whether it holds across the sampled assumptions.

    Attributes:
        results: The study.
        row: The effect's row of `reversals` or `pact_reversals`.
    """

    results: StudyResults
    row: Row

    @property
    def verdict(self) -> str:
        """`holds`, `reverses` or `undecided`."""
        return str(self.row["verdict"])

    @property
    def direction(self) -> str:
        """The usual direction of the effect, such as "more crises"."""
        results = self.results
        outcome = results.outcomes[self.row["outcome"]]
        arguments = {**get_great_power_names(results), "outcome": outcome.label}
        if self.row["scope"] == ALL or outcome.name in results.custom_outcomes:
            templates = outcome.wording.directions or _OTHER_DIRECTIONS
        else:
            arguments["country"] = format_country_name(results, self.row["scope"])
            templates = outcome.wording.country_directions or _POSTURE_DIRECTIONS
            if outcome.column == "posture":
                arguments["predicate"] = format_posture_as_verb_phrase(results, str(outcome.equals))
        return Message(templates.rise if self.row["sign"] > 0 else templates.fall, **arguments)

    @property
    def reversed_direction(self) -> str:
        """The direction beyond the turning point, such as "fewer crises"."""
        return Conclusion(self.results, {**self.row, "sign": -self.row["sign"]}).direction

    @property
    def condition(self) -> str:
        """What the direction rests on: an assumption, followed by a case such as "if below 0.4, fewer crises"."""
        row = self.row
        if self.verdict == "holds":
            return "holds across the sampled assumptions"
        if not row["candidates"]:
            return "no assumption is sampled"
        if not row["parameter"]:
            return "too few runs to tell if it holds"
        label = name_assumption(self.results, row["parameter"])
        if self.verdict == "undecided":
            return f"{label}: if {'low' if row['side'] == 'below' else 'high'}, the sign is unclear"
        value = attach_unit(format_number(self.threshold, 4), format_unit(row["unit"]))
        condition = f"{label}: if {row['side']} {value}, {self.reversed_direction}"
        return f"{condition}; otherwise {self.direction}" if self._is_split else condition

    @property
    def threshold(self) -> float:
        """The turning point, to about a tenth of its assumption's range.

        It is rounded towards the reversed end, so that "below 0.4" names no value at which the usual sign holds.
        """
        point = float(self.row["turning_point"])
        low, high = _find_range(self.results, self.row["scenario"], self.row["parameter"])
        span = high - low if low < high else abs(point) or 1
        side = 1 if self.row["side"] == "below" else -1
        coarsest = -round(math.log10(span / 10))
        for decimals in range(coarsest, coarsest + _MAX_EXTRA_DECIMALS + 1):
            rounded = side * round_down(side * point, decimals)
            if low < rounded < high or low == high:
                break
        return rounded

    @property
    def central_value(self) -> float:
        """The assumption's central value. NaN if a policy sets it."""
        for number in self.results.scenario_rows("numbers", self.row["scenario"]):
            if number["path"] == self.row["parameter"] and not number["set_for"]:
                return float(number["value"])
        return math.nan

    @property
    def phrase(self) -> str:
        """The direction and its condition, such as "more crises (holds across the sampled assumptions)"."""
        if self.verdict == "reverses" and self._is_split:
            return self.condition
        return f"{self.direction} ({self.condition})"

    @property
    def _is_split(self) -> bool:
        is_significant = self.row["ci_low"] > 0 or self.row["ci_high"] < 0
        return not is_significant or self.row["reversed_share"] > _MAX_EXCEPTIONAL_SHARE


def round_down(value: float, decimals: int) -> float:
    """Round towards minus infinity. A value that is round but for floating-point error stays as it is."""
    return round(math.floor(round(value * 10.0**decimals, 9)) / 10.0**decimals, decimals)


def _find_range(results: StudyResults, scenario: str, path: str) -> tuple[float, float]:
    """Return the low and high value of a parameter in a scenario, or zeros if they are not known."""
    rows = (row for row in results.scenario_rows("numbers", scenario) if row["path"] == path)
    return next(((row["low"], row["high"]) for row in rows), (0, 0))


def find_effect_rows(results: StudyResults, scenario: str, basis: str = ALL_RUNS) -> dict[OutcomeAndScope, Row]:
    """Return the rows on a scenario's main effects, by outcome and scope. Empty if the study has none on this basis."""
    rows = results.scenario_rows("pact_reversals" if basis == IF_IMPOSED else "reversals", scenario)
    return {(row["outcome"], row["scope"]): row for row in rows if row["basis"] == basis}
