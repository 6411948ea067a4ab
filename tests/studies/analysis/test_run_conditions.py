"""How `--where` reads outcomes. `tests/common/schema/test_condition_grammar.py` tests the grammar."""

from __future__ import annotations

import re

import numpy as np
import pytest

import sim
from sim.common.parsing.country_resolver import CountryResolver
from sim.common.schema.grammar.condition_names import ConditionResolver
from sim.common.schema.grammar.conditions import Condition
from sim.common.schema.metadata import StudyReferenceData
from sim.common.schema.outcomes.catalogue import build_outcome_catalogue
from sim.common.schema.outcomes.label_reader import OutcomeLabelReader
from sim.common.schema.outcomes.resolver import OutcomeResolver
from sim.errors import InputError
from sim.studies.analysis.runs.where import describe_run_condition, format_value_range, parse_run_condition

OUTCOME_NAMES = (
    "hazard.mean", "hub_side.end", "pact_in_force.end", "pact_in_force.ten_years",
    "side.end", "side.end@2030", "trade_loss.mean", "trust.mean",
)  # fmt: skip
OUTCOMES = {name: build_outcome_catalogue()[name] for name in OUTCOME_NAMES}
COUNTRIES = {"JPN": "Japan", "KOR": "South Korea"}
MEASURED = [*OUTCOME_NAMES, *(f"{name}.{code}" for name in OUTCOME_NAMES for code in COUNTRIES)]
LABELS = OutcomeLabelReader(build_outcome_catalogue(), StudyReferenceData(), CountryResolver(COUNTRIES), None)
RESOLVER = OutcomeResolver(LABELS.outcomes, LABELS.countries, {}, LABELS, measured=MEASURED)


def parse(text: str) -> Condition:
    return parse_run_condition(text, ConditionResolver(LABELS.countries, {}, {}, RESOLVER))


@pytest.mark.parametrize(
    ("text", "key", "comparison"),
    [
        ("hub_side.JPN >= 40 %", "hub_side.end.JPN", ">= 0.4"),
        ("trust < 40 %", "trust.mean", "< 0.4"),
        ("side@2030.JPN>0", "side.end@2030.JPN", "> 0.0"),
        ("Japan.side.end ≤ \N{MINUS SIGN}20%", "side.end.JPN", "<= -0.2"),
        ("trade_loss > 2%", "trade_loss.mean", "> 2.0"),
        ("pact_in_force.end", "pact_in_force.end", "> 0.0"),
        ("hazard == 1", "hazard.mean", "== 1.0"),
    ],
)
def test_a_name_reads_its_outcome(text: str, key: str, comparison: str) -> None:
    test = parse(text)
    assert (test.value.selected.key, str(test.comparison)) == (key, comparison)


def test_a_condition_is_described_with_its_brackets() -> None:
    condition = parse("(hazard > 1 or CHANGE(trust) < 0) and not hazard >= 2")
    alternatives = r"\(crisis hazard is above 1 or the change of trust .* from A is below 0\)"
    assert re.fullmatch(f"{alternatives} and not crisis hazard is at least 2", describe_run_condition(condition, "A"))


@pytest.mark.parametrize(
    ("text", "column", "name"),
    [
        ("", 1, "the end"),
        ("hazard = 1", 8, "'=='"),
        ("hazard < 1 xor trust > 1", 12, "'xor'"),
        ("hazard > 2 %", 10, "no share"),
        ("serious_crisis", 1, "unknown outcome"),
        ("side@2031 < 1", 1, "'side.end@2030'"),
        ("hazard < 1 and trsut.mean > 1", 16, "'trust.mean'"),
        ("wars < 1", 1, "--outcome wars.sum"),
        ("trust.VNM < 1", 7, "'VNM'"),
        ("hazard.JPN < 1", 8, "'JPN'"),
    ],
)
def test_errors_report_their_column(text: str, column: int, name: str) -> None:
    with pytest.raises(InputError) as caught:
        parse(text)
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
    test = parse(text)
    assert format_value_range(test.value, np.array(ends)) == expected
    assert not test.evaluate(lambda _: np.array([np.nan])).any()


def test_year_of_a_run_is_its_last():
    study = sim.run("status_quo", replicates=1, until=2028, workers=1, quick=True)
    assert study.story(where="year == 2028").run == 1
