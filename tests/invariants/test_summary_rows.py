"""Invariant: the scenario decides which rows a summary has, and the seed does not."""

from __future__ import annotations

import pytest
from summary_checks import simulate_with_parent

import sim
from sim.output.compare.answer.blocks import tabulate_countries, tabulate_region
from sim.output.compare.answer.build import build_summary

KINDS_OF_SUMMARY = {
    "a run": "status_quo",
    "no pact": "us_retreat",
    "hardly any effect": "car_tariffs",
    "an offered pact": "asian_nato",
    "a pact and another change": "asian_nato_with_tariffs",
    "a pact without the US": "spokes_ally_among_themselves",
    "a war": "taiwan_attacked",
    "a war and a pact": "taiwan_attacked_asian_nato",
    "other countries and years": "pacific_pact_1951",
}


def outline(study: sim.Study) -> tuple[object, ...]:
    """Return the parts, columns and rows of a study's summary, without any result."""
    summary = build_summary(study.material)
    tables = [
        (table.headers, [row[0] for row in table.rows])
        for table in (tabulate_countries(summary), tabulate_region(summary))
    ]
    voters = summary.pact and [vote.code for vote in summary.pact.votes]
    wars = [(war.year, war.attacked) for war in summary.wars]
    return summary.simulated, voters, wars, tables, summary.notes


@pytest.mark.sample(9)
@pytest.mark.slow
@pytest.mark.parametrize("name", KINDS_OF_SUMMARY.values(), ids=KINDS_OF_SUMMARY)
def test_summary_keeps_its_rows_under_three_seeds(name: str) -> None:
    first, *others = (outline(simulate_with_parent(name, seed)) for seed in (2026, 1, 2))
    assert others == [first] * 2
