"""Look up the outcomes that users pass to a study's methods."""

from __future__ import annotations

from collections.abc import Iterable
from typing import TYPE_CHECKING

from sim.common.schema.outcomes import ALL
from sim.errors import InputError, SourceLocation, suggest_similar_name

if TYPE_CHECKING:
    from sim.common.schema.outcomes.resolver import ScopedOutcome
    from sim.studies.analysis.results import StudyResults


def resolve_outcome_argument(results: StudyResults, name: str, of: str | None = None) -> ScopedOutcome:
    """Return the outcome that the arguments `outcome` and `of` of a method name."""
    for argument, value in (("outcome", name), ("of", "" if of is None else of)):
        if not isinstance(value, str):
            raise InputError.at(argument, f"must be a name, not {value!r}")
    resolver = results.outcome_resolver
    selected = resolver.resolve(name, SourceLocation("outcome"))
    if of is None:
        return selected
    if selected.scope != ALL:
        raise InputError.at("of", f"'{name}' already names {selected.scope_name}; give the scope only once")
    return resolver.add_scope(selected, of, SourceLocation("of"))


def make_unknown_name_error(category: str, name: str, known_names: Iterable[str]) -> InputError:
    """Return the error for a name that a study does not have, with a suggestion."""
    return InputError.at("study", f"has no {category} '{name}'", suggest_similar_name(name, known_names))
