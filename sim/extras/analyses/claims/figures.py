"""The scoreboard figure, which groups the tested claims by verdict."""

from __future__ import annotations

import math
from collections import defaultdict
from collections.abc import Sequence
from typing import NamedTuple

from matplotlib.axes import Axes
from matplotlib.figure import Figure

from sim.common.utils.formatting import format_count, truncate_text
from sim.extras.essays.loader import THEORY
from sim.output.plotting.charts import FigureLayout, add_text_annotation, draw_horizontal_bar
from sim.output.plotting.style import GAIN_COLOUR, GRID_COLOUR, LOSS_COLOUR, MUTED_COLOUR
from sim.studies.analysis.results import Row, StudyResults


class VerdictStyle(NamedTuple):
    """Colour and heading of a verdict's section in the figure."""

    colour: str
    label: str


VERDICT_STYLES = {
    "supported": VerdictStyle(GAIN_COLOUR, "Supported"),
    "assumed": VerdictStyle(MUTED_COLOUR, "True by assumption"),
    "contradicted": VerdictStyle(LOSS_COLOUR, "Contradicted"),
    "depends": VerdictStyle("#7a4fa3", "Depends on a disputed parameter"),
    "undecided": VerdictStyle(GRID_COLOUR, "Undecided"),
}


_MAX_EXAMPLES = 3
"""Number of claims that are written out under each verdict."""

_MAX_LINE_LENGTH = 116

# Sizes in inches.
_HEADING_HEIGHT = 0.26
_BOX_SIZE = 0.15
_LINE_HEIGHT = 0.23
_SECTION_GAP = 0.2


def draw_claim_verdicts(results: StudyResults) -> dict[str, Figure]:
    """Draw a section for each verdict, with one box per claim and the clearest claims written out."""
    deciding_rows = [row for row in results.rows("scoreboard") if row["deciding"]]
    # Theories are shown only if the study tests no claims from the essays.
    claims = [row for row in deciding_rows if row["document"] != THEORY] or deciding_rows
    if not claims:
        return {}

    sections: dict[str, list[Row]] = defaultdict(list)
    for row in sorted(claims, key=_standardised_distance_to_limit, reverse=True):
        sections[row["verdict"]].append(row)
    height = sum(map(_verdict_section_height, sections.values()))

    caption = (
        f"One box per claim; the clearest results are named. For the reasons: pactsim claims {claims[0]['claim']} --why"
    )
    source_note = f"{format_count(results.world_count, 'paired run')} each; pactsim {results.manifest.version}."
    layout = FigureLayout(_format_verdict_count_title(claims), caption, source_note, height)
    axes = layout.add_axes(0, height)
    axes.set(xlim=(0, layout.inner_width), ylim=(height, 0))
    axes.set_axis_off()

    top = 0.0
    for verdict in filter(sections.get, VERDICT_STYLES):
        _draw_verdict_section(axes, results, VERDICT_STYLES[verdict], sections[verdict], top)
        top += _verdict_section_height(sections[verdict])
    return {"scoreboard": layout.figure}


def _standardised_distance_to_limit(row: Row) -> float:
    """Return the distance of a mean from the nearest expected limit, in standard deviations over worlds."""
    limits = [float(row[column]) for column in ("edge_low", "edge_high") if not math.isnan(row[column])]
    distance = min(abs(float(row["mean"]) - limit) for limit in limits)
    return distance / float(row["spread"] or 1)


def _verdict_section_height(claims: Sequence[Row]) -> float:
    return _HEADING_HEIGHT + _BOX_SIZE + _LINE_HEIGHT * min(_MAX_EXAMPLES, len(claims)) + _SECTION_GAP


def _format_verdict_count_title(claims: Sequence[Row]) -> str:
    """State how many claims the model supports, assumes and contradicts."""
    if claims[0]["document"] == THEORY:
        total = format_count(len(claims), "theory", "theories")
    else:
        total = format_count(len(claims), "claim of the essays", "claims of the essays")
    verdicts = [row["verdict"] for row in claims]
    supported = verdicts.count("supported") or "none"
    contradicted = verdicts.count("contradicted") or "none"
    assumed = f", assumes {verdicts.count('assumed')}" if "assumed" in verdicts else ""
    return f"The model supports {supported} of {total}{assumed} and contradicts {contradicted}"


def _label_speaker(row: Row) -> str:
    """Return who holds a claim."""
    return f"{row['speaker']} (reported)" if row["reported"] else row["speaker"]


def _draw_verdict_section(
    axes: Axes, results: StudyResults, style: VerdictStyle, claims: Sequence[Row], top: float
) -> None:
    """Draw the heading, the boxes and the example claims of one verdict, starting `top` inches from the top."""
    width = axes.get_xlim()[1]
    add_text_annotation(axes, f"{style.label}: {len(claims)}", (0, top + _HEADING_HEIGHT / 2), size=10.5, weight="bold")

    box_y = top + _HEADING_HEIGHT + _BOX_SIZE / 2
    box_spacing = min(_BOX_SIZE, width / len(claims))
    for position, row in enumerate(claims):
        outcome = results.outcomes[row["outcome"]]
        tooltip = f"{row['claim']}, {outcome.label} {row['expected']}: {style.label.lower()}"
        draw_horizontal_bar(
            axes, box_y, position * box_spacing, 0.86 * box_spacing, style.colour, tooltip, 0.86 * _BOX_SIZE
        )

    for position, row in enumerate(claims[:_MAX_EXAMPLES]):
        author = _label_speaker(row)
        text = row["question"] or row["claim"]
        y = top + _HEADING_HEIGHT + _BOX_SIZE + (position + 0.6) * _LINE_HEIGHT
        add_text_annotation(axes, truncate_text(text, _MAX_LINE_LENGTH - len(author)), (0, y))
        add_text_annotation(axes, author, (width, y), size=8.5, ha="right", color=MUTED_COLOUR)
