"""Answer a comparison on the subsets of worlds that match a reader's beliefs about disputed parameters."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from functools import partial
from itertools import combinations, product
from typing import Any

import numpy as np
from numpy.typing import NDArray

from sim.common.schema.outcomes import ALL
from sim.common.schema.outcomes.builtin import CONQUERED_AT_END, CRISES, PACT_IN_TEN_YEARS, SIDE
from sim.common.utils.formatting import format_outcome_value, format_percent
from sim.common.utils.messages import Message, join_commas
from sim.common.utils.statistics import MIN_RUNS_FOR_SHARE, wilson_interval
from sim.output.compare.answer.rows import build_alignment
from sim.output.shared.beliefs import BELIEF_STEPS, DisputedParameterDraws, scenario_involves_pact
from sim.output.shared.phrases import (
    format_country_name,
    format_first_decade_end,
    format_share_interval,
    is_significant_row,
)
from sim.studies.analysis.results import Row, StudyResults
from sim.studies.analysis.runs.scoped_values import read_scoped_values
from sim.studies.analysis.runs.stored_worlds import StoredWorldTrajectories, open_outcome_source
from sim.studies.analysis.tables.wars import ScriptedWarStatistics
from sim.studies.analysis.uncertainty.trends import rank_trends, read_disputed_draws

MIN_VIEW_WORLDS = MIN_RUNS_FOR_SHARE
"""Smallest number of worlds for which an answer is given."""


_DARKEST_EFFECT = 0.3
"""Effect size, as a share of runs or a change in alignment, at which a table cell is darkest."""

Flags = NDArray[np.bool_]


@dataclass(frozen=True)
class WorldsMatchingBeliefs:
    """The worlds that match a combination of beliefs.

    Attributes:
        steps: Pairs of a belief's index and its tercile (0, 1 or 2). Empty for the view of all worlds.
        chosen: Mask of the matching worlds; shape (worlds,).
    """

    steps: tuple[tuple[int, int], ...]
    chosen: Flags

    @property
    def key(self) -> str:
        """The view's key in the page's data, for example `0:2,3:1`."""
        return ",".join(f"{index}:{step}" for index, step in self.steps)


def list_world_subsets_by_belief(beliefs: Sequence[DisputedParameterDraws], worlds: int) -> list[WorldsMatchingBeliefs]:
    """List the view of all worlds, then the views of one and of two beliefs that have enough worlds."""
    views = [WorldsMatchingBeliefs((), np.ones(worlds, np.bool_))]
    for count in (1, 2):
        for indices in combinations(range(len(beliefs)), count):
            for terciles in product(range(BELIEF_STEPS), repeat=count):
                steps = tuple(zip(indices, terciles, strict=True))
                mask = np.logical_and.reduce([beliefs[index].tercile == step for index, step in steps])
                if mask.sum() >= MIN_VIEW_WORLDS:
                    views.append(WorldsMatchingBeliefs(steps, mask))
    return views


class WorldSubsetAnalyser:
    """Recomputes the results of a stored comparison for any subset of its worlds.

    Attributes:
        results: The results on all worlds.
        replicates: Numbers of the worlds; shape (worlds,).
    """

    def __init__(self, results: StudyResults, worlds: StoredWorldTrajectories) -> None:
        """Load the outcomes of each world, and find the worlds that finished in every scenario."""
        source = open_outcome_source(worlds)
        self.results = results
        self.replicates = source.replicates.astype(np.int64)
        (final_sides,) = source.read([SIDE.name])
        finished = np.asarray(~np.isnan(final_sides.total).any(axis=0))
        self._in_memory = StudyResults(
            results.manifest,
            {},
            source,
            finished,
            results.years,
            read_values=lambda selected: read_scoped_values(worlds, selected, "subject")[:, self.replicates],
        )
        self._source = source
        self._finished = finished
        self._draws = read_disputed_draws(worlds, self.replicates)
        self._wars = ScriptedWarStatistics(worlds.panel("countries"), worlds.panel("theatre"), results.manifest)

    def select_worlds(self, mask: Flags, tables: Mapping[str, Sequence[Row]]) -> StudyResults:
        """Return the results on the worlds in `mask`, with additional `tables` that were computed for them."""
        wars = self._wars.build_rows(self.replicates[mask])
        subset = self._in_memory.select_worlds(mask, wars=wars, politics=self.results.rows("politics"), **tables)
        runs = self.results.alignment_runs
        return subset if runs is None else replace(subset, read_runs=partial(runs.select, self.replicates[mask]))

    def rank_belief_trends(self, scenario: str, measure: BeliefTableMeasure) -> list[dict[str, Any]]:
        """Test the disputed parameters for a trend in the level that a scenario's table of answers shows."""
        (measured,) = self._source.read([measure.outcome])
        by_scenario = measured.total
        if measure.scope != ALL:
            by_scenario = measured.by_unit[:, self._source.units("countries").index(measure.scope)]
        values = by_scenario[self.results.scenarios.index(scenario)]
        return rank_trends(np.where(self._finished, values, np.nan), self._draws)


