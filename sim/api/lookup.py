"""Look up the outcomes that users pass to a study's methods, and say what a study lacks."""

from __future__ import annotations

from collections.abc import Iterable
from typing import TYPE_CHECKING

from sim.common.schema.outcomes import ALL
from sim.errors import InputError, SourceLocation, suggest_similar_name

if TYPE_CHECKING:
    from sim.common.schema.outcomes.resolver import ScopedOutcome
    from sim.studies.analysis.results import StudyResults

_MEANT_ATTRIBUTES = {
    ("summary", "summarise", "summarize", "describe", "report", "show"): ("in_short", "answer"),
    ("to_dataframe", "to_frame", "to_pandas", "to_df", "dataframe", "df", "data", "results"): (
        "to_frame",
        "differences",
        "terms",
        "table",
    ),
    ("save",): ("to_folder",),
    ("to_csv", "to_excel", "to_parquet"): ("export",),
    ("runs", "replicates"): ("worlds",),
}
"""Names from other libraries, and the attributes that do their job. A study suggests the first that it has."""

_FUNCTION_CALLS = {
    **dict.fromkeys(("explain", "brief", "explore"), "study, ..."),
    **dict.fromkeys(("run", "compare", "sweep", "ask"), "..."),
}
"""Commands that are functions of `sim` rather than methods of a study, and their arguments."""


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


def make_unknown_attribute_error(study: object, name: str) -> AttributeError:
    """Return the error for an attribute that a study does not have, with the one that was probably meant."""
    known = [attribute for attribute in dir(study) if not attribute.startswith("_")]
    meant = [attribute for names, attributes in _MEANT_ATTRIBUTES.items() if name in names for attribute in attributes]
    nearest = next((attribute for attribute in meant if attribute in known), None) or suggest_similar_name(name, known)
    advice = f"did you mean '{nearest}'?" if nearest else f"print(study) shows its summary. It has {', '.join(known)}"
    if name in _FUNCTION_CALLS:
        advice = f"call sim.{name}({_FUNCTION_CALLS[name]})"
    return AttributeError(f"'{type(study).__name__}' object has no attribute '{name}'; {advice}", name=name)


def make_unknown_name_error(category: str, name: str, known_names: Iterable[str]) -> InputError:
    """Return the error for a name that a study does not have, with a suggestion."""
    return InputError.at("study", f"has no {category} '{name}'", suggest_similar_name(name, known_names))
