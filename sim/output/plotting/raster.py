"""Render a figure to pixels.

Matplotlib lays out each line of text twice and then draws it glyph by glyph, which takes a third of the time of a
typical figure. Here each distinct line is laid out once, and its bitmap is reused in all figures.
"""

from __future__ import annotations

from functools import lru_cache
from typing import Any, NamedTuple

import numpy as np
from matplotlib.backends.backend_agg import RendererAgg, get_hinting_flag
from matplotlib.figure import Figure
from matplotlib.font_manager import FontProperties, findfont, get_font
from matplotlib.ft2font import FT2Font
from numpy.typing import NDArray

from sim.output.plotting.fonts import add_fallback_fonts, find_missing_glyphs

_SUBPIXELS = 64  # FreeType measures in 64ths of a pixel

_CAN_RENDER_LINES = hasattr(FT2Font, "draw_glyphs_to_bitmap")
"""Matplotlib has not used this method itself since 3.11 and may remove it. Agg then draws all text."""


def rasterise_figure(figure: Figure) -> NDArray[np.uint8]:
    """Return the RGBA pixels of a figure, shape (height, width, 4). Texts that need a fallback font are given one."""
    width, height = figure.canvas.get_width_height(physical=True)
    renderer = CachedTextRenderer(width, height, figure.dpi)
    figure.draw(renderer)
    if find_missing_glyphs("".join(renderer.lines)):
        add_fallback_fonts(figure)
        renderer = CachedTextRenderer(width, height, figure.dpi)
        figure.draw(renderer)
    return np.asarray(renderer.buffer_rgba())


class _TextBitmap(NamedTuple):
    """A rendered line of text. Lengths are in pixels.

    Attributes:
        coverage: The share of each pixel that the glyphs cover, from 0 to 255, from the top row down.
        left: Distance from the origin of the line to the left edge of the bitmap.
        width: Width of the line.
        height: Height of the line, including the descent.
        descent: Distance from the baseline to the lowest point.
    """

    coverage: NDArray[np.uint8]
    left: float
    width: float
    height: float
    descent: float


class CachedTextRenderer(RendererAgg):
    """An Agg renderer that draws horizontal text from cached bitmaps, aligned to whole pixels.

    Attributes:
        lines: The lines of text that have been measured.
    """

    def __init__(self, width: int, height: int, dpi: float) -> None:
        super().__init__(width, height, dpi)
        self.lines: set[str] = set()

    def get_text_width_height_descent(self, s: str, prop: FontProperties, ismath: Any) -> tuple[float, float, float]:
        """Return the width, height and descent of a line of text, in pixels."""
        self.lines.add(s)
        if ismath or not _CAN_RENDER_LINES:
            size: tuple[float, float, float] = super().get_text_width_height_descent(s, prop, ismath)
            return size
        bitmap = _render_line(s, prop.copy(), self.dpi)
        return bitmap.width, bitmap.height, bitmap.descent

    def draw_text(
        self,
        gc: Any,
        x: float,
        y: float,
        s: str,
        prop: FontProperties,
        angle: float,
        ismath: Any = False,
        mtext: Any = None,
    ) -> None:
        """Draw a line of text whose baseline starts `x` pixels from the left edge and `y` pixels from the top."""
        if angle or ismath or not s or not _CAN_RENDER_LINES:
            super().draw_text(gc, x, y, s, prop, angle, ismath, mtext)
            return
        bitmap = _render_line(s, prop.copy(), self.dpi)
        *colour, alpha = gc.get_rgb()
        image = np.empty((*bitmap.coverage.shape, 4), dtype=np.uint8)
        image[:, :, :3] = [round(255 * channel) for channel in colour]
        image[:, :, 3] = alpha * bitmap.coverage
        top = round(y + bitmap.descent - bitmap.height) - 1  # the bitmap has a margin of one pixel
        # `draw_image` counts rows from the bottom.
        self.draw_image(gc, round(x + bitmap.left), self.height - top - len(image), image[::-1])


@lru_cache(maxsize=1024)
def _render_line(line: str, properties: FontProperties, dpi: float) -> _TextBitmap:
    """Lay out and render a line of text. `properties` is a key of the cache, so it must not change afterwards."""
    font = get_font(_find_font_files(properties))
    font.clear()
    font.set_size(properties.get_size_in_points(), dpi)
    font.set_text(line, 0.0, flags=get_hinting_flag())
    font.draw_glyphs_to_bitmap()
    width, height = font.get_width_height()
    left, _ = font.get_bitmap_offset()
    lengths = (left, width, height, font.get_descent())
    return _TextBitmap(np.array(font.get_image()), *(length / _SUBPIXELS for length in lengths))


@lru_cache(maxsize=64)
def _find_font_files(properties: FontProperties) -> tuple[str, ...]:
    """Return the font file of each family, in order of preference."""
    files = []
    for family in properties.get_family():
        candidate = properties.copy()
        candidate.set_family(family)
        files.append(findfont(candidate))
    return tuple(files)
