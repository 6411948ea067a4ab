"""Each kind of document, printed to PDF on A4: nothing is cut off, and no heading is left behind."""

from __future__ import annotations

import re
import subprocess
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from sim.cli import main

pytestmark = pytest.mark.browser

GAME = str(Path(__file__).parents[1] / "released" / "4569bbf" / "pages" / "class_finished.yaml")
OPTIONS = ("status_quo", "asian_nato", "pact_with_korea")
STUDIES = {
    "run": ("run", "asian_nato"),
    "comparison": ("compare", "status_quo", "asian_nato"),
    "ranking": ("compare", "status_quo", "asian_nato", "hub_exit", "dialogue_first", "korea_turns"),
    "country": ("compare", *OPTIONS, "--country", "Korea"),
    "us": ("compare", *OPTIONS, "--country", "US"),
    "designs": ("compare", *OPTIONS, "pact_unready"),
    "swept designs": ("sweep", "pact_with_korea", "--vary", "pact.quorum=2,3,4"),
    "sweep": ("sweep", "asian_nato", "--vary", "tariff=0:50:10"),
    "game": ("compare", "status_quo", GAME),
}
WITHOUT_BRIEF = ("run", "sweep")

_PRINTABLE_WIDTH = 680
"""Pixels between the widest margins of a document on A4. The browser shrinks or clips anything wider."""

_OVERFLOWING = """
() => [document.documentElement, ...document.querySelectorAll(".scroll, .drawing, pre")]
  .filter((box) => box.checkVisibility() && box.scrollWidth > box.clientWidth + 1)
  .map((box) => box.textContent.slice(0, 60))
"""
_BLANK_LABELS = "for (const label of document.querySelectorAll('.drawing text')) label.textContent = 'x'"
"""A country's name at the foot of a figure would otherwise pass for the heading of its section."""

_HEADINGS = """
() => [...document.querySelectorAll("h1, h2, h3, h4, summary, caption, figcaption > *, tr.group, strong:only-child")]
  .filter((heading) => heading.checkVisibility())
  .filter((heading) => !heading.matches("p > strong") || !heading.nextSibling)
  .map((heading) => heading.textContent)
"""


def squeeze(text: str) -> str:
    """Keep the letters, digits and full stops of a text, which a PDF file spaces and capitalises in its own way."""
    return re.sub(r"[^\w.]", "", text.casefold())


@pytest.fixture
def print_pages(page: Callable[..., Any]) -> Callable[[Path], list[str]]:
    """Return a function that prints a document, checks its layout and returns the text of each page."""

    def print_document(file: Path) -> list[str]:
        document = page(width=_PRINTABLE_WIDTH)
        document.goto(file.as_uri())
        document.emulate_media(media="print")
        document.evaluate(_BLANK_LABELS)
        pdf = file.with_suffix(".pdf")
        document.pdf(path=pdf, prefer_css_page_size=True)
        assert document.evaluate(_OVERFLOWING) == []

        text = subprocess.run(["pdftotext", "-layout", pdf, "-"], capture_output=True, check=True).stdout.decode()
        pages = text.split("\f")[:-1]
        headings = set(map(squeeze, document.evaluate(_HEADINGS)))
        assert headings
        for number, content in enumerate(pages[:-1], 1):
            lines = content.strip().splitlines()
            endings = {squeeze("".join(lines[-count:])) for count in (1, 2, 3)}
            assert not endings & headings, f"page {number} of {pdf} ends with a heading"
        return pages

    return print_document


@pytest.mark.release
@pytest.mark.parametrize("kind", STUDIES)
def test_report_fits_and_brief_has_one_page(
    kind: str,
    print_pages: Callable[[Path], list[str]],
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
) -> None:
    monkeypatch.chdir(tmp_path)
    command = [*STUDIES[kind], "--replicates", "20", "--workers", "1", "--no-figures"]
    monkeypatch.setattr("sys.argv", ["pactsim", *command])  # The documents repeat it.
    assert main(command) == 0
    assert main(["report", "--full", "-o", "report.html"]) == 0
    status = main(["brief", "-o", "brief.html"])
    if kind in WITHOUT_BRIEF:
        (study,) = (tmp_path / "results").glob("[!.]*")
        assert status == 2
        assert f"pactsim report {study.name[-8:]}" in " ".join(capsys.readouterr().err.split())
    else:
        assert len(print_pages(tmp_path / "brief.html")) == 1
    assert len(print_pages(tmp_path / "report.html")) > 1


@pytest.mark.smoke
def test_cards_have_two_pages_for_each_seat(
    print_pages: Callable[[Path], list[str]], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    assert main(["class", "--print", "cards.html", "--world", "7"]) == 0
    pages = print_pages(tmp_path / "cards.html")
    assert [page.count("Round ") for page in pages] == [0, 5] * 6
