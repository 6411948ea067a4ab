"""Tests of the comparisons with polls and public statistics."""

from __future__ import annotations

from sim.evidence.loader import Evidence
from sim.extras.analyses.validation.observations import check_essay_statistics, score_australian_trust_vs_polls


def test_essay_statistics_and_trust_polls(evidence: Evidence) -> None:
    findings = {finding.measure.split(":")[0]: finding for finding in check_essay_statistics(evidence)}
    exports = findings["Japan's exports"]
    assert (exports.verdict, exports.model < 0) == ("missed", True)  # the United States lead, and not China
    trust_finding = score_australian_trust_vs_polls(evidence, 10, 2)
    assert 0 < trust_finding.model < 20
    assert trust_finding.verdict == "ahead"
