"""The sections on countries: every country in a run, and those that move in a comparison."""

from __future__ import annotations

from collections.abc import Sequence

from sim.common.utils.formatting import format_percent
from sim.common.utils.text_table import TextTable
from sim.output.text.compact_layout import (
    format_change,
    format_compact_table,
    keep_together,
    pad_to_width,
    split_header,
    wrap_lines,
)
from sim.output.text.country_tables import (
    ALLY_OR_MEMBER,
    PostureShares,
    describe_alignment_scale,
    drop_empty_columns,
    format_alignment_cell,
    format_posture_cells,
    format_trust_cell,
    label_posture_column,
    list_shown_scenarios,
    name_final_posture_outcome,
    read_final_posture_shares,
    sort_countries_by_alignment,
)
from sim.output.text.effects import get_alignment_changes
from sim.output.text.overview.heading import label_scenario_columns
from sim.output.text.overview.sections import OverviewSection, SectionPriority
from sim.output.text.phrases import MIN_HEADLINE_EFFECT, is_significant_row
from sim.output.text.targets import list_targeted_countries
from sim.studies.analysis.results import StudyResults

_MIN_SHOWN_SHARE = 0.005
"""A posture gets a column if some country ends in it in at least this share of runs."""

_MIN_CLEAR_SHARE = 0.6
"""A country's most common posture is given with its share of runs if that is lower than this."""

_MIN_ROWS = 3


def find_most_common_posture(results: StudyResults, shares: PostureShares) -> str:
    """Return a country's most common final posture. `ally` and `pact` count together if it reaches both."""
    candidates = list(results.postures)
    if shares.get("ally") and shares.get("pact"):
        candidates.append(ALLY_OR_MEMBER)
    return max(candidates, key=lambda posture: shares[posture])


def _tabulate_countries(results: StudyResults, codes: Sequence[str], title: str, note: str = "") -> list[str]:
    """Format the final postures, alignment and trust of some countries in a run or a comparison of two scenarios."""
    scenario = results.scenarios[-1]
    scenarios = list_shown_scenarios(results, scenario)
    by_scenario = [read_final_posture_shares(results, name) for name in scenarios]
    shown_shares = [by_country[code] for by_country in by_scenario for code in codes]
    postures = [name for name in results.postures if any(shares[name] >= _MIN_SHOWN_SHARE for shares in shown_shares)]
    if results.is_comparison and "pact" in postures:
        postures = [ALLY_OR_MEMBER if name == "ally" else name for name in postures]

    rows = []
    for code in codes:
        shares = format_posture_cells([by_country[code] for by_country in by_scenario], postures)
        indices = (format_alignment_cell(results, scenarios, code), format_trust_cell(results, scenarios, code))
        rows.append((results.manifest.country(code), *shares, *indices))
    alignment = "Alignment\n\N{MINUS SIGN}1 to +1"
    trust = "Trust\n0 to 1"
    headers = ("", *(split_header(label_posture_column(results, name)) for name in postures), alignment, trust)
    table = drop_empty_columns(TextTable(headers, rows, title, note))
    return format_compact_table(table, optional_columns=(trust, alignment) if results.is_comparison else ())


def build_all_countries_section(results: StudyResults) -> OverviewSection:
    """Show every country of a run, or as many as fit on the screen."""
    codes = sort_countries_by_alignment(results, results.scenarios[0])
    title = results.insert_power_names(
        f"In {results.last_year}: posture in % of runs, alignment (+1 is {{hub}}) and trust in {{hub}}"
    )
    lines = _tabulate_countries(results, codes, title)
    return OverviewSection(
        _list_versions_with_fewer_rows(lines, len(codes)), SectionPriority.ESSENTIAL, is_shortened_last=True
    )


def _list_versions_with_fewer_rows(lines: Sequence[str], n_rows: int) -> list[list[str]]:
    """Return a table whose last `n_rows` lines are countries, and its versions without the last of them."""
    counts = range(2, n_rows - _MIN_ROWS + 1)
    shorter = [[*lines[:-count], f"{count} more countries: see --details or summary.md."] for count in counts]
    return [list(lines), *shorter]


# --- Two scenarios ---


