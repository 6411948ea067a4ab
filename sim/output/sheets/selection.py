"""The sheet with the outcomes that `--outcome` and `--country` printed for a run, a comparison or a ranking."""

from __future__ import annotations

from sim.common.storage.sheets import Sheet, SheetCell
from sim.errors import SourceLocation
from sim.output.compare.answer.rows import build_change
from sim.output.sheets.cells import EFFECT_HEADINGS, convert_change, convert_level
from sim.output.sheets.headings import head_selected_outcome
from sim.studies.analysis.results import SELECTION_OPTION
from sim.studies.analysis.stored_outcomes import StoredOutcomeLookup

_LEVELS_OF_RUN = {"mean": "Mean", "low": "5th percentile of runs", "high": "95th percentile of runs"}
_LEVELS_OF_COMPARISON = {"level_a": "Baseline", "level_b": "Mean"}


def build_selection_sheet(lookup: StoredOutcomeLookup) -> Sheet:
    """List the selected outcomes by place and scenario. The sheet has no rows if nothing was selected."""
    results = lookup.results
    levels = _LEVELS_OF_COMPARISON if results.is_comparison else _LEVELS_OF_RUN
    rows = []
    for key in results.manifest.options.get(SELECTION_OPTION, ()):
        selected = results.outcome_resolver.resolve(key, SourceLocation(SELECTION_OPTION))
        outcome = selected.outcome
        labels = head_selected_outcome(results, selected)
        for scenario, row in lookup.read_by_scenario(selected).items():
            cells: list[SheetCell] = [*labels, results.manifest.title(scenario), row["worlds"]]
            cells += [convert_level(outcome, row[column]) for column in levels]
            if results.is_comparison:
                cells += convert_change(outcome, build_change(outcome, row))
            rows.append(cells)
    effects = EFFECT_HEADINGS if results.is_comparison else ()
    headings = ["Outcome", "Place", "Scenario", "Runs", *levels.values(), *effects]
    return Sheet("Selected", "The outcomes of --outcome and --country", headings, rows)
