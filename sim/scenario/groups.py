"""The groups `all` and `allies`, which stand for several countries in a scenario or an override."""

from __future__ import annotations

from sim.common.parsing.yaml_tree import YamlNode, copy_yaml_tree_without_node, insert_yaml_node
from sim.evidence.custom_actors import resolve_country_overrides
from sim.evidence.loader import Evidence
from sim.evidence.records import ALL_COUNTRIES, ALLIES
from sim.evidence.what_if import WHAT_IF, defines_new_actor_or_flashpoint
from sim.scenario.effective import select_allies
from sim.scenario.inheritance import get_yaml_list_values


def list_group_members(group: str, tree: YamlNode, evidence: Evidence) -> list[str]:
    """Return the simulated countries of a group. The allies are those that start in a posture that needs a treaty.

    Args:
        group: `all` or `allies`.
        tree: The scenario, which need not be valid.
        evidence: Its edition of the evidence, with its custom actors.
    """
    included = get_yaml_list_values(tree, "include") or set(evidence.countries)
    included = (included | get_yaml_list_values(tree, "add")) - get_yaml_list_values(tree, "drop")
    codes = [code for code in evidence.countries if code in included]
    if group == ALL_COUNTRIES:
        return codes

    statuses = {code: _select_status(entry) for code, entry in tree.get_mapping("countries").items()}
    return select_allies(codes, resolve_country_overrides(statuses, codes), evidence)


def _select_status(entry: YamlNode) -> dict[str, object]:
    values = entry.get_mapping() | entry.get_mapping(WHAT_IF)
    return {name: values[name].value for name in ("posture", "treaty") if name in values}


def copy_values_to_allies(tree: YamlNode, evidence: Evidence) -> YamlNode:
    """Replace a scenario's entry `countries.allies` by values for each ally that does not set its own."""
    shared = tree.get(("countries", ALLIES))
    if shared is None or not shared.is_mapping:
        return tree  # validation reports anything but a mapping
    tree = copy_yaml_tree_without_node(tree, ("countries", ALLIES))
    for code in list_group_members(ALLIES, tree, evidence):
        entry = tree.get_mapping("countries", code)
        keys = ("countries", code, *([WHAT_IF] if defines_new_actor_or_flashpoint("countries", entry) else []))
        for name, value in shared.get_mapping().items():
            if tree.get((*keys, name)) is None:
                tree = insert_yaml_node(tree, (*keys, name), value)
    return tree


def remove_country_value(tree: YamlNode, code: str, name: str) -> YamlNode:
    """Return a scenario in which a country has no value of its own for a parameter. A definition stays whole."""
    entry = tree.get_mapping("countries", code)
    if name not in entry and WHAT_IF not in entry:
        return tree
    tree = copy_yaml_tree_without_node(tree, ("countries", code, WHAT_IF, name))
    if not defines_new_actor_or_flashpoint("countries", entry):
        tree = copy_yaml_tree_without_node(tree, ("countries", code, name))
    for path in (("countries", code, WHAT_IF), ("countries", code)):
        if not tree.get_mapping(*path):
            tree = copy_yaml_tree_without_node(tree, path)
    return tree
