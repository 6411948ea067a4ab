"""Each country's alignment run by run, and the two futures into which a scenario's runs are split.

This module is part of the browser bundle, so it must not import pandas.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, replace
from typing import Any, Literal

import numpy as np
from numpy.typing import NDArray

from sim.common.schema.manifest import Manifest
from sim.common.schema.outcomes import Array
from sim.common.schema.outcomes.reserved_names import find_columns_replaced_by_rule
from sim.common.utils.statistics import MIN_RUNS_FOR_SHARE
from sim.studies.analysis.runs.yearly_arrays import YearlyStudyTableArrays

Flags = NDArray[np.bool_]

FutureKind = Literal["falls", "holds", "pact", "no_pact", "all"]


@dataclass(frozen=True)
class AlignmentRuns:
    """The runs of one scenario, or of a baseline and a scenario, that were kept and that finished in both.

    Attributes:
        column: `alignment`, or `side` if the study has not recorded the model's alignment.
        replicates: World numbers, shape (runs,).
        years: The simulated years.
        countries: Country codes.
        values: The column, shape (scenarios, runs, years, countries).
        is_conquered: Whether a country has fallen, in the same shape.
        has_pact: Whether the last scenario's pact is in force in the last year, shape (runs,).
    """

    column: str
    replicates: NDArray[Any]
    years: NDArray[Any]
    countries: tuple[str, ...]
    values: Array
    is_conquered: Flags
    has_pact: Flags

    def select(self, replicates: NDArray[Any]) -> AlignmentRuns:
        """Return the runs that have some numbers."""
        kept = np.isin(self.replicates, replicates)
        return replace(
            self,
            replicates=self.replicates[kept],
            values=self.values[:, kept],
            is_conquered=self.is_conquered[:, kept],
            has_pact=self.has_pact[kept],
        )

    def read_last_year(self, mask: Flags) -> tuple[Array, Array]:
        """Return the alignment and the conquests at the end of some runs, shape (scenarios, countries, runs)."""
        values = self.values[:, mask, -1].swapaxes(1, 2)
        return values, self.is_conquered[:, mask, -1].swapaxes(1, 2).astype(np.float64)


@dataclass(frozen=True)
class Future:
    """A group of runs.

    Attributes:
        kind: What its runs have in common.
        mask: Whether each run belongs to it, shape (runs,).
        attacked: The code of the country that falls or holds out, if that is what they have in common.
    """

    kind: FutureKind
    mask: Flags
    attacked: str = ""


def read_alignment_runs(
    manifest: Manifest, read_panel: Callable[[str], YearlyStudyTableArrays]
) -> AlignmentRuns | None:
    """Read the runs from the yearly tables. None for more than two scenarios, which are shown by their means."""
    if len(manifest.names) > 2:
        return None
    countries = read_panel("countries")
    # Older studies did not record alignment, and a custom rule or outcome may have taken its name.
    is_replaced = "alignment" in find_columns_replaced_by_rule(manifest.options)
    is_replaced |= any(outcome["name"] == "alignment.end" for outcome in manifest.facts.outcomes)
    column = "alignment" if countries.has_values("alignment") and not is_replaced else "side"
    runs = AlignmentRuns(
        column=column,
        replicates=countries.replicates,
        years=countries.years,
        countries=countries.units,
        values=countries.to_array(column),
        is_conquered=countries.to_array("fallen") > 0,
        has_pact=read_panel("theatre").to_array("pact_in_force")[-1, :, -1, 0] > 0,
    )
    return runs.select(countries.replicates[countries.present.all(axis=0)])


def split_runs(runs: AlignmentRuns, attack: tuple[float, str] | None) -> list[Future]:
    """Split the runs by whether the victim of an attack falls, or else by whether the pact is in force at the end.

    The rule is fixed, because a search for the most striking split would find one in noise. If a group would be too
    small to describe, all runs form one.

    Args:
        runs: The runs.
        attack: The year and the victim of the last scenario's first scripted attack, if it has one.
    """
    if attack is None:
        futures = [Future("pact", runs.has_pact), Future("no_pact", ~runs.has_pact)]
    else:
        year, code = attack
        falls = runs.is_conquered[-1, :, runs.years.tolist().index(year), runs.countries.index(code)]
        futures = [Future("falls", falls, code), Future("holds", ~falls, code)]
    if min(future.mask.sum() for future in futures) < MIN_RUNS_FOR_SHARE:
        return [Future("all", np.ones(len(runs.replicates), np.bool_))]
    return futures
