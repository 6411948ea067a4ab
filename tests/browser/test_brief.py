"""The brief fits on one printed A4 page, and on a phone."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Any

import pytest

import sim

pytestmark = pytest.mark.browser

GAME = str(Path(__file__).parents[1] / "released" / "4569bbf" / "pages" / "class_finished.yaml")
_SMALLEST_TEXT_IN_POINTS = """
() => Math.min(...[...document.querySelectorAll(".drawing text")].map((text) => {
  const { a, b } = text.getScreenCTM();
  return 0.75 * Math.hypot(a, b) * parseFloat(getComputedStyle(text).fontSize);
}))
"""
MANY_OVERRIDES = [
    *(f"{country}.trust_in_us=0.3" for country in ("Japan", "Australia", "India")),
    *(f"{country}.trade_dependence=10" for country in ("Japan", "Australia", "India")),
    "Japan.median_age=55",
]


@pytest.mark.smoke
@pytest.mark.sample(4)
@pytest.mark.parametrize(
    ("scenarios", "sets"),
    [
        (("status_quo", "pact_with_korea"), MANY_OVERRIDES),
        (("status_quo", "hub_exit"), []),
        (("status_quo", "asian_nato", "hub_exit", "dialogue_first", "korea_turns"), []),
        (("status_quo", GAME), []),
    ],
)
def test_a_brief_is_printed_on_one_page(
    chromium: Any, tmp_path: Path, scenarios: tuple[str, ...], sets: list[str]
) -> None:
    sim.brief(sim.compare(*scenarios, replicates=60, sets=sets), tmp_path / "brief.html")
    page = chromium.new_page()
    page.goto((tmp_path / "brief.html").as_uri())
    printed = page.pdf(prefer_css_page_size=True)
    assert len(re.findall(rb"/Type\s*/Page\b", printed)) == 1

    page.set_viewport_size({"width": 360, "height": 800})
    drawing = page.locator(".drawing")
    assert page.evaluate("document.documentElement.scrollWidth") <= 360
    assert drawing.evaluate("(box) => box.scrollWidth <= box.clientWidth")
    drawing.click()
    assert drawing.evaluate("(box) => box.scrollWidth > 1.5 * box.clientWidth")
    assert page.evaluate("document.documentElement.scrollWidth") <= 360

    page.set_viewport_size({"width": 680, "height": 800})  # the printable width of A4
    page.emulate_media(media="print")
    assert page.evaluate(_SMALLEST_TEXT_IN_POINTS) >= 5.5
    page.close()
