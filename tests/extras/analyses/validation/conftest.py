"""Fixtures for the validation tests."""

from __future__ import annotations

import pytest

from sim.evidence.history_loader import load_alignment_history
from sim.evidence.loader import Evidence
from sim.extras.analyses.validation.hindcast import HindcastCases


@pytest.fixture(scope="session")
def cases(evidence: Evidence) -> HindcastCases:
    """All hindcast cases in the historical record."""
    return HindcastCases.from_history(evidence, load_alignment_history(evidence))
