"""Tests of the `wars` table and of the sentences that report it."""

from __future__ import annotations

import re
from pathlib import Path
from types import ModuleType

import numpy as np
import pandas as pd
import pytest

import sim
from sim.output.compare.answer.wars import build_wars
from sim.output.compare.details.war_tables import tabulate_scripted_war_results
from sim.studies.analysis.runs.stored_worlds import StoredWorldTrajectories
from sim.studies.analysis.tables.build import build_study_analysis_tables
from sim.studies.analysis.tables.wars import ScriptedWarStatistics

WORLDS = 10


def make_war_frames(small: ModuleType) -> dict[str, pd.DataFrame]:
    """Return tables in which BBB is attacked in 2027 in every world of `storm`.

    The hub fights in six worlds. AAA lends bases in four and fights in one. BBB is conquered in one of the six worlds
    in which the hub fights, and in three of the other four.
    """
    frames = small.make_frames(replicates=WORLDS)
    countries, theatre, storm = frames["countries"], frames["theatre"], {"scenario": "storm", "year": 2027}
    small.set_where(countries, "war", 3.0, **storm, country="BBB")
    small.set_where(countries, "war", 1.0, **storm, country="AAA", replicate=range(4))
    small.set_where(countries, "war", 2.0, **storm, country="AAA", replicate=4)
    small.set_where(countries, "fallen", 1.0, **storm, country="BBB", replicate=[0, 6, 7, 8])
    small.set_where(countries, "war_loss", 10.0, **storm, country="AAA", replicate=range(6))
    small.set_where(theatre, "hub_fights", 1.0, **storm, replicate=range(6))
    small.set_where(countries, "war", 3.0, scenario="calm", year=2028, country="BBB", replicate=0)  # by chance
    return frames


@pytest.mark.slow
def test_wars_table_counts_helpers_and_survival(small: ModuleType, tmp_path: Path) -> None:
    study = small.write_small_study(tmp_path, make_war_frames(small), replicates=WORLDS)
    wars = build_study_analysis_tables(study)["wars"]
    assert set(wars["scenario"]) == {"storm"}
    assert set(wars["year"]) == {2027}
    rows = wars.set_index("who")
    assert rows["comes"].to_dict() == {"all": 1, "hub": 0.6, "no_hub": 0.4, "AAA": 0.5, "BBB": 1}
    assert rows["holds"].to_dict() == pytest.approx({"all": 0.6, "hub": 5 / 6, "no_hub": 0.25, "AAA": 0.8, "BBB": 0.6})
    assert rows.loc["AAA", ["fights", "loss", "loss_with_hub"]].tolist() == [0.1, 6, 10]
    assert pd.isna(rows.loc["all", "difference"])  # the calm has no such war
    subset = pd.DataFrame(
        ScriptedWarStatistics(
            *map(StoredWorldTrajectories(study).panel, ("countries", "theatre")), study.manifest
        ).build_rows(np.array([6, 7]))
    ).set_index("who")
    assert subset["holds"].to_dict() == {"all": 0, "no_hub": 0, "BBB": 0}


@pytest.mark.slow
def test_same_war_in_two_scenarios_gives_a_paired_difference(small: ModuleType, tmp_path: Path) -> None:
    frames = make_war_frames(small)
    calm = {"scenario": "calm", "year": 2027, "country": "BBB"}
    small.set_where(frames["countries"], "war", 3.0, **calm)
    small.set_where(frames["countries"], "fallen", 1.0, **calm, replicate=[0, 1, 2, 6, 7, 8])
    wars = build_study_analysis_tables(small.write_small_study(tmp_path, frames, replicates=WORLDS))["wars"].set_index(
        ["scenario", "who"]
    )
    assert wars.loc[("storm", "all"), "difference"] == pytest.approx(0.2)


@pytest.fixture(scope="module")
def study() -> sim.Comparison:
    return sim.compare("taiwan_attacked", "taiwan_attacked_member", "taiwan_attacked_us_retreat", replicates=150)


@pytest.mark.slow
@pytest.mark.release
def test_summary_matches_the_wars_table(study: sim.Comparison) -> None:
    wars = study.table("wars").set_index(["scenario", "who"])
    (war,) = build_wars(study.material, "taiwan_attacked_member")
    rows, before = wars.loc["taiwan_attacked_member"], wars.loc[("taiwan_attacked", "all"), "holds"]
    shares = [rows.loc["all", "holds"], before, rows.loc["hub", "comes"], *rows.loc[["hub", "no_hub"], "holds"]]
    printed = [float(number) for number in re.findall(r"(\d+)%", " ".join(war.sentences))]
    assert printed == pytest.approx([*(100 * share for share in shares), rows.loc["TWN", "loss"]], abs=0.501)


@pytest.mark.release
def test_conquered_countries_take_no_side(study: sim.Comparison) -> None:
    fallen = study.table("countries").query("fallen == 1")
    assert set(fallen["posture"]) == {"conquered"}
    assert study.levels("posture.accommodate.end", of="Taiwan")["mean"].max() < 0.1
    assert "Taiwan sides with" not in sim.brief(study).markdown()


@pytest.mark.slow
def test_war_table_shows_published_cost_estimates(study: sim.Comparison) -> None:
    (table,) = tabulate_scripted_war_results(study.material, "taiwan_attacked")
    cells = {row[0]: row for row in table.rows}
    assert cells["All"][-1] == "40"
    assert next(row for name, row in cells.items() if "Korea" in name)[-1] == "23"
    assert next(row for name, row in cells.items() if "Australia" in name)[-1] == "\N{EM DASH}"


@pytest.mark.slow
@pytest.mark.release
def test_explanation_reports_how_often_the_country_is_conquered() -> None:
    explanation = sim.explain("taiwan_attacked", "TWN", 2032, runs=60)
    fallen = explanation.table("countries").query("country == 'TWN' and year == 2032")["fallen"].mean()
    assert f"Conquered in {100 * fallen:.0f}" in explanation.answer()[0]
    conquered = sim.explain(
        "status_quo", "TWN", 2032, runs=3, sets=["policies.c={type: conquest, start: 2029, countries: [TWN]}"]
    )
    assert "Conquered in 100% of runs" in conquered.answer()[0]
