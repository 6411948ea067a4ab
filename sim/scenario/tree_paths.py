"""Follow a `--set` path through a scenario that has not been validated yet."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress

from sim.common.parsing.yaml_tree import YamlNode
from sim.errors import InputError, InputProblem, SourceLocation, format_key_path, suggest_similar_name
from sim.evidence.what_if import WHAT_IF
from sim.policy.base import find_policy_index, list_ids_and_types


def find_node_at_override_path(tree: YamlNode, path: Sequence[str]) -> YamlNode | None:
    """Return the node under a `--set` path, preferring its what-if value; None if the scenario does not set it."""
    if len(path) == 3 and (what_if := tree.get((*path[:2], WHAT_IF, path[2]))):
        return what_if
    with suppress(InputError):  # no such policy
        return tree.get(convert_override_path_to_keys(tree, path, SourceLocation("")))
    return None


def convert_override_path_to_keys(tree: YamlNode, path: Sequence[str], address: SourceLocation) -> list[str | int]:
    """Convert the parts of a `--set` path to keys and list indices. A policy may be named by its id or type."""
    keys: list[str | int] = []
    for part in path:
        node = tree.get(keys)
        if node is not None and node.is_list:
            keys.append(_find_list_item_index(node, keys, part, address))
        else:
            keys.append(part)
    return keys


def _find_list_item_index(entries: YamlNode, path: Sequence[str | int], name: str, location: SourceLocation) -> int:
    """Return the index of the list item with a given id, index or unique type, or raise an `InputError`."""
    ids, types = list_ids_and_types(entries.data)
    index = find_policy_index(name, entries.data)
    if index is not None:
        return index

    if name in types:
        message = f"{types.count(name)} entries are of type '{name}', so name one by its id or index"
    else:
        message = f"no entry has the id, index or type '{name}'"
    valid_ids = [item_id for item_id in ids if item_id]
    if valid_ids:
        message += f"; ids are {', '.join(valid_ids)}"
    elif not entries.children:
        message += "; the list is empty"
    suggestion = None if name in types else suggest_similar_name(name, [*valid_ids, *filter(None, types)])
    raise InputError([InputProblem(location, format_key_path(path), message, suggestion)])
