"""On two cores, the process that reruns a pact goes on to draw figures."""

from __future__ import annotations

from pathlib import Path

import pytest

from sim.studies.simulation import background


@pytest.mark.end_to_end
def test_figures_are_those_of_a_single_process(inside, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(background, "MIN_BACKGROUND_RUNS", 1)
    monkeypatch.setattr(background, "has_spare_core", lambda: True)
    monkeypatch.setattr("sim.pipeline.simulate.count_usable_cores", lambda: 2)
    figures = []
    for name, options in (("shared", ()), ("alone", ("--workers", "1"))):
        arguments = ("--runs", "12", "--until", "2029", "--results", name, *options)
        assert inside("compare", "status_quo", "asian_nato", *arguments).code == 0
        figures.append({file.name: file.read_bytes() for file in Path(name).glob("*/figures/*")})
    assert "overview.png" in figures[0]
    assert figures[0] == figures[1]


@pytest.mark.end_to_end
def test_figures_of_a_new_study_are_those_that_plot_draws(pactsim, tmp_path: Path) -> None:
    assert pactsim("compare", "status_quo", "asian_nato", "--results", str(tmp_path)).code == 0
    assert pactsim("plot", "--results", str(tmp_path), "--format", "svg", "-o", str(tmp_path / "again")).code == 0
    first = {file.name: file.read_text(encoding="utf-8") for file in tmp_path.glob("compare-*/figures/*.svg")}
    assert "the pact is imposed" in first["overview.svg"]  # from a table that is computed after the others
    assert [name for name, text in first.items() if text != (tmp_path / "again" / name).read_text("utf-8")] == []
