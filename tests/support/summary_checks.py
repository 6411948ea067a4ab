"""Simulate a built-in scenario, and check that its summary has the numbers of its tables."""

from __future__ import annotations

import re
from typing import Any

import numpy as np
import yaml
from sentence_checks import matches_share, normalise, rounds_to

import sim
from sim.errors import InputError
from sim.output.summary.blocks import tabulate_summary
from sim.output.summary.build import build_summary
from sim.scenario.catalogue import list_scenarios
from sim.studies.simulation.request import check_scenarios_comparable

SCENARIO_FILES = {entry.name: entry.path for entry in list_scenarios()}
REGIONAL_ROWS = [
    ("Mean of unconquered countries", "alignment.end", 1),
    ("Countries with", "hub_countries.end", 1),
    ("Countries with", "challenger_countries.end", 1),
    ("Pact members", "members.end", 1),
    ("Defenders win", "flashpoint_deterrence.mean", 100),
    ("Crises by", "crises.sum", 1),
    ("Expected wars by", "expected_wars.sum", 1),
    ("Defence spending", "effort.mean", 1),
    ("Nuclear-armed countries", "nuclear.end", 1),
    ("Added economic loss", "economic_loss.sum", 1),
]
"""The start of each row's label, its outcome, and the factor by which it is printed."""


def simulate_with_parent(name: str, seed: int = 2026) -> sim.Study:
    """Compare a scenario with the one that it extends, or run it alone if the two cannot be compared."""
    options: dict[str, Any] = {"replicates": 24, "seed": seed, "workers": 1}
    parent = yaml.safe_load(SCENARIO_FILES[name].read_text(encoding="utf-8")).get("extends")
    if parent is None:
        return sim.run(name, **options)
    baseline = parent if isinstance(parent, str) else parent[0]
    try:
        check_scenarios_comparable((sim.load_scenario(baseline), sim.load_scenario(name)))
    except InputError:
        return sim.run(name, **options)
    return sim.compare(baseline, name, **options)


def select(study: sim.Study, table: str, **keys: object) -> list[dict[Any, Any]]:
    if table not in study.material.tables:
        return []
    frame = study.material.tables[table]
    matches = np.all([frame[key] == value for key, value in keys.items()], axis=0)
    return frame[matches].to_dict("records")


def has_pact(study: sim.Study, scenario: str) -> bool:
    policies = study.manifest.scenarios[scenario].get("policies", ())
    return any(policy["type"] == "formal_pact" or policy.get("duty") for policy in policies)


def check_change(text: str, row: dict[Any, Any], factor: int) -> None:
    """A change is printed as in its table. Unless it is significant, it is marked or as good as zero."""
    assert rounds_to(text.removesuffix("?"), factor * row["difference"])
    if row["ci_low"] > 0 or row["ci_high"] < 0:
        assert not text.endswith("?")
    elif not text.endswith("?"):
        assert float(text) == 0


def check_table(study: sim.Study) -> None:
    table = tabulate_summary(build_summary(study.material))
    last_year = str(study.table("countries")["year"].max().astype(int))
    codes = {study.manifest.country(code): code for code in study.table("countries")["country"].unique()}
    assert last_year in table.headers[0]
    assert sorted(row[0] for row in table.rows[: len(codes)]) == sorted(codes)

    expected = [(row[0], "alignment.end", 1) for row in table.rows[: len(codes)]] + REGIONAL_ROWS
    if sum(has_pact(study, name) for name in study.scenarios) < 2:
        expected = [row for row in expected if row[1] != "members.end"]
    for (label, *cells), (start, outcome, factor) in zip(table.rows, expected, strict=True):
        assert label.startswith(start)
        assert outcome == "alignment.end" or last_year in label
        keys = {"outcome": outcome, "scope": codes.get(label, "all")}
        level, *changes = map(normalise, cells)
        (stored,) = select(study, "levels", scenario=study.scenarios[0], **keys)
        assert rounds_to(level, factor * stored["mean"]) if level else outcome == "economic_loss.sum"
        for header, text in zip(table.headers[2:], changes, strict=True):
            imposed = select(study, "pact_effects", scenario=study.scenarios[-1], **keys)
            if header == "Pact imposed":
                assert rounds_to(text, factor * imposed[0]["in_force"])
            elif "imposed" in header:
                check_change(text, imposed[0], factor)
            elif header.startswith("Change"):
                check_change(text, select(study, "comparison", **keys)[0], factor)


def check_pact(study: sim.Study, text: str) -> None:
    scenario = study.scenarios[-1]
    votes = select(study, "pact_votes", scenario=scenario)
    stated = re.search(r"The pact forms by (\d+) in (\S+)% of runs", text)
    assert stated or not votes
    if stated:
        years = study.table("theatre").query(f"scenario == '{scenario}' and year <= {stated[1]}")
        assert matches_share(stated[2], (years.groupby("replicate")["pact_in_force"].max() > 0).mean())
    for vote in votes:
        willing = re.search(rf"Willing .*?{study.manifest.country(vote['country'])} (\S+)%", text)
        assert willing is not None
        assert matches_share(willing[1], vote["signs"])


def check_wars(study: sim.Study, text: str) -> None:
    for war in select(study, "wars", scenario=study.scenarios[-1], who="all"):
        stated = re.search(rf"Attacked in {war['year']:.0f}, .*? holds out in (\S+)% of runs.*? costs .*? (\d+)%", text)
        assert stated is not None
        assert matches_share(stated[1], war["holds"])
        (victim,) = select(study, "wars", scenario=war["scenario"], year=war["year"], who=war["attacked"])
        assert rounds_to(stated[2], victim["loss"])


def check_summary(study: sim.Study) -> None:
    text = normalise(" ".join(str(study).split()))
    check_table(study)
    check_pact(study, text)
    check_wars(study, text)
    assert not re.search(r"\b(nan|None)\b", text)
