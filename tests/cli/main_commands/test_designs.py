"""The table of a pact's designs has the numbers of separate comparisons, whichever route gives it."""

from __future__ import annotations

import csv
import json
import math
from dataclasses import replace
from pathlib import Path

import numpy as np
import pytest
from matplotlib.colors import to_hex
from matplotlib.patches import Rectangle

import sim
from sim.output.compare.answer.study import StudyAnswer
from sim.output.plotting.style import GAIN_COLOUR, SCENARIO_COLOURS
from sim.output.ranking.ranking_matrix import RankingMatrix
from sim.output.shared.terminal_page import lay_out_page
from sim.output.terminal import render_study_for_terminal
from sim.pipeline.stages import designs as stage
from sim.studies.explanation import pact_terms
from tests.support.figure_values import read_values, read_words

pytestmark = pytest.mark.slow

SIZE = {"replicates": 40, "until": 2031, "workers": 1, "seed": 7}
TINY = {"replicates": 4, "until": 2029, "workers": 1}
QUICK = ("--runs", "4", "--until", "2029", "--workers", "1", "--no-figures")
TERMS = {
    "two": ("Two suffice", "quorum: 2"),
    "consult": ("Only consult", "duty: consult"),
    "taiwan": ("With Taiwan", "invited: [AUS, JPN, PHL, TWN]"),
    "command": ("The US decides on war", "command: us"),
    "veto": ("Each has a veto", "command: veto"),
    "plain": ("As proposed", "minimum: 2"),
}
NUMBERS = ["chance", "willing", "offered", "clashes", "crises", "conquest", "hub_gain"]


def write_designs(folder: Path, terms: dict[str, tuple[str, str]], rest: str = "") -> list[Path]:
    folder.mkdir(exist_ok=True)
    for name, (title, fields) in terms.items():
        text = f"extends: asian_nato\ntitle: {title}\npolicies:\n  - {{id: pact, {fields}}}\n{rest}"
        (folder / f"{name}.yaml").write_text(text, encoding="utf-8")
    return [folder / f"{name}.yaml" for name in terms]


def get_table(study):
    return StudyAnswer(study.material).designs


@pytest.fixture(scope="module")
def files(tmp_path_factory):
    return dict(zip(TERMS, write_designs(tmp_path_factory.mktemp("designs"), TERMS), strict=True))


@pytest.fixture(scope="module")
def six(files, tmp_path_factory):
    return sim.compare("status_quo", *files.values(), results=tmp_path_factory.mktemp("results"), **SIZE)


@pytest.mark.sample(3)
@pytest.mark.parametrize("name", ["two", "consult", "taiwan"])
def test_a_row_agrees_with_separate_comparisons(six, files, name):
    row = six.designs().loc[name]
    offered = sim.compare("status_quo", files[name], quick=True, **SIZE)
    effects = offered.table("comparison").set_index(["outcome", "scope"])
    assert row["chance"] == pytest.approx(100 * effects.loc[("pact_in_force.ten_years", "all"), "level_b"])
    assert row["offered"] == pytest.approx(100 * effects.loc[("flashpoint_deterrence.mean", "all"), "difference"])

    votes = offered.table("pact_votes")
    shares = {offered.manifest.country(vote.country): vote.signs for vote in votes.itertuples()}
    shares["The US"] = votes["hub_consents"].iloc[0]
    assert row["willing"] == pytest.approx(100 * min(shares.values()))
    assert shares[row["least_willing"]] == min(shares.values())

    imposed = sim.compare("status_quo", files[name], sets={"B:pact.in_force": True}, quick=True, **SIZE)
    effects = imposed.table("comparison").set_index(["outcome", "scope"])
    for column, key, scale in [
        ("clashes", ("flashpoint_deterrence.mean", "all"), 100),
        ("crises", ("crises.sum", "all"), 1),
        ("conquest", ("expected_conquests.sum", "TWN"), 100),
        ("hub_gain", ("hub_utility.mean", "all"), 1),
    ]:
        expected = scale * effects.loc[key, ["difference", "ci_low", "ci_high"]].to_numpy(float)
        assert row[[column, f"{column}.ci_low", f"{column}.ci_high"]].to_numpy(float) == pytest.approx(expected)


