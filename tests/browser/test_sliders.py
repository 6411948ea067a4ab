"""A slider shifts the range of a parameter, and links of earlier pages keep their fixed values."""

from __future__ import annotations

import json
from urllib.parse import quote

import pytest
from explorer_browser import (
    evaluate,
    load_explorer,
    open_tab,
    serve_with_native_engine,
    set_challenger_tariff,
    wait_until_refined,
)

from sim.scenario.loader import load_scenario
from sim.scenario.schedule import apply_policies_to_neutral_levers, build_time_grid

pytestmark = pytest.mark.browser

TRUST = "countries.JPN.hub_trust"


@pytest.fixture(scope="module")
def address(live_html):
    with serve_with_native_engine(live_html) as url:
        yield url


def link_to_trust(explorer, address, entry):
    """Return a link of format 1 to the page's scenario with an entry for Japan."""
    scenario = {**evaluate(explorer, "startingScenario()"), "countries": {"JPN": entry}}
    return f"{address}#change={quote(json.dumps(scenario))}&format=1"


@pytest.mark.smoke
def test_slider_shifts_the_range_and_returns_to_the_default_result(address, page):
    explorer = load_explorer(page(), address)
    default_series = evaluate(explorer, "data.series.scenarios[1]['alignment.JPN']")
    slider = explorer.locator("#slider-hub_trust")

    # The evidence has 0.48, in a range from 0.15 to 0.65.
    slider.press("ArrowLeft")
    assert evaluate(explorer, "getAssumedValues()") == {}
    open_tab(explorer, "A country")
    explorer.get_by_label("Both scenarios").check()
    assert evaluate(explorer, "getAssumedValues()") == {TRUST: {"low": 0.14, "value": 0.47, "high": 0.64}}
    slider.press("Home")
    clipped = {"low": 0, "value": 0, "high": 0.17, "unclipped": [-0.33, 0, 0.17]}
    assert evaluate(explorer, "getAssumedValues()") == {TRUST: clipped}
    slider.fill("0.49")
    assert evaluate(explorer, "getAssumedValues()") == {TRUST: {"low": 0.16, "value": 0.49, "high": 0.66}}

    slider.press("ArrowLeft")
    wait_until_refined(explorer)
    assert evaluate(explorer, "getAssumedValues()") == {}
    assert explorer.locator("#change-list li").count() == 0
    series = evaluate(explorer, "data.series.scenarios[1]['alignment.JPN']")
    assert series == pytest.approx(default_series, abs=1e-4)


def test_tiny_move_has_a_tiny_effect_in_every_run(address, page):
    explorer = load_explorer(page(), address)
    evaluate(explorer, "editScenario((draft) => moveParameter(draft, arg, 0.4799999, startingScenario()))", TRUST)
    wait_until_refined(explorer)
    moved, unchanged = evaluate(explorer, "[data.live.current.values, data.live.unchanged.values]")
    for outcome, values in unchanged.items():
        assert moved[outcome] == pytest.approx(values, abs=1e-5)


def test_earlier_link_keeps_its_fixed_value(address, page):
    link = link_to_trust(load_explorer(page(), address), address, {"hub_trust": 0.3})
    explorer = load_explorer(page(), link)
    assert evaluate(explorer, "getAssumedValues()") == {TRUST: 0.3}
    assert explorer.locator("#change-list small").text_content() == "Both scenarios; replaces the range"

    explorer.locator("#slider-hub_trust").press("ArrowLeft")
    assert evaluate(explorer, "getAssumedValues()") == {TRUST: 0.29}

    open_tab(explorer, "A country")
    assert explorer.get_by_label("Both scenarios").is_checked()
    explorer.get_by_label("Scenario only").check()
    assert evaluate(explorer, "[getAssumedValues(), currentScenario().countries]") == [{}, {"JPN": {"hub_trust": 0.29}}]


def test_range_in_an_earlier_link_stays_out_of_the_baseline(address, page):
    entry = {"what_if": {"hub_trust": {"low": 0.1, "value": 0.2, "high": 0.3}}}
    explorer = load_explorer(page(), link_to_trust(load_explorer(page(), address), address, entry))
    assert evaluate(explorer, "getAssumedValues()") == {}

    explorer = load_explorer(page(), address + evaluate(explorer, "formatFragment()"))
    assert explorer.locator("#change-list small").text_content() == "Scenario only"


