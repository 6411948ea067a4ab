"""More of a policy moves its results in the direction that `effects.py` declares, and most where it is aimed."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, replace
from itertools import pairwise
from typing import Any

import numpy as np
from paired_runs import BASE_YEAR, TWELVE

from .cases import MID_YEAR, Case
from .checks import Check, Violation
from .effects import COERCION_LOSS, DETERRENCE, EFFECTS, SCALING_OPTIONS, TARIFF_LOSS, TRUST, WAR_LOSS
from .options import COUNTRIES, EVIDENCE, FLASHPOINTS, list_values
from .runs import RUN_COUNT, Columns, Variant

NEGLIGIBLE = 1e-3
"""The change in a recorded value that may go either way."""

BYSTANDERS_SHARE = 0.2
"""How far those whom a policy does not name may move the other way, as a share of its largest effect.

Outsiders of a pact, for example, lose a little of its members' help.
"""

SERIOUS = 2
"""The recorded severity from which a crisis tests the hub's promise."""

SPREADING_COLUMNS = DETERRENCE + WAR_LOSS
"""The columns in which a neighbour may feel a policy more than its target does, as with bases and wars."""


# --- Checks -------------------------------------------------------------------------------------------------------
@dataclass(frozen=True)
class MovesOneWay:
    """From a weaker policy to a stronger one, the first change in a column has a direction in most runs.

    Later changes are left out, because by then countries have reacted and other crises have been drawn.
    """

    weaker: Variant
    stronger: Variant
    column: str
    direction: int

    @property
    def variants(self) -> tuple[Variant, ...]:
        return self.weaker, self.stronger

    def find_violation(self) -> Violation | None:
        change = self.direction * self._find_first_change(self.weaker.simulate(), self.stronger.simulate())
        mean_size = np.abs(change).mean(axis=1)
        is_named = self._find_named_rows(len(change))

        lower_quartile = np.quantile(change, 0.25, axis=1)
        allowed = NEGLIGIBLE + np.where(is_named, 0, BYSTANDERS_SHARE * mean_size.max())
        if (lower_quartile <= -allowed).any():
            text = f"{self.column} moves the wrong way where this is negative: {_format_rows(lower_quartile)}"
            return Violation(text, [self.column])

        stays_with_target = is_named.any() and self.column not in SPREADING_COLUMNS
        if stays_with_target and mean_size.max() >= mean_size[is_named].max() + NEGLIGIBLE:
            text = f"{self.column} changes most for a country that is not named: {_format_rows(mean_size)}"
            return Violation(text, [self.column])
        return None

    def _find_named_rows(self, row_count: int) -> np.ndarray:
        """Return the rows of the column at which the policy is aimed. No flashpoint counts as named."""
        if not self.column.startswith("countries."):
            return np.zeros(row_count, bool)
        entry = self.stronger.policies[-1]
        named = [code for field in ("countries", "members", "invited") for code in entry.get(field, ())]
        return np.isin(TWELVE, named or TWELVE)

    def _find_first_change(self, before: Columns, after: Columns) -> np.ndarray:
        """Return each run's first change in the column, or 0 where chance has a part in it; shape (rows, runs)."""
        changes = after[self.column] - before[self.column]
        first_step = (np.abs(changes) > 1e-9).any(axis=1).argmax(axis=0)

        def in_first_step(values: np.ndarray) -> np.ndarray:
            return values[first_step, :, np.arange(RUN_COUNT)].T

        # A run no longer counts after a country has drawn another posture, or another crisis has broken out.
        is_member = (before["countries.member"] > 0) | (after["countries.member"] > 0)
        chose_otherwise = (before["countries.posture"] != after["countries.posture"]) & ~is_member
        has_other_crisis = before["flashpoints.severity"] != after["flashpoints.severity"]
        parts = chose_otherwise.any(axis=1, keepdims=True) | has_other_crisis.any(axis=1, keepdims=True)
        has_parted_earlier = parts.cumsum(axis=0) - parts > 0
        is_by_chance = in_first_step(has_parted_earlier)

        # Trust is recorded after the step's crises, and a loss after its choices.
        if self.column in TRUST and self.stronger.policies[-1]["type"] != "war":
            severity = np.maximum(before["flashpoints.severity"], after["flashpoints.severity"])
            is_by_chance = is_by_chance | (in_first_step(severity).max(axis=0) >= SERIOUS)
        elif self.column.endswith("_loss"):
            is_by_chance = is_by_chance | in_first_step(chose_otherwise)
        first_change = np.where(is_by_chance, 0, in_first_step(changes))

        # A country that expected more help has cut its spending, which leaves it weaker if the help is then withdrawn.
        if self.column == "countries.deterrence" and self.direction > 0:
            spends_less = in_first_step(after["countries.effort"] - before["countries.effort"]) < -NEGLIGIBLE
            return np.where(spends_less, np.maximum(first_change, 0), first_change)
        return first_change


