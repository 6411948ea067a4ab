"""Tables of the wars that a scenario scripts: who fights, who wins and what it costs."""

from __future__ import annotations

import math
from collections.abc import Mapping

from sim.common.schema.outcomes import ALL
from sim.common.schema.tables import HUB_COMES, HUB_STAYS_OUT
from sim.common.utils.formatting import (
    MISSING_VALUE,
    format_fixed_decimals,
    format_percent,
    join_words,
)
from sim.common.utils.messages import capitalize_first
from sim.common.utils.text_table import TextTable
from sim.evidence.records import ValidationTarget
from sim.output.shared.phrases import format_country_name
from sim.output.shared.wars import (
    MIN_ALLY_SHARE,
    find_scripted_response,
    get_published_taiwan_war_estimates,
    group_war_rows_by_year_and_target,
    has_enough_runs,
)
from sim.studies.analysis.results import Row, StudyResults


def tabulate_scripted_war_results(results: StudyResults, scenario: str) -> list[TextTable]:
    """Tabulate, for each war that a scenario starts, who helps, how often the defender holds out and the cost."""
    return [
        _build_war_table(results, scenario, year, attacked, rows)
        for (year, attacked), rows in group_war_rows_by_year_and_target(results, scenario).items()
    ]


def _build_war_table(
    results: StudyResults, scenario: str, year: float, attacked: str, rows_by_case: Mapping[str, Row]
) -> TextTable:
    """Tabulate one war. A "case" is the subset of runs in which a country helps, or the hub does or does not."""
    estimates = get_published_taiwan_war_estimates(results, attacked)
    published_costs = estimates["taiwan_war_cost"].values if estimates else {}
    rows = []
    for case, label in _label_war_participation_cases(results, attacked, rows_by_case).items():
        row = rows_by_case.get(case)
        if not row:
            continue
        costs = [MISSING_VALUE, MISSING_VALUE]
        if case in published_costs:
            loss_with_hub = row["loss_with_hub"] if has_enough_runs(rows_by_case, HUB_COMES) else math.nan
            costs = [format_fixed_decimals(row["loss"], 0), format_fixed_decimals(loss_with_hub, 0)]
        holds = [MISSING_VALUE, MISSING_VALUE]
        if has_enough_runs(rows_by_case, case):
            holds = [format_percent(row["holds"]), f"{format_percent(row['low'])} to {format_percent(row['high'])}"]
        rows.append(
            (
                capitalize_first(results.insert_power_names(label)),
                format_percent(row["comes"]),
                MISSING_VALUE if case == attacked else format_percent(row["fights"]),
                *holds,
                *costs,
                format_fixed_decimals(published_costs.get(case, math.nan), 0),
            )
        )

    headers = (
        "Runs in which",
        "Share of runs",
        "It fights",
        f"{results.manifest.country(attacked)} holds out",
        "90% CI",
        "Cost, % of GDP",
        results.insert_power_names("If {hub} fights"),
        "Bloomberg Economics",
    )
    title = f"{results.manifest.title(scenario)}: the war of {int(year)}"
    return TextTable(headers, rows, title, _describe_public_war_support(results, estimates) if estimates else "")


def _label_war_participation_cases(
    results: StudyResults, attacked: str, rows_by_case: Mapping[str, Row]
) -> dict[str, str]:
    """Label the cases to show: all runs, the hub's two choices, and the countries that help most often."""
    labels = {attacked: "all", HUB_COMES: "{hub} fights", HUB_STAYS_OUT: "{hub} stays out"}
    helpers = [code for code in rows_by_case if code != ALL and code not in labels]
    if find_scripted_response(results, rows_by_case):
        labels |= {case: f"{labels[case]} (set by the scenario)" for case in (HUB_COMES, HUB_STAYS_OUT)}
    helpers = [code for code in helpers if rows_by_case[code]["comes"] >= MIN_ALLY_SHARE]
    for code in sorted(helpers, key=lambda code: -rows_by_case[code]["comes"]):
        labels[code] = f"{format_country_name(results, code)} opens its bases or fights"
    return labels


def _describe_public_war_support(results: StudyResults, estimates: Mapping[str, ValidationTarget]) -> str:
    """Write the note of a war table, which reports public support in allied countries and published war games."""
    for_helping = estimates["taiwan_war_help"].values
    for_fighting = estimates["taiwan_war_fight"].values
    polls = [
        f"{results.manifest.country(code)} {format_fixed_decimals(share, 0)} and "
        f"{format_fixed_decimals(for_fighting[code], 0)}%"
        for code, share in for_helping.items()
    ]
    return (
        "Cost: of the year, to the country named; in the first row, to the one attacked. Polls of 2023, public for "
        f"helping at least and for fighting if {results.insert_power_names('{hub}')} fights: {join_words(polls)}. "
        f"In none of CSIS's {estimates['taiwan_war_games'].given['games']:.0f} war games did China take Taiwan where "
        "the US fought from Japan."
    )
