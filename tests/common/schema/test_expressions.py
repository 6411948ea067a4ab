"""Tests of tokenising expressions and comparing with thresholds."""

from __future__ import annotations

import math
from itertools import pairwise

import numpy as np
import pytest
from hypothesis import given
from hypothesis import strategies as st

from sim.common.schema.grammar.expressions import (
    ComparisonWithConstant,
    ExpressionParser,
)
from sim.errors import SourceLocation

LOCATION = SourceLocation("--that", 1)
NUMBERS = st.floats(allow_nan=False, allow_infinity=False)
ORDERINGS = ("<", "<=", ">", ">=")
OPERATOR_SYMBOLS = st.sampled_from(ORDERINGS)


@given(OPERATOR_SYMBOLS, NUMBERS, st.sampled_from(("", " ", "\n ")))
def test_threshold_round_trips_through_its_text(sign: str, value: float, gap: str) -> None:
    threshold = ComparisonWithConstant(sign, value)
    parser = ExpressionParser(gap.join(str(threshold).split()), LOCATION)
    assert parser.parse_threshold(allow_percent=False) == threshold
    assert parser.next_token.kind == "end"
    assert threshold.is_met_by(value) == ("=" in sign)
    assert threshold.is_met_by(np.array([math.nan, value])).tolist() == [False, "=" in sign]


@pytest.mark.slow
@given(st.text(max_size=60))
def test_tokens_cover_everything_but_whitespace(text: str) -> None:
    parser, result = ExpressionParser(text, LOCATION), []
    while parser.next_token.kind != "end":
        result.append(parser.next_token)
        parser.consume(parser.next_token.kind, "it")
    assert "".join(token.text for token in result) == "".join(text.split())
    assert all(text[token.column - 1 :].startswith(token.text) for token in result)
    assert all(left.column + len(left.text) <= right.column for left, right in pairwise(result))


@pytest.mark.parametrize("threshold", [0.8, 0.3, -0.6, 0.1])
@pytest.mark.parametrize("sign", ORDERINGS)
def test_rounded_value_equals_its_threshold(sign: str, threshold: float) -> None:
    def round_like_an_outcome(value: float) -> float:
        return round(value * 2**30) / 2**30

    difference = round_like_an_outcome(threshold + 0.2) - round_like_an_outcome(0.2)
    values = np.array([round_like_an_outcome(threshold), difference, threshold - 1e-7, threshold + 1e-7])
    expected = ["=" in sign, "=" in sign, "<" in sign, ">" in sign]
    assert ComparisonWithConstant(sign, threshold).is_met_by(values).tolist() == expected


@pytest.mark.parametrize(
    ("text", "values", "hint"),
    [
        ("< 0.4", [0.002, 0.008], "0.4%"),
        ("> 60", [0.5, 0.7], "60%"),
        ("> 5", [0.0], "5%"),
        ("< -2", [-0.03, 0.01], "-2%"),
        ("< 0.4%", [0.00002], ""),
        ("< 0.004", [0.002, 0.008], ""),
        ("> 0.95", [0.5, 0.7], ""),
        ("> 0.5", [0.0], ""),
        ("> 1.05", [0.9, 1.2], ""),
    ],
)
def test_share_far_beyond_the_values_gets_a_hint(text: str, values: list[float], hint: str) -> None:
    threshold = ExpressionParser(text, LOCATION).parse_threshold(allow_percent=True)
    assert threshold.suggest_percent(np.array(values)).rpartition(" ")[2] == hint


@pytest.mark.parametrize(
    "name", ["side.end", "side of South Korea", "side.Korea, Rep.", "side[Korea (ROK)]", "side of Trinidad and Tobago"]
)
@pytest.mark.parametrize("rest", [" > 1", ")", "<2 and wars > 0", ""])
def test_name_can_have_several_words(name: str, rest: str) -> None:
    assert ExpressionParser(name + rest, LOCATION).parse_name().text == name
