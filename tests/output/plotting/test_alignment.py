"""The figure of how every country moves over time. `tests/output/test_futures.py` checks the runs that it draws."""

from __future__ import annotations

import numpy as np
import pytest
from legible import RenderedFigure
from study_folders import load_and_analyse_study

import sim
from sim.output.compare.answer.study import StudyAnswer
from sim.output.plotting.options import FigureOptions
from sim.output.plotting.renderer import draw_figure_by_name
from sim.output.plotting.style import use_figure_style

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def study():
    return sim.compare("status_quo", "us_retreat", replicates=20, workers=1)


def draw(results):
    with use_figure_style():
        return draw_figure_by_name("alignment", StudyAnswer(results))["alignment"]


def assert_is_legible(figure) -> None:
    with use_figure_style():
        rendered = RenderedFigure(figure)
    assert rendered.cut_off == rendered.covered == []


def test_years_of_three_wide_panels_stay_apart(study) -> None:
    assert_is_legible(study.figure("alignment", countries=["Japan", "Australia", "Philippines"]))


def test_single_scenario_shows_its_levels(worlds, tmp_path) -> None:
    stored = worlds.write_random_study(tmp_path, ("asian_nato",))
    figure = draw(load_and_analyse_study(stored.path))
    (panel,) = [axes for axes in figure.axes if axes.get_title(loc="left") == "Japan"]
    line = panel.lines[-1]
    expected = stored.table("countries").query("country == 'JPN'").groupby("year")["alignment"].mean()
    np.testing.assert_allclose(line.get_ydata(), expected, atol=1e-6)


def test_each_scenario_has_its_own_line(worlds, tmp_path) -> None:
    names = ("status_quo", *(f"variant_{index}" for index in range(5)))
    results = load_and_analyse_study(worlds.write_random_study(tmp_path, names).path)
    with use_figure_style():
        (figure,) = draw_figure_by_name("alignment", StudyAnswer(results), FigureOptions(("JPN", "IND"))).values()
    assert [len({line.get_color() for line in axes.lines}) for axes in figure.axes] == [6, 6]
    assert_is_legible(figure)


@pytest.mark.sample(2)
@pytest.mark.parametrize(
    ("outcome", "column"),
    [("cooperation", "cooperation"), ("Defense effort", "effort"), ("trust.mean", "trust")],
)
def test_selected_outcome_is_drawn_for_the_selected_countries(study, outcome: str, column: str) -> None:
    figure = study.figure("alignment", countries=["Korea, Rep.", "jpn"], outcome=outcome, headline=False)
    assert [axes.get_title(loc="left") for axes in figure.axes] == ["South Korea", "Japan"]
    rows = study.table("countries").query("country == 'KOR' and scenario == 'us_retreat'")
    np.testing.assert_allclose(figure.axes[0].lines[1].get_ydata(), rows.groupby("year")[column].mean(), atol=1e-6)
    assert_is_legible(figure)
    assert not any("US retreat vs." in text.get_text() for text in figure.texts)


def test_outcome_of_flashpoints_has_their_panels_and_rejects_countries(study) -> None:
    figure = study.figure("alignment", outcome="defenders prevail")
    assert "Taiwan Strait" in [axes.get_title(loc="left") for axes in figure.axes]
    with pytest.raises(sim.InputError, match="not measured by country"):
        study.figure("alignment", outcome="defenders prevail", countries="Japan")


def test_savefig_keeps_text_editable(study, tmp_path) -> None:
    study.figure("alignment", countries="Japan").savefig(tmp_path / "japan.svg")
    assert ">Japan</text>" in (tmp_path / "japan.svg").read_text(encoding="utf-8")
