"""Read the actors of a network and their strengths, leaving out totals, regions and missing values."""

from __future__ import annotations

import math
import re
from collections.abc import Collection, Sequence
from typing import NamedTuple

import numpy as np

from sim.common.parsing.country_names import find_unique_country_code
from sim.common.parsing.table_layout import TableRow
from sim.extras.analyses.networks.io.columns import is_total_label
from sim.extras.analyses.networks.io.context import NetworkReadContext, format_truncated_name_list
from sim.extras.analyses.networks.io.country_codes import (
    canonical_country_key,
    is_region_or_aggregate_name,
    normalise_case_and_punctuation,
)
from sim.extras.analyses.networks.io.table import NetworkInputTable
from sim.model.numerics import Floats

_TOTAL_TOLERANCE = 0.01  # relative; published values are rounded


class _ActorRow(NamedTuple):
    """A table row and the name of the actor that it describes."""

    row: TableRow
    name: str

    @property
    def line(self) -> int:
        return self.row[0]


def read_network_actor_role_table(
    context: NetworkReadContext, table: NetworkInputTable, roles: Sequence[str]
) -> tuple[tuple[str, ...], list[Floats]]:
    """Return the names of the n actors in a table, and an array of non-negative values, shape (n,), for each role."""
    (names,) = table.read_names("actor")
    actors = [_ActorRow(row, name) for row, name in zip(table.sheet.rows, names, strict=True)]
    keys = {canonical_country_key(name) for name in names}
    actors = context.select_year_rows(table, actors, is_snapshot=len(keys) == len(names))
    actors = _drop_total_row(context, table, actors, roles)
    actors = _drop_region_and_incomplete_rows(context, table, actors, roles)

    names = [actor.name for actor in actors]
    context.ambiguity.add_file(table, [actor.row for actor in actors], names)
    table.check_actor_count(set(names))
    _check_actor_names(table, actors)
    values = [np.array(_read_actor_values(table, actors, role)) for role in roles]
    if len(actors) < 2:
        table.sheet.report(0, "must contain at least two actors", position=0)
    table.sheet.raise_if_invalid()
    return tuple(names), values


def _read_actor_values(table: NetworkInputTable, actors: Sequence[_ActorRow], role: str) -> list[float]:
    return [table.read_number(row, role, f"the {role} of {name or 'an actor'}", minimum=0.0) for row, name in actors]


def _check_actor_names(table: NetworkInputTable, actors: Sequence[_ActorRow]) -> None:
    """Report names that are empty, repeated or contain a semicolon."""
    first_by_spelling: dict[str, _ActorRow] = {}
    first_by_country: dict[str, _ActorRow] = {}
    for actor in actors:
        first = first_by_spelling.setdefault(normalise_case_and_punctuation(actor.name), actor)
        first = first_by_country.setdefault(canonical_country_key(actor.name), first)
        if not actor.name:
            table.report(actor.row, "actor", "the name of the actor is missing")
        elif first.line != actor.line:
            message = f"'{actor.name}' already appears in line {first.line}"
            if first.name != actor.name:
                message += f", as '{first.name}'"
            table.report(actor.row, "actor", message + table.suggest_row_filter(first.line, actor.row))
        if ";" in actor.name:
            table.report(actor.row, "actor", f"'{actor.name}' contains a semicolon, which is used to separate names")


def _drop_total_row(
    context: NetworkReadContext, table: NetworkInputTable, actors: list[_ActorRow], roles: Sequence[str]
) -> list[_ActorRow]:
    """Drop a last row labelled as a total, and report it if it is not the sum of the other rows."""
    if len(actors) < 3 or not is_total_label(actors[-1].name):
        return actors
    *others, total_row = actors
    if any(is_region_or_aggregate_name(actor.name) for actor in others):
        return actors  # The total is dropped together with the regions.

    for role in roles:
        with_value = [actor for actor in actors if not table.is_cell_missing(actor.row, role)]
        *parts, total = _read_actor_values(table, with_value, role)
        expected = math.fsum(parts)
        if len(with_value) == len(actors) and not math.isclose(total, expected, rel_tol=_TOTAL_TOLERANCE):
            message = f"this row looks like a total, but the {role} of the other rows sums to {expected:g}; remove it"
            table.report(total_row.row, "actor", message)
            return others
    context.add_note(table, f"skipped line {total_row.line}, which is the total of the other rows")
    return others


def _drop_region_and_incomplete_rows(
    context: NetworkReadContext, table: NetworkInputTable, actors: list[_ActorRow], roles: Sequence[str]
) -> list[_ActorRow]:
    """Drop regions and other aggregates, and rows with a missing value, which include subheadings."""
    names = [actor.name for actor in actors]
    codes = {find_unique_country_code(name) for name in names} - {None}

    # A group such as the European Union is an actor, unless the table also has aggregates such as "World".
    has_aggregates = any(is_region_or_aggregate_name(name, exclude_actors=True) for name in names)
    regions = [
        name
        for name in names
        if is_region_or_aggregate_name(name, exclude_actors=not has_aggregates)
        or _is_combined_country_name(name, codes)
    ]
    region_names = set(regions)
    states = [actor for actor in actors if actor.name not in region_names]
    if len(states) < 2 <= len(regions):
        # The actors only sound like regions, as the Union and the Confederate States do.
        regions = []
        states = actors

    missing = [name for row, name in states if any(table.is_cell_missing(row, role) for role in roles)]
    groups = [name for _, name in states if is_region_or_aggregate_name(name)]
    if groups and codes:
        message = "these groups are treated as actors and should not include any of the listed countries"
        context.add_note(table, f"{message}: {format_truncated_name_list(groups)}")
    if regions:
        context.add_note(table, f"skipped regions or groups: {format_truncated_name_list(regions)}")
    if missing:
        context.add_note(table, f"skipped because of missing values: {format_truncated_name_list(missing)}")
    missing_names = set(missing)
    return [actor for actor in states if actor.name not in missing_names]


def _is_combined_country_name(name: str, codes: Collection[str | None]) -> bool:
    """Return whether a name, such as Belgium-Luxembourg, combines countries that are also listed separately."""
    parts = re.split(r"\s*(?:-|/|&|\band\b)\s*", name)
    if len(parts) < 2 or find_unique_country_code(name) is not None:
        return False
    return all(find_unique_country_code(part) in codes for part in parts)
