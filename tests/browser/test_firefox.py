"""Smoke tests of the dashboard and a written page in Firefox, which Mozilla's Marionette drives."""

from __future__ import annotations

import shutil
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
from explorer_browser import LAST_YEAR, LIST_CUT_TEXTS, RUNS, serve_with_native_engine

import sim
from sim.output.compare.answer.build import build_summary

# Marionette leaves its log file open.
pytestmark = [pytest.mark.firefox, pytest.mark.filterwarnings("ignore::ResourceWarning")]

HOME_KEY = "\ue011"

RECORD_ERRORS = """
  window.errors = [];
  addEventListener("error", (event) => event.error && errors.push(event.message));  // not ResizeObserver's notices
  addEventListener("unhandledrejection", (event) => errors.push(String(event.reason)));
"""


@pytest.fixture(scope="module")
def firefox(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Any]:
    """Launch the installed Firefox, or skip the test if there is none."""
    path = shutil.which("firefox-esr")
    if path is None:
        pytest.skip("no Firefox is installed: apt-get install firefox-esr")
    driver = pytest.importorskip("marionette_driver.marionette", reason="needs pip install '.[firefox]'")
    folder = tmp_path_factory.mktemp("firefox")
    browser = driver.Marionette(
        bin=str(Path(path).resolve()),
        port=0,
        headless=True,
        workspace=str(folder),
        gecko_log=str(folder / "gecko.log"),
        prefs={"network.dns.disabled": True},  # Firefox's own services stay offline
    )
    try:
        browser.start_session()
        browser.timeout.implicit = 180  # Python may have to start before an element appears
        yield browser
    finally:
        browser.cleanup()
        browser.instance = None  # The profile cannot clean up after itself while Python exits.


@pytest.fixture(params=["dashboard", "written"])
def url(
    request: pytest.FixtureRequest, live_html: str, web: Callable[[Path], str], runtime: Path, tmp_path: Path
) -> Iterator[str]:
    """Yield the URL of a page whose model runs on the dashboard's server, or in the browser."""
    if request.param == "dashboard":
        with serve_with_native_engine(live_html) as address:
            yield address
    else:
        file = tmp_path / "page.html"
        file.write_text(live_html.replace('"runtime/"', f'"{web(runtime)}"', 1), encoding="utf-8")
        yield file.as_uri()


def test_page_shows_edits_and_follows_a_run(firefox: Any, url: str, live_study: sim.Comparison) -> None:
    def find(selector: str) -> Any:
        return firefox.find_element("css selector", selector)

    def run(script: str) -> Any:
        return firefox.execute_script(script, sandbox=None)

    def assert_headline(study: sim.Comparison) -> None:
        shown = find(".headline").get_property("textContent").replace("\xa0", " ")
        assert shown.startswith(build_summary(study.material).headline.text)

    firefox.set_window_rect(width=1280, height=900)
    firefox.navigate(url)
    find("html[data-ready]")
    run(RECORD_ERRORS)
    assert_headline(live_study)
    assert len(firefox.find_elements("css selector", "#main-plot .move")) == 12
    assert run(f"return {LIST_CUT_TEXTS}") == []

    run('document.getElementById("slider-hub_trust").focus()')
    firefox.actions.sequence("key", "keyboard").send_keys(HOME_KEY).perform()
    find("html.mine:not(.asking, .refining)")
    assert find("#failure").text == ""
    no_trust = ["countries.JPN.hub_trust-=0.48"]
    assert_headline(sim.compare("status_quo", "asian_nato", replicates=RUNS, until=LAST_YEAR, sets=no_trust))
    assert "Japan (alignment" in find(".headline").text  # the slider leaves the baseline as it is, unlike `sets`
    assert "without your changes" in find("#comparison").text

    find("#follow").click()
    find("#run-story ol")
    find(".cluster[data-code=VNM] text").click()
    assert find("#country h2").text == "Vietnam"
    assert find("#country summary").text.endswith(f"in run {find('#run').get_property('value')}")

    firefox.set_window_rect(width=500, height=900)  # the narrowest window that Firefox allows
    firefox.execute_async_script("requestAnimationFrame(() => requestAnimationFrame(arguments[0]))")  # texts refit
    assert run(f"return {LIST_CUT_TEXTS}") == []
    assert run("return errors") == []
