"""The screen, `summary.md` and the figure of a grid agree with its tables, and its tables with separate runs."""

from __future__ import annotations

import re
from dataclasses import replace
from pathlib import Path

import numpy as np
import pytest
from legible import RenderedFigure
from scipy import stats

import sim
from sim.output.plotting.style import use_figure_style
from sim.output.shared.terminal_page import lay_out_page
from sim.output.sweep.outcomes import SweptOutcome, select_shown_outcomes
from sim.output.sweep.page import build_sweep_page, render_sweep_summary
from sim.studies.analysis.results import StudyResults

RUNS = 30
T_QUANTILE = 1.699  # 95%, with 29 degrees of freedom
SHORT = {"horizon.end": 2031}
REGION = {
    "Pact forms by 2031, %": ("pact_in_force.ten_years", 100),
    "Countries with the US in 2031": ("hub_countries.end", 1),
    "Defenders win a clash, %": ("flashpoint_deterrence.mean", 100),
    "Crises by 2031": ("crises.sum", 1),
}


@pytest.fixture(scope="module")
def one_way() -> sim.Sweep:
    """The values are not in order, so the first point is not the first column."""
    return sim.sweep("asian_nato", vary={"tariff": [50, 0, 25]}, replicates=RUNS, sets=SHORT, workers=1)


@pytest.fixture(scope="module")
def two_scenarios() -> sim.Sweep:
    return sim.sweep("status_quo", "asian_nato", vary={"tariff": [0, 25, 50]}, replicates=RUNS, sets=SHORT, workers=1)


@pytest.fixture(scope="module")
def two_way() -> sim.Sweep:
    vary = {"Japan.posture": ["ally", "hedge", "accommodate"], "all.trust_in_us*": [0.5, 1, 1.5]}
    return sim.sweep("status_quo", vary=vary, outcome="trust", replicates=4, sets=SHORT, workers=1)


def lay_out(results: StudyResults) -> list[str]:
    return [line.text for line in lay_out_page(build_sweep_page(results))]


def read_cells(lines: list[str], label: str) -> list[str]:
    """Return the cells of a row, which may continue in further tables."""
    rows = [line.strip() for line in lines if re.match(rf" *{re.escape(label)} +[^a-z ]", line) and ":" not in line]
    assert rows
    return [cell for row in rows for cell in row.removeprefix(label).replace("\N{MINUS SIGN}", "-").split()]


def assert_printed(cells: list[str], values) -> None:
    for cell, value in zip(cells, values, strict=True):
        digits = cell.rstrip("?").replace("\N{MIDDLE DOT}", "0.0")
        assert float(digits) == pytest.approx(value, abs=0.501 * 10 ** -len(digits.partition(".")[2]))


def read_means(sweep: sim.Sweep, outcome: str, scope: str = "all", scenario: str | None = None) -> np.ndarray:
    """Return the stored means in the order of the tariff."""
    rows = sweep.table("overview").merge(sweep.table("points"), on="point").sort_values("policies.tariff.rate")
    scenario = scenario or sweep.scenarios[0]
    return rows[(rows["outcome"] == outcome) & (rows["scope"] == scope) & (rows["scenario"] == scenario)]["mean"].values


def read_baseline(sweep: sim.Sweep, outcome: str, scope: str = "all", scenario: str | None = None) -> float:
    rows = sweep.table("overview_baseline").set_index(["scenario", "point", "outcome", "scope"]).sort_index()
    return rows["baseline"][scenario or sweep.scenarios[0], 0, outcome, scope]


def list_rows(sweep: sim.Sweep) -> dict[str, tuple[str, str, int]]:
    countries = {country.name: ("alignment.end", code, 1) for code, country in sweep.manifest.facts.countries.items()}
    return countries | {label: (name, "all", factor) for label, (name, factor) in REGION.items()}


def assert_is_legible(figure) -> None:
    with use_figure_style():
        rendered = RenderedFigure(figure)
    assert rendered.cut_off == rendered.covered == []


