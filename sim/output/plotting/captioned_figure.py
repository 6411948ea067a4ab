"""`CaptionedFigure`, the Matplotlib figure that all of Pactsim's layouts create."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from matplotlib import rc_context
from matplotlib.figure import Figure

from sim.output.plotting.style import EDITABLE_TEXT_PARAMS, FIGURE_MARGIN, count_wrapped_text_lines, wrap_to_width

# Ids by which the texts of a figure are found.
TITLE_ID = "heading"
SUBTITLE_ID = "reading"
SOURCE_ID = "source"

SUBTITLE_LINE_HEIGHT = 0.175


class CaptionedFigure(Figure):
    """A figure with a headline above the drawing and a source note below it.

    Attributes:
        header_height: Inches at the top that hold the title and the subtitle.
        footer_height: Inches at the bottom that hold the source note.
        has_changes: Whether its own subtitle states the study's changes. Otherwise the renderer adds them.
        has_caveats: Whether its own notes include the study's caveats. Otherwise the renderer adds them.
        scenario: The only one of several scenarios that it compares with the baseline. The others get no sentence.
    """

    header_height = 0.0
    footer_height = 0.0
    has_changes = False
    has_caveats = False
    scenario: str | None = None

    def extend_subtitle(self, sentences: Sequence[str]) -> None:
        """Write sentences below the subtitle, and make the figure taller by their height."""
        if not sentences:
            return
        addition = wrap_to_width(" ".join(sentences), self.get_figwidth() - 2 * FIGURE_MARGIN)
        self.make_room(SUBTITLE_LINE_HEIGHT * count_wrapped_text_lines(addition), (TITLE_ID, SUBTITLE_ID))
        for text in self.texts:
            if text.get_gid() == SUBTITLE_ID:
                text.set_text(f"{text.get_text()}\n{addition}".lstrip())

    def make_room(self, height: float, ids: Sequence[str]) -> None:
        """Make the figure taller by some inches, and keep the texts with some ids at its top."""
        self._resize(above=height, below=0)
        for text in self.texts:
            if text.get_gid() in ids:
                text.set_y(text.get_position()[1] + height / self.get_figheight())

    def remove_headline(self) -> None:
        """Remove the title, the subtitle and the source note, and crop the figure to what remains."""
        for text in list(self.texts):
            if text.get_gid() in (TITLE_ID, SUBTITLE_ID, SOURCE_ID):
                text.remove()
        self._resize(above=-self.header_height, below=-self.footer_height)

    def _resize(self, above: float, below: float) -> None:
        """Add inches at the top and at the bottom, without changing the size of what is drawn."""
        old_height = self.get_figheight()
        new_height = old_height + above + below

        def move(y: float) -> float:
            return float((y * old_height + below) / new_height)

        for axes in self.axes:
            box = axes.get_position(original=True)
            axes.set_position((box.x0, move(box.y0), box.width, box.height * old_height / new_height))
        for legend in self.legends:
            anchor = legend.get_bbox_to_anchor().transformed(self.transFigure.inverted())
            legend.set_bbox_to_anchor((anchor.x0, move(anchor.y0)))
        for text in self.texts:
            text.set_y(move(text.get_position()[1]))
        self.set_figheight(new_height)
        self.header_height += above
        self.footer_height += below

    def savefig(self, *args: Any, **kwargs: Any) -> None:
        """Save the figure as Matplotlib does, but with editable text in PDF and SVG files."""
        with rc_context(EDITABLE_TEXT_PARAMS):
            super().savefig(*args, **kwargs)
