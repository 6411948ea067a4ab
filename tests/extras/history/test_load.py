"""Missing, duplicate and misspelt entries in the history are reported with their location."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

import pytest
from portable import with_slashes

from sim.errors import InputError
from sim.evidence.history_loader import load_alignment_history, validate_history_files
from sim.evidence.loader import load_evidence

EditFile = Callable[[str, str, str], Path]
NZL_LAST = "{begin: 2010, end: 2025, value: 0.45"


@pytest.mark.slow
@pytest.mark.sample(8)
@pytest.mark.parametrize(
    ("file", "old", "new", "message"),
    [
        ("NZL.yaml", "{begin: 1986, end: 2009", "{begin: 1988, end: 2009", "no span covers 1986 to 1987"),
        ("NZL.yaml", "{begin: 1986, end: 2009", "{begin: 1987, end: 2009", "no span covers 1986"),
        ("NZL.yaml", "{begin: 1986, end: 2009", "{begin: 1985, end: 2009", "begins in 1985, before the previous span"),
        ("NZL.yaml", "end: 2009", "end: 1980", "ends in 1980, before it begins in 1986"),
        ("NZL.yaml", NZL_LAST, "{begin: 2010, end: 2024, value: 0.45", "no span covers 2025"),
        ("NZL.yaml", NZL_LAST, "{begin: 2010, end: 2031, value: 0.45", "ends in 2031, after the record does (2025)"),
        ("NZL.yaml", NZL_LAST, "{begin: 2010, end: 2025, value: 1.45", "outside the range of share"),
        ("NZL.yaml", NZL_LAST, "{begin: 2010, ends: 2025, value: 0.45", "did you mean 'end'"),
        ("NZL.yaml", "{year: 1951", "{year: 1949", "1949 is outside the record, 1951 to 2025"),
        ("NZL.yaml", "{year: 1951", "{year: 1953", "begins in 1951, before the country's record"),
        ("NZL.yaml", "challenger:", "chalenger:", "did you mean 'challenger'"),
        ("NZL.yaml", "source: [wellington-2010,", "source: [welington-2010,", "did you mean 'wellington-2010'"),
        ("NZL.yaml", "source: [un-members]", "source: [un-member]", "did you mean 'un-members'"),
        ("troops.yaml", "NZL: [0.003, ", "NZL: [", "must be a list of 27 numbers"),
        ("troops.yaml", "NZL: [0.003", "NZL: [~", "no count for 1951; give the reason under 'absent'"),
        ("troops.yaml", "NZL: [0.003", "NZL: [-1", "must be a number from 0 to"),
        ("troops.yaml", "  NZL: ", "  NZK: ", "NZL is missing"),
        ("troops.yaml", "1951, 1953", "1952, 1953", "begin in 1952, the record in 1951"),
        ("troops.yaml", "1960, 1962", "1953, 1962", "1953 must come after 1955, by 5 years at most"),
        ("troops.yaml", "unit: thousand_persons", "unit: million_persons", "must be one of thousand_persons"),
        ("votes.yaml", "  VNM: \"No", "  # \"No", "counts.VNM[1]: there is no count for 1975"),
        ("rules.yaml", "posture: pact", "posture: pakt", "did you mean 'pact'"),
        ("rules.yaml", "      bloc:", "      block:", "unknown measure; did you mean 'bloc'"),
        ("rules.yaml", "id: dormant_treaty", "id: collective_pact", "is the id of another rule"),
        ("rules.yaml", "    when: {}", "    when: {troops: {}}", "has no bound"),
        ("rules.yaml", "at_least: {value: 0.5", "at_leest: {value: 0.5", "did you mean 'at_least'"),
        ("rules.yaml", "unit: share, source: [atop]", "unit: ratio, source: [atop]", "the unit must be share"),
        ("rules.yaml", "end: 2025", "end: 1950", "the record ends in 1950, before it begins in 1951"),
    ],
)  # fmt: skip
def test_error_is_reported_with_its_location(edit_file: EditFile, file: str, old: str, new: str, message: str) -> None:
    problems = [with_slashes(problem) for problem in validate_history_files(edit_file(file, old, new))]
    assert any(message in problem for problem in problems), problems
    assert all(problem.startswith("seeds/history/") for problem in problems)


@pytest.mark.slow
def test_rule_based_only_on_votes_is_rejected(edit_file: EditFile) -> None:
    rule = (
        "  - id: votes_only\n    posture: ally\n    meaning: votes\n"
        "    when: {votes: {below: {value: -1, low: -1, high: -1, unit: index, assumption: true, note: x}}}\n"
    )
    seeds = edit_file("rules.yaml", "  - id: neither\n", f"{rule}  - id: neither\n")
    (problem,) = validate_history_files(seeds)
    assert str(problem).startswith("seeds/history/rules.yaml:")
    assert "uses only votes" in str(problem)


@pytest.mark.slow
def test_missing_or_unknown_country_is_reported(edit_file: EditFile) -> None:
    seeds = edit_file("NZL.yaml", "New Zealand", "New Zealand")
    (seeds / "history" / "NZL.yaml").rename(seeds / "history" / "NZX.yaml")
    messages = sorted(str(problem) for problem in validate_history_files(seeds))
    assert messages[0] == "seeds/history/NZX.yaml: 'NZX' is not a country in the evidence; did you mean 'NZL'?"
    assert "the chronicle NZL.yaml is missing" in " ".join(messages)
    with pytest.raises(InputError, match=r"NZL\.yaml is missing"):
        load_alignment_history(load_evidence(seeds))


@pytest.mark.slow
def test_missing_rules_file_is_reported(edit_file: EditFile) -> None:
    seeds = edit_file("rules.yaml", "begin", "begin")
    (seeds / "history" / "rules.yaml").unlink()
    assert [str(problem) for problem in validate_history_files(seeds)] == [
        "seeds/history/rules.yaml: there is no such file"
    ]


@pytest.mark.slow
def test_built_in_history_is_valid() -> None:
    problems = validate_history_files(Path(__file__).parents[3] / "seeds")
    assert not problems, "\n".join(map(str, problems))