def test_rows_are_sorted_by_the_chance(six):
    chances = six.designs()["chance"].tolist()
    assert len(set(chances)) > 2
    assert chances == sorted(chances, reverse=True)


@pytest.mark.release
def test_rows_follow_the_ranked_outcome(files):
    study = sim.compare("status_quo", files["two"], files["taiwan"], files["consult"], rank="effort", **SIZE)
    designs = study.designs()
    assert designs.attrs["offered"]["outcome"] == "effort.mean"
    assert designs["offered"].to_dict() == pytest.approx(study.ranking()["effort.mean"].to_dict())
    assert designs.index.tolist() == study.ranking().index.tolist()


@pytest.mark.release
def test_a_folder_has_the_rows_of_a_list(six, files):
    folder = sim.compare(files["two"].parent, **SIZE)
    assert folder.kind == "ranking"
    expected, found = six.designs().sort_index(), folder.designs().sort_index()
    np.testing.assert_allclose(found[NUMBERS], expected[NUMBERS])
    assert found["least_willing"].tolist() == expected["least_willing"].tolist()


def test_a_sweep_has_the_rows_of_files(six):
    found = sim.sweep("asian_nato", vary={"pact.command": ["us", "veto", "national"]}, **SIZE).designs().sort_index()
    expected = six.designs().loc[["command", "veto", "plain"]]
    np.testing.assert_allclose(found[NUMBERS], expected[NUMBERS])
    assert found["least_willing"].tolist() == expected["least_willing"].tolist()


@pytest.mark.release
def test_a_baseline_with_a_pact_is_a_design_too(six, files):
    found = sim.compare(files["plain"], files["two"], files["consult"], **SIZE).designs()
    assert len(found) == 3
    np.testing.assert_allclose(found[NUMBERS], six.designs().loc[found.index, NUMBERS])


@pytest.mark.parametrize(
    "vary", [{"pact.start": [2027, 2028]}, {"tariff": [0, 20]}, {"pact.quorum": [2, 3], "heed": [1, 2]}]
)
def test_other_sweeps_keep_their_grid(vary):
    assert "designs" not in sim.sweep("asian_nato", vary=vary, **TINY).tables


def test_six_designs_fit_one_screen(six, run_cli):
    lines = run_cli("results", str(six.path)).out.splitlines()
    assert all(any(line.startswith(title) and "%" in line for line in lines) for title, _ in TERMS.values())
    assert len(lines) <= 32
    assert max(len(line) for line in lines if str(six.path) not in line) <= 80


def test_long_terms_give_way_to_the_table(six):
    table = get_table(six)
    assert len(lay_out_page([replace(table, simulated=[*table.simulated] * 3).build_page()])) <= 29


@pytest.mark.release
def test_thirteen_designs_are_shown_and_saved(run_cli, tmp_path):
    terms = {f"d{number}": (f"Design {number}", f"duty: {number / 20}") for number in range(1, 14)}
    write_designs(tmp_path / "designs", terms)
    result = run_cli("compare", "designs", *QUICK)
    assert result.code == 0
    (summary,) = tmp_path.glob("results/*/summary.md")
    for page in (result.out, summary.read_text(encoding="utf-8"), run_cli("brief", "latest").out):
        assert all(f"{title} " in page for title, _ in terms.values())


@pytest.fixture(scope="module")
def with_other_coefficient(files, tmp_path_factory):
    folder = tmp_path_factory.mktemp("coefficient")
    (calm,) = write_designs(folder, {"calm": ("Calm", "duty: consult")}, "parameters: {provocation: 0.1}\n")
    return sim.compare("status_quo", files["two"], calm, sets={"tariff": 20}, results=folder / "results", **TINY)


