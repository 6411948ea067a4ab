"""The manual's table of values and essays agrees with `pactsim evidence`."""

from __future__ import annotations

import re

from manual import read_page
from renewal import essay_table

from sim.evidence.loader import Evidence
from sim.output.inputs.evidence_lookup import look_up_evidence


def test_command_names_the_claims_of_the_table(evidence: Evidence) -> None:
    lines = read_page(essay_table.PAGE).splitlines()
    rows = " ".join(line for line in lines if line.startswith("| C") and "JPN" in line)
    named = set()
    for name in essay_table.PARAMETERS:
        (entry,) = look_up_evidence(evidence, f"JPN.{name}")
        named |= {claim["id"] for claim in entry["essays"]}
    assert named <= set(re.findall(r"C\d{3}", rows))
    assert {"C016", "C068", "C111"} <= named


def test_each_of_the_17_figures_is_compared_with_its_value(evidence: Evidence) -> None:
    listed = re.findall(r"^\| (C\d{3})", read_page(essay_table.PAGE), re.MULTILINE)
    figures = [evidence.claims[name] for name in listed if evidence.claims[name].kind == "figure"]
    assert len(figures) == 17
    assert all(claim.note for claim in figures)
