"""The example in a message gives what it shows when it is pasted."""

from __future__ import annotations

import ast
import re
from functools import cache
from pathlib import Path

import pytest
import yaml

import sim
from sim.errors import SourceLocation
from sim.extras.analyses.advice.lever_files import read_lever_file
from sim.extras.analyses.advice.objectives import parse_goals_and_costs
from sim.extras.analyses.tipping.parameters import parse_varied_parameter
from sim.extras.classroom.deck_schema import GameRoundSchema
from sim.extras.essays.loader import load_claim_experiments
from sim.extras.web.explorer.publish import _build_published_urls
from sim.policy.builtin import BUILTIN_TYPES
from sim.scenario.comparison.input_warnings import describe_scenario_warnings
from sim.scenario.comparison.study import load_and_harmonise_scenarios
from sim.scenario.effective import EffectiveValues
from sim.scenario.ineffective import describe_ineffective_settings
from sim.scenario.loader import load_scenario
from sim.scenario.names.lookup import get_numeric_scenario_setting
from sim.studies.analysis.outcome_resolvers import build_scenario_outcome_resolver
from sim.studies.analysis.runs.aggregate_conditions import parse_outcome_condition
from sim.studies.sweeps.plan import SweepCommandLineOverrides
from sim.studies.sweeps.reading.loader import load_scenario_sweep

OVERRIDE = re.compile(r"(?:such as|as in|use) (?:--set |--vary )?([a-zA-Z_]+(?:\.[a-z_]+)?[-+*]?=[\d.:%]*\d%?)")


@cache
def read_sources():
    return [file.read_text("utf-8") for file in Path(sim.__file__).parent.rglob("*.py")]


def quote(example):
    """Return an example, which some text of the package must still show."""
    assert any(example in source for source in read_sources())
    return example


def load_entry(text):
    """Load the pact with a further entry, which must cause no note."""
    scenario = load_scenario({"extends": "asian_nato", **yaml.safe_load(text)})
    assert [*scenario.notes, *describe_ineffective_settings([scenario])] == []
    return scenario


@pytest.fixture(scope="module")
def resolver():
    return build_scenario_outcome_resolver(load_scenario("asian_nato"))


def list_override_examples():
    """Return the overrides with a number that the texts of the package show."""
    examples = set()
    for source in read_sources():
        if OVERRIDE.search(source):
            texts = [node.value for node in ast.walk(ast.parse(source)) if isinstance(node, ast.Constant)]
            examples.update(example for text in texts for example in OVERRIDE.findall(str(text)))
    return sorted(examples)


@pytest.mark.slow
def test_every_override_in_a_message_sets_its_number(evidence):
    examples = list_override_examples()
    assert {"Japan.trust_in_us=0.3", "Japan.trust_in_us=0.4", "Japan.tariff=25", "tariff=0:50"} <= set(examples)
    for example in examples:
        numbers = [float(number) for number in example.partition("=")[2].split(":")]
        if len(numbers) == 1:
            scenario = load_scenario("asian_nato", [example])
            assert [override.after for override in scenario.overrides] == numbers, example
            assert list(describe_scenario_warnings([scenario], evidence)) == [], example
        else:
            changes = SweepCommandLineOverrides(scenarios=("asian_nato",), vary=(example,))
            (column,) = load_scenario_sweep(evidence, changes).points.columns
            assert [column.min(), column.max()] == numbers, example


@pytest.mark.parametrize("policy_class", BUILTIN_TYPES, ids=lambda kind: kind.__name__)
def test_example_of_a_policy_has_an_effect(policy_class):
    scenario = load_scenario({"extends": "status_quo", "policies": [yaml.safe_load(policy_class.example)]})
    assert list(describe_ineffective_settings([scenario])) == []


@pytest.mark.slow
def test_example_of_a_new_country_starts_as_the_country_that_it_is_like():
    with pytest.raises(sim.InputError) as caught:
        load_scenario("status_quo", ["add+=France"])
    definition = yaml.safe_load(str(caught.value).partition("posture, as in ")[2].splitlines()[0])
    values = EffectiveValues(load_scenario({"extends": "status_quo", **definition}))
    assert values.find_status("FRA") == values.find_status("AUS")


