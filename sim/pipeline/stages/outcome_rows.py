"""Resolve `--outcome` and `--country` to the rows of the tables that they ask for."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from contextlib import suppress
from dataclasses import replace
from typing import TYPE_CHECKING

from sim.common.schema.outcomes import ALL
from sim.common.schema.outcomes.builtin import ALIGNMENT, CONQUERED_AT_END, MEAN_TRUST, MEMBERS, NUCLEAR
from sim.common.schema.outcomes.lists import COST_OUTCOMES, MAIN_HUB_OUTCOMES, names_of
from sim.common.schema.outcomes.on_request import POWER_COLUMNS, find_power_role
from sim.errors import InputError, SourceLocation
from sim.pipeline.outcome_selection import COUNTRY_OPTION, OUTCOME_OPTION, OutcomeSelection

if TYPE_CHECKING:
    from sim.common.schema.outcomes import Outcome
    from sim.common.schema.outcomes.catalogue import OutcomeCatalogue
    from sim.common.schema.outcomes.resolver import OutcomeResolver, ScopedOutcome

_LOCATION = SourceLocation(OUTCOME_OPTION)
_ANY_POSTURE = re.compile(r"(?i)(likeliest[ _])?postures?((@| in )(?P<year>\d{4}))?")


def resolve_selection(
    selection: OutcomeSelection, resolver: OutcomeResolver, *, each_unit: bool = True
) -> list[ScopedOutcome]:
    """Return the selected outcomes, one for each row. Without `--outcome`, these are the countries' main ones.

    Args:
        selection: What the user typed.
        resolver: The outcomes of a study, or of its scenarios.
        each_unit: Whether an outcome of the region also stands for that of every country or flashpoint.

    Raises:
        InputError: A name is unknown, or a sweep did not measure what it names.
    """
    codes = resolver.countries.with_powers().resolve_list(selection.countries, COUNTRY_OPTION)
    texts = [text for value in selection.outcomes for text in resolver.split_list(value, _LOCATION)]
    if selection.outcomes and not texts:
        raise InputError.at(OUTCOME_OPTION, "needs a name")
    if selection.countries and not codes:
        raise InputError.at(COUNTRY_OPTION, "needs a name")
    if not texts:
        return [row for code in codes for row in _list_main_outcomes(resolver, code, codes)]

    rows: list[ScopedOutcome] = []
    for text in texts:
        for name in _expand_postures(text, resolver):
            rows += _list_rows(resolver, name, codes, each_unit=each_unit)
    return list({row.key: row for row in rows}.values())


def _expand_postures(text: str, resolver: OutcomeResolver) -> list[str]:
    """Return the outcome of each posture if a text asks for postures in general, or else the text."""
    if match := _ANY_POSTURE.fullmatch(text):
        year = f"@{match['year']}" if match["year"] else ""
        return [name + year for name in resolver.outcomes if name.startswith("posture.") and name.endswith(".end")]
    return [text]


def describe_ignored_countries(selection: OutcomeSelection, rows: Iterable[ScopedOutcome]) -> list[str]:
    """Return a warning for each of the resolved outcomes that `--country` does not apply to."""
    if not (selection.countries and selection.outcomes):
        return []
    outcomes = [row.outcome for row in rows if not find_power_role(row.outcome)]
    names = dict.fromkeys(outcome.name for outcome in outcomes if not _is_by_country(outcome))
    return [f"{COUNTRY_OPTION} has no effect on {name}, which is not measured by country" for name in names]


def check_ranking_can_give(rows: Iterable[ScopedOutcome], ranked: ScopedOutcome, catalogue: OutcomeCatalogue) -> None:
    """Raise `InputError` for a group or an outcome that a ranking without yearly tables would not measure."""
    for row in rows:
        lacks_outcome = not catalogue.is_standard(row.outcome.name) and row.outcome.name != ranked.outcome.name
        lacks_group = row.is_group and row.key != ranked.key
        if lacks_outcome or lacks_group:
            name = row.key if lacks_group else row.outcome.name
            raise InputError.at(OUTCOME_OPTION, f"{name} needs the yearly tables; add --keep, or rank by it")


def _list_rows(resolver: OutcomeResolver, text: str, codes: Sequence[str], *, each_unit: bool) -> list[ScopedOutcome]:
    """Return the rows of one outcome: the scope in its name and the given countries, or else all that it has."""
    selected = resolver.resolve(text, _LOCATION)
    regional = replace(selected, outcome=resolver.outcomes[selected.outcome.name], scope=ALL, scope_name="", members=())
    rows = [] if selected.scope == ALL else [selected]
    if codes and (role := find_power_role(selected.outcome)):
        name = selected.outcome.name.removeprefix(f"{role}_")
        if name in resolver.outcomes:
            rows, regional = [selected], replace(regional, outcome=resolver.outcomes[name])
    if _is_by_country(regional.outcome):
        rows += [resolver.add_scope(regional, code, _LOCATION) for code in codes]
    if rows:
        return rows

    for unit in _list_units(resolver, regional.outcome) if each_unit else ():
        with suppress(InputError):  # a sweep measures only some of them
            rows.append(resolver.add_scope(regional, unit, _LOCATION))
    return [*rows, regional]


def _is_by_country(outcome: Outcome) -> bool:
    return outcome.table == "countries" and outcome.across != "only"


def _list_units(resolver: OutcomeResolver, outcome: Outcome) -> list[str]:
    """Return the countries or flashpoints for which an outcome is measured, in the order of their names."""
    if outcome.across == "only":
        return []
    names = resolver.countries.countries if _is_by_country(outcome) else resolver.flashpoints
    return sorted(names, key=names.__getitem__)


def _list_main_outcomes(resolver: OutcomeResolver, code: str, selected: Sequence[str]) -> list[ScopedOutcome]:
    """Return what `--country` alone shows of a country. Beside the challenger, the hub shows what both have."""
    postures = [name for name, outcome in resolver.outcomes.items() if _is_final_posture(name, outcome)]
    others = (CONQUERED_AT_END, MEMBERS, NUCLEAR, MEAN_TRUST, *COST_OUTCOMES)
    names = [ALIGNMENT.name, *reversed(postures), *names_of(others)]
    role = resolver.countries.find_role(code)
    if role:
        names = list(POWER_COLUMNS)
    names = [f"{name}.{code}" for name in names]
    if role == "hub" and resolver.countries.roles.get("challenger") not in selected:
        names = list(names_of(MAIN_HUB_OUTCOMES))
    rows = []
    for name in names:
        with suppress(InputError):  # a sweep measures only some of them
            rows.append(resolver.resolve(name, _LOCATION))
    if not rows:
        advice = f"run it again with {OUTCOME_OPTION} {names[0]}"
        raise InputError.at(COUNTRY_OPTION, f"the sweep measured no main outcome of {code}; {advice}")
    return rows


def _is_final_posture(name: str, outcome: Outcome) -> bool:
    return name == f"posture.{outcome.equals}.end"
