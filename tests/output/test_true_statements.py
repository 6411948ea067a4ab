"""Screens and figures do not suggest a cause, a change or a direction that the runs lack."""

from __future__ import annotations

import re
from dataclasses import replace

import numpy as np
import pytest
from matplotlib.text import Text

import sim
from sim.output.compare.answer.build import build_summary
from sim.output.compare.answer.focus import scope_outcome
from sim.output.compare.answer.study import StudyAnswer
from sim.output.compare.answer.subjects import find_usual_posture, state_levels
from sim.output.compare.answer.title import find_conquests, find_new_conquests
from sim.output.details import build_details_page

pytestmark = pytest.mark.slow

SMALL = {"runs": 32, "until": 2030, "workers": 1}


def read(study) -> str:
    return " ".join(str(study).split())


def read_figure(study, name: str) -> str:
    return read(" ".join(text.get_text() for text in study.figure(name).findobj(Text)))


@pytest.fixture(scope="module")
def tweak() -> sim.Comparison:
    return sim.compare("asian_nato", sets=["Japan.trust_in_us=0.47"], quick=True, **SMALL)


@pytest.mark.release
def test_forces_are_not_stated_if_demographics_and_something_else_differ():
    older = ["B:Japan.working_age_change=-30"]
    armed = {
        "extends": "status_quo",
        "policies": [{"type": "arms_and_technology", "countries": ["JPN"], "change": 0.5}],
    }
    assert "% weaker in 2030" in read(sim.compare("status_quo", "status_quo", sets=older, **SMALL))
    assert "% stronger in 2030" in read(sim.compare("status_quo", armed, **SMALL))
    assert "forces are" not in read(sim.compare("status_quo", armed, sets=older, **SMALL))


@pytest.mark.release
def test_further_invitee_shows_both_quorums_everywhere():
    study = sim.compare("asian_nato", sets=["pact.invited+=KOR"], quick=True, **SMALL)
    for text in (read(study), read_figure(study, "paths"), read(sim.explain(study, outcome="pact", workers=1))):
        assert text.count("4 of 4") == text.count("quorum: 3 of 3") == 1


@pytest.mark.parametrize("other", ["pact.quorum=4", "pact.quorum=3", "pact.in_force=true", "pact.invited-=AUS"])
def test_no_note_unless_unanimity_ends_unasked(other):
    assert not sim.load_scenario("asian_nato", ["pact.invited+=KOR", other]).notes


@pytest.mark.parametrize(("share", "is_marked"), [(0.1, True), (-0.1, False)])
def test_only_more_conquests_are_marked(tweak, share, is_marked):
    results = tweak.material
    rows = [dict(row) for row in results.rows("comparison")]
    for row in rows:
        size = {"conquered.end": share, "alignment.end": -1.5 * share}.get(row["outcome"])
        if size and row["scope"] == "TWN":
            row.update(difference=size, ci_low=size - 0.01, ci_high=size + 0.01)
    edited = replace(results, tables={**results.tables, "comparison": rows})

    assert find_conquests(edited, build_summary(edited)) == ["TWN"]
    assert find_new_conquests(edited, build_summary(edited)) == ["TWN"] * is_marked


@pytest.mark.parametrize(
    ("before", "after", "words"),
    [(0.404, 0.407, "no clear difference"), (0.396, 0.404, ": 0.404, instead of 0.396")],
)
def test_verdict_follows_the_effect_and_not_the_rounding_of_levels(tweak, before, after, words):
    row = {"level_a": before, "level_b": after, "difference": after - before, "ci_low": 0.002, "ci_high": 0.009}
    assert words in state_levels(tweak.material, scope_outcome(tweak.material, "trust.mean", "JPN"), row)


def test_tweak_leaves_drawn_values_to_the_details(tweak):
    assert "Trust in the US" in read(tweak)
    assert "normally drawn" not in read(tweak)
    assert "normally drawn" in str(build_details_page(StudyAnswer(tweak.material)))


def test_tie_of_postures_does_not_depend_on_the_order_of_a_table(tweak):
    assert find_usual_posture(tweak.material, {"network": 0.5, "hedge": 0.5}) == ("hedge", 0.5)


@pytest.mark.release
def test_point_of_a_sweep_has_the_total_tariff_and_only_its_own_changes():
    sector = {
        "name": "sector",
        "extends": "status_quo",
        "policies": [{"type": "tariff", "change": 25, "coverage": 0.3}],
    }
    other = {"name": "other", "extends": "status_quo", "countries": {"India": {"median_age": 50}}}
    sweep = sim.sweep(sector, other, vary={"Japan.tariff": [20, 50]}, **SMALL)
    why = sim.explain(sweep, "Japan", outcome="alignment", saved_scenario="sector", workers=1)
    assert "median age" in read(sweep)
    for text in (read(why), read_figure(why, "why")):
        assert "Japan, US tariff: 20.6% → 57.5%" in text
        assert "→ 50%" not in text
        assert "median age" not in text


@pytest.mark.release
def test_shift_of_postures_in_one_run_is_not_stated():
    policy = {"type": "tariff", "countries": ["China"], "change": 25, "start": 2032}
    scenario = {"extends": "status_quo", "policies": [policy]}
    study = sim.compare("status_quo", scenario, runs=32, seed=3, workers=1, quick=True)
    postures = study.table("countries").query("country == 'VNM' and year == 2045")["posture"]
    before, after = np.reshape(postures.tolist(), (2, 32))
    assert (before != after).sum() == 1
    text = read(sim.explain(study, "Vietnam", workers=1))
    assert "Vietnam's alignment in 2045 is 0.02 higher" in text
    assert "US partner in" not in text


@pytest.mark.slow
@pytest.mark.release
def test_further_invitee_lowers_the_chance_of_a_pact_that_needs_all():
    study = sim.compare("asian_nato", sets=["pact.invited+=KOR"], replicates=200, until=2035, quick=True, workers=1)
    after, before = re.search(r"forms by 2035 in (\d+)% of runs, \D+(\d+)%", " ".join(read(study).split())).groups()
    assert int(after) < int(before)
