"""Find the policies whose effect changes its sign beside another policy.

Unlike the other relations, this one reads means over many runs and all years, so it sees slow and indirect effects.
"""

from __future__ import annotations

from collections.abc import Iterable
from functools import lru_cache
from typing import NamedTuple

import numpy as np

from sim.model.recorder import RecordedColumns

from .paired_policies import POLICIES, draw_policy
from .runs import Variant

RUN_COUNT = 128
LAST_YEAR = 2045
STANDARD_ERRORS = 4
"""The distance from 0 within which a mean effect may be noise."""

SMALLEST_EFFECTS = {
    "countries.alignment": 0.02,
    "countries.trust": 0.02,
    "countries.effort": 0.05,
    "countries.economic_loss": 0.05,
    "countries.nuclear": 0.02,
    "flashpoints.deterrence": 0.01,
    "flashpoints.hazard": 0.005,
}
"""The columns that are compared, each with the smallest effect on its mean over the years that counts."""

Means = dict[tuple[str, str], np.ndarray]
"""Each run's mean over the years, by column and by country or flashpoint."""


class Reversal(NamedTuple):
    """A policy's clear effects on a column in one place, alone and beside another policy. Their signs differ."""

    policy: str
    beside: str
    column: str
    place: str
    effect_alone: float
    effect_beside: float

    def __str__(self) -> str:
        """Return the two effects in a sentence."""
        return (
            f"'{self.policy}' changes {self.column} of {self.place} by {self.effect_alone:+.3f}, "
            f"but by {self.effect_beside:+.3f} beside '{self.beside}'"
        )


def build_variant(names: Iterable[str], seed: int) -> Variant:
    """Return the status quo with some of `POLICIES`, in the order of that table, and with the sizes of a seed."""
    policies = [draw_policy(name, seed) for name in sorted(names, key=list(POLICIES).index)]
    return Variant(policies, {"seed": seed, "horizon": LAST_YEAR})


def find_reversals(name: str, beside: str, seed: int) -> list[Reversal]:
    """Return the effects of a policy that another one reverses. Raises `InputError` if the pair is refused."""
    effects_beside = find_effects(name, seed, background=(beside,))
    reversals = []
    for (column, place), effect_alone in find_effects(name, seed).items():
        effect_beside = effects_beside.get((column, place), 0)
        if effect_alone * effect_beside < 0:
            reversals.append(Reversal(name, beside, column, place, effect_alone, effect_beside))
    return reversals


def find_effects(name: str, seed: int, background: tuple[str, ...] = ()) -> dict[tuple[str, str], float]:
    """Return the mean effects of a policy that are neither small nor noise, by column and place."""
    before = _measure(frozenset(background), seed)
    after = _measure(frozenset((name, *background)), seed)
    effects = {}
    for column, place in before:
        changes = after[column, place] - before[column, place]
        effect = float(changes.mean())
        if abs(effect) > SMALLEST_EFFECTS[column] and abs(effect) > STANDARD_ERRORS * changes.std() / RUN_COUNT**0.5:
            effects[column, place] = effect
    return effects


@lru_cache(maxsize=3 * len(POLICIES))  # each policy alone stays in the cache while the pairs pass through it
def _measure(names: frozenset[str], seed: int) -> Means:
    variant = build_variant(names, seed)
    columns = variant.simulate(RUN_COUNT, _select_recorded_columns())
    means = {}
    for column, values in columns.items():
        for place, runs in zip(variant.list_places(column), values.mean(axis=0), strict=True):
            means[column, place] = runs
    return means


def _select_recorded_columns() -> RecordedColumns:
    tables: dict[str, tuple[str, ...]] = {}
    for column in SMALLEST_EFFECTS:
        table, name = column.split(".")
        tables[table] = (*tables.get(table, ()), name)
    return RecordedColumns(**tables)
