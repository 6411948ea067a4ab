"""The description of the model is up to date with the evidence and the code."""

from __future__ import annotations

from manual import read_page

from sim.common.schema.labels import label_utility_term
from sim.evidence.loader import Evidence
from sim.model.phases import PHASES
from sim.model.utility import TERM_NAMES
from sim.studies.simulation.provenance import extract_evidence_for_analysis


def test_odd_names_every_phase() -> None:
    text = read_page("sim/model/ODD.md")
    assert [phase.__name__ for phase in PHASES if phase.__name__ not in text] == []


def test_utility_terms_are_named_as_in_the_output(evidence: Evidence) -> None:
    metadata = extract_evidence_for_analysis(evidence, ())
    for term in TERM_NAMES:
        label = label_utility_term(term, metadata)
        assert f"\n| {label} | `" in read_page("sim/model/ODD.md")
        assert f"\n| {label} | `{term}` |".lower() in read_page("sim/docs/glossary.md").lower()
