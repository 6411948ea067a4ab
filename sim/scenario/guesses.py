"""Replace what new users write at their first guess by the documented spelling.

A guess is resolved as the input is read, so other code and stored files never see it. A user's own policy type, field
or parameter of the same name comes first.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import replace

from pydantic_core import SchemaValidator, core_schema

from sim.common.parsing.yaml_tree import YamlNode
from sim.common.schema.parameter_names import to_stored_parameter_name
from sim.errors import InputError, InputProblem, KeyPath
from sim.evidence.what_if import WHAT_IF
from sim.policy.base import find_policy_index
from sim.policy.builtin import FormalPact, registry
from sim.scenario.models import NAME_PATTERN, sanitise_name

GUESSES: Mapping[str, str] = {
    "until": "horizon",
    "pact": "formal_pact",
    "members": "invited",
    "trust": "hub_trust",
    "defence_spending": "defence_effort",
    "defense_spending": "defence_effort",
}
"""The stored spelling of each guess. `resolve_key` says where each one applies."""


def resolve_key(path: Sequence[str | int], parameters: Collection[str] = ()) -> str | int:
    """Return the stored spelling of the last part of a path, in which a policy is named by its type.

    Args:
        path: The path, such as `("policies", "formal_pact", "members")`.
        parameters: The country parameters that the evidence defines.
    """
    match path:
        case ["until"]:
            is_guess = True
        case ["policies", "pact"]:
            is_guess = "pact" not in registry()
        case ["policies", str(policy_type), "members"]:
            is_guess = registry().get(str(resolve_key(("policies", policy_type)))) is FormalPact
        case ["countries", _, *section, "trust" | "defence_spending" | "defense_spending"]:
            is_guess = section in ([], [WHAT_IF]) and path[-1] not in parameters
        case _:
            is_guess = False
    return GUESSES[str(path[-1])] if is_guess else path[-1]


def resolve_path(
    path: Sequence[str], parameters: Collection[str], policies: Sequence[Mapping[str, object]]
) -> list[str]:
    """Return a full path, as `--set` takes it, in the stored spelling. `policies` are those of the scenario."""
    match path:
        case ["policies", name, field]:
            index = find_policy_index(name, policies)
            policy_type = name if index is None else str(policies[index].get("type"))
            return ["policies", name, str(resolve_key(("policies", policy_type, field)))]
        case ["countries", *_]:
            return [*path[:-1], str(resolve_key(path, parameters))]
    return ["horizon"] if is_guess_of_horizon(".".join(path)) else list(path)


def is_guess_of_horizon(path: str) -> bool:
    """Return whether the path of an override is `until`, and is not the field of a user's own policy type."""
    return path.strip() == "until" and not any("until" in policy.model_fields for policy in registry().values())


def resolve_guesses(
    node: YamlNode, parameters: Collection[str] = (), ancestors: Iterable[YamlNode] = (), path: KeyPath = ()
) -> YamlNode:
    """Return a scenario, or the node under a path in one, in the stored spelling.

    Args:
        node: The scenario or the node.
        parameters: The country parameters that the evidence defines.
        ancestors: The scenarios that it extends, which give the type of a policy that it changes.
        path: The path of the node.

    Raises:
        InputError: A mapping has both spellings.
    """
    match path:
        case ["policies", _]:
            return _resolve_policy(node, ancestors)
        case ["policies", _, "type"] if isinstance(node.value, str):
            return replace(node, value=resolve_key(("policies", node.value)))
        case ["policies", _, _, *_]:
            return node
    if node.children is None or path[:1] not in ((), ("countries",), ("policies",)):
        return node
    node = _rename_keys(node if path else resolve_free_name(node), path, parameters)
    entries = (node.children or {}).items()
    resolved = {key: resolve_guesses(child, parameters, ancestors, (*path, key)) for key, child in entries}
    return replace(node, children=resolved)


def _resolve_policy(policy: YamlNode, ancestors: Iterable[YamlNode]) -> YamlNode:
    if type_node := policy.child("type"):
        policy = policy.with_child("type", resolve_guesses(type_node, path=("policies", 0, "type")))
        return _rename_keys(policy, ("policies", policy.get_text("type") or ""))
    inherited = [entry for ancestor in ancestors for entry in _list_policies(ancestor) if entry.child("type")]
    types = {entry.get_text("id"): entry.get_text("type") for entry in inherited if entry.child("id")}
    return _rename_keys(policy, ("policies", types.get(policy.get_text("id")) or ""))


def _rename_keys(node: YamlNode, path: KeyPath, parameters: Collection[str] = ()) -> YamlNode:
    """Return a mapping with the stored spelling of its keys. Errors in a value still show the key as it was written."""
    if not node.is_mapping:
        return node
    entries = node.children or {}
    renamed: dict[str | int, YamlNode] = {}
    for written, child in entries.items():
        key = resolve_key((*path, written), parameters)
        if key != written:
            if twin := next((other for other in entries if to_stored_parameter_name(str(other)) == key), None):
                message = f"is the same setting as {twin} in {entries[twin].key_location}; keep one of them"
                raise InputError([InputProblem(child.key_location, str(written), message)])
            child = replace(child, alias=str(written))
        renamed[key] = child
    return replace(node, children=renamed)


def resolve_free_name(tree: YamlNode) -> YamlNode:
    """Make a `name` with spaces or punctuation the title, unless there is one, and derive a valid name from it."""
    name, text = tree.child("name"), (tree.get_text("name") or "").strip()
    # Unlike `re`, the schema takes the vowel signs of scripts such as Thai for letters.
    is_valid = SchemaValidator(core_schema.str_schema(pattern=NAME_PATTERN)).isinstance_python
    if name is None or not text or is_valid(name.value):
        return tree
    title = tree.child("title")
    if title is None or title.data is None:
        tree = tree.with_child("title", replace(name, value=text))
    valid_name = sanitise_name(text.casefold())
    return tree.with_child("name", replace(name, value=valid_name)) if valid_name else tree.without_keys("name")


def list_pacts(scenario: YamlNode) -> list[tuple[int, YamlNode]]:
    """Return the position and the entry of each `formal_pact` of a scenario."""
    policies = enumerate(_list_policies(scenario))
    return [(index, entry) for index, entry in policies if registry().get(entry.get_text("type") or "") is FormalPact]


def _list_policies(scenario: YamlNode) -> list[YamlNode]:
    policies = scenario.child("policies")
    return policies.child_nodes() if policies and policies.is_list else []
