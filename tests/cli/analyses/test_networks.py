"""Tests of `pactsim landscape`, `balance` and `stability`."""

from __future__ import annotations

import json
from itertools import combinations
from pathlib import Path

import pandas as pd
import pytest
from cli_results import RunCli

ACTORS = "actor,strength\nA,1\nB,2\nC,3\n"
PROPENSITIES = ",A,B,C\nA,,4,2\nB,,,1\nC,,,\n"
FILES = {"actors": ACTORS, "propensities": PROPENSITIES}


@pytest.fixture(autouse=True)
def _files(tmp_path: Path) -> None:
    for name, text in FILES.items():
        (tmp_path / f"{name}.csv").write_text(text, encoding="utf-8")


@pytest.mark.slow
def test_a_landscape_from_files(run_cli: RunCli, tmp_path: Path) -> None:
    words = ("landscape", "actors.csv", "propensities.csv", "--neutral", "3")
    result = run_cli(*words, COLUMNS="80")
    assert (result.code, result.err) == (0, "")
    assert max(map(len, result.out.splitlines())) <= 80
    assert "\N{MINUS SIGN}30" in result.out
    (folder,) = (tmp_path / "results").iterdir()
    frame = pd.read_parquet(folder / "tables" / "landscape.parquet")
    assert frame["camps"].tolist() == ["111", "121", "112", "122"]
    assert frame["energy"].tolist() == [0.0, -20.0, -30.0, -2.0]
    assert frame["frustration.C"].tolist() == [0.0, -12.0, -15.0, -3.0]
    assert (folder / "figures" / "landscape.png").is_file()
    refused = run_cli("run", "--from", str(folder))
    assert refused.code == 2
    assert "pactsim landscape actors.csv" in refused.err


def test_landscape_with_a_fixed_country(run_cli: RunCli) -> None:
    words = ("landscape", "actors.csv", "propensities.csv", "--neutral", "3", "--json", "--no-figures")
    free, held = (json.loads(run_cli(*words, *more).out) for more in ((), ("--hold", "C")))
    assert free["minima"][0]["frustrations"] == {"A": -3, "B": -12, "C": -15}
    assert (free["minima"][0]["camp_2"], held["minima"][0]["camp_1"]) == ("C", "C")
    assert Path(held["path"]).name != Path(free["path"]).name


@pytest.mark.slow
def test_higher_threshold_gives_fewer_friends_and_rivals(run_cli: RunCli) -> None:
    words = ("balance", "--scenario", "status_quo", "--year", "2026", "--json", "--no-figures")
    usual, strict = (json.loads(run_cli(*words, *more).out) for more in ((), ("--least", "1")))
    assert usual["frustration_index"] == len(usual["against"])
    assert ["JPN", "KOR", -1] in usual["against"]
    assert strict["negative"] < usual["negative"]


def test_stability_with_trade(run_cli: RunCli, tmp_path: Path) -> None:
    (tmp_path / "rich.csv").write_text("actor,strength,spoils\nA,1,2\nB,1,2\nC,1,2\n", encoding="utf-8")
    (tmp_path / "worths.csv").write_text("a,b,worth\nA,B,3\nB,C,3\nA,C,3\n", encoding="utf-8")
    (tmp_path / "all.csv").write_text("a,b\nA,B\nB,C\nA,C\n", encoding="utf-8")
    answer = json.loads(
        run_cli("stability", "rich.csv", "all.csv", "--trade", "worths.csv", "--json", "--no-figures").out
    )
    assert answer["stable"]
    answer = json.loads(run_cli("stability", "rich.csv", "all.csv", "--json", "--no-figures").out)
    assert not answer["stable"]


@pytest.mark.slow
def test_a_stronger_defence_leaves_fewer_vulnerable(run_cli: RunCli) -> None:
    words = ("stability", "--scenario", "status_quo", "--year", "2026", "--json", "--no-figures")
    weak, strong = (json.loads(run_cli(*words, *more).out)["vulnerable"] for more in ((), ("--gamma", "3")))
    assert "USA" not in weak
    assert len(strong) < len(weak)


@pytest.mark.parametrize(
    ("line", "names"),
    [
        ("landscape actors.csv propensities.csv --year 2030", ["--year:"]),
        ("balance --scenario status_qo", ["status_qo:", "'status_quo'"]),
        ("balance --scenario status_quo --year 2090", ["--year:", "2026-2045"]),
        ("stability --scenario status_quo --trade worths.csv", ["--trade:"]),
    ],
)
def test_errors_include_their_location(run_cli: RunCli, tmp_path: Path, line: str, names: list[str]) -> None:
    result = run_cli(*line.split())
    assert (result.code, result.out) == (2, "")
    assert all(name in result.err for name in names)
    assert not (tmp_path / "results").exists()


@pytest.mark.slow
def test_networks_beyond_the_limits_are_refused_at_once(run_cli: RunCli, tmp_path: Path) -> None:
    names = [f"Land {k}" for k in range(210)]
    (tmp_path / "many.csv").write_text(
        "\n".join(["actor,strength", *(f"{name},1" for name in names)]), encoding="utf-8"
    )
    pairs = [f"{a},{b},1" for a, b in combinations(names, 2)]
    (tmp_path / "all.csv").write_text("\n".join(["a,b,sign", *pairs]), encoding="utf-8")
    for words, limit in (
        (("balance", "all.csv"), "1,500,000"),
        (("stability", "many.csv", "all.csv"), "20,000"),
        (("landscape", "many.csv", "all.csv", "--columns", "propensity=sign", "--samples", "200000"), "119,047"),
    ):
        result = run_cli(*words)
        assert (result.code, result.out) == (2, "")
        assert limit in result.err
    assert not (tmp_path / "results").exists()


def test_input_notes_are_printed_before_the_answer(run_cli: RunCli, tmp_path: Path) -> None:
    files = {
        "nmc.csv": "stateabb,ccode,year,cinc\nUSA,2,2017,0.14\nCHN,710,2017,0.23\nAUL,900,2017,0.01\n",
        "alliances.csv": "ccode1,ccode2,dyad_st_year,dyad_end_year,defense\n2,900,1951,,1\n710,731,1961,,1\n",
    }
    for name, text in files.items():
        (tmp_path / name).write_text(text, encoding="utf-8")
    words = ("stability", *files, "--year", "2017", "--no-figures")
    result = run_cli(*words)
    assert result.code == 0
    assert result.out.index("Correlates of War") < result.out.index("North Korea") < result.out.index("The network is")
    read = json.loads(run_cli(*words, "--json").out)["read"]
    assert any("Correlates of War numeric codes" in line for line in read)
