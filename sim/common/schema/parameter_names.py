"""The everyday names of country parameters, which are accepted wherever the stored names are."""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping

PARAMETER_ALIASES: Mapping[str, str] = {
    "trust_in_us": "hub_trust",
    "trade_dependence": "export_share_challenger",
    "trade_dependence_us": "export_share_hub",
    "import_dependence": "imports_challenger",
}
"""The stored name of each alias. Evidence files, manifests and tables use the stored names."""

OTHER_SPELLINGS: Mapping[str, str] = {
    "trade_dependence_china": "export_share_challenger",
    "defense_effort": "defence_effort",
    "challenger_unfavorable": "challenger_unfavourable",
}
"""The stored name of further spellings, which are accepted but never shown."""

SEARCH_WORDS: Mapping[tuple[str, ...], tuple[str, ...]] = {
    ("aging", "ageing", "age", "demographics", "demographic", "demography", "population", "workforce", "fertility"): (
        "working_age_change",
        "median_age",
    ),
    ("reliability", "reliable", "credibility", "abandonment"): ("trust_in_us", "reliability_gap"),
    ("trust",): ("trust_in_us",),
    ("import", "imports", "supply", "supplies"): ("import_dependence",),
    ("trade", "dependence", "dependency", "exports"): ("trade_dependence", "trade_dependence_us", "exports_gdp"),
    ("spending", "budget", "military", "defense", "defence"): ("defence_effort",),
    ("troops", "bases"): ("hub_troops",),
    ("democracy",): ("regime",),
    ("opinion",): ("challenger_unfavourable",),
    ("constitution", "article_9", "article_nine"): ("duty_ceiling",),
}
"""Words that people look for, and the parameters they lead to. `reliability_gap` is a coefficient of the model.

An underscore joins words that must all occur.
"""

_ALIASES_BY_STORED_NAME = {stored: alias for alias, stored in PARAMETER_ALIASES.items()}


def to_stored_parameter_name(name: str, defined: Collection[str] = ()) -> str:
    """Return the stored name of a country parameter: `trust_in_us` becomes `hub_trust`. Other names are unchanged.

    An alias gives way to a parameter of the same name among those that are `defined`.
    """
    if name in defined:
        return name
    key = name.casefold()
    return PARAMETER_ALIASES.get(key) or OTHER_SPELLINGS.get(key, name)


def to_display_parameter_name(name: str) -> str:
    """Return the name to show for a country parameter: `hub_trust` becomes `trust_in_us`. Other names are unchanged."""
    return _ALIASES_BY_STORED_NAME.get(name, name)


def to_display_path(path: str) -> str:
    """Return a setting path with display names: `countries.JPN.hub_trust` becomes `countries.JPN.trust_in_us`."""
    return ".".join(map(to_display_parameter_name, path.split(".")))


def find_parameters_by_search_word(text: str) -> tuple[str, ...]:
    """Return the display names of the parameters that a text such as `aging` or `US reliability` asks for."""
    words = set(re.findall(r"[a-z]+|\d+", text.casefold()))
    for search_words, names in SEARCH_WORDS.items():
        if any(words.issuperset(phrase.split("_")) for phrase in search_words):
            return names
    return ()
