"""A table agrees with the text around it, and its rows stand under the right heading."""

from __future__ import annotations

import pytest
from scipy.stats import binomtest

import sim
from sim.common.utils.page import format_markdown_page
from sim.output.compare.details.result_tables import tabulate_headline_differences
from sim.output.compare.details.reversal_tables import tabulate_conclusions
from sim.output.ranking.ranking import build_ranking_sections
from sim.output.sweep.grid_table import tabulate_grid
from sim.output.sweep.summary import build_sweep_summary

pytestmark = pytest.mark.slow

RUNS = 40


@pytest.mark.release
def test_chance_of_a_pact_has_one_interval_in_all_tables() -> None:
    results = sim.compare("status_quo", "asian_nato", "hub_exit", replicates=RUNS, workers=1).material
    chance = results.comparison_rows("pact_in_force.ten_years", "asian_nato")["all"]["level_b"]
    low, high = binomtest(round(RUNS * chance), RUNS).proportion_ci(0.9, method="wilson")
    for tabulate in (tabulate_conclusions, tabulate_headline_differences):
        row = next(row for row in tabulate(results, "asian_nato").rows if "by 2035" in row[0])
        assert f"[+{100 * low:.0f}, +{100 * high:.0f}]" in " ".join(row)
    differences = format_markdown_page(build_ranking_sections(results))
    assert f"({100 * low:.0f}, {100 * high:.0f})" in differences


def test_only_countries_stand_under_the_alignment_of_a_sweep() -> None:
    sweep = sim.sweep("status_quo", vary={"tariff": [0, 50]}, replicates=4, sets={"horizon.end": 2029}, workers=1)
    (table,) = tabulate_grid(build_sweep_summary(sweep.material))
    assert [index for index, style in enumerate(table.row_styles) if style == "group"] == [0, 13]  # 12 countries
    assert "Crises by 2029" in [row[0] for row in table.rows[14:]]
