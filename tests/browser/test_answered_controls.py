"""The line below the headline answers the control that was just moved, and a search leads to a country's tariff."""

from __future__ import annotations

import re

import pytest
from explorer_browser import evaluate, load_explorer, open_tab, serve_with_native_engine, wait_until_refined

pytestmark = pytest.mark.browser


@pytest.fixture(scope="module")
def explorer(live_html, chromium):
    """Load the page once for all tests."""
    errors = []
    with serve_with_native_engine(live_html) as url, chromium.new_page() as page:
        page.on("pageerror", lambda error: errors.append(str(error)))
        yield load_explorer(page, url)
    assert errors == []


@pytest.fixture(autouse=True)
def start_again(explorer):
    explorer.locator("#language").select_option("en")
    explorer.locator("#restart").dispatch_event("click")


def move(explorer, slider, value):
    """Move a slider, and return the line below the headline."""
    explorer.locator(f"#slider-{slider}").fill(value)
    wait_until_refined(explorer)
    return explorer.locator("#comparison").text_content().replace("\N{MINUS SIGN}", "-")


@pytest.mark.smoke
def test_country_slider_is_answered_by_the_alignment_of_that_country(explorer):
    explorer.locator("#pact-switch").uncheck()
    wait_until_refined(explorer)
    explorer.locator("#slider-country").select_option("AUS")
    line = move(explorer, "hub_trust", "0.1")
    now, before = re.match(r"Alignment of Australia in 2030: (\S+) now, (\S+) before your last change", line).groups()
    assert float(now) < float(before)
    assert float(now) == pytest.approx(
        evaluate(explorer, "data.series.scenarios[1]['alignment.AUS'].at(-1)"), abs=0.006
    )

    explorer.locator("#slider-country").select_option("PHL")
    assert move(explorer, "hub_trust", "0.1").startswith("Alignment of the Philippines in 2030: ")


def test_offered_pact_answers_only_the_sliders_of_its_invitees(explorer):
    explorer.locator("#slider-country").select_option("JPN")
    assert move(explorer, "hub_trust", "0.2").startswith("Pact in force by ")
    explorer.locator("#slider-country").select_option("VNM")
    assert move(explorer, "hub_trust", "0.1").startswith("Alignment of Vietnam in 2030: ")


def test_tariff_without_a_pact_is_answered_by_the_country_that_moves_most(explorer):
    explorer.locator("#pact-switch").uncheck()
    wait_until_refined(explorer)
    assert move(explorer, "tariff", "30").startswith("Alignment of ")


@pytest.mark.parametrize(
    ("language", "words", "label"),
    [
        ("en", "India tariff", "Tariff on India"),
        ("en", "tariffs on India", "Tariff on India"),
        ("en", "tariff korea", "Tariff on South Korea"),
        ("en", "China tariff", "Tariff on China"),
        ("en", "Philippines tariff", "Tariff on the Philippines"),
        ("ja", "インドへの関税", "インドへの関税"),
        ("ja", "関税 インドネシア", "インドネシアへの関税"),
        ("ko", "인도 관세", "인도에 대한 관세"),
        ("zh", "印度关税", "对印度的关税"),
    ],
)
def test_search_leads_with_the_tariff_on_the_named_country(explorer, language, words, label):
    open_tab(explorer, "More")
    explorer.locator("#language").select_option(language)
    explorer.get_by_role("searchbox").fill(words)
    assert explorer.locator(".found button").first.text_content() == label


@pytest.mark.parametrize("language", ["en", "ja", "ko", "zh"])
def test_every_example_in_the_search_box_finds_something(explorer, language):
    meanings = ["embargo", "nuclear", "countries.VNM.hub_trust"]
    open_tab(explorer, "More")
    explorer.locator("#language").select_option(language)
    box = explorer.get_by_role("searchbox")
    examples = re.split(", |、", box.get_attribute("placeholder").rstrip("…"))
    assert (language == "en") == examples[0].isascii()
    for example, meaning in zip(examples, meanings, strict=True):
        box.fill(meaning)  # English names are found in every language
        meant = explorer.locator(".found button").all_text_contents()
        box.fill(example)
        assert explorer.locator(".found button").first.text_content() in meant, example


def test_tariff_from_the_search_is_levied_on_that_country_alone(explorer):
    open_tab(explorer, "More")
    explorer.get_by_role("searchbox").fill("India tariff")
    explorer.locator(".found button").first.click()
    wait_until_refined(explorer)
    tariff = evaluate(explorer, "currentScenario().policies.at(-1)")
    assert (tariff["type"], tariff["countries"]) == ("tariff", ["IND"])
    assert explorer.locator("#comparison").text_content().startswith("Alignment of India in 2030: ")


def test_slider_of_purchasing_power_follows_gdp(explorer):
    open_tab(explorer, "More")
    for name in ("gdp", "gdp_ppp"):
        explorer.get_by_role("searchbox").fill(f"countries.JPN.{name}")
        explorer.locator(".found button").first.click()
    gdp, ppp = (explorer.locator(f"[id='slider-countries.JPN.{name}']") for name in ("gdp", "gdp_ppp"))
    ratio = float(ppp.input_value()) / float(gdp.input_value())
    gdp.press("Home")
    wait_until_refined(explorer)
    assert float(gdp.input_value()) < 4000
    assert float(ppp.input_value()) / float(gdp.input_value()) == pytest.approx(ratio, rel=0.03)


def test_form_shows_that_the_us_is_a_member_and_can_remove_it(explorer):
    open_tab(explorer, "More")
    explorer.evaluate("document.querySelectorAll('details').forEach((form) => (form.open = true))")
    led = explorer.get_by_role("checkbox", name="whether the US is a member")
    assert led.is_checked()
    led.uncheck()
    assert evaluate(explorer, "currentScenario().policies[0].led") is False
