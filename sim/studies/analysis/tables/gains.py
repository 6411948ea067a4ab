"""Build the table `gains`: each country's paired change in utility by term, and what changes for the hub."""

from __future__ import annotations

import numpy as np
import pandas as pd

from sim.common.schema.outcomes import Array
from sim.common.schema.outcomes.lists import HUB_OUTCOMES
from sim.common.schema.outcomes.measurement import measure_outcome, sum_in_index_order
from sim.common.schema.tables import ALL_RUNS, TOTAL, UTILITY_COLUMNS, WHERE_FORMED
from sim.common.utils.statistics import paired_difference
from sim.studies.analysis.runs.stored_worlds import StoredWorldTrajectories


def build_gains_table(worlds: StoredWorldTrajectories) -> pd.DataFrame:
    """Return the differences of every scenario from the baseline. Empty if the study has not recorded utilities."""
    study = worlds.study
    if len(study.scenarios) < 2 or not _has_utility_terms(worlds):
        return pd.DataFrame()
    keys, values = _measure_terms(worlds)
    key_frame = pd.DataFrame(keys, columns=["country", "term"])

    theatre = worlds.panel("theatre")
    has_pact = theatre.to_array("pact_in_force")[:, :, -1, 0] == 1  # at the end; shape (scenarios, worlds)
    frames = []
    for b, name in enumerate(study.scenarios[1:], start=1):
        paired = theatre.present[0] & theatre.present[b]
        groups = {ALL_RUNS: paired}
        # If the baseline has a pact too, the runs in which B has one say nothing about the effect of a pact.
        if not has_pact[0].any() and 0 < (paired & has_pact[b]).sum() < paired.sum():
            groups[WHERE_FORMED] = paired & has_pact[b]
        for runs, selected in groups.items():
            before, after = (np.compress(selected, values[:, scenario], axis=1) for scenario in (0, b))
            frame = key_frame.assign(a=study.scenarios[0], b=name, runs=runs, worlds=int(selected.sum()))
            frames.append(frame.assign(**paired_difference(before, after)._asdict()))
    return pd.concat(frames, ignore_index=True)


def _has_utility_terms(worlds: StoredWorldTrajectories) -> bool:
    """Return whether the study has the terms."""
    return worlds.study.has_table("theatre") and worlds.panel("countries").has_values("utility")


def _measure_terms(worlds: StoredWorldTrajectories) -> tuple[list[tuple[str, str]], Array]:
    """Return the country and term of each series, and its values; shape (series, scenarios, worlds)."""
    countries = worlds.panel("countries")
    means = {
        term: sum_in_index_order(countries.arrays.get_column(column), axis=0) / len(countries.years)
        for term, column in UTILITY_COLUMNS.items()
        if countries.has_values(column)
    }
    means[TOTAL] = sum_in_index_order(np.stack(list(means.values())), axis=0)
    keys = [(country, term) for term in means for country in countries.units]
    blocks = list(means.values())

    if (hub := worlds.study.manifest.facts.hub) is not None:
        for outcome in HUB_OUTCOMES:
            keys.append((hub.code, outcome.name))
            blocks.append(measure_outcome(outcome, worlds.panel("theatre").arrays).total[None])
    return keys, np.concatenate(blocks)
