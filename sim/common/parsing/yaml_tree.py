"""An immutable tree of YAML data in which every node knows its source location."""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from sim.common.parsing.scalars import to_builtin_types
from sim.errors import SourceLocation


@dataclass(frozen=True, slots=True)
class YamlNode:
    """A scalar, list or mapping in a YAML document.

    Attributes:
        value: The value of a scalar; None for a list or mapping.
        children: The nodes of a mapping by key, or of a list by index; None for a scalar.
        is_list: Whether it is a list.
        key_location: The location of its key. For an item of a list, this is the location of the item.
        value_location: The location of its value.
        notes: On the root of a scenario, warnings about how it was read.
        alias: The key as it was written, if that was an alias of the stored parameter name.
        text: An unquoted scalar as it was written, such as `+0.1`; empty if the node does not come from YAML text.
        is_resolved: Whether Pactsim stored or generated it, so that its meaning is not in doubt.
        layer: The position of its file among those that are merged. Any other value comes after all files.
    """

    value: Any
    children: Mapping[str | int, YamlNode] | None
    is_list: bool
    key_location: SourceLocation
    value_location: SourceLocation
    notes: tuple[str, ...] = ()
    alias: str = ""
    text: str = field(default="", compare=False)
    is_resolved: bool = field(default=False, compare=False)
    layer: float = field(default=math.inf, compare=False)

    @property
    def is_mapping(self) -> bool:
        """Whether the node is a mapping."""
        return self.children is not None and not self.is_list

    @property
    def data(self) -> Any:
        """The content as plain dicts, lists and scalars."""
        if self.children is None:
            return self.value
        if self.is_list:
            return [item.data for item in self.children.values()]
        return {key: child.data for key, child in self.children.items()}

    def child(self, part: str | int) -> YamlNode | None:
        """Return the node under a key or index, or None."""
        return None if self.children is None else self.children.get(part)

    def child_nodes(self) -> list[YamlNode]:
        """Return the children in order. A scalar has none."""
        return [] if self.children is None else list(self.children.values())

    def get(self, path: Sequence[str | int]) -> YamlNode | None:
        """Return the node at a path of keys and indices, or None."""
        node = self
        for part in path:
            child = node.child(part)
            if child is None:
                return None
            node = child
        return node

    def get_mapping(self, *path: str | int) -> dict[str, YamlNode]:
        """Return the children of the mapping at a path, by key. Return an empty dict if there is no mapping."""
        node = self.get(path)
        if node is None or node.children is None or node.is_list:
            return {}
        return {str(key): child for key, child in node.children.items()}

    def get_text(self, key: str) -> str | None:
        """Return the string under a key, or None if there is no string."""
        child = self.child(key)
        if child is not None and isinstance(child.value, str):
            return child.value
        return None

    def with_child(self, key: str, entry: YamlNode) -> YamlNode:
        """Return a copy of the mapping with a key added or replaced."""
        return replace(self, children={**(self.children or {}), key: entry})

    def without_keys(self, *names: str) -> YamlNode:
        """Return a copy of the mapping without the given keys."""
        children = self.children or {}
        return replace(self, children={key: child for key, child in children.items() if key not in names})

    def with_items(self, items: Sequence[YamlNode]) -> YamlNode:
        """Return a list of the given nodes that has this node's location."""
        return replace(self, value=None, children=dict(enumerate(items)), is_list=True)


def yaml_node_from_data(data: Any, address: SourceLocation) -> YamlNode:
    """Convert plain data to a tree in which all nodes have the same location."""

    def convert(value: Any) -> YamlNode:
        if isinstance(value, dict):
            return YamlNode(None, {str(key): convert(item) for key, item in value.items()}, False, address, address)
        if isinstance(value, list | tuple):
            return YamlNode(None, dict(enumerate(map(convert, value))), True, address, address)
        return YamlNode(value, None, False, address, address)

    return convert(to_builtin_types(data))


def replace_in_tree(tree: YamlNode, **changes: Any) -> YamlNode:
    """Return a tree in which all nodes have other attributes."""
    children = tree.children and {key: replace_in_tree(child, **changes) for key, child in tree.children.items()}
    return replace(tree, children=children, **changes)


def copy_yaml_tree_without_node(tree: YamlNode, path: Sequence[str]) -> YamlNode:
    """Return a tree without the node at a path of keys. The path need not exist."""
    key, *rest = path
    child = tree.child(key)
    if child is None or not tree.is_mapping:
        return tree
    if rest:
        return tree.with_child(key, copy_yaml_tree_without_node(child, rest))
    return tree.without_keys(key)


def insert_yaml_node(tree: YamlNode, path: Sequence[str | int], leaf: YamlNode) -> YamlNode:
    """Return a tree with `leaf` at a path, creating mappings along the way.

    The same object is returned if the path leads through a scalar or to a list item that does not exist.
    """
    if not path:
        return leaf
    part, *rest = path
    child = tree.child(part)
    if tree.children is None or (child is None and tree.is_list):
        return tree
    if child is None:
        child = replace(leaf, value=None, children={}, is_list=False, alias="")
    updated = insert_yaml_node(child, rest, leaf)
    if updated is child:
        return tree
    return replace(tree, children={**tree.children, part: updated})
