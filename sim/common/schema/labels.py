"""Display names of the two great powers, and the labels of postures and utility terms that mention them."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from typing import TYPE_CHECKING

from sim.common.utils.formatting import FORESEEN_CRISES, THREAT, TOO_NEW, UNEXPLAINED, add_article_to_country_name
from sim.common.utils.messages import Message, capitalize_first, translatable

if TYPE_CHECKING:
    from sim.common.schema.metadata import StudyReferenceData

_POSTURE_LABELS = translatable(
    {
        "conquered": "Conquered",
        "accommodate": "Accommodating {challenger}",
        "hedge": "Hedging",
        "network": "{hubs} partner",
        "ally": "{hubs} ally",
        "pact": "Pact member",
    }
)

_TERM_LABELS = {
    "yielding": "independence",
    "trade": "trade with {challenger}",
    "market": "{hubs} market",
    "demands": "defence costs",
    "home": "domestic politics",
    UNEXPLAINED: "not explained by the model",
    THREAT: "announced threats or offers",
    FORESEEN_CRISES: "foreseen crises",
    TOO_NEW: "gains too new to count",
}

_SHORT_NAMES = {"USA": ("the US", "US")}
"""Name and possessive form of powers that are not called by their full name."""

_POWER_ROLE = re.compile(r"(?:\b(?P<article>[Tt])he )?\b(?<!')(?P<role>hub|challenger)\b(?P<possessive>'s)?")
"""A role in running text. A role in single quotes is a literal value and does not match."""


def build_power_name_placeholders(metadata: StudyReferenceData) -> dict[str, str]:
    """Return the template arguments `hub` and `challenger`, and their possessive forms `hubs` and `challengers`.

    `a_hubs` is the form before a singular noun: `a US` ally, but `Australia's` ally.
    """
    hub = add_article_to_country_name(metadata.hub.name) if metadata.hub else "the hub"
    hubs: str = Message("{power}'s", power=hub)
    a_hubs = hubs
    if metadata.hub and metadata.hub.code in _SHORT_NAMES:
        hub, hubs = _SHORT_NAMES[metadata.hub.code]
        a_hubs = Message("a {power}", power=hubs)
    challenger = add_article_to_country_name(metadata.challenger.name) if metadata.challenger else "the challenger"
    return {"hub": hub, "hubs": hubs, "a_hubs": a_hubs, "challenger": challenger, "challengers": f"{challenger}'s"}


def fill_power_name_placeholders(text: str, metadata: StudyReferenceData) -> str:
    """Replace `{hub}`, `{hubs}`, `{challenger}` and `{challengers}` in a text with the names of the powers.

    Any other braces stay, because the text may hold a name that a user has given.
    """
    names = build_power_name_placeholders(metadata)
    return re.sub(r"\{(\w+)\}", lambda match: names.get(match[1], match[0]), text)


def replace_roles_with_power_names(text: str, metadata: StudyReferenceData) -> str:
    """Replace the words `the hub` and `the challenger` in running text with the names of the powers."""

    def replace_role(match: re.Match[str]) -> str:
        suffix = "s" if match["possessive"] else ""
        name = build_power_name_placeholders(metadata)[match["role"] + suffix]
        return capitalize_first(name) if match["article"] == "T" else name

    return _POWER_ROLE.sub(replace_role, text)


def label_posture(posture: str, metadata: StudyReferenceData) -> str:
    """Return the label of a posture, such as `US partner`. A custom posture is labelled by its name."""
    if posture in _POSTURE_LABELS:
        return Message(_POSTURE_LABELS[posture], **build_power_name_placeholders(metadata))
    return posture.replace("_", " ")


def label_postures(postures: Iterable[str], metadata: StudyReferenceData) -> dict[str, str]:
    """Return the labels of some postures by name."""
    return {posture: label_posture(posture, metadata) for posture in postures}


def find_by_label(text: str, labels: Mapping[str, str]) -> str | None:
    """Return the name that a text is, or is the label of, given the labels by name. None if there is none."""
    if text in labels:
        return text
    words = to_label_words(str(text))
    spellings = [*zip(labels, labels, strict=True), *labels.items()]
    return next((name for name, spelling in spellings if to_label_words(spelling) == words), None)


def to_label_words(text: str) -> str:
    """Return the form in which labels are compared: without case, punctuation and `the`, and in British spelling."""
    words = re.findall(r"[^\W_]+", text.casefold().replace("defense", "defence").replace("ization", "isation"))
    return " ".join(word for word in words if word != "the")


def label_posture_by_role(posture: str) -> str:
    """Return the label of a posture for `replace_roles_with_power_names`, such as `the hub's partner`."""
    if posture in _POSTURE_LABELS:
        return _POSTURE_LABELS[posture].format(hubs="the hub's", challenger="the challenger")
    return posture.replace("_", " ")


def label_utility_term(term: str, metadata: StudyReferenceData) -> str:
    """Return the label of a utility term, such as `trade with China`. Other terms are labelled by their name."""
    if term in _TERM_LABELS:
        return Message(_TERM_LABELS[term], **build_power_name_placeholders(metadata))
    return term.replace("_", " ")
