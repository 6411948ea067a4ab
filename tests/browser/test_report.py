"""The report in a browser: layout at several widths, contrast, keyboard use, tooltips and printing."""

from __future__ import annotations

import re
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

import sim

pytestmark = pytest.mark.browser

Open = Callable[..., Any]
_TEXT_COLOURS = """
() => {
  const seen = [];
  const solid = (node) => {
    for (let at = node; at; at = at.parentElement) {
      const colour = getComputedStyle(at).backgroundColor;
      if (colour !== "rgba(0, 0, 0, 0)") return colour;
    }
    return getComputedStyle(document.body).backgroundColor;
  };
  const texts = "p, li, a, th, td, h1, h2, h3, h4, caption, summary, code, strong, span";
  for (const node of document.querySelectorAll(texts)) {
    if (node.textContent.trim() && node.checkVisibility()) seen.push([getComputedStyle(node).color, solid(node)]);
  }
  return [...new Set(seen.map((pair) => pair.join("|")))];
}
"""
UNFOLD = "for (const one of document.querySelectorAll('details')) one.open = true"
_FIGURE_TEXT_COLOURS = """
() => [...new Set([...document.querySelectorAll(".drawing text")].map((node) => getComputedStyle(node).fill))]
"""


@pytest.fixture(scope="module")
def brief(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Write a brief that compares two policies with the status quo."""
    path = tmp_path_factory.mktemp("brief") / "brief.html"
    sim.brief(sim.compare("status_quo", "us_retreat", "asian_nato", replicates=20), path)
    return path


@pytest.fixture
def open_report(page: Callable[..., Any], file: Path) -> Open:
    """Return a function that opens the report and checks that it loads no other file."""
    requests: list[str] = []

    def open_page(width: int = 1024, scheme: str = "light") -> Any:
        document = page(width, 900, color_scheme=scheme)
        document.on("request", lambda request: requests.append(request.url))
        document.goto(file.as_uri())
        assert requests == [file.as_uri()] * len(requests)
        return document

    return open_page


def contrast(first: str, second: str) -> float:
    """Return the WCAG 2.2 contrast ratio of two colours, from 1 to 21."""

    def luminance(colour: str) -> float:
        parts = [int(colour[i : i + 2], 16) / 255 for i in (1, 3, 5)]
        linear = [part / 12.92 if part <= 0.04045 else ((part + 0.055) / 1.055) ** 2.4 for part in parts]
        return 0.2126 * linear[0] + 0.7152 * linear[1] + 0.0722 * linear[2]

    low, high = sorted(map(luminance, (first, second)))
    return (high + 0.05) / (low + 0.05)


def invert_for_dark_mode(colour: str) -> str:
    """Apply the filter `invert(1) hue-rotate(180deg)`, which figures have in dark mode."""
    parts = [255 - int(colour[i : i + 2], 16) for i in (1, 3, 5)]
    grey = 0.213 * parts[0] + 0.715 * parts[1] + 0.072 * parts[2]
    return "#" + "".join(f"{min(255, max(0, round(2 * grey - part))):02x}" for part in parts)


def _hex(colour: str) -> str:
    """Convert a computed CSS colour to `#rrggbb`."""
    parts = colour[colour.index("(") + 1 : -1].split(",")
    return "#" + "".join(f"{int(float(part)):02x}" for part in parts[:3])


@pytest.mark.parametrize("width", [360, 1024, 1600])
@pytest.mark.parametrize("scheme", ["light", "dark"])
def test_report_loads_without_errors_and_fits_the_window(open_report: Open, width: int, scheme: str) -> None:
    page = open_report(width, scheme)
    assert page.evaluate("document.documentElement.scrollWidth") <= width
    assert page.evaluate("document.body.scrollWidth") <= width
    page.evaluate(UNFOLD)
    assert page.evaluate("document.documentElement.scrollWidth") <= width
    assert page.locator("figure svg").count() > 5


def test_first_table_and_figure_are_whole_at_1200_pixels(open_report: Open) -> None:
    boxes = open_report(1200).locator("header :is(.scroll, .drawing)")
    hidden_widths = boxes.evaluate_all("boxes => boxes.map((box) => box.scrollWidth - box.clientWidth)")
    assert hidden_widths == [0, 0, 0]


@pytest.mark.parametrize("scheme", ["light", "dark"])
def test_text_has_enough_contrast(open_report: Open, scheme: str) -> None:
    page = open_report(1024, scheme)
    page.evaluate(UNFOLD)
    pairs = [tuple(map(_hex, pair.split("|"))) for pair in page.evaluate(_TEXT_COLOURS)]
    assert pairs
    assert min(contrast(*pair) for pair in pairs) >= 4.5, sorted(pairs, key=lambda pair: contrast(*pair))[:3]
    background = _hex(page.evaluate("getComputedStyle(document.body).backgroundColor"))
    assert (contrast(background, "#ffffff") < 1.1) == (scheme == "light")
    drawn = [colour for colour in map(_hex, page.evaluate(_FIGURE_TEXT_COLOURS)) if colour != "#ffffff"]
    assert drawn  # White labels are left out, because they have their own background.
    drawn = drawn if scheme == "light" else [*map(invert_for_dark_mode, drawn)]
    assert min(contrast(colour, background) for colour in drawn) >= 4.5


@pytest.mark.smoke
@pytest.mark.sample(2)
@pytest.mark.parametrize(("width", "scheme"), [(390, "light"), (1600, "dark")])
def test_report_and_brief_are_accessible(page: Open, file: Path, brief: Path, width: int, scheme: str) -> None:
    axe = pytest.importorskip("axe_playwright_python.sync_playwright", reason="needs pip install '.[browser]'")
    without_contrast = {"rules": {"color-contrast": {"enabled": False}}}  # Slow on a long page, and tested above.
    for path, rules in ((file, without_contrast), (brief, {})):
        document = page(width, 900, color_scheme=scheme)
        document.goto(path.as_uri())
        document.evaluate(UNFOLD)
        assert document.evaluate("document.documentElement.scrollWidth") <= width
        result = axe.Axe().run(document, options={"resultTypes": ["violations"], **rules})
        assert result.violations_count == 0, result.generate_report()


def test_tab_key_shows_a_tooltip_in_every_figure(open_report: Open) -> None:
    page = open_report(1600)
    page.evaluate(UNFOLD)
    page.keyboard.press("Tab")
    assert page.evaluate("document.activeElement.className") == "skip"
    page.keyboard.press("Enter")
    figures = page.evaluate("[...document.querySelectorAll('figure:has(.spots)')].map((one) => one.id)")
    # The tables have hundreds of links, and scrolling to each of them would take minutes.
    page.evaluate("for (const link of document.querySelectorAll('a:not(figure a)')) link.tabIndex = -1")
    reached: list[str] = []
    for _ in range(1500):
        page.keyboard.press("Tab")
        result = page.evaluate(
            "(() => { const at = document.activeElement; return [at.closest('.spots') ? at.closest('figure').id : '', "
            "document.getElementById('tip').hidden, document.getElementById('tip').textContent, at.tagName] })()"
        )
        if result[3] == "BODY":
            break
        if result[0]:
            reached.append(result[0])
            assert result[1] is False
            assert result[2]
    assert reached == figures


def test_arrow_keys_move_between_the_marks_of_a_figure(open_report: Open) -> None:
    page = open_report(1600)
    page.evaluate(UNFOLD)
    page.evaluate("document.querySelector('#figure-sides .spots rect').focus()")
    tooltips = [page.locator("#tip").text_content()]
    for key in ("ArrowRight", "ArrowRight", "ArrowLeft", "End", "Home"):
        page.keyboard.press(key)
        tooltips.append(page.locator("#tip").text_content())
    assert tooltips[1] == tooltips[3]
    assert tooltips[0] == tooltips[5]
    assert len(set(tooltips)) == 4
    assert page.locator("#figure-sides .spots rect[tabindex='0']").count() == 1
    page.keyboard.press("Escape")
    assert page.locator("#tip").is_hidden()


def test_hover_and_click_show_a_tooltip_inside_the_window(open_report: Open) -> None:
    page = open_report(390)
    page.evaluate(UNFOLD)
    mark = page.locator("#figure-sides .spots rect").first
    mark.scroll_into_view_if_needed()
    mark.hover()
    tip = page.locator("#tip")
    assert tip.is_visible()
    assert "of runs" in str(tip.text_content())
    box = tip.bounding_box()
    assert box["x"] >= 0
    assert box["x"] + box["width"] <= 390
    page.mouse.move(1, 1)
    assert tip.is_hidden()
    mark.click()
    assert tip.is_visible()


def test_link_opens_a_collapsed_section(open_report: Open) -> None:
    page = open_report()
    row = page.locator("[id='number-law-deterrence']")
    assert not row.is_visible()
    page.evaluate("location.hash = '#number-law-deterrence'")
    row.wait_for(state="visible")


def test_contents_and_fragments_open_their_section(open_report: Open, file: Path) -> None:
    page = open_report(1280)
    content = page.locator("#more figure").first
    for _ in range(2):  # The second click does not change the fragment.
        assert not content.is_visible()
        page.click("nav a[href='#more']")
        content.wait_for(state="visible")
        page.evaluate("document.querySelector('#more > details').open = false")

    page.goto("about:blank")
    page.goto(f"{file.as_uri()}#country-JPN")
    page.locator("#country-JPN table").first.wait_for(state="visible")
    page.wait_for_function("Math.abs(document.getElementById('country-JPN').getBoundingClientRect().top) < 100")


def test_table_of_a_country_fits_a_phone(open_report: Open) -> None:
    page = open_report(390)
    page.evaluate(UNFOLD)
    assert page.locator("#country-JPN .scroll").first.evaluate("(table) => table.scrollWidth <= table.clientWidth")


def test_printed_report_is_short_light_and_fits_a4(open_report: Open) -> None:
    page = open_report(695, "dark")  # The printable width of A4. Anything wider would shrink the page.
    page.emulate_media(media="print", color_scheme="dark")
    assert _hex(page.evaluate("getComputedStyle(document.body).backgroundColor")) == "#ffffff"
    content = page.pdf(prefer_css_page_size=True, print_background=True)
    assert 1 <= len(re.findall(rb"/Type\s*/Page[^s]", content)) < 12
    page.evaluate(UNFOLD)
    assert page.evaluate("document.documentElement.scrollWidth") <= 695
    widest = page.evaluate(
        "Math.max(...[...document.querySelectorAll('.drawing svg')].map((one) => one.getBoundingClientRect().width))"
    )
    assert widest <= 695
