"""The figures of a sweep draw the country that it is about, and say if they show the region."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import numpy as np
import pytest
from legible import RenderedFigure
from matplotlib.axes import Axes
from matplotlib.figure import Figure

import sim
from sim.cli.app import run_cli_app
from sim.output.compare.answer.study import StudyAnswer
from sim.output.plotting.renderer import draw_figure_by_name
from sim.output.plotting.style import use_figure_style

pytestmark = pytest.mark.slow

SIZE = {"replicates": 20, "until": 2029, "workers": 1}
SAMPLED = """
base: {extends: status_quo, horizon: 2030}
levers:
  Vietnam.trust_in_us: {low: 0.1, high: 0.9}
  Japan.trust_in_us: {low: 0.1, high: 0.9}
  India.defence_effort: {low: 1, high: 4}
design: {type: latin_hypercube, points: 60}
replicates: 10
at: [2028]
"""


def read_panels(figure: Figure) -> dict[str, Axes]:
    return {axes.get_title(loc="left").replace("\n", " "): axes for axes in figure.axes}


def read_text(figure: Figure) -> str:
    texts = figure.findobj(lambda artist: hasattr(artist, "get_text"))
    return " ".join(" ".join(text.get_text() for text in texts).split())


def analyse_sample(folder: Path, outcome: str) -> sim.Study:
    file = folder / "sampled.yaml"
    file.write_text(f"{SAMPLED}outcomes: [{outcome}]\n", encoding="utf-8")
    sweep = sim.sweep(file, workers=1, results=folder)
    assert run_cli_app(["sensitivity", str(sweep.path), "--no-figures"]) == 0
    return sim.open_study(sweep.path)


@pytest.fixture(scope="module")
def japan() -> Figure:
    return sim.sweep("asian_nato", vary={"Japan.trust_in_us": [0.1, 0.5, 0.9]}, **SIZE).figure("response")


def test_alignment_is_large_and_postures_are_left_to_the_screen(japan: Figure) -> None:
    (title, large), *others = read_panels(japan).items()
    assert (title, large.get_xlabel()) == ("Japan's alignment in 2029", "Japan, trust in the US")
    assert others
    assert all(large.bbox.width > 3 * axes.bbox.width and large.bbox.height > axes.bbox.height for _, axes in others)
    assert not [title for title, _ in others if "trust" in title or "ally" in title]
    with use_figure_style():
        rendered = RenderedFigure(japan)
    assert rendered.cut_off == rendered.covered == []


def test_shares_of_runs_have_one_scale(japan: Figure) -> None:
    panels = read_panels(japan)
    assert panels["Pact forms by 2029, %"].get_ylim() == panels["Willing to sign in 2027, % of runs"].get_ylim()


def test_tariff_draws_a_loss_upwards() -> None:
    figure = sim.sweep("status_quo", vary={"Vietnam.tariff": [0, 50]}, **SIZE).figure("response")
    without_tariff, with_tariff = read_panels(figure)["Lost to trade and war, % of a year"].lines[0].get_ydata()
    assert without_tariff < 0 < with_tariff


def test_sensitivity_figures_draw_the_named_country(tmp_path: Path) -> None:
    study = analyse_sample(tmp_path, "alignment.end of Vietnam")
    for name in ("tornado", "indices", "indices_by_year"):
        text = read_text(study.figure(name))
        assert "(Vietnam)" in text
        assert "region" not in text

    means = study.table("worlds").groupby("point")["alignment.end.VNM"].mean()
    trust = study.table("points").set_index("point")["countries.VNM.hub_trust"]
    thirds = np.split(means[trust.sort_values().index].to_numpy(), 3)
    tornado = read_text(study.figure("tornado")).replace("\N{MINUS SIGN}", "-")
    assert f"{thirds[0].mean():.3f}" in tornado
    assert f"{thirds[-1].mean():.3f}" in tornado

    # Without a clear effect, the country is still drawn.
    results = study.material
    tables = {**results.tables, "effects": results.frame("effects").assign(clear=False)}
    (figure,) = draw_figure_by_name("tornado", StudyAnswer(replace(results, tables=tables))).values()
    assert "(Vietnam)" in read_text(figure)


@pytest.mark.release
def test_mean_of_the_region_says_so(tmp_path: Path) -> None:
    study = analyse_sample(tmp_path, "alignment.end")
    for name in ("response", "effects", "tornado", "indices", "indices_by_year"):
        assert "(region's mean)" in read_text(study.figure(name)), name
