"""Say which parameters a study holds at their central values to compare like with like."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from sim.common.schema.manifest import Manifest
from sim.common.schema.metadata import StudyReferenceData
from sim.common.schema.parameter_names import to_display_path
from sim.common.utils.messages import Message, capitalize_first, join_sentences
from sim.evidence.posture_levels import LEVELS
from sim.output.shared.changes import format_replaced_value
from sim.scenario.models import Scenario
from sim.scenario.periods import get_transition_years
from sim.scenario.wording.setting_labels import label_setting
from sim.studies.simulation.provenance import extract_evidence_for_analysis


def describe_holds(scenarios: Sequence[Mapping[str, Any]], facts: StudyReferenceData, value: str = "") -> list[str]:
    """Return a line on the parameters that some resolved scenarios hold at their central values, if there are any.

    The first scenario is the baseline. `value` is its value, if it holds only one.
    """
    holding = [scenario for scenario in scenarios if scenario.get("held")]
    if not holding:
        return []
    paths = list(dict.fromkeys(path for scenario in holding for path in scenario["held"]))
    periods = [period for scenario in holding for held in scenario["held"].values() for period in held]
    starts = [period[0] + get_transition_years(period) for period in periods]
    subject = capitalize_first(_name_parameters(paths, facts))
    usually = Message("{subject}: uncertain, so normally drawn from a range in each run.", subject=subject)
    if year := int(min(starts, default=0)):
        here = Message("From {year}, this study uses fixed values in each scenario instead.", year=year)
    elif value and holding[0] is scenarios[0]:
        here = Message("You gave it one value, so the baseline uses one value too: {value}.", value=value)
    else:
        here = Message("This study uses fixed values in each scenario instead.")
    return [join_sentences([usually, here])]


def _name_parameters(paths: Sequence[str], facts: StudyReferenceData) -> str:
    """Name one parameter, or count several."""
    names = {to_display_path(path).rpartition(".")[2] for path in paths}
    if len(names) > 1:
        return Message("{number} parameters", number=len(paths))
    if len(paths) > 1:
        return Message(
            "{number} values of {parameter}",
            number=len(paths),
            parameter=label_setting(paths[0].rpartition(".")[2], {}, facts),
        )
    for attribute, level in LEVELS.items():
        if level in names:
            return Message("every posture's {attribute}", attribute=label_setting(attribute, {}, facts))
    return label_setting(paths[0], {}, facts)


def describe_study_holds(manifest: Manifest) -> list[str]:
    """Return the line of `describe_holds` for a stored study."""
    scenarios = list(manifest.scenarios.values())
    paths = list(dict.fromkeys(path for scenario in scenarios for path in scenario.get("held", ())))
    if paths and manifest.kind == "ranking" and "held" not in scenarios[0]:
        subject = capitalize_first(_name_parameters(paths, manifest.facts))
        return [f"{subject}: fixed in some rows and in their baselines, so compare changes, not levels."]
    value = format_replaced_value(manifest, paths[0]) if len(paths) == 1 else ""
    return describe_holds(scenarios[::-1] if manifest.kind == "explain" else scenarios, manifest.facts, value)


def describe_scenario_holds(*scenarios: Scenario) -> list[str]:
    """Return the line of `describe_holds` for scenarios that have not been simulated."""
    facts = extract_evidence_for_analysis(scenarios[0].evidence, ())
    return describe_holds([scenario.resolved() for scenario in scenarios], facts)