def test_the_figure_names_the_other_changes_of_a_design(with_other_coefficient):
    changes = read_words(with_other_coefficient.figure("designs")).partition("Changed: ")[2]
    assert "provoked: 0.8 → 0.1 (only in Calm)" in changes
    assert "tariff" in changes
    assert "quorum" not in changes


def test_the_export_has_the_caveat_on_the_gain(with_other_coefficient, run_cli, tmp_path):
    run_cli("export", str(with_other_coefficient.path), "--table", "main", "-o", "sheets")
    about = next(tmp_path.glob("sheets/*about.csv")).read_text(encoding="utf-8-sig")
    assert about.count("The scenarios differ in coefficients") == 1
    assert about.count("Only 4 runs") == 1


@pytest.mark.release
def test_a_summary_that_follows_a_country_keeps_the_figure(files, run_cli, tmp_path):
    words = ["compare", "status_quo", str(files["two"]), str(files["consult"]), "--runs=4", "--until=2029"]
    run_cli(*words)
    run_cli(*words, "--country", "Japan")
    (summary,) = (path.read_text(encoding="utf-8") for path in tmp_path.glob("results/*/summary.md"))
    assert "(figures/options.png)" in summary
    assert "(figures/designs.png)" in summary


def test_options_name_every_scenario_and_state_the_pact_once(six, run_cli):
    opening = run_cli("results", str(six.path), "--country", "US").out.partition("\n\n")[0]
    assert all(title in opening for title in ("Status quo", *(title for title, _ in TERMS.values())))
    assert opening.count("offers") == 1


def test_all_options_are_drawn_on_one_scale(six):
    _, *panels = six.figure("options", countries=["US"]).axes
    scales = [np.ptp(axes.get_xlim()) / axes.bbox.width for axes in panels]
    assert scales == pytest.approx([scales[0]] * 6)


@pytest.mark.parametrize("rank", ["US", "Japan"])
def test_a_ranked_gain_has_no_level(files, rank):
    study = sim.compare("status_quo", files["two"], files["consult"], rank=rank, **TINY)
    lead = RankingMatrix(study.material).lead
    assert math.isnan(lead.level)
    assert math.isnan(study.designs().attrs["offered"]["no_pact"])
    assert (lead.name, lead.selected.outcome.decimals) == (get_table(study).ranked.name, 2)


def test_the_chance_of_a_selected_pact_has_wilsons_interval(files):
    """Wilson's 90% interval is the two roots of (share - p)² = 1.645² p (1 - p) / runs."""
    study = sim.compare("status_quo", files["two"], quick=True, **SIZE)
    share, k = study.levels("pact")["mean"].iloc[1], 1.645**2 / SIZE["replicates"]
    low, high = np.sort(np.roots([1 + k, -2 * share - k, share**2]))
    found = study.difference("pact")
    assert (found.low, found.high) == pytest.approx((low, high), abs=1e-3)


@pytest.mark.parametrize(("rank", "colour"), [("US", GAIN_COLOUR), ("alignment.Japan", SCENARIO_COLOURS[0])])
def test_a_rise_has_the_colour_of_its_direction(files, rank, colour):
    study = sim.compare("status_quo", files["two"], files["consult"], rank=rank, **SIZE)
    assert study.designs()["offered.ci_low"].iloc[0] > 0
    _, offered, *_ = study.figure("designs").axes
    bar = next(shape for shape in offered.get_children() if isinstance(shape, Rectangle))
    assert to_hex(bar.get_facecolor()) == colour


