"""What scripts write in the manual is current. `test_manual_examples.py` checks the output of examples."""

from __future__ import annotations

import pytest
from manual import PAGES, read_page
from renew import FROM_INPUTS, FROM_RUNS, renew_parts
from renewal.parts import Block, Quote


@pytest.mark.parametrize("name", sorted({part.page for part in FROM_INPUTS}))
def test_tables_match_the_inputs(name):
    assert renew_parts(name, FROM_INPUTS) == read_page(name), "run `python tests/project/renew.py --no-runs`"


@pytest.mark.results
@pytest.mark.end_to_end
@pytest.mark.usefixtures("with_other_terms")
@pytest.mark.parametrize("name", sorted({part.page for part in FROM_RUNS}))
def test_figures_are_those_of_the_present_model(name):
    assert renew_parts(name, FROM_RUNS) == read_page(name), f"run `python tests/project/renew.py {name}`"


def test_every_part_has_its_place():
    for part in FROM_INPUTS + FROM_RUNS:
        assert part.locate(read_page(part.page))


def test_every_block_has_its_script():
    blocks = [part.page for part in FROM_INPUTS + FROM_RUNS if isinstance(part, Block)]
    for name in PAGES:
        assert read_page(name).count("\n<!-- generated: ") == blocks.count(name), name


def test_quote_replaces_only_its_figures():
    quote = Quote("page.md", "forms in {:.0%} of runs, at {:+.2f} or {:,}.", lambda: (0.137, -0.094, 12000))
    page = "In 2035 it forms in 9%\n   of runs, at +0.5 or 1,000. 17% is another figure."
    assert (
        quote.renew(page)
        == "In 2035 it forms in 14%\n   of runs, at \N{MINUS SIGN}0.09 or 12,000. 17% is another figure."
    )


@pytest.mark.parametrize("page", ["It forms in most runs.", "It forms in 9%, or forms in 8%."])
def test_quote_without_a_single_place_is_an_error(page):
    with pytest.raises(LookupError, match="instead of one"):
        Quote("page.md", "forms in {:.0%}", lambda: (0.1,)).renew(page)


def test_block_replaces_only_its_lines():
    page = "<!-- generated: a -->\nold\n<!-- end of a -->\n<!-- generated: b -->\nkept\n<!-- end of b -->\n"
    assert Block("page.md", "a", lambda: "new").renew(page) == page.replace("old", "new")
