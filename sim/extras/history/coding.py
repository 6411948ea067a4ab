"""Code the observed posture of each country and year from the dated facts and rules in `seeds/history/`.

The fields of the results are the keys of `pactsim history --json`.
"""

from __future__ import annotations

import math
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from functools import lru_cache
from itertools import chain, groupby, pairwise
from typing import Literal, NamedTuple

from sim.errors import InputError, InputProblem
from sim.evidence.history_records import (
    VOTES,
    AlignmentHistory,
    PostureClassificationRule,
    PostureCodingCondition,
    ValuesByCountryAndYear,
)
from sim.evidence.records import SECURITY_KINDS, InstitutionRecord

COMPARISON_DIGITS = 9
"""Measures are rounded to this many digits before a comparison, so that 0.3 - 0.1 is not below 0.2."""

END_OF_COLD_WAR = 1990
"""The rate of posture changes since this year is reported separately."""

_MIN_BLOC_COUNTRIES = 3
_FALLBACK_MEASURES = ("hub_work", "challenger_work", "third")  # cited for the rule that has no conditions


# --- Measures of a country and year -------------------------------------------------------------------------------
@dataclass(frozen=True, slots=True)
class DatedHistoryRecord:
    """A sourced fact that holds from `begin` to `end`. `end` is None if it still holds."""

    begin: int
    end: int | None
    text: str
    source: tuple[str, ...]
    address: str


class CountryYearMeasurement(NamedTuple):
    """The value of one measure for a country and year.

    Attributes:
        value: The central value; NaN if there is nothing to measure, such as the votes of a state without a UN seat.
        to_challenger: The end of its range that favours the challenger's side.
        to_hub: The end of its range that favours the hub's side.
        facts: The facts that it is based on.
    """

    value: float
    to_challenger: float
    to_hub: float
    facts: tuple[DatedHistoryRecord, ...]


def compute_historical_alignment_measures(
    history: AlignmentHistory, country: str, year: int
) -> dict[str, CountryYearMeasurement]:
    """Compute each of `HISTORY_MEASURES` for a country in a year of its history."""
    evidence = history.evidence
    with_hub = _find_shared_institutions(history, country, evidence.hub.iso3, year)
    with_challenger = _find_shared_institutions(history, country, evidence.challenger.iso3, year)
    treaties = [institution for institution in with_hub if institution.duty]
    blocs = [treaty for treaty in treaties if len(evidence.countries.keys() & treaty.members) >= _MIN_BLOC_COUNTRIES]

    treaty_facts = _merge_facts(tie.facts for tie in _iter_institution_ties(treaties))
    has_treaty = float(bool(treaties))
    hub = _find_deepest_tie(_iter_recorded_ties(history, country, "hub", year), _iter_institution_ties(with_hub))
    challenger = _find_deepest_tie(
        _iter_recorded_ties(history, country, "challenger", year), _iter_institution_ties(with_challenger)
    )
    # A deeper tie with the challenger favours the challenger, so the ends of its range change places.
    challenger = challenger._replace(to_challenger=challenger.to_hub, to_hub=challenger.to_challenger)
    third = _find_deepest_tie(_iter_recorded_ties(history, country, "others", year))
    lean = CountryYearMeasurement(
        value=hub.value - challenger.value,
        to_challenger=hub.to_challenger - challenger.to_challenger,
        to_hub=hub.to_hub - challenger.to_hub,
        facts=hub.facts + challenger.facts,
    )
    return {
        "treaty": CountryYearMeasurement(has_treaty, has_treaty, has_treaty, treaty_facts),
        "bloc": _find_deepest_tie(_iter_institution_ties(blocs)),
        "troops": _get_latest_count_measurement(
            history.troops, country, year, "{:,.0f} soldiers of the hub", scale=1000
        ),
        "hub_work": hub,
        "challenger_work": challenger,
        "lean": lean,
        "third": CountryYearMeasurement(third.value, third.value, third.value, third.facts),
        VOTES: _get_latest_count_measurement(
            history.votes, country, year, "votes {:+.2f} nearer to the challenger than to the hub"
        ),
    }


