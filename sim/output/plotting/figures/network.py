"""The `network` figure: the hub's treaties and partnerships, the pact, and the ties between countries.

Each panel has the hub in the centre and the countries on a ring, in the same order. Data coordinates are inches from
the centre.
"""

from __future__ import annotations

import math
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

import numpy as np
from matplotlib.artist import Artist
from matplotlib.axes import Axes
from matplotlib.collections import LineCollection
from matplotlib.figure import Figure
from matplotlib.lines import Line2D
from numpy.typing import NDArray

from sim.common.utils.formatting import format_percent
from sim.common.utils.messages import capitalize_first
from sim.output.plotting.charts import FigureLayout, add_text_annotation, draw_labelled_circle
from sim.output.plotting.colours import POSTURE_COLOURS
from sim.output.plotting.figures.comparison import (
    describe_compared_scenarios,
    get_study_posture_colour,
    is_pact_led_by_hub,
)
from sim.output.plotting.style import (
    FIGURE_MARGIN,
    FIGURE_WIDTH,
    LOSS_COLOUR,
    MUTED_COLOUR,
    TEXT_COLOUR,
    count_wrapped_text_lines,
    wrap_to_width,
)
from sim.output.plotting.tooltips import add_area_tooltip, add_point_tooltip
from sim.output.text.phrases import format_run_share
from sim.studies.analysis.results import StudyResults

Array = NDArray[np.float64]
Pair = tuple[str, str]

MIN_DRAWN_SHARE = 0.05
"""A treaty, partnership or pact is drawn if it exists in at least this share of a panel's runs."""

MIN_DRAWN_TIE = 0.3
"""Ties between countries are drawn from this depth. Almost every pair has a shallower one."""

_MAX_SHARE_FOR_PACT_PANEL = 0.95
"""A pact that is in force more often than this needs no panel of its own."""

_PACT = "pact"
_TREATY = "treaty"
_PARTNERSHIP = "partnership"
_TIE = "tie"
_EDGE_COLOURS = {_PACT: LOSS_COLOUR, _TREATY: POSTURE_COLOURS["ally"], _PARTNERSHIP: "#a5cdee", _TIE: "#b9bdc4"}

# Line widths in points, for a share or a depth of 1.
_FULL_WIDTH = 4.5
_FULL_TIE_WIDTH = 1.8

# Lengths in inches.
_NODE_RADIUS = 0.175
_HUB_RADIUS = 0.23
_CLEARANCE = 0.15
_RING_LENGTH_PER_NODE = 0.42
_MIN_PANEL_WIDTH = 2.5
_MAX_RING_RADIUS = 1.6
_PANEL_PADDING = 0.1
_PANEL_HEADER = 0.45
_NOTE_LINE_HEIGHT = 0.15
_NOTE_CHAR_WIDTH = 0.061
_TITLE_CHAR_WIDTH = 0.085


@dataclass(frozen=True, slots=True)
class _NetworkPanel:
    """The network at the end of a set of runs.

    Attributes:
        scenario: Name of the scenario.
        runs: Says which of its runs are included.
        postures: The share of those runs in each posture, by country code and posture.
        pact_pairs: The share of those runs in which both countries of a pair are pact members.
    """

    scenario: str
    runs: str
    postures: Mapping[str, Mapping[str, float]]
    pact_pairs: Mapping[Pair, float]


