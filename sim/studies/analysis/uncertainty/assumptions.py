"""Build the `assumptions` table: the sampled parameters on which a scenario's headline result depends most."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from sim.common.schema.outcomes import ALL, Array
from sim.common.storage.studies import StoredStudy
from sim.common.utils.statistics import mean_with_confidence_interval, wilson_interval
from sim.model.draws import sample_parameter_values
from sim.policy.base import path_to_parameter_name
from sim.studies.analysis.results import PerWorldOutcomeProvider, Row, dataframe_to_dicts
from sim.studies.analysis.runs.stored_worlds import StoredWorldTrajectories, open_outcome_source
from sim.studies.analysis.uncertainty.trends import assess_trends, correlate_with_parameter_ranks

MAX_ASSUMPTIONS = 3
"""Number of parameters listed for each scenario."""

END_GROUPS = 5
"""The low and the high end of a parameter are the first and the last of this many equal groups of runs."""

MAX_CHUNK_DRAWS = 2**18
"""Number of parameter values held in memory at once (2 MB)."""

_SETTING_COLUMNS = ("low", "value", "high", "set_for", "set_to")

DrawReader = Callable[[Sequence[Row]], Array]
"""Returns the values that the runs drew for some parameters, with shape (parameters, runs)."""


@dataclass(frozen=True)
class ScenarioHeadlineQuantity:
    """The quantity that a scenario's headline reports.

    Attributes:
        outcome: Name of the outcome.
        scope: Country code, or `all` for the region.
        measure: `level` for the share of runs with an event, or `difference` for the change from the baseline.
    """

    outcome: str
    scope: str
    measure: str


def build_influential_parameters_table(
    worlds: StoredWorldTrajectories, headlines: Mapping[str, ScenarioHeadlineQuantity]
) -> pd.DataFrame:
    """Return the most influential parameters of each scenario in `headlines`. Empty if no parameter is sampled.

    The `draws` table is complete only for the runs that are kept year by year. The values of all runs are therefore
    recomputed from the seed and the `numbers` table, which requires the version that simulated the study.
    """
    study = worlds.study
    if not headlines or not study.has_table("numbers"):
        return pd.DataFrame()
    outcome_names = {headline.outcome for headline in headlines.values()}
    source = open_outcome_source(worlds, names=outcome_names)
    rows = []
    for scenario, headline in headlines.items():
        by_scenario = read_outcome_by_scenario(source, headline.outcome, headline.scope)
        rows += rank_scenario_assumptions(study, scenario, headline, by_scenario, source.replicates)
    return pd.DataFrame(rows)


def rank_scenario_assumptions(
    study: StoredStudy, scenario: str, quantity: ScenarioHeadlineQuantity, by_scenario: Array, replicates: NDArray[Any]
) -> list[dict[str, Any]]:
    """Return a scenario's rows of the `assumptions` table, given an outcome of shape (scenarios, runs)."""
    values = by_scenario[study.scenarios.index(scenario)]
    scenarios = [scenario]
    if quantity.measure == "difference":
        values = values - by_scenario[0]
        scenarios.append(study.scenarios[0])

    finished = ~np.isnan(values)
    values = values[finished]
    read_draws = make_draw_reader(study.manifest.seed, replicates[finished])
    table = study.table("numbers")
    numbers = dataframe_to_dicts(table[table["scenario"].isin(scenarios)])
    changed = find_changed_parameters(numbers, scenarios)
    candidates = [row for row in list_sampled_parameters(numbers, scenarios) if row["path"] not in changed]
    key = {"scenario": scenario, "outcome": quantity.outcome, "scope": quantity.scope, "measure": quantity.measure}
    is_event = quantity.measure == "level" and bool(np.isin(values, (0, 1)).all())
    return [{**key, **row} for row in rank_assumptions(values, candidates, read_draws, is_event=is_event)]


def read_outcome_by_scenario(source: PerWorldOutcomeProvider, outcome: str, scope: str) -> Array:
    """Return an outcome of the region or of one country, with shape (scenarios, runs). Unfinished runs are NaN."""
    (measured,) = source.read([outcome])
    if scope == ALL:
        return measured.total
    return measured.by_unit[:, source.units(source.outcomes[outcome].table).index(scope)]