@pytest.mark.slow
def test_stored_alignments_and_changes_equal_those_of_separate_runs(one_way: sim.Sweep) -> None:
    ends = []
    for tariff in (0, 50):
        run = sim.run("asian_nato", sets={"tariff": tariff, **SHORT}, replicates=RUNS, workers=1)
        final = run.table("countries").query("year == 2031")
        ends.append(final.pivot(index="replicate", columns="country", values="alignment"))
    changes = one_way.table("overview_changes").query("point == 0 and outcome == 'alignment.end'").set_index("scope")
    for code in ends[0]:
        means = read_means(one_way, "alignment.end", code)
        assert means[[0, -1]] == pytest.approx([end[code].mean() for end in ends], abs=1e-6)
        interval = stats.ttest_rel(ends[1][code], ends[0][code]).confidence_interval(0.9)
        assert changes.loc[code, ["ci_low", "ci_high"]].tolist() == pytest.approx(list(interval), abs=1e-4)


@pytest.mark.slow
def test_countries_stay_out_of_the_listed_outcomes_but_can_be_asked_for(one_way: sim.Sweep) -> None:
    assert not [name for name in (*one_way.table("worlds"), *one_way.to_frame()) if "VNM" in name]
    assert all(set(one_way.table(name)["scope"]) == {"all"} for name in ("summary", "responses", "effects"))
    means = read_means(one_way, "alignment.end", "VNM")
    assert one_way.to_frame("alignment.Vietnam").sort_values("tariff")["mean"].tolist() == means.tolist()
    assert one_way.effects("alignment", of="Vietnam")["difference"].item() == pytest.approx(means[-1] - means[0])
    (panel,) = one_way.figure("response", outcome="alignment.Vietnam").axes
    np.testing.assert_allclose(panel.lines[0].get_ydata(), means)
    with pytest.raises(sim.InputError, match=r"did not measure trust\.mean\.VNM"):
        one_way.to_frame("trust.Vietnam")


@pytest.mark.slow
def test_screen_page_and_figure_show_the_stored_means(one_way: sim.Sweep) -> None:
    screen = lay_out(one_way.material)
    page = [line.replace("|", " ") for line in render_sweep_summary(one_way.material).splitlines()]
    page = page[: next(index for index, line in enumerate(page) if "What is varied" in line)]
    figure = one_way.figure("response")
    panels = {" ".join(axes.get_title(loc="left").split()): axes for axes in figure.axes}
    assert len(panels) == 16
    assert next(iter(panels)).startswith("Pact forms")
    assert len({axes.get_ylim() for axes in figure.axes[4:]}) == 1
    for label, (outcome, scope, factor) in list_rows(one_way).items():
        means = factor * read_means(one_way, outcome, scope)
        cells = read_cells(screen, label)
        baseline = factor * read_baseline(one_way, outcome, scope)
        assert_printed(cells, [baseline, *means, means[-1] - baseline])
        (dotted,) = (lines for lines in panels[label].collections if lines.get_linestyle()[0][1])
        assert dotted.get_segments()[0][0, 1] == pytest.approx(baseline)
        assert [tick.get_text() for tick in panels[label].get_xticklabels()] == ["0", "25", "50%"]
        assert read_cells(page, label) == cells
        np.testing.assert_allclose(panels[label].lines[0].get_xydata(), np.column_stack([[0, 25, 50], means]))
        texts = [text.get_text().replace("\N{MINUS SIGN}", "-") for text in panels[label].texts]
        assert {cells[3], cells[1] if scope == "all" else cells[3]} <= set(texts)
        assert cells[4] == cells[3] or cells[4] not in texts  # an effect would be read as the end of its curve
    assert_is_legible(figure)


@pytest.mark.slow
def test_effect_of_two_changes_names_both() -> None:
    vary = {"Japan.trust_in_us": [0.2, 0.8], "tariff": [0, 50]}
    sweep = sim.sweep("status_quo", vary=vary, replicates=4, sets=SHORT, workers=1)
    markdown = render_sweep_summary(sweep.material)
    assert re.findall(r"Joint effect of 0\.[28]0 and (\d+)%", markdown)[-2:] == ["0", "50"]
    details = "\n".join(line.text for line in lay_out_page(build_sweep_page(sweep.material, details=True)))
    for text in (markdown, details):
        assert "It includes: Japan, trust in the US; US tariff." in " ".join(text.split())
        assert "Effect at" not in text


@pytest.mark.slow
def test_effect_of_one_change_is_not_called_joint(two_scenarios: sim.Sweep) -> None:
    text = render_sweep_summary(two_scenarios.material)
    assert text.count("| Effect at ") == 2
    assert "Joint" not in text
    assert "It includes" not in text


