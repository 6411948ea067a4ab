"""Exported sheets keep the headings and row labels of 0.12.0, whatever the screens say.

headings-14e033f.json holds what `export_texts` returned in that release, by command.
"""

from __future__ import annotations

import csv
import json
import re
from collections.abc import Callable
from pathlib import Path

import pytest

from sim.common.schema.outcomes.labels import SUMMARY_LABELS
from sim.common.utils.formatting import COEFFICIENT_LABELS
from sim.policy.builtin import Commitment

pytestmark = pytest.mark.slow

RELEASED = json.loads(Path(__file__).with_name("headings-14e033f.json").read_text(encoding="utf-8"))
RESULT_COLUMNS = ("Posture", "Largest cost", "Rank", "number of parameters")


def export_sheets(pactsim: Callable[..., str], command: str) -> dict[str, list[dict[str, str]]]:
    pactsim(*command.split(), "--runs=2", "--until=2028", "--no-figures", "--workers=1")
    pactsim("export", "--table", "main", "-o", "tables")
    return {
        file.stem.rpartition("-")[2]: list(csv.DictReader(file.read_text(encoding="utf-8-sig").splitlines()))
        for file in sorted(Path("tables").glob("main-*.csv"))
    }


def export_texts(pactsim: Callable[..., str], command: str) -> dict[str, list[str]]:
    texts = {}
    for name, rows in export_sheets(pactsim, command).items():
        cells = {cell for row in rows for column, cell in row.items() if not column.endswith(RESULT_COLUMNS)}
        texts[name] = sorted(text for text in {*rows[0], *cells} if not re.fullmatch(r"[-+\d.e]*", text))
    del texts["about"]
    return texts


@pytest.mark.parametrize("command", RELEASED)
def test_rewording_a_screen_changes_no_sheet(
    pactsim: Callable[..., str], monkeypatch: pytest.MonkeyPatch, command: str
) -> None:
    monkeypatch.setitem(SUMMARY_LABELS, "crises.sum", "Reworded by {year}")
    monkeypatch.setitem(COEFFICIENT_LABELS, "law.heed", "Reworded")
    monkeypatch.setitem(Commitment.numbers, "change", "reworded")

    assert export_texts(pactsim, command) == RELEASED[command]


def test_a_trade_war_exports_the_gdp_of_the_powers(pactsim: Callable[..., str]) -> None:
    region = export_sheets(pactsim, "compare status_quo --set China.tariff=100")["region"]

    (china,) = (row for row in region if row["Outcome"] == "GDP of China, baseline = 100")
    assert 90 < float(china["After"]) < float(china["Before"]) == 100
