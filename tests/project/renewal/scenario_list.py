"""The list of scenarios in scenarios/README.md."""

from __future__ import annotations

from manual import ROOT

from renewal.parts import Block, format_table
from sim.scenario.files.catalogue import group_scenarios_by_heading, list_scenarios

FOLDER = ROOT / "scenarios"


def format_scenario_list() -> str:
    """Format a heading and a table for each group of built-in scenarios."""
    built_in = [entry for entry in list_scenarios() if (FOLDER / entry.path.name).is_file()]
    sections = []
    for group, entries in group_scenarios_by_heading(built_in):
        rows = [(f"[`{entry.name}`]({entry.path.name})", entry.summary) for entry in entries]
        sections.append(f"## {group}\n\n{format_table(('Scenario', 'Question'), rows)}\n")
    return "\n".join(sections)


PARTS = (Block("scenarios/README.md", "scenarios", format_scenario_list),)
