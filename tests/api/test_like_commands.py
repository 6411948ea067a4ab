"""A study's methods give what the commands give."""

from __future__ import annotations

import pytest
from matplotlib.text import Text

import sim

pytestmark = pytest.mark.slow


def test_plot_draws_the_outcome_that_is_named(caplog: pytest.LogCaptureFixture) -> None:
    study = sim.compare("status_quo", "us_retreat", runs=4, until=2029, workers=1)
    figure = study.plot(outcome="nuclear", countries="Korea")
    assert "nuclear" in " ".join(text.get_text() for text in figure.findobj(Text)).lower()
    assert "has no effect" not in caplog.text


def test_sweep_has_levels_at_each_point() -> None:
    options = {"sets": {"pact.invited": ["AUS", "JPN", "KOR"]}, "outcome": ["member.Korea", "member.India"]}
    sweep = sim.sweep("asian_nato", vary={"pact.in_force": [False, True]}, runs=4, until=2029, **options)
    frame = sweep.levels("member", of="Korea")
    assert frame.index.to_list() == ["asian_nato", "asian_nato"]
    assert frame["pact.in_force"].to_list() == ["false", "true"]
    assert frame["mean"].iloc[0] < frame["mean"].iloc[1] == 1
    assert sweep.levels("member", of=["Korea", "India"]).query("of == 'IND'")["mean"].to_list() == [0, 0]