@pytest.mark.slow
def test_title_separates_its_two_sentences(one_way: sim.Sweep) -> None:
    title = " ".join(one_way.figure("response").texts[0].get_text().split())
    assert re.match(r"US tariff: 0% to 50% \(baseline \S+\)\. [A-Z]", title)


@pytest.mark.slow
def test_summary_shows_the_picture_if_it_was_drawn(one_way: sim.Sweep) -> None:
    assert "](figures/response.png)" in render_sweep_summary(one_way.material, [Path("figures/response.png")])
    assert "response.png" not in render_sweep_summary(one_way.material)


@pytest.mark.slow
@pytest.mark.release
def test_chance_of_a_pact_is_measured_after_its_latest_offer() -> None:
    vary = {"pact.start": [2027, 2036], "pact.quorum": [2, 3]}
    sweep = sim.sweep("asian_nato", vary=vary, replicates=RUNS, sets={"horizon.end": 2037}, workers=1)
    chances = sweep.table("worlds").groupby("point")["pact_in_force.ever"].mean()
    text = " ".join(lay_out(sweep.material))
    assert f"The pact's chance by 2037 is between {chances.min():.0%} and {chances.max():.0%}." in text
    assert f"baseline gives {chances[1]:.0%} (90% CI " in text  # the second point is the scenario as it is
    assert "A later" in text


@pytest.mark.slow
@pytest.mark.release
def test_a_late_offer_counts_if_only_its_position_names_the_pact():
    ties = {"type": "minilateral", "start": 2027, "members": ["AUS", "JPN"], "depth": 0.5}
    scenario = {"extends": "status_quo", "policies": [ties, {**ties, "members": ["JPN", "PHL"], "duty": True}]}
    vary = {"policies.1.start": [2027, 2036]}
    sweep = sim.sweep(scenario, vary=vary, replicates=2, sets={"horizon.end": 2037}, workers=1)
    text = " ".join(lay_out(sweep.material))
    assert "Pact forms by 2037" in text
    assert "2035" not in text


@pytest.mark.slow
@pytest.mark.parametrize(
    ("effects", "margin", "expected"),
    [
        ([0.1, -0.1, -0.3], 0.01, "0.60 at 0%, and 0.20 at 50%."),
        ([0.3, -0.1, -0.2], 0.01, "0.80 at 0%, and 0.30 at 50%."),
        ([0.0, 0.3, 0.1], 0.01, "0.50 at 0%, 0.80 at 25%, and 0.60 at 50%."),
        ([0.0, 0.3, 0.28], 0.03, "0.50 at 0%, and 0.78 at 50%."),  # the peak may be noise
        ([0.0, 0.0, 0.1], 0.09, ""),  # either end could have stood out
        ([0.0, 0.0, 0.01], 0.001, ""),
    ],
)
def test_headline_names_the_largest_clear_effect(one_way, effects, margin, expected):
    changes, means = one_way.table("overview_baseline"), one_way.table("overview")
    by_point = np.array(effects)[[2, 0, 1]]
    difference = by_point[changes["point"]] * (changes["scope"] == "JPN")
    changes = changes.assign(
        baseline=0.5, difference=difference, ci_low=difference - margin, ci_high=difference + margin
    )
    tables = {"overview_baseline": changes, "overview": means.assign(mean=0.5 + by_point[means["point"]])}
    results = replace(one_way.material, tables={**one_way.material.tables, **tables})
    moves = [line for line in lay_out(results) if "'s alignment" in line]
    assert moves == ([f"Japan's alignment in 2031 is {expected}"] if expected else [])


@pytest.mark.slow
def test_sweep_without_a_baseline_says_from_where_it_measures(one_way):
    tables = {name: table for name, table in one_way.material.tables.items() if name != "overview_baseline"}
    screen = lay_out(replace(one_way.material, tables=tables))
    assert "no baseline, so effects are measured from its first value" in " ".join(screen)
    assert "Effect: 50% minus 0%." in screen
    means = read_means(one_way, "alignment.end", "JPN")
    assert_printed(read_cells(screen, "Japan"), [*means, means[-1] - means[0]])


