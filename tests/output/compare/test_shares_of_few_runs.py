"""No share rests on fewer than 20 runs, and a story without a baseline states levels."""

from __future__ import annotations

from dataclasses import replace

import pytest
from figure_values import read_values

import sim
from sim.output.compare.answer.wars import build_wars
from sim.output.compare.details.war_tables import tabulate_scripted_war_results
from sim.output.plotting.figures.comparisons.war import plot_war_outcomes


@pytest.fixture(scope="module")
def attacked():
    return sim.run("taiwan_attacked", replicates=40, until=2029, workers=1).material


@pytest.mark.parametrize(("runs", "is_shown"), [(19, False), (20, True)])
def test_result_if_the_us_fights_needs_20_such_runs(attacked, runs, is_shown):
    wars = attacked.frame("wars").copy()
    wars["worlds"] = 100
    wars.loc[wars["who"].isin(["hub", "JPN"]), ["worlds", "holds"]] = [runs, 0.87]
    results = replace(attacked, tables={**attacked.tables, "wars": wars})

    (war,) = build_wars(results, "taiwan_attacked")
    assert ("87% of those" in " ".join(war.sentences)) == is_shown
    assert ("87%" in read_values(plot_war_outcomes(results)["war"]).values()) == is_shown
    (table,) = tabulate_scripted_war_results(results, "taiwan_attacked")
    assert any(row[3] == "87%" for row in table.rows) == is_shown


@pytest.mark.slow
@pytest.mark.parametrize(("led", "on_us_side"), [(True, 3), (False, 2)])
def test_title_of_a_story_counts_the_sides(led, on_us_side):
    """Indonesia hedges, and Japan stays an ally in a pact without the US."""
    pact = {"type": "formal_pact", "start": 2027, "invited": ["IDN", "JPN"], "in_force": True, "led": led}
    scenario = {"name": "three", "include": ["AUS", "IDN", "JPN"], "policies": [pact]}
    title = sim.run(scenario, replicates=1, until=2028, workers=1).story().title
    assert title.startswith(f"One possible future: the pact forms in 2027; in 2028, {on_us_side} countr")
    assert title.endswith(" with the US and 0 with China")
