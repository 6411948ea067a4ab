"""The manual's links are valid, and every page can be reached from a short README."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
from manual import PAGES, ROOT, read_page, strip_fenced_blocks

_LINK = re.compile(r'(?:\]\(|(?:src|href)=")([^)"#\s]*)(?:#([^)"\s]*))?[)"]')


def list_relative_links(name: str) -> list[tuple[Path, str]]:
    """Return the target and the anchor of each link and image that refers to the repository."""
    page = ROOT / name
    links = _LINK.findall(strip_fenced_blocks(read_page(name)))
    return [((page.parent / file if file else page).resolve(), anchor) for file, anchor in links if "://" not in file]


def read_heading_anchors(page: Path) -> set[str]:
    """Return the anchors of a Markdown page's headings."""
    headings = re.findall(r"^#+ (.*)$", strip_fenced_blocks(page.read_text(encoding="utf-8")), re.MULTILINE)
    return {re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-") for heading in headings}


@pytest.mark.parametrize("name", PAGES)
def test_link_targets_exist(name: str) -> None:
    broken_links = [
        f"{target}#{anchor}"
        for target, anchor in list_relative_links(name)
        if not target.exists() or (anchor and anchor not in read_heading_anchors(target))
    ]
    assert broken_links == []


def test_every_page_is_at_most_two_links_from_the_readme() -> None:
    pages = ("README.md", "sim/docs/index.md", "results/README.md")
    linked = {target for name in pages for target, _ in list_relative_links(name)}
    unlinked = {name for name in PAGES if (ROOT / name).resolve() not in linked}
    assert unlinked == {"sim/extras/web/explorer/data/README.md"}


def test_index_links_to_every_page_of_the_manual() -> None:
    linked = {target for target, _ in list_relative_links("sim/docs/index.md")}
    unlinked = {page.name for page in (ROOT / "sim" / "docs").resolve().iterdir() if page not in linked}
    assert unlinked == {"index.md", "api.rst", "commands.rst"}  # the site fills the last two
