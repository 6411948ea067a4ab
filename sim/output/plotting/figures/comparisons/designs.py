"""The figure `designs`: the table of a pact's designs as sorted bars."""

from __future__ import annotations

import math

from matplotlib.figure import Figure

from sim.common.schema.tables import DesignColumn
from sim.common.utils.formatting import ZERO_MARK
from sim.output.compare.answer.designs import AS_OFFERED, DesignCell, DesignTable, Measure
from sim.output.compare.answer.parts import UNCLEAR_MARK
from sim.output.compare.answer.study import StudyAnswer
from sim.output.plotting.forms.chart import Chart
from sim.output.plotting.forms.rows import Entry, RowPanel, draw_bar_table

_MISSING = DesignCell(math.nan, math.nan, math.nan, "")


def plot_designs(answer: StudyAnswer) -> dict[str, Figure]:
    """Draw the designs' chances, any other outcome by which they are sorted, and their effects if all join."""
    table = answer.designs
    if table is None:
        return {}
    has_effects = any(measure.group != AS_OFFERED for measure in table.measures.values())
    measures = dict(table.measures)
    if has_effects and measures.get(DesignColumn.OFFERED) is not table.ranked:
        measures.pop(DesignColumn.OFFERED, None)  # it follows from the chance and the effect if all join
    panels = [_build_panel(table, measure) for measure in measures.values()]

    results = answer.results
    subtitle = [f"{table.heading}. Blue is better, and orange worse."]
    subtitle += answer.context.state_changes()
    chart = Chart(results, table.headline.removesuffix("."), subtitle, names_scenarios=False)
    figure = draw_bar_table(chart, panels, ["Means, not a forecast.", *table.caveats])
    figure.has_changes = figure.has_caveats = True
    return {"designs": figure}


def _build_panel(table: DesignTable, measure: Measure) -> RowPanel:
    entries = []
    for design in table.designs:
        cell = measure.cells.get(design.name, _MISSING)
        text = "about 0" if cell.text == ZERO_MARK else cell.text.removesuffix(UNCLEAR_MARK)
        entries.append(Entry(design.title, cell.value, text, is_clear=cell.is_clear))
    start = ""
    if measure.level_text:
        start = f"from {measure.level_text}{'%' * (measure.selected.outcome.display == 'percent')}"
    unit = ", ".join(filter(None, [measure.unit, start]))
    better = measure.selected.outcome.better
    has_direction = measure.is_change and better != "neither"
    title, group = measure.label, measure.group
    if group != AS_OFFERED:
        title, group = measure.name, f"{group}, against no pact, {table.years}"
    return RowPanel(title, unit, entries, "bar", group=group, better=better if has_direction else "")
