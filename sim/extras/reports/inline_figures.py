"""Embed figures in the report as accessible SVG, each with tooltips and a table of its values."""

from __future__ import annotations

import io
import math
import re
import warnings
from collections.abc import Iterable, Sequence
from typing import Any

from markupsafe import Markup
from matplotlib import rc_context
from matplotlib.backends.backend_svg import FigureCanvasSVG
from matplotlib.figure import Figure
from matplotlib.text import Text

from sim.common.schema.labels import replace_roles_with_power_names
from sim.common.schema.registry import get_figure_spec, get_table_schema
from sim.common.utils.formatting import format_with_thousands_separator, format_year
from sim.common.utils.text_table import TextTable
from sim.extras.reports.markup import render_collapsible_section, render_html_table
from sim.output.compare.answer.study import StudyAnswer
from sim.output.plotting.captioned_figure import SOURCE_ID, SUBTITLE_ID, TITLE_ID
from sim.output.plotting.renderer import draw_figure_by_name
from sim.output.plotting.style import FIXED_COLOUR_ID, SCENARIO_COLOURS, darken_for_text, use_figure_style
from sim.output.plotting.tooltips import TooltipBox, collect_tooltips
from sim.studies.analysis.results import StudyResults, dataframe_to_dicts

MAX_TABLE_ROWS = 300
"""Longer data tables are truncated. The study's folder has all rows."""

_PADDING = 5.0  # points around the drawing
_POINTS_PER_INCH = 72

_FIGURE_HTML = Markup(
    '<figure id="{id}"><figcaption><strong>{title}</strong><span class="reading">{subtitle}</span></figcaption>'
    '<div class="drawing"{attributes}>{svg}</div><p class="source">{source}</p>{data}</figure>'
)
_LEAD_HTML = Markup(
    '<figure><figcaption class="note">{subtitle}</figcaption>'
    '<div class="drawing" tabindex="0" role="group" aria-label="Figure">{svg}</div>'
    '<p class="source">{source}</p></figure>'
)
_SVG_HTML = Markup(
    '<svg xmlns:xlink="http://www.w3.org/1999/xlink" viewBox="{left:.1f} {top:.1f} {width:.1f} {height:.1f}" '
    'role="{role}" aria-label="{label}" style="--wide:{width:.0f}px">'
    '<g aria-hidden="true">{drawing}</g>{tooltips}</svg>'
)
_TOOLTIP_HTML = Markup(
    '<rect x="{left:.2f}" y="{top:.2f}" width="{width:.2f}" height="{height:.2f}" role="img" tabindex="{tabindex}">'
    "<title>{text}</title></rect>"
)


class HtmlFigureRenderer:
    """Renders the figures of one page and keeps their HTML ids unique."""

    def __init__(self) -> None:
        self._ids: set[str] = set()

    def render(self, answer: StudyAnswer, names: Iterable[str]) -> Markup:
        """Draw registered figures and return their HTML."""
        rendered = []
        with use_figure_style():
            for name in names:
                for stem, figure in draw_figure_by_name(name, answer).items():
                    rendered.append(_render_captioned_figure(answer.results, name, figure, self._reserve_id(stem)))
        return Markup().join(rendered)

    def _reserve_id(self, stem: str) -> str:
        """Return an unused HTML id for a figure."""
        base_id = f"figure-{re.sub(r'[^A-Za-z0-9_-]+', '_', stem)}"
        figure_id = base_id
        number = sum(used.startswith(base_id) for used in self._ids)
        while figure_id in self._ids:
            number += 1
            figure_id = f"{base_id}-{number}"
        self._ids.add(figure_id)
        return figure_id


def render_lead_figure(answer: StudyAnswer, name: str, figure_id: str, caption: str = "") -> Markup:
    """Render the figure that opens a page. The page has its finding and its numbers, so it needs no title or table.

    A `caption` replaces the figure's subtitle.
    """
    with use_figure_style():
        figure = next(iter(draw_figure_by_name(name, answer).values()), None)
        if figure is None:
            return Markup()
        captions = _lift_captions(figure)
        svg = _render_figure_as_svg(figure, figure_id, f"{captions[TITLE_ID]}. {captions[SUBTITLE_ID]}", ())
    return _LEAD_HTML.format(subtitle=caption or captions[SUBTITLE_ID], svg=svg, source=captions[SOURCE_ID])


def _render_captioned_figure(results: StudyResults, name: str, figure: Figure, figure_id: str) -> Markup:
    """Render a figure with its caption and its data table. This modifies the figure."""
    captions = _lift_captions(figure)
    tooltips = collect_tooltips(figure)
    if tooltips:
        table = build_table_from_tooltips(tooltips, results)
        attributes = Markup()
    else:
        table = tabulate_figure_data(results, name)
        attributes = Markup(' tabindex="0" role="group" aria-label="Figure"')  # focusable, for keyboard scrolling
    return _FIGURE_HTML.format(
        id=figure_id,
        title=captions[TITLE_ID],
        subtitle=captions[SUBTITLE_ID],
        attributes=attributes,
        svg=_render_figure_as_svg(figure, figure_id, f"{captions[TITLE_ID]}. {captions[SUBTITLE_ID]}", tooltips),
        source=captions[SOURCE_ID],
        data=render_collapsible_section("Data table", render_html_table(table, whole=True)),
    )


