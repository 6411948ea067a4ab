"""Replace groups such as `allies` and `ASEAN` in a scenario by their members."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace
from itertools import combinations
from typing import get_args, get_origin

from sim.common.parsing.country_groups import GROUPS_BY_TARIFF_ID
from sim.common.parsing.country_resolver import CountryResolver
from sim.common.parsing.yaml_tree import YamlNode, copy_yaml_tree_without_node, insert_yaml_node
from sim.evidence.custom_actors import is_group_entry, resolve_country_overrides
from sim.evidence.loader import Evidence
from sim.evidence.records import ALL_COUNTRIES, COUNTRY_GROUPS
from sim.evidence.region_builder import MAP_PARAMETERS
from sim.evidence.what_if import WHAT_IF, defines_new_actor_or_flashpoint, list_new_entity_codes
from sim.policy.base import CountryName
from sim.policy.builtin import find_policy_class
from sim.scenario.files.inheritance import get_yaml_list_values
from sim.scenario.models import MEMBERSHIP_KEYS
from sim.scenario.names.country_resolvers import build_evidence_resolver, select_groups


def list_group_members(group: str, tree: YamlNode, evidence: Evidence) -> list[str]:
    """Return the simulated countries of a group, or the user's own country of that name."""
    return list(build_tree_resolver(tree, evidence).expand(group))


def build_tree_resolver(tree: YamlNode, evidence: Evidence) -> CountryResolver:
    """Return the resolver for a scenario. Its groups consist of the simulated countries.

    Args:
        tree: The scenario, which need not be valid.
        evidence: Its edition of the evidence, with its custom actors.
    """
    tree = expand_groups_in_selection(tree, evidence)
    included = get_yaml_list_values(tree, "include") or set(evidence.countries)
    included = (included | get_yaml_list_values(tree, "add")) - get_yaml_list_values(tree, "drop")
    return _build_resolver([code for code in evidence.countries if code in included], tree, evidence)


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
            tree = tree.with_child(key, expand_country_list(entry, _build_resolver(codes, tree, evidence)))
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


def _build_resolver(codes: list[str], tree: YamlNode, evidence: Evidence) -> CountryResolver:
    """Return the resolver whose groups consist of some countries."""
    statuses = {code: _select_status(entry) for code, entry in tree.get_mapping("countries").items()}
    return build_evidence_resolver(evidence, select_groups(codes, resolve_country_overrides(statuses, codes), evidence))


def _select_status(entry: YamlNode) -> dict[str, object]:
    values = entry.get_mapping() | entry.get_mapping(WHAT_IF)
    return {name: values[name].value for name in ("posture", "treaty") if name in values}


def separate_group_tariffs(policies: Sequence[YamlNode]) -> list[YamlNode]:
    """Leave a country out of the rate that `GROUP.tariff` sets, if that of a narrower group starts at the same time."""
    separated = list(policies)
    positions = {policy.get_text("id"): index for index, policy in enumerate(policies) if policy.child("rate")}
    # `all.tariff` lists no countries, so a policy that has its id and a list is the user's own.
    names = [name for name, group in GROUPS_BY_TARIFF_ID.items() if group != ALL_COUNTRIES]
    ordered = [positions[name] for name in names if name in positions]
    for wider, narrower in combinations(ordered, 2):
        countries = separated[wider].child("countries")
        are_exclusive = all(policies[index].data.get("exclusive") for index in (wider, narrower))
        if countries and are_exclusive and policies[wider].data["start"] == policies[narrower].data["start"]:
            taken = get_yaml_list_values(policies[narrower], "countries")
            others = [item for item in countries.child_nodes() if item.value not in taken]
            separated[wider] = separated[wider].with_child("countries", countries.with_items(others))
    return separated


def list_group_entries(tree: YamlNode) -> list[str]:
    """Return the keys under `countries` whose values are copied to a group's members, in order of precedence."""
    entries = tree.get_mapping("countries")
    keys = [key for key, entry in entries.items() if key != ALL_COUNTRIES and is_group_entry(key, entry)]
    last_file = max((value.layer for key in keys for value in entries[key].child_nodes()), default=0)

    def rank(key: str) -> tuple[bool, int]:
        """A parent's postures and treaties come first, because they decide who a child's `allies` are."""
        statuses = filter(None, map(entries[key].child, ("posture", "treaty")))
        return any(status.layer < last_file for status in statuses), COUNTRY_GROUPS.index(key.casefold())

    return sorted(keys, key=rank)[::-1]  # of two spellings, the later one is a child's


def copy_values_to_members(group: str, tree: YamlNode, evidence: Evidence, codes: Collection[str] = ()) -> YamlNode:
    """Replace a group's entry under `countries` by values for its members, unless theirs take precedence.

    The members are those among `codes`, or by default among the simulated countries.
    """
    shared = tree.get(("countries", group))
    if shared is None or not shared.is_mapping:
        return tree  # validation reports anything but a mapping
    tree = copy_yaml_tree_without_node(tree, ("countries", group))
    if codes:
        resolver = _build_resolver([code for code in evidence.countries if code in codes], tree, evidence)
    else:
        resolver = build_tree_resolver(tree, evidence)
    for code in resolver.expand(group):
        is_defined = defines_new_actor_or_flashpoint("countries", tree.get_mapping("countries", code))
        keys = ("countries", code, *([WHAT_IF] if is_defined else []))
        for path, value in _iter_values(shared):
            own = tree.get(("countries", code, WHAT_IF, *path)) or tree.get((*keys, *path))
            # A member has no relation with itself, which `mistrust: {JPN: 0.3}` would give Japan.
            if path[-1] != code and (own is None or own.layer < value.layer):
                tree = insert_yaml_node(_remove_value(tree, code, path), (*keys, *path), value)
    return tree


def drop_values_replaced_for_all(tree: YamlNode) -> YamlNode:
    """Remove the countries' own values that a later file sets for all countries."""
    entries = tree.get_mapping("countries")
    for path, value in _iter_values(entries[ALL_COUNTRIES]) if ALL_COUNTRIES in entries else ():
        for code, entry in entries.items():
            own = entry.get((WHAT_IF, *path)) or entry.get(path)
            if own is not None and own.layer < value.layer:
                tree = _remove_value(tree, code, path)
    return tree


def _iter_values(entry: YamlNode) -> Iterator[tuple[tuple[str, ...], YamlNode]]:
    """Yield the values of a country or a group with their paths. A relation has one for each other party."""
    for name, value in entry.get_mapping().items():
        if name in MAP_PARAMETERS["countries"] and value.is_mapping:
            yield from (((name, other), node) for other, node in value.get_mapping().items())
        else:
            yield (name,), value


def _remove_value(tree: YamlNode, code: str, path: tuple[str, ...]) -> YamlNode:
    if len(path) == 1:
        return remove_own_value(tree, "countries", code, *path)
    return copy_yaml_tree_without_node(tree, ("countries", code, *path))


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
