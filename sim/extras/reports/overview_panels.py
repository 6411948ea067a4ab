"""The `overview` figure as HTML. Its panels reflow and its text keeps its size, so it is legible on a phone."""

from __future__ import annotations

import math
from collections.abc import Sequence
from typing import NamedTuple

from markupsafe import Markup

from sim.extras.reports.templating import REPORT_PACKAGE, render_template
from sim.output.plotting.differences import INTERVAL_NOTE, find_limits_around_zero
from sim.output.text.overview_chart import DifferencePanel, DifferenceRow, OverviewChart

_MIN_SPAN = 0.1
"""The narrowest scale of a panel, in alignment or as a fraction, so that negligible differences look small."""


class PlacedRow(NamedTuple):
    """A row with the positions of its value and interval, in per cent of its panel's scale."""

    row: DifferenceRow
    value: float
    low: float
    high: float


class PlacedPanel(NamedTuple):
    """A panel with the position of zero and of each row."""

    panel: DifferencePanel
    zero: float
    rows: Sequence[PlacedRow]


def render_overview_panels(chart: OverviewChart) -> Markup:
    """Render the finding, and the paired differences of the countries and of the region."""
    return render_template(
        REPORT_PACKAGE,
        "overview.html.j2",
        chart=chart,
        panels=[_place_panel(panel) for panel in (chart.countries, chart.outcomes) if panel.rows],
        note=INTERVAL_NOTE,
    )


def _place_panel(panel: DifferencePanel) -> PlacedPanel:
    """Scale a panel. Changes of more than 100% stand at the edge, so that they do not flatten all others."""
    values = [value for row in panel.rows for value in (row.value, row.low, row.high) if not math.isnan(value)]
    left, right = find_limits_around_zero([min(1.0, max(-1.0, value)) for value in values], _MIN_SPAN)

    def place(value: float) -> float:
        return round(100 * min(1.0, max(0.0, (value - left) / (right - left))), 1)

    rows = []
    for row in panel.rows:
        low, high = (row.value if math.isnan(end) else end for end in (row.low, row.high))
        rows.append(PlacedRow(row, place(row.value), place(low), place(high)))
    return PlacedPanel(panel, place(0.0), rows)
