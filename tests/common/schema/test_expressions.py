"""Tests of tokenising expressions and resolving outcome names."""

from __future__ import annotations

import math
from itertools import pairwise

import numpy as np
import pytest
from hypothesis import given
from hypothesis import strategies as st

from sim.common.schema.expressions import (
    OPERATORS,
    ComparisonWithConstant,
    ExpressionParser,
    match_outcome_names,
    resolve_outcome_name,
)
from sim.common.schema.outcome_catalogue import build_outcome_catalogue
from sim.errors import InputError, SourceLocation

CATALOGUE = build_outcome_catalogue(("hedge",))
LOCATION = SourceLocation("--that", 1)
NUMBERS = st.floats(allow_nan=False, allow_infinity=False)
OPERATOR_SYMBOLS = st.sampled_from(sorted(OPERATORS))


@given(OPERATOR_SYMBOLS, NUMBERS, st.sampled_from(("", " ", "\n ")))
def test_threshold_round_trips_through_its_text(sign: str, value: float, gap: str) -> None:
    threshold = ComparisonWithConstant(sign, value)
    parser = ExpressionParser(gap.join(str(threshold).split()), LOCATION)
    assert parser.parse_threshold(allow_percent=False) == threshold
    assert parser.next_token.kind == "end"
    assert threshold.is_met_by(value) == ("=" in sign)
    assert threshold.is_met_by(np.array([math.nan, value])).tolist() == [False, "=" in sign]


@given(st.text(max_size=60))
def test_tokens_cover_everything_but_whitespace(text: str) -> None:
    parser, result = ExpressionParser(text, LOCATION), []
    while parser.next_token.kind != "end":
        result.append(parser.next_token)
        parser.consume(parser.next_token.kind, "it")
    assert "".join(token.text for token in result) == "".join(text.split())
    assert all(text[token.column - 1 :].startswith(token.text) for token in result)
    assert all(left.column + len(left.text) <= right.column for left, right in pairwise(result))


@given(st.sampled_from(sorted(CATALOGUE)), st.none() | st.integers(1800, 2200))
def test_name_without_suffix_resolves_or_is_ambiguous(full: str, year: int | None) -> None:
    at = "" if year is None else f"@{year}"
    full, stem = f"{full}{at}", f"{full.rpartition('.')[0]}{at}"
    if full not in CATALOGUE:
        assert resolve_outcome_name(full, CATALOGUE, LOCATION) is None
        return
    assert resolve_outcome_name(full, CATALOGUE, LOCATION) == full
    matches = match_outcome_names(stem, CATALOGUE)
    assert full in matches
    if len(matches) == 1:
        assert resolve_outcome_name(stem, CATALOGUE, LOCATION) == full
    else:
        with pytest.raises(InputError, match=f"'{stem}' could be .* or "):
            resolve_outcome_name(stem, CATALOGUE, LOCATION)


@pytest.mark.parametrize(("year", "is_valid"), [(2025, False), (2026, True), (2045, True), (2046, False)])
def test_year_must_be_within_the_horizon(year: int, is_valid: bool) -> None:
    name = f"side.end@{year}"
    if is_valid:
        assert resolve_outcome_name(name, CATALOGUE, LOCATION, (2026, 2045)) == name
        return
    with pytest.raises(InputError) as caught:
        resolve_outcome_name(name, CATALOGUE, LOCATION, (2026, 2045))
    assert str(caught.value) == f"--that:1:0: {year} lies outside the horizon 2026-2045"