@dataclass(frozen=True)
class CostsHalf:
    """In the median run, a policy from July 2028 adds half as much to that year's loss as one from January."""

    without: Variant
    from_july: Variant
    from_january: Variant
    column: str

    @property
    def variants(self) -> tuple[Variant, ...]:
        return self.without, self.from_july, self.from_january

    def find_violation(self) -> Violation | None:
        without, from_july, from_january = (variant.simulate() for variant in self.variants)
        year = 2028 - BASE_YEAR
        half = (from_july[self.column] - without[self.column])[year]
        whole = (from_january[self.column] - without[self.column])[year]

        # A loss is recorded after the year's choices, and a dearer policy drives more countries to avoid it.
        chose_otherwise = (from_july["countries.posture"] != from_january["countries.posture"])[year]
        chose_otherwise |= (from_july["countries.posture"] != without["countries.posture"])[year]
        found = np.median(np.where(chose_otherwise, whole / 2, half), axis=1)
        expected = np.median(whole / 2, axis=1)
        if (np.abs(found - expected) <= np.maximum(0.1 * np.abs(expected), 0.01)).all():
            return None
        text = f"half a year adds to {self.column} {_format_rows(found)}, instead of {_format_rows(expected)}"
        return Violation(text, [self.column])


def _format_rows(values: np.ndarray) -> str:
    """Format a value for each country as `JPN 0.012, KOR -0.004` without the zeros, or list those of flashpoints."""
    if len(values) != len(TWELVE):
        return str(values.round(3))
    return ", ".join(f"{code} {value:.3f}" for code, value in zip(TWELVE, values, strict=True) if round(value, 3))


# --- Relations ----------------------------------------------------------------------------------------------------
def more_does_more(case: Case) -> Iterator[Check]:
    """Each step from the lowest ordinary value over the drawn one to the highest has the declared effects."""
    if case.entry.get("command") == "veto":
        return  # each further member may close all bases
    if "CHN" in case.entry.get("countries", ()):
        return  # a tariff on the challenger helps its rivals
    if case.kind == "formal_pact":
        case = replace(case, entry=case.edit(in_force=True))  # better terms may cost signatures
    if case.kind == "war" and case.option == "flashpoints":
        case = replace(case, entry=case.edit(us_response=None))  # keeping the hub out of another war makes that cheaper

    for part in _split_rises_from_cuts(case):
        for column, direction in find_directions(part).items():
            for weaker, stronger in pairwise(_list_doses(part)):
                yield MovesOneWay(part.with_value(weaker), part.with_value(stronger), column, direction)


