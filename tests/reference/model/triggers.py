"""Read the condition of a policy, such as `alignment < 0.6 and not war.taiwan_strait`."""

from __future__ import annotations

import operator
import re
from typing import TYPE_CHECKING

from . import reporters

if TYPE_CHECKING:
    from .region import Region

COMPARISONS = {
    "<": operator.lt,
    "<=": operator.le,
    ">": operator.gt,
    ">=": operator.ge,
    "==": operator.eq,
    "!=": operator.ne,
}
LOWEST_SEVERITY = {"crisis": 1, "serious_crisis": 2, "war": 3}


def holds(condition: str, model: Region, target: str) -> bool:
    """Return whether a condition holds now. A country's column without a name is that of `target`."""
    if brackets := re.search(r"\(([^()]*)\)", condition):
        inner = holds(brackets[1], model, target)
        return holds(f"{condition[: brackets.start()]}{inner}{condition[brackets.end() :]}", model, target)
    if " or " in condition:
        return any(holds(part, model, target) for part in condition.split(" or "))
    if " and " in condition:
        return all(holds(part, model, target) for part in condition.split(" and "))

    match condition.split():
        case ["not", *rest]:
            return not holds(" ".join(rest), model, target)
        case ["True" | "False" as value]:
            return value == "True"
        case [name]:
            return read(name, model, target) > 0
        case [name, symbol, constant]:
            value = read(name, model, target)
            return COMPARISONS[symbol](value, constant if isinstance(value, str) else float(constant))
    raise NotImplementedError(condition)


def read(name: str, model: Region, target: str) -> float | str:
    """Return a recorded value or an event. A country's code or a flashpoint's key may follow after a dot."""
    column, _, place = name.partition(".")
    countries = {country.code: country for country in model.countries}
    flashpoints = {flashpoint.name: flashpoint for flashpoint in model.flashpoints}
    if column in LOWEST_SEVERITY and place not in countries:
        considered = [flashpoints[place]] if place else model.flashpoints
        return any(flashpoint.severity >= LOWEST_SEVERITY[column] for flashpoint in considered)
    if place in flashpoints:
        return reporters.FLASHPOINTS[column](flashpoints[place])
    if column in reporters.THEATRE:
        return reporters.THEATRE[column](model)
    return reporters.COUNTRIES[column](countries[place or target])
