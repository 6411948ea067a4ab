"""Draw a network as discs on a ring, connected by lines. Positions and sizes are in inches."""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

import numpy as np
from matplotlib.axes import Axes
from matplotlib.collections import LineCollection
from matplotlib.figure import Figure
from matplotlib.lines import Line2D

from sim.common.schema.provenance import format_study_provenance
from sim.model.numerics import Floats
from sim.output.plotting.charts import FigureLayout, add_text_annotation, draw_labelled_circle
from sim.studies.analysis.results import Row, StudyResults, dataframe_to_dicts

_MIN_RING_RADIUS = 1.9
_MIN_SPACING = 0.62  # between neighbours on the ring
_MIN_DISC_RADIUS = 0.13
_MAX_DISC_RADIUS = 0.3
_DEFAULT_DISC_RADIUS = 0.19  # if strengths are unknown
_MIN_LABELLED_DISC_RADIUS = 0.15


class StyledEdgeGroup(NamedTuple):
    """Rows of the table `pairs` that are drawn with the same kind of line."""

    rows: Sequence[Row]
    colour: str
    width: float
    style: str


def compute_ring_radius(actor_count: int) -> float:
    """Return the radius of a ring that has room for a number of actors."""
    return max(_MIN_RING_RADIUS, actor_count * _MIN_SPACING / (2 * np.pi))


def place_actors_on_arc(codes: Sequence[str], start: float, end: float, radius: float) -> dict[str, Floats]:
    """Space actors evenly on an arc. The angles are in degrees, anticlockwise from the right."""
    step = (end - start) / max(1, len(codes))
    angles = np.radians([start + (index + 0.5) * step for index in range(len(codes))])
    return {code: radius * np.array([np.cos(angle), np.sin(angle)]) for code, angle in zip(codes, angles, strict=True)}


def compute_network_node_radii(strengths: Mapping[str, float]) -> dict[str, float]:
    """Return radii that make the area of each disc proportional to strength, or equal if strengths are unknown."""
    largest = max((strength for strength in strengths.values() if not math.isnan(strength)), default=0.0)
    if largest <= 0.0:
        return dict.fromkeys(strengths, _DEFAULT_DISC_RADIUS)
    radii = {}
    for code, strength in strengths.items():
        relative_area = max(strength, 0.0) / largest
        radii[code] = max(_MIN_DISC_RADIUS, _MAX_DISC_RADIUS * relative_area**0.5)
    return radii


def make_node_legend_handle(colour: str, label: str) -> Line2D:
    """Create a legend entry for a kind of actor."""
    return Line2D([], [], color=colour, marker="o", linestyle="", markersize=8, label=label)


def make_edge_legend_handle(colour: str, width: float, style: Any, label: str) -> Line2D:
    """Create a legend entry for a kind of tie."""
    return Line2D([], [], color=colour, linewidth=width, linestyle=style, label=label)


def draw_circular_network(
    results: StudyResults,
    *,
    title: str,
    caption: str,
    positions: Mapping[str, Floats],
    colours: Mapping[str, str],
    edge_groups: Sequence[StyledEdgeGroup],
    legend: Sequence[Line2D],
) -> Figure:
    """Draw the actors of a study at the given positions. Later edge groups are drawn over earlier ones."""
    height = 2 * max(float(np.hypot(*position)) for position in positions.values()) + 1.1
    layout = FigureLayout(title, caption, format_study_provenance(results.manifest), height, legend)
    axes = layout.add_axes(0, height)
    axes.set_axis_off()
    axes.set(xlim=(-layout.inner_width / 2, layout.inner_width / 2), ylim=(-height / 2, height / 2))

    for layer, group in enumerate(edge_groups):
        segments = [[tuple(positions[row["first"]]), tuple(positions[row["second"]])] for row in group.rows]
        lines = LineCollection(
            segments,
            colors=group.colour,
            linewidths=group.width,
            linestyles=group.style,
            zorder=2 + layer / 9,
            capstyle="butt",
        )
        axes.add_collection(lines)

    actors = dataframe_to_dicts(results.tables["actors"])
    radii = compute_network_node_radii({row["actor"]: row["strength"] for row in actors})
    for row in actors:
        code = row["actor"]
        _draw_actor_node(axes, code, row["name"], positions[code], radii[code], colours[code])
    return layout.figure


def _draw_actor_node(axes: Axes, code: str, name: str, position: Floats, radius: float, colour: str) -> None:
    """Draw an actor as a disc, with its code inside if it fits and its name outside the ring."""
    code_fits = len(code) <= 3 and radius >= _MIN_LABELLED_DISC_RADIUS
    draw_labelled_circle(axes, (float(position[0]), float(position[1])), radius, colour, code if code_fits else "")
    if code_fits and name == code:
        return

    x, y = position * (1 + (radius + 0.08) / np.hypot(*position))
    is_at_top_or_bottom = abs(x) < 0.25 * np.hypot(x, y)
    if is_at_top_or_bottom:
        horizontal = "center"
        vertical = "bottom" if y > 0 else "top"
    else:
        horizontal = "left" if x > 0 else "right"
        vertical = "center"
    add_text_annotation(axes, name, (x, y), size=8.5, ha=horizontal, va=vertical, zorder=6)
