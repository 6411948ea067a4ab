"""The futures behind the mean, in `alignment.png`, on the screen and on the page, against the stored yearly tables."""

from __future__ import annotations

import math
import re
from dataclasses import replace

import numpy as np
import pandas as pd
import pytest
from figure_values import read_words
from legible import RenderedFigure
from scipy import stats

import sim
from sim.output.compare.answer.build import build_summary
from sim.output.compare.answer.futures import find_futures, measure_future
from sim.output.compare.answer.study import StudyAnswer
from sim.output.compare.answer.title import choose_country
from sim.output.details import build_details_page
from sim.output.plotting.files import save_study_figure
from sim.output.plotting.style import use_figure_style
from sim.studies.analysis.runs.futures import AlignmentRuns, split_runs

LAST = 2036
RUNS = 120
OPTIONS = {"replicates": RUNS, "until": LAST, "workers": 1}
PASSING_TARIFF = {
    "name": "passing",
    "extends": "status_quo",
    "policies": [{"type": "tariff", "start": 2026, "end": 2029, "rate": "25%", "countries": ["JPN", "KOR"]}],
}


@pytest.fixture(scope="module")
def attack() -> sim.Comparison:
    return sim.compare("status_quo", "taiwan_attacked", **OPTIONS)


@pytest.fixture(scope="module")
def pact() -> sim.Comparison:
    return sim.compare("status_quo", "asian_nato", **OPTIONS)


@pytest.fixture(scope="module")
def passing() -> sim.Comparison:
    return sim.compare("status_quo", PASSING_TARIFF, replicates=RUNS, workers=1)


def read_wide(study: sim.Study, column: str, year: int, scenario: int = -1) -> pd.DataFrame:
    """Return a column of the table `countries` with a row for each run and a column for each country."""
    rows = study.table("countries").query("scenario == @study.scenarios[@scenario] and year == @year")
    return rows.pivot(index="replicate", columns="country", values=column).astype(float)


def read_effects(study: sim.Study, year: int = LAST) -> pd.DataFrame:
    return read_wide(study, "alignment", year) - read_wide(study, "alignment", year, 0)


def find_first_group(study: sim.Study) -> pd.Series:
    if "taiwan_attacked" in study.scenarios:
        return read_wide(study, "fallen", 2029)["TWN"] > 0
    return read_wide(study, "member", LAST).any(axis=1)


def read_all_text(figure) -> str:
    return " ".join(" ".join(text.get_text() for text in figure.texts).split())


def find_panel(figure, name: str):
    (panel,) = [axes for axes in figure.axes if axes.get_title(loc="left") == name]
    return panel


def read_captions(panel) -> list[float]:
    return [float(text.get_text().replace("\N{MINUS SIGN}", "-").rstrip("?")) for text in panel.texts[::-1]]


def assert_is_legible(figure) -> None:
    with use_figure_style():
        rendered = RenderedFigure(figure)
    assert rendered.cut_off == rendered.covered == []


# --- The split ---


def make_runs(has_pact: int, falls: int, total: int = 50) -> AlignmentRuns:
    """Return runs of which the first have a pact, and of which the last lose the only country in the second year."""
    is_conquered = np.zeros((1, total, 3, 1), bool)
    is_conquered[:, total - falls :, 1:] = True
    is_conquered[:, 1:, 2] = True  # a later conquest does not count
    pacts = np.arange(total) < has_pact
    years = np.array([2030, 2031, 2032])
    return AlignmentRuns(np.arange(total), years, ("AAA",), np.zeros(is_conquered.shape), is_conquered, pacts)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("has_pact", "falls", "attack", "expected"),
    [
        (20, 0, None, {"pact": 20, "no_pact": 30}),
        (19, 25, None, {"all": 50}),
        (31, 0, None, {"all": 50}),
        (25, 22, (2031, "AAA"), {"falls": 22, "holds": 28}),
        (25, 5, (2031, "AAA"), {"all": 50}),  # no other split is tried
    ],
)
def test_runs_are_split_by_a_fixed_rule_into_groups_of_20_or_more(has_pact, falls, attack, expected) -> None:
    futures = split_runs(make_runs(has_pact, falls), attack)
    assert {future.kind: future.mask.sum() for future in futures} == expected


def test_country_that_is_always_conquered_later_has_one_future() -> None:
    runs = make_runs(0, 22)
    runs.is_conquered[:, :, 2] = True
    assert [future.kind for future in split_runs(runs, (2031, "AAA"))] == ["all"]


@pytest.mark.slow
@pytest.mark.parametrize("name", ["attack", "pact"])
def test_effects_are_paired_and_add_up_to_the_overall_effect(name: str, request: pytest.FixtureRequest) -> None:
    study = request.getfixturevalue(name)
    results = study.material
    effects, first = read_effects(study), find_first_group(study)
    total = pd.Series(0.0, effects.columns)
    for future, mask in zip(find_futures(results, results.alignment_runs), (first, ~first), strict=True):
        changes = measure_future(results, results.alignment_runs, future).changes
        measured = pd.Series({code: change.difference for code, change in changes.items()})
        np.testing.assert_allclose(measured, effects[mask].mean(), atol=1e-12)
        total += future.mask.mean() * measured.to_numpy()
    overall = study.table("comparison").query("outcome == 'alignment.end' and kind == 'country'").set_index("scope")
    np.testing.assert_allclose(total, overall["difference"][total.index], atol=1e-8)


