"""The main tables name the powers' GDP as they did in 0.11.0, because scripts select columns and rows by that."""

from __future__ import annotations

import csv
from collections.abc import Callable
from pathlib import Path

SIZE = ("--runs=2", "--until=2028", "--no-figures", "--workers=1")


def read_sheet(name: str) -> list[list[str]]:
    (file,) = Path("tables").glob(f"main-*-{name}.csv")
    return list(csv.reader(file.read_text(encoding="utf-8-sig").splitlines()))


def test_sweep_keeps_its_column_and_its_rows(pactsim: Callable[..., str]) -> None:
    pactsim("sweep", "status_quo", "--vary", "China.growth_per_worker=2,4", "--outcome", "gdp.China", *SIZE)
    pactsim("export", "--table", "main", "-o", "tables")

    label = "GDP of China, end, billion US dollars, in 2028"
    assert label in read_sheet("means")[0]
    assert label in [row[1] for row in read_sheet("baseline")]


def test_ranking_keeps_its_columns_and_its_selected_rows(pactsim: Callable[..., str]) -> None:
    pactsim("compare", "status_quo", "hub_exit", "dialogue_only", "--rank", "gdp.mean.US", "--country", "US", *SIZE)
    pactsim("export", "--table", "main", "-o", "tables")

    headings = read_sheet("effects")[0]
    assert "GDP of the US, billion US dollars, mean to 2028" in headings
    assert len(set(headings)) == len(headings)
    assert "GDP of the US in 2028, billion US dollars" in [row[0] for row in read_sheet("selected")]
