"""The rules by which two policies of one type act together: levels replace, factors multiply and changes add."""

from __future__ import annotations

import math
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Annotated

from pydantic import Field

Combination = Callable[[Sequence[float]], float]
"""Gives the value that acts like several others together. Of no values, it gives the one that changes nothing."""


def combine_shares(shares: Sequence[float]) -> float:
    """Return the share that is taken if each of several shares is taken from what the others leave."""
    return 1.0 - math.prod(1.0 - share for share in shares)


def combine_relative_changes(changes: Sequence[float]) -> float:
    """Return the relative change that results from several, one after the other."""
    return math.prod(1.0 + change for change in changes) - 1.0


def select_largest(levels: Sequence[float]) -> float:
    """Return the largest of some levels that are not negative."""
    return max(levels, default=0.0)


@dataclass(frozen=True)
class OverlapRule:
    """What happens while several policies of one built-in type are in force for the same country or place.

    Attributes:
        text: The rule as `pactsim levers` states it.
        totals: The combination of each field that has one total.
        subject: A field in which two policies must agree to overlap, such as `power`.
        later_holds: Whether a policy replaces those that started earlier. The type has one total and `combines`.
        states_level: Whether the type's sentence gives its only total as a level, and not as a further change.
    """

    text: str
    totals: tuple[tuple[str, Combination], ...] = ()
    subject: str = ""
    later_holds: bool = False
    states_level: bool = False


LATER_HOLDS = OverlapRule("The one that started later holds while it is in force. Equal starts are an error.")
"""The rule of a type whose `fixes` names what it sets."""

Combines = Annotated[
    bool | None, Field(description="whether it acts together with others of its type, instead of replacing them")
]

SEPARATE_EVENTS = OverlapRule("Each is an event of its own.")


def _define_later_holds_rule(field: str, combine: Combination, together: str) -> OverlapRule:
    text = f"{LATER_HOLDS.text} With `combines: true`, {together}."
    return OverlapRule(text, ((field, combine),), later_holds=True, states_level=True)


def define_share_rule(field: str) -> OverlapRule:
    """Return the rule of a level that is a share of some trade."""
    return _define_later_holds_rule(field, combine_shares, f"each takes its {field} of what the other leaves")


def define_level_rule(field: str) -> OverlapRule:
    """Return the rule of a level that nothing adds to."""
    return _define_later_holds_rule(field, select_largest, f"the larger {field} holds")


def define_multiple_rule(field: str) -> OverlapRule:
    """Return the rule of a level that is a multiple of the usual one."""
    return _define_later_holds_rule(field, math.prod, f"their values of {field} multiply")


def define_factor_rule(field: str, subject: str) -> OverlapRule:
    """Return the rule of a factor."""
    text = f"Their values of {field} multiply: 2 and 1.5 give 3."
    return OverlapRule(text, ((field, math.prod),), subject)


def define_sum_rule(field: str, subject: str = "", *, states_level: bool = False) -> OverlapRule:
    """Return the rule of a change that adds to others."""
    return OverlapRule(f"Their values of {field} add up.", ((field, math.fsum),), subject, states_level=states_level)


def define_relative_change_rule(field: str) -> OverlapRule:
    """Return the rule of a relative change that applies on top of others."""
    text = f"Each {field} applies to the result of the other: -50% and -20% give -60%."
    return OverlapRule(text, ((field, combine_relative_changes),))


def define_reduction_rule(field: str) -> OverlapRule:
    """Return the rule of a reduction that applies on top of others."""
    text = f"Each {field} applies to what the other leaves: 50% and 20% give 60%."
    return OverlapRule(text, ((field, combine_shares),))
