"""Tests of the arguments of `pactsim explain`."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

import sim
from sim.cli import main
from sim.errors import InputError


@pytest.mark.slow
@pytest.mark.sample(3)
@pytest.mark.parametrize(
    ("arguments", "scenario", "country"),
    [
        (("Korea", "--replicates", "2"), "asian_nato", "KOR"),
        (("Japan", "status_quo", "--replicates", "2"), "status_quo", "JPN"),
        (("status_quo", "jpn", "--runs", "2"), "status_quo", "JPN"),
    ],
)
def test_scenario_is_optional_and_may_follow_the_country(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], arguments: tuple[str, ...], scenario: str, country: str
) -> None:
    assert main(["explain", *arguments, "--until", "2027", "--no-figures", "--json", "--results", str(tmp_path)]) == 0
    output = capsys.readouterr()
    answer = json.loads(output.out)
    assert (answer["scenarios"], answer["worlds"]) == ([scenario], 2)
    assert {row["country"] for row in answer["choice_terms"]} == {country}
    assert ("asian_nato is used" in output.err) == (scenario not in arguments)


@pytest.mark.parametrize(
    ("arguments", "hint"),
    [
        ((), "COUNTRY: is required"),
        (("status_quo",), "COUNTRY: is required"),
        (("Jappan",), "'Japan'"),
        (("Jappan", "status_quo"), "'Japan'"),
        (("Japan", "status_qou"), "'status_quo'"),
        (("status_qou", "Japan"), "'status_quo'"),
    ],
)
def test_error_names_the_wrong_argument(
    capsys: pytest.CaptureFixture[str], arguments: tuple[str, ...], hint: str
) -> None:
    assert main(["explain", *arguments]) == 2
    assert hint in capsys.readouterr().err


@pytest.mark.slow
def test_python_accepts_replicates_or_runs_but_not_both() -> None:
    assert sim.explain("status_quo", "Japan", replicates=2, sets={"horizon.end": 2027}).worlds == 2
    with pytest.raises(InputError, match="only one"):
        sim.explain("status_quo", "Japan", replicates=2, runs=3)
