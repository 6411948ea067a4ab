"""`results --outcome` and `--country` read the studies of earlier releases."""

from __future__ import annotations

import json
from collections.abc import Callable
from pathlib import Path

import pandas as pd
import pytest


@pytest.mark.slow
def test_stored_comparison_gives_its_stored_numbers(pactsim: Callable[..., str], of_format: Path) -> None:
    folder = min(of_format.glob("compare-*"))
    (file,) = folder.glob("tables/comparison.*")
    table = pd.read_csv(file) if file.suffix == ".csv" else pd.read_parquet(file)
    stored = table.query("outcome == 'trust.mean' and scope == 'JPN'")

    assert "Mean of 2026-" in pactsim("results", str(folder), "--country", "Japan")
    records = json.loads(pactsim("results", str(folder), "--outcome", "trust.Japan", "--json"))["selected"]
    assert [record["difference"] for record in records] == stored["difference"].to_list() != []
