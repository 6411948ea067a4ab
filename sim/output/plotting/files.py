"""Save figures as PNG, SVG and PDF files. The same figure always gives the same bytes."""

from __future__ import annotations

import warnings
from collections.abc import Mapping
from io import BytesIO
from pathlib import Path
from typing import Any, TextIO

import numpy as np
from matplotlib.backends.backend_mixed import MixedModeRenderer
from matplotlib.backends.backend_svg import RendererSVG
from matplotlib.figure import Figure
from matplotlib.font_manager import FontProperties
from numpy.typing import NDArray
from PIL import Image
from PIL.PngImagePlugin import PngInfo

from sim.common.schema.manifest import Manifest
from sim.output.plotting.options import DEFAULT_OPTIONS, FigureOptions
from sim.output.plotting.raster import CachedTextRenderer, rasterise_figure

_COMPRESSION_LEVEL = 3  # higher levels take 50% longer and save only 10%
_POINTS_PER_INCH = 72


def save_study_figure(
    figure: Figure, folder: Path, stem: str, manifest: Manifest, options: FigureOptions = DEFAULT_OPTIONS
) -> list[Path]:
    """Save a figure in each format, with the study's version, commit, inputs and seed in the metadata."""
    commit = manifest.commit or "none"
    description = (
        f"pactsim {manifest.version}; commit {commit}; inputs {manifest.inputs_fingerprint}; seed {manifest.seed}"
    )
    return save_figure(figure, folder, stem, manifest.version, description, options)


def save_figure(
    figure: Figure, folder: Path, stem: str, version: str, description: str, options: FigureOptions = DEFAULT_OPTIONS
) -> list[Path]:
    """Save a figure as `STEM.FORMAT` in each format, without a timestamp, and return the paths.

    The files are written in place, so `folder` must be a temporary one, such as that of `stage_output_files`.
    """
    paths = {file_format: folder / f"{stem}.{file_format}" for file_format in options.formats}
    software = f"pactsim {version}"
    with warnings.catch_warnings():
        warnings.filterwarnings("ignore", "Glyph")  # `add_fallback_fonts` reports missing glyphs once

        # Use the canvases directly, because `savefig` lays the figure out twice.
        figure.set_dpi(options.dpi)
        _pin_empty_axis_labels(figure)
        pixels = rasterise_figure(figure)  # for any format, because it finds the fallback fonts
        if "png" in paths:
            paths["png"].write_bytes(
                encode_png(pixels, options.dpi, {"Description": description, "Software": software})
            )
        if "svg" in paths:
            with paths["svg"].open("w", encoding="utf-8", newline="\n") as file:
                _write_svg(figure, file, {"Date": None, "Creator": software, "Description": description})
        if "pdf" in paths:
            from matplotlib.backends.backend_pdf import FigureCanvasPdf  # slow to import

            pdf_canvas: Any = FigureCanvasPdf(figure)
            metadata = {"CreationDate": None, "Creator": software, "Subject": description}
            buffer = BytesIO()  # Matplotlib obscures the error if the disk fills up while it writes a PDF file
            pdf_canvas.print_pdf(buffer, metadata=metadata)
            paths["pdf"].write_bytes(buffer.getvalue())
    return list(paths.values())


class _SharedTextRendererSVG(RendererSVG):
    """An SVG renderer that reuses the sizes of text from the PNG image. Measuring takes a third of its time."""

    def __init__(self, width: float, height: float, file: TextIO, dpi: float, metadata: Mapping[str, Any]) -> None:
        super().__init__(width, height, file, image_dpi=dpi, metadata=metadata)  # type: ignore[no-untyped-call]
        self._raster = CachedTextRenderer(1, 1, dpi)

    def get_text_width_height_descent(self, s: str, prop: FontProperties, ismath: Any) -> tuple[float, float, float]:
        """Return the width, height and descent of a line of text, in points."""
        scale = _POINTS_PER_INCH / self._raster.dpi
        width, height, descent = self._raster.get_text_width_height_descent(s, prop, ismath)
        return width * scale, height * scale, descent * scale


def _write_svg(figure: Figure, file: TextIO, metadata: Mapping[str, Any]) -> None:
    """Write a figure that has just been rasterised as SVG."""
    dpi = figure.dpi
    width, height = figure.get_size_inches()
    figure.set_dpi(_POINTS_PER_INCH)
    vector: Any = _SharedTextRendererSVG(width * _POINTS_PER_INCH, height * _POINTS_PER_INCH, file, dpi, metadata)
    figure.draw(MixedModeRenderer(figure, width, height, dpi, vector))  # type: ignore[arg-type, no-untyped-call]
    vector.finalize()


def _pin_empty_axis_labels(figure: Figure) -> None:
    """Fix the position of empty axis labels. Otherwise Matplotlib measures all tick labels again to place them."""
    for axes in figure.axes:
        for axis in (axes.xaxis, axes.yaxis):
            if not axis.get_label_text():
                axis.set_label_coords(0, 0)


def encode_png(pixels: NDArray[np.uint8], dpi: float, metadata: Mapping[str, str]) -> bytes:
    """Return the content of a PNG file, written by Pillow.

    Args:
        pixels: RGB or RGBA values, shape (height, width, 3 or 4). Transparency is ignored.
        dpi: Pixels per inch.
        metadata: Text to embed in the file, by keyword.
    """
    info = PngInfo()
    for keyword, text in metadata.items():
        info.add_text(keyword, text)
    buffer = BytesIO()
    image = Image.fromarray(pixels).convert("RGB")
    image.save(buffer, "PNG", dpi=(dpi, dpi), pnginfo=info, compress_level=_COMPRESSION_LEVEL)
    return buffer.getvalue()
