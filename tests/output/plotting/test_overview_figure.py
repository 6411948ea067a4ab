"""The figures that state a comparison's result: `overview`, `war`, `flashpoints`, and a pact before and after."""

from __future__ import annotations

import subprocess
import sys
from dataclasses import replace

import numpy as np
import pytest
from legible import RenderedFigure

import sim
from sim.common.schema.tables import IF_IMPOSED
from sim.common.utils.formatting import format_percent
from sim.common.utils.statistics import paired_difference
from sim.output.plotting.renderer import draw_figure_by_name, get_figure_spec
from sim.output.plotting.style import use_figure_style
from sim.output.text.findings import FALSE_FINDING_RATE, describe_alignment_changes, is_finding
from sim.output.text.overview_chart import build_overview_chart
from sim.studies.analysis.loader import load_and_analyse_study

EASY_PACT = {
    "name": "easy_pact",
    "title": "Easy pact",
    "extends": "asian_nato",
    "policies": [{"id": "pact", "quorum": 2}],
}


@pytest.fixture(scope="module")
def pact() -> sim.Comparison:
    return sim.compare("status_quo", EASY_PACT, replicates=80, until=2031, workers=1)


@pytest.fixture(scope="module")
def war() -> sim.Comparison:
    return sim.compare("status_quo", "taiwan_attacked", replicates=40, until=2030, workers=1)


def read_title(figure) -> str:
    return figure.texts[0].get_text().replace("\n", " ")


def assert_is_legible(figure) -> None:
    with use_figure_style():
        rendered = RenderedFigure(figure)
    assert rendered.cut_off == rendered.covered == []


def test_effects_of_a_pact_are_those_of_the_runs_that_end_with_it(pact) -> None:
    theatre = pact.table("theatre").query("scenario == 'easy_pact' and year == 2031")
    with_pact = theatre.loc[theatre["pact_in_force"], "replicate"]
    final = pact.table("countries").query("year == 2031 and country == 'JPN'")
    wide = final.pivot(index="replicate", columns="scenario", values="alignment").loc[with_pact]

    chart = build_overview_chart(pact.material)
    (japan,) = [row for row in chart.countries.rows if row.key == "JPN"]
    assert japan.value == pytest.approx((wide["easy_pact"] - wide["status_quo"]).mean(), abs=1e-6)
    assert f"in the {len(with_pact)} of 80 runs where the pact forms" in chart.subtitle
    formed = pact.table("theatre").query("scenario == 'easy_pact'").groupby("replicate")["pact_in_force"].any()
    assert chart.title.startswith(f"Easy pact: the pact forms by 2031 in {format_percent(formed.mean())} of runs")
    assert_is_legible(pact.figure("overview"))


def test_effects_are_over_all_runs_if_few_have_a_pact(pact) -> None:
    tables = {**pact.material.tables, "pact_runs": pact.table("pact_runs").assign(worlds=5)}
    chart = build_overview_chart(replace(pact.material, tables=tables))
    assert "over all 80 runs, whether or not a pact forms" in chart.subtitle
    (japan,) = [row for row in chart.countries.rows if row.key == "JPN"]
    assert japan.value == pact.material.comparison_rows("alignment.end", "easy_pact", "country")["JPN"]["difference"]


def test_reversal_is_marked_on_its_row_and_explained(pact) -> None:
    row = {
        "scenario": "easy_pact", "basis": "formed", "outcome": "crises.sum", "scope": "all", "sign": 1,
        "verdict": "reverses", "candidates": 9, "parameter": "parameters.provocation", "side": "below",
        "turning_point": 0.5, "unit": "ratio", "ci_low": 0.1, "ci_high": 0.2, "reversed_share": 0.2,
    }  # fmt: skip
    results = replace(pact.material, tables={**pact.material.tables, "reversals": [row]})
    assert [row.key for row in build_overview_chart(results).outcomes.rows if row.reversal] == ["crises.sum"]
    (figure,) = draw_figure_by_name("overview", results).values()
    assert any("* Where the pact forms: more crises, unless provocation" in text.get_text() for text in figure.texts)

    # Where the runs with a pact are too few to tell, the reversal of the imposed pact is shown as such.
    rows = {"reversals": [row | {"verdict": "undecided"}], "pact_reversals": [row | {"basis": IF_IMPOSED}]}
    chart = build_overview_chart(replace(pact.material, tables={**pact.material.tables, **rows}))
    phrases = [row.reversal for row in chart.outcomes.rows if row.reversal]
    assert phrases == ["if the pact is imposed: more crises, unless provocation is below 0.5"]


def test_votes_name_the_hub_if_it_refuses(pact) -> None:
    tables = {**pact.material.tables, "pact_votes": pact.table("pact_votes").assign(signs=1.0, hub_consents=0.25)}
    (figure,) = draw_figure_by_name("votes", replace(pact.material, tables=tables)).values()
    assert read_title(figure) == "Easy pact: the US refuses the first offer in 75% of runs"


