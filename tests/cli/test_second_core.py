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
