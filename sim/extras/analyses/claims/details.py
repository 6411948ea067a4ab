"""The full account of a single claim, as shown by `pactsim claims --why`."""

from __future__ import annotations

import math
from collections.abc import Mapping
from typing import Any

import numpy as np

from sim.common.schema.labels import replace_roles_with_power_names
from sim.common.utils.formatting import format_outcome_value, format_percent, format_signed
from sim.common.utils.text_table import TextTable
from sim.evidence.loader import Evidence
from sim.evidence.records import EssayClaim
from sim.extras.analyses.claims.scoreboard import RESULT_HEADER, ClaimScoreboard
from sim.extras.essays.experiments import (
    ClaimExperimentMeasurements,
    ClaimPredictionTestResult,
    ExperimentWithVerdict,
)
from sim.extras.essays.loader import THEORY, UNTESTED_REASONS, ClaimExperiment, ClaimExperimentArm, UntestedClaim
from sim.extras.essays.speakers import get_claim_author_and_text
from sim.output.wording.holds import describe_scenario_holds
from sim.scenario.names.power_metadata import build_great_power_metadata
from sim.studies.analysis.uncertainty.correlations import centred_unit_length_ranks, min_significant_correlation

_MAX_CORRELATIONS = 5

_OVERRIDE_SECTIONS = ("countries", "powers", "flashpoints", "institutions", "postures")
"""Sections of a scenario that override the evidence by name."""


def describe_untested_claim(entry: UntestedClaim, evidence: Evidence) -> list[TextTable | str]:
    """Describe a claim and the reason why it has no experiment."""
    return [
        _format_claim(entry.claim, evidence),
        f"Not tested ({entry.reason}: {UNTESTED_REASONS[entry.reason]}). {entry.why}",
        f"Stated in {entry.address}",
    ]


def describe_tested_claim(judged: ExperimentWithVerdict, scoreboard: ClaimScoreboard) -> list[TextTable | str]:
    """Describe a claim, its experiment, the results and the verdict, and how to repeat the experiment."""
    experiment = judged.experiment
    blocks: list[TextTable | str] = [
        _format_claim(experiment.claim, scoreboard.evidence),
        f"{experiment.question} {experiment.because}",
    ]
    if experiment.without:
        blocks.append(f"without: {_describe_experiment_arm(experiment.without)}")
    blocks.append(f"with: {_describe_experiment_arm(experiment.with_)}")
    if experiment.without:
        blocks += describe_scenario_holds(experiment.without.scenario, experiment.with_.scenario)
    blocks.append(_format_claim_results_table(judged, scoreboard))
    blocks.append(f"{judged.verdict.kind.capitalize()}: {_explain_verdict(judged, scoreboard)}.")
    blocks.append(_describe_correlations(judged, scoreboard.runs))
    if command := _format_repeat_command(experiment, scoreboard):
        blocks.append(f"To repeat it by hand: {command}")
    blocks.append(f"Stated in {experiment.address}")
    return blocks


def find_parameters_correlated_with_result(
    judged: ExperimentWithVerdict, runs: ClaimExperimentMeasurements
) -> list[tuple[str, float]]:
    """Find the uncertain parameters that are significantly correlated with an experiment's deciding result.

    Returns:
        Up to five parameter names with their rank correlations, strongest first.
    """
    values = judged.deciding.sample.values
    if len(values) < 2 or np.ptp(values) == 0:
        return []
    parameter_ranks = centred_unit_length_ranks(runs.draws[judged.finished].T)
    value_ranks = centred_unit_length_ranks(values[None])
    correlations = (parameter_ranks @ value_ranks.T)[:, 0]

    critical_value = min_significant_correlation(len(runs.names), len(values))
    strongest = np.argsort(-np.abs(correlations), kind="stable")[:_MAX_CORRELATIONS].tolist()
    return [
        (runs.names[index], float(correlations[index]))
        for index in strongest
        if abs(correlations[index]) > critical_value
    ]


def _format_claim(claim: EssayClaim, evidence: Evidence) -> str:
    """Format a claim's ID, author, kind, text and note in one line."""
    kind = "" if claim.document == THEORY else f" ({claim.kind})"
    note = f" [{claim.note}]" if claim.note else ""
    author, text = get_claim_author_and_text(evidence, claim)
    return f"{claim.id}, {author}{kind}: {text}{note}"


