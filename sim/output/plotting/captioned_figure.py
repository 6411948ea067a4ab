"""`CaptionedFigure`, the Matplotlib figure that all of Pactsim's layouts create."""

from __future__ import annotations

from typing import Any

from matplotlib import rc_context
from matplotlib.figure import Figure

from sim.output.plotting.style import EDITABLE_TEXT_PARAMS

# Ids by which the texts of a figure are found.
TITLE_ID = "heading"
SUBTITLE_ID = "reading"
SOURCE_ID = "source"


class CaptionedFigure(Figure):
    """A figure with a headline above the drawing and a source note below it.

    Attributes:
        header_height: Inches at the top that hold the title and the subtitle.
        footer_height: Inches at the bottom that hold the source note.
    """

    header_height = 0.0
    footer_height = 0.0

    def remove_headline(self) -> None:
        """Remove the title, the subtitle and the source note, and crop the figure to what remains."""
        for text in list(self.texts):
            if text.get_gid() in (TITLE_ID, SUBTITLE_ID, SOURCE_ID):
                text.remove()

        old_height = self.get_figheight()
        new_height = old_height - self.header_height - self.footer_height

        def move(y: float) -> float:
            return float((y * old_height - self.footer_height) / new_height)

        for axes in self.axes:
            box = axes.get_position(original=True)
            axes.set_position((box.x0, move(box.y0), box.width, box.height * old_height / new_height))
        for legend in self.legends:
            anchor = legend.get_bbox_to_anchor().transformed(self.transFigure.inverted())
            legend.set_bbox_to_anchor((anchor.x0, move(anchor.y0)))
        for text in self.texts:
            text.set_y(move(text.get_position()[1]))
        self.set_figheight(new_height)
        self.header_height = 0.0
        self.footer_height = 0.0

    def savefig(self, *args: Any, **kwargs: Any) -> None:
        """Save the figure as Matplotlib does, but with editable text in PDF and SVG files."""
        with rc_context(EDITABLE_TEXT_PARAMS):
            super().savefig(*args, **kwargs)
