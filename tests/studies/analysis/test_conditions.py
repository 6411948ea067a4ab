"""Tests of parsing conditions such as `P(pact_in_force) >= 0.5`."""

from __future__ import annotations

import math
import re
from collections.abc import Callable

import numpy as np
import pytest
from hypothesis import given
from hypothesis import strategies as st

from sim.common.schema.grammar.expressions import ComparisonWithConstant
from sim.common.schema.outcomes.catalogue import build_outcome_catalogue
from sim.errors import InputError
from sim.scenario.models import Scenario
from sim.studies.analysis.outcome_resolvers import build_scenario_outcome_resolver
from sim.studies.analysis.runs.aggregate_conditions import OutcomeThresholdCondition, parse_outcome_condition
from sim.studies.simulation.measurement import OutcomeToMeasure

Parse = Callable[[str], OutcomeThresholdCondition]
NUMBERS = st.floats(-1e6, 1e6, allow_nan=False)
OPERATORS = st.sampled_from([">=", "<=", ">", "<"])
NAMES = st.sampled_from(sorted(build_outcome_catalogue(("accommodate", "hedge", "network", "ally", "pact"))))


@pytest.fixture(scope="module")
def parse(read_scenario: Callable[..., Scenario]) -> Parse:
    """Return a function that parses a condition on the `asian_nato` scenario."""
    resolver = build_scenario_outcome_resolver(read_scenario("asian_nato"))
    return lambda text: parse_outcome_condition(text, resolver)


@pytest.mark.parametrize(
    ("text", "canonical", "description"),
    [
        ("P(pact_in_force.ten_years) > 12.5 %", "P(pact_in_force.ten_years) > 0.125",
         "Pact in force by 2035 in more than 12.5% of runs"),
        ("P(hub_side.end>40%)>=50%", "P(hub_side.end > 0.4) >= 0.5",
         "Capability with the US at the end above 0.4 in at least 50% of runs"),
        ("P(pact_in_force@2035) >= 0.5", "P(pact_in_force.end@2035) >= 0.5",
         "Pact in force, 2035 in at least 50% of runs"),
        (" MEAN( side.end.JPN ) > 0.4 ", "MEAN(side.end.JPN) > 0.4", "Mean of side taken at the end (Japan) above 0.4"),
        ("MEAN(side.end of South Korea) > 0.4", "MEAN(side.end.KOR) > 0.4",
         "Mean of side taken at the end (South Korea) above 0.4"),
        ("P(hazard.mean[Taiwan Strait] > 1) > 0", "P(hazard.mean.taiwan_strait > 1.0) > 0.0",
         "Crisis hazard (Taiwan Strait) above 1 in more than 0% of runs"),
        ("P(hazard.taiwan_strait > 0.1) <= 1e-1", "P(hazard.mean.taiwan_strait > 0.1) <= 0.1",
         "Crisis hazard (Taiwan Strait) above 0.1 in at most 10% of runs"),
        ("P(posture.pact.JPN) > 0.5", "P(posture.pact.end.JPN) > 0.5",
         "Posture: Pact member at the end (Japan) in more than 50% of runs"),
        ("MEAN(CHANGE(trust.mean)) >= -0.02", "MEAN(CHANGE(trust.mean)) >= -0.02",
         "Mean change of trust in the US at least \N{MINUS SIGN}0.02"),
        ("P(CHANGE(hazard)<0) >= 0.9", "P(CHANGE(hazard.mean) < 0.0) >= 0.9",
         "Change of crisis hazard below 0 in at least 90% of runs"),
    ],
)  # fmt: skip
def test_condition_is_parsed_and_described(parse: Parse, text: str, canonical: str, description: str) -> None:
    condition = parse(text)
    assert str(condition) == canonical
    assert condition.description.replace("\N{NO-BREAK SPACE}", " ") == description


@given(name=NAMES, change=st.booleans(), statistic=st.sampled_from(["P", "MEAN"]), event=OPERATORS, value=NUMBERS,
       bound=OPERATORS, limit=NUMBERS, share=st.floats(0, 1))  # fmt: skip
