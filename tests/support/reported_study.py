"""A comparison, and a report on it."""

from __future__ import annotations

from pathlib import Path
from types import SimpleNamespace

import drawn_study
from study_folders import load_and_analyse_study

from sim.evidence.loader import load_evidence
from sim.extras.reports.report import ReportChapter, render_html_report

POLICY = {"type": "formal_pact", "id": "pact", "start": 2027, "invited": ["AUS", "JPN"], "quorum": 2}
SCENARIOS = {
    "status_quo": {"title": "Status quo", "description": "As it is.", "policies": []},
    "asian_nato": {"title": "Asian NATO", "description": "A pact <offered>.", "policies": [POLICY],
                   "parameters": {"deterrence": 4.0}, "countries": {"JPN": {"hub_trust": 0.3}}},
}  # fmt: skip


def build_sample_report(root: Path) -> SimpleNamespace:
    """Write the study under `root`, and return the chapter, its results and the HTML."""
    study = drawn_study.write_random_study(root / "a")
    results = load_and_analyse_study(study.path)
    results = type(results)(results.manifest.model_copy(update={"scenarios": SCENARIOS}), results.tables)
    chapter = ReportChapter(study.path, results, load_evidence())
    return SimpleNamespace(chapter=chapter, results=results, html=render_html_report([chapter]))