def _lift_captions(figure: Figure) -> dict[str | None, str]:
    """Adapt a figure to a page, and return its captions by id. They become HTML, so that they wrap."""
    captions = {}
    for text in figure.texts:
        if text.get_gid() in (TITLE_ID, SUBTITLE_ID, SOURCE_ID):
            captions[text.get_gid()] = text.get_text().replace("\n", " ")
            text.set_visible(False)
    figure.patch.set_visible(False)  # let the page's background show through
    for label in figure.findobj(Text):
        if isinstance(colour := label.get_color(), str) and colour in SCENARIO_COLOURS:
            label.set_color(darken_for_text(colour))
    return captions


def _render_figure_as_svg(figure: Figure, figure_id: str, label: str, tooltips: Sequence[TooltipBox]) -> Markup:
    """Render a figure as an inline SVG element, cropped to its content, with the tooltips on top."""
    buffer = io.StringIO()
    # Salting with the figure's id makes Matplotlib's generated ids unique on the page.
    with rc_context({"svg.id": None, "svg.hashsalt": figure_id}), warnings.catch_warnings():
        warnings.filterwarnings("ignore", "Glyph")  # the text stays text, which the browser sets in its own fonts
        canvas: Any = FigureCanvasSVG(figure)
        canvas.print_svg(buffer, metadata={"Date": None})
        bounds = figure.get_tightbbox()
    return _SVG_HTML.format(
        left=_POINTS_PER_INCH * bounds.x0 - _PADDING,
        top=_POINTS_PER_INCH * (figure.get_figheight() - bounds.y1) - _PADDING,
        width=_POINTS_PER_INCH * bounds.width + 2 * _PADDING,
        height=_POINTS_PER_INCH * bounds.height + 2 * _PADDING,
        role="group" if tooltips else "img",
        label=label,
        drawing=Markup(_extract_svg_body(buffer.getvalue())),
        tooltips=_render_tooltips(tooltips),
    )


def _extract_svg_body(document: str) -> str:
    """Return the drawing in an SVG file from Matplotlib, minified and safe to embed beside others."""
    body = document.partition("</metadata>")[2].rpartition("</svg>")[0]
    body = re.sub(r"<defs>\s*<style.*?</defs>", "", body, count=1, flags=re.DOTALL)  # it would style the whole page
    body = re.sub(rf'<g id="{FIXED_COLOUR_ID}[^"]*"', f'<g class="{FIXED_COLOUR_ID}"', body)
    body = re.sub(r'<g id="[^"]*"', "<g", body)  # every figure uses the same group ids
    body = re.sub(r"\n\s*", "\n", body)
    return re.sub(r"<[^>]+>", _shorten_coordinates, body)


def _shorten_coordinates(tag: re.Match[str]) -> str:
    return re.sub(r"(\d\.\d\d)\d+", r"\1", tag[0])  # two decimals are finer than a pixel


def _render_tooltips(tooltips: Sequence[TooltipBox]) -> Markup:
    """Render tooltips as transparent rectangles. Tab reaches the first, and the arrow keys reach the rest."""
    if not tooltips:
        return Markup()
    rectangles = [
        _TOOLTIP_HTML.format(**tooltip._asdict(), tabindex=0 if index == 0 else -1)
        for index, tooltip in enumerate(tooltips)
    ]
    return Markup('<g class="spots">{}</g>').format(Markup("\n").join(rectangles))


def build_table_from_tooltips(tooltips: Iterable[TooltipBox], results: StudyResults) -> TextTable:
    """Build a table from tooltips of the form "NAME: VALUE" or "NAME, YEAR: VALUE". Years become columns."""
    years = {format_year(year): year for year in results.years}
    values_by_name: dict[str, dict[str, str]] = {}
    for tooltip in tooltips:
        subject, _, value = tooltip.text.rpartition(": ")
        name, _, column = subject.rpartition(", ")
        if not name or column not in years:
            name = subject
            column = ""
        values_by_name.setdefault(name, {})[column] = value

    first_and_last = (*results.years[:1], *results.years[-1:])
    round_years = [label for label, year in years.items() if year in first_and_last or year % 5 == 0]
    used_columns = set().union(*values_by_name.values())
    columns = [column for column in ("", *round_years) if column in used_columns]
    rows = []
    for name, values in values_by_name.items():
        cells = [values.get(column, "") for column in columns]
        rows.append((name, *cells))
    return TextTable(("What", *(column or "Value" for column in columns)), rows)


def tabulate_figure_data(results: StudyResults, figure: str) -> TextTable:
    """Return the stored table that a figure is drawn from, with each column headed by its meaning."""
    name = get_figure_spec(figure).table
    if name not in results.tables:
        return TextTable((), ())
    schema = get_table_schema(name)
    frame = results.frame(name)
    metadata = results.manifest.facts
    meanings = {column.name: replace_roles_with_power_names(column.meaning, metadata) for column in schema.columns}
    headers = [meanings.get(str(column), str(column)) for column in frame.columns]
    rows = [list(map(_format_table_cell, row.values())) for row in dataframe_to_dicts(frame[:MAX_TABLE_ROWS])]
    title = replace_roles_with_power_names(schema.meaning, metadata)
    if len(frame) > MAX_TABLE_ROWS:
        title += f" (the first {MAX_TABLE_ROWS} of {len(frame):,}; all are in the study's table {name})"
    return TextTable(headers, rows, title)


def _format_table_cell(value: Any) -> str:
    """Format a stored value for display. NaN becomes an empty cell."""
    if isinstance(value, bool):
        return "yes" if value else "no"
    if isinstance(value, float):
        return "" if math.isnan(value) else format_with_thousands_separator(value)
    return str(value)
