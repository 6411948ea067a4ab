"""Coding of historical postures: worked examples and general properties."""

from __future__ import annotations

import math
from dataclasses import replace
from itertools import groupby, pairwise

import pytest
from hypothesis import given
from hypothesis import strategies as st

from sim.evidence.history_records import HISTORY_MEASURES, AlignmentHistory
from sim.extras.history.coding import (
    CountryYearMeasurement,
    classify_historical_posture,
    compute_historical_alignment_measures,
    compute_historical_posture_change_rate,
    find_historical_posture_coding_rule,
    split_history_by_posture_rule,
)

DEPTH = st.integers(0, 100).map(lambda hundredth: hundredth / 100)
VOTE = st.just(math.nan) | st.floats(-4, 4)


def measures(hub: float, challenger: float, **others: float) -> dict[str, CountryYearMeasurement]:
    """Build measures without ranges. Votes default to NaN and the others to zero."""
    values = {"hub_work": hub, "challenger_work": challenger, "lean": hub - challenger, "votes": math.nan, **others}
    filled = {name: values.get(name, 0.0) for name in HISTORY_MEASURES}
    return {name: CountryYearMeasurement(value, value, value, ()) for name, value in filled.items()}


def rung(record: AlignmentHistory, found: dict[str, CountryYearMeasurement]) -> int:
    return record.evidence.postures[find_historical_posture_coding_rule(record.rules, found, "value").posture].rung


@pytest.mark.parametrize(
    ("found", "rule"),
    [
        (measures(0.25, 0, bloc=0.25, treaty=1), "treaty_with_hub"),
        (measures(0.6, 0, bloc=0.5, treaty=1), "collective_pact"),
        (measures(0.4, 0.35, treaty=1, troops=0.1), "dormant_treaty"),
        (measures(0.4, 0.35, treaty=1, troops=1), "treaty_with_hub"),
        (measures(0.4, 0.3, treaty=1), "treaty_with_hub"),  # a lean of 0.1 is not below 0.1
        (measures(0.2, 0.29, treaty=1), "treaty_with_hub"),
        (measures(0, 0.3), "sides_with_challenger"),
        (measures(0, 0.25), "neither"),
        (measures(0, 0.25, votes=1.0), "votes_for_challenger"),
        (measures(0, 0.25, votes=-1.0), "neither"),
        (measures(0, 0.2, third=0.8), "bound_to_third_power"),
        (measures(0, 0.5, third=0.8), "sides_with_challenger"),
        (measures(0.3, 0, third=0.8), "works_with_hub"),
        (measures(0, 0, troops=300), "forces_of_hub"),
        (measures(0.3, 0.1), "works_with_hub"),  # though 0.3 - 0.1 is a little less than 0.2 in floats
        (measures(0.35, 0.2), "neither"),
        (measures(0.35, 0.2, votes=-0.1), "votes_for_hub"),
        (measures(0.29, 0), "neither"),
        (measures(0, 0, votes=-4), "neither"),
        (measures(0, 0, votes=4), "neither"),
    ],
)
def test_the_first_rule_that_holds_gives_the_posture(
    record: AlignmentHistory, found: dict[str, CountryYearMeasurement], rule: str
) -> None:
    assert find_historical_posture_coding_rule(record.rules, found, "value").id == rule


@given(DEPTH, DEPTH, DEPTH, st.sampled_from([0.0, 1.0]), VOTE, st.floats(0, 50))
def test_posture_is_monotonic_in_cooperation(
    record: AlignmentHistory, low: float, high: float, other: float, treaty: float, votes: float, troops: float
) -> None:
    low, high = min(low, high), max(low, high)
    rest = {"treaty": treaty, "votes": votes, "troops": troops}
    assert rung(record, measures(low, other, **rest)) <= rung(record, measures(high, other, **rest))
    assert rung(record, measures(other, low, **rest)) >= rung(record, measures(other, high, **rest))


@pytest.mark.slow
@given(DEPTH, DEPTH, st.sampled_from([0.0, 1.0]), VOTE, VOTE)
def test_votes_settle_ties_and_nothing_else(
    record: AlignmentHistory, hub: float, challenger: float, treaty: float, one: float, other: float
) -> None:
    first, second = (rung(record, measures(hub, challenger, treaty=treaty, votes=votes)) for votes in (one, other))
    lean = round(hub - challenger, 9)
    if first != second:
        assert not treaty
        assert -0.25 <= lean < -0.2 or 0.15 <= lean < 0.2
    if first == second or math.isnan(one) or math.isnan(other):
        return
    assert (first > second) == (one < other)


