"""The words for the causes of an effect, with their directions. Each phrase needs a row in `words.csv`."""

from __future__ import annotations

from collections.abc import Mapping

from sim.common.schema.drift import CONQUEST_CAUSE, EFFECT_CAUSES, OTHER_CAUSE
from sim.common.schema.labels import build_power_name_placeholders
from sim.common.schema.metadata import StudyReferenceData
from sim.common.utils.messages import Message, translatable

TERMS_PART = "terms"
"""The part of a change in a pact's chance that is nobody's decision."""

LEADER_CAUSE = "leader"
"""The hub is a member of the pact in only one of two scenarios."""

CAUSE_LABELS: Mapping[str, str] = {
    **EFFECT_CAUSES,
    # What is left of a change of posture
    "membership": "membership of the pact",
    "treaty": "a treaty with {hub}",
    "script": "a decision that the scenario sets",
    LEADER_CAUSE: "whether {hub} is in the pact",
    # The further causes of a change in a pact's chance
    "duties": "the pact's duties",
    "planning": "joint planning",
    "members": "fellow members",
    "pact_wars": "wars to fight for the pact",
    "foreseen_crises": "foreseen crises",
    "outside_option": "ties to {hub} outside the pact",
    "ratification": "ratification",
    "consent": "consent by {hub}",
    "quorum": "the quorum",
    "invitees": "the invitees",
    "needed": "the invitees",
    "timing": "the years on offer",
    TERMS_PART: "the pact's terms",
}
"""The neutral phrase for each cause."""

DIRECTED_PHRASES: Mapping[str, tuple[str, str]] = {
    "trust": ("lost trust", "greater trust"),
    "hub_forces": ("weaker protection by {hub}", "stronger protection by {hub}"),
    "bases": ("less access to neighbours' bases", "more access to neighbours' bases"),
    "military_balance": ("a worse military balance for {hub}", "a better military balance for {hub}"),
    "challenger_pressure": ("less pressure from {challenger}", "more pressure from {challenger}"),
    "challenger_trade": ("less trade with {challenger} at risk", "more trade with {challenger} at risk"),
    "inducements": ("smaller {adjective} inducements", "larger {adjective} inducements"),
    "hub_market": ("lower exports to {hub}", "higher exports to {hub}"),
    "own_forces": ("weaker own forces", "stronger own forces"),
    "politics": ("less domestic support for siding with {hub}", "more domestic support for siding with {hub}"),
    "partners": ("less help from partners", "more help from partners"),
    OTHER_CAUSE: ("a smaller threat from other powers", "a greater threat from other powers"),
    CONQUEST_CAUSE: ("less frequent conquest", "more frequent conquest"),
    "membership": ("less frequent membership of the pact", "more frequent membership of the pact"),
    "treaty": ("the loss of a treaty with {hub}", "a treaty with {hub}"),
    LEADER_CAUSE: ("a pact without {hub}", "a pact with {hub}"),
    "duties": ("lighter duties in the pact", "heavier duties in the pact"),
    "planning": ("less joint planning", "more joint planning"),
    "members": ("less valued fellow members", "more valued fellow members"),
    "pact_wars": ("fewer wars to fight for the pact", "more wars to fight for the pact"),
    "foreseen_crises": ("fewer foreseen crises", "more foreseen crises"),
    "outside_option": ("weaker ties to {hub} after a refusal", "closer ties to {hub} after a refusal"),
    "ratification": ("slower ratification", "faster ratification"),
    "consent": ("less frequent consent by {hub}", "more frequent consent by {hub}"),
    "quorum": ("a lower quorum", "a higher quorum"),
    "timing": ("fewer years on offer", "more years on offer"),
}
"""The phrases for a cause that has fallen and one that has risen, whichever way countries answer it."""

_ADJECTIVES = translatable({"CHN": "Chinese"})


def describe_cause(cause: str, direction: float, facts: StudyReferenceData) -> str:
    """Name a cause that has fallen (negative `direction`) or risen (positive). At zero, the phrase is neutral."""
    phrase = CAUSE_LABELS[cause]
    if direction and cause in DIRECTED_PHRASES:
        phrase = DIRECTED_PHRASES[cause][int(direction > 0)]
    adjective = _ADJECTIVES.get(facts.challenger.code, facts.challenger.name) if facts.challenger else "rival"
    return Message(phrase, adjective=adjective, **build_power_name_placeholders(facts))