@pytest.mark.smoke
def test_tariff_on_china_has_its_own_slider(address, page):
    def read_tariffs():
        policies = evaluate(explorer, "currentScenario().policies")
        return [
            (one.get("countries"), one.get("rate"), one.get("change")) for one in policies if one["type"] == "tariff"
        ]

    explorer = load_explorer(page(), address)
    open_tab(explorer, "The US")
    slider = explorer.get_by_label("US tariff on China", exact=True)
    assert slider.get_attribute("aria-valuetext") == "22.8%"
    slider.fill("60")
    explorer.locator("#slider-tariff").fill("10")
    wait_until_refined(explorer)
    assert read_tariffs() == [(["CHN"], 60, None), (None, None, 10)]
    assert explorer.locator("#tariff-scope").text_content() == "From 2027, on the region; another on China"
    assert "winners probably gain more" in explorer.locator("body").text_content()
    set_challenger_tariff(explorer, "23")
    assert read_tariffs() == [(None, None, 10)]


def test_link_of_format_4_keeps_its_meaning(address, page):
    policies = [
        {"type": "coercion", "start": 2027, "strength": 2},
        {"type": "coercion", "start": 2027, "strength": 3, "when": "war.South Korea or posture.JPN != ally"},
        {"type": "embargo", "start": 2027, "share": 0.3, "countries": ["AUS", "JPN"]},
        {"type": "embargo", "start": 2027, "share": 0.1},
        {"type": "embargo", "start": 2029, "end": 2029, "share": 0.5, "countries": ["JPN"]},
        {"type": "set_parameter", "start": 2030, "parameter": "powers.CHN.gdp", "value": 15000},
        {"type": "embargo", "start": 2030, "end": 2030, "share": 0.2, "countries": ["KOR"]},  # ends with the horizon
    ]
    explorer = load_explorer(page(), address)
    claims = {"south_china_sea": {"claims": {"VNM": 0.9}}}
    old = {**evaluate(explorer, "startingScenario()"), "policies": policies, "flashpoints": claims}
    explorer = load_explorer(page(), f"{address}#change={quote(json.dumps(old))}&format=4")
    wait_until_refined(explorer)

    scenario = load_scenario(evaluate(explorer, "currentScenario()"))
    grid = build_time_grid(scenario.evidence, scenario)
    embargo = apply_policies_to_neutral_levers(scenario.policies, grid).embargo[1:5]
    assert embargo[:, grid.countries.index("JPN")] == pytest.approx([0.37, 0.37, 0.5, 0.37])
    assert embargo[:, grid.countries.index("KOR")] == pytest.approx([0.1, 0.1, 0.1, 0.2])
    _, reacting, _, _, _, slump, *_ = scenario.policies
    assert reacting.when == "war.South Korea >= 1 or (posture.JPN != ally or posture.JPN == pact)"
    assert reacting.combines
    assert slump.base_year
    assert list(scenario.evidence.flashpoints["south_china_sea"].claims) == ["VNM"]


def test_old_link_keeps_its_meaning_and_its_download_is_accepted(address, page, tmp_path):
    sector = {"type": "tariff", "start": 2027, "change": 0.5, "coverage": 0.3, "countries": ["KOR"]}
    policies = [
        {"type": "tariff", "start": 2027, "rate": 0.5, "exempt": {"ally": 1}},
        {"type": "coercion", "start": 2027, "strength": 2},
        {"type": "coercion", "start": 2028, "strength": 3},
        {"type": "troop_change", "start": 2027, "change": 3},
        sector,
        sector,
    ]
    explorer = load_explorer(page(), address)
    countries = {"JPN": {"export_share_challenger": 0.5}}
    old = {**evaluate(explorer, "startingScenario()"), "policies": policies, "countries": countries}
    link = f"{address}#change={quote(json.dumps(old))}&only=countries.JPN.export_share_challenger&format=2"
    explorer = load_explorer(page(), link)
    wait_until_refined(explorer)
    with explorer.expect_download() as download:
        evaluate(explorer, "byId('save').click()")
    download.value.save_as(tmp_path / "mine.yaml")

    scenario = load_scenario(tmp_path / "mine.yaml")
    levers = apply_policies_to_neutral_levers(scenario.policies, build_time_grid(scenario.evidence, scenario))
    assert levers.coercion[:3].tolist() == [1, 2, 6]
    tariff, _, _, troops, first, second = scenario.policies
    assert (tariff.rate, tariff.exempt, troops.change) == (0.5, {"ally": 1, "pact": 0}, 3)
    assert tariff.exempt_from_cut
    assert (first.change, first.sector) == (0.5, second.sector)
    assert scenario.countries == countries
