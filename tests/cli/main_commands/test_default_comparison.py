"""The main comparison as a user types it: default runs, workers and figures, in a process that has two cores."""

from __future__ import annotations

from pathlib import Path

import pytest

import sim


@pytest.mark.end_to_end
@pytest.mark.usefixtures("two_cores")
def test_default_comparison_on_two_cores(run_cli_subprocess, run_cli, tmp_path: Path) -> None:
    result = run_cli_subprocess("compare", "status_quo", "asian_nato")
    assert result.code == 0, result.err
    assert result.out.startswith("Asian NATO vs. Status quo: 12 countries, 2026-2045, 1,000 paired runs")

    (folder,) = tmp_path.glob("results/compare-*")
    manifest = sim.open_study(folder).manifest
    assert (manifest.workers, manifest.replicates, manifest.failures, manifest.missing_tables) == (2, 1000, 0, ())

    first = {file.name: file.read_text(encoding="utf-8") for file in folder.glob("figures/*.svg")}
    assert "If all join" in first["overview.svg"]
    assert run_cli("plot", "--format", "svg", "-o", "again").code == 0
    assert [name for name, text in first.items() if text != (tmp_path / "again" / name).read_text("utf-8")] == []
