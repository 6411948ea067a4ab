"""Scenarios with the same title or label are told apart by their names."""

from __future__ import annotations

from pathlib import Path

import pytest
from cli_results import RunCli

QUICK = ("--runs", "3", "--until", "2028", "--no-figures", "--workers", "1")


def write_twins(heading: str) -> None:
    for name, rate in (("low", 5), ("high", 25)):
        text = f"extends: status_quo\n{heading}\npolicies: [{{type: tariff, rate: {rate}}}]\n"
        Path(f"{name}.yaml").write_text(text.replace("NAME", name), encoding="utf-8")


@pytest.mark.slow
@pytest.mark.sample(3)
@pytest.mark.parametrize(
    "heading",
    [
        "title: Tariff",
        "title: A title that is much too long for any table and ends in NAME",
        "title: NAME tariffs under a title that is too long for any table\nlabel: Tariff",
    ],
)
def test_the_screen_names_both_files(run_cli: RunCli, heading: str) -> None:
    write_twins(heading)
    titles, _, _ = run_cli("compare", "low.yaml", "high.yaml", *QUICK).out.partition(":")
    assert "low" in titles
    assert "high" in titles


@pytest.mark.slow
@pytest.mark.release
def test_summaries_briefs_and_sweeps_name_both_files(run_cli: RunCli) -> None:
    write_twins("title: Tariff")
    run_cli("compare", "status_quo", "low.yaml", "high.yaml", *QUICK)
    (summary,) = Path("results").glob("compare-*/summary.md")
    assert run_cli("brief", "latest", "-o", "brief.html").code == 0
    sweep = run_cli("sweep", "low.yaml", "high.yaml", "--vary", "Japan.trust_in_us=0.2,0.4", *QUICK).out
    assert "Sweep of Tariff (low) and Tariff (high)" in sweep
    assert "Tariff (low) or Tariff (high)" in Path("brief.html").read_text(encoding="utf-8")
    assert "Tariff (high)" in summary.read_text(encoding="utf-8")
