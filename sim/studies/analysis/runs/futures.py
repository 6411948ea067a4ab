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
from sim.common.schema.stored_policies import is_conditional, list_blockades, read_first_active_year
from sim.common.schema.tables import BLOCKADED_WITH_HELP, SCRIPTED_WAR_SHARE
from sim.common.utils.statistics import MIN_RUNS_FOR_SHARE
from sim.model.mechanisms.war import ATTACKED
from sim.studies.analysis.runs.yearly_arrays import YearlyStudyTableArrays

Flags = NDArray[np.bool_]

FutureKind = Literal["falls", "holds", "steps_in", "stays_out", "pact", "no_pact", "all"]


@dataclass(frozen=True)
class ScriptedBlockade:
    """A blockade that a scenario starts on a date.

    Attributes:
        country: The code of the country that is blockaded.
        hub_steps_in: Whether the hub comes to its aid in that step, shape (runs,).
    """

    country: str
    hub_steps_in: Flags


@dataclass(frozen=True)
class AlignmentRuns:
    """The runs of one scenario, or of a baseline and a scenario, that were kept and that finished in both.

    Attributes:
        replicates: World numbers, shape (runs,).
        years: The simulated years.
        countries: Country codes.
        values: The alignment, shape (scenarios, runs, years, countries).
        is_conquered: Whether a country has fallen, in the same shape.
        has_pact: Whether the last scenario's pact is in force in the last year, shape (runs,). False throughout if the
            baseline has a pact too, because a split would then show lost pacts as every member's own move.
        blockade: The last scenario's first scripted blockade, if it has one.
    """

    replicates: NDArray[Any]
    years: NDArray[Any]
    countries: tuple[str, ...]
    values: Array
    is_conquered: Flags
    has_pact: Flags
    blockade: ScriptedBlockade | None = None

    def select(self, replicates: NDArray[Any]) -> AlignmentRuns:
        """Return the runs that have some numbers."""
        kept = np.isin(self.replicates, replicates)
        blockade = self.blockade
        if blockade is not None:
            blockade = replace(blockade, hub_steps_in=blockade.hub_steps_in[kept])
        return replace(
            self,
            replicates=self.replicates[kept],
            values=self.values[:, kept],
            is_conquered=self.is_conquered[:, kept],
            has_pact=self.has_pact[kept],
            blockade=blockade,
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
        attacked: The code of the country that is invaded or blockaded, if that is what splits the runs.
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
    theatre = read_panel("theatre")
    if not countries.has_values("alignment"):
        return None
    in_force = theatre.to_array("pact_in_force")[:, :, -1, 0] > 0
    runs = AlignmentRuns(
        replicates=countries.replicates,
        years=countries.years,
        countries=countries.units,
        values=countries.to_array("alignment"),
        is_conquered=countries.to_array("fallen") > 0,
        has_pact=in_force[-1] & ~in_force[:-1].any(),
        blockade=_find_scripted_blockade(manifest, countries, theatre),
    )
    return runs.select(countries.replicates[countries.present.all(axis=0)])


def _find_scripted_blockade(
    manifest: Manifest, countries: YearlyStudyTableArrays, theatre: YearlyStudyTableArrays
) -> ScriptedBlockade | None:
    """Find the last scenario's first blockade by the rule for scripted wars. One on a condition does not count."""
    scenario = manifest.scenarios[manifest.names[-1]]
    dated = [policy for policy in list_blockades(scenario) if not is_conditional(policy)]
    if not dated:
        return None
    blockade = countries.to_array("blockade")[-1]  # shape (runs, years, countries)
    blockaded_share = (blockade > 0).sum(axis=0) / countries.present[-1].sum()
    dated_years = [read_first_active_year(policy, scenario) for policy in dated]
    for step, country in np.argwhere(blockaded_share >= SCRIPTED_WAR_SHARE).tolist():
        if int(countries.years[step]) in dated_years:
            # In a few runs, an invasion takes the place of the blockade.
            is_invaded = countries.to_array("war")[-1, :, step, country] == ATTACKED
            fights_invasion = is_invaded & (theatre.to_array("hub_fights")[-1, :, step, 0] > 0)
            steps_in = (blockade[:, step, country] == BLOCKADED_WITH_HELP) | fights_invasion
            return ScriptedBlockade(countries.units[country], steps_in)
    return None


def split_runs(runs: AlignmentRuns, attack: tuple[float, str] | None) -> list[Future]:
    """Split the runs by the result of an attack, else by the hub's answer to a blockade, else by the pact's fate.

    The rule is fixed, because a search for the most striking split would find one in noise. If a group would be too
    small to describe, all runs form one.

    Args:
        runs: The runs.
        attack: The year and the victim of the last scenario's first scripted attack, if it has one.
    """
    if attack is not None:
        year, code = attack
        is_conquered = runs.is_conquered[-1, :, :, runs.countries.index(code)]
        # If every run ends in a conquest, the attack leaves only one future.
        step = -1 if is_conquered[:, -1].all() else runs.years.tolist().index(year)
        falls = is_conquered[:, step]
        futures = [Future("falls", falls, code), Future("holds", ~falls, code)]
    elif runs.blockade is not None:
        steps_in = runs.blockade.hub_steps_in
        code = runs.blockade.country
        futures = [Future("steps_in", steps_in, code), Future("stays_out", ~steps_in, code)]
    else:
        futures = [Future("pact", runs.has_pact), Future("no_pact", ~runs.has_pact)]
    if min(future.mask.sum() for future in futures) < MIN_RUNS_FOR_SHARE:
        return [Future("all", np.ones(len(runs.replicates), np.bool_))]
    return futures
