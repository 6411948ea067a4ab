"""The manual lists every outcome."""

from __future__ import annotations

from outcome_list import DOCUMENT, regenerate_table


def test_table_is_current():
    page = DOCUMENT.read_text(encoding="utf-8")
    assert "| `trade_loss` | `.mean`, (`.end`) | Peacetime trade loss | % of GDP a year |" in page
    assert regenerate_table(page) == page, "run python tests/project/outcome_list.py"
