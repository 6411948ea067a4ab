"""The built-in names that a user's rule or plugin may not use, and those that it may.

Never add to the reserved names. Users may already have chosen any other name, so a new built-in column, outcome or
policy type gives way to theirs.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from sim.common.schema.outcomes.builtin import BUILTIN_OUTCOMES
from sim.common.schema.tables import RUN_TABLES

RESERVED_COLUMNS = frozenset({
    "attack_risk", "capability", "changed", "coercion_loss", "conquest_risk", "country", "deterrence", "effort",
    "fallen", "gdp", "government", "margin", "member", "minilaterals", "nuclear", "posture", "replicate", "scenario",
    "side", "signed", "tariff_loss", "trade_loss", "trust", "war", "war_loss", "year",
})  # fmt: skip
"""Columns of the table `countries` that a rule cannot record."""

RESERVED_OUTCOMES = frozenset({
    "assertiveness.mean", "attack_risk.mean", "attacked.any", "challenger_side.end", "challenger_side.mean",
    "changes.sum", "coercion_loss.mean", "conquered.end", "conquest_risk.mean", "crises.sum", "crises_minor.sum",
    "crises_serious.sum", "deterrence.mean", "effort.end", "effort.mean", "fights.any", "flashpoint_deterrence.end",
    "flashpoint_deterrence.mean", "hazard.mean", "hub_fights.any", "hub_side.end", "hub_side.mean", "lends_bases.any",
    "margin.end", "margin.mean", "mean_tie.end", "members.end", "members.ever", "minilaterals.end", "nuclear.end",
    "pact_in_force.end", "pact_in_force.ever", "pact_in_force.ten_years", "polarisation.end", "polarisation.mean",
    "side.end", "side.mean", "tariff_loss.mean", "trade_loss.mean", "trust.end", "trust.mean", "unaligned.end",
    "unaligned.mean", "war_loss.sum", "wars.sum",
})  # fmt: skip
"""Names that a custom outcome cannot have, besides those of the postures' outcomes."""

RESERVED_POLICY_TYPES = frozenset({
    "administration", "arms_and_technology", "assertiveness", "burden_demand", "coercion", "commitment",
    "credibility_shock", "dialogue", "formal_pact", "government", "grand_bargain", "growth", "hub_exit", "inducement",
    "institution", "minilateral", "reassurance", "regime_change", "security_guarantee", "set_parameter", "tariff",
    "trade_access", "treaty_offer", "troop_change",
})  # fmt: skip
"""Names that a custom policy type cannot have. It replaces a built-in type of any other name."""

REPLACEABLE_COLUMNS = frozenset(column.name for column in RUN_TABLES["countries"].columns) - RESERVED_COLUMNS
"""Columns of the table `countries` that hold a rule's values instead of the model's if the rule records them."""

LATER_THEATRE_COLUMNS = ("hub_gdp", "challenger_gdp")
"""Columns that `Study.table` leaves out of `theatre` if a rule records its own of the same name."""

REPLACEABLE_OUTCOMES = frozenset(outcome.name for outcome in BUILTIN_OUTCOMES) - RESERVED_OUTCOMES
"""Outcomes that a custom outcome of the same name replaces."""


def find_columns_replaced_by_rule(options: Mapping[str, Any]) -> frozenset[str]:
    """Return the built-in columns of `countries` that hold a rule's values, given the options in a study's manifest."""
    return REPLACEABLE_COLUMNS.intersection(options.get("agent", {}).get("records", {}))
