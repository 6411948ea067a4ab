"""A tiny change of a policy has a tiny effect."""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple

from .cases import Case
from .checks import SameRuns
from .options import POSTURES, list_values

TINY = 1e-7

TIE_COUNTS = ("countries.accepts_ties", "countries.minilaterals", "countries.refused_offers")
"""The columns that count a tie, however shallow it is."""


class Threshold(NamedTuple):
    """A value of an option to which the manual gives a meaning of its own."""

    kind: str
    option: str
    value: float


THRESHOLDS = {
    Threshold("hub_exit", "share", 1),  # ends the treaties
    Threshold("commitment", "change", -1),  # leaves no forces, and therefore no partners
    Threshold("trade_access", "change", -1),  # leaves no exports to sanction
    Threshold("arms_and_technology", "years", 0),  # lends the arms, whereas deliveries stay
    Threshold("tariff", "coverage", 1),  # falls on all goods, whereas any less is a sector beside the others
}


def _reopens_closed_market(case: Case) -> bool:
    """Return whether the background closes a market entirely, which the least added access would open again."""
    closures = [entry for entry in case.background if entry["type"] == "trade_access" and entry["change"] == -1]
    return case.kind == "trade_access" and bool(closures)


def tiny_policy(case: Case) -> Iterator[SameRuns]:
    """A policy of almost no size does nothing, and neither does a tariff from which all are almost exempt."""
    if case.neutral_sizes and not case.rivals and not _reopens_closed_market(case):
        tiny_sizes = {}
        for name, neutral in case.neutral_sizes.items():
            tiny_sizes[name] = neutral + TINY * (case.entry.get(name, neutral) - neutral)
        yield SameRuns(case.without_policy, case.with_fields(**tiny_sizes), ignored=TIE_COUNTS)

    names_challenger = "CHN" in case.entry.get("countries", ())  # which has no posture to be exempt in
    if case.option == "exempt" and "change" in case.entry and not names_challenger:
        yield SameRuns(case.without_policy, case.with_value(dict.fromkeys(POSTURES, 1 - TINY)))


def tiny_change(case: Case) -> Iterator[SameRuns]:
    """Results do not jump at 0 or at either end of a number's ordinary range."""
    numbers = [value for value in list_values(case.entry, case.option) if isinstance(value, float)]
    if not numbers or case.option == "value":  # some parameters are switches or dates
        return
    lowest, highest = numbers[0], numbers[-1]
    edges = {lowest, highest}
    if lowest < 0 < highest and not _reopens_closed_market(case):
        edges.add(0.0)
    if case.kind == "minilateral" and case.entry.get("duty"):
        edges.remove(0.0)  # it offers an alliance at any depth above 0

    for edge in sorted(edges):
        if Threshold(case.kind, case.option, edge) not in THRESHOLDS:
            nearby = edge - TINY if edge == highest else edge + TINY
            yield SameRuns(case.with_value(edge), case.with_value(nearby), ignored=TIE_COUNTS)


RELATIONS = (tiny_policy, tiny_change)