@pytest.mark.parametrize(
    ("example", "entry", "path", "number"),
    [
        ("policies: [{type: tariff, rate: 25%}]", "%s", "policies.1.rate", 25),
        ("coverage: 20%", "policies: [{type: tariff, change: 25, sector: cars, %s}]", "policies.1.coverage", 0.2),
        ("{ally: 100%}", "policies: [{type: tariff, change: 25, exempt: %s}]", "policies.1.exempt.ally", 1),
        ("{pact: 1.0}", "policies: [{type: tariff, change: 25, exempt: %s}]", "policies.1.exempt.pact", 1),
        ("{start: 2026, end: 2045}", "horizon: %s", "horizon.end", 2045),
        ("1/12", "step: %s", "step", 1 / 12),
        ("[[country, trust_in_us], [Japan, 0.4]]", "country_table: %s", "countries.JPN.hub_trust", 0.4),
        ("gdp", "country_table: [[country, %s], [Japan, 4000]]", "countries.JPN.gdp", 4000),
        ("median_age", "country_table: [[country, %s], [Japan, 40]]", "countries.JPN.median_age", 40),
        ("0.3..0.5", "country_table: [[country, trust_in_us], [Japan, %s]]", "countries.JPN.hub_trust", 0.4),
    ],
)
def test_entry_of_a_file_sets_its_number(example, entry, path, number):
    assert get_numeric_scenario_setting(load_entry(entry % quote(example)), path) == pytest.approx(number)


@pytest.mark.parametrize(
    ("example", "entry"),
    [
        ("{2027: the pact is offered}", "events: %s"),
        ("crises", "subject: %s"),
        ("alignment.Japan", "subject: %s"),
        ("led: false", "policies: [{id: pact, %s}]"),
        ("severity: serious", "policies: [{type: war, start: 2030, flashpoints: [taiwan_strait], %s}]"),
        ("'87.03'", "policies: [{type: tariff, change: 25, coverage: 0.2, sector: %s}]"),
        ("when: member", "policies: [{type: embargo, share: 0.2, announced: true, %s}]"),
        ("while: not member", "policies: [{type: tariff, change: 25, countries: [JPN], announced: true, %s}]"),
        ("alignment < 0.5", "policies: [{type: tariff, change: 25, when: %s}]"),
        ("alignment.Japan < 0.5 and not war", "policies: [{type: tariff, change: 25, when: %s}]"),
        ("pact_in_force", "policies: [{type: tariff, change: 25, when: %s}]"),
        ("serious_crisis", "policies: [{type: tariff, change: 25, when: %s}]"),
        ("parameters.heed", "policies: [{type: set_parameter, start: 2030, parameter: %s, value: 2}]"),
        ("countries.JPN.duty_ceiling", "policies: [{type: set_parameter, start: 2030, parameter: %s, value: 0.1}]"),
        ("countries.JPN.hub_trust", "policies: [{type: set_parameter, start: 2030, parameter: %s, value: 0.1}]"),
    ],
)
def test_entry_of_a_file_has_an_effect(example, entry):
    assert load_entry(entry % quote(example)).resolved() != load_scenario({"extends": "asian_nato"}).resolved()


@pytest.mark.parametrize(
    ("name", "example", "values"),
    [
        ("tariff=", "0,10,25", [0, 10, 25]),
        ("Japan.gdp=", "3000,4500", [3000, 4500]),
        ("Japan.gdp*=", "0.5,1,1.5", [0.5, 1, 1.5]),
        ("Japan.trust_in_us=", "0.2:0.8", [0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8]),
    ],
)
def test_values_of_a_sweep_are_its_points(evidence, name, example, values):
    changes = SweepCommandLineOverrides(scenarios=("status_quo",), vary=(name + quote(example),))
    assert load_scenario_sweep(evidence, changes).points.columns[0].tolist() == pytest.approx(values)


