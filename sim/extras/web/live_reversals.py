"""Test what would reverse the conclusions of a request. This needs pandas, so only the dashboard's server does it."""

from __future__ import annotations

from dataclasses import replace

from sim.evidence.loader import Evidence
from sim.output.text.assumptions import choose_main_differences
from sim.studies.analysis.results import StudyResults
from sim.studies.analysis.reversals import assess_differences
from sim.studies.simulation.factory import WorldIds
from sim.studies.simulation.parameter_table import tabulate_parameters_from_scenarios


def add_reversals_table(results: StudyResults, evidence: Evidence, ids: WorldIds) -> StudyResults:
    """Return the results of the worlds `ids` with the table `reversals`, as a stored study would have it."""
    assert results.source is not None
    numbers = tabulate_parameters_from_scenarios(results.manifest.scenarios.values(), evidence, ())
    rows = assess_differences(results.source, results.manifest, ids, choose_main_differences(results), numbers)
    return replace(results, tables={**results.tables, "reversals": rows, "numbers": numbers})
