"""The example in a message gives what it shows when it is pasted."""

from __future__ import annotations

import ast
import re
from pathlib import Path

import pytest
import yaml

import sim
from sim.policy.builtin import BUILTIN_TYPES
from sim.scenario.comparison.input_warnings import describe_scenario_warnings
from sim.scenario.effective import EffectiveValues
from sim.scenario.ineffective import describe_ineffective_settings
from sim.scenario.loader import load_scenario
from sim.studies.sweeps.plan import SweepCommandLineOverrides
from sim.studies.sweeps.reading.loader import load_scenario_sweep

OVERRIDE = re.compile(r"(?:such as|as in|use) (?:--set |--vary )?([a-zA-Z_]+(?:\.[a-z_]+)?[-+*]?=[\d.:%]*\d%?)")


def list_override_examples():
    """Return the overrides with a number that the texts of the package show."""
    examples = set()
    for file in Path(sim.__file__).parent.rglob("*.py"):
        source = file.read_text("utf-8")
        if OVERRIDE.search(source):
            texts = [node.value for node in ast.walk(ast.parse(source)) if isinstance(node, ast.Constant)]
            examples.update(example for text in texts for example in OVERRIDE.findall(str(text)))
    return sorted(examples)


def test_every_override_in_a_message_sets_its_number(evidence):
    examples = list_override_examples()
    assert {"Japan.trust_in_us=0.4", "Japan.tariff=25", "tariff=0:50"} <= set(examples)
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


def test_example_of_a_new_country_starts_as_the_country_that_it_is_like():
    with pytest.raises(sim.InputError) as caught:
        load_scenario("status_quo", ["add+=France"])
    definition = yaml.safe_load(str(caught.value).partition("as in ")[2].splitlines()[0])
    values = EffectiveValues(load_scenario({"extends": "status_quo", **definition}))
    assert values.find_status("FRA") == values.find_status("AUS")
