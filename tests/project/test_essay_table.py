"""The manual's table of values and essays agrees with `pactsim evidence`."""

from __future__ import annotations

import re

from manual import read_page
from renewal import essay_table

from sim.evidence.loader import Evidence
from sim.output.inputs.evidence_lookup import look_up_evidence


def test_command_names_the_figures_of_the_table_and_the_other_statements(evidence: Evidence) -> None:
    named = set()
    for name in ("trust_in_us", "trade_dependence", "median_age"):
        (entry,) = look_up_evidence(evidence, f"JPN.{name}")
        named |= {claim["id"] for claim in entry["essays"]}
    figures = {name for name in named if evidence.claims[name].kind == "figure"}
    assert figures <= set(re.findall(r"C\d{3}", read_page(essay_table.PAGE)))
    assert {"C016", "C068"} <= figures
    assert "C111" in named


def test_each_of_the_17_figures_is_compared_with_its_value(evidence: Evidence) -> None:
    listed = re.findall(r"^\| (C\d{3})", read_page(essay_table.PAGE), re.MULTILINE)
    figures = [evidence.claims[name] for name in listed if evidence.claims[name].kind == "figure"]
    assert len(figures) == 17
    assert all(claim.note for claim in figures)
