"""Describe the source of a network in headings and figure captions."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from sim.pipeline.question import AnswerBasis


def describe_network_source(scenario_title: str, options: Mapping[str, Any], files: Iterable[str]) -> str:
    """Describe a network in one line: its scenario, year and world, or else its files and year."""
    year = "" if options.get("year") is None else f", {options['year']:g}"
    if scenario_title:
        return f"{scenario_title}{year}, run {options['world']} with central parameter values"
    return ", ".join(files) + year


def format_network_heading(basis: AnswerBasis) -> str:
    """Return the heading of an answer about a network."""
    title = "" if basis.scenario is None else basis.scenario.title
    return describe_network_source(title, basis.options, [path.name for path in basis.files.values()])
