"""Build the tables and the scorecard.json of a validation study from its findings."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from typing import Any

from sim.common.storage.tables import replace_non_finite
from sim.extras.analyses.validation import (
    alignment_index,
    development_checks,
    elite_surveys,
    hindcast,
    historical_pacts,
    observations,
    trends,
)
from sim.extras.analyses.validation.scoring import ValidationTestStatistic
from sim.model.numerics import Floats

TEST_SUBJECTS = {
    hindcast.TEST_NAME: "which side countries took in past years",
    elite_surveys.TEST_NAME: "whom ASEAN's elites would side with",
    historical_pacts.SIGNATURE_TEST: "who signs a pact",
    observations.TRUST_TEST: "Australia's trust in the United States",
    trends.SPENDING_TEST: "how defence spending changed",
    trends.EXPORT_TEST: "how exports to China changed",
    alignment_index.CHANGE_TEST: "how alignment changed",
}
"""Plain-language subject of each test that compares the model with simple rules."""


def select_benchmark_comparisons(findings: Sequence[ValidationTestStatistic]) -> list[ValidationTestStatistic]:
    """Return the comparisons with simple rules, starting with those that the model loses."""
    order = ("behind", "unproved", "ahead")
    comparisons = [finding for finding in findings if finding.rivals]
    return sorted(comparisons, key=lambda finding: order.index(finding.verdict))


def count_scorecard_verdicts(findings: Sequence[ValidationTestStatistic]) -> dict[str, Any]:
    """Count the verdicts, for scorecard.json and for the pages that report how well the model does.

    Of the `comparisons` with simple rules, the model is `better` in some, unclear in others (`doubtful`) and worse in
    the rest (`lost`, by subject in `lost_on`). Of the `expected` development checks, which are not comparisons, `met`
    are in range and `small` too small; `met_on_alignment` are in range if checks of `side` are scored on continuous
    alignment. `nato` and `pacific_forms` are the per cent of runs in which NATO forms in 1949 and a Pacific pact in
    1951, and `pacific` is the per cent in which Japan is a member of that pact.
    """
    comparisons = select_benchmark_comparisons(findings)
    checks = [finding for finding in findings if finding.test == development_checks.TEST_NAME]
    verdicts = Counter(finding.verdict for finding in (*comparisons, *checks))
    lost_tests = [finding.test for finding in comparisons if finding.verdict == "behind"]
    return {
        "comparisons": len(comparisons),
        "lost": len(lost_tests),
        "lost_on": Counter(TEST_SUBJECTS.get(test, test) for test in lost_tests),
        "better": verdicts["ahead"],
        "doubtful": verdicts["unproved"],
        "expected": len(checks),
        "met": verdicts["met"],
        "met_on_alignment": sum((check.on_alignment or check).verdict == "met" for check in checks),
        "small": verdicts["too small"],
        **historical_pacts.summarise_nato_and_pacific_pact_rates(findings),
    }


def build_scorecard_rows(findings: Sequence[ValidationTestStatistic]) -> list[dict[str, Any]]:
    """Build the rows of the table `scorecard`."""
    rows = []
    for number, finding in enumerate(findings, start=1):
        best_rival, rival_value = next(iter(finding.rivals.items()), ("", None))
        lead, lead_low, lead_high = (None, None, None) if finding.lead is None else finding.lead
        row = {
            "number": number,
            "test": finding.test,
            "measure": finding.measure,
            "unit": finding.unit,
            "model": finding.model,
            "seen": finding.observed,
            "least": finding.expected_low,
            "most": finding.expected_high,
            "rival": best_rival,
            "rival_value": rival_value,
            "lead": lead,
            "lead_low": lead_low,
            "lead_high": lead_high,
            "verdict": finding.verdict,
            "note": finding.note,
            "targets": ", ".join(finding.targets),
        }
        rows.append(replace_non_finite(row))
    return rows


def build_rival_predictor_rows(findings: Sequence[ValidationTestStatistic]) -> list[dict[str, Any]]:
    """Build the rows of the table `rivals`, numbered like the scorecard rows of the same findings."""
    rows = []
    for number, finding in enumerate(findings, start=1):
        rows += [{"number": number, "rival": name, "value": value} for name, value in finding.rivals.items()]
    return rows


def build_development_check_rows(checks: Sequence[ValidationTestStatistic]) -> list[dict[str, Any]]:
    """Build the rows of the table `development_checks`."""
    return [
        {
            "number": number,
            "measure": check.measure,
            "model": check.model,
            "least": check.expected_low,
            "most": check.expected_high,
            "verdict": check.verdict,
            "note": check.note,
            "alignment": check.on_alignment.model if check.on_alignment else None,
            "alignment_verdict": check.on_alignment.verdict if check.on_alignment else "",
        }
        for number, check in enumerate(checks, start=1)
    ]


def build_score_by_horizon_rows(cases: hindcast.HindcastCases, forecasts: Mapping[str, Floats]) -> list[dict[str, Any]]:
    """Build the rows of the table `by_year`: each forecaster's mean log score by the number of years ahead."""
    losses = {name: hindcast.log_loss(forecast, cases) for name, forecast in forecasts.items()}
    rows = []
    for years_ahead in range(1, hindcast.FORECAST_YEARS + 1):
        for forecaster, case_losses in losses.items():
            rows.append(
                {
                    "test": hindcast.TEST_NAME,
                    "forecaster": forecaster,
                    "ahead": years_ahead,
                    "measure": "log score",
                    "value": float(case_losses[cases.years_ahead == years_ahead].mean()),
                }
            )
    return rows
