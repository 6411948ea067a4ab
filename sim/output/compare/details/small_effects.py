"""Say why a change to a scenario has little effect on what countries choose, from their utility terms."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from sim.common.utils.formatting import (
    format_fixed_decimals,
    format_signed,
)
from sim.output.shared.pacts import read_terms
from sim.output.shared.phrases import format_country_name
from sim.studies.analysis.changes import list_differences
from sim.studies.analysis.results import Row, StudyResults
from sim.studies.explanation.utility_breakdown import BREAKDOWN_TERMS

SMALL_CHANGE = 0.05
"""Choices change little if no share of runs and no country's mean side (-1 to 1) moves by this much."""

MIN_SHIFT = 0.005
"""The smallest change in utility that is reported, in % of GDP a year."""


_UTILITY_UNIT = "% of GDP a year"


def explain_small_effect(results: StudyResults, scenario: str) -> list[str]:
    """Return a paragraph on why a scenario's overrides change few choices; none if they change many.

    It sets the change in one country's utility against what it would take to alter its choice.
    Studies without the table `choice_shifts` get no explanation.
    """
    shifts = results.scenario_rows("choice_shifts", scenario)
    votes = _pair_pact_votes(results, scenario)
    if not shifts or not _changes_few_choices(results, scenario, votes):
        return []

    changed_countries = _list_changed_countries(results, scenario)
    candidates = changed_countries or results.countries
    if invited := [code for code in candidates if code in votes]:
        code = max(invited, key=lambda code: abs(votes[code][1]["worth"] - votes[code][0]["worth"]))
        reason = _describe_gain_from_signing(results, code, *votes[code], is_one_of_several=len(invited) > 1)
    elif rows := [row for row in shifts if row["country"] in candidates]:
        row = max(rows, key=lambda row: abs(row["lead_after"] - row["lead_before"]))
        reason = _describe_lead(results, row, is_one_of_several=len(rows) > 1, is_uninvited=bool(votes))
    else:
        return []
    return [f"Why choices change little: {reason}"]


def _pair_pact_votes(results: StudyResults, scenario: str) -> dict[str, tuple[Row, Row]]:
    """Return the rows of `pact_votes` before and after the change, for the countries that are invited in both."""
    before = {row["country"]: row for row in results.scenario_rows("pact_votes", results.scenarios[0])}
    after = results.scenario_rows("pact_votes", scenario)
    return {row["country"]: (before[row["country"]], row) for row in after if row["country"] in before}


def _changes_few_choices(results: StudyResults, scenario: str, votes: Mapping[str, tuple[Row, Row]]) -> bool:
    rows = [*results.effect_rows("side.end", scenario, "country").values()]
    rows += results.effect_rows("members.end", scenario, "country").values()
    rows += results.effect_rows("pact_in_force.ten_years", scenario).values()
    differences = [row["difference"] for row in rows]
    differences += [after["signs"] - before["signs"] for before, after in votes.values()]
    return all(abs(difference) < SMALL_CHANGE for difference in differences)


def _list_changed_countries(results: StudyResults, scenario: str) -> Sequence[str]:
    """Return the simulated countries whose parameters are overridden; none if any override concerns something else."""
    paths = [override.path.split(".") for override in list_differences(results.manifest, scenario)]
    codes = [parts[1] if parts[0] == "countries" and len(parts) > 1 else "" for parts in paths]
    return list(dict.fromkeys(codes)) if set(codes) <= set(results.countries) else []


def _describe_gain_from_signing(
    results: StudyResults, code: str, before: Row, after: Row, *, is_one_of_several: bool
) -> str:
    """Set the change in a country's gain from signing the pact against the spread of that gain over runs."""
    changes = {term: value - read_terms(before)[term] for term, value in read_terms(after).items()}
    country = format_country_name(results, code)
    if is_one_of_several:
        country += ", the invited country most affected"
    spread = f"{format_signed(before['low'])} to {format_signed(before['high'])}"
    return (
        f"for {country}, signing at the first offer is worth {format_signed(before['worth'])}{_UTILITY_UNIT} "
        f"({spread} in 90% of runs). {_describe_shift(results, changes, 'this')}"
    )


def _describe_lead(results: StudyResults, row: Row, *, is_one_of_several: bool, is_uninvited: bool) -> str:
    """Set the change in the lead of a country's posture over its best alternative against that lead."""
    changes = read_terms(row, BREAKDOWN_TERMS)
    country = format_country_name(results, row["country"])
    if is_one_of_several:
        country += ", the most affected,"
    subject = f"{country} is not invited to the pact, and" if is_uninvited else country
    postures = [results.posture_label(row[column]) for column in ("posture", "alternative")]
    direction = "above" if row["lead_before"] >= 0 else "below"
    lead = format_fixed_decimals(abs(row["lead_before"]))
    return (
        f"{subject} values '{postures[0]}' {lead}{_UTILITY_UNIT} {direction} '{postures[1]}' in {int(row['year'])}. "
        + _describe_shift(results, changes, "this lead" if row["lead_before"] >= 0 else f"'{postures[0]}'")
    )


def _describe_shift(results: StudyResults, changes: Mapping[str, float], target: str) -> str:
    """Say by how much a difference in utility changes, and through which term, or which two terms cancel."""
    total = sum(changes.values())
    largest, *others = sorted(changes, key=lambda term: -abs(changes[term]))
    if abs(changes[largest]) < MIN_SHIFT:
        return f"No utility term moves {target} by as much as {2 * MIN_SHIFT:g}."

    def format_term(term: str) -> str:
        return f"{results.term_label(term)} {format_signed(changes[term])}"

    sentence = f"The change moves {target} by {format_signed(total)}"
    if format_signed(total) == format_signed(changes[largest]):
        return f"{sentence}, through {results.term_label(largest)}."
    named_terms = [term for term in (largest, others[0]) if abs(changes[term]) >= MIN_SHIFT]
    return f"{sentence} ({', '.join(map(format_term, named_terms))})."
