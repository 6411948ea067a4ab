"""The site's references are complete, and its search knows where options are taught. The stage `site` builds it."""

import re
from pathlib import Path

import sim
import sim.policy
from sim.common.schema.commands import QUESTION_COMMANDS

ROOT = Path(__file__).parents[2]


def test_reference_lists_every_public_name():
    listed = re.findall(r"\.\. auto\w+:: ([\w.]+)", (ROOT / "sim/docs/api.rst").read_text(encoding="utf-8"))
    assert {*sim.__all__, *(f"sim.policy.{name}" for name in sim.policy.__all__)} <= set(listed)


def test_ask_lists_its_commands():
    assert set(QUESTION_COMMANDS) <= set(re.findall(r"[\w-]+", sim.ask.__doc__))


def test_page_that_the_search_ranks_first_for_an_option_introduces_it():
    scorer = (ROOT / ".ci/site/scorer.js").read_text(encoding="utf-8")
    pages = dict(re.findall(r'"(--[\w-]+)": "([\w/]+)"', scorer))
    assert pages["--vary"] == "sim/docs/sweeps"
    for option, page in pages.items():
        first_command = re.search(r"(?m)^pactsim .*", (ROOT / f"{page}.md").read_text(encoding="utf-8"))[0]
        assert option in first_command.split()


def test_index_keeps_guides_reference_and_contributor_pages_apart():
    """Each row of the index is a section of the sidebar."""
    index = (ROOT / "sim/docs/index.md").read_text(encoding="utf-8")
    subjects = {}
    for subject, links in re.findall(r"(?m)^\| (.+?) \| (\[.+)", index):
        subjects |= dict.fromkeys(re.findall(r"\((\S+)\.md\)", links), subject)

    assert {subjects[page] for page in ("pact", "parameters", "sweeps", "explain", "analyses")} == {"Guides"}
    assert all(subjects[page].startswith("Reference") for page in ("scenarios", "outcomes", "glossary"))
    assert {subjects[page] for page in ("../README", "testing", "recipes")} == {"For contributors"}
