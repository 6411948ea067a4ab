"""The coded history agrees with well-known facts about US alliances."""

from __future__ import annotations

from collections.abc import Sequence

import pytest

from sim.evidence.history_records import AlignmentHistory
from sim.extras.history.coding import (
    classify_historical_posture,
    compute_historical_posture_change_rate,
    find_hub_treaty_allies,
    split_history_by_posture_rule,
)


@pytest.mark.parametrize(
    ("years", "bound"),
    [
        ((1951, 1952), "AUS JPN NZL PHL"),
        ((1953,), "AUS JPN KOR NZL PHL"),
        ((1955, 1970, 1979), "AUS JPN KOR NZL PHL THA TWN"),
        ((1980, 1985), "AUS JPN KOR NZL PHL THA"),
        ((1987, 2000, 2018), "AUS JPN KOR PHL THA"),
    ],
)
def test_defence_partners_are_those_of_atop(record: AlignmentHistory, years: Sequence[int], bound: str) -> None:
    assert [" ".join(find_hub_treaty_allies(record, year)) for year in years] == [bound] * len(years)


@pytest.mark.parametrize(
    ("country", "years", "posture"),
    [
        ("TWN", range(1954, 1980), "ally"),  # the treaty ended in 1979 and 1980
        ("TWN", range(1980, 2026), "network"),
        ("NZL", range(1951, 1986), "ally"),  # suspended in 1985 and 1986
        ("NZL", range(1987, 2026), "network"),
        ("PHL", range(1951, 2026), "ally"),  # through the closing of the bases
        ("VNM", range(1979, 1991), "hedge"),  # bound to the Soviet Union, but not to China
        ("MNG", range(1966, 1991), "hedge"),
        ("IND", range(1971, 1991), "hedge"),
        ("VNM", range(1951, 1976), "accommodate"),  # worked with China
        ("KHM", range(1975, 1979), "accommodate"),
        ("KHM", range(2019, 2026), "accommodate"),
        ("IDN", range(1965, 1966), "accommodate"),
    ],
)
def test_postures_of_the_past(record: AlignmentHistory, country: str, years: Sequence[int], posture: str) -> None:
    assert {classify_historical_posture(record, country, year).posture for year in years} == {posture}


def test_no_pact_was_ever_joined(record: AlignmentHistory) -> None:
    """The Southeast Asian treaty made allies."""
    assert all(
        run.posture != "pact" for country in record.chronicles for run in split_history_by_posture_rule(record, country)
    )
    depth = record.evidence.institutions["seato"].depth
    assert depth is not None
    assert classify_historical_posture(record, "THA", 1960).measures["bloc"].value == depth.value
    assert classify_historical_posture(record, "THA", 1978).measures["bloc"].value == 0


def test_a_record_begins_with_independence(record: AlignmentHistory) -> None:
    begins = {code: record.years(code)[0] for code in record.chronicles}
    assert {code: year for code, year in begins.items() if year != 1951} == {
        "MYS": 1957, "SGP": 1965, "BRN": 1984, "PNG": 1975, "KHM": 1953, "LAO": 1953,
    }  # fmt: skip
    assert {record.years(code)[-1] for code in record.chronicles} == {2025}


def test_every_edition_and_today_start_from_the_posture_that_the_record_codes(record: AlignmentHistory) -> None:
    """Otherwise a hindcast would be scored against a change that did not happen."""
    evidence = record.evidence
    for year in (*evidence.editions, 2025):
        countries = (evidence if year == 2025 else evidence.for_edition(year)).countries
        found = {code: classify_historical_posture(record, code, year).posture for code in countries}
        assert found == {code: country.posture.value for code, country in countries.items()}, year
    assert {*find_hub_treaty_allies(record, 2025)} == {
        c for c, own in evidence.countries.items() if own.treaty.value == "in_force"
    }


def test_postures_change_rarely_and_more_rarely_of_late(record: AlignmentHistory) -> None:
    """Once in forty country-years since 1951 and once in seventy since 1990."""
    assert 0.02 < compute_historical_posture_change_rate(record).per_year < 0.03
    assert 0.01 < compute_historical_posture_change_rate(record, 1990).per_year < 0.02
