"""The `sides` and `postures` figures: the share of worlds in each posture, at the end and over time."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from itertools import product

from matplotlib.figure import Figure

from sim.output.plotting.colours import posture_colour
from sim.output.plotting.forms.areas import Stack, draw_areas
from sim.output.plotting.forms.chart import Chart
from sim.output.plotting.forms.rows import PERCENT_SCALE, Entry, RowPanel, describe_margin_of_shares, draw_rows
from sim.output.shared.figure_titles import name_series
from sim.studies.analysis.results import StudyResults

_MAX_BARS = 60
_MIN_COUNTRIES = 4


def plot_final_posture_shares(results: StudyResults, *, countries: Sequence[str] = ()) -> dict[str, Figure]:
    """Draw the final postures, with one stacked bar for each country and scenario."""
    if "postures" not in results.tables:
        return {}
    limit = max(_MIN_COUNTRIES, _MAX_BARS // len(results.scenarios))
    codes = countries or results.countries_by_change[:limit]
    notes = [describe_margin_of_shares(results.path_world_count)]
    if not countries and limit < len(results.countries):
        notes.append(f"The {limit} of {len(results.countries)} countries that differ most are shown.")
    series = name_series(results, results.scenarios)
    entries = []
    labels: set[str] = set()
    for code, scenario in product(codes, series):
        shares = read_final_postures(results, scenario, code)
        parts = {label: 100 * share for label, share in shares.items()}
        entries.append(Entry(results.manifest.country(code), series=series[scenario], parts=parts))
        labels.update(parts)
    chart = Chart(results, f"Postures in {results.last_year}", notes, build_posture_legend(results, labels))
    return {"sides": draw_rows(chart, [RowPanel("", "% of runs", entries, "none", PERCENT_SCALE)])}


def plot_posture_shares_over_time(results: StudyResults, *, countries: Sequence[str] = ()) -> dict[str, Figure]:
    """Draw the share of worlds in each posture over time, with a row per country and a column per scenario."""
    if "postures" not in results.tables:
        return {}
    columns: dict[str, dict[str, Stack]] = {}
    labels: set[str] = set()
    for scenario, title in name_series(results, results.scenarios).items():
        frame = results.posture_share_frame(scenario)
        columns[title] = {}
        for code in countries or results.countries_by_change:
            paths = zip(results.postures, frame.loc[code].to_numpy().T, strict=True)
            stack = {results.share_label(posture): shares for posture, shares in paths if shares.any()}
            columns[title][results.manifest.country(code)] = stack
            labels.update(stack)
    notes = [describe_margin_of_shares(results.path_world_count)]
    chart = Chart(results, "Postures over time", notes, build_posture_legend(results, labels))
    return {"postures": draw_areas(chart, columns)}


def read_final_postures(results: StudyResults, scenario: str, code: str) -> dict[str, float]:
    """Return the share of runs in which a country ends in each posture, by label. Shares of zero are left out."""
    shares = zip(results.postures, results.final_posture_shares(scenario)[code], strict=True)
    return {results.share_label(posture): share for posture, share in shares if share}


def _get_posture_alignment(results: StudyResults, posture: str) -> float:
    """Return a posture's side, from -1 to 1. If the study does not store it, estimate it from the posture's rank."""
    estimate = 2 * results.postures.index(posture) / max(len(results.postures) - 1, 1) - 1
    return results.posture_sides.get(posture, estimate)


def build_posture_legend(results: StudyResults, labels: Collection[str]) -> dict[str, str]:
    """Return the colours of the postures with some labels, from the challenger's side to the hub's."""
    colours = {}
    for posture in results.postures:
        label = results.share_label(posture)
        if label in labels:
            colours[label] = posture_colour(posture, _get_posture_alignment(results, posture))
    return colours