def _describe_experiment_arm(arm: ClaimExperimentArm) -> str:
    """Describe an arm's scenario in one line: its name, its policies and its changes to the evidence."""
    scenario = arm.scenario.resolved()
    parts = []
    for policy in scenario["policies"]:
        fields = {key: value for key, value in policy.items() if key not in ("id", "type") and value not in ({}, [])}
        parts.append(f"{policy['type']}: {_format_mapping_inline(fields)}")
    for section in _OVERRIDE_SECTIONS:
        parts.extend(
            f"{section}.{name}: {_format_mapping_inline(fields)}" for name, fields in scenario[section].items()
        )
    if scenario["parameters"]:
        parts.append(f"parameters: {_format_mapping_inline(scenario['parameters'])}")

    source = f"{arm.scenario_name} ({arm.scenario.title})" if arm.scenario_name else "written in the experiment"
    changes = "; ".join(parts) if parts else "no policy"
    return f"{source}; {changes}"


def _format_mapping_inline(fields: Mapping[str, Any]) -> str:
    """Format a mapping in one line, such as `start 2028, change -1, countries [KOR]`."""
    return ", ".join(f"{key} {_format_field_value(value)}" for key, value in fields.items())


def _format_field_value(value: object) -> str:
    if isinstance(value, (list, tuple)):
        return f"[{', '.join(map(str, value))}]"
    return f"{value:g}" if isinstance(value, float) else str(value)


def _format_claim_results_table(judged: ExperimentWithVerdict, scoreboard: ClaimScoreboard) -> TextTable:
    """Tabulate each finding with the outcome's level in both arms."""
    rows = []
    for finding in judged.findings:
        outcome = scoreboard.get_outcome(finding)
        rows.append(
            (
                f"{scoreboard.describe_expectation(finding)} ({outcome.unit})",
                format_outcome_value(outcome, finding.without),
                format_outcome_value(outcome, finding.with_),
                scoreboard.format_result(finding),
                format_percent(finding.sample.share),
            )
        )
    note = "As expected: share of runs that agree with the expectation, excluding those exactly at a limit."
    return TextTable(("expected", "without", "with", RESULT_HEADER, "as expected"), rows, note=note)


def _explain_verdict(judged: ExperimentWithVerdict, scoreboard: ClaimScoreboard) -> str:
    """Give the reason for a verdict, as a clause."""
    verdict = judged.verdict
    if verdict.kind == "supported":
        return "every interval lies where it is expected"
    if verdict.kind == "assumed":
        return f"every interval lies where it is expected, but that is built in, because {judged.experiment.assumption}"
    if verdict.kind == "contradicted":
        return "an interval lies on the other side"
    if verdict.kind == "undecided":
        return _explain_undecided_verdict(judged.deciding)

    assert verdict.reversal is not None
    reason = f"it {scoreboard.describe_reversal(judged.deciding, verdict.reversal)}"
    evidence = scoreboard.evidence
    parameter = verdict.reversal.parameter.removeprefix("law.")
    if parameter in evidence.law:
        meaning = replace_roles_with_power_names(evidence.law[parameter].meaning, build_great_power_metadata(evidence))
        if meaning:
            reason += f"; {parameter} is the {meaning}"
    return reason


def _explain_undecided_verdict(finding: ClaimPredictionTestResult) -> str:
    """Explain an undecided verdict by how far the confidence interval extends from the expected limit."""
    distances = []
    for limit in (finding.sample.low, finding.sample.high):
        if math.isfinite(limit):
            distances.extend([abs(finding.interval.low - limit), abs(finding.interval.high - limit)])
    largest_distance = max(distances)
    if largest_distance == 0:
        return "no run shows any difference"
    if not finding.spread or math.isnan(largest_distance):
        return "there are too few runs to decide"
    share = format_percent(largest_distance / finding.spread, 1)
    return f"an interval includes the limit, and ends at most {share} of the spread over runs away from it"


def _describe_correlations(judged: ExperimentWithVerdict, runs: ClaimExperimentMeasurements) -> str:
    names = [
        f"{parameter.removeprefix('law.')} {format_signed(correlation)}"
        for parameter, correlation in find_parameters_correlated_with_result(judged, runs)
    ]
    listing = ", ".join(names) if names else "no uncertain parameter"
    return f"The result correlates with {listing} (rank correlation over runs)."


def _format_repeat_command(experiment: ClaimExperiment, scoreboard: ClaimScoreboard) -> str | None:
    """Return the command that repeats an experiment, or None if one of its scenarios is defined inline."""
    names = [arm.scenario_name for arm in experiment.arms if arm.scenario_name]
    if len(names) < len(experiment.arms):
        return None
    command = "compare" if experiment.without else "run"
    return f"pactsim {command} {' '.join(names)} --replicates {scoreboard.runs.replicates} --seed {scoreboard.seed}"
