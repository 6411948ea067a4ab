"""`FigureOptions`, which say what a figure shows and how it is saved. This module does not import Matplotlib."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from sim.common.schema.figures import FigureSpec
from sim.errors import InputError

FORMATS = ("png", "svg", "pdf")
DEFAULT_FORMATS = ("png", "svg")
DPI = 150


@dataclass(frozen=True, slots=True)
class FigureOptions:
    """The user's choices for drawing and saving figures. The defaults give a study's standard files.

    Attributes:
        countries: Codes of the countries to show. If empty, each figure chooses its own.
        outcome: The outcome to show. If None, each figure chooses its own.
        headline: Whether to include the title, the subtitle and the source note.
        title: The user's own title, if any, which replaces that of each figure.
        formats: File formats, each `png`, `svg` or `pdf`.
        dpi: Resolution of PNG files, in pixels per inch.
        file_suffix: Text to append to each file's stem.
        is_requested: Whether the user asked for the figures, so that they are drawn even if they show little.
    """

    countries: tuple[str, ...] = ()
    outcome: str | None = None
    headline: bool = True
    title: str = ""
    formats: tuple[str, ...] = DEFAULT_FORMATS
    dpi: int = DPI
    file_suffix: str = ""
    is_requested: bool = False

    def __post_init__(self) -> None:
        if self.title and not self.headline:
            raise InputError.at("title", "a figure without a headline has no title; omit one of the two options")

    @property
    def selection(self) -> dict[str, Any]:
        """The countries and the outcome, by the name of their selector, if they were chosen."""
        values = {"countries": self.countries, "outcome": self.outcome}
        return {selector: value for selector, value in values.items() if value}

    def get_drawing_arguments(self, figure: FigureSpec) -> dict[str, Any]:
        """Return the part of the selection that a figure's drawing function accepts."""
        return {selector: value for selector, value in self.selection.items() if selector in figure.selectors}

    def extend_file_stem(self, stem: str, figure: FigureSpec) -> str:
        """Append the selection to a file's stem, so that the file does not replace the standard figure."""
        arguments = self.get_drawing_arguments(figure)
        parts = [stem]
        if arguments.get("outcome", stem) != stem:
            parts.append(arguments["outcome"])
        parts += arguments.get("countries", ())
        return "-".join(parts) + self.file_suffix


DEFAULT_OPTIONS = FigureOptions()
