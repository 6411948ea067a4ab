"""Tell a policy that a shortened horizon cuts off from one that was given a wrong date.

Before a child file or an override changes the horizon, the starts that lie within it are marked. A start that is
written later replaces its node, and so loses the mark.
"""

from __future__ import annotations

from dataclasses import fields

from sim.common.parsing.yaml_tree import YamlNode
from sim.common.schema.metadata import CURRENT_EDITION
from sim.policy.base import DEFAULT_YEARS


class _StartWithinHorizon(YamlNode):
    """The start of a policy that was valid before the horizon changed."""

    __slots__ = ()


def mark_policies_within_horizon(tree: YamlNode) -> YamlNode:
    """Return an unvalidated scenario in which the policies that start by its last year are marked."""
    policies = tree.child("policies")
    if policies is None or not policies.is_list:
        return tree
    default_end = (_read_year(tree.child("edition")) or CURRENT_EDITION) + DEFAULT_YEARS - 1
    last_year = _read_year(tree.get(("horizon", "end"))) or default_end
    marked = []
    for policy in policies.child_nodes():
        start = policy.child("start")
        if start is not None and _read_year(start) <= last_year:
            values = (getattr(start, field.name) for field in fields(start))
            policy = policy.with_child("start", _StartWithinHorizon(*values))
        marked.append(policy)
    return tree.with_child("policies", policies.with_items(marked))


def was_within_horizon(policy: YamlNode) -> bool:
    """Return whether a policy has been marked."""
    return isinstance(policy.child("start"), _StartWithinHorizon)


def _read_year(node: YamlNode | None) -> int:
    """Return the year of a number or an ISO date, or 0. Validation reports any other value."""
    digits = str(node.value).strip()[:4] if node else ""
    return int(digits) if digits.isdecimal() else 0