def half_a_year(case: Case) -> Iterator[Check]:
    """A loss of trade accrues by the day, so the second half of a year costs half as much as the year."""
    if case.step != 1 or case.rivals:
        return

    # Tariffs do not add up linearly, so the other policies must be the same in both halves of the year.
    background = [entry | {"start": 2028} if entry["start"] == MID_YEAR else entry for entry in case.background]
    case = replace(case, background=background)
    from_july, from_january = case.with_fields(start=MID_YEAR), case.with_fields(start=2028)
    declared = {column for effect in EFFECTS.get(case.kind, ()) for column in effect.columns}
    for column in declared.intersection(TARIFF_LOSS + COERCION_LOSS):
        yield CostsHalf(case.without_policy, from_july, from_january, column)


def find_directions(case: Case) -> dict[str, int]:
    """Return the direction in which a higher value of the tested option must move each of some columns."""
    option, sign = case.option, 1
    sizes = [name for name in case.entry if name in case.policy.numbers and name not in SCALING_OPTIONS]
    if case.option in SCALING_OPTIONS and len(sizes) == 1 and not case.rivals:
        (option,) = sizes
        sign = SCALING_OPTIONS[case.option] * _find_sign_of_size(case, option)

    directions = {}
    for effect in EFFECTS.get(case.kind, ()):
        if effect.option == option and sign:
            directions |= dict.fromkeys(effect.columns, sign * effect.direction)
    return directions


def _find_sign_of_size(case: Case, size: str) -> int:
    """Return 1 if the policy raises what a field measures, -1 if it lowers it, and 0 if that is not known."""
    if size in case.neutral_sizes:
        return int(np.sign(case.entry[size] - case.neutral_sizes[size]))
    if _is_exemption_from_rate(case):
        first_country = case.entry.get("countries", TWELVE)[0]
        if _raises_tariff(case, first_country):
            return 1
        return -1 if case.entry.get("exempt_from_cut") else 0
    return 0


def _split_rises_from_cuts(case: Case) -> list[Case]:
    """Divide an exemption from a `rate` between the countries whose tariff it raises and those whose tariff it cuts.

    An exemption changes nothing for the latter, unless they are also exempt from the cut.
    """
    if not _is_exemption_from_rate(case) or case.rivals:
        return [case]
    named = case.entry.get("countries", TWELVE)
    raised = [code for code in named if _raises_tariff(case, code)]
    cut = [code for code in named if code not in raised]
    return [replace(case, entry=case.edit(countries=codes)) for codes in (raised, cut) if codes]


def _is_exemption_from_rate(case: Case) -> bool:
    return case.option == "exempt" and "rate" in case.entry


def _raises_tariff(case: Case, code: str) -> bool:
    return case.entry["rate"] > EVIDENCE.base_year_tariffs[code]


def _list_doses(case: Case) -> list[Any]:
    """Return the drawn value of the tested option and some others, in ascending order."""
    drawn = case.value
    if isinstance(drawn, list):
        names = FLASHPOINTS if case.option == "flashpoints" else COUNTRIES
        further = next(name for name in names if name not in drawn)
        return [drawn, [*drawn, further]]
    if isinstance(drawn, dict):
        return [{}, drawn]

    values = list_values(case.entry, case.option)
    if numbers := [value for value in values if not isinstance(value, str)]:
        values = numbers  # the words of an option that also takes numbers are in no order
    if case.option == "severity" and "us_response" in case.entry:
        values = values[1:]  # a minor crisis calls for no response
    if case.kind == "hub_exit" and case.option == "share":
        values.remove(1)  # it ends the treaties, so that former allies arm a step sooner
    if case.option == "coverage" and _has_overlapping_sectors(case):
        return [values[0], values[-1]]  # a note says that they cannot all be different goods
    return [value for value in values if value in (values[0], drawn, values[-1])]


def _has_overlapping_sectors(case: Case) -> bool:
    """Return whether the scenario's tariffs on sectors cover more than all exports."""
    sectors = {entry.get("coverage", 1) for entry in case.as_drawn.policies} - {1}
    return sum(sectors) > 1


RELATIONS = (more_does_more, half_a_year)