def test_override_with_a_letter_changes_only_that_scenario(evidence):
    scenarios = load_and_harmonise_scenarios(["status_quo"] * 2, [quote("B:Japan.trust_in_us=0.2")], evidence)
    assert [[override.after for override in scenario.overrides] for scenario in scenarios] == [[], [0.2]]


def test_range_of_a_threshold_has_its_ends():
    parameter = parse_varied_parameter(quote("pact.preparedness=0:1"), load_scenario("asian_nato"))
    assert (parameter.path, parameter.low, parameter.high) == ("policies.pact.preparedness", 0, 1)


@pytest.mark.parametrize(
    ("example", "key"),
    [
        ("crises", "crises.sum"),
        ("crises.sum", "crises.sum"),
        ("trust", "trust.mean"),
        ("cooperation", "cooperation.end"),
        ("member", "members.end"),
        ("effort.Japan", "effort.mean.JPN"),
        ("alignment.Japan", "alignment.end.JPN"),
        ("trust.end@2030", "trust.end@2030"),
        ("willing@2027", "willing.end@2027"),
    ],
)
def test_outcome_is_found(resolver, example, key):
    assert resolver.resolve(quote(example), SourceLocation("--outcome")).key == key


@pytest.mark.parametrize(
    ("example", "meaning"),
    [
        ("P(pact_in_force) >= 0.5", "P(pact_in_force.end) >= 0.5"),
        ("MEAN(side.end.JPN) > 0.4", "MEAN(side.end.JPN) > 0.4"),
        ("MEAN(CHANGE(side.end)) > 0.05", "MEAN(CHANGE(side.end)) > 0.05"),
    ],
)
def test_condition_of_a_threshold_is_understood(resolver, example, meaning):
    assert str(parse_outcome_condition(quote(example), resolver)) == meaning


def test_goals_and_costs_are_understood(resolver):
    goals = ["higher deterrence.mean", "lower wars"]
    costs = ["lower trade_loss", "lower trade_loss of JPN", "lower effort.mean of JPN"]
    objectives = parse_goals_and_costs([*map(quote, goals)], [*map(quote, costs)], resolver, read_lever_file("us"))
    assert [objective.text for objective in objectives] == [
        "higher deterrence.mean",
        "lower wars.sum",
        "lower trade_loss.mean",
        "lower trade_loss.mean of JPN",
        "lower effort.mean of JPN",
    ]


@pytest.mark.parametrize(("example", "path"), [("law.heed", "heed"), ("law.deterrence", "deterrence")])
def test_name_in_a_codebook_sets_its_coefficient(example, path):
    scenario = load_scenario("status_quo", [f"{quote(example)}=1.5"])
    assert get_numeric_scenario_setting(scenario, f"parameters.{path}") == 1.5


def test_year_of_an_outcome_is_its_last(resolver):
    with pytest.raises(sim.InputError) as caught:
        resolver.resolve("crises@soon", SourceLocation("--outcome"))
    example = str(caught.value).partition("year, as in ")[2]
    assert resolver.resolve(example, SourceLocation("--outcome")).key == "crises.sum@2030"


def test_years_of_a_round_are_its_first_and_last():
    assert GameRoundSchema(years=yaml.safe_load(quote("[2027, 2029]")), title="A", text="B").years == [2027, 2029]


@pytest.mark.slow
def test_name_of_a_theory_is_accepted(evidence):
    assert quote("T01") in load_claim_experiments(evidence)


def test_address_of_a_page_places_its_picture():
    urls = _build_published_urls(quote("https://example.org/explorer.html"), Path("explorer.png"))
    assert "https://example.org/explorer.png" in str(urls)


@pytest.mark.slow
def test_address_of_a_scheduler_has_a_host_and_a_port():
    """The address is only parsed."""
    from distributed.comm.addressing import get_address_host_port

    assert get_address_host_port(quote("tcp://10.0.0.1:8786")) == ("10.0.0.1", 8786)
