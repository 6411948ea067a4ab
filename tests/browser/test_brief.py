"""The brief fits on one printed A4 page."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Any

import pytest

import sim

pytestmark = pytest.mark.browser

MANY_OVERRIDES = [
    *(f"{country}.trust_in_us=0.3" for country in ("Japan", "Australia", "India")),
    *(f"{country}.trade_dependence=10" for country in ("Japan", "Australia", "India")),
    "Japan.median_age=55",
]


@pytest.mark.smoke
@pytest.mark.sample(3)
@pytest.mark.parametrize(
    ("scenarios", "sets"),
    [
        (("status_quo", "pact_with_korea"), MANY_OVERRIDES),
        (("status_quo", "hub_exit"), []),
        (("status_quo", "asian_nato", "hub_exit", "dialogue_first", "korea_turns"), []),
    ],
)
def test_a_brief_is_printed_on_one_page(
    chromium: Any, tmp_path: Path, scenarios: tuple[str, ...], sets: list[str]
) -> None:
    sim.brief(sim.compare(*scenarios, replicates=60, sets=sets), tmp_path / "brief.html")
    page = chromium.new_page()
    page.goto((tmp_path / "brief.html").as_uri())
    printed = page.pdf(prefer_css_page_size=True)
    page.close()
    assert len(re.findall(rb"/Type\s*/Page\b", printed)) == 1