def plot_alliance_network(results: StudyResults, *, countries: Sequence[str] = ()) -> dict[str, Figure]:
    """Draw each scenario's final network, and another for the runs that end with a pact if only some do."""
    if "postures" not in results.tables or "levels" not in results.tables or results.manifest.facts.hub is None:
        return {}
    panels = [panel for scenario in results.scenarios for panel in _iter_scenario_panels(results, scenario)]
    codes = list(countries) or _order_countries(results, panels)

    inner_width = FIGURE_WIDTH - 2 * FIGURE_MARGIN
    node_margin = _NODE_RADIUS + _PANEL_PADDING
    min_width = max(_MIN_PANEL_WIDTH, len(codes) * _RING_LENGTH_PER_NODE / math.pi + 2 * node_margin)
    n_rows = math.ceil(len(panels) / max(1, int(inner_width / min_width)))
    n_columns = math.ceil(len(panels) / n_rows)
    width = inner_width / n_columns
    radius = min(width, max(min_width, 2 * (_MAX_RING_RADIUS + node_margin))) / 2 - node_margin
    height = 2 * (radius + node_margin)
    row_height = _PANEL_HEADER + height

    notes = "\n".join(wrap_to_width(note, inner_width, _NOTE_CHAR_WIDTH) for note in _iter_notes(results, codes))
    notes_height = _NOTE_LINE_HEIGHT * count_wrapped_text_lines(notes)
    layout = FigureLayout(
        title=f"The alliance network in {results.last_year}: {describe_compared_scenarios(results)}",
        subtitle=_format_subtitle(results, panels),
        source=results.format_source_note(),
        height=n_rows * row_height + notes_height + 0.1,
        legend=_build_legend(results, panels, codes),
    )
    angles = np.pi / 2 - 2 * np.pi * np.arange(len(codes)) / len(codes)  # clockwise from the top
    positions = dict(zip(codes, radius * np.column_stack([np.cos(angles), np.sin(angles)]), strict=True))
    for index, panel in enumerate(panels):
        row, column = divmod(index, n_columns)
        axes = layout.add_axes(row * row_height + _PANEL_HEADER, height, column * width, width)
        axes.set(xlim=(-width / 2, width / 2), ylim=(-height / 2, height / 2))
        axes.set_axis_off()
        _draw_panel(axes, results, panel, positions)
        title = results.scenario_title(panel.scenario, int(width / _TITLE_CHAR_WIDTH))
        add_text_annotation(axes, title, (0, height / 2), (0, 19), size=10, weight="bold", ha="center")
        add_text_annotation(axes, panel.runs, (0, height / 2), (0, 6), size=8.5, color=MUTED_COLOUR, ha="center")
    layout.add_note(notes, n_rows * row_height + 0.05)
    return {"network": layout.figure}


# --- Data ---


def _iter_scenario_panels(results: StudyResults, scenario: str) -> Iterator[_NetworkPanel]:
    """Yield the panel of all of a scenario's runs, followed by that of the runs with a pact if it differs."""
    postures = {
        code: dict(zip(results.postures, shares, strict=True))
        for code, shares in results.final_posture_shares(scenario).items()
    }
    links = results.scenario_rows("links", scenario)
    pact_pairs = {(row["first"], row["second"]): row["value"] for row in links if row["kind"] == _PACT}
    yield _NetworkPanel(scenario, "all runs", postures, pact_pairs)

    pact_rows = results.scenario_rows("pact_postures", scenario)
    if not pact_rows:
        return
    n_runs = int(results.path_frame(scenario, "countries.member")["worlds"].iloc[0])
    pact_share = pact_rows[0]["worlds"] / n_runs
    if MIN_DRAWN_SHARE <= pact_share <= _MAX_SHARE_FOR_PACT_PANEL:
        pact_postures: dict[str, dict[str, float]] = {}
        for row in pact_rows:
            pact_postures.setdefault(row["country"], {})[row["posture"]] = row["share"]
        # Members exist only while the pact is in force, so dividing gives the conditional share.
        conditional_pairs = {pair: share / pact_share for pair, share in pact_pairs.items()}
        yield _NetworkPanel(
            scenario, f"the {format_run_share(pact_share)} with a pact", pact_postures, conditional_pairs
        )


