"""Give each scenario of a study a short title and a label that no other scenario of it has."""

from __future__ import annotations

from collections import Counter

from sim.common.schema.manifest import Manifest, distinguish_scenario_texts
from sim.common.utils.formatting import truncate_text
from sim.scenario.models import MAX_LABEL_LENGTH
from sim.scenario.wording.description import get_or_generate_scenario_texts


def shorten_scenario_titles(manifest: Manifest, max_length: int) -> dict[str, str]:
    """Return the scenarios' titles, shortened to `max_length` characters.

    If a long title shares the part before its comma with another scenario, the part after the comma is kept.
    Otherwise the scenario's label is used, if it has one.
    """
    titles = {name: manifest.get_written_title(name) for name in manifest.names}
    prefixes = Counter(title.partition(", ")[0] for title in titles.values())
    for name, title in titles.items():
        if len(title) <= max_length:
            continue
        prefix, _, variant = title.partition(", ")
        variant = variant[:1].upper() + variant[1:]
        if not variant or prefixes[prefix] == 1:
            titles[name] = truncate_text(manifest.scenarios[name].get("label") or title, max_length)
        elif len(variant) <= max_length:
            titles[name] = variant
        else:
            _, _, whole_words = variant[-max_length:].partition(" ")
            titles[name] = f"\N{HORIZONTAL ELLIPSIS}{whole_words or variant[1 - max_length :]}"
    return distinguish_scenario_texts(titles, max_length)


def label_scenarios(manifest: Manifest) -> dict[str, str]:
    """Return the scenarios' labels, as written or as generated from their titles."""
    labels = {name: get_or_generate_scenario_texts(resolved).label for name, resolved in manifest.scenarios.items()}
    return distinguish_scenario_texts(labels, MAX_LABEL_LENGTH)
