"""Count the runs by the year in which each policy with a condition first acted, and build the table `reactions`.

Counts add up exactly, so the table does not depend on how the runs were split into batches.
"""

from __future__ import annotations

import json
from collections import Counter, defaultdict
from collections.abc import Sequence
from typing import Any, NamedTuple

import numpy as np

from sim.model.inputs import ScenarioArrays
from sim.model.numerics import Ints
from sim.policy.base import get_condition
from sim.scenario.wording.reaction_phrases import name_reaction
from sim.studies.simulation.factory import ModelFactory


class ReactionKey(NamedTuple):
    """The columns of `reactions` that identify a policy. A sweep can give one policy several conditions."""

    scenario: str
    policy: int
    name: str
    keyword: str
    condition: str


ReactionCounts = Counter[tuple[ReactionKey, float | None]]
"""The number of runs by policy and by the year of its first start, which is None if it never acted."""


def count_reactions(scenario: str, arrays: ScenarioArrays, first_steps: Ints) -> ReactionCounts:
    """Count some runs of one scenario, given their `BatchResult.reaction_steps`."""
    counts: ReactionCounts = Counter()
    if arrays.reactions is None or not len(first_steps):
        return counts
    for reaction, steps in zip(arrays.reactions.reactions, first_steps.T, strict=False):
        condition = get_condition(reaction.policy)
        assert condition is not None
        key = ReactionKey(scenario, reaction.index, name_reaction(reaction.policy), *condition)
        for step, runs in zip(*np.unique(steps, return_counts=True), strict=True):
            counts[key, float(arrays.grid.starts[step]) if step else None] = int(runs)
    return counts


def count_reactions_in_batch(factory: ModelFactory, reaction_steps: Sequence[Ints]) -> ReactionCounts:
    """Count the runs of a batch that holds every scenario of a factory."""
    counts: ReactionCounts = Counter()
    for scenario, arrays, steps in zip(factory.scenarios, factory.scenario_arrays, reaction_steps, strict=True):
        counts.update(count_reactions(scenario.name, arrays, steps))
    return counts


def build_reaction_rows(counts: ReactionCounts) -> list[dict[str, Any]]:
    """Return the rows of `reactions`. Of two middle years the earlier is the median, so that some run has it."""
    runs_by_year: dict[ReactionKey, dict[float | None, int]] = defaultdict(dict)
    for (key, year), runs in counts.items():
        runs_by_year[key][year] = runs
    rows = []
    for key in sorted(runs_by_year):
        runs_in = runs_by_year[key]
        years = sorted(year for year in runs_in if year is not None)
        totals = np.cumsum([runs_in[year] for year in years])
        acted = int(totals[-1]) if years else 0
        median = years[int(np.searchsorted(totals, acted / 2))] if years else None
        worlds = sum(runs_in.values())
        rows.append({**key._asdict(), "acted": acted / worlds, "median_year": median, "worlds": worlds})
    return rows


def encode_reaction_counts(counts: ReactionCounts) -> str:
    """Return counts as JSON, for the file of a sweep's unit."""
    return json.dumps([[key, year, runs] for (key, year), runs in counts.items()])


def decode_reaction_counts(text: str) -> ReactionCounts:
    """Invert `encode_reaction_counts`."""
    return Counter({(ReactionKey(*key), year): runs for key, year, runs in json.loads(text)})
