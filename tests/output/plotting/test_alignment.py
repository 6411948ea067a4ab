"""The figure of how every country moves over time."""

from __future__ import annotations

from dataclasses import replace

import numpy as np
import pytest
from legible import RenderedFigure

import sim
from sim.output.plotting.options import FigureOptions
from sim.output.plotting.renderer import draw_figure_by_name
from sim.output.plotting.style import use_figure_style
from sim.pipeline.figure_selection import add_missing_figure_tables
from sim.studies.analysis.loader import load_and_analyse_study


@pytest.fixture(scope="module")
def study():
    return sim.compare("status_quo", "us_retreat", replicates=20, workers=1)


def draw(results):
    with use_figure_style():
        return draw_figure_by_name("alignment", results)["alignment"]


def read_title(figure) -> str:
    return figure.texts[0].get_text().replace("\n", " ")


def assert_is_legible(figure) -> None:
    with use_figure_style():
        rendered = RenderedFigure(figure)
    assert rendered.cut_off == rendered.covered == []


def test_lines_and_bands_are_paired_differences_on_one_scale(study) -> None:
    rows = study.table("countries").query("country == 'JPN'")
    wide = rows.pivot(index=["year", "replicate"], columns="scenario", values="alignment")
    paired = (wide["us_retreat"] - wide["status_quo"]).groupby("year")
    figure = draw(study.material)
    panels = {axes.get_title(loc="left"): axes for axes in figure.axes}
    assert len(panels) == 12
    assert len({axes.get_ylim() for axes in panels.values()}) == 1
    (line,) = panels["Japan"].lines
    np.testing.assert_allclose(line.get_ydata(), paired.mean(), atol=1e-6)
    band = panels["Japan"].collections[-1].get_paths()[0].vertices
    t_quantile = 1.7291  # 95%, with 19 degrees of freedom
    assert np.ptp(band[band[:, 0] == 2045, 1]) == pytest.approx(2 * t_quantile * paired.sem()[2045], rel=1e-3)
    assert_is_legible(figure)


def test_title_names_the_cause_and_no_country(study) -> None:
    assert read_title(draw(study.material)) == "US retreat: change in each country's alignment, year by year"


def test_study_saved_without_differences_gives_the_same_lines(study) -> None:
    paths = study.table("paths").drop(columns=["difference", "ci_low", "ci_high"])
    older = add_missing_figure_tables(
        study.store, replace(study.material, tables={**study.material.tables, "paths": paths})
    )
    np.testing.assert_allclose(
        draw(older).axes[0].lines[0].get_ydata(), draw(study.material).axes[0].lines[0].get_ydata(), atol=1e-6
    )


def test_single_scenario_shows_posture_shares(worlds, tmp_path) -> None:
    stored = worlds.write_random_study(tmp_path, ("asian_nato",))
    results = load_and_analyse_study(stored.path)
    figure = draw(results)
    assert read_title(figure).endswith(": each country's posture, year by year")
    (panel,) = [axes for axes in figure.axes if axes.get_title(loc="left") == "Japan"]
    final = stored.table("countries").query(f"country == 'JPN' and year == {results.last_year}")
    areas = [area.get_paths()[0].vertices for area in panel.collections[1 : 1 + len(results.postures)]]
    heights = [np.ptp(area[area[:, 0] == results.last_year, 1]) for area in areas]
    assert heights == pytest.approx([100 * (final["posture"] == posture).mean() for posture in results.postures])


def test_each_further_scenario_has_its_own_line(worlds, tmp_path) -> None:
    names = ("status_quo", *(f"variant_{index}" for index in range(5)))
    results = load_and_analyse_study(worlds.write_random_study(tmp_path, names).path)
    with use_figure_style():
        (figure,) = draw_figure_by_name("alignment", results, FigureOptions(("JPN", "IND"))).values()
    assert [len({line.get_color() for line in axes.lines}) for axes in figure.axes] == [5, 5]
    assert_is_legible(figure)


@pytest.mark.sample(3)
@pytest.mark.parametrize(
    ("outcome", "column"), [("cooperation", "cooperation"), ("Defense effort", "effort"), ("trust.mean", "trust")]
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
