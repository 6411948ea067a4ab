"""The story of the run that the page follows is the one that `pactsim story` tells."""

from __future__ import annotations

import json
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from explorer_browser import (
    LAST_YEAR,
    RUNS,
    assert_accessible,
    load_explorer,
    serve_with_native_engine,
    wait_until_refined,
)

import sim
from sim.cli.app import run_cli_app

pytestmark = pytest.mark.browser

Open = Callable[..., Any]
Tell = Callable[..., Any]

READ_LINES = """(list) => [...list.children].map((item) => [
  Number(item.querySelector("time").textContent),
  item.querySelector("b, span").textContent,
  item.querySelector("small").textContent,
  Boolean(item.querySelector("b")),
])"""


@pytest.fixture
def tell(capsys: pytest.CaptureFixture[str]) -> Tell:
    """Return a function that runs `pactsim story` on a study and returns its JSON."""

    def run_command(study: sim.Comparison, *options: str) -> Any:
        capsys.readouterr()
        assert run_cli_app(["story", str(study.store.path), *options, "--json", "--no-figures"]) == 0
        return json.loads(capsys.readouterr().out)

    return run_command


def assert_shows_story(explorer: Any, story: Any) -> None:
    explorer.get_by_text(f"The story of run {story['run']}:").wait_for(timeout=180_000)
    expected = [
        [line[key] for key in ("year", "text", "reason", "differs")] for line in story["lines"] if not line["is_minor"]
    ]
    assert len(expected) > 1
    assert explorer.locator("#run-story ol").first.evaluate(READ_LINES) == expected


def test_typical_run_needs_no_download_and_others_load_the_model(
    live_study: sim.Comparison,
    live_html: str,
    page: Open,
    web: Callable[[Path], str],
    runtime: Path,
    tell: Tell,
    tmp_path: Path,
) -> None:
    file = tmp_path / "page.html"
    file.write_text(live_html.replace('"runtime/"', f'"{web(runtime)}"', 1), encoding="utf-8")
    explorer = load_explorer(page(390, 844), file.as_uri())
    explorer.locator("#follow").click()
    typical = tell(live_study)
    assert_shows_story(explorer, typical)
    assert explorer.evaluate("document.documentElement.scrollWidth") <= 390
    assert_accessible(explorer)

    other = typical["run"] % RUNS + 1
    explorer = load_explorer(page(), f"{file.as_uri()}#world={other}")
    explorer.get_by_role("button", name="Tell its story").click()
    assert_shows_story(explorer, tell(live_study, "--run", str(other)))


@pytest.mark.smoke
def test_story_follows_a_change(live_html: str, page: Open, tell: Tell) -> None:
    with serve_with_native_engine(live_html) as url:
        explorer = load_explorer(page(), f"{url}#world=7")
        explorer.locator("#slider-hub_trust").press("Home")
        wait_until_refined(explorer)
        changed = sim.compare(
            "status_quo", "asian_nato", replicates=7, until=LAST_YEAR, sets=["countries.JPN.hub_trust-=0.48"]
        )
        assert_shows_story(explorer, tell(changed, "--run", "7"))
        explorer.close()
