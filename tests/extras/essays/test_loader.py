"""Test that every claim has an entry, and that errors in claim files are reported with their location."""

from __future__ import annotations

import os
import shutil
from pathlib import Path

import pytest

from sim.errors import InputError
from sim.evidence.loader import Evidence
from sim.extras.essays.experiments import make_scenario_settings_key
from sim.extras.essays.loader import (
    THEORY,
    ClaimExperiment,
    UntestedClaim,
    load_claim_experiments,
)
from sim.scenario.files.claims import read_raw_claim_entry

FOLDER = Path(__file__).parents[3] / "scenarios" / "claims"
WORDS = "  question: q\n  because: b\n"
ARMS = "  without: asian_nato\n  with: asian_nato_with_tariffs\n"
EXPECT = "  expect: [{outcome: side.end, change: lower}]\n"


@pytest.mark.slow
def test_every_claim_has_an_experiment_or_a_reason(evidence: Evidence) -> None:
    entries = load_claim_experiments(evidence, FOLDER)
    theories = [name for name in entries if name not in evidence.claims]
    assert [*entries] == [*evidence.claims, *theories]
    assert theories == [f"T0{number}" for number in range(1, len(theories) + 1)]
    for name, entry in entries.items():
        if isinstance(entry, UntestedClaim):
            assert entry.why.endswith("."), name
            continue
        assert (entry.question[-1], entry.because[-1], entry.claim.document == THEORY) == ("?", ".", name in theories)
        assert len({make_scenario_settings_key(arm.scenario) for arm in entry.arms}) == len(entry.arms), name
    assert evidence.sources["walt-1987"].title in entries["T01"].claim.note
    assert str(read_raw_claim_entry(evidence.claims["C011"])["question"]).endswith("?")


@pytest.mark.slow
def test_balance_of_threat_arms_differ_in_one_policy(evidence: Evidence) -> None:
    balance = load_claim_experiments(evidence, FOLDER)["T01"]
    assert isinstance(balance, ClaimExperiment)
    without, with_ = (arm.scenario.resolved() for arm in balance.arms)
    assert (without["parameters"], without["postures"]) == (with_["parameters"], with_["postures"])
    assert set(without["parameters"].values()) == {0.0}
    assert (without["policies"], len(with_["policies"])) == ([], 1)


def read_single_error(folder: Path, evidence: Evidence) -> str:
    """Return the message of the only error in a folder of experiments."""
    with pytest.raises(InputError) as caught:
        load_claim_experiments(evidence, folder)
    (problem,) = caught.value.problems
    return str(problem).removeprefix(f"{folder}{os.sep}")


@pytest.fixture
def folder(tmp_path: Path, evidence: Evidence) -> Path:
    """A copy of the bundled experiments in which the essays' claims are untested, which makes it quick to read."""
    copy = Path(shutil.copytree(FOLDER, tmp_path / "claims"))
    for document in evidence.documents:
        names = [name for name, claim in evidence.claims.items() if claim.document == document]
        text = "".join(f"{name}:\n  untested: figure\n  why: w\n" for name in names)
        (copy / f"{document}.yaml").write_text(text, encoding="utf-8")
    return copy


def make_experiment_text(parts: str) -> str:
    return f"C011:\n{WORDS}{ARMS}  expect:\n    - {{{parts}}}\n"