def list_moving_countries(results: StudyResults) -> list[str]:
    """List the countries that the last scenario targets, then those that move, with the largest move first.

    Countries that are invited to a pact do not count as moving, because the table of signatures shows them.
    """
    scenario = results.scenarios[-1]
    invited = {vote["country"] for vote in results.scenario_rows("pact_votes", scenario)}
    alignments = get_alignment_changes(results, scenario)
    sizes = {}
    for code in results.countries:
        outcomes = map(name_final_posture_outcome, results.postures)
        rows = [
            alignments.get(code),
            *(results.comparison_rows(name, scenario, "country").get(code) for name in outcomes),
        ]
        size = max((abs(row["difference"]) for row in rows if row and is_significant_row(row)), default=0.0)
        if code not in invited and round(size, 9) >= MIN_HEADLINE_EFFECT:
            sizes[code] = round(size, 9)
    targeted = [code for code in list_targeted_countries(results, scenario) if code not in invited]
    return list(dict.fromkeys([*targeted, *sorted(sizes, key=lambda code: -sizes[code])]))


def build_compared_countries_section(results: StudyResults) -> OverviewSection:
    """Show the countries that are targeted or move. If no table shows any country, list the most common postures."""
    moving = list_moving_countries(results)
    if not moving:
        has_signatures = bool(results.scenario_rows("pact_votes", results.scenarios[-1]))
        return OverviewSection([] if has_signatures else [_list_countries_by_posture(results)], SectionPriority.HIGH)
    title = f"Posture in {results.last_year}, % of runs ({format_change(*label_scenario_columns(results))})"
    table = _tabulate_countries(results, moving, title)
    return OverviewSection(_list_versions_with_fewer_rows(table, len(moving)), SectionPriority.HIGH)


def _list_countries_by_posture(results: StudyResults) -> list[str]:
    """List the countries by their most common final posture in the last scenario."""
    before, after = (read_final_posture_shares(results, name) for name in results.scenarios)
    codes = results.countries
    postures = {code: find_most_common_posture(results, after[code]) for code in codes}
    is_same = all(
        before[code][postures[code]] >= max(before[code][name] for name in results.postures) for code in codes
    )
    where = "the same in both scenarios" if is_same else label_scenario_columns(results)[-1]
    lines = wrap_lines(f"Most common posture in {results.last_year} ({where}):")

    order = [*results.postures, ALLY_OR_MEMBER]
    labels = {name: label_posture_column(results, name) for name in reversed(order) if name in postures.values()}
    width = min(max(map(len, labels.values())), 30)
    for posture, label in labels.items():
        members = [code for code in codes if postures[code] == posture]
        names = sorted(_name_with_share_if_uncertain(results, code, after[code][posture]) for code in members)
        lines += wrap_lines(", ".join(names), f"  {pad_to_width(label, width)}  ")
    return lines


def _name_with_share_if_uncertain(results: StudyResults, code: str, share: float) -> str:
    """Name a country, with the share of runs in its most common posture if that is far from certain."""
    name = results.manifest.country(code)
    return keep_together(name if share >= _MIN_CLEAR_SHARE else f"{name} ({format_percent(share)})")


# --- Three or more scenarios ---


def build_alignment_by_scenario_section(results: StudyResults, scenarios: Sequence[str]) -> OverviewSection:
    """Show each country's final alignment in a column per scenario, with the largest difference first."""
    changes = [get_alignment_changes(results, name) for name in scenarios[1:]]
    if not all(changes):
        return OverviewSection([], SectionPriority.HIGH)
    codes = sorted(
        results.countries, key=lambda code: -round(max(abs(rows[code]["difference"]) for rows in changes), 9)
    )
    baseline_shares = read_final_posture_shares(results, scenarios[0])
    rows = []
    for code in codes:
        posture = find_most_common_posture(results, baseline_shares[code])
        cells = [format_alignment_cell(results, [name], code) for name in scenarios]
        rows.append((results.manifest.country(code), *cells, label_posture_column(results, posture)))
    posture_header = "Most common in A"
    headers = ("", *(results.manifest.letter(name) for name in scenarios), posture_header)
    title = f"Alignment in {results.last_year}, from {describe_alignment_scale(results)}"
    lines = format_compact_table(TextTable(headers, rows, title), optional_columns=[posture_header])
    return OverviewSection(_list_versions_with_fewer_rows(lines, len(codes)), SectionPriority.HIGH)