def test_every_route_has_the_same_table(six, run_cli, tmp_path):
    designs = six.designs()
    rows = json.loads(run_cli("results", str(six.path), "--json").out)["designs"]["rows"]
    assert [(row["design"], row["clashes"]) for row in rows] == list(designs["clashes"].items())

    run_cli("export", str(six.path), "--table", "main", "-o", "sheets")
    with next(tmp_path.glob("sheets/*designs.csv")).open(encoding="utf-8-sig", newline="") as file:
        _, _, *cells = csv.reader(file)
    assert [(row[0], float(row[5])) for row in cells] == list(zip(designs["title"], designs["clashes"], strict=True))

    pages = [(six.path / "summary.md").read_text(encoding="utf-8"), run_cli("brief", str(six.path)).out]
    drawn = read_values(six.figure("designs"))
    for row in designs.itertuples():
        start = f"| {row.title} | {math.floor(row.chance + 0.5)}% | {row.least_willing} |"
        assert all(start in page for page in pages)
        (text,) = (text for name, text in drawn.items() if f"Clashes won, {row.title} (" in name)
        assert float(text) == pytest.approx(row.clashes, abs=0.051)


def test_a_clear_leader_is_named(six):
    table = get_table(six)
    assert six.designs().attrs["clashes"]["leader"] == "taiwan"
    assert "With Taiwan" in table.headline


def test_a_tie_names_no_leader(tmp_path):
    """The smallest membership changes nothing if all join, and nothing at the first offer."""
    twins = write_designs(tmp_path, {"one": ("First", "minimum: 1"), "other": ("Second", "minimum: 2")})
    study = sim.compare("status_quo", *twins, **SIZE)
    assert [study.designs().attrs[column]["leader"] for column in ("chance", "clashes")] == [None, None]
    assert not any(title in get_table(study).headline for title in ("First", "Second"))


def test_a_lead_within_the_noise_names_no_leader(six):
    designs = stage.PactDesigns(stage.PactReruns(None, np.arange(40), {}))
    noise = np.random.default_rng(1).normal(size=40)
    samples = {"two": stage._Sample(None, noise - noise.mean() + 0.1), "veto": stage._Sample(None, np.zeros(40))}
    selected = get_table(six).measures["clashes"].selected
    rows = designs._tabulate_column(six.store, "clashes", selected, samples, np.arange(40))
    assert [row["leads"] for row in rows] == [False, False]


@pytest.mark.parametrize(("runs", "leads"), [(29, False), (30, True)])
def test_a_leader_needs_thirty_runs(six, runs, leads):
    ids = np.arange(runs)
    designs = stage.PactDesigns(stage.PactReruns(None, ids, {}))
    samples = {"two": stage._Sample(None, 100.0 + ids), "veto": stage._Sample(None, np.zeros(runs))}
    selected = get_table(six).measures["clashes"].selected
    rows = designs._tabulate_column(six.store, "clashes", selected, samples, ids)
    assert [row["leads"] for row in rows] == [leads, False]


def test_the_assumption_that_reverses_a_lead_is_named(six):
    from sim.studies.analysis.uncertainty.assumptions import make_draw_reader

    ids = np.arange(1000)
    number = six.table("numbers").query("path == 'parameters.provocation'").iloc[0].to_dict()
    (draws,) = make_draw_reader(six.manifest.seed, ids)([number])
    turning_point = np.quantile(draws, 0.25)
    reversal = stage._find_reversal(six.store, ["two", "consult"], draws - turning_point, ids)
    assert (reversal["parameter"], reversal["side"]) == ("parameters.provocation", "below")
    assert reversal["turning_point"] == pytest.approx(turning_point, abs=0.05)

    results = six.material
    rows = [{**row, **reversal} if row["leads"] else row for row in results.rows("design_effects")]
    table = StudyAnswer(replace(results, tables={**results.tables, "design_effects": rows})).designs
    assert "`provocation`" in table.reversal
    assert len(lay_out_page([table.build_page()])) <= 29


def test_each_design_costs_at_most_one_rerun(files, monkeypatch):
    reruns = []
    simulate = pact_terms.simulate_world_batch
    monkeypatch.setattr(pact_terms, "simulate_world_batch", lambda *args: reruns.append(args) or simulate(*args))
    sim.compare("status_quo", files["plain"], files["two"], files["consult"], quick=True, **TINY)
    assert len(reruns) == 2  # the quorum does not matter if all join, and the baseline has the runs without a pact


