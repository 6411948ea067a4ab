"""The figure `paths` draws the means of the runs, and colours only clear effects."""

from __future__ import annotations

from dataclasses import replace

import pytest
from legible import RenderedFigure
from matplotlib.colors import to_hex

import sim
from sim.output.compare.answer.study import StudyAnswer
from sim.output.plotting.charts import spread_labels
from sim.output.plotting.renderer import draw_figure_by_name
from sim.output.plotting.style import use_figure_style

SIZE = {"replicates": 30, "until": 2030, "workers": 1}


@pytest.fixture(scope="module")
def pact() -> sim.Comparison:
    return sim.compare("status_quo", "asian_nato", quick=True, **SIZE)


def read_lines(axes) -> dict:
    return {line.get_label(): line for line in axes.lines if not line.get_label().startswith("_")}


def list_texts(axes) -> list[str]:
    return [text.get_text().replace("\n", " ") for text in axes.texts]


@pytest.mark.slow
def test_offered_pact_has_three_panels_with_the_means_of_the_runs(pact) -> None:
    imposed = sim.run("asian_nato", sets=["pact.in_force=true"], **SIZE)
    panels = pact.figure("paths").axes
    assert [axes.get_title(loc="left") for axes in panels] == ["Status quo", "Asian NATO", "If all join"]
    assert len({axes.get_ylim() for axes in panels}) == 1
    tables = [pact.table("countries").query(f"scenario == '{name}'") for name in pact.scenarios]
    for axes, table in zip(panels, [*tables, imposed.table("countries")], strict=True):
        means = table.query("country == 'AUS'").groupby("year")["alignment"].mean()
        assert len(read_lines(axes)) == 12
        assert read_lines(axes)["Australia"].get_ydata() == pytest.approx(means.to_numpy(), abs=1e-5)

    formed = pact.table("theatre").query("scenario == 'asian_nato'").groupby("replicate")["pact_in_force"].any()
    assert list_texts(panels[1])[0].endswith(f"forms by 2030 in {formed.mean():.0%} of runs.")
    assert ["2027: policy starts" in list_texts(axes) for axes in panels] == [False, True, True]


@pytest.mark.slow
def test_unclear_and_tiny_effects_have_no_colour_and_no_number(pact) -> None:
    table = pact.table("comparison").assign(difference=0.0, ci_low=0.0, ci_high=0.0)
    for code, move, error in (("JPN", 0.3, 0.4), ("IND", 0.01, 0.001), ("AUS", -0.07, 0.01), ("VNM", 0.05, 0.01)):
        rows = (table["outcome"] == "alignment.end") & (table["scope"] == code)
        table.loc[rows, ["difference", "ci_low", "ci_high"]] = (move, move - error, move + error)
    results = replace(pact.material, tables={**pact.material.tables, "comparison": table})
    axes = draw_figure_by_name("paths", StudyAnswer(results))["paths"].axes[1]
    colours = {name: to_hex(line.get_color()) for name, line in read_lines(axes).items()}
    assert (colours.pop("Australia"), colours.pop("Vietnam")) == ("#d55e00", "#0072b2")
    assert len(set(colours.values())) == 1

    # An effect stands in its country's row, in a column of its own below a heading.
    texts = {text.get_text(): text for text in axes.texts}
    heading, *effects = (texts[text] for text in ("Effect", "\N{MINUS SIGN}0.07", "+0.05"))
    assert [effect.xy for effect in effects] == [texts["Australia"].xy, texts["Vietnam"].xy]
    assert all(effect.xyann == heading.xyann and effect.xy[1] < heading.xy[1] for effect in effects)
    assert not {"+0.30", "+0.01"} & texts.keys()
    assert "Effect" not in list_texts(axes.figure.axes[0])


@pytest.mark.slow
def test_title_gives_the_chance_of_an_offered_pact(pact) -> None:
    formed = pact.table("theatre").query("scenario == 'asian_nato'").groupby("replicate")["pact_in_force"].any()
    assert f" {formed.mean():.0%} of runs" in pact.figure("paths").texts[0].get_text()


@pytest.mark.slow
def test_run_colours_the_countries_that_move_over_time() -> None:
    study = sim.run("status_quo", sets=["Korea.tariff=50", "Korea.trust_in_us=0.3"], **SIZE)
    means = study.table("countries").groupby(["year", "country"])["alignment"].mean()
    changes = means[2030] - means[2026]
    assert changes["KOR"] < -0.1 < -0.03 < changes["JPN"] < 0.03
    (axes,) = study.figure("paths").axes
    colours = {name: to_hex(line.get_color()) for name, line in read_lines(axes).items()}
    assert (colours["South Korea"], colours["Japan"]) == ("#d55e00", "#959aa1")
    assert f"\N{MINUS SIGN}{-changes['KOR']:.2f}" in list_texts(axes)


@pytest.mark.slow
def test_subtitle_opens_with_what_was_simulated(pact) -> None:
    assert pact.figure("paths").texts[1].get_text().startswith("In 2027 the United States offers Australia, Japan")


@pytest.mark.slow
@pytest.mark.parametrize("others", [[], ["us_retreat"]])
def test_subtitle_states_each_policy_and_value_once(others: list[str]) -> None:
    policies = [{"type": "burden_demand", "start": 2027, "target": 4.5}]
    mine = {"name": "mine", "extends": "status_quo", "policies": policies, "countries": {"JPN": {"trust_in_us": 0.21}}}
    study = sim.compare("status_quo", *others, mine, replicates=4, until=2029, workers=1, quick=True)
    with use_figure_style():
        figure = study.figure("paths")
        rendered = RenderedFigure(figure)
    assert rendered.cut_off == rendered.covered == []
    subtitle = figure.texts[1].get_text()
    assert [subtitle.count(text) for text in ("4.5%", "0.21", "US retreat: ")] == [1, 1, len(others)]


@pytest.mark.slow
def test_victim_of_an_attack_is_marked_if_it_is_selected() -> None:
    study = sim.run("taiwan_attacked", **SIZE)
    (axes,) = study.figure("paths", countries=["Taiwan", "Japan"], headline=False).axes
    assert set(read_lines(axes)) == {"Taiwan", "Japan"}
    assert {"Taiwan\N{DAGGER}", "Japan"} <= set(list_texts(axes))
    assert "between two fates" in list_texts(axes)[0]
    (axes,) = study.figure("paths", countries="Japan").axes
    assert "\N{DAGGER}" not in "".join(list_texts(axes))


def test_only_crowded_labels_move_and_all_stay_within_the_limits() -> None:
    assert spread_labels([2, 5, 5, 5, 10, 10], 1, (0, 10)) == [2, 4, 5, 6, 9, 10]


@pytest.mark.slow
@pytest.mark.release
def test_subtitle_says_what_grey_lines_were_compared_with() -> None:
    short = {**SIZE, "until": 2028, "quick": True}
    # A run has no baseline, so only the panel in which all join shows effects.
    offered, imposed = sim.run("asian_nato", **short).figure("paths").axes
    assert ["Effect" in list_texts(axes) for axes in (offered, imposed)] == [False, True]
    assert "against no pact" in list_texts(imposed)[0]
    # Countries move over time even if the scenarios are equal.
    study = sim.compare("status_quo", {"name": "copy", "extends": "status_quo"}, **short)
    assert "no country shown clearly differs from “Status quo”" in study.figure("paths").texts[1].get_text()
