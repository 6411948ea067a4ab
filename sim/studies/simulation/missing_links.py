"""Name the links that a reader may expect of a comparison's changes, and that the model does not have.

This reads levers and parameters, so it holds for custom policies.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any

import numpy as np
from numpy.typing import NDArray

from sim.model.links import CHANNELS, LINKS
from sim.policy.base import get_condition
from sim.policy.levers import COUNTRY_LEVERS, LEVER_SHAPES, Levers
from sim.scenario.comparison.differences import compare_settings
from sim.scenario.context import ScenarioContext
from sim.scenario.models import Scenario


def find_missing_links(
    scenarios: Sequence[Scenario], variants: Sequence[Sequence[Scenario]] = ()
) -> dict[str, tuple[str, ...]]:
    """Return, by scenario, the channels on which some change is expected to act, and none does.

    A scenario's changes are its differences from the first and, in a sweep, those of its `variants` from itself.
    """
    contexts = list(map(ScenarioContext, scenarios))
    links = {}
    for index, context in enumerate(contexts):
        changes = list(iter_changes(contexts[0], context)) if index else []
        for variant in variants[index] if variants else ():
            changes += iter_changes(context, ScenarioContext(variant))
        columns = [{cells[at] for cells in changes} for at in range(len(CHANNELS))]
        missing = [name for name, cells in zip(CHANNELS, columns, strict=True) if "0" in cells and "+" not in cells]
        if missing:
            links[context.scenario.name] = tuple(missing)
    return links


def iter_changes(before: ScenarioContext, after: ScenarioContext) -> Iterator[str]:
    """Yield the table's cells for each lever and parameter that differs. Another grid may change them all."""
    old, new = before.grid, after.grid
    if (old.countries, old.postures) != (new.countries, new.postures) or not np.array_equal(old.starts, new.starts):
        yield "+++"
        return
    yield from _compare_levers(before, after)
    for dated in (before, after):  # a reaction is a link, even if both scenarios have it
        for policy in filter(get_condition, dated.scenario.policies):
            yield from _compare_levers(dated, ScenarioContext(dated.scenario, [policy]))
    for entry in compare_settings(before.values, after.values):
        are_numbers = isinstance(entry.before, int | float) and isinstance(entry.after, int | float)
        yield _adjust(_find_cells(entry.path, after), is_cut=are_numbers and entry.after < entry.before)


def _compare_levers(before: ScenarioContext, after: ScenarioContext) -> Iterator[str]:
    old, new = _read_arrays(before.levers), _read_arrays(after.levers)
    for name, values in new.items():
        if not np.array_equal(values, old[name]):
            is_for_all = name in COUNTRY_LEVERS and (values != old[name]).reshape(-1, values.shape[-1]).any(0).all()
            yield _adjust(LINKS[name], is_cut=values.sum() < old[name].sum(), is_for_all=is_for_all)
    first, second = ({(name, value, *steps) for name, value, steps in each.levers.numbers} for each in (before, after))
    yield from (_find_cells(str(name), after) for name, *_ in first ^ second)
    if before.levers.pact != after.levers.pact:
        yield LINKS["pact_invited"]


def _adjust(cells: str, *, is_cut: bool, is_for_all: bool = False) -> str:
    """A change for all countries leaves no others, and nobody expects a cut to provoke."""
    trust, others, provocation = tuple(cells)
    return (
        trust
        + ("+" if is_for_all and trust == "+" else others)
        + ("." if is_cut and provocation == "0" else provocation)
    )


def _read_arrays(levers: Levers) -> dict[str, NDArray[Any]]:
    change = np.zeros(len(levers.offers))
    for index, body in enumerate(levers.bodies):
        if body.led and body.known:  # each founder is offered a depth of 1, unless a policy changes the institution
            change += np.abs(levers.offers[:, index] - np.array(body.members)).sum(axis=1)
    return {name: getattr(levers, name) for name in (*LEVER_SHAPES, "offers")} | {
        "hub_institution": change,
        "broken_promise": np.stack([levers.guarantee.clip(None, 0), (levers.treaty == 0) | levers.pact.replaces]),
        "pact_with_hub": np.asarray(levers.pact_invited.any(1) & levers.pact.led),
    }


def _find_cells(path: str, context: ScenarioContext) -> str:
    """Return the links of a parameter. Any but a country's may act on everything, unless the table lists it."""
    match path.split("."):
        case ["countries", _, "posture" | "treaty" as name]:
            return LINKS[f"{name}_status"]
        case ["countries", _, name, *_]:
            return LINKS.get(name, "...")
        case ["institutions", name, *_]:
            is_led = any(body.led for body in context.grid.bodies if body.name == name)
            return LINKS["hub_institution" if is_led else "offers"]
        case ["powers", code, name] if code in ("hub", context.evidence.hub.iso3):
            return LINKS.get(f"hub.{name}", "+++")
    return "+++"
