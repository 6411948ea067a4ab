"""The records of `seeds/history/`: dated facts since 1951, and the rules that code postures from them."""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from sim.errors import SourceLocation
from sim.evidence.loader import Evidence
from sim.evidence.records import ParameterDefinition, SourcedParameter, index_definitions_by_name

VOTES = "votes"


def _define_measure(name: str, unit: str, meaning: str) -> ParameterDefinition:
    return ParameterDefinition(name, unit, meaning, mechanism="choice")


HISTORY_MEASURES = index_definitions_by_name(
    _define_measure("treaty", "index", "1 when a defence treaty with the hub binds, else 0"),
    _define_measure("bloc", "share", "depth of the deepest defence body of the hub and at least 3 countries"),
    _define_measure("troops", "thousand_persons", "personnel of the hub in the country"),
    _define_measure("hub_work", "share", "depth of security work with the hub"),
    _define_measure("challenger_work", "share", "depth of security work with the challenger"),
    _define_measure("lean", "signed_share", "depth of the work with the hub less that with the challenger"),
    _define_measure("third", "share", "depth of the tie to a third power"),
    _define_measure(VOTES, "index", "distance of votes to the hub less that to the challenger"),
)
"""The measures of a country and year that a coding rule can test."""


@dataclass(frozen=True, slots=True)
class SecurityTiePeriod:
    """The depth of a security tie from `begin` to `end`, inclusive. The note of `depth` describes the tie."""

    begin: int
    end: int
    depth: SourcedParameter


@dataclass(frozen=True, slots=True)
class HistoricalSecurityTiesRecord:
    """The history of one country's security ties.

    Attributes:
        begin: The first year: that of independence, or the first year of the whole history.
        note: Why it begins in that year, and which government it refers to.
        source: The ids of the sources for that note.
        spans: The ties with `hub`, `challenger` and `others`. The first two cover each year exactly once.
        address: The location of its file.
    """

    begin: int
    note: str
    source: tuple[str, ...]
    spans: Mapping[str, tuple[SecurityTiePeriod, ...]]
    address: SourceLocation


@dataclass(frozen=True, slots=True)
class ValuesByCountryAndYear:
    """A value for each country in selected years, such as the number of troops.

    Attributes:
        source: The ids of its sources.
        years: The years, in ascending order.
        counts: One value per year, by country code; None if there was nothing to count.
        address: The location of its file.
    """

    source: tuple[str, ...]
    years: tuple[int, ...]
    counts: Mapping[str, Sequence[float | None]]
    address: SourceLocation

    def get_latest(self, country: str, year: int) -> tuple[int, float | None]:
        """Return the year and value of the latest count up to `year`, or `(year, None)` before the first count."""
        index = bisect_right(self.years, year) - 1
        if index < 0:
            return year, None
        return self.years[index], self.counts[country][index]


@dataclass(frozen=True, slots=True)
class PostureCodingCondition:
    """The condition `at_least <= measure < below`. Either bound may be None."""

    measure: str
    at_least: SourcedParameter | None
    below: SourcedParameter | None


@dataclass(frozen=True, slots=True)
class PostureClassificationRule:
    """A rule that assigns a posture if all its conditions hold. The last rule has no conditions."""

    id: str
    posture: str
    meaning: str
    conditions: tuple[PostureCodingCondition, ...]
    address: SourceLocation


@dataclass(frozen=True, eq=False)
class AlignmentHistory:
    """The content of `seeds/history/`.

    Attributes:
        evidence: The evidence that defines its countries and institutions.
        begin: The first year.
        end: The last year.
        rules: The coding rules, in the order in which they are tried.
        chronicles: The security ties of each country, by code.
        troops: The hub's personnel in each country, in thousands.
        votes: The distance of UN ideal points to the hub minus that to the challenger; negative is closer to the hub.
        alignment: The observed alignment index, for consecutive years; None if the evidence has none.
    """

    evidence: Evidence
    begin: int
    end: int
    rules: tuple[PostureClassificationRule, ...]
    chronicles: Mapping[str, HistoricalSecurityTiesRecord]
    troops: ValuesByCountryAndYear
    votes: ValuesByCountryAndYear
    alignment: ValuesByCountryAndYear | None = None

    def years(self, country: str) -> range:
        """Return the years that a country's history covers."""
        return range(self.chronicles[country].begin, self.end + 1)
