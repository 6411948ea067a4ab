"""Tests of `pactsim gallery` and of the example results in `results/`."""

from __future__ import annotations

import re
import shutil
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from sim.extras.gallery import GALLERY_PARTS

pytestmark = pytest.mark.end_to_end

RESULTS = Path(__file__).parents[2] / "results"


@pytest.mark.slow
@pytest.mark.parametrize("part", [part for part in GALLERY_PARTS if part not in ("comparison", "explorer")])
def test_committed_gallery_is_up_to_date(inside: Callable[..., Any], part: str) -> None:
    """The next test checks the comparison. The explorer has no text file to compare."""
    said = inside("gallery", part, "--check", "--results", str(RESULTS))
    assert (said.code, said.err) == (0, ""), said.out


def test_check_passes_until_a_file_is_edited(tmp_path: Path, inside: Callable[..., Any]) -> None:
    """If the comparison in results/ is out of date, run `pactsim gallery` and check the README's table too."""
    shutil.copytree(RESULTS / "example", tmp_path / "example")
    page = tmp_path / "example" / "summary.md"
    page.write_text(page.read_text(encoding="utf-8").replace("1,000 runs", "2,000 runs", 1), encoding="utf-8")
    said = inside("gallery", "comparison", "--check", "--results", str(tmp_path))
    assert (said.code, said.err) == (1, "")
    before, after = (line for line in said.out.splitlines() if re.match(r"[-+][^-+]", line))
    assert before.startswith("-2,000 runs of Status quo")
    assert after.startswith("+1,000 runs of Status quo")


def test_gallery_includes_figures(tmp_path: Path, inside: Callable[..., Any]) -> None:
    assert inside("gallery", "comparison", "--results", str(tmp_path)).code == 0
    pictures = {path.name for path in (tmp_path / "example").glob("*.png")}
    assert {"overview.png", "votes.png", "network.png", "pact.png"} <= pictures


def test_every_gallery_part_is_committed() -> None:
    for name, (_, files) in GALLERY_PARTS.items():
        for pattern, target in files.items():
            last = target if Path(target).suffix else f"{target}{pattern.rsplit('/', 1)[-1]}"
            assert [*RESULTS.glob(last)], (name, last)