@pytest.mark.slow
@pytest.mark.sample(3)
@pytest.mark.parametrize(
    ("text", "below", "names"),
    [
        (
            make_experiment_text("outcome: side.ende, change: lower"),
            7,
            ["expect[0].outcome", "'ende'", "'end'?"],
        ),
        (make_experiment_text("outcome: side.end, chnge: lower"), 7, ["expect[0].chnge", "'change'"]),
        (make_experiment_text("outcome: side.end, change: more"), 7, ["expect[0].change", "'more'"]),
        (make_experiment_text("outcome: side.end, change: unchanged"), 7, ["'by'"]),
        (make_experiment_text("outcome: side.end, change: lower, level: {above: 1}"), 7, ["exactly one of"]),
        (make_experiment_text("outcome: side.end, level: {}"), 7, ["expect[0].level", "'above'"]),
        (make_experiment_text("outcome: side.end, countries: [JPM], change: lower"), 7, ["'JPM'", "'JPN'"]),
        (make_experiment_text("outcome: hazard.mean, countries: [JPN], change: lower"), 7, ["expect[0].countries"]),
        (make_experiment_text("outcome: side.end, order: [JPN, KOX]"), 7, ["expect[0].order[1]", "'KOX'", "'KOR'"]),
        (
            make_experiment_text("outcome: side.end, exceeds: [hazard.mean]"),
            7,
            ["expect[0].exceeds[0]", "'hazard.mean'"],
        ),
        (f"C011:\n{WORDS}  without: asian_nat\n  with: asian_nato\n{EXPECT}", 4, ["C011.without", "'asian_nato'"]),
        (
            f"C011:\n{WORDS}  without: asian_nato\n"
            f"  with: {{extends: status_quo, policies: [{{type: tarif}}]}}\n{EXPECT}",
            5,
            ["C011.with.policies[0]", "'tariff'"],
        ),
        (
            f"C011:\n{WORDS}  without: asian_nato\n  with: {{extends: asian_nato, horizon: {{end: 2030}}}}\n{EXPECT}",
            1,
            ["horizon"],
        ),
        (
            f"C011:\n{WORDS}  without: asian_nato\n  with: {{extends: asian_nato, draws: central}}\n{EXPECT}",
            5,
            ["C011.with", "'draws: central'"],
        ),
        (f"C011:\n{WORDS}  with: asian_nato\n{EXPECT}", 1, ["'without' is missing"]),
        (f"C011:\n{WORDS}  without: asian_nato\n{EXPECT}", 1, ["'with' is missing"]),
        (f"C011:\n{WORDS}{ARMS}", 1, ["'expect' is missing"]),
        (f"C011:\n{WORDS}{ARMS}{EXPECT}  becuse: x\n", 7, ["C011.becuse", "'because'"]),
        ("C011: {untested: figur, why: w}\n", 1, ["C011.untested"]),
        ("C011: {untested: figure}\n", 1, ["'why' is missing"]),
        ("C011: nothing\n", 1, ["C011"]),
        ("", 0, ["C011", "'untested'"]),
        ("C011: {untested: figure, why: w}\nC033: {untested: figure, why: w}\n", 2, ["C033", "jimbo-ratner"]),
        ("C011: {untested: figure, why: w}\nC0111: {untested: figure, why: w}\n", 2, ["C0111"]),
    ],
)
def test_error_is_reported_with_location(
    folder: Path, evidence: Evidence, text: str, below: int, names: list[str]
) -> None:
    path = folder / "rust.yaml"
    before, rest = path.read_text(encoding="utf-8").split("C011:\n", 1)
    path.write_text(f"{before}{text}C012:\n{rest.split('C012:', 1)[1].lstrip(chr(10))}", encoding="utf-8")
    problem = read_single_error(folder, evidence)
    assert problem.startswith(f"rust.yaml:{before.count(chr(10)) + below}:" if below else "rust.yaml: ")
    assert [name for name in names if name not in problem] == []


@pytest.mark.parametrize(
    ("text", "line", "name"),
    [
        ("TX1:", 1, "TX1"),
        ("T01:\n  source: [walt-1978]\n  holds: h", 2, "'walt-1987'"),
        ("T01:\n  source: [walt]", 1, "'holds'"),
    ],
)
def test_theory_error_is_reported_with_location(
    folder: Path, evidence: Evidence, text: str, line: int, name: str
) -> None:
    rest = f"\n{WORDS}  with: status_quo\n  expect: [{{outcome: side.end, level: {{above: 0}}}}]\n"
    (folder / "theory.yaml").write_text(text + rest, encoding="utf-8")
    problem = read_single_error(folder, evidence)
    assert problem.startswith(f"theory.yaml:{line}:")
    assert name in problem


@pytest.mark.parametrize(
    ("name", "outcome", "scopes"),
    [
        ("defenders_prevail", "flashpoint_deterrence.mean", ()),
        ("alignment.Japan", "alignment.end", ("JPN",)),
        ("trust.allies", "trust.mean", ("AUS", "JPN", "KOR", "PHL")),
        ("crises.korea@2030", "crises.sum@2030", ("korea",)),
    ],
)
def test_outcome_is_named_as_in_commands(folder: Path, evidence: Evidence, name, outcome, scopes) -> None:
    source = "  holds: h\n  source: [walt-1987]\n"
    expect = f"  expect: [{{outcome: {name}, change: lower}}]\n"
    (folder / f"{THEORY}.yaml").write_text(f"T01:\n{source}{WORDS}{ARMS}{expect}", encoding="utf-8")
    (expectation,) = load_claim_experiments(evidence, folder)["T01"].expect
    assert (expectation.outcome, tuple(sorted(expectation.scopes))) == (outcome, scopes)


def test_file_names_must_match_documents(folder: Path, evidence: Evidence) -> None:
    (folder / "walt.yaml").rename(folder / "wlat.yaml")
    with pytest.raises(InputError) as caught:
        load_claim_experiments(evidence, folder)
    missing, other = map(str, caught.value.problems)
    assert "walt.yaml" in missing
    assert "wlat.yaml" in other
    assert "'walt'" in other
