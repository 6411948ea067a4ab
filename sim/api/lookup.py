"""Resolve the outcome, country and flashpoint names that users pass to a study's methods.

A scope is what an outcome is measured for: a country code, a flashpoint ID, or `ALL` for the whole region.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Set
from typing import TYPE_CHECKING

from sim.common.parsing.country_names import to_country_code
from sim.common.schema.expressions import list_outcome_names_without_suffix, match_outcome_names, resolve_outcome_name
from sim.common.schema.outcomes import ALL, UNIT_COLUMNS, Outcome
from sim.errors import InputError, SourceLocation, suggest_similar_name
from sim.studies.analysis.conditions import normalise_outcome_scope_syntax

if TYPE_CHECKING:
    from sim.common.schema.manifest import Manifest
    from sim.studies.analysis.results import StudyResults


def resolve_outcome_and_scope(results: StudyResults, name: str, of: str | None) -> tuple[Outcome, str, str]:
    """Return the outcome that a user named, the kind of its scope ("country", "flashpoint" or `ALL`), and the scope."""
    if of is None:
        name, of = split_outcome_and_scope(name, results.outcomes)
    outcome = results.outcomes[expand_abbreviated_outcome_name(name, results.outcomes)]
    if of is None:
        return outcome, ALL, ALL
    scope_kind = UNIT_COLUMNS[outcome.table] or ALL
    known_scopes = set(results.level_rows(results.scenarios[0], outcome.name, scope_kind)) - {ALL}
    return outcome, scope_kind, resolve_country_or_flashpoint(results.manifest, of, known_scopes, outcome.name)


def split_outcome_and_scope(name: str, known_outcomes: Collection[str]) -> tuple[str, str | None]:
    """Split `side.end of JPN` or `side.end.JPN` into outcome and scope. The scope is None if there is none."""
    stem, _, scope = normalise_outcome_scope_syntax(name).rpartition(".")
    if match_outcome_names(name, known_outcomes) or not match_outcome_names(stem, known_outcomes):
        return name, None
    return stem, scope.replace("_", " ")


def expand_abbreviated_outcome_name(name: str, known_outcomes: Collection[str]) -> str:
    """Return an outcome's full name, given that name or an unambiguous stem. Raise `InputError` if it is unknown."""
    full_name = resolve_outcome_name(name, known_outcomes, SourceLocation("study"))
    if full_name is None:
        raise make_unknown_name_error(
            "outcome", name, [*known_outcomes, *list_outcome_names_without_suffix(known_outcomes)]
        )
    return full_name


def resolve_country_or_flashpoint(manifest: Manifest, of: str, known_scopes: Set[str], quantity: str) -> str:
    """Return the code of a country or flashpoint that is given by code or name.

    Args:
        manifest: The study's manifest, which has the names.
        of: The user's input.
        known_scopes: The scopes for which the quantity was measured.
        quantity: Name of the quantity, for error messages.
    """
    places = {**manifest.facts.countries, **manifest.facts.flashpoints}
    codes_by_name = {place.name.casefold(): code for code, place in places.items()}
    candidates = (
        of,
        of.upper(),
        of.lower().replace(" ", "_"),
        codes_by_name.get(of.casefold(), ""),
        to_country_code(of),
    )
    for code in candidates:
        if code in known_scopes:
            return code
    if known_scopes <= {ALL}:
        raise InputError.at("of", f"{quantity} is measured for the whole region, not for '{of}'")
    raise make_unknown_name_error(
        "country or flashpoint", of, {*known_scopes, *(place.name for place in places.values())}
    )


def make_unknown_name_error(category: str, name: str, known_names: Iterable[str]) -> InputError:
    """Return the error for a name that a study does not have, with a suggestion."""
    return InputError.at("study", f"has no {category} '{name}'", suggest_similar_name(name, known_names))
