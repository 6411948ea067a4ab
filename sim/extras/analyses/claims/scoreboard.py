"""The scoreboard: the verdicts on all claims, as table rows and as text tables."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from sim.common.schema.outcomes import ALL, Outcome
from sim.common.schema.outcomes.resolver import OutcomeResolver
from sim.common.storage.tables import replace_non_finite
from sim.common.utils.formatting import PERCENT
from sim.common.utils.text_table import RowStyle, TextTable
from sim.evidence.loader import Evidence
from sim.evidence.records import EssayClaim
from sim.extras.analyses.claims.formatting import format_expected_result, format_mean_with_interval
from sim.extras.essays.experiments import (
    ClaimExperimentMeasurements,
    ClaimPredictionTestResult,
    ExperimentWithVerdict,
    make_scenario_settings_key,
)
from sim.extras.essays.loader import THEORY, UntestedClaim
from sim.extras.essays.speakers import REPORTED, format_authors, get_scored_author, get_speaker, is_reported
from sim.extras.essays.verdicts import VERDICT_KINDS, MeanWithConfidenceInterval, VerdictReversingParameter
from sim.studies.analysis.outcome_resolvers import build_scenario_outcome_resolver

NOT_TESTED = "not tested"
"""Shown instead of a verdict for a claim that has no experiment."""

RESULT_HEADER = f"result [95{PERCENT} CI]"

_COUNTED_VERDICTS: tuple[str, ...] = (*VERDICT_KINDS, NOT_TESTED)

_VERDICT_STYLES: dict[str, RowStyle] = {"supported": "better", "contradicted": "worse"}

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
    def _resolver(self) -> OutcomeResolver:
        first_scenario = next(iter(self.runs.scenarios.values()))
        return build_scenario_outcome_resolver(first_scenario)

    def get_outcome(self, finding: ClaimPredictionTestResult) -> Outcome:
        """Return the definition of the outcome that a finding is about."""
        return self._resolver.outcomes[finding.expectation.outcome]

    # --- Data ---

    def to_rows(self) -> list[dict[str, Any]]:
        """Build the `scoreboard` table, which has one row per finding."""
        rows: list[dict[str, Any]] = []
        for judged in self.judged:
            rows.extend(self._build_row(judged, index) for index in range(len(judged.findings)))
        return rows

    def _build_row(self, judged: ExperimentWithVerdict, index: int) -> dict[str, Any]:
        experiment = judged.experiment
        finding = judged.findings[index]
        expectation = finding.expectation
        scenario_names = [self.runs.scenarios[make_scenario_settings_key(arm.scenario)].name for arm in experiment.arms]
        row = {
            "claim": experiment.claim.id,
            "number": index + 1,
            "document": experiment.claim.document,
            "question": experiment.question,
            "outcome": expectation.outcome,
            "scope": _format_finding_scope(finding),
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
            **_build_verdict_reversal_columns(judged.verdict.reversal, index),
            "worlds": int(judged.finished.sum()),
            **build_speaker_columns(self.evidence, experiment.claim),
        }
        return replace_non_finite(row)

    def count_verdicts(self) -> dict[str, dict[str, int]]:
        """Count each document's claims by verdict, including `not tested`. Theories come last."""
        return self._count_verdicts_by(lambda claim: claim.document)

    def count_verdicts_by_author(self) -> dict[str, dict[str, int]]:
        """Count each author's own claims by verdict. The views that they only report come next, and theories last."""
        counts = self._count_verdicts_by(self._get_author)
        for label in (REPORTED, format_authors(self.evidence, THEORY)):
            if label in counts:
                counts[label] = counts.pop(label)
        return counts

    def _count_verdicts_by(self, get_group: Callable[[EssayClaim], str]) -> dict[str, dict[str, int]]:
        """Count the verdicts in each group of claims. The groups are in the order of the documents."""
        verdicts: list[tuple[EssayClaim, str]] = [(one.experiment.claim, one.verdict.kind) for one in self.judged]
        verdicts += [(entry.claim, NOT_TESTED) for entry in self.untested]
        documents = [*self.evidence.documents, THEORY]
        verdicts.sort(key=lambda pair: (documents.index(pair[0].document), pair[0].id))
        counts: dict[str, dict[str, int]] = {}
        for claim, verdict in verdicts:
            group_counts = counts.setdefault(get_group(claim), dict.fromkeys(_COUNTED_VERDICTS, 0))
            group_counts[verdict] += 1
        return counts

    def _get_author(self, claim: EssayClaim) -> str:
        return get_scored_author(self.evidence, claim)

    # --- Text ---

    def format_count_table(self) -> TextTable:
        """Tabulate the number of verdicts by author, with a total over the essays if there are several rows."""
        counts_by_author = self.count_verdicts_by_author()
        rows = [[author, *map(str, counts.values())] for author, counts in counts_by_author.items()]
        theory = format_authors(self.evidence, THEORY)
        essay_counts = [counts for author, counts in counts_by_author.items() if author != theory]
        if len(essay_counts) > 1:
            total_row = ["all claims"]
            for verdict in _COUNTED_VERDICTS:
                total = sum(counts[verdict] for counts in essay_counts)
                total_row.append(str(total))
            rows.insert(len(essay_counts), total_row)
        return TextTable(("author", *_COUNTED_VERDICTS), rows)

    def format_verdict_tables(self, *, include_untested: bool = False) -> list[TextTable]:
        """Tabulate the results and verdicts, with one table per author."""
        headers = ("claim", "question, and what is expected", RESULT_HEADER, "verdict")
        tables = []
        for author in self.count_verdicts_by_author():
            rows: list[tuple[str, ...]] = []
            styles: list[RowStyle] = []
            for judged in self.judged:
                if self._get_author(judged.experiment.claim) == author:
                    claim_rows = self._format_verdict_rows(judged)
                    rows += claim_rows
                    styles += [_VERDICT_STYLES.get(judged.verdict.kind, "")] * len(claim_rows)
            for entry in self.untested:
                if include_untested and self._get_author(entry.claim) == author:
                    rows.append((self._label_claim(entry.claim), entry.why, "", NOT_TESTED))
                    styles.append("faint")
            if rows:
                tables.append(TextTable(headers, rows, author, row_styles=styles))
        return tables

    def _label_claim(self, claim: EssayClaim) -> str:
        """Return a claim's ID, followed by its speaker if that is not the author."""
        return f"{claim.id} ({claim.speaker})" if is_reported(self.evidence, claim) else claim.id

    def _format_verdict_rows(self, judged: ExperimentWithVerdict) -> list[tuple[str, ...]]:
        """Format a row with the question and the verdict, one per finding, and one for any reversal."""
        experiment = judged.experiment
        rows: list[tuple[str, ...]] = [
            (self._label_claim(experiment.claim), experiment.question, "", judged.verdict.kind)
        ]
        rows += [("", self.describe_expectation(one), self.format_result(one), "") for one in judged.findings]
        if judged.verdict.reversal is not None:
            rows.append(("", self.describe_reversal(judged.deciding, judged.verdict.reversal), "", ""))
        return rows

    def describe_expectation(self, finding: ClaimPredictionTestResult) -> str:
        """Describe a finding's outcome, its places and the expected result in one line."""
        outcome = self.get_outcome(finding)
        label = outcome.label
        if scopes := finding.expectation.scopes:
            flashpoint_names = self._resolver.flashpoints
            places = ", ".join(flashpoint_names.get(scope, scope) for scope in scopes)
            label += f" ({places})"
        return f"{label}: {format_expected_result(finding.expectation, outcome, finding.pair)}"

    def format_result(
        self, finding: ClaimPredictionTestResult, interval: MeanWithConfidenceInterval | None = None
    ) -> str:
        """Format a finding's mean over all worlds, or the given mean over a subset of them."""
        if interval is None:
            interval = finding.interval
        return format_mean_with_interval(
            interval, self.get_outcome(finding), is_level=finding.expectation.level is not None
        )

    def describe_reversal(self, finding: ClaimPredictionTestResult, reversal: VerdictReversingParameter) -> str:
        """Name the parameter that reverses a finding, with the results in its lowest and highest tercile."""
        parts = []
        for name, tercile in (("low", reversal.low), ("high", reversal.high)):
            result = self.format_result(finding, tercile.interval)
            parts.append(f"{result} where it is {name} ({tercile.minimum:.3g} to {tercile.maximum:.3g})")
        return f"depends on {reversal.parameter.removeprefix('law.')}: {', '.join(parts)}"


def build_speaker_columns(evidence: Evidence, claim: EssayClaim) -> dict[str, Any]:
    """Return the columns `speaker` and `reported` of a claim's row."""
    return {"speaker": get_speaker(evidence, claim), "reported": is_reported(evidence, claim)}


def _format_finding_scope(finding: ClaimPredictionTestResult) -> str:
    """Return the value of the `scope` column: a ranked pair, a list of places, or `all`."""
    if finding.expectation.order is not None:
        return " over ".join(finding.pair)
    return ", ".join(finding.expectation.scopes) or ALL


def _build_verdict_reversal_columns(reversal: VerdictReversingParameter | None, finding_index: int) -> dict[str, Any]:
    """Return the `depends_on` and tercile columns, which are filled only for the finding that is reversed."""
    if reversal is None or reversal.expectation != finding_index:
        return {"depends_on": "", **dict.fromkeys(_TERCILE_COLUMNS)}
    values = (*reversal.low.interval, *reversal.high.interval)
    return {"depends_on": reversal.parameter, **dict(zip(_TERCILE_COLUMNS, values, strict=True))}
