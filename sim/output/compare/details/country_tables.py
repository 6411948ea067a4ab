"""Tables with a row for each country: its postures, its alignment and its trust in the last year."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace

from sim.common.schema.outcomes.builtin import ALIGNMENT, MARGIN_AT_END, TRUST
from sim.common.utils.formatting import (
    MINUS,
    MISSING_VALUE,
    describe_posture_margin,
    format_fixed_decimals,
    format_percent_without_symbol,
)
from sim.common.utils.text_table import TextTable
from sim.output.compare.answer.standings import count_allies_and_members, read_final_posture_shares
from sim.output.compare.details.result_tables import VERDICT_TONES, OutcomeDifference
from sim.output.shared.terminal_layout import ARROW, format_change
from sim.studies.analysis.results import StudyResults

ALLY_OR_MEMBER = "ally or pact"
"""Key for the sum of the postures `ally` and `pact`. Without it, joining a pact would look like a lost alliance."""

PostureShares = Mapping[str, float]
"""Share of runs by posture, including `ALLY_OR_MEMBER`."""


def read_shares_with_allies_and_members(results: StudyResults, scenario: str) -> dict[str, PostureShares]:
    """Return the share of runs in which each country ends in each posture, and as `ALLY_OR_MEMBER`."""
    by_country = read_final_posture_shares(results, scenario)
    return {code: {**shares, ALLY_OR_MEMBER: count_allies_and_members(shares)} for code, shares in by_country.items()}


def describe_alignment_scale(results: StudyResults) -> str:
    """Return the ends of the alignment scale, such as `-1 (China) to +1 (the US)`."""
    return results.insert_power_names(f"{MINUS}1 ({{challenger}}) to +1 ({{hub}})")


def list_shown_scenarios(results: StudyResults, scenario: str) -> tuple[str, ...]:
    """Return the scenarios whose values a cell shows: the baseline, if there is one, and the given scenario."""
    return (results.scenarios[0], scenario) if results.is_comparison else (scenario,)


def format_posture_cells(shares: Sequence[PostureShares], postures: Sequence[str]) -> list[str]:
    """Format a country's percentage of runs in some postures, given its shares in one or two scenarios."""
    return [
        format_change(format_percent_without_symbol(shares[0][name]), format_percent_without_symbol(shares[-1][name]))
        for name in postures
    ]


def format_alignment_cell(results: StudyResults, scenarios: Sequence[str], code: str) -> str:
    """Format a country's mean final alignment in one or two scenarios."""
    return _format_country_means(results, scenarios, ALIGNMENT.name, code)


def format_trust_cell(results: StudyResults, scenarios: Sequence[str], code: str) -> str:
    """Format a country's mean final trust in one or two scenarios, on the scale from 0 to 1 that `--set` takes."""
    return _format_country_means(results, scenarios, TRUST.name, code)


def _format_country_means(results: StudyResults, scenarios: Sequence[str], outcome: str, code: str) -> str:
    """Format a country's mean of a built-in outcome. A dash if the study lacks it."""
    rows = [results.level_rows(scenario, outcome, "country").get(code) for scenario in scenarios]
    values = [format_fixed_decimals(row["mean"]) for row in rows if row is not None]
    if not values:
        return MISSING_VALUE
    return format_change(values[0], values[-1])


def sort_countries_by_alignment(results: StudyResults, scenario: str) -> list[str]:
    """Return the country codes, starting with the country that ends closest to the hub."""
    rows = results.level_rows(scenario, ALIGNMENT.name, "country")
    return sorted(results.countries, key=lambda code: -round(rows[code]["mean"], 9) if code in rows else 0)


def drop_empty_columns(table: TextTable) -> TextTable:
    """Return a table without the columns in which every value is missing."""
    columns = zip(table.headers, zip(*table.rows, strict=True), strict=True)
    return table.drop_columns(*(header for header, cells in columns if set(cells) == {MISSING_VALUE}))


def _describe_shown_scenarios(results: StudyResults, scenario: str) -> str:
    return ARROW.join(results.manifest.title(name) for name in list_shown_scenarios(results, scenario))


def tabulate_final_country_postures(results: StudyResults, scenario: str) -> TextTable:
    """Tabulate how often each country ends in each posture. A comparison gives both scenarios."""
    by_scenario = [
        read_shares_with_allies_and_members(results, name) for name in list_shown_scenarios(results, scenario)
    ]
    all_shares = [shares for by_country in by_scenario for shares in by_country.values()]
    postures = [posture for posture in results.postures if any(shares[posture] for shares in all_shares)]
    headers = ["Country", *map(results.share_label, postures)]
    note = ""
    if "ally" in postures and "pact" in postures:
        postures.append(ALLY_OR_MEMBER)
        headers.append(f"{results.posture_label('ally')} or member")
        note = f"The last column is the sum of “{results.share_label('ally')}” and “{results.posture_label('pact')}”."

    rows = []
    for code in sort_countries_by_alignment(results, scenario):
        cells = format_posture_cells([by_country[code] for by_country in by_scenario], postures)
        rows.append((results.manifest.country(code), *cells))
    title = f"Posture in {results.last_year}, % of runs: {_describe_shown_scenarios(results, scenario)}"
    return TextTable(headers, rows, title, note)


def tabulate_final_country_alignment(results: StudyResults, scenario: str, *codes: str) -> TextTable:
    """Tabulate the final alignment and trust of the given countries, or of all, and how firm their postures are."""
    scenarios = list_shown_scenarios(results, scenario)
    changes = results.effect_rows(ALIGNMENT.name, scenario, "country")
    differences = {code: OutcomeDifference(results.outcomes[ALIGNMENT.name], row) for code, row in changes.items()}
    margins = results.level_rows(scenario, MARGIN_AT_END.name, "country")

    rows = []
    styles = []
    for code in codes or sort_countries_by_alignment(results, scenario):
        rows.append(
            (
                results.manifest.country(code),
                format_alignment_cell(results, scenarios, code),
                differences[code].cell_text if differences else MISSING_VALUE,
                format_trust_cell(results, scenarios, code),
                describe_posture_margin(margins[code]["mean"]) if code in margins else MISSING_VALUE,
            )
        )
        if differences:
            styles.append(VERDICT_TONES[differences[code].verdict])

    headers = (
        "Country",
        "Alignment",
        "Difference [90% CI]",
        results.insert_power_names("Trust in {hub}"),
        "Posture held",
    )
    title = f"Alignment and trust in {results.last_year}: {_describe_shown_scenarios(results, scenario)}"
    note = (
        f"Alignment runs from {describe_alignment_scale(results)} and includes drift within a posture. Trust runs from "
        "0 to 1. Posture held: how firmly, by its lead in utility over the next best."
    )
    return replace(drop_empty_columns(TextTable(headers, rows, title, note)), row_styles=styles)
