"""The attributes of a `Country` that stand for quantities of the model.

Never add to these names. A rule may already use any other name for an attribute of its own, so a new state variable or
parameter does not become an attribute. Rules reach it through `model.state`, `get_parameter` and `set_parameter`.
A recorded column can be read as an attribute, but gives way to a user's own.
"""

from __future__ import annotations

from collections.abc import Iterable

from sim.evidence.loader import get_builtin_evidence
from sim.model.state import State

RESERVED_STATE = frozenset({
    "alarm", "armed", "attack_risk", "breach", "conquest_risk", "cut", "deserted", "effort", "fallen", "fallen_near",
    "forces", "gdp", "government", "growth", "hub_fights", "internationalist", "joined", "lead", "output", "pact",
    "posture", "power_index", "productivity", "rate", "ratified", "severity", "signed", "strength", "treaty", "trust",
    "war", "war_loss", "wish", "workforce",
})  # fmt: skip
"""The fields of `State` whose names have the model's meaning on a country."""

RESERVED_PARAMETERS = frozenset({
    "challenger_unfavourable", "control_sensitivity", "defence_effort", "dispute", "distance_challenger",
    "duty_ceiling", "export_share_challenger", "export_share_hub", "exports_gdp", "gdp", "gdp_ppp",
    "government_orientation", "government_spread", "government_turnover", "growth_per_worker", "guarantee",
    "hub_tariff", "hub_troops", "hub_trust", "median_age", "nonalignment", "nuclear_armed", "nuclear_latency",
    "nuclear_support", "other_threat", "ratification_rate", "regime", "working_age_change",
})  # fmt: skip
"""The built-in country parameters whose names have the model's meaning on a country."""


def list_unreserved_state() -> set[str]:
    """Return the model's variables whose names, on a country, are the user's own attributes."""
    return {*State.__annotations__, "alignment", "cooperation"} - RESERVED_STATE


def list_unreserved_parameters(names: Iterable[str], own: Iterable[str]) -> set[str]:
    """Return the built-in parameters among `names` that are not attributes. Those of a user's `own` evidence are."""
    unreserved = set(names).difference(RESERVED_PARAMETERS, own)
    if not unreserved:
        return unreserved  # the built-in evidence need not be loaded
    return unreserved.intersection(get_builtin_evidence().definitions)
