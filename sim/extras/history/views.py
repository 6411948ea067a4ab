"""What `pactsim history` shows of one country or of all, in one year or in all."""

from __future__ import annotations

import math
from collections.abc import Sequence
from dataclasses import asdict
from typing import Any

import numpy as np

from sim.common.schema.labels import label_posture, replace_roles_with_power_names
from sim.common.utils.page import Block
from sim.common.utils.text_table import RowStyle, TextTable
from sim.errors import InputError
from sim.evidence.history_records import HISTORY_MEASURES, AlignmentHistory
from sim.extras.history.coding import (
    END_OF_COLD_WAR,
    CountryYearMeasurement,
    DatedHistoryRecord,
    ObservedPosture,
    PosturePeriod,
    classify_historical_posture,
    compute_historical_posture_change_rate,
    find_hub_treaty_allies,
    split_history_by_posture_rule,
)
from sim.studies.simulation.provenance import extract_evidence_for_analysis

_DOUBTFUL_NOTE = "Doubtful: years in which the estimated depth ranges also allow another posture."


class HistoryViews:
    """Describes the history as data for `--json` and as text. A `code` of None stands for all countries."""

    def __init__(self, record: AlignmentHistory) -> None:
        self.record = record
        self.evidence = record.evidence
        self.metadata = extract_evidence_for_analysis(record.evidence, ())

    def describe_periods(self, code: str | None) -> tuple[dict[str, Any], list[Block]]:
        """Describe the periods in which one rule codes a country."""
        record = self.record
        periods = []
        for country in [code] if code else record.chronicles:
            periods += split_history_by_posture_rule(record, country)
        rates = {year: compute_historical_posture_change_rate(record, year) for year in (record.begin, END_OF_COLD_WAR)}
        data = {
            "begin": record.begin,
            "end": record.end,
            "rules": [{"id": rule.id, "posture": rule.posture, "meaning": rule.meaning} for rule in record.rules],
            "runs": list(map(asdict, periods)),
            "change_rate": {year: rate._asdict() for year, rate in rates.items()},
        }
        if code:
            return data, self._explain_periods(code, periods)
        sentences = [
            f"Since {year}: {rate.changes} changes of posture in {rate.country_years:,} country-years, "
            f"or {rate.per_year:.3f} per country-year."
            for year, rate in rates.items()
        ]
        return data, [self._tabulate_periods(periods), *sentences, f"{_DOUBTFUL_NOTE} Facts: pactsim history THA"]

    def describe_year(self, code: str | None, year: int) -> tuple[dict[str, Any], list[Block]]:
        """Describe the postures in one year."""
        record = self.record
        if not record.begin <= year <= record.end:
            raise InputError.at("--year", f"{year} is outside the historical record, {record.begin} to {record.end}")
        partners = find_hub_treaty_allies(record, year)
        countries = [code] if code else [country for country in record.chronicles if year in record.years(country)]
        codings = [classify_historical_posture(record, country, year) for country in countries]
        data = {"year": year, "partners": partners, "countries": list(map(_serialize_coding, codings))}
        if code:
            return data, self._explain_coding(codings[0])
        return data, [
            self._tabulate_codings(codings),
            self._name_powers(f"Bound to the hub by a defence treaty: {', '.join(partners) or 'none'}."),
            f"Each power's column is the depth of security cooperation, 0 to 1. {_DOUBTFUL_NOTE}",
        ]

    def _tabulate_periods(self, periods: Sequence[PosturePeriod]) -> TextTable:
        """Tabulate the periods of all countries, naming each country in its first row."""
        rows = []
        for period in periods:
            is_first = period.begin == self.record.chronicles[period.country].begin
            name = self.evidence.countries[period.country].name if is_first else ""
            rows.append((name, _format_years(period), *self._label_coding(period), _format_doubtful_years(period)))
        return TextTable(("country", "years", "posture", "coding rule", "doubtful"), rows)

    def _explain_periods(self, code: str, periods: Sequence[PosturePeriod]) -> list[Block]:
        """Tabulate the periods of one country, each followed by its facts."""
        rows = []
        styles: list[RowStyle] = []
        for period in periods:
            summary = ": ".join(self._label_coding(period))
            if period.doubtful:
                summary += f"; doubtful in {_format_doubtful_years(period)} years"
            rows += [(_format_years(period), summary, ""), *map(self._format_fact, period.facts)]
            styles.append("group")
            styles += [""] * len(period.facts)
        chronicle = self.record.chronicles[code]
        return [
            f"{code}, {self.evidence.countries[code].name}",
            self._name_powers(chronicle.note),
            str(chronicle.address),
            TextTable(("years", "facts", "sources"), rows, row_styles=styles),
            _DOUBTFUL_NOTE,
        ]

    def _tabulate_codings(self, codings: Sequence[ObservedPosture]) -> TextTable:
        """Tabulate each country's posture, security cooperation and US troops in one year."""
        rows = [
            (
                self.evidence.countries[coding.country].name,
                *self._label_coding(coding),
                f"{coding.measures['hub_work'].value:.2f}",
                f"{coding.measures['challenger_work'].value:.2f}",
                f"{1000 * np.nan_to_num(coding.measures['troops'].value):,.0f}",
                "" if coding.firm else "doubtful",
            )
            for coding in codings
        ]
        powers = (self.evidence.hub.name, self.evidence.challenger.name)
        return TextTable(("country", "posture", "coding rule", *powers, "troops", ""), rows)

    def _explain_coding(self, coding: ObservedPosture) -> list[Block]:
        """Give the rule, the measures and the facts behind the posture of one country in one year."""
        rule = next(rule for rule in self.record.rules if rule.id == coding.rule)
        required = {}
        for condition in rule.conditions:
            bounds = (("at least", condition.at_least), ("below", condition.below))
            required[condition.measure] = " and ".join(f"{words} {bound.value:g}" for words, bound in bounds if bound)
        rows = []
        for name, measure in coding.measures.items():
            meaning = self._name_powers(HISTORY_MEASURES[name].meaning)
            rows.append((meaning, *_format_measure(measure), required.get(name, "")))

        posture, rule_name = self._label_coding(coding)
        doubt = "" if coding.firm else "  (doubtful)"
        return [
            f"{self.evidence.countries[coding.country].name} {coding.year}: {posture}{doubt}",
            f"{rule_name}: {self._name_powers(rule.meaning)}.",
            str(rule.address),
            TextTable(("measure", "value", "range", "required"), rows),
            *("  {}: {} [{}; {}]".format(*self._format_fact(fact), fact.address) for fact in coding.facts),
        ]

    def _label_coding(self, coded: ObservedPosture | PosturePeriod) -> tuple[str, str]:
        """Return the labels of a posture and of the rule that gave it."""
        return label_posture(coded.posture, self.metadata), self._name_powers(coded.rule.replace("_", " "))

    def _format_fact(self, fact: DatedHistoryRecord) -> tuple[str, str, str]:
        """Return the years, text and sources of a fact."""
        return _format_years(fact), self._name_powers(fact.text.rstrip(".")), ", ".join(fact.source)

    def _name_powers(self, text: str) -> str:
        return replace_roles_with_power_names(text, self.metadata)


def _serialize_coding(coding: ObservedPosture) -> dict[str, Any]:
    """Return a coding for `--json`, which leaves out the facts of the single measures."""
    measures = {
        name: {"value": value, "to_challenger": to_challenger, "to_hub": to_hub}
        for name, (value, to_challenger, to_hub, _) in coding.measures.items()
    }
    return asdict(coding) | {"measures": measures}


def _format_measure(measure: CountryYearMeasurement) -> tuple[str, str]:
    """Format a measure's value, and its range if it has one."""
    if math.isnan(measure.value):
        return "none", ""
    low, high = sorted((round(measure.to_challenger, 3), round(measure.to_hub, 3)))
    return f"{round(measure.value, 3):g}", f"{low:g} to {high:g}" if low < high else ""


def _format_doubtful_years(period: PosturePeriod) -> str:
    """Return text such as "3 of 10", or an empty string if no year of the period is doubtful."""
    return f"{len(period.doubtful)} of {period.end - period.begin + 1}" if period.doubtful else ""


def _format_years(span: DatedHistoryRecord | PosturePeriod) -> str:
    if span.end is None:
        return f"since {span.begin}"
    return str(span.begin) if span.begin == span.end else f"{span.begin}-{span.end}"