@pytest.mark.slow
def test_headline_names_its_scenario(two_scenarios):
    text = " ".join(lay_out(two_scenarios.material))
    after = read_means(two_scenarios, "alignment.end", "TWN")[-1]
    assert "The pact's chance by 2031 in “Asian NATO” is" in text
    assert re.search(rf"in “Status quo” is \S+ at 0%, and {after:.2f} at 50%", text)
    changes = two_scenarios.table("overview_changes")
    is_between = (changes["number"] == 0) & (changes["scope"] == "AUS") & (changes["outcome"] == "alignment.end")
    changes.loc[is_between, ["difference", "ci_low", "ci_high"]] = 0.1, 0.09, 0.11
    results = replace(two_scenarios.material, tables={**two_scenarios.material.tables, "overview_changes": changes})
    assert " ".join(lay_out(results)).count("“Asian NATO” instead of “Status quo” changes Australia's") == 1


@pytest.mark.slow
def test_scenarios_give_the_lines_and_their_paired_difference_is_marked_if_unclear(two_scenarios: sim.Sweep) -> None:
    screen = lay_out(two_scenarios.material)
    assert max(map(len, screen)) <= 80
    panels = {" ".join(axes.get_title(loc="left").split()): axes for axes in two_scenarios.figure("response").axes}
    worlds = two_scenarios.table("worlds").set_index(["scenario", "point", "replicate"]).sort_index()
    for label, (outcome, scope, factor) in list_rows(two_scenarios).items():
        before, after = (factor * read_means(two_scenarios, outcome, scope, name) for name in two_scenarios.scenarios)
        cells = read_cells(screen, label)
        first, second = (
            factor * read_baseline(two_scenarios, outcome, scope, name) for name in two_scenarios.scenarios
        )
        assert_printed(cells, [first, *before, second, *after, *(after - before)])
        np.testing.assert_allclose([line.get_ydata() for line in panels[label].lines], [before, after])

    for point, cell in zip(range(3), read_cells(screen, "Crises by 2031")[8:], strict=True):
        differences = worlds["crises.sum"]["asian_nato", point] - worlds["crises.sum"]["status_quo", point]
        is_unclear = differences.any() and abs(differences.mean()) < T_QUANTILE * differences.sem()
        assert cell == "\N{MIDDLE DOT}" or cell.endswith("?") == is_unclear


@pytest.mark.slow
@pytest.mark.parametrize(("low", "mark"), [(-0.3, "?"), (0.05, "")])
def test_change_is_marked_if_its_interval_includes_zero(one_way: sim.Sweep, low: float, mark: str) -> None:
    changes = one_way.table("overview_baseline").assign(difference=0.1, ci_low=low, ci_high=0.2 - low)
    results = replace(one_way.material, tables={**one_way.material.tables, "overview_baseline": changes})
    screen = lay_out(results)
    assert read_cells(screen, "Japan")[-1] == f"+0.10{mark}"
    assert "\N{MIDDLE DOT} about zero   ? may be noise" in screen
    assert ("'s alignment in 2031 is" in " ".join(screen)) == (not mark)


