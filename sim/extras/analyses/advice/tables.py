"""Build the rows of the tables of `pactsim advise`. The package's `TABLES` describes the columns."""

from __future__ import annotations

import math
from collections.abc import Iterator
from typing import Any

import numpy as np

from sim.common.utils.statistics import mean_with_confidence_interval
from sim.extras.analyses.advice import BASELINE_NAME
from sim.extras.analyses.advice.evaluation import Advice
from sim.studies.analysis.results import Row


def build_advice_tables(advice: Advice) -> dict[str, list[Row]]:
    """Return the rows of every table, by its name."""
    return {
        "tried": list(_iter_tried_rows(advice)),
        "settings": list(_iter_setting_rows(advice)),
        "front": list(_iter_front_rows(advice)),
        "regret": list(_iter_regret_rows(advice)),
    }


def build_advice_json(advice: Advice, tables: dict[str, list[Row]]) -> dict[str, Any]:
    """Return the entries of `--json` that hold the results."""
    rows: dict[str, list[Row]] = {}
    for row in map(dict, tables["front"]):
        member = row.pop("member")
        rows.setdefault(member, []).append(row)
    paths = [lever.path for lever in advice.evaluator.candidates.space.levers]
    front = []
    for letter, number in advice.members.items():
        levers = dict(zip(paths, advice.settings[number], strict=True))
        front.append({"member": letter, "levers": levers, "objectives": rows[letter]})
    return {
        "interrupted": advice.interrupted,
        "tried": len(advice.settings),
        "refused": len(advice.evaluator.rejections),
        "choice": advice.choice,
        "front": front,
        "as_it_is": rows[BASELINE_NAME],
        "regret": tables["regret"],
    }


def _iter_tried_rows(advice: Advice) -> Iterator[Row]:
    for number, means in enumerate(advice.means.tolist()):
        for objective, mean in zip(advice.evaluator.objectives, means, strict=True):
            yield {"candidate": number, "objective": objective.text, "mean": mean, "front": number in advice.front}


def _iter_setting_rows(advice: Advice) -> Iterator[Row]:
    for number, setting in advice.settings.items():
        for order, lever in enumerate(advice.evaluator.candidates.space.levers):
            key = {"candidate": number, "lever": lever.path, "label": lever.label, "order": order}
            value = setting[order]
            yield {**key, "value": lever.format_value(value), "place": lever.relative_position(value)}


def _iter_front_rows(advice: Advice) -> Iterator[Row]:
    estimates = np.stack(mean_with_confidence_interval(advice.values), axis=-1)
    statistics = advice.comparison.front
    shape = len(advice.members), len(advice.evaluator.objectives)
    for member, (letter, number) in enumerate({**advice.members, BASELINE_NAME: 0}.items()):
        for order, objective in enumerate(advice.evaluator.objectives):
            mean, low, high = estimates[member, order].tolist()
            row = {
                "member": letter,
                "candidate": number,
                "objective": objective.text,
                "label": objective.label,
                "unit": objective.outcome.unit if objective.outcome else "as set",
                "kind": objective.kind,
                "order": order,
                "searched": advice.means[number, order].item(),
                "mean": mean,
                "low": low,
                "high": high,
            }
            if letter == BASELINE_NAME:  # it is not compared with anything
                row.update(dict.fromkeys(statistics, math.nan))
                row.update(apart=statistics["apart"][order].item(), holds=False, chosen=False)
            else:
                for name, values in statistics.items():
                    row[name] = np.broadcast_to(values, shape)[member, order].item()
            yield row


def _iter_regret_rows(advice: Advice) -> Iterator[Row]:
    for member, letter in enumerate(advice.members):
        for order, objective in enumerate(advice.evaluator.objectives):
            for index, group in enumerate(advice.groups):
                row = {
                    "member": letter,
                    "objective": objective.text,
                    "number": group.parameter,
                    "third": group.name,
                    "number_low": group.low,
                    "number_high": group.high,
                    "worlds": int(group.mask.sum()),
                }
                for name, values in advice.comparison.regret.items():
                    row[name] = values[member, order, index].item()
                yield row