# --- The figure ---


@pytest.mark.slow
def test_figure_draws_the_first_runs_and_each_futures_mean(attack: sim.Comparison) -> None:
    figure = attack.figure("alignment")
    rows = attack.table("countries").query("country == 'PHL'")
    before, after = (
        rows[rows["scenario"] == name].pivot(index="replicate", columns="year", values="alignment")
        for name in attack.scenarios
    )
    falls = find_first_group(attack)
    panel = find_panel(figure, "Philippines")

    points = np.concatenate([path.vertices for runs in panel.collections[-2:] for path in runs.get_paths()])
    drawn = points[~np.isnan(points[:, 1]), 1].reshape(-1, after.shape[1])
    np.testing.assert_allclose(drawn, pd.concat([after[:100][falls[:100]], after[:100][~falls[:100]]]))
    means = [line.get_ydata() for line in panel.lines if line.get_color() != "white"]
    expected = [runs[mask].mean() for mask in (falls, ~falls) for runs in (after, before)]
    np.testing.assert_allclose(means, expected)
    colours = [line.get_color() for line in panel.lines if line.get_color() != "white"]
    assert colours[::2] == colours[1::2]
    effects = read_effects(attack)["PHL"]
    assert read_captions(panel) == [round(effects[falls].mean(), 2), round(effects[~falls].mean(), 2)]
    assert "The groups are selected by their outcome" in read_all_text(figure)
    assert_is_legible(figure)


@pytest.mark.slow
def test_figure_screen_and_page_name_the_same_mover(attack: sim.Comparison) -> None:
    falls = find_first_group(attack)
    effects = read_effects(attack)
    effects.loc[falls, "TWN"] = 0  # a conquest is no move
    figure = attack.figure("alignment")
    screen = " ".join(str(attack).split())
    page = sim.answer(
        {
            "scenario": {"extends": "taiwan_attacked", "horizon": LAST},
            "against": {"extends": "status_quo", "horizon": LAST},
            "worlds": RUNS,
            "explain": False,
        }
    )
    cases = [("falls", falls, -1), ("repels the attack", ~falls, 1)]
    for index, (name, mask, sign) in enumerate(cases):
        is_clear = effects[mask].mean().abs() > stats.t.isf(0.025 / 24, mask.sum() - 1) * effects[mask].sem()
        sizes = effects[mask].mean().abs()[is_clear]
        country = attack.manifest.country(sizes.idxmax())
        assert abs(read_captions(find_panel(figure, country))[index]) == round(sizes.max(), 2)
        (sentence,) = (line for line in page["say"]["lines"] if line.startswith(f"In {LAST}, where Taiwan {name}"))
        pattern = rf"{country}(?: \(|: )alignment (\S+), instead of (\S+)\)"
        levels = re.search(pattern, sentence.replace("\N{MINUS SIGN}", "-"))
        assert float(levels[1]) - float(levels[2]) == pytest.approx(sign * sizes.max(), abs=0.0101)
        assert sentence in screen


@pytest.mark.slow
def test_figure_names_the_ends_of_its_scale_and_marks_clear_moves() -> None:
    figure = sim.compare("status_quo", PASSING_TARIFF, replicates=40, until=2029, workers=1).figure(
        "alignment", countries=["Japan", "India"]
    )
    japan, india = figure.axes
    assert [label.get_text() for label in japan.get_yticklabels()] == ["China \N{MINUS SIGN}1", "0", "US +1"]
    assert [panel.texts[0].get_fontweight() for panel in (japan, india)] == ["bold", "normal"]
    assert_is_legible(figure)


@pytest.mark.slow
def test_single_pact_has_no_legend_and_ticks_up_to_its_band(pact: sim.Comparison) -> None:
    figure = pact.figure("pact")
    (axes,) = figure.axes
    *_, below, last = axes.get_yticks()
    shares = pact.table("theatre").query("scenario == 'asian_nato'").groupby("year")["pact_in_force"].sum()
    top = 100 * stats.binomtest(int(shares.max()), RUNS).proportion_ci(0.9, "wilson").high
    assert below < top <= last
    assert not figure.legends


@pytest.mark.slow
def test_failed_offer_moves_nobody(pact: sim.Comparison) -> None:
    count = find_first_group(pact).sum()
    figure = pact.figure("alignment", outcome="alignment", countries=["Japan"])
    with_pact, without = read_captions(find_panel(figure, "Japan"))
    assert with_pact > 0.02 > abs(without)
    assert f"where the pact is in force ({count} runs)" in read_words(figure)