def test_condition_round_trips_through_its_text(
    parse: Parse,
    name: str,
    change: bool,
    statistic: str,
    event: str,
    value: float,
    bound: str,
    limit: float,
    share: float,
) -> None:
    term = f"CHANGE({name})" if change else name
    inner = f"{term} {event} {value!r}" if statistic == "P" else term
    condition = parse(f"{statistic}({inner}) {bound} {share if statistic == 'P' else limit!r}")
    assert condition.quantity == OutcomeToMeasure(name)
    assert condition.bound == ComparisonWithConstant(bound, share if statistic == "P" else limit)
    assert condition.event == (ComparisonWithConstant(event, value) if statistic == "P" else None)
    assert parse(str(condition)) == condition


@given(text=st.text(alphabet="PMEANCHG()<>=. -side_end.JPN0123456789xé\n", max_size=40))
def test_any_text_parses_or_fails_at_a_column_inside_it(parse: Parse, text: str) -> None:
    try:
        condition = parse(text)
    except InputError as error:
        (problem,) = error.problems
        assert re.match(r"--until:1:\d+: ", str(problem))
        assert 1 <= problem.address.column <= len(text) + 1
    else:
        assert parse(str(condition)) == condition


@pytest.mark.parametrize(
    ("text", "column", "fragment"),
    [
        ("", 1, "P or MEAN"),
        ("mean(side) > 1", 1, "'mean'"),
        ("P(pact_in_forc) >= 0.5", 3, "'pact_in_force'?"),
        ("MEAN(side.JPM) > 0", 11, "'JPN'?"),
        ("MEAN(side.MNG) > 0", 11, "asian_nato"),
        ("MEAN(side.end of JPM) > 0", 18, "'JPN'?"),
        ("MEAN(side.en) > 0", 11, "'end'?"),
        ("P(pact_in_force.end.JPN) > 0", 21, "'JPN'"),
        ("P(side) > 0.5", 7, "P(side.end > 0.4)"),
        ("P(CHANGE(pact_in_force)) > 0.5", 24, "CHANGE(pact_in_force.ten_years)"),
        ("2035", 1, "--set horizon.end=2035"),
        ("P(pact_in_force@2099) > 0.5", 3, "2026-2045"),
        ("MEAN(hazard) > 40 %", 19, "'%'"),
        ("MEAN(hazard) > 1e999", 16, "1e999"),
        ("P(pact_in_force) >= 50", 18, "0 to 1; did you mean '50%'"),
        ("P(pact_in_force.end >= 0.5", 27, "')'"),
        ("P(pact_in_force) >= 0.5 and", 25, "'and'"),
    ],
)
def test_error_points_to_its_column(parse: Parse, text: str, column: int, fragment: str) -> None:
    with pytest.raises(InputError) as caught:
        parse(text)
    assert str(caught.value).startswith(f"--until:1:{column}: ")
    assert fragment in str(caught.value)


def test_note_names_the_chosen_outcome_if_ambiguous(parse: Parse) -> None:
    assert "pact_in_force.end" in parse("P(pact_in_force) >= 0.5").selected.note
    for unambiguous in ("P(pact_in_force.end) >= 0.5", "P(posture.pact.JPN) > 0.5", "MEAN(hazard) > 1"):
        assert not parse(unambiguous).selected.note


def test_estimate_matches_manual_calculation(parse: Parse) -> None:
    share, low, high = parse("P(trust.mean > 0.5) >= 0.5").estimate(np.array([0.2, 0.6, 0.7, 0.5]))
    assert share == 0.5
    assert 0.0 < low < 0.5 < high < 1.0
    mean, low, high = parse("MEAN(hazard) > 0").estimate(np.array([1.0, 3.0]))
    assert (mean, low, high) == pytest.approx((2.0, 2.0 - 6.314, 2.0 + 6.314), abs=1e-3)  # t of one degree of freedom
    assert math.isnan(parse("MEAN(hazard) > 0").estimate(np.array([1.0]))[1])
