"""Tests of the parser for `--where`."""

from __future__ import annotations

from collections.abc import Sequence

import numpy as np
import pytest
from hypothesis import given
from hypothesis import strategies as st

from sim.common.parsing.country_resolver import CountryResolver
from sim.common.schema.expressions import ComparisonWithConstant
from sim.common.schema.metadata import StudyReferenceData
from sim.common.schema.outcome_catalogue import build_outcome_catalogue
from sim.common.schema.outcome_label_reader import OutcomeLabelReader
from sim.common.schema.outcome_resolver import OutcomeResolver, ScopedOutcome
from sim.errors import InputError, InputProblem
from sim.studies.analysis.run_conditions import OutcomeThresholdTerm, parse_run_condition

OUTCOME_NAMES = (
    "hazard.mean", "hub_side.end", "pact_in_force.end", "pact_in_force.ten_years",
    "side.end", "side.end@2030", "trade_loss.mean", "trust.mean",
)  # fmt: skip
OUTCOMES = {name: build_outcome_catalogue()[name] for name in OUTCOME_NAMES}
COUNTRIES = {"JPN": "Japan", "KOR": "South Korea"}
MEASURED = [*OUTCOME_NAMES, *(f"{name}.{code}" for name in OUTCOME_NAMES for code in COUNTRIES)]
LABELS = OutcomeLabelReader(build_outcome_catalogue(), StudyReferenceData(), CountryResolver(COUNTRIES), None)
RESOLVER = OutcomeResolver(LABELS.outcomes, LABELS.countries, {}, LABELS, measured=MEASURED)
SCOPED_OUTCOMES = [(name, "") for name in OUTCOME_NAMES] + [
    ("trust.mean", "JPN"),
    ("side.end@2030", "KOR"),
    ("hub_side.end", "JPN"),
]
thresholds = st.builds(ComparisonWithConstant, st.sampled_from(["<", "<=", ">", ">="]), st.floats(-1e9, 1e9))
condition_terms = st.tuples(st.sampled_from(SCOPED_OUTCOMES), st.booleans(), thresholds).map(
    lambda drawn: make_term(*drawn[0], *drawn[1:])
)


def make_term(name: str, code: str, is_change: bool, threshold: ComparisonWithConstant) -> OutcomeThresholdTerm:
    selected = ScopedOutcome(OUTCOMES[name], code, COUNTRIES[code], (code,)) if code else ScopedOutcome(OUTCOMES[name])
    return OutcomeThresholdTerm(selected, is_change, threshold)


def format_term(term: OutcomeThresholdTerm, gap: str) -> str:
    name = term.selected.key
    name = f"CHANGE({gap}{name}{gap})" if term.is_change else name
    return f"{name}{gap}{term.threshold.operator}{gap}{term.threshold.value!r}"


@given(
    st.lists(condition_terms, min_size=1, max_size=4), st.sampled_from(("", " ", "  ")), st.sampled_from(("and", "AND"))
)
def test_formatted_conditions_round_trip(terms: list[OutcomeThresholdTerm], gap: str, conjunction: str) -> None:
    assert parse_run_condition(f" {conjunction} ".join(format_term(term, gap) for term in terms), RESOLVER) == tuple(
        terms
    )


@given(st.text(max_size=40))
def test_any_text_parses_or_fails_with_a_valid_column(text: str) -> None:
    problems: Sequence[InputProblem] = ()
    try:
        parse_run_condition(text, RESOLVER)
    except InputError as error:
        problems = error.problems
    assert all(1 <= problem.address.column <= len(text) + 1 for problem in problems)


def test_unambiguous_outcome_names_can_be_shortened() -> None:
    assert parse_run_condition("hub_side.JPN >= 40 %", RESOLVER) == (
        make_term("hub_side.end", "JPN", False, ComparisonWithConstant(">=", 0.4)),
    )
    assert parse_run_condition("trust < 40 %", RESOLVER)[0].threshold == ComparisonWithConstant("<", 0.4)
    assert parse_run_condition("side@2030.JPN>0", RESOLVER) == (
        make_term("side.end@2030", "JPN", False, ComparisonWithConstant(">", 0.0)),
    )


@pytest.mark.parametrize(
    ("text", "column", "name"),
    [
        ("", 1, "the end"),
        ("hazard == 1", 8, "'=='"),
        ("hazard < 1 or trust > 1", 12, "'or'"),
        ("trade_loss > 2 %", 16, "'%'"),
        ("side@2031 < 1", 1, "'side.end@2030'"),
        ("hazard < 1 and trsut.mean > 1", 16, "'trust.mean'"),
        ("wars < 1", 1, "--outcome wars.sum"),
        ("trust.VNM < 1", 7, "'VNM'"),
        ("hazard.JPN < 1", 8, "'JPN'"),
    ],
)
def test_errors_report_their_column(text: str, column: int, name: str) -> None:
    with pytest.raises(InputError) as caught:
        parse_run_condition(text, RESOLVER)
    assert str(caught.value).startswith(f"--where:1:{column}: ")
    assert name in str(caught.value)


@pytest.mark.parametrize(
    ("text", "ends", "expected"),
    [
        ("hub_side.end > 82%", (0.8164, 0.8826), "81.64 to 88.26%"),
        ("CHANGE(hub_side.end) > 0", (-0.05, 0.1), "\N{MINUS SIGN}5 to 10 points"),
        ("hazard > 0.5", (0.25, 0.75), "0.25 to 0.75"),
    ],
)
def test_value_range_uses_the_unit_of_the_threshold(text: str, ends: tuple[float, float], expected: str) -> None:
    (term,) = parse_run_condition(text, RESOLVER)
    assert term.format_range(np.array(ends)) == expected
    assert not term.is_met_by(np.array([np.nan])).any()
