"""The groups `all` and `allies`, which stand for several countries in a scenario or an override."""

from __future__ import annotations

from dataclasses import replace
from typing import get_args, get_origin

from sim.common.parsing.country_resolver import CountryResolver
from sim.common.parsing.yaml_tree import YamlNode, copy_yaml_tree_without_node, insert_yaml_node
from sim.evidence.custom_actors import resolve_country_overrides
from sim.evidence.loader import Evidence
from sim.evidence.records import ALL_COUNTRIES, ALLIES, COUNTRY_GROUPS
from sim.evidence.what_if import WHAT_IF, defines_new_actor_or_flashpoint, list_new_entity_codes
from sim.policy.base import CountryName
from sim.policy.builtin import find_policy_class
from sim.scenario.effective import select_allies
from sim.scenario.files.inheritance import get_yaml_list_values
from sim.scenario.models import MEMBERSHIP_KEYS
from sim.scenario.names.country_resolvers import build_evidence_resolver
from sim.scenario.validation.value_warnings import describe_group_exceptions


def list_group_members(group: str, tree: YamlNode, evidence: Evidence) -> list[str]:
    """Return the simulated countries of a group. The allies are those that start in a posture that needs a treaty.

    Args:
        group: `all` or `allies`.
        tree: The scenario, which need not be valid.
        evidence: Its edition of the evidence, with its custom actors.
    """
    tree = expand_groups_in_selection(tree, evidence)
    included = get_yaml_list_values(tree, "include") or set(evidence.countries)
    included = (included | get_yaml_list_values(tree, "add")) - get_yaml_list_values(tree, "drop")
    return _select_members(group, [code for code in evidence.countries if code in included], tree, evidence)


def build_tree_resolver(tree: YamlNode, evidence: Evidence) -> CountryResolver:
    """Return the resolver for a scenario that need not be valid. Its groups consist of the simulated countries."""
    groups = {group: list_group_members(group, tree, evidence) for group in COUNTRY_GROUPS}
    return build_evidence_resolver(evidence, groups)


def expand_groups_in_selection(tree: YamlNode, evidence: Evidence) -> YamlNode:
    """Replace the groups and names under `include`, `add` and `drop` by codes.

    These lists decide what is simulated, so their groups span all countries of the evidence. A group under `add` leaves
    out the countries that `drop` names, and vice versa.
    """
    names = {key: get_yaml_list_values(tree, key) for key in MEMBERSHIP_KEYS}
    for key, entry in tree.get_mapping().items():
        if key in names and not names[key] <= evidence.countries.keys():
            named = {"add": names["drop"], "drop": names["add"]}.get(key, ())
            codes = [code for code in evidence.countries if code not in named]
            groups = {group: _select_members(group, codes, tree, evidence) for group in COUNTRY_GROUPS}
            tree = tree.with_child(key, expand_country_list(entry, build_evidence_resolver(evidence, groups)))
    return tree


def expand_groups_in_policy(policy: YamlNode, tree: YamlNode, evidence: Evidence) -> YamlNode:
    """Replace the groups and names in a policy's lists of countries, and the name of a single country, by codes."""
    policy_class = find_policy_class(policy)
    fields = policy_class.model_fields if policy_class else {}
    for name, entry in policy.get_mapping().items():
        if name not in fields or (entry.is_list and _has_only_codes(entry, evidence)):
            continue
        if _is_country_list(fields[name].annotation):
            policy = policy.with_child(name, expand_country_list(entry, build_tree_resolver(tree, evidence)))
        elif isinstance(entry.value, str) and _is_country(fields[name].rebuild_annotation()):
            code = build_evidence_resolver(evidence).find_actor(entry.value)
            policy = policy.with_child(name, replace(entry, value=code or entry.value))
    return policy


def _is_country(annotation: object) -> bool:
    return CountryName in (annotation, *get_args(annotation))


def _is_country_list(annotation: object) -> bool:
    """Return whether a field's type is a list of countries, which may be optional."""
    if get_origin(annotation) in (tuple, list, set, frozenset):
        return CountryName in get_args(annotation)
    return get_origin(annotation) is not dict and any(map(_is_country_list, get_args(annotation)))


def _has_only_codes(entry: YamlNode, evidence: Evidence) -> bool:
    return all(item.value in evidence.countries for item in entry.child_nodes())


def expand_country_list(entry: YamlNode, resolver: CountryResolver) -> YamlNode:
    """Return a list with codes for its names and groups. A group may stand in place of the list."""
    if not entry.is_list and not resolver.find_group(str(entry.value)):
        return entry
    items: list[YamlNode] = []
    for item in entry.child_nodes() if entry.is_list else [entry]:
        if not isinstance(item.value, str):
            items.append(item)
            continue
        codes = resolver.expand(item.value)
        items += [replace(item, value=code) for code in codes if all(code != other.value for other in items)]
    return entry.with_items(items)


def _select_members(group: str, codes: list[str], tree: YamlNode, evidence: Evidence) -> list[str]:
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
    left_out: dict[str, list[str]] = {}
    for code in list_group_members(ALLIES, tree, evidence):
        entry = tree.get_mapping("countries", code)
        keys = ("countries", code, *([WHAT_IF] if defines_new_actor_or_flashpoint("countries", entry) else []))
        for name, value in shared.get_mapping().items():
            # An ally has no relation with itself, which `mistrust: {JPN: 0.3}` would give Japan.
            new = value.without_keys(code) if value.is_mapping else value
            own = tree.get(("countries", code, WHAT_IF, name)) or tree.get((*keys, name))
            if own is None:
                tree = insert_yaml_node(tree, (*keys, name), new)
            elif own.data != new.data:
                left_out.setdefault(name, []).append(code)
    notes = [
        f"{shared.key_location}: {describe_group_exceptions(ALLIES, name, codes, evidence)}"
        for name, codes in left_out.items()
    ]
    return replace(tree, notes=(*tree.notes, *notes))


def remove_own_value(tree: YamlNode, section: str, code: str, name: str) -> YamlNode:
    """Return a scenario in which a country, power or flashpoint has no value of its own. A definition stays whole."""
    entry = tree.get_mapping(section, code)
    if name not in entry and WHAT_IF not in entry:
        return tree
    tree = copy_yaml_tree_without_node(tree, (section, code, WHAT_IF, name))
    entries = {key: node.data for key, node in tree.get_mapping(section).items() if node.is_mapping}
    if code not in list_new_entity_codes(section, entries):
        tree = copy_yaml_tree_without_node(tree, (section, code, name))
    for path in ((section, code, WHAT_IF), (section, code)):
        if not tree.get_mapping(*path):
            tree = copy_yaml_tree_without_node(tree, path)
    return tree
