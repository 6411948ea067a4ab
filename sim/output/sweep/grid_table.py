"""Lay out the summary of a grid: its values in tables that fit the screen, or with all changes in the details."""

from __future__ import annotations

import math
from collections.abc import Iterator, Sequence
from functools import partial
from itertools import chain, groupby, pairwise
from typing import NamedTuple

from sim.common.utils.formatting import MISSING_VALUE, NOT_MODELLED, join_words
from sim.common.utils.text_table import RowStyle, TextTable
from sim.output.compare.answer.parts import MARKS_LEGEND, UNCLEAR_MARK, UNCLEAR_NOTE, leave_room_for_mark
from sim.output.compare.answer.rows import format_effect
from sim.output.shared.terminal_layout import SCREEN_WIDTH, pad_to_width, wrap_lines
from sim.output.sweep.summary_parts import BASELINE, Cell, SweepFactor, SweepRow, SweepSummary, select_evenly
from sim.studies.sweeps.overview import SCENARIO_NUMBER

_BASELINE = "Baseline"
_EFFECT = "Effect"
_DIFFERENCE = "Difference"
_OMITTED = "n/m"
"""Stands for `NOT_MODELLED` in a cell, where the words would widen the whole column."""

_MIN_LABEL_WIDTH = 29
_ROOMY_LABEL_WIDTH = 31
_MAX_NAME_LENGTHS = (11, 12, 12)
"""Longest name that heads a column or a block of columns, by the position of its factor."""

_MAX_SCREEN_LINES = 8
_MAX_SCREEN_CELLS = 64
"""Of a larger grid, the screen shows evenly spaced values."""

_MAX_DETAILED_LINES = 12
_MAX_DETAILED_CELLS = 240
_DETAILED_COLUMNS = 9


class _Column(NamedTuple):
    """The means in a cell or in its baseline or, with `factor`, a change as in `SweepRow.find_change`."""

    cell: Cell
    factor: int | None = None
    is_baseline: bool = False

    @property
    def is_effect(self) -> bool:
        """Whether it compares a value of the first factor with the baseline, or else with the first value."""
        return self.factor in (0, BASELINE)

    def format(self, row: SweepRow, *, marks_zero: bool = False) -> str:
        if self.is_baseline and row.baselines is not None:
            return row.selected.format_number(float(row.baselines[self.cell]))
        if self.factor is None:
            return row.format_level(self.cell)
        change = row.find_change(self.factor, self.cell)
        text = _OMITTED if row.omission else MISSING_VALUE
        if change and not row.omission:
            text = format_effect(row.selected.outcome, change) if marks_zero else change.text
        return leave_room_for_mark(text)


def _list_level_columns(summary: SweepSummary, levels: Sequence[int], line: Cell) -> list[_Column]:
    """List the means of a line. The first line of each scenario starts with its baseline."""
    columns = [_Column((level, *line)) for level in levels]
    is_first = not line or line[0] == 0 or summary.factors[1].number == SCENARIO_NUMBER
    if summary.has_baseline and is_first:
        columns.insert(0, _Column((0, *line), is_baseline=True))
    return columns


def _build_effect_column(summary: SweepSummary, line: Cell) -> _Column:
    reference, cell = summary.locate_change(line)
    return _Column(cell, reference)


def _drop_unknown_changes(summary: SweepSummary, columns: Sequence[_Column]) -> list[_Column]:
    """Remove the columns of changes that have no values."""
    rows = (*summary.countries, *summary.outcomes)
    return [
        column
        for column in columns
        if column.factor is None or any(row.find_change(column.factor, column.cell) for row in rows)
    ]


# --- The screen ---


def lay_out_grid(summary: SweepSummary, outcomes: Sequence[SweepRow]) -> tuple[list[list[str]], list[str]]:
    """Return the lines of each table of the countries and some outcomes, and the notes that explain them."""
    rows = [*summary.countries, *outcomes]
    blocks = _list_blocks(summary)
    tables = [_lay_out_table(summary, outcomes, columns) for columns in _stack_blocks(summary, rows, blocks)]
    columns = list(chain.from_iterable(blocks))
    has_changes = any(column.factor is not None for column in columns)
    note = " ".join([*_explain_columns(summary, columns), *_explain_omissions(rows, columns)])
    return tables, list(filter(None, [note, MARKS_LEGEND if has_changes else ""]))