@pytest.mark.slow
def test_run_has_levels_and_no_baseline() -> None:
    study = sim.run("taiwan_attacked", replicates=60, until=2031, workers=1)
    falls = find_first_group(study)
    final = read_wide(study, "alignment", 2031)
    figure = study.figure("alignment")
    assert read_captions(find_panel(figure, "Taiwan")) == [-1, round(final["TWN"][~falls].mean(), 2)]
    assert len(figure.legends[0].texts) == 2


@pytest.mark.slow
def test_few_runs_of_18_countries_are_drawn_without_a_finding() -> None:
    attacked = {"extends": ["whole_theatre", "taiwan_attacked"], "name": "war"}
    figure = sim.compare("whole_theatre", attacked, replicates=3, until=2030, workers=1).figure("alignment")
    assert len(figure.axes) == 18
    assert "only 3 runs" in read_words(figure).lower()
    assert_is_legible(figure)


@pytest.mark.slow
def test_svg_file_is_small(tmp_path) -> None:
    """Unsimplified, its 24,000 points would take 600 kB."""
    study = sim.run("status_quo", replicates=100, workers=1)
    with use_figure_style():
        _, svg = save_study_figure(study.figure("alignment"), tmp_path, "alignment", study.manifest)
    assert svg.stat().st_size < 250_000


# --- Effects that fade ---


@pytest.mark.slow
def test_effect_that_fades_is_given_with_its_size_and_year(passing: sim.Comparison) -> None:
    effects = pd.DataFrame({year: read_effects(passing, year).mean() for year in range(2026, 2046)}).T
    year = effects["KOR"].idxmin()
    assert effects["KOR"][year] < min(-0.02, 2 * effects["KOR"][2045])
    peak = f"South Korea {effects['KOR'][year]:.2f} in {year}".replace("-", "\N{MINUS SIGN}")

    assert f"Earlier effects fade: {peak}" in " ".join(str(passing).split())
    assert peak in sim.answer({"scenario": PASSING_TARIFF, "worlds": RUNS, "explain": False})["say"]["lines"][-1]
    assert choose_country(passing.material, build_summary(passing.material)) == ("KOR", year)


@pytest.mark.slow
def test_move_that_has_more_than_halved_is_given_with_its_peak() -> None:
    tariff = {"type": "tariff", "start": 2028, "end": 2031, "rate": 40, "countries": ["KOR"]}
    study = sim.compare(
        "status_quo", {"name": "mine", "extends": "status_quo", "policies": [tariff]}, replicates=40, workers=1
    )
    effects = pd.Series({year: read_effects(study, year)["KOR"].mean() for year in range(2026, 2046)})
    assert effects.min() / 2 < effects[2045] < -0.02
    peak = f"{effects.min():.2f} in {effects.idxmin()}".replace("-", "\N{MINUS SIGN}")
    (row,) = (line for line in str(study).splitlines() if line.startswith("Alignment  "))
    assert row.endswith(peak)


@pytest.mark.slow
@pytest.mark.parametrize(("standard_errors", "is_stated"), [(3.0, False), (5.0, True)])
def test_peak_must_stand_out_among_all_countries_and_years(passing, standard_errors: float, is_stated: bool) -> None:
    """With 40 runs, the largest of 240 effects needs 4.1 standard errors. The 90% interval has 1.685."""
    paths = passing.table("paths").assign(difference=0.0, ci_low=0.0, ci_high=0.0)
    half_width = 1.685 * 0.1 / standard_errors
    is_peak = (paths["scope"] == "IND") & (paths["year"] == 2033)
    paths.loc[is_peak, ["difference", "ci_low", "ci_high"]] = [0.1, 0.1 - half_width, 0.1 + half_width]
    summary = build_summary(replace(passing.material, tables={**passing.material.tables, "paths": paths}))
    assert summary.faded_sentence == ("Earlier effects fade: India +0.10 in 2033." if is_stated else "")


@pytest.mark.slow
def test_study_without_yearly_differences_finds_the_same_peaks(passing: sim.Comparison) -> None:
    paths = passing.table("paths").assign(difference=math.nan)
    older = replace(passing.material, tables={**passing.material.tables, "paths": paths})
    assert build_summary(older).faded == build_summary(passing.material).faded != ()


@pytest.mark.slow
def test_details_give_the_defenders_chance_at_each_flashpoint(passing: sim.Comparison) -> None:
    table = passing.table("comparison").query("outcome == 'flashpoint_deterrence.mean' and scope == 'taiwan_strait'")
    (expected,) = table.to_dict("records")
    blocks = [block for section in build_details_page(StudyAnswer(passing.material)) for block in section.blocks]
    (shown,) = (block for block in blocks if getattr(block, "headers", [""])[0] == "Flashpoint")
    (levels,) = (row[1] for row in shown.rows if row[0] == "Taiwan Strait")
    before, after = (float(level.removesuffix("%")) for level in levels.split(" to "))
    assert (before, after) == pytest.approx((100 * expected["level_a"], 100 * expected["level_b"]), abs=0.05)