def list_sampled_parameters(numbers: Sequence[Row], scenarios: Sequence[str]) -> list[Row]:
    """Return a row of the `numbers` table for each parameter, from the first of `scenarios` that samples it."""
    by_path: dict[str, Row] = {}
    for scenario in scenarios:
        for row in numbers:
            if row["scenario"] == scenario and row["low"] < row["high"]:
                by_path.setdefault(row["path"], row)
    return [by_path[path] for path in sorted(by_path)]


def find_changed_parameters(numbers: Sequence[Row], scenarios: Sequence[str]) -> set[str]:
    """Return the paths of the parameters that differ between some scenarios, at the start or through a policy.

    Such a parameter is part of what is compared, and not an assumption on which the comparison rests.
    """
    settings: dict[str, set[tuple[float, ...]]] = {}
    for row in numbers:
        if row["scenario"] in scenarios:
            settings.setdefault(row["path"], set()).add(tuple(row[column] for column in _SETTING_COLUMNS))
    return {path for path, distinct in settings.items() if len(distinct) > 1}


def make_draw_reader(seed: int, replicates: NDArray[Any]) -> DrawReader:
    """Return a function that recomputes the values that some runs drew for rows of the `numbers` table."""

    def read_draws(parameters: Sequence[Row]) -> Array:
        ranges = [(path_to_parameter_name(row["path"]), (row["low"], row["value"], row["high"])) for row in parameters]
        return sample_parameter_values(seed, replicates.astype(np.int64), ranges).T

    return read_draws


def iter_draw_chunks(candidates: Sequence[Row], read_draws: DrawReader, runs: int) -> Iterator[Array]:
    """Yield the values of all candidates in order, a few at a time, each chunk with shape (parameters, runs)."""
    chunk_size = max(1, MAX_CHUNK_DRAWS // runs)
    for start in range(0, len(candidates), chunk_size):
        yield read_draws(candidates[start : start + chunk_size])


def rank_assumptions(
    values: Array, candidates: Sequence[Row], read_draws: DrawReader, *, is_event: bool = False
) -> list[dict[str, Any]]:
    """Find the parameters with the strongest trend in a result, and measure the result at their ends.

    Args:
        values: The result in each run, shape (runs,).
        candidates: The `path`, `unit` and `meaning` of each sampled parameter.
        read_draws: Provides the values of candidates.
        is_event: Whether the result is 0 or 1 in every run.

    Returns:
        At most `MAX_ASSUMPTIONS` rows. Significant ones come first, by decreasing gap between their two ends.
    """
    if not candidates or not len(values):
        return []
    chunks = iter_draw_chunks(candidates, read_draws, len(values))
    correlations = np.concatenate([correlate_with_parameter_ranks(values, draws) for draws in chunks])
    tests = assess_trends(correlations, len(values))

    rows = []
    for index in np.argsort(-np.abs(correlations), kind="stable")[:MAX_ASSUMPTIONS]:
        candidate = candidates[index]
        (draws,) = read_draws([candidate])
        rows.append(
            {
                "parameter": candidate["path"],
                "unit": candidate["unit"],
                "meaning": candidate["meaning"],
                "significant": bool(tests.significant[index]),
                "correlation": float(correlations[index]),
                "q_value": float(tests.q_values[index]),
                "result": float(values.mean()),
                **_measure_ends(values, draws, is_event=is_event),
                "candidates": len(candidates),
                "worlds": len(values),
            }
        )
    rows.sort(key=lambda row: (not row["significant"], -abs(row["high_result"] - row["low_result"])))
    return [{"rank": rank, **row} for rank, row in enumerate(rows, start=1)]


def _measure_ends(values: Array, draws: Array, *, is_event: bool) -> dict[str, float]:
    """Return the range of a parameter and the mean result in the runs with its lowest and its highest values."""
    order = np.argsort(draws, kind="stable")
    size = max(1, len(draws) // END_GROUPS)
    columns = {}
    for end, runs in (("low", order[:size]), ("high", order[-size:])):
        mean, ci_low, ci_high = mean_with_confidence_interval(values[runs])
        if is_event:
            ci_low, ci_high = wilson_interval(np.array(values[runs].sum()), size)
        columns[f"{end}_from"] = float(draws[runs].min())
        columns[f"{end}_to"] = float(draws[runs].max())
        columns[f"{end}_result"] = float(mean)
        columns[f"{end}_ci_low"] = float(ci_low)
        columns[f"{end}_ci_high"] = float(ci_high)
    return columns
