"""The description of the model is up to date with the evidence and the code."""

from __future__ import annotations

import odd

from sim.evidence.loader import Evidence
from sim.model.phases import PHASES
from sim.model.utility import TERM_NAMES


def test_odd_tables_match_the_evidence(evidence: Evidence) -> None:
    text = odd.DOCUMENT.read_text(encoding="utf-8")
    assert odd.regenerate_tables(text, evidence) == text, "run `python tests/project/odd.py`"


def test_odd_names_every_utility_term_and_phase() -> None:
    text = odd.DOCUMENT.read_text(encoding="utf-8")
    assert [name for name in (*TERM_NAMES, *(phase.__name__ for phase in PHASES)) if name not in text] == []
