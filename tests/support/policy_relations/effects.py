"""What each policy type raises or lowers. A new type must be entered in `EFFECTS` or in `WITHOUT_DIRECTION`."""

from __future__ import annotations

from typing import NamedTuple

RAISES, LOWERS = 1, -1

DETERRENCE = ("countries.deterrence", "flashpoints.deterrence")
TRUST = ("countries.trust",)
HAZARD = ("flashpoints.hazard",)
EFFORT = ("countries.effort",)
TARIFF_LOSS = ("countries.tariff_loss",)
TRADE_LOSS = ("countries.trade_loss",)
COERCION_LOSS = ("countries.coercion_loss",)
WAR_LOSS = ("countries.war_loss",)


class Effect(NamedTuple):
    """A higher value of an option never moves some recorded columns against a direction.

    True is higher than false, a longer list higher than a shorter one, and words rank as the schema lists them.
    """

    option: str
    direction: int
    columns: tuple[str, ...]


EFFECTS = {
    "formal_pact": [
        Effect("invited", RAISES, DETERRENCE),
        Effect("defends", RAISES, DETERRENCE),
        Effect("preparedness", RAISES, DETERRENCE),
        Effect("duty", RAISES, DETERRENCE),
        Effect("effort", RAISES, DETERRENCE),
        Effect("in_force", RAISES, DETERRENCE),
        Effect("led", RAISES, DETERRENCE),
    ],
    "minilateral": [Effect("depth", RAISES, DETERRENCE)],
    "institution": [Effect("depth", RAISES, DETERRENCE), Effect("invite", RAISES, DETERRENCE)],
    "reassurance": [Effect("allies", RAISES, TRUST), Effect("challenger", LOWERS, HAZARD)],
    "dialogue": [Effect("strength", LOWERS, HAZARD)],
    "tariff": [
        Effect("change", RAISES, TARIFF_LOSS),
        Effect("change", LOWERS, TRUST),
        Effect("rate", RAISES, TARIFF_LOSS),
        Effect("rate", LOWERS, TRUST),
    ],
    "trade_access": [Effect("change", LOWERS, TRADE_LOSS)],
    "troop_change": [Effect("change", RAISES, DETERRENCE + TRUST)],
    "base_veto": [Effect("share", LOWERS, DETERRENCE)],
    "commitment": [Effect("change", RAISES, DETERRENCE + TRUST)],
    "security_guarantee": [Effect("change", RAISES, DETERRENCE)],
    "treaty_offer": [Effect("ended", LOWERS, DETERRENCE)],
    "burden_demand": [Effect("target", RAISES, EFFORT)],
    "arms_and_technology": [Effect("change", RAISES, DETERRENCE + TRUST), Effect("trust", RAISES, TRUST)],
    "credibility_shock": [Effect("size", RAISES, DETERRENCE + TRUST)],
    "grand_bargain": [
        Effect("reassurance", LOWERS, HAZARD),
        Effect("restraint", LOWERS, HAZARD),
        Effect("guarantee", RAISES, DETERRENCE),
        Effect("trust", RAISES, TRUST),
    ],
    "hub_exit": [Effect("share", LOWERS, DETERRENCE + TRUST)],
    "coercion": [Effect("strength", RAISES, COERCION_LOSS)],
    "embargo": [Effect("share", RAISES, COERCION_LOSS)],
    "export_controls": [Effect("share", RAISES, COERCION_LOSS)],
    "assertiveness": [Effect("strength", RAISES, HAZARD)],
    "war": [
        Effect("flashpoints", RAISES, WAR_LOSS),
        Effect("severity", RAISES, WAR_LOSS),
        Effect("us_response", LOWERS, TRUST),
    ],
    "conquest": [Effect("countries", LOWERS, DETERRENCE)],
    "decision": [Effect("effort", RAISES, EFFORT)],
}

WITHOUT_DIRECTION = {
    "inducement": "it acts only through choices, whose mean test_metamorphic.py checks",
    "regime_change": "it acts only through choices, whose mean test_metamorphic.py checks",
    "government": "it acts only through choices",
    "growth": "its direction depends on the power",
    "administration": "its values are in no order",
    "set_parameter": "its direction depends on the parameter",
}
"""The types for which no direction is checked in single runs, each with the reason."""

SCALING_OPTIONS = {
    "countries": RAISES,
    "members": RAISES,
    "flashpoints": RAISES,
    "coverage": RAISES,
    "exempt": LOWERS,
    "years": LOWERS,
}
"""The options that make more or less of any policy. More countries, for example, act as a larger size does."""


def require_declared_effects(kind: str) -> None:
    """Fail unless this module says what a policy type does."""
    if not EFFECTS.get(kind) and kind not in WITHOUT_DIRECTION:
        raise AssertionError(f"say what '{kind}' raises or lowers, in EFFECTS of policy_relations/effects.py")
