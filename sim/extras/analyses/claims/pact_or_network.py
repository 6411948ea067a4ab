"""The answer to "Ratner or Jimbo?": a pact against a deepened network, under three sets of assumptions."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from sim.common.schema.outcomes.builtin import DEFENDERS_WIN, HAZARD
from sim.common.storage.tables import replace_non_finite
from sim.common.utils.formatting import PERCENT, format_percent, format_signed
from sim.common.utils.text_table import TextTable
from sim.evidence.loader import Evidence
from sim.extras.essays.experiments import ClaimExperimentMeasurements, evaluate_claim_experiment
from sim.extras.essays.loader import ClaimExperiment, ClaimExperimentArm, ClaimPrediction
from sim.scenario.comparison.held_values import hold_one_sided_ranges
from sim.scenario.files.search import list_built_in_scenario_folders
from sim.scenario.loader import load_scenario
from sim.scenario.models import Scenario

RATNERS_CLAIM = "C049"
JIMBOS_CLAIM = "C033"


_RATNERS_CASE = (
    ClaimPrediction(outcome=DEFENDERS_WIN.name, change="higher"),
    ClaimPrediction(outcome=HAZARD.name, change="lower"),
)


_ASSUMPTIONS: dict[str, dict[str, list[str]]] = {
    "Ratner's": {"network_alone": ["parameters.pact_anger=0"], "ratner_view": []},
    "default ranges": {"network_alone": [], "asian_nato": ["policies.pact.in_force=true"]},
    "Jimbo's": {"network_alone": [], "jimbo_view": []},
}
"""The built-in scenarios of the network and of a pact that all join, each with its changes."""

_NOTE = (
    f"Changes over the whole run, with 95{PERCENT} CIs. The rows differ only in assumptions that no data measure: "
    "whether a pact angers China, invites a test and puts off other partners."
)


def build_pact_or_network_experiments(evidence: Evidence) -> dict[str, ClaimExperiment]:
    """Return an experiment that compares the pact with the network for each set of assumptions, by its label."""
    claim = evidence.claims[RATNERS_CLAIM]
    experiments = {}
    for label, changes in _ASSUMPTIONS.items():
        scenarios = [_load_built_in_scenario(name, sets, evidence) for name, sets in changes.items()]
        network, pact = hold_one_sided_ranges(scenarios)
        experiments[label] = ClaimExperiment(
            claim,
            question="",
            because="",
            without=ClaimExperimentArm(network, None),
            with_=ClaimExperimentArm(pact, None),
            expect=_RATNERS_CASE,
            address=claim.address,
        )
    return experiments


def _load_built_in_scenario(name: str, sets: Sequence[str], evidence: Evidence) -> Scenario:
    """Load a built-in scenario, even if the user has a file of its name. With changes, it is a scenario of its own."""
    scenario = load_scenario(list_built_in_scenario_folders()[0] / f"{name}.yaml", sets, evidence)
    if not sets:
        return scenario
    return scenario.model_copy(update={"name": f"{name}_variant", "overrides": ()})


def build_pact_or_network_rows(
    experiments: Mapping[str, ClaimExperiment], runs: ClaimExperimentMeasurements
) -> list[dict[str, Any]]:
    """Build the table `pact_or_network`, which has a row for each set of assumptions."""
    rows = []
    for label, experiment in experiments.items():
        prevail, hazard = evaluate_claim_experiment(experiment, runs).findings
        scenario = experiment.with_.scenario
        years = scenario.end - scenario.start + 1
        row = {
            "assumptions": label,
            "prevail": prevail.interval.mean,
            "prevail_ci_low": prevail.interval.low,
            "prevail_ci_high": prevail.interval.high,
            "crises": years * hazard.interval.mean,
            "crises_ci_low": years * hazard.interval.low,
            "crises_ci_high": years * hazard.interval.high,
            "fewer_crises": float(hazard.sample.meets_expectation.mean()),
        }
        rows.append(replace_non_finite(row))
    return rows


def format_pact_or_network_table(rows: Sequence[Mapping[str, Any]]) -> TextTable:
    """Format the table `pact_or_network` for the terminal and the page."""
    cells = [
        (
            row["assumptions"],
            _format_change(row, "prevail", factor=100, decimals=1),
            _format_change(row, "crises", factor=1, decimals=2),
            format_percent(row["fewer_crises"]),
        )
        for row in rows
    ]
    headers = ("assumptions", "defenders prevail, points", "expected crises", "runs with fewer crises")
    return TextTable(headers, cells, "Ratner or Jimbo? A pact that all join, against deeper ties alone", _NOTE)


def _format_change(row: Mapping[str, Any], column: str, factor: float, decimals: int) -> str:
    """Format a mean change with its interval. If the interval includes zero, `unclear` replaces the mean."""
    low, high = row[f"{column}_ci_low"], row[f"{column}_ci_high"]
    if low is None:
        return "unclear"
    mean = "unclear" if low <= 0 <= high else format_signed(factor * row[column], decimals)
    return f"{mean} [{format_signed(factor * low, decimals)}, {format_signed(factor * high, decimals)}]"