def _find_shared_institutions(
    history: AlignmentHistory, country: str, power: str, year: int
) -> list[InstitutionRecord]:
    """Return the security institutions that include a country and a power. The year in which one ends still counts."""
    shared = []
    for institution in history.evidence.institutions.values():
        is_binding = institution.year <= year and (institution.ended is None or year <= institution.ended)
        if is_binding and institution.kind in SECURITY_KINDS and {country, power} <= set(institution.members):
            shared.append(institution)
    return shared


def _iter_institution_ties(institutions: Iterable[InstitutionRecord]) -> Iterator[CountryYearMeasurement]:
    for body in institutions:
        fact = DatedHistoryRecord(body.year, body.ended, body.name, body.source, str(body.address))
        yield CountryYearMeasurement(body.depth.value, body.depth.low, body.depth.high, (fact,))


def _iter_recorded_ties(
    history: AlignmentHistory, country: str, side: str, year: int
) -> Iterator[CountryYearMeasurement]:
    for span in history.chronicles[country].spans[side]:
        if span.begin <= year <= span.end:
            depth = span.depth
            fact = DatedHistoryRecord(span.begin, span.end, depth.note, depth.source, str(depth.address))
            yield CountryYearMeasurement(depth.value, depth.low, depth.high, (fact,))


def _find_deepest_tie(*groups: Iterable[CountryYearMeasurement]) -> CountryYearMeasurement:
    """Combine the ties with one side: the relationship is as deep as the deepest of them."""
    ties = [CountryYearMeasurement(0.0, 0.0, 0.0, ()), *chain(*groups)]
    values, lows, highs, _ = zip(*ties, strict=True)
    facts = _merge_facts(tie.facts for tie in ties if tie.value == max(values))
    return CountryYearMeasurement(max(values), max(lows), max(highs), facts)


def _get_latest_count_measurement(
    table: ValuesByCountryAndYear, country: str, year: int, template: str, scale: float = 1
) -> CountryYearMeasurement:
    """Return the latest count, with a fact whose text is `template` formatted with the scaled value."""
    count_year, value = table.get_latest(country, year)
    if value is None:
        return CountryYearMeasurement(math.nan, math.nan, math.nan, ())
    text = f"{template.format(value * scale)} ({count_year})"
    fact = DatedHistoryRecord(count_year, count_year, text, table.source, str(table.address))
    return CountryYearMeasurement(value, value, value, (fact,))


# --- Coding postures ----------------------------------------------------------------------------------------------
@dataclass(frozen=True, slots=True)
class ObservedPosture:
    """The observed posture of a country in a year, with the reasons for it.

    Attributes:
        country: The country code.
        year: The year.
        posture: The name of the posture.
        rule: The ID of the first rule that matched.
        firm: Whether the posture is the same at both ends of the ranges of the estimated depths.
        measures: All measures, by name.
        facts: The facts behind the measures that the rule tests.
    """

    country: str
    year: int
    posture: str
    rule: str
    firm: bool
    measures: Mapping[str, CountryYearMeasurement]
    facts: tuple[DatedHistoryRecord, ...]


def classify_historical_posture(history: AlignmentHistory, country: str, year: int) -> ObservedPosture:
    """Code the posture of a country in a year.

    Raises:
        InputError: The country's history does not cover the year.
    """
    years = history.years(country)
    if year not in years:
        message = f"the record of {country} is from {years[0]} to {years[-1]} and does not cover {year}"
        raise InputError([InputProblem(history.chronicles[country].address, "", message)])
    measures = compute_historical_alignment_measures(history, country, year)
    rule = find_historical_posture_coding_rule(history.rules, measures, "value")
    challenger_end = find_historical_posture_coding_rule(history.rules, measures, "to_challenger")
    hub_end = find_historical_posture_coding_rule(history.rules, measures, "to_hub")
    firm = challenger_end.posture == rule.posture == hub_end.posture

    tested = [condition.measure for condition in rule.conditions] or _FALLBACK_MEASURES
    facts = _merge_facts(measures[name].facts for name in tested)
    return ObservedPosture(country, year, rule.posture, rule.id, firm, measures, facts)


