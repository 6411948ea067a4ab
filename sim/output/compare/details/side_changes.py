"""The table of who changes sides, and when."""

from __future__ import annotations

from sim.common.utils.formatting import MISSING_VALUE, format_count, format_percent, format_year
from sim.common.utils.messages import capitalize_first, format_points
from sim.common.utils.text_table import TextTable
from sim.studies.analysis.results import Row, StudyResults

SIDE_CHANGES_TITLE = "Who changes sides, and when"

MIN_MOVES_FOR_YEAR = 5
"""The median year of fewer moves is not shown, because it would be noise."""


def tabulate_side_changes(results: StudyResults, scenario: str) -> TextTable:
    """Tabulate each country's chance of moving towards either power, and the median year of its first such move."""
    cells = {(row["scenario"], row["country"], row["towards"]): row for row in results.rows("side_changes")}
    own_rows = results.scenario_rows("side_changes", scenario)
    if not own_rows:
        return TextTable([], [])
    shown = list(dict.fromkeys((results.scenarios[0], scenario)))
    directions = ("hub", "challenger")

    def describe(code: str) -> list[str]:
        described = [capitalize_first(results.manifest.country(code))]
        for towards in directions:
            rows = [cells[name, code, towards] for name in shown]
            described += [
                " \N{RIGHTWARDS ARROW} ".join(format_percent(row["share"]) for row in rows),
                _format_median(rows[-1]),
            ]
        return described

    codes = sorted(results.countries, key=lambda code: -sum(cells[scenario, code, to]["share"] for to in directions))
    headers = ["Country"]
    for towards in directions:
        headers += [results.insert_power_names(f"Towards {{{towards}}}"), "Median year"]
    margin = max(max(row["high"] - row["share"], row["share"] - row["low"]) for row in own_rows)
    points = format_points(f"{100 * margin:.0f}")
    note = (
        f"Share of {format_count(int(own_rows[0]['worlds']), 'run')} in which the country ever holds a posture closer "
        f"to that power than its first, to within {points} (90% CI). The year is that of the first "
        "such move. Conquests, and allies that join a pact, do not count."
    )
    title = " \N{RIGHTWARDS ARROW} ".join(map(results.scenario_title, shown))
    if len(shown) > 1:
        note += f" Years are those under {results.manifest.title(scenario)}."
    return TextTable(headers, [describe(code) for code in codes], title, note)


def _format_median(row: Row) -> str:
    return (
        format_year(row["median_year"]) if round(row["share"] * row["worlds"]) >= MIN_MOVES_FOR_YEAR else MISSING_VALUE
    )