def _order_countries(results: StudyResults, panels: Sequence[_NetworkPanel]) -> list[str]:
    """Order the countries from the closest to the hub to the furthest, but spread pact members around the ring."""

    def mean_rank(code: str) -> float:
        return sum(rank * panels[0].postures[code][posture] for rank, posture in enumerate(results.postures))

    ranked = sorted(results.countries, key=lambda code: (-round(mean_rank(code), 2), code))
    members = [
        code for code in ranked if any(panel.postures[code].get(_PACT, 0) >= MIN_DRAWN_SHARE for panel in panels)
    ]
    ordered = [code for code in ranked if code not in members]
    # Evenly spaced members form a polygon around the hub. Two are placed as if there were three.
    for index, member in enumerate(members):
        ordered.insert(index * len(ranked) // max(len(members), 3), member)
    return ordered


def _measure_hub_links(results: StudyResults, panel: _NetworkPanel, code: str) -> dict[str, float]:
    """Return the share of a panel's runs with each kind of link between the hub and a country, if it is drawn."""
    shares = dict.fromkeys((_PACT, _TREATY, _PARTNERSHIP), 0.0)
    for posture in results.manifest.facts.postures:
        share = panel.postures[code].get(posture.name, 0.0)
        if posture.name == _PACT:
            shares[_PACT] += share if is_pact_led_by_hub(results, panel.scenario) else 0.0
        elif posture.treaty:
            shares[_TREATY] += share
        elif posture.side > 0:
            shares[_PARTNERSHIP] += share
    return {kind: share for kind, share in shares.items() if share >= MIN_DRAWN_SHARE}


def _select_pact_pairs(panel: _NetworkPanel, codes: Sequence[str]) -> dict[Pair, float]:
    """Return the pairs of pact members that are drawn, with their shares of runs."""
    pairs = panel.pact_pairs.items()
    return {pair: share for pair, share in pairs if share >= MIN_DRAWN_SHARE and set(pair) <= set(codes)}


def _select_ties(results: StudyResults, codes: Sequence[str]) -> dict[Pair, float]:
    """Return the base-year ties that are drawn, with their depths."""
    ties = results.manifest.facts.ties
    return {tie.pair: tie.value for tie in ties if tie.value >= MIN_DRAWN_TIE and set(tie.pair) <= set(codes)}


def _find_modal_posture(panel: _NetworkPanel, code: str) -> str:
    """Return a country's most common posture in a panel's runs."""
    shares = panel.postures[code]
    return max(shares, key=lambda posture: shares[posture])


# --- Text ---


def _format_subtitle(results: StudyResults, panels: Sequence[_NetworkPanel]) -> str:
    """Explain the layout and the panels."""
    text = results.insert_power_names("Lines join {hub} to its allies and partners.")
    if len(panels) > len(results.scenarios):
        text += " Runs that end with a pact are also shown separately."
    return text


def _iter_notes(results: StudyResults, codes: Sequence[str]) -> Iterator[str]:
    """Yield the notes below the panels, which explain line widths and codes."""
    note = (
        "Circles: most common posture. Width of coloured lines: share of the panel's runs with that link "
        f"(legend: 100%; under {format_percent(MIN_DRAWN_SHARE)} omitted)."
    )
    if _select_ties(results, codes):
        note += f" Grey lines: security ties between countries at the start, of strength {MIN_DRAWN_TIE} to 1."
    if not all(is_pact_led_by_hub(results, scenario) for scenario in results.scenarios):
        note += results.insert_power_names(
            " Members of a pact without {hub} have no spoke, even if they keep a treaty."
        )
    yield note
    no_break = "\N{NO-BREAK SPACE}"
    yield ", ".join(f"{code} {results.manifest.country(code)}".replace(" ", no_break) for code in sorted(codes)) + "."


def _label_edge(results: StudyResults, kind: str) -> str:
    """Return the display name of a kind of link."""
    labels = {_PACT: "Pact", _TREATY: "{hubs} treaty", _PARTNERSHIP: "{hubs} partnership", _TIE: "Security tie"}
    return capitalize_first(results.insert_power_names(labels[kind]))


def _build_legend(results: StudyResults, panels: Sequence[_NetworkPanel], codes: Sequence[str]) -> list[Artist]:
    """Return an entry for each kind of link and each posture that is drawn."""
    kinds = {kind for panel in panels for code in codes for kind in _measure_hub_links(results, panel, code)}
    if any(_select_pact_pairs(panel, codes) for panel in panels):
        kinds.add(_PACT)
    if _select_ties(results, codes):
        kinds.add(_TIE)
    handles: list[Artist] = []
    for kind, colour in _EDGE_COLOURS.items():
        if kind in kinds:
            width = _FULL_TIE_WIDTH if kind == _TIE else _FULL_WIDTH
            label = _label_edge(results, kind)
            handles.append(Line2D([], [], color=colour, linewidth=width, solid_capstyle="butt", label=label))

    drawn_postures = {_find_modal_posture(panel, code) for panel in panels for code in codes}
    marker: Any = {"marker": "o", "markersize": 9, "linestyle": "none"}
    for posture in reversed(results.postures):
        if posture in drawn_postures:
            colour = _get_node_colour(results, posture)
            handles.append(Line2D([], [], color=colour, label=results.posture_label(posture), **marker))
    return handles


# --- Drawing ---


def _get_node_colour(results: StudyResults, posture: str) -> str:
    """Return the colour of a country in a posture. Pact members match the pact's lines."""
    return _EDGE_COLOURS[_PACT] if posture == _PACT else get_study_posture_colour(results, posture)


def _draw_panel(axes: Axes, results: StudyResults, panel: _NetworkPanel, positions: Mapping[str, Array]) -> None:
    """Draw the ties, the pact, the spokes and the nodes of one panel, in that order."""
    codes = list(positions)
    name = f"{results.scenario_title(panel.scenario)}, {panel.runs}"
    ring = np.array(list(positions.values()))
    edges: list[tuple[Array, str, float]] = []  # the points, kind and width of each line
    for (first, second), depth in _select_ties(results, codes).items():
        edges.append((_trace_chord(positions[first], positions[second], ring), _TIE, _FULL_TIE_WIDTH * depth))
    for (first, second), share in _select_pact_pairs(panel, codes).items():
        points = _trace_chord(positions[first], positions[second], ring)
        edges.append((points, _PACT, _FULL_WIDTH * share))
        pair = f"{results.manifest.country(first)} and {results.manifest.country(second)}"
        x, y = points[len(points) // 2]
        add_point_tooltip(axes, x, y, f"{name}, {pair}: both pact members in {format_run_share(share)}")
    for code, position in positions.items():
        edges += _trace_spoke(position, _measure_hub_links(results, panel, code))
    axes.add_collection(
        LineCollection(
            [points for points, _, _ in edges],
            colors=[_EDGE_COLOURS[kind] for _, kind, _ in edges],
            linewidths=[width for _, _, width in edges],
            capstyle="butt",
        ),
        autolim=False,
    )

    hub = results.manifest.facts.hub
    assert hub is not None
    draw_labelled_circle(axes, (0, 0), _HUB_RADIUS, TEXT_COLOUR, hub.code)
    for code, (x, y) in positions.items():
        colour = _get_node_colour(results, _find_modal_posture(panel, code))
        draw_labelled_circle(axes, (x, y), _NODE_RADIUS, colour, code)
        shares = [
            f"{results.posture_label(posture)} {format_percent(share)}"
            for posture, share in panel.postures[code].items()
            if share >= MIN_DRAWN_SHARE
        ]
        tooltip = f"{name}, {results.manifest.country(code)}: {', '.join(shares)}"
        add_area_tooltip(axes, (x - _NODE_RADIUS, x + _NODE_RADIUS), (y - _NODE_RADIUS, y + _NODE_RADIUS), tooltip)


def _trace_spoke(end: Array, shares: Mapping[str, float]) -> Iterator[tuple[Array, str, float]]:
    """Yield the points, kind and width of the parallel strands that join the hub to a country."""
    normal = np.array([-end[1], end[0]]) / np.hypot(*end)
    offset = -_FULL_WIDTH * sum(shares.values()) / 2
    for kind, share in shares.items():
        width = _FULL_WIDTH * share
        shift = normal * (offset + width / 2) / 72  # from points to inches
        yield np.array([shift, end + shift]), kind, width
        offset += width


def _trace_chord(start: Array, end: Array, ring: Array) -> Array:
    """Return points along a line between two countries, bent to clear the hub and the other nodes on the `ring`."""
    middle = (start + end) / 2
    normal = np.array([start[1] - end[1], end[0] - start[0]]) / math.dist(start, end)
    distance = float(middle @ normal)
    max_distance = math.inf
    are_neighbours = math.dist(start, end) < 1.01 * math.dist(ring[0], ring[1])
    if not are_neighbours:
        max_distance = math.hypot(*start) - _NODE_RADIUS - _CLEARANCE
    bent_distance = min(max(abs(distance), _HUB_RADIUS + _CLEARANCE), max_distance)
    bend = math.copysign(bent_distance, distance) - distance
    t = np.linspace(0, 1, 15 if bend else 3)[:, None]
    points: Array = start + t * (end - start) + 4 * t * (1 - t) * bend * normal
    return points
