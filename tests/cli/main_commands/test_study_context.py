"""Every view of a study states its changed values, its omitted policies and its caveats."""

from __future__ import annotations

import pytest
from study_folders import load_and_analyse_study

import sim
from sim.output.compare.answer.context import build_context
from sim.output.compare.answer.study import StudyAnswer
from sim.output.plotting.renderer import draw_figure_by_name
from sim.pipeline.stages.simulate import build_simulation_manifest
from sim.scenario.comparison.study import load_and_harmonise_scenarios
from sim.studies.analysis.results import StudyResults
from sim.studies.simulation.request import RunRequest

SHARED = "provoked: 0.8 → 0.3"
OMITTED = "Left out: the runs end in 2028, too early for the policy attack (2029) to act."
CAVEAT = "winners probably gain more"
OPTIONS = "--set provocation=0.3 --set horizon.end=2028 --runs 4 --no-figures"


@pytest.fixture
def show(run_cli):
    """A function that runs a command, and returns its screen as one line."""

    def run(command, stream="out"):
        result = run_cli(*command.split())
        assert result.code == 0, result.err
        return " ".join(getattr(result, stream).split())

    return run


def read_saved_views(home, kind, figure_name):
    (folder,) = home.glob(f"results/{kind}-*")
    figure, *_ = draw_figure_by_name(figure_name, StudyAnswer(load_and_analyse_study(folder))).values()
    caption = " ".join(word for text in figure.texts for word in text.get_text().split())
    return [caption, (folder / "summary.md").read_text(encoding="utf-8").replace("\\", "")]


@pytest.mark.slow
@pytest.mark.sample(3)
@pytest.mark.parametrize(
    ("kind", "arguments", "figure"),
    [
        ("compare", "status_quo taiwan_attacked --set B:China.tariff=60", "sides"),
        ("sweep", "taiwan_attacked --vary China.tariff=30,60", "response"),
        ("tipping", "taiwan_attacked --vary China.tariff=30:60 --points 2 --until MEAN(economic_loss)>99", "tipping"),
    ],
)
def test_every_view_has_the_context(show, tmp_path, kind, arguments, figure):
    views = [show(f"{kind} {arguments} {OPTIONS}"), show("results latest"), *read_saved_views(tmp_path, kind, figure)]
    if kind != "tipping":
        views += [show("results latest --country Vietnam"), show("results latest --outcome trust")]
    views.append(show("explain latest Vietnam --outcome economic_loss --no-figures"))
    views += read_saved_views(tmp_path, "explain", "why")
    for view in views:
        assert [view.count(text) for text in (SHARED, OMITTED, CAVEAT)] == [1, 1, 1], view


@pytest.mark.slow
def test_the_end_beyond_a_threshold_is_explained(show, tmp_path):
    # The baseline has 22.8%, so the result is further from it at 145% than at 0%.
    show(f"tipping status_quo --vary China.tariff=0:145 --points 2 --until MEAN(economic_loss.VNM)>0.3 {OPTIONS}")
    (threshold,) = tmp_path.glob("results/tipping-*")
    for country in ("Vietnam", "Japan"):
        assert "US tariff: 0%" in show(f"explain {threshold.name} {country} --no-figures")


@pytest.mark.slow
def test_the_regions_wars_are_not_given_as_a_countrys(show):
    show(f"compare status_quo us_retreat {OPTIONS}")
    command = "explain latest Taiwan --no-figures --outcome"
    assert "by 2028 in the region" in show(f"{command} expected_wars").partition(" vs. ")[0]
    assert show(f"{command} crises", "err").endswith("use --outcome crises.sum.taiwan_strait")
    assert "2028 in the region" not in show(f"{command} crises.sum.taiwan_strait")


@pytest.mark.slow
def test_identical_runs_of_two_scenarios_have_the_same_relative_values(run_cli):
    command = "sweep status_quo trade_war --vary China.tariff=30,100 --runs 30 --until 2029 --no-figures"
    screen = run_cli(*command.split()).out
    for label in ("GDP of China, baseline = 100", "(Vietnam), %"):
        cells = screen.partition(label)[2].split()
        assert cells[0] != cells[3]  # the two baselines
        assert cells[1:3] == cells[4:6]
    assert "relative to the baseline of “Status quo”" in screen
    assert "at equal values" in " ".join(screen.split())


# The year has 98 days at the old rate, 217 at 145% and 50 at 30%.
@pytest.mark.parametrize(("country", "change"), [("China", "22.8% → 96.4"), ("Japan", "13.1% → 93.8")])
def test_a_rate_that_is_replaced_within_its_year_is_paid(country, change):
    rates = {"2027-04-09": 145, "2027-11-12": 30}
    tariffs = [{"type": "tariff", "start": day, "rate": rate, "countries": [country]} for day, rate in rates.items()]
    evidence = sim.load_scenario("status_quo").evidence
    schedule = {"extends": "status_quo", "name": "schedule", "policies": tariffs}
    scenarios = load_and_harmonise_scenarios(["status_quo", schedule], [], evidence)
    manifest = build_simulation_manifest(RunRequest("compare", scenarios), evidence, 1)
    first, second = build_context(StudyResults(manifest, {})).list_changes()
    assert change in first
    assert "other tariffs change it in 2027" in first
    assert "→ 30% from 2027-11-12" in second


@pytest.mark.slow
def test_a_sweep_lists_the_values_of_its_file_except_the_varied_one():
    scenario = {"extends": "status_quo", "countries": {"Japan": {"trust_in_us": 0.45, "median_age": 60}}}
    sweep = sim.sweep(scenario, vary={"Japan.trust_in_us": [0.2, 0.7]}, replicates=1, until=2027, workers=1)
    (line,) = build_context(sweep.material).list_changes()
    assert "50.2 → 60" in line
