"""A suffix that an outcome lacks is an error, and is never read as a country or a flashpoint."""

from __future__ import annotations

import pytest

from sim.errors import InputError, SourceLocation
from sim.studies.analysis.outcome_resolvers import build_scenario_outcome_resolver

OPTION = SourceLocation("--outcome")


@pytest.fixture(scope="module")
def resolver(read_scenario):
    return build_scenario_outcome_resolver(read_scenario("status_quo"))


@pytest.mark.parametrize(
    ("text", "missing", "suggestion"),
    [
        ("trade_loss.end", "trade_loss.end", "trade_loss.mean"),
        ("trade_loss.end@2030", "trade_loss.end", "trade_loss.mean"),
        ("trade_loss.sum.Japan", "trade_loss.sum", "trade_loss.mean"),
        ("hazard.end", "hazard.end", "hazard.mean"),
        ("trust.mean.end", "trust.mean.end", "trust.mean"),
    ],
)
def test_absent_suffix_is_refused(resolver, text, missing, suggestion):
    with pytest.raises(InputError) as error:
        resolver.resolve(text, OPTION)
    (problem,) = error.value.problems
    assert (problem.sentence, problem.nearest) == (f"there is no outcome {missing}", suggestion)


def test_country_can_follow_a_stem_or_a_suffix(resolver):
    assert resolver.resolve("trade_loss.India", OPTION).key == "trade_loss.mean.IND"
    assert resolver.resolve("trust.end.India", OPTION).key == "trust.end.IND"
