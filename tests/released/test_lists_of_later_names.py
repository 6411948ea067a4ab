"""A field or scenario that the last release lacks is listed as a later one, so that it gives way to a user's own.

Each surface-COMMIT.txt holds what its release added, so together they are the surface of the last release.
Adding the file of a new release is therefore all that moves these tests on to it.
"""

from __future__ import annotations

from pathlib import Path

import pytest

from sim.common.compat.names import RESERVED_PARAMETERS
from sim.policy.base import list_later_fields
from sim.policy.builtin import BUILTIN_TYPES, get_policy_type_name
from sim.scenario.files.search import _SCENARIOS_ADDED_LATER

HERE = Path(__file__).parent


@pytest.fixture(scope="module")
def released() -> set[str]:
    """The lines of the last release's surface."""
    return {line for path in HERE.glob("surface-*.txt") for line in path.read_text(encoding="utf-8").splitlines()}


def test_new_fields_of_released_policy_types_are_listed(released: set[str]) -> None:
    released_types = [each for each in BUILTIN_TYPES if f"lever {get_policy_type_name(each)}" in released]
    assert released_types

    problems = []
    for policy_class in released_types:
        kind = get_policy_type_name(policy_class)
        file = f"{policy_class.__module__.replace('.', '/')}.py"
        for field in policy_class.model_fields:
            is_released = f"entry scenario.policies[]({kind}).{field}" in released
            if not is_released and field not in list_later_fields(policy_class):
                problems.append(f"add '{field}' to {policy_class.__name__}._sim_later_fields in {file}")
    assert not problems, "\n".join([*problems, "read such a field with `get_later_field`"])


def test_new_scenarios_are_listed(released: set[str]) -> None:
    names = sorted(path.stem for path in (HERE.parents[1] / "scenarios").glob("*.yaml"))
    assert names

    missing = [name for name in names if f"scenario {name}" not in released and name not in _SCENARIOS_ADDED_LATER]
    assert not missing, f"add {', '.join(missing)} to _SCENARIOS_ADDED_LATER in sim/scenario/files/search.py"


def test_later_country_parameters_have_a_default(evidence) -> None:
    later = evidence.definitions.keys() - RESERVED_PARAMETERS
    assert later
    missing = sorted(name for name in later if evidence.definitions[name].default is None)
    assert not missing, f"give {', '.join(missing)} a default in seeds/parameters.yaml, for older evidence and pickles"