@pytest.mark.slow
def test_names_run_across_and_factors_give_the_lines(two_way: sim.Sweep) -> None:
    frame = two_way.to_frame("alignment.Japan")
    means = frame.pivot(index=frame.columns[2], columns=frame.columns[1], values="mean")[
        ["ally", "hedge", "accommodate"]
    ]
    figure = two_way.figure("response")
    (japan,) = (axes for axes in figure.axes if axes.get_title(loc="left") == "Japan")
    np.testing.assert_allclose([line.get_ydata() for line in japan.lines], means)
    legend = [text.get_text() for text in figure.legends[0].get_texts()]
    assert legend == ["All countries, trust in the US (factor):", "×0.5", "×1", "×1.5"]  # noqa: RUF001
    assert figure.axes[-1].get_title(loc="left") == "Trust in the US"
    assert_is_legible(figure)

    screen = lay_out(two_way.material)
    assert max(map(len, screen)) <= 80
    headers = [line for line in screen if re.match("Japan, posture  ", line)]
    assert len(headers) > 1
    names = re.findall("ally|hedge|accommodate", " ".join(headers))
    assert names == ["ally", "hedge", "accommodate"] * 3
    factors = re.findall(r"×([\d.]+) -", "\n".join(screen))  # noqa: RUF001
    per_block = len(names) // len(factors)
    cells = [means.loc[float(factors[index // per_block]), name] for index, name in enumerate(names)]
    assert_printed(read_cells([line for line in screen if line.startswith("  ")], "Japan")[1:], cells)


@pytest.mark.slow
def test_sweep_that_lists_its_outcomes_still_shows_the_countries() -> None:
    base = {"extends": "status_quo", "name": "wider", "add": ["KHM"], "horizon": {"end": 2028}}
    sweep = sim.run_sweep({"base": base, "levers": {"tariff": [0, 50]}, "outcomes": ["trust"]}, replicates=2, workers=1)
    assert list(sweep.table("worlds"))[3:] == ["trust.mean"]
    screen = lay_out(sweep.material)
    assert_printed(read_cells(screen, "Cambodia")[1:3], read_means(sweep, "alignment.end", "KHM"))
    assert_printed(read_cells(screen, "Crises by 2028")[1:3], read_means(sweep, "crises.sum"))
    assert_printed(read_cells(screen, "Trust in the US")[1:3], sweep.table("summary")["mean"])


@pytest.mark.slow
def test_older_sweep_shows_its_regional_outcomes(one_way: sim.Sweep) -> None:
    tables = {name: table for name, table in one_way.material.tables.items() if not name.startswith("overview")}
    screen = lay_out(replace(one_way.material, tables=tables))
    assert not [line for line in screen if line.lstrip().startswith("Japan") or "move" in line]
    for label in REGION:
        assert read_cells(screen, label)[:3] == read_cells(lay_out(one_way.material), label)[1:4]


def test_posture_of_the_region_is_a_share_of_countries(one_way: sim.Sweep) -> None:
    hedging = one_way.material.outcomes["posture.hedge.end"]
    assert SweptOutcome(hedging).unit == "% of countries"
    assert SweptOutcome(hedging, "JPN", "Japan", ("JPN",)).unit == "% of runs"


@pytest.mark.slow
def test_heat_map_and_main_effects_count_a_late_offer() -> None:
    sweep = sim.sweep("asian_nato", vary={"pact.start": [2027, 2037]}, replicates=2, until=2038, workers=1)
    outcomes, _ = select_shown_outcomes(sweep.material)
    assert outcomes[0].key == "pact_in_force.ever"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("path", "label"), [("Japan.trade_dependence", ""), ("policies.duty.change", "Before varying: ")]
)
def test_sweep_opens_with_what_its_scenario_does(path: str, label: str) -> None:
    policy = {"type": "tariff", "id": "duty", "start": 2027, "change": 40, "countries": ["JPN"]}
    scenario = {"extends": "status_quo", "policies": [policy]}
    sweep = sim.sweep(scenario, vary={path: [10, 30]}, replicates=2, until=2028, workers=1)
    below_title = " ".join(str(sweep).splitlines()[1:])
    assert below_title.startswith(
        f"{label}In 2027 the United States raises its tariffs on Japan by 40 points (rate in 2026: 13.1%). "
    )


@pytest.mark.slow
def test_sweep_that_adds_a_policy_does_not_deny_it() -> None:
    sweep = sim.sweep("status_quo", vary={"tariff": [0, 30]}, replicates=2, until=2028, workers=1)
    assert "Before varying: No new policy begins." in str(sweep).splitlines()


@pytest.mark.slow
@pytest.mark.release
def test_labels_do_not_wrap_to_make_room_for_the_differences_between_scenarios() -> None:
    vary = {"Japan.tariff": [35, 50]}
    screen = lay_out(sim.sweep("status_quo", "asian_nato", vary=vary, replicates=4, sets=SHORT, workers=1).material)
    assert len(read_cells(screen, "Holds out against China, %")) == 8
    assert max(map(len, screen)) <= 80


@pytest.mark.slow
@pytest.mark.release
def test_pact_that_is_open_to_all_gets_one_sentence_on_membership() -> None:
    pact = {"type": "formal_pact", "start": 2027, "invited": ["AUS", "JPN"], "open_to": ["all"]}
    scenario = {"extends": "status_quo", "policies": [pact]}
    sweep = sim.sweep(scenario, vary={"tariff": [0, 50]}, replicates=RUNS, sets=SHORT, workers=1)
    assert " ".join(lay_out(sweep.material)).count("chance of being a pact member") == 1
