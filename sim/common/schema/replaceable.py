"""Built-in names that a user's rule or plugin may also use, because earlier releases left them free."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

REPLACEABLE_COLUMNS = frozenset(
    {"alignment", "cooperation", "reputation", "reliability", "sanction", "export_share", "median_age"}
)
"""Columns of the table `countries` that hold a rule's values instead of the model's if the rule records them."""

REPLACEABLE_OUTCOMES = frozenset(
    {"alignment.end", "alignment.mean", "cooperation.end", "cooperation.mean", "export_share.end"}
)
"""Outcomes that a custom outcome of the same name replaces."""


def find_columns_replaced_by_rule(options: Mapping[str, Any]) -> frozenset[str]:
    """Return the built-in columns of `countries` that hold a rule's values, given the options in a study's manifest."""
    return REPLACEABLE_COLUMNS.intersection(options.get("agent", {}).get("records", {}))
