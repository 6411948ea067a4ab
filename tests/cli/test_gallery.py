"""Tests of `pactsim gallery` and of the example results in `results/`."""

from __future__ import annotations

import re
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from sim.extras.gallery import GALLERY_PARTS

pytestmark = pytest.mark.end_to_end

RESULTS = Path(__file__).parents[2] / "results"


@pytest.mark.release
@pytest.mark.parametrize("part", [part for part in GALLERY_PARTS if part != "explorer"])
def test_committed_gallery_is_up_to_date(inside: Callable[..., Any], part: str) -> None:
    """Run `pactsim gallery` if it is not, and check the README's figures too. The explorer has no text to compare."""
    said = inside("gallery", part, "--check", "--results", str(RESULTS))
    assert (said.code, said.err) == (0, ""), said.out


def test_check_reports_only_the_edited_line_of_a_new_gallery(
    tmp_path: Path, inside: Callable[..., Any], monkeypatch: pytest.MonkeyPatch
) -> None:
    command, files = GALLERY_PARTS["comparison"]
    monkeypatch.setitem(GALLERY_PARTS, "comparison", (f"{command} --runs 40 --until 2030", files))
    assert inside("gallery", "comparison", "--results", str(tmp_path)).code == 0
    pictures = {path.name for path in (tmp_path / "example").glob("*.png")}
    assert {"overview.png", "votes.png", "network.png", "pact.png"} <= pictures

    page = tmp_path / "example" / "summary.md"
    text = page.read_text(encoding="utf-8").replace("40 runs", "50 runs", 1)
    of_another_version, n_stamps = re.subn(r"pactsim \d.* inputs \w+", "pactsim 0.1.0, inputs 0123abcd", text)
    assert n_stamps == 1
    page.write_text(of_another_version, encoding="utf-8")
    said = inside("gallery", "comparison", "--check", "--results", str(tmp_path))
    assert (said.code, said.err) == (1, "")
    before, after = (line for line in said.out.splitlines() if re.match(r"[-+][^-+]", line))
    assert before.startswith("-50 runs of Status quo")
    assert after.startswith("+40 runs of Status quo")


def test_every_gallery_part_is_committed() -> None:
    for name, (_, files) in GALLERY_PARTS.items():
        for pattern, target in files.items():
            last = target if Path(target).suffix else f"{target}{pattern.rsplit('/', 1)[-1]}"
            assert [*RESULTS.glob(last)], (name, last)
