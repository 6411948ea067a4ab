"""Build the result tables and the `--json` data of `pactsim advise`. The package's `TABLES` describes the columns."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import numpy as np

from sim.common.utils.statistics import mean_with_confidence_interval
from sim.extras.analyses.advice import BASELINE_NAME
from sim.extras.analyses.advice.evaluation import PolicySearchResult

Rows = list[dict[str, Any]]

_REGRET_TAIL_QUANTILE = 0.9
"""Quantile of regret over worlds that is reported beside its mean."""


def build_advice_tables(result: PolicySearchResult) -> dict[str, Rows]:
    """Return the rows of every table, by table name."""
    return {
        "tried": _build_evaluated_candidate_rows(result),
        "settings": _build_lever_setting_rows(result),
        "front": _build_pareto_front_rows(result),
        "regret": _build_regret_rows(result),
    }


def build_pareto_front_json(result: PolicySearchResult, tables: Mapping[str, Rows]) -> dict[str, Any]:
    """Return the entries of `--json` that describe the front."""
    rows_by_member: dict[str, Rows] = {}
    for row in tables["front"]:
        columns = dict(row)
        member = columns.pop("member")
        rows_by_member.setdefault(member, []).append(columns)

    paths = [lever.path for lever in result.levers]
    front = [
        {"member": letter, "levers": dict(zip(paths, setting, strict=True)), "objectives": rows_by_member[letter]}
        for letter, setting in zip(result.member_letters, result.member_settings, strict=True)
    ]
    return {
        "choice": result.recommended_letter,
        "front": front,
        "as_it_is": rows_by_member[BASELINE_NAME],
        "regret": tables["regret"],
    }


def _build_evaluated_candidate_rows(result: PolicySearchResult) -> Rows:
    """Return one row per candidate and objective. Candidate 0 is the baseline, so settings are numbered from 1."""
    front_candidates = {index + 1 for index in result.front_indices}
    rows = []
    for candidate, means in enumerate([result.baseline_means, *result.means]):
        on_front = candidate in front_candidates
        for objective, mean in zip(result.objectives, means, strict=True):
            rows.append({"candidate": candidate, "objective": objective.text, "mean": float(mean), "front": on_front})
    return rows


def _build_lever_setting_rows(result: PolicySearchResult) -> Rows:
    """Return one row per candidate and lever."""
    rows = []
    for candidate, setting in enumerate(result.settings, start=1):
        for order, (lever, value) in enumerate(zip(result.levers, setting, strict=True)):
            row = {
                "candidate": candidate,
                "lever": lever.path,
                "label": lever.label,
                "order": order,
                "value": lever.format_value(value),
                "place": lever.relative_position(value),
            }
            rows.append(row)
    return rows


def _build_pareto_front_rows(result: PolicySearchResult) -> Rows:
    """Return one row per verified member and objective, followed by the rows of the baseline."""
    comparison = result.comparison
    mean, low, high = mean_with_confidence_interval(comparison.values)
    statistics = {
        "searched": np.vstack([result.member_means, result.baseline_means]),
        "mean": mean,
        "low": low,
        "high": high,
    }

    # The baseline is not compared with anything, so it gets NaN in these columns.
    difference, difference_low, difference_high = comparison.difference_intervals[..., 0]
    member_statistics = {
        "difference": difference,
        "difference_low": difference_low,
        "difference_high": difference_high,
        "regret": comparison.regrets.mean(axis=2),
        "regret_tail": np.quantile(comparison.regrets, _REGRET_TAIL_QUANTILE, axis=2),
        "worst": comparison.relative_shortfalls.max(axis=2),
    }
    baseline_row = np.full(len(result.objectives), np.nan)
    for column, values in member_statistics.items():
        statistics[column] = np.vstack([values, baseline_row])

    names = [*result.member_letters, BASELINE_NAME]
    candidates = [index + 1 for index in result.member_indices] + [0]
    stays_on_front = [*comparison.stays_on_front.tolist(), False]
    rows = []
    for member, name in enumerate(names):
        for order, objective in enumerate(result.objectives):
            row = {
                "member": name,
                "candidate": candidates[member],
                "objective": objective.text,
                "label": objective.label,
                "unit": "as set" if objective.outcome is None else objective.outcome.unit,
                "kind": objective.kind,
                "order": order,
                **{column: float(values[member, order]) for column, values in statistics.items()},
                "apart": bool(comparison.members_differ[order]),
                "holds": stays_on_front[member],
                "chosen": member == comparison.recommended,
            }
            rows.append(row)
    return rows


def _build_regret_rows(result: PolicySearchResult) -> Rows:
    """Return one row per verified member, objective and group of worlds."""
    comparison = result.comparison
    difference, difference_low, difference_high = comparison.difference_intervals
    rows = []
    for cell in np.ndindex(comparison.shortfalls.shape):
        member, objective_index, group_index = cell
        group = comparison.groups[group_index]
        row = {
            "member": result.member_letters[member],
            "objective": result.objectives[objective_index].text,
            "number": group.parameter,
            "third": group.name,
            "number_low": group.low,
            "number_high": group.high,
            "worlds": int(group.mask.sum()),
            "mean": float(comparison.values[member, objective_index][group.mask].mean()),
            "shortfall": float(comparison.shortfalls[cell]),
            "relative": float(comparison.relative_shortfalls[cell]),
            "difference": float(difference[cell]),
            "difference_low": float(difference_low[cell]),
            "difference_high": float(difference_high[cell]),
            "fails": bool(comparison.fails_in_group[cell]),
        }
        rows.append(row)
    return rows
