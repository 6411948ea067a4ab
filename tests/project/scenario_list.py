"""Regenerate the list in scenarios/README.md from the scenario files: `python tests/project/scenario_list.py`."""

from __future__ import annotations

from odd import BLOCK, ROOT, format_table

from sim.scenario.files.catalogue import group_scenarios_by_heading, list_scenarios

FOLDER = ROOT / "scenarios"
DOCUMENT = FOLDER / "README.md"


def format_scenario_list() -> str:
    """Format a heading and a table for each group of built-in scenarios."""
    built_in = [entry for entry in list_scenarios() if (FOLDER / entry.path.name).is_file()]
    sections = []
    for group, entries in group_scenarios_by_heading(built_in):
        rows = [(f"[`{entry.name}`]({entry.path.name})", entry.summary) for entry in entries]
        sections.append(f"## {group}\n\n{format_table(('Scenario', 'Question'), rows)}\n")
    return "\n".join(sections)


def regenerate_list(text: str) -> str:
    """Return the document with its list rebuilt."""
    block = f"<!-- generated: scenarios -->\n{format_scenario_list()}\n<!-- end of scenarios -->"
    return BLOCK.sub(lambda _: block, text)


if __name__ == "__main__":
    DOCUMENT.write_text(regenerate_list(DOCUMENT.read_text(encoding="utf-8")), encoding="utf-8")
    print(f"Updated {DOCUMENT.relative_to(ROOT)}")