@given(DEPTH, DEPTH, VOTE)
def test_nobody_is_an_ally_without_a_treaty_or_sides_with_the_challenger_with_one(
    record: AlignmentHistory, hub: float, challenger: float, votes: float
) -> None:
    rule = find_historical_posture_coding_rule(record.rules, measures(hub, challenger, votes=votes), "value")
    assert rule.posture in ("accommodate", "hedge", "network")
    rule = find_historical_posture_coding_rule(record.rules, measures(hub, challenger, votes=votes, treaty=1), "value")
    assert rule.posture in ("hedge", "ally")


@pytest.mark.slow
@given(st.data())
def test_a_measure_lies_in_its_range_and_names_its_facts(record: AlignmentHistory, data: st.DataObject) -> None:
    country = data.draw(st.sampled_from(sorted(record.chronicles)))
    year = data.draw(st.sampled_from(record.years(country)))
    for name, found in compute_historical_alignment_measures(record, country, year).items():
        if math.isnan(found.value):
            assert name == "votes"
            assert not found.facts
            continue
        ends = sorted((found.to_challenger, found.to_hub))
        assert ends[0] <= found.value <= ends[1]
        assert found.facts or not found.value
        for fact in found.facts:
            assert fact.begin <= year
            assert name in ("troops", "votes") or fact.end is None or year <= fact.end
            assert fact.source


def test_measures_of_a_year_by_hand(record: AlignmentHistory) -> None:
    """Thailand 1955: Manila Pact 0.3 and SEATO 0.25 beside 0.5 in its chronicle, China 0; 299 soldiers."""
    found = compute_historical_alignment_measures(record, "THA", 1955)
    assert {name: one.value for name, one in found.items()} == {
        "treaty": 1, "bloc": 0.25, "troops": 0.299, "hub_work": 0.5, "challenger_work": 0, "lean": 0.5, "third": 0,
        "votes": pytest.approx(math.nan, nan_ok=True),
    }  # fmt: skip
    assert [fact.text for fact in found["treaty"].facts] == [
        record.evidence.institutions[name].name for name in ("usa_tha", "seato")
    ]
    assert (found["lean"].to_challenger, found["lean"].to_hub) == (0.38 - 0.02, 0.62)


def test_coding_firm_if_the_ranges_allow_one_posture(record: AlignmentHistory) -> None:
    """New Zealand's intelligence tie is deep whatever its range; Taiwan's work, 0.35, may be as low as 0.2."""
    assert classify_historical_posture(record, "NZL", 1990).firm
    assert not classify_historical_posture(record, "TWN", 1990).firm
    assert not classify_historical_posture(
        record, "THA", 2020
    ).firm  # 0.4 against 0.35: another judge would call it an ally


@pytest.mark.slow
def test_periods_cover_each_year_once(record: AlignmentHistory) -> None:
    for country in record.chronicles:
        found = split_history_by_posture_rule(record, country)
        assert [year for run in found for year in range(run.begin, run.end + 1)] == list(record.years(country))
        assert all(before.rule != after.rule for before, after in pairwise(found))
        assert all(run.begin <= year <= run.end for run in found for year in run.doubtful)


def test_changes_are_counted_between_years(record: AlignmentHistory) -> None:
    """New Zealand alone: one change in the 74 steps from 1951 to 2025, none in the 35 since 1990."""
    alone = replace(record, chronicles={"NZL": record.chronicles["NZL"]})
    assert (
        compute_historical_posture_change_rate(alone).changes,
        compute_historical_posture_change_rate(alone).country_years,
    ) == (1, 74)
    assert (
        compute_historical_posture_change_rate(alone, 1990).changes,
        compute_historical_posture_change_rate(alone, 1990).country_years,
    ) == (0, 35)
    assert (
        compute_historical_posture_change_rate(alone, 1986).changes,
        compute_historical_posture_change_rate(alone, 1987).changes,
    ) == (
        1,
        0,
    )
    both = replace(record, chronicles={code: record.chronicles[code] for code in ("NZL", "KHM")})
    postures = [classify_historical_posture(record, "KHM", year).posture for year in record.years("KHM")]
    assert compute_historical_posture_change_rate(both).changes == 1 + len(list(groupby(postures))) - 1
