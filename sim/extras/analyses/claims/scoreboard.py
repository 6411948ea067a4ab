"""The scoreboard: the verdicts on all claims, as stored rows and as counts."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from sim.common.schema.outcomes import ALL, Outcome
from sim.common.schema.outcomes.resolver import OutcomeResolver
from sim.common.storage.tables import replace_non_finite
from sim.evidence.loader import Evidence
from sim.evidence.records import EssayClaim
from sim.extras.analyses.claims.formatting import format_expected_result
from sim.extras.essays.experiments import (
    ClaimExperimentMeasurements,
    ClaimPredictionTestResult,
    ExperimentWithVerdict,
    make_scenario_settings_key,
)
from sim.extras.essays.loader import THEORY, UntestedClaim
from sim.extras.essays.speakers import REPORTED, get_scored_author, get_speaker, is_reported
from sim.extras.essays.verdicts import VERDICT_KINDS
from sim.studies.analysis.outcome_resolvers import build_scenario_outcome_resolver

NOT_TESTED = "not tested"
"""Shown instead of a verdict for a claim that has no experiment."""

_TERCILE_COLUMNS = (
    "third_low_mean",
    "third_low_ci_low",
    "third_low_ci_high",
    "third_high_mean",
    "third_high_ci_low",
    "third_high_ci_high",
)


@dataclass(frozen=True)
class ClaimScoreboard:
    """The verdicts on a selection of claims and theories.

    Attributes:
        judged: The experiments with their verdicts.
        untested: The claims that have no experiment.
        runs: The simulated worlds that the verdicts are based on.
        evidence: The evidence used for the simulations.
        seed: The random seed used for the simulations.
    """

    judged: Sequence[ExperimentWithVerdict]
    untested: Sequence[UntestedClaim]
    runs: ClaimExperimentMeasurements
    evidence: Evidence
    seed: int

    @cached_property
    def resolver(self) -> OutcomeResolver:
        """The outcomes and places of the experiments."""
        first_scenario = next(iter(self.runs.scenarios.values()))
        return build_scenario_outcome_resolver(first_scenario)

    def get_outcome(self, finding: ClaimPredictionTestResult) -> Outcome:
        """Return the definition of the outcome that a finding is about."""
        return self.resolver.outcomes[finding.expectation.outcome]

    def to_rows(self) -> list[dict[str, Any]]:
        """Build the table `scoreboard`, which has one row per finding."""
        rows = []
        for judged in self.judged:
            for index, finding in enumerate(judged.findings):
                rows.append(self._build_row(judged, finding, index))
        return rows

    def _build_row(
        self, judged: ExperimentWithVerdict, finding: ClaimPredictionTestResult, index: int
    ) -> dict[str, Any]:
        experiment = judged.experiment
        expectation = finding.expectation
        scenario_names = [self.runs.scenarios[make_scenario_settings_key(arm.scenario)].name for arm in experiment.arms]
        places = " over ".join(finding.pair) if expectation.order else ", ".join(expectation.scopes)
        row = {
            "claim": experiment.claim.id,
            "number": index + 1,
            "document": experiment.claim.document,
            "question": experiment.question,
            "outcome": expectation.outcome,
            "scope": places or ALL,
            "expected": format_expected_result(expectation, self.get_outcome(finding), finding.pair),
            "without": scenario_names[0] if experiment.without and expectation.level is None else "",
            "with": scenario_names[-1],
            "about": "difference" if expectation.paired else "level",
            "mean": finding.interval.mean,
            "ci_low": finding.interval.low,
            "ci_high": finding.interval.high,
            "edge_low": finding.sample.low,
            "edge_high": finding.sample.high,
            "level_without": finding.without,
            "level_with": finding.with_,
            "spread": finding.spread,
            "share": finding.sample.share,
            "verdict": judged.verdict.kind,
            "assumption": experiment.assumption or "",
            "deciding": index == judged.verdict.deciding,
            "depends_on": "",
            **dict.fromkeys(_TERCILE_COLUMNS),
            "worlds": int(judged.finished.sum()),
            "speaker": get_speaker(self.evidence, experiment.claim),
            "reported": is_reported(self.evidence, experiment.claim),
        }
        reversal = judged.verdict.reversal
        if reversal and row["deciding"]:
            row["depends_on"] = reversal.parameter
            row.update(zip(_TERCILE_COLUMNS, (*reversal.low.interval, *reversal.high.interval), strict=True))
        return replace_non_finite(row)

    def to_untested_rows(self) -> list[dict[str, Any]]:
        """Build the table `untested`."""
        return [
            {
                "claim": entry.claim.id,
                "document": entry.claim.document,
                "reason": entry.reason,
                "why": entry.why,
                "speaker": get_speaker(self.evidence, entry.claim),
                "reported": is_reported(self.evidence, entry.claim),
            }
            for entry in self.untested
        ]

    def count_verdicts(self, *, by_author: bool = False) -> dict[str, dict[str, int]]:
        """Count the verdicts of each document or author, in the order of the documents. Theories come last.

        The views that authors only report form a group of their own, before the theories.
        """
        verdicts: dict[EssayClaim, str] = {one.experiment.claim: one.verdict.kind for one in self.judged}
        verdicts |= {entry.claim: NOT_TESTED for entry in self.untested}
        documents = [*self.evidence.documents, REPORTED, THEORY]

        def rank(claim: EssayClaim) -> tuple[int, str]:
            if by_author and is_reported(self.evidence, claim):
                return documents.index(REPORTED), claim.id
            return documents.index(claim.document), claim.id

        counts: dict[str, dict[str, int]] = {}
        for claim in sorted(verdicts, key=rank):
            group = get_scored_author(self.evidence, claim) if by_author else claim.document
            counts.setdefault(group, dict.fromkeys((*VERDICT_KINDS, NOT_TESTED), 0))
            counts[group][verdicts[claim]] += 1
        return counts