@pytest.mark.release
def test_unusual_pacts(tmp_path):
    terms = {
        "alone": ("Without the US", "led: false"),
        "imposed": ("Imposed", "in_force: true"),
        "later": ("After a crisis", "when: crisis"),
        "plain": ("As proposed", "minimum: 2"),
    }
    files = write_designs(tmp_path, terms)
    designs = sim.compare("status_quo", *files, **SIZE).designs()
    assert designs.loc["alone", "least_willing"] in ("Australia", "Japan", "Philippines")

    assert designs.index[-1] == "imposed"
    assert math.isnan(designs.loc["imposed", "chance"])
    assert designs.loc["imposed", "offered"] == pytest.approx(designs.loc["plain", "clashes"])
    assert designs.attrs["chance"]["leader"] != "imposed"

    later = sim.compare("status_quo", files[2], quick=True, **SIZE).table("comparison").set_index(["outcome", "scope"])
    assert designs.loc["later", "chance"] == pytest.approx(100 * later.loc[("pact_in_force.ever", "all"), "level_b"])
    assert designs.loc["later", "least_willing"] == ""


@pytest.mark.release
def test_other_policies_are_no_effect_of_the_pact(files, tmp_path):
    tariff = "  - {type: tariff, start: 2027, rate: 50}\n"
    (taxed,) = write_designs(tmp_path, {"taxed": ("With tariffs", "quorum: 2")}, tariff)
    study = sim.compare("status_quo", files["two"], taxed, **SIZE)
    effects = sim.run(taxed, **SIZE).table("pact_effects").set_index(["outcome", "scope"])
    expected = 100 * effects.loc[("flashpoint_deterrence.mean", "all"), "difference"]
    assert study.designs().loc["taxed", "clashes"] == pytest.approx(expected)
    assert any("With tariffs" in line and "50%" in line for line in get_table(study).simulated)


def test_no_column_of_conquest_without_taiwan(files):
    sets = {"include": ["AUS", "JPN", "PHL", "KOR"]}
    designs = sim.compare("status_quo", files["two"], files["consult"], sets=sets, **TINY).designs()
    assert "clashes" in designs
    assert "conquest" not in designs


@pytest.mark.release
@pytest.mark.sample(3)
@pytest.mark.parametrize("route", ["folder", "list", "sweep"])
def test_many_designs_leave_the_reruns_to_the_details(route, run_cli, tmp_path, monkeypatch):
    monkeypatch.setattr(stage, "MAX_RERUN_DESIGNS", 2)
    files = write_designs(tmp_path / "designs", {name: TERMS[name] for name in ("command", "veto", "plain")})
    words = {
        "folder": ["compare", "designs"],
        "list": ["compare", "status_quo", *map(str, files)],
        "sweep": ["sweep", "asian_nato", "--vary", "pact.command=us,veto,national"],
    }[route]
    assert run_cli(*words, *QUICK).code == 0
    (folder,) = (path.parent for path in tmp_path.glob("results/*/manifest.json"))
    assert list(get_table(sim.open_study(folder)).measures) == ["chance", "offered"]

    assert run_cli("results", str(folder), "--details").code == 0
    assert "design_effects" in sim.open_study(folder).manifest.tables
    expected = sim.compare("status_quo", *files, quick=True, **TINY).designs()["clashes"]
    assert sorted(sim.open_study(folder).designs()["clashes"]) == pytest.approx(sorted(expected))


def test_a_study_without_the_tables_shows_its_matrix(six):
    """Earlier releases stored neither table."""
    from sim.api.display import render_rich_as_text

    tables = {name: table for name, table in six.material.tables.items() if not name.startswith("design")}
    answer = StudyAnswer(replace(six.material, tables=tables))
    assert answer.designs is None
    assert "Vietnam" in render_rich_as_text(render_study_for_terminal(answer))
    assert "Vietnam" not in str(six)
