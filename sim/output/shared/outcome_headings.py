"""Say what the numbers of an outcome are: its unit, its years, and the place that each row is about."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING

from sim.common.schema.manifest import find_measured_years
from sim.common.schema.outcomes import ALL, FIRST_YEARS, YEAR_SEPARATOR, Outcome, define_for_scope, strip_suffix
from sim.common.schema.outcomes.labels import label_unit_of_country
from sim.common.schema.outcomes.on_request import find_power_role
from sim.common.utils.formatting import MINUS
from sim.common.utils.messages import capitalize_first
from sim.scenario.names.country_resolvers import build_study_resolver

if TYPE_CHECKING:
    from sim.common.schema.outcomes.resolver import ScopedOutcome
    from sim.studies.analysis.results import StudyResults

_PERIODS: Mapping[str, str] = {
    "end": "in {last}",
    "mean": "mean of {span}",
    "sum": "total of {span}",
    "any": "highest of {span}",
    "first_ten_years": "highest of {span}",
}
"""By `Outcome.when`."""

LATE_OFFER_NOTE = "The pact can form later. For all years: --outcome pact.ever"

_PERIOD_OF_EVENT = "at any time in {span}"

_REGION_LABELS: Mapping[str, str] = {
    "only": "Region",
    "mean": "Region, mean",
    "sum": "Region, total",
    "gdp": "Region, weighted by GDP",
    "capability": "Region, weighted by forces",
}
"""By `Outcome.across`."""


def find_outcome_years(results: StudyResults, outcome: Outcome) -> tuple[int, int] | None:
    """Return the first and the last year that an outcome covers. None if they differ between a sweep's points."""
    if results.manifest.kind == "sweep":
        years = find_measured_years(results.manifest)
    else:
        years = int(results.years[0]), results.last_year
    if years is None:
        return None
    first, last = years[0], outcome.until or years[1]
    if outcome.when == "first_ten_years":
        last = min(last, first + FIRST_YEARS - 1)
    return (last, last) if outcome.when == "end" else (first, last)


def describe_period(results: StudyResults, outcome: Outcome) -> str:
    """Say how an outcome combines which years, such as "mean of 2026-2030" or "in 2030"."""
    if years := find_outcome_years(results, outcome):
        span, last = f"{years[0]}-{years[1]}", str(years[1])
    else:
        last = str(outcome.until or "the last year")
        span = "the first ten years" if outcome.when == "first_ten_years" else f"the years up to {last}"
    is_event = outcome.when in ("any", "first_ten_years") and define_for_scope(outcome).is_fraction
    template = _PERIOD_OF_EVENT if is_event else _PERIODS[outcome.when]
    return template.format(span=span, last=last)


def name_outcome(results: StudyResults, selected: ScopedOutcome) -> str:
    """Return an outcome's label without its year."""
    return _remove_year(results, selected).base_label


def name_unit(results: StudyResults, selected: ScopedOutcome) -> str:
    """Return an outcome's unit without its years."""
    outcome = _remove_year(results, selected)
    outcome = replace(outcome, unit=outcome.undated_unit)
    unit = outcome.unit if selected.scope == ALL else label_unit_of_country(outcome)
    return unit.replace(" -1 ", f" {MINUS}1 ")


def _remove_year(results: StudyResults, selected: ScopedOutcome) -> Outcome:
    outcome = results.outcomes[selected.outcome.name.partition(YEAR_SEPARATOR)[0]]
    return outcome if selected.scope == ALL else define_for_scope(outcome)


def format_outcome_heading(results: StudyResults, selected: ScopedOutcome) -> str:
    """Return the heading of an outcome's table, such as "Trust in the US (trust.end): probability, in 2045"."""
    outcome = selected.outcome
    measure = f"{name_unit(results, selected)}, {describe_period(results, outcome)}"
    return f"{name_outcome(results, selected)} ({outcome.name}): {measure}"


def label_places(results: StudyResults, rows: Sequence[ScopedOutcome]) -> list[str]:
    """Label the rows of an outcome's table. The region states its unit if the countries have another."""
    labels = []
    for row in rows:
        if row.is_group:
            labels.append(capitalize_first(row.scope_name))
        elif row.scope != ALL:
            labels.append(row.scope_name)
        elif role := find_power_role(row.outcome):
            labels.append(capitalize_first(results.insert_power_names(f"{{{role}}}")))
        elif row.outcome.unit == rows[0].outcome.unit:
            labels.append(_REGION_LABELS[row.outcome.across])
        else:
            labels.append(f"Region ({name_unit(results, row)})")
    return labels


def define_groups(results: StudyResults, rows: Sequence[ScopedOutcome]) -> list[str]:
    """Return a note with the members of each institution among the rows."""
    groups = dict.fromkeys(row.scope for row in rows if row.is_group)
    definitions = (build_study_resolver(results.manifest).define_group(group) for group in groups)
    return [f"{definition}." for definition in definitions if definition]


def describe_conquered(rows: Sequence[ScopedOutcome]) -> list[str]:
    """Return a note if the region or a group is among the rows, and its value omits conquered countries."""
    if any(row.outcome.omits_conquered and (row.scope == ALL or row.is_group) for row in rows):
        return ["A value for several countries leaves out those that are conquered."]
    return []


def spell_single_year(results: StudyResults, outcome: Outcome) -> str:
    """Return the name of a mean's value in its last year, such as `trust.end@2030`. Empty for other outcomes."""
    if outcome.when != "mean":
        return ""
    years = find_outcome_years(results, outcome)
    name = f"{strip_suffix(outcome.name)}.end{YEAR_SEPARATOR}{years[1] if years else outcome.until}"
    return name if name in results.outcomes else ""


def group_by_outcome(rows: Sequence[ScopedOutcome]) -> list[list[ScopedOutcome]]:
    """Return the rows of each outcome's table, with the region last."""
    groups: dict[str, list[ScopedOutcome]] = {}
    for row in rows:
        groups.setdefault(row.outcome.name, []).append(row)
    return [sorted(group, key=lambda row: row.scope == ALL) for group in groups.values()]