def test_war_is_drawn_with_the_share_of_runs_that_hold_out(war) -> None:
    taiwan = war.table("countries").query("scenario == 'taiwan_attacked' and country == 'TWN' and year == 2029")
    holds = 1 - taiwan.loc[taiwan["war"] == 3, "fallen"].mean()
    for name in ("overview", "war"):
        figure = war.figure(name)
        assert f"Taiwan holds out in {format_percent(holds)} of runs" in read_title(figure)
        assert figure.axes[0].patches[0].get_width() == pytest.approx(100 * holds)
        assert_is_legible(figure)


def test_conquest_is_not_called_a_move(war) -> None:
    assert "Taiwan is conquered more often" in read_title(war.figure("alignment"))


def test_flashpoints_are_drawn_at_their_differences(war) -> None:
    crises, _ = war.figure("flashpoints").axes
    points = [line.get_xdata()[0] for line in crises.lines if line.get_marker() == "o"]
    expected = war.table("comparison").query("outcome == 'crises.sum'")["difference"]
    assert sorted(points) == pytest.approx(sorted(expected))


def test_pact_before_and_after_shares_its_figures() -> None:
    study = sim.compare(EASY_PACT, sets=["Japan.trust_in_us=0.05"], replicates=30, until=2030, workers=1)
    with use_figure_style():
        (votes,) = draw_figure_by_name("votes", study.material).values()
    assert sorted(line.get_xdata()[0] for line in votes.axes[0].lines) == sorted(study.table("pact_votes")["worth"])
    assert_is_legible(votes)

    levels, difference = study.figure("pact").axes
    before, after = (line.get_ydata() for line in levels.lines[:2])
    np.testing.assert_allclose(difference.lines[0].get_ydata(), after - before, atol=1e-9)
    assert_is_legible(study.figure("overview"))


def test_titles_state_nothing_if_the_scenarios_do_not_differ() -> None:
    same = {"name": "same", "title": "Same", "extends": "status_quo"}
    study = sim.compare("status_quo", same, replicates=5, until=2028, workers=1)
    for name in ("overview", "alignment", "flashpoints"):
        assert read_title(study.figure(name)).startswith("Same: no ")


def test_noise_is_rarely_a_finding() -> None:
    n_studies, n_countries, n_worlds = 1000, 12, 30
    noise = np.random.default_rng(5).normal(size=(2, n_studies * n_countries, n_worlds))
    estimate = paired_difference(*noise)
    rows = zip(estimate.difference, estimate.ci_low, estimate.ci_high, strict=True)
    found = [
        is_finding({"difference": mean, "ci_low": low, "ci_high": high, "worlds": n_worlds}, n_countries)
        for mean, low, high in rows
    ]
    rate = np.reshape(found, (n_studies, n_countries)).any(axis=1).mean()
    assert rate == pytest.approx(FALSE_FINDING_RATE, abs=0.02)


def test_only_two_scenarios_have_an_overview(worlds, tmp_path) -> None:
    assert build_overview_chart(load_and_analyse_study(worlds.write_random_study(tmp_path, ("alone",)).path)) is None


@pytest.mark.end_to_end
def test_content_needs_no_library_that_the_browser_lacks() -> None:
    code = "import sys, sim.output.text.overview_chart; print({'matplotlib', 'pandas', 'pyarrow'} & set(sys.modules))"
    assert subprocess.check_output([sys.executable, "-c", code], text=True).strip() == "set()"


def test_imposed_pact_is_not_drawn_as_a_result(pact: sim.Comparison) -> None:
    imposed = sim.compare("taiwan_attacked", "taiwan_attacked_asian_nato", replicates=4, until=2030, workers=1)
    assert not get_figure_spec("pact").is_worthwhile(imposed.material)
    assert get_figure_spec("pact").is_worthwhile(pact.material)


def test_change_beyond_the_axis_has_its_unit_and_a_note() -> None:
    study = sim.compare("status_quo", "tariffs_rise", replicates=10, until=2030, workers=1)
    figure = study.figure("overview")
    assert any(text.get_text().endswith("points of GDP") for text in figure.axes[-1].texts)
    assert any("Arrowhead: off the scale" in text.get_text() for text in figure.texts)


@pytest.mark.parametrize(
    ("moves", "clause"),
    [
        ({"VNM": 0.02}, "Vietnam moves slightly towards the US"),
        ({"JPN": 0.2, "IND": -0.04, "SGP": -0.04}, "Japan moves towards the US; 2 others move slightly away"),
        (
            {"JPN": 0.2, "IND": -0.04, "SGP": -0.04, "THA": -0.005},
            "Japan moves towards the US; at least 2 others move slightly away",
        ),
    ],
)
def test_small_moves_are_called_slight(pact: sim.Comparison, moves: dict[str, float], clause: str) -> None:
    rows = {
        code: {"difference": move, "ci_low": move - 0.001, "ci_high": move + 0.001, "worlds": 200}
        for code, move in moves.items()
    }
    assert describe_alignment_changes(pact.material, pact.scenarios[1], rows) == clause
