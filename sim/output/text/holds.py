"""Say which parameters a study holds at their central values to compare like with like."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from sim.common.schema.manifest import Manifest
from sim.common.schema.metadata import StudyReferenceData
from sim.common.schema.parameter_names import to_display_path
from sim.common.utils.formatting import join_first_words
from sim.evidence.posture_levels import LEVELS
from sim.output.text.changes import name_setting
from sim.scenario.models import Scenario
from sim.studies.simulation.provenance import extract_evidence_for_analysis


def describe_holds(scenarios: Sequence[Mapping[str, Any]], facts: StudyReferenceData) -> list[str]:
    """Return a line on the parameters that some resolved scenarios hold at their central values, if there are any.

    The first scenario is the baseline.
    """
    holding = [scenario for scenario in scenarios if scenario.get("held")]
    if not holding:
        return []
    levels = {f"parameters.{level}": f"Every posture's {name}" for name, level in LEVELS.items()}
    paths = list(dict.fromkeys(path for scenario in holding for path in scenario["held"]))
    names = {to_display_path(path).rpartition(".")[2] for path in paths}
    subject = f"{len(paths)} values of {names.pop()} are" if len(names) == 1 else f"{len(paths)} parameters are"
    if len(paths) == 1:
        subject = f"{levels.get(paths[0]) or name_setting(facts, paths[0], {})} is"

    where = "on both sides" if len(scenarios) == 2 else "on all sides"
    starts = [periods[0][0] for scenario in holding for periods in scenario["held"].values() if periods]
    if year := int(min(starts, default=0)):
        where += f" from {year}"
    moved = join_first_words((scenario["name"] for scenario in holding), 2)
    if len(scenarios) == 1:
        moved = "the results"
    elif holding[0] is scenarios[0]:
        moved = "the baseline"
    return [f"{subject} exact {where}, which can move {moved}."]


def describe_study_holds(manifest: Manifest) -> list[str]:
    """Return the line of `describe_holds` for a stored study."""
    scenarios = list(manifest.scenarios.values())
    return describe_holds(scenarios[::-1] if manifest.kind == "explain" else scenarios, manifest.facts)


def describe_scenario_holds(*scenarios: Scenario) -> list[str]:
    """Return the line of `describe_holds` for scenarios that have not been simulated."""
    facts = extract_evidence_for_analysis(scenarios[0].evidence, ())
    return describe_holds([scenario.resolved() for scenario in scenarios], facts)
