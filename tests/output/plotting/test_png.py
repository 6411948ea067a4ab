"""PNG encoding."""

from __future__ import annotations

import io

import numpy as np
import pytest
from PIL import Image

from sim.output.plotting.files import encode_png


def test_png_contains_dpi_and_metadata() -> None:
    pixels = np.zeros((2, 3, 3), dtype=np.uint8)
    with Image.open(io.BytesIO(encode_png(pixels, 150, {"Software": "pactsim", "Description": "caf\xe9"}))) as picture:
        assert picture.info["dpi"] == pytest.approx((150, 150), abs=0.1)
        assert picture.info["Software"] == "pactsim"
        assert picture.info["Description"] == "caf\xe9"


def test_png_keeps_every_pixel() -> None:
    pixels = np.random.default_rng(0).integers(0, 256, (5, 7, 4), dtype=np.uint8)[:, :, :3]
    with Image.open(io.BytesIO(encode_png(pixels, 150, {}))) as picture:
        np.testing.assert_array_equal(np.asarray(picture), pixels)


def test_uniform_image_is_compressed() -> None:
    assert len(encode_png(np.full((1000, 1000, 3), 255, dtype=np.uint8), 150, {})) < 20_000
