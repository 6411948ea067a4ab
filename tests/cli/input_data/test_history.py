"""Tests of `pactsim history`."""

from __future__ import annotations

import csv
from pathlib import Path

import pytest
from cli_results import RunCli


@pytest.mark.parametrize(
    ("words", "shown"),
    [
        ((), ("New Zealand 1951-1986 US ally", "changes of posture in 1,251 country-years")),
        (("thailand",), ("THA, Thailand", "1954-2013 US ally: treaty with the US", "1954-1977 Southeast Asia Treaty")),
        (("--year", "1960"), ("Bound to the US by a defence treaty: AUS, JPN, KOR, NZL, PHL, THA, TWN.",)),
        (
            ("NZL", "--year", "1987"),
            ("1987: US partner", "at least 0.3", "since 1946: Five Eyes [ukusa-1956;"),
        ),
    ],
)
def test_history_fits_80_columns(run_cli: RunCli, words: tuple[str, ...], shown: tuple[str, ...]) -> None:
    result = run_cli("history", *words)
    assert (result.code, result.err) == (0, "")
    assert max(map(len, result.out.splitlines())) <= 80
    text = " ".join(result.out.split())
    for part in shown:
        assert part in text


@pytest.mark.slow
def test_results_option_saves_a_figure_and_a_table(run_cli: RunCli, tmp_path: Path) -> None:
    result = run_cli("history", "--results", "mine")
    assert (result.code, result.err) == (0, "")
    (folder,) = (tmp_path / "mine").iterdir()
    files = ("history.png", "history.svg", "history.csv")
    assert {path.name for path in folder.iterdir()} == {*files, "PACTSIM_NOTICE.txt"}
    assert result.out.splitlines()[-3:] == [f"mine/{folder.name}/{name}" for name in files]
    with (folder / "history.csv").open(encoding="utf-8", newline="") as stream:
        rows = list(csv.DictReader(stream))
    assert len(rows) == 1269
    assert {row["posture"] for row in rows if row["country"] == "PHL"} == {"ally"}
    before = (folder / "history.png").read_bytes()
    assert run_cli("history", "--results", "mine", "--json").code == 0
    assert (folder / "history.png").read_bytes() == before
    assert run_cli("history", "NZL", "--results", "mine").code == 0
    assert (folder / "history-NZL.svg").is_file()


@pytest.mark.parametrize(
    ("words", "named"),
    [
        (("PNG", "--year", "1960"), "the record of PNG is from 1975 to 2025"),
        (("--year", "1960", "--results", "x"), "--results: "),
    ],
)
def test_invalid_request_gives_a_one_line_error(run_cli: RunCli, words: tuple[str, ...], named: str) -> None:
    result = run_cli("history", *words)
    assert (result.code, result.out) == (2, "")
    (line,) = result.err.splitlines()
    assert named in line
