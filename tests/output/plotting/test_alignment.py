"""The figure of every country's alignment over time."""

from __future__ import annotations

import numpy as np
import pytest
from legible import RenderedFigure

import sim
from sim.common.utils.formatting import format_fixed_decimals
from sim.output.plotting.renderer import draw_figure_by_name
from sim.output.plotting.style import use_figure_style


@pytest.fixture(scope="module")
def study():
    return sim.compare("status_quo", "us_retreat", replicates=20, workers=1)


def draw(results):
    with use_figure_style():
        return draw_figure_by_name("alignment", results)["alignment"]


def test_lines_are_the_mean_alignment_of_the_countries_table(study) -> None:
    means = study.table("countries").groupby(["country", "scenario", "year"], observed=True)["alignment"].mean()
    panels = {axes.get_title(loc="left"): axes for axes in draw(study.material).axes}
    assert len(panels) == 12
    for line, scenario in zip(panels["Japan"].lines, ("status_quo", "us_retreat"), strict=True):
        np.testing.assert_allclose(line.get_ydata(), means["JPN", scenario], atol=1e-6)


def test_subtitle_names_the_largest_shift_and_all_text_is_legible(study) -> None:
    final = study.table("countries").query("year == 2045")
    means = final.pivot_table(index="country", columns="scenario", values="alignment", observed=True)
    code = (means["us_retreat"] - means["status_quo"]).abs().idxmax()
    after, before = (format_fixed_decimals(means.loc[code, name]) for name in ("us_retreat", "status_quo"))

    figure = draw(study.material)
    title, subtitle = (text.get_text().replace("\n", " ") for text in figure.texts[:2])
    assert title == "Alignment in 12 countries, 2026\N{EN DASH}2045: US retreat vs. Status quo"
    assert f"{study.material.manifest.country(code)}, {after} instead of {before}" in subtitle
    with use_figure_style():
        rendered = RenderedFigure(figure)
    assert rendered.cut_off == rendered.covered == []


@pytest.mark.parametrize(
    ("outcome", "column"), [("cooperation", "cooperation"), ("Defense effort", "effort"), ("trust.mean", "trust")]
)
def test_selected_outcome_is_drawn_for_the_selected_countries(study, outcome: str, column: str) -> None:
    figure = study.figure("alignment", countries=["Korea, Rep.", "jpn"], outcome=outcome, headline=False)
    assert [axes.get_title(loc="left") for axes in figure.axes] == ["South Korea", "Japan"]
    rows = study.table("countries").query("country == 'KOR' and scenario == 'us_retreat'")
    np.testing.assert_allclose(figure.axes[0].lines[1].get_ydata(), rows.groupby("year")[column].mean(), atol=1e-6)
    with use_figure_style():
        rendered = RenderedFigure(figure)
    assert rendered.cut_off == rendered.covered == []
    assert not any("US retreat vs." in text for text, _ in rendered.boxes)


def test_outcome_of_flashpoints_has_their_panels_and_rejects_countries(study) -> None:
    figure = study.figure("alignment", outcome="defenders prevail")
    assert "Taiwan Strait" in [axes.get_title(loc="left") for axes in figure.axes]
    with pytest.raises(sim.InputError, match="not measured by country"):
        study.figure("alignment", outcome="defenders prevail", countries="Japan")


def test_savefig_keeps_text_editable(study, tmp_path) -> None:
    study.figure("alignment", countries="Japan").savefig(tmp_path / "japan.svg")
    assert ">Japan</text>" in (tmp_path / "japan.svg").read_text(encoding="utf-8")
