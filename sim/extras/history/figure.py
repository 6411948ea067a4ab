"""The figure of `pactsim history`: each country's coded posture over the years."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from itertools import chain, groupby

from matplotlib.figure import Figure

from sim.extras.history.coding import ObservedPosture
from sim.output.plotting.charts import FigureLayout, draw_horizontal_bar
from sim.output.plotting.colours import posture_colour
from sim.output.plotting.style import BAND_COLOUR, GRID_COLOUR, MUTED_COLOUR, TEXT_COLOUR

_ROW_HEIGHT = 0.3  # inches

# Bar heights as fractions of a row.
_FIRM_HEIGHT = 0.76
_DOUBTFUL_HEIGHT = 0.3

_SUBTITLE = (
    "Posture of each country by year, coded by stated rules from treaties, troops, security work with either power "
    "and votes. Thin: within the ranges of the judged depths another posture fits too. Before independence: blank."
)


def plot_historical_postures(
    histories: Mapping[str, Sequence[ObservedPosture]], sides: Mapping[str, float], title: str, source: str
) -> Figure:
    """Draw one row of coloured bars per country.

    Args:
        histories: Each country's postures in order of year, by country name.
        sides: The side of each posture, in the order of the legend.
        title: States the finding.
        source: Says where the data come from.
    """
    used_postures = {coded.posture for coded in chain.from_iterable(histories.values())}
    colours = {posture: posture_colour(posture, side) for posture, side in sides.items() if posture in used_postures}
    height = _ROW_HEIGHT * len(histories)
    layout = FigureLayout(title, _SUBTITLE, source, height + 0.5, colours, width=11.5)
    axes = layout.add_axes(0, height, 1.45)

    # Each year spans one unit, so its tick is half a unit to the right.
    start = min(history[0].year for history in histories.values())
    stop = max(history[-1].year for history in histories.values()) + 1
    axes.set_xlim(start, stop)
    axes.set_ylim(len(histories) - 0.5, -0.5)
    decades = [year for year in range(start + 5, stop - 5) if year % 10 == 0]
    ticks = [start, *decades, stop - 1]
    axes.set_xticks([year + 0.5 for year in ticks], [str(year) for year in ticks])
    for year in decades:
        axes.axvline(year + 0.5, color=GRID_COLOUR, linewidth=0.5, zorder=0)

    for row, history in enumerate(histories.values()):
        draw_horizontal_bar(axes, row, start, stop - start, BAND_COLOUR, tooltip="", height=_DOUBTFUL_HEIGHT / 4)
        for (posture, firm), period in groupby(history, key=lambda coded: (coded.posture, coded.firm)):
            years = [coded.year for coded in period]
            bar_height = _FIRM_HEIGHT if firm else _DOUBTFUL_HEIGHT
            draw_horizontal_bar(axes, row, years[0], len(years), colours[posture], tooltip="", height=bar_height)

    axes.set_yticks(range(len(histories)), list(histories))
    axes.tick_params(axis="x", labelcolor=MUTED_COLOUR)
    axes.tick_params(axis="y", labelsize=9, labelcolor=TEXT_COLOUR, pad=6)
    axes.set_xlabel("year", labelpad=4)
    return layout.figure