def find_historical_posture_coding_rule(
    rules: Iterable[PostureClassificationRule],
    measures: Mapping[str, CountryYearMeasurement],
    end: Literal["value", "to_challenger", "to_hub"],
) -> PostureClassificationRule:
    """Return the first rule whose conditions hold, using the field `end` of each measurement."""

    def holds(condition: PostureCodingCondition) -> bool:
        value: float = round(getattr(measures[condition.measure], end), COMPARISON_DIGITS)
        at_least = condition.at_least.value if condition.at_least else -math.inf
        below = condition.below.value if condition.below else math.inf
        return at_least <= value < below  # never true of NaN

    return next(rule for rule in rules if all(map(holds, rule.conditions)))


@lru_cache(maxsize=8)
def classify_all_historical_postures(history: AlignmentHistory) -> dict[str, tuple[ObservedPosture, ...]]:
    """Code every year of every country."""
    postures = {}
    for country in history.chronicles:
        postures[country] = tuple(
            classify_historical_posture(history, country, year) for year in history.years(country)
        )
    return postures


def _merge_facts(groups: Iterable[Iterable[DatedHistoryRecord]]) -> tuple[DatedHistoryRecord, ...]:
    """Concatenate groups of facts, dropping repeats."""
    return tuple(dict.fromkeys(chain.from_iterable(groups)))


# --- Summaries ----------------------------------------------------------------------------------------------------
@dataclass(frozen=True, slots=True)
class PosturePeriod:
    """Consecutive years in which the same rule codes a country. In the `doubtful` years the coding is not firm."""

    country: str
    begin: int
    end: int
    posture: str
    rule: str
    doubtful: tuple[int, ...]
    facts: tuple[DatedHistoryRecord, ...]


def split_history_by_posture_rule(history: AlignmentHistory, country: str) -> list[PosturePeriod]:
    """Divide a country's history into periods in which one rule applies."""
    periods = []
    for _, group in groupby(classify_all_historical_postures(history)[country], key=lambda coded: coded.rule):
        years = list(group)
        first = years[0]
        facts = _merge_facts(coded.facts for coded in years)
        doubtful = tuple(coded.year for coded in years if not coded.firm)
        periods.append(PosturePeriod(country, first.year, years[-1].year, first.posture, first.rule, doubtful, facts))
    return periods


class PostureChangeRate(NamedTuple):
    """The frequency of posture changes.

    Attributes:
        changes: The number of changes from one year to the next.
        country_years: The number of pairs of consecutive years, summed over countries.
        per_year: Their ratio; NaN if there are no years.
    """

    changes: int
    country_years: int
    per_year: float


def compute_historical_posture_change_rate(history: AlignmentHistory, since: int = 0) -> PostureChangeRate:
    """Compute how often countries changed their posture, from the year `since` onwards."""
    changed = []
    for postures in classify_all_historical_postures(history).values():
        changed += [before.posture != after.posture for before, after in pairwise(postures) if before.year >= since]
    rate = sum(changed) / len(changed) if changed else math.nan
    return PostureChangeRate(sum(changed), len(changed), rate)


def find_hub_treaty_allies(history: AlignmentHistory, year: int) -> list[str]:
    """Return the countries that had a defence treaty with the hub in a year."""
    postures = chain.from_iterable(classify_all_historical_postures(history).values())
    return [coded.country for coded in postures if coded.year == year and coded.measures["treaty"].value]
