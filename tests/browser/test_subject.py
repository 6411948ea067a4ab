"""The page opens with a scenario's `subject`, keeps it in a saved file, and offers a variant's parent."""

import pytest
import yaml
from explorer_browser import load_explorer, open_tab, serve_with_native_engine, wait_until_refined

import sim

pytestmark = pytest.mark.browser


@pytest.fixture(scope="module")
def html(tmp_path_factory):
    study = sim.compare("status_quo", "submarines_withheld", replicates=40, workers=1)
    path = sim.explore(study, tmp_path_factory.mktemp("subject") / "page.html", runtime="runtime/")
    return path.read_text(encoding="utf-8")


@pytest.fixture
def explorer(html, page):
    with serve_with_native_engine(html) as address:
        yield load_explorer(page(1280, 800), address)


def choose(explorer, menu, name):
    explorer.get_by_label(menu).select_option(name)
    wait_until_refined(explorer)


@pytest.mark.smoke
def test_subject_leads_until_the_reader_changes_a_country(explorer):
    headline = explorer.locator("#answer")
    assert headline.text_content().startswith("Australia's forces are ")

    with explorer.expect_download() as download:
        explorer.get_by_role("button", name="Save as a file").click()
    assert yaml.safe_load(download.value.path().read_text(encoding="utf-8"))["subject"] == "capability.Australia"

    explorer.get_by_role("button", name="Why does it move?").click()
    assert "military capability" in explorer.locator("#split h2").text_content(timeout=180_000)

    explorer.locator("#slider-hub_trust").fill("0.2")
    wait_until_refined(explorer)
    assert not headline.text_content().startswith(("Australia's forces", "Australia's military"))


def test_parent_is_the_first_baseline_on_offer(explorer):
    open_tab(explorer, "More")
    choose(explorer, "Begin with another scenario", "nuclear_threats")
    menu = explorer.get_by_label("Compare with today")
    assert menu.locator("option").nth(1).get_attribute("value") == "hub_exit"
    choose(explorer, "Compare with today", "hub_exit")
    assert explorer.locator("#answer").text_content().startswith("The number of nuclear-armed countries")
