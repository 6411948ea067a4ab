"""The full account of a single claim, as shown by `pactsim claims --why`."""

from __future__ import annotations

import math
from collections.abc import Iterator, Mapping
from typing import Any

import numpy as np
import yaml

from sim.common.schema.labels import replace_roles_with_power_names
from sim.common.utils.formatting import format_outcome_value, format_percent, format_signed
from sim.common.utils.quoting import format_shell_command
from sim.common.utils.text_table import TextTable
from sim.evidence.loader import Evidence
from sim.evidence.records import EssayClaim
from sim.extras.analyses.claims.scoreboard import ClaimScoreboard
from sim.extras.analyses.claims.text import RESULT_HEADER, VERDICT_MEANINGS, list_finding_results
from sim.extras.essays.experiments import (
    ClaimExperimentMeasurements,
    ExperimentWithVerdict,
)
from sim.extras.essays.loader import THEORY, UNTESTED_REASONS, ClaimExperiment
from sim.extras.essays.speakers import get_claim_author_and_text
from sim.output.shared.holds import describe_scenario_holds
from sim.scenario.names.power_metadata import build_great_power_metadata
from sim.studies.analysis.uncertainty.correlations import centred_unit_length_ranks, min_significant_correlation
from sim.studies.simulation.provenance import list_evidence_option

_MAX_CORRELATIONS = 5

_OVERRIDE_SECTIONS = ("countries", "powers", "flashpoints", "institutions", "postures", "parameters")
"""Sections of a scenario that override the evidence by name."""


def describe_claims(scoreboard: ClaimScoreboard) -> list[TextTable | str]:
    """Describe each tested claim in full, and then say why the others have no experiment."""
    blocks = []
    for judged in scoreboard.judged:
        blocks += describe_tested_claim(judged, scoreboard)
    for entry in scoreboard.untested:
        blocks += [
            _format_claim(entry.claim, scoreboard.evidence),
            f"Not tested ({entry.reason}: {UNTESTED_REASONS[entry.reason]}). {entry.why}",
            f"Stated in {entry.address}",
        ]
    return blocks


def describe_tested_claim(judged: ExperimentWithVerdict, scoreboard: ClaimScoreboard) -> list[TextTable | str]:
    """Describe a claim, its experiment, the results and the verdict, and how to repeat the experiment."""
    experiment = judged.experiment
    blocks: list[TextTable | str] = [
        _format_claim(experiment.claim, scoreboard.evidence),
        f"{experiment.question} {experiment.because}",
        _tabulate_scenarios(experiment),
    ]
    if experiment.without:
        blocks += describe_scenario_holds(experiment.without.scenario, experiment.with_.scenario)
    blocks += [_tabulate_findings(judged, scoreboard), _explain_verdict(judged, scoreboard.evidence)]

    correlations = find_parameters_correlated_with_result(judged, scoreboard.runs)
    listing = ", ".join(f"{name.removeprefix('law.')} {format_signed(value)}" for name, value in correlations)
    blocks.append(f"The result correlates with {listing or 'no uncertain parameter'} (rank correlation over runs).")

    names = [arm.scenario_name or "" for arm in experiment.arms]
    if all(names):
        command = ["pactsim", "compare" if experiment.without else "run", *names]
        command += ["--replicates", str(scoreboard.runs.replicates), "--seed", str(scoreboard.seed)]
        command += list_evidence_option(scoreboard.evidence)
        blocks.append(f"To repeat it by hand: {format_shell_command(command)}")
    return [*blocks, f"Stated in {experiment.address}"]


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


def _tabulate_scenarios(experiment: ClaimExperiment) -> TextTable:
    """Tabulate each scenario's name, and below it its policies and its changes to the evidence."""
    rows = []
    for role, arm in (("without", experiment.without), ("with", experiment.with_)):
        if arm:
            source = f"{arm.scenario_name} ({arm.scenario.title})" if arm.scenario_name else "written in the experiment"
            rows.append((role, source))
            for name, fields in _iter_settings(arm.scenario.resolved()):
                text = yaml.safe_dump(fields, default_flow_style=True, sort_keys=False, width=math.inf)
                rows.append(("", f"{name}: {text.strip()}"))
    return TextTable(("", "scenario and settings"), rows)


def _iter_settings(scenario: Mapping[str, Any]) -> Iterator[tuple[str, Mapping[str, Any]]]:
    """Yield the name and fields of each policy, and of each section that overrides the evidence."""
    for policy in scenario["policies"]:
        fields = {key: value for key, value in policy.items() if key not in ("id", "type") and value not in ({}, [])}
        yield policy["type"], fields
    for section in filter(scenario.get, _OVERRIDE_SECTIONS):
        yield section, scenario[section]


def _tabulate_findings(judged: ExperimentWithVerdict, scoreboard: ClaimScoreboard) -> TextTable:
    """Tabulate each finding with the outcome's level in both scenarios."""
    rows = []
    for finding in judged.findings:
        outcome = scoreboard.get_outcome(finding)
        (expected, result), *terciles = list_finding_results(scoreboard, judged, finding)
        levels = (format_outcome_value(outcome, finding.without), format_outcome_value(outcome, finding.with_))
        rows.append((f"{expected} ({outcome.unit})", *levels, result, format_percent(finding.sample.share)))
        for tercile, mean in terciles:
            rows.append((tercile, "", "", mean, ""))
    note = "As expected: share of runs that agree with the expectation, excluding those exactly at a limit."
    return TextTable(("expected", "without", "with", RESULT_HEADER, "as expected"), rows, note=note)


def _explain_verdict(judged: ExperimentWithVerdict, evidence: Evidence) -> str:
    """Say what a verdict means, with the assumption or the coefficient behind it."""
    text = VERDICT_MEANINGS[judged.verdict.kind]
    if judged.verdict.kind == "assumed":
        return f"{text} That is because {judged.experiment.assumption}."
    reversal = judged.verdict.reversal
    coefficient = evidence.law.get(reversal.parameter.removeprefix("law.")) if reversal else None
    if coefficient:
        meaning = replace_roles_with_power_names(coefficient.meaning, build_great_power_metadata(evidence))
        return f"{text} {coefficient.name}: {meaning}."
    return text