def _explain_omissions(rows: Sequence[SweepRow], columns: Sequence[_Column]) -> list[str]:
    has_mark = any(row.omission for row in rows) and any(column.factor is not None for column in columns)
    return [f"{_OMITTED}: {NOT_MODELLED}."] if has_mark else []


def _list_blocks(summary: SweepSummary) -> list[list[_Column]]:
    """List the columns of each line, and those of the change along the only factor or between two lines."""
    across = summary.across
    lines = summary.select_lines(max(_MAX_SCREEN_LINES, _MAX_SCREEN_CELLS // len(across)))
    levels = select_evenly(len(across), _MAX_SCREEN_CELLS // len(lines))
    blocks = [_list_level_columns(summary, levels, line) for line in lines]
    if len(summary.factors) == 1:
        blocks[0].append(_build_effect_column(summary, ()))
    elif summary.count_lines() == 2:
        blocks.append([_Column((level, 1), factor=1) for level in levels])
    return list(filter(None, (_drop_unknown_changes(summary, block) for block in blocks)))


def _stack_blocks(
    summary: SweepSummary, rows: Sequence[SweepRow], blocks: Sequence[list[_Column]]
) -> list[list[_Column]]:
    """Distribute the columns over tables that fit the screen. A block is split only if it is too wide by itself."""

    def fits(columns: Sequence[_Column]) -> bool:
        widths = _measure_columns(summary, rows, columns)
        room = _MIN_LABEL_WIDTH
        if columns[0].is_baseline:  # long labels wrap to make room for it
            del widths[0]
            if columns[-1].factor == 1:  # but not for the differences between two lines, which can stand below
                room = max(room, *(len(f"{row.label} {columns[0].format(row)}") for row in rows))
        return room + sum(widths) + len(widths) <= SCREEN_WIDTH

    tables: list[list[_Column]] = []
    for block in blocks:
        if tables and fits(tables[-1] + block):
            tables[-1] += block
            continue
        for n_parts in range(1, len(block) + 1):
            parts = _split_evenly(block, n_parts)
            if all(map(fits, parts)):
                break
        tables += parts
    return tables


def _split_evenly(columns: Sequence[_Column], n_parts: int) -> list[list[_Column]]:
    ends = [index * len(columns) // n_parts for index in range(n_parts + 1)]
    return [list(columns[start:stop]) for start, stop in pairwise(ends)]


def _measure_columns(summary: SweepSummary, rows: Sequence[SweepRow], columns: Sequence[_Column]) -> list[int]:
    headers = [_list_headers(summary, column) for column in columns]
    widths = []
    for column, header in zip(columns, headers, strict=True):
        cells = [column.format(row, marks_zero=True) for row in rows]
        widths.append(max(map(len, [header[0], *cells])))
    return _widen_for_block_names(widths, headers)


def _lay_out_table(summary: SweepSummary, outcomes: Sequence[SweepRow], columns: Sequence[_Column]) -> list[str]:
    rows = [*summary.countries, *outcomes]
    headers = [_list_headers(summary, column) for column in columns]
    cells = [[column.format(row, marks_zero=True) for column in columns] for row in rows]
    widths = _measure_columns(summary, rows, columns)
    gap = 2 if _ROOMY_LABEL_WIDTH + sum(widths) + 2 * len(widths) <= SCREEN_WIDTH else 1
    widths = [width + gap for width in widths]
    labels = [*(f"  {row.label}" for row in summary.countries), *(row.label for row in outcomes)]
    longest_label = max(map(len, [*labels, *(factor.title for factor in summary.factors)]))
    label_width = max(min(longest_label, SCREEN_WIDTH - sum(widths)), _MIN_LABEL_WIDTH // 2)

    def join(label: str, texts: str) -> list[str]:
        width = label_width + len(texts) - len(texts.lstrip()) - gap  # it may reach into an empty part of a column
        *first_lines, last_line = wrap_lines(label, indent=2, width=width)
        return [*first_lines, f"{pad_to_width(last_line, width + gap)}{texts.strip()}".rstrip()]

    def align(texts: Sequence[str]) -> str:
        return "".join(pad_to_width(text, size, align_right=True) for text, size in zip(texts, widths, strict=True))

    lines = []
    for position in range(len(summary.factors) - 1, 0, -1):
        lines += join(summary.factors[position].title, _span_blocks(headers, widths, position, gap))
    names = align([header[0] for header in headers])
    if columns[-1].is_effect:
        lines += join(summary.across.title, align([*[""] * (len(columns) - 1), f"{_EFFECT} "]))
        lines.append(" " * label_width + names.rstrip())
    else:
        lines += join(summary.across.title, names)
    if summary.countries:
        lines.append(summary.alignment_heading)
    for label, texts in zip(labels, cells, strict=True):
        lines += join(label, align(texts))
    return lines


def _list_headers(summary: SweepSummary, column: _Column) -> list[str]:
    """Return what heads a column, for each factor."""
    headers = []
    for position, (factor, level) in enumerate(zip(summary.factors, column.cell, strict=True)):
        name = factor.abbreviate(_MAX_NAME_LENGTHS[position])[level]
        if column.is_baseline and factor.number != SCENARIO_NUMBER:
            name = "" if position else _BASELINE
        elif column.is_effect:
            name = f"{factor.preposition} {name}".rjust(len(_EFFECT))
        elif position == column.factor:
            name = _DIFFERENCE
        headers.append(name)
    if column.factor is not None:
        headers[0] += " "
    return headers


def _group_blocks(headers: Sequence[Sequence[str]], position: int) -> list[list[int]]:
    """Group the indices of the columns that share their levels of the factors from a position on."""
    return [list(block) for _, block in groupby(range(len(headers)), key=lambda index: headers[index][position:])]


def _widen_for_block_names(widths: Sequence[int], headers: Sequence[Sequence[str]]) -> list[int]:
    """Widen the first column of each block whose name would not fit above it."""
    widened = list(widths)
    for position in range(1, len(headers[0])):
        for block in _group_blocks(headers, position):
            room = sum(widened[index] + 1 for index in block) - 1
            widened[block[0]] += max(0, len(headers[block[0]][position]) - room)
    return widened


def _span_blocks(headers: Sequence[Sequence[str]], widths: Sequence[int], position: int, gap: int) -> str:
    """Write the level of a factor above each of its blocks of columns."""
    text = ""
    for block in _group_blocks(headers, position):
        width = sum(widths[index] for index in block) - gap
        name = headers[block[0]][position]
        text += " " * gap + (f" {name} ".center(width, "-") if name and len(name) + 4 <= width else name.center(width))
    return text


def _explain_columns(summary: SweepSummary, columns: Sequence[_Column]) -> list[str]:
    """Explain the symbols that stand for long names and the changes, and say how many cells are left out."""
    notes = []
    for position, factor in enumerate(summary.factors):
        levels = sorted({column.cell[position] for column in columns})
        notes.append(factor.explain_symbols(_MAX_NAME_LENGTHS[position], levels))
        if changes := [column for column in columns if column.factor == position]:
            names = factor.abbreviate(_MAX_NAME_LENGTHS[position])
            notes.append(
                f"{_DIFFERENCE if position else _EFFECT}: {names[changes[0].cell[position]]} minus {names[0]}."
            )
    # Equal columns would suggest that a scenario is immune to the setting.
    *axes, scenarios = summary.factors
    unvaried = [index for index in summary.across.unreached if all(index in axis.unreached for axis in axes)]
    notes += [f"“{scenarios.labels[index]}” is not varied." for index in unvaried]
    n_shown = sum(column.factor is None and not column.is_baseline for column in columns)
    n_cells = len(summary.across) * summary.count_lines()
    if n_shown < n_cells:
        notes.append(f"Showing {n_shown} of {n_cells:,} columns; --details has more.")
    return list(filter(None, notes))


# --- Details ---


def tabulate_grid(summary: SweepSummary, *, marks_zero: bool = False) -> Iterator[TextTable]:
    """Yield the tables of each line, and those of its paired differences if the lines are scenarios or a pair."""
    across = summary.across
    lines = summary.select_lines(_MAX_DETAILED_LINES)
    levels = select_evenly(len(across), _MAX_DETAILED_CELLS // len(lines))
    last = len(summary.factors) - 1
    is_thinned = len(lines) * len(levels) < summary.count_lines() * len(across)
    note = "Some values are left out; the tables of the study have all." if is_thinned else ""
    subject = ", ".join(factor.title for factor in summary.factors[:0:-1])

    split = partial(_split_into_tables, summary, note=note, marks_zero=marks_zero)
    for line in lines:
        title = f"{subject}: {summary.name_line(line)}" if line else ""
        columns = _list_level_columns(summary, levels, line)
        if across.has_ends:
            columns.append(_build_effect_column(summary, line))
        yield from split(columns, title)
        if not across.has_ends:
            reference, _ = summary.locate_change(line)
            yield from split([_Column((level, *line), reference) for level in levels], title)

    compared = summary.factors[last]
    for line in lines:
        if line and line[-1] and (len(compared) == 2 or not compared.values):
            columns = [_Column((level, *line), factor=last) for level in levels]
            title = f"{subject}: {summary.name_line(line)}, minus {compared.labels[0]}"
            yield from split(columns, title)


def _split_into_tables(
    summary: SweepSummary, columns: Sequence[_Column], title: str, *, note: str, marks_zero: bool
) -> Iterator[TextTable]:
    """Yield tables of all rows, each with as many of the columns as fit the screen."""
    across = summary.across
    columns = _drop_unknown_changes(summary, columns)
    rows = [*summary.countries, *summary.outcomes]
    if not columns:
        return
    note = f"{_explain_effect(summary, columns[-1])} {note}".strip()
    for part in _split_evenly(columns, math.ceil(len(columns) / _DETAILED_COLUMNS)):
        headers = [_name_column(summary, column) for column in part]
        cells = [[row.label, *(column.format(row, marks_zero=marks_zero) for column in part)] for row in rows]
        styles: list[RowStyle] = [""] * len(cells)
        if summary.countries:
            for position, heading in ((len(summary.countries), "Other outcomes"), (0, summary.alignment_heading)):
                if position < len(rows):
                    cells.insert(position, [heading, *[""] * len(part)])
                    styles.insert(position, "group")
        is_unclear = any(text.endswith(UNCLEAR_MARK) for row in cells for text in row[1:])
        notes = " ".join([note, *_explain_omissions(rows, part), UNCLEAR_NOTE if is_unclear else ""]).strip()
        yield TextTable([across.title, *headers], cells, title, notes, styles, is_numeric=True)


def _list_changes(summary: SweepSummary, column: _Column) -> list[tuple[SweepFactor, str]]:
    """List the dimensions in which a column's cell differs from its baseline, each with the label of its level."""
    levels = [(factor, factor.labels[level]) for factor, level in zip(summary.factors, column.cell, strict=True)]
    changes = [
        (factor, label)
        for factor, label in levels
        if factor.number != SCENARIO_NUMBER and column.cell[-1] not in factor.unreached
    ]
    return changes or levels[:1]


def _explain_effect(summary: SweepSummary, column: _Column) -> str:
    """Name the causes of an effect, unless the only one is the factor that heads the table."""
    factors = [factor for factor, _ in _list_changes(summary, column)]
    if column.factor != BASELINE or factors == [summary.across]:
        return ""
    return f"The effect is the difference from the baseline. It includes: {'; '.join(one.title for one in factors)}."


def _name_column(summary: SweepSummary, column: _Column) -> str:
    across = summary.across
    label = across.labels[column.cell[0]]
    if column.factor == BASELINE:
        (factor, level), *others = _list_changes(summary, column)
        if others:
            return f"Joint effect of {join_words([level, *(other for _, other in others)])}"
        return f"{_EFFECT} {factor.preposition} {level}"
    if column.is_effect:
        return f"{label} minus {across.labels[0]}"
    return _BASELINE if column.is_baseline else label
