"""The manual's table of all outcomes."""

from __future__ import annotations

import sim
from renewal.parts import Block, format_table
from sim.common.schema.labels import replace_roles_with_power_names
from sim.common.schema.outcomes import strip_suffix
from sim.common.schema.tables import RUN_TABLES
from sim.errors import SourceLocation
from sim.studies.analysis.outcome_resolvers import build_scenario_outcome_resolver

DEFINED_BY_COLUMN = {"allied_forces", "capability", "gdp"}
"""The stems whose label is followed by the meaning of their column. The glossary defines the other terms."""

FAMILIES = (
    "posture.",
    "utility_",
    "hub_utility_",
    "hub_gdp",
    "hub_capability",
    "challenger_gdp",
    "challenger_capability",
)
"""The text above the table describes the stems that begin with these."""


def format_outcome_table() -> str:
    """Format a row for each stem."""
    resolver = build_scenario_outcome_resolver(sim.load_scenario("status_quo"))
    catalogue = resolver.outcomes
    rows = []
    for stem in sorted(set(map(strip_suffix, catalogue.all_names))):
        if stem.startswith(FAMILIES):
            continue
        default = resolver.resolve(stem, SourceLocation("outcome")).outcome
        standard, on_request = [], []
        for name in dict.fromkeys([default.name, *catalogue.all_names]):
            if strip_suffix(name) == stem:
                suffixes = standard if catalogue.is_standard(name) else on_request
                suffixes.append(f"`{name.removeprefix(stem)}`")
        meaning = catalogue.get(f"{stem}.end", default).base_label
        if stem in DEFINED_BY_COLUMN:
            definition = RUN_TABLES[default.table].column(default.column).meaning
            definition = replace_roles_with_power_names(definition, resolver.labels.facts)
            meaning = definition if definition.startswith(meaning) else f"{meaning}: {definition}"
        if on_request:
            standard.append(f"({', '.join(on_request)})")
        rows.append((f"`{stem}`", ", ".join(standard), meaning, default.unit))
    return format_table(("Stem", "Suffixes", "Meaning", "Unit"), rows)


PARTS = (Block("sim/docs/outcomes.md", "outcomes", format_outcome_table),)
