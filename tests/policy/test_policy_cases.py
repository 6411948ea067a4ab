"""The table from which the tests of policy types derive their cases is complete."""

from __future__ import annotations

import pytest
from policy_cases import POLICY_CASES

from sim.policy.base import get_overlap_rule
from sim.policy.builtin import BUILTIN_TYPES, get_policy_type_name
from sim.policy.overlap_rules import LATER_HOLDS

TABLE = "POLICY_CASES in tests/support/policy_cases.py"
CLASSES = {get_policy_type_name(policy_class): policy_class for policy_class in BUILTIN_TYPES}


def test_every_built_in_type_has_an_entry():
    missing = sorted(CLASSES.keys() - POLICY_CASES.keys())
    assert not missing, f"add an entry for {', '.join(missing)} to {TABLE}"
    unknown = sorted(POLICY_CASES.keys() - CLASSES.keys())
    assert not unknown, f"{TABLE} has an entry for {', '.join(unknown)}, which is not a built-in type"


@pytest.mark.parametrize("kind", sorted(CLASSES.keys() & POLICY_CASES.keys()))
def test_entry_has_the_cases_that_the_overlap_rule_needs(kind):
    rule, case = get_overlap_rule(CLASSES[kind]), POLICY_CASES[kind]
    assert rule, f"give {CLASSES[kind].__name__} a `_sim_overlap`"
    has_countries = "countries" in CLASSES[kind].model_fields
    assert case.level_lever or not (rule.later_holds and has_countries), f"give {kind} a `level_lever` in {TABLE}"
    assert case.rivals or rule != LATER_HOLDS, f"give {kind} `rivals` in {TABLE}"
