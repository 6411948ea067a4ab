"""Properties of the one grammar of `when`, `while` and `--where`."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from sim.common.parsing.country_resolver import CountryResolver
from sim.common.schema.grammar.condition_names import ConditionResolver
from sim.common.schema.grammar.conditions import parse_condition
from sim.common.schema.metadata import StudyReferenceData
from sim.common.schema.outcomes.catalogue import build_outcome_catalogue
from sim.common.schema.outcomes.label_reader import OutcomeLabelReader
from sim.common.schema.outcomes.resolver import OutcomeResolver
from sim.errors import InputError, SourceLocation

HERE = SourceLocation("condition", 1)
COUNTRIES = CountryResolver({"JPN": "Japan", "KOR": "South Korea"}, {"all": ["JPN", "KOR"]})
FLASHPOINTS = {"taiwan_strait": "Taiwan Strait"}
CATEGORIES = {"posture": {"hedge": "Hedging", "ally": "US ally"}, "administration": {"america_first": "America First"}}
LABELS = OutcomeLabelReader(build_outcome_catalogue(), StudyReferenceData(), COUNTRIES, None)
RESOLVERS = {
    "when": ConditionResolver(COUNTRIES, FLASHPOINTS, CATEGORIES),
    "--where": ConditionResolver(
        COUNTRIES, FLASHPOINTS, CATEGORIES, OutcomeResolver(LABELS.outcomes, COUNTRIES, FLASHPOINTS, LABELS)
    ),
}

OPERATORS = ["<", "<=", ">", ">=", "==", "!=", "≤", "≥", "≠"]
SHARES = ["trust.Japan", "South Korea.trust_in_us", "alignment of South Korea", "side.all", "effort.JPN"]
FLAGS = ["conquered.Japan", "war.taiwan", "crisis", "pact_in_force", "member.KOR == false"]
FLAGS += ['posture.Japan == "US ally"', "posture.KOR != hedge", "administration == America First"]
MARKS = ["(", ")", "!", "%", ",", "@", ".", "[", "]", "=", "2030", "1e999", "\N{MINUS SIGN}1"]
WORDS = [*OPERATORS, *SHARES, *FLAGS, *MARKS, "not", "and", "or", "CHANGE", "of", "in", "true"]

numbers = st.floats(-1e6, 1e6).map(repr)
comparisons = st.tuples(st.sampled_from(SHARES), st.sampled_from(OPERATORS), numbers, st.sampled_from(["", "%"]))
conditions = st.recursive(
    comparisons.map(" ".join) | st.sampled_from(FLAGS),
    lambda inner: (
        st.builds("{} {} {}".format, inner, st.sampled_from(["and", "or", "AND"]), inner)
        | st.builds("{} ({})".format, st.sampled_from(["not", "!", ""]), inner)
    ),
    max_leaves=5,
).filter(lambda text: text.count("(") < 5)


@pytest.mark.slow
@pytest.mark.parametrize("route", RESOLVERS)
@given(conditions)
def test_printing_and_parsing_round_trip(route, text):
    condition = parse_condition(text, RESOLVERS[route], HERE)
    assert parse_condition(str(condition), RESOLVERS[route], HERE) == condition


@pytest.mark.parametrize("route", RESOLVERS)
def test_blockade_can_stand_without_a_comparison(route):
    (test,) = parse_condition("blockade.Japan", RESOLVERS[route], HERE).iter_tests()
    (fallen,) = parse_condition("conquered.Japan", RESOLVERS[route], HERE).iter_tests()
    assert test.comparison == fallen.comparison


@pytest.mark.slow
@given(conditions)
def test_both_routes_read_the_same_thresholds(text):
    when, where = (parse_condition(text, resolver, HERE) for resolver in RESOLVERS.values())
    assert str(when) == str(where)
    assert [test.comparison for test in when.iter_tests()] == [test.comparison for test in where.iter_tests()]


@pytest.mark.slow
@pytest.mark.parametrize("route", RESOLVERS)
@given(st.text(max_size=40) | st.lists(st.sampled_from(WORDS), max_size=8).map(" ".join))
def test_any_text_gives_a_condition_or_a_located_error(route, text):
    columns = []
    try:
        assert list(parse_condition(text, RESOLVERS[route], HERE).iter_tests())
    except InputError as error:
        columns = [problem.address.column for problem in error.problems]
    assert all(1 <= column <= len(text) + 1 for column in columns)
