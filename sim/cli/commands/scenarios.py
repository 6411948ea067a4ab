"""The `pactsim scenarios` command."""

from __future__ import annotations

import re
import textwrap
from collections.abc import Sequence
from dataclasses import asdict
from typing import TYPE_CHECKING, Annotated

import typer

from sim.cli.terminal import print_json, print_page, stdout_console
from sim.common.utils.text_table import RowStyle, TextTable
from sim.errors import EXIT_OK, InputError, suggest_similar_name
from sim.output.shared.terminal_layout import MIN_TWO_COLUMN_WIDTH
from sim.pipeline.options import JsonOption
lazy from sim.common.parsing.files import display_path
lazy from sim.scenario.files.catalogue import group_scenarios_by_heading, list_scenarios, list_sweeps

if TYPE_CHECKING:
    from rich.console import Console

    from sim.scenario.files.catalogue import ScenarioCatalogueEntry

EXAMPLES = {"scenarios": ("pactsim scenarios", "pactsim scenarios taiwan", "pactsim scenarios --details")}

_NARROW_INDENT = 4

MAIN_SCENARIOS = (
    "status_quo",
    "asian_nato",
    "asian_nato_with_tariffs",
    "deepen_the_network",
    "us_retreat",
    "taiwan_attacked",
)
"""The scenarios that the list starts with."""


def list_scenarios_and_sweeps(
    word: Annotated[
        str | None,
        typer.Argument(metavar="[WORD]", help="Describe only the scenarios that mention this.", show_default=False),
    ] = None,
    details: Annotated[bool, typer.Option("--details", "--all", help="Describe every scenario and sweep.")] = False,
    json: JsonOption = False,
) -> int:
    """List the available scenarios and sweeps.

    Names are looked up in ./scenarios first, and then among the built-in
    scenarios. To use a file from anywhere else, give its path.
    """
    scenarios: Sequence[ScenarioCatalogueEntry] = list_scenarios()
    sweeps: Sequence[ScenarioCatalogueEntry] = list_sweeps()
    if word is not None:
        names = [entry.name for entry in (*scenarios, *sweeps)]
        scenarios = _search(scenarios, word, within_words=json)
        sweeps = _search(sweeps, word, within_words=json)
        if not scenarios and not sweeps:
            message = f"no scenario or sweep mentions '{word}'"
            raise InputError.at("scenarios", message, suggest_similar_name(word, names))

    if json:
        print_json([{**asdict(entry), "path": display_path(entry.path)} for entry in scenarios])
        return EXIT_OK

    console = stdout_console()
    if details or word is not None:
        n_exact = sum(entry.name.casefold() == (word or "").casefold() for entry in scenarios)
        _print_descriptions(console, "Scenario", scenarios[:n_exact])
        _print_descriptions(console, "Related scenario" if n_exact else "Scenario", scenarios[n_exact:])
        _print_descriptions(console, "Sweep", sweeps)
    else:
        _print_overview(console, scenarios, sweeps)
    console.print("Run:       pactsim compare status_quo NAME")
    console.print("Edit:      pactsim new mine.yaml --copy NAME")
    return EXIT_OK


def _search(
    entries: Sequence[ScenarioCatalogueEntry], word: str, *, within_words: bool
) -> list[ScenarioCatalogueEntry]:
    """Return the entries that mention a word, starting with the one of that name.

    A reader who asks for "aid" does not want "said", but scripts rely on matches `within_words`.
    """
    pattern = re.compile(("" if within_words else "(?<![a-z])") + re.escape(word.casefold()))
    found = [entry for entry in entries if _mentions(entry, pattern)]
    return sorted(found, key=lambda entry: entry.name.casefold() != word.casefold())


def _mentions(entry: ScenarioCatalogueEntry, pattern: re.Pattern[str]) -> bool:
    """Return whether a pattern occurs in an entry's name, title, summary, group, parents or description."""
    texts = (entry.name, entry.title, entry.summary, entry.group, entry.extends, entry.description)
    return any(pattern.search(text.casefold()) for text in texts)


def _print_overview(
    console: Console, scenarios: Sequence[ScenarioCatalogueEntry], sweeps: Sequence[ScenarioCatalogueEntry]
) -> None:
    """Describe the main scenarios, and list the others by name."""
    by_name = {entry.name: entry for entry in scenarios}
    main_scenarios = [by_name.pop(name) for name in MAIN_SCENARIOS if name in by_name]
    others = list(by_name.values())
    name_width = max(len(name) for name in MAIN_SCENARIOS)
    console.print("Main scenarios", style="bold")
    for entry in main_scenarios:
        _print_hanging(console, f"  {entry.name:<{name_width}}  ", entry.summary or entry.title, name_width + 4)

    # The user's own scenarios have no group. They come first, followed by the groups of the main scenarios.
    groups = {"": [], **{entry.group: [] for entry in main_scenarios}, **dict(group_scenarios_by_heading(others))}
    console.print("\nOther scenarios", style="bold")
    for group, entries in (*groups.items(), ("Sweeps", list(sweeps))):
        if entries:
            _print_hanging(console, f"  {group or 'Your own'}: ", ", ".join(entry.name for entry in entries), 4)
    console.print("\nDescribe:  pactsim scenarios WORD, or pactsim scenarios --details")


def _print_hanging(console: Console, label: str, text: str, indent: int) -> None:
    """Print a label and a text, indenting the lines after the first. In a narrow terminal, the text goes below."""
    if console.width < MIN_TWO_COLUMN_WIDTH:
        console.print(label.rstrip())
        label, indent = " " * _NARROW_INDENT, _NARROW_INDENT
    console.print(textwrap.fill(text, console.width, initial_indent=label, subsequent_indent=" " * indent))


def _print_descriptions(console: Console, heading: str, entries: Sequence[ScenarioCatalogueEntry]) -> None:
    """Print a table of names and summaries for each folder."""
    for folder in sorted({entry.path.parent for entry in entries}, key=display_path):
        folder_entries = [entry for entry in entries if entry.path.parent == folder]
        rows: list[tuple[str, str]] = []
        row_styles: list[RowStyle] = []
        for group, members in group_scenarios_by_heading(folder_entries):
            if group:
                rows.append((group, ""))
                row_styles.append("group")
            for entry in members:
                rows.append((entry.name, entry.summary or entry.title))
                row_styles.append("")
        table = TextTable((heading, "Question"), rows, f"{display_path(folder)}/", row_styles=row_styles)
        print_page([table])
        console.print()