# --- The table of answers by belief ----------------------------------------------------------------------------------


@dataclass(frozen=True)
class BeliefTableMeasure:
    """The quantity that the table of answers shows for a scenario.

    Attributes:
        outcome: Name of the outcome.
        scope: Country code, or `all` for the region.
        title: Heading of the table.
    """

    outcome: str
    scope: str
    title: str


@dataclass(frozen=True)
class BeliefTableCell:
    """A cell of the table of answers.

    Attributes:
        text: The level of the outcome in the scenario.
        beside: Its interval, its baseline level, or a note that the difference is not significant.
        size: Strength of the cell's shading, from 0 to 1.
    """

    text: str
    beside: str
    size: float


def choose_belief_table_outcome(results: StudyResults, scenario: str) -> BeliefTableMeasure:
    """Choose what the table of answers shows: a scripted war's conquest, a pact's chance, or else mean alignment."""
    if wars := results.scenario_rows("wars", scenario):
        attacked = str(wars[0]["attacked"])
        country = format_country_name(results, attacked)
        title = Message("How often {country} is conquered by {year}", country=country, year=results.last_year)
        return BeliefTableMeasure(CONQUERED_AT_END.name, attacked, title)
    if scenario_involves_pact(results, scenario):
        title = Message("How often a pact is in force by {year}", year=format_first_decade_end(results))
        return BeliefTableMeasure(PACT_IN_TEN_YEARS.name, ALL, title)
    alignment = build_alignment(results, scenario)
    if alignment.mean is None:  # the study did not record it
        return BeliefTableMeasure(CRISES.name, ALL, Message("Crises by {year}", year=results.last_year))
    return BeliefTableMeasure(alignment.mean.outcome.name, ALL, join_commas([alignment.mean.label, alignment.heading]))


def build_belief_table_cell(results: StudyResults, scenario: str, measure: BeliefTableMeasure) -> BeliefTableCell:
    """Build one cell of the table of answers from the results on a subset of worlds."""
    kind = ALL if measure.scope == ALL else "country"
    row = results.effect_rows(measure.outcome, scenario, kind)[measure.scope]
    outcome = results.outcomes[measure.outcome]
    levels = (float(row["level_a"]), float(row["level_b"]))
    before, after = (format_outcome_value(outcome, one) if kind == ALL else format_percent(one) for one in levels)

    if measure.outcome == PACT_IN_TEN_YEARS.name:
        low, high = wilson_interval(np.array(row["level_b"] * results.world_count), results.world_count)
        interval = format_share_interval(float(low), float(high))
        return BeliefTableCell(after, interval, min(1.0, row["level_b"] / _DARKEST_EFFECT))
    if not is_significant_row(row):
        return BeliefTableCell(after, Message("no difference" if after == before else "not significant"), 0.0)
    size = min(1.0, abs(row["difference"]) / _DARKEST_EFFECT)
    return BeliefTableCell(after, Message("instead of {before}", before=before), size)
