"""Following one run: clicks keep it, and each figure is that run's or is labelled as a mean."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from typing import Any

import pytest
from explorer_browser import LAST_YEAR, RUNS, load_explorer, serve_with_native_engine

import sim

pytestmark = pytest.mark.browser

Open = Callable[..., Any]

FIND_BARE_LAND = """(code) => {
  const land = document.querySelector(`#map path[data-code=${code}]`);
  land.scrollIntoView({ block: "center" });
  const { left, right, top, bottom } = land.getBoundingClientRect();
  for (let x = left + 10; x < right; x += 10) {
    for (let y = top + 10; y < bottom; y += 10) {
      if ([-3, 3].every((shift) => document.elementFromPoint(x + shift, y + shift) === land)) return [x, y];
    }
  }
}"""


@pytest.fixture(scope="module")
def url(live_html: str) -> Iterator[str]:
    with serve_with_native_engine(live_html) as address:
        yield address


@pytest.mark.smoke
def test_click_on_dots_name_or_land_keeps_the_run(url: str, page: Open) -> None:
    explorer = load_explorer(page(), f"{url}#world=7")

    def assert_explains(country: str) -> None:
        assert explorer.locator("#country h2").text_content() == country
        explorer.locator("#country summary", has_text=re.compile("in run 7$")).wait_for()
        assert explorer.locator("#run").input_value() == "7"

    explorer.locator(".cluster[data-code=VNM] circle").click(force=True)  # The dots cover the circle.
    assert_explains("Vietnam")
    explorer.locator(".cluster text", has_text="Thailand").click()
    assert_explains("Thailand")
    explorer.mouse.click(*explorer.evaluate(FIND_BARE_LAND, "IND"))
    assert_explains("India")


def test_reasons_and_crises_are_those_of_the_chosen_run_and_map(
    live_study: sim.Comparison, url: str, page: Open
) -> None:
    countries = live_study.table("countries").query(f"country == 'JPN' and year == {LAST_YEAR}")
    postures = countries.pivot(index="replicate", columns="scenario", values="posture")
    replicate = postures.query("asian_nato == 'pact' and status_quo == 'ally'").index[0]
    run = replicate + 1
    flashpoints = live_study.table("flashpoints").query("scenario == 'status_quo'")
    crises = (flashpoints["severity"] > 0).groupby(flashpoints["replicate"]).sum()

    explorer = load_explorer(page(), f"{url}#country=JPN&map=first")
    assert explorer.locator("#when span").all_text_contents() == [
        f"Mean of {RUNS} runs",
        f"{crises.mean():.1f} crises in all",
    ]
    assert "“Nothing changes”, mean of the runs" in explorer.locator("#country .why").text_content()

    explorer.locator("#follow").click()
    explorer.get_by_role("combobox", name="Run").select_option(str(run))
    heading = explorer.locator("#country summary", has_text=re.compile(f"in run {run}$"))
    assert "ally" in heading.text_content()
    assert explorer.locator("#crises-runs").text_content() == f"Run {run}"
    assert explorer.locator("#crises").text_content().split()[0] == str(crises[replicate])
    in_scenario, in_baseline = explorer.locator(".in-run b").all_text_contents()
    assert in_scenario == "Pact member"
    assert "ally" in in_baseline

    explorer.locator("[name=side][value='']").check()
    assert "pact member" in heading.text_content()


def test_reasons_are_those_of_the_year_on_the_map(live_study: sim.Comparison, url: str, page: Open) -> None:
    countries = live_study.table("countries").query("scenario == 'asian_nato' and country == 'JPN'")
    postures = countries.pivot(index="replicate", columns="year", values="posture")
    run = postures.index[(postures[2027] == "ally") & (postures[LAST_YEAR] == "pact")][0] + 1

    explorer = load_explorer(page(), f"{url}#country=JPN&world={run}")
    explorer.locator("#country summary", has_text=f"pact member in {LAST_YEAR}, in run {run}").wait_for()
    explorer.locator("#slide").fill("1")
    assert f"ally in 2027, in run {run}" in explorer.locator("#country summary").text_content()
    assert explorer.locator("#country .why h3").text_content() == "For and against signing"


def test_unanswered_belief_gives_the_runs_in_use(url: str, page: Open) -> None:
    explorer = load_explorer(page(), url)
    explorer.locator("[name=belief-0][value='0']").check()
    explorer.locator("#sure", has_text="match what you believe").wait_for()
    in_use = explorer.locator("#sure").text_content().split()[0]
    assert int(in_use) < RUNS
    assert explorer.locator("#means-1").text_content().startswith(f"{in_use} of {RUNS} ")


def test_stopped_server_is_reported_below_the_map(url: str, chromium: Any) -> None:
    errors: list[Exception] = []
    with chromium.new_context() as context:
        explorer = load_explorer(context.new_page(), url)
        context.set_offline(True)  # A stopped server's thread would go on serving the open connection.
        explorer.on("pageerror", lambda error: errors.append(error))
        explorer.locator("#follow").click()
        explorer.locator(".map").get_by_text("The server of this page has stopped.").wait_for()
    assert errors == []
