"""The sheet of a pact's designs."""

from __future__ import annotations

import math

from sim.common.storage.sheets import Sheet, SheetCell, SheetHeading, SheetNumber
from sim.output.compare.answer.designs import AS_OFFERED, LEAST_WILLING, NO_PACT, DesignCell, DesignTable, Measure
from sim.output.compare.answer.parts import UNCLEAR_MARK
from sim.output.sheets.cells import INTERVAL_HEADINGS


def add_designs_sheet(sheets: list[Sheet], table: DesignTable) -> list[Sheet]:
    """Put the table of designs after the sheet "About", and its sentences at the top of that."""
    about, *others = sheets
    sentences = [[line] for line in (*table.findings, *table.notes)]
    sentences += [[caveat] for caveat in table.caveats if [caveat] not in about.rows]
    return [Sheet(about.name, about.title, about.headings, [*sentences, *about.rows]), _build_sheet(table), *others]


def _build_sheet(table: DesignTable) -> Sheet:
    """Build the columns of the screen, followed by their intervals."""
    designs = table.designs
    columns: dict[SheetHeading, list[SheetCell]] = {"Design": [NO_PACT, *(design.title for design in designs)]}
    intervals: dict[SheetHeading, list[SheetCell]] = {}
    for measure in table.measures.values():
        cells = [measure.cells.get(design.name) for design in designs]
        heading = measure.full_label
        level = _convert(measure, measure.level, is_signed=False)
        columns[measure.group, heading] = [level, *(_convert_cell(measure, cell) for cell in cells)]
        for bound, name in zip(("low", "high"), INTERVAL_HEADINGS, strict=True):
            ends = [_convert(measure, getattr(cell, bound, math.nan), is_signed=measure.is_change) for cell in cells]
            intervals[f"{measure.group}: {heading}", name] = ["", *ends]
        if (AS_OFFERED, LEAST_WILLING) not in columns:  # it follows the chance
            columns[AS_OFFERED, LEAST_WILLING] = ["", *(design.least_willing for design in designs)]
            shares = [_convert(measure, 100 * design.willing, is_signed=False) for design in designs]
            columns[AS_OFFERED, "Willing at the first offer, % of runs"] = ["", *shares]
    columns |= intervals
    return Sheet("Designs", table.heading, list(columns), list(zip(*columns.values(), strict=True)))


def _convert_cell(measure: Measure, cell: DesignCell | None) -> SheetCell:
    if cell is None or math.isnan(cell.value):
        return cell.text if cell else ""
    mark = UNCLEAR_MARK if cell.text.endswith(UNCLEAR_MARK) else ""
    return _convert(measure, cell.value, is_signed=measure.is_change, mark=mark)


def _convert(measure: Measure, value: float, *, is_signed: bool, mark: str = "") -> SheetCell:
    return "" if math.isnan(value) else SheetNumber(value, measure.selected.outcome.decimals, is_signed, mark)
