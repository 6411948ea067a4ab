"""Tell what the user wrote in a scenario from what it inherits from the built-in ones."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from pathlib import Path

from sim.common.parsing.yaml_tree import YamlNode
from sim.evidence.loader import Evidence
from sim.evidence.records import ALL_COUNTRIES
from sim.policy.base import CONDITION_KEYWORDS
from sim.scenario.files.inheritance import get_yaml_list_values
from sim.scenario.files.search import is_built_in_scenario_file
from sim.scenario.models import STUDY_WIDE_SETTINGS, Scenario, ScenarioFileSchema
from sim.scenario.names.country_resolvers import build_evidence_resolver
from sim.scenario.validation.defaults import complete_scenario_tree
from sim.scenario.validation.groups import list_group_members


def iter_own_keys(tree: YamlNode, *, is_file: bool) -> Iterator[str]:
    """Yield those of `include` and the study-wide settings that the user wrote in a merged scenario.

    Outside a file a default value does not count, because a scenario that was loaded earlier states every default.
    """
    for key in ("include", *STUDY_WIDE_SETTINGS):
        entry = tree.child(key)
        if entry is None or is_built_in_scenario_file(Path(entry.value_location.file)):
            continue
        if is_file or entry.data != ScenarioFileSchema.model_fields[key].default:
            yield key


def list_countries_in_conditions(tree: YamlNode, evidence: Evidence) -> list[str]:
    """Return the countries that the conditions of a scenario name, as in `alignment.Brunei`, and that it lacks."""
    tree, evidence = complete_scenario_tree(tree, evidence, [])
    policies = tree.child("policies")
    entries = policies.child_nodes() if policies else []
    conditions = " ".join(entry.get_text(key) or "" for entry in entries for key in CONDITION_KEYWORDS)
    names = [part for word in re.findall(r"[^\s()<>=!≤≥≠]+", conditions) if "." in word for part in word.split(".")]
    named = set(map(build_evidence_resolver(evidence).find_country, names))
    decided = {*list_group_members(ALL_COUNTRIES, tree, evidence), *get_yaml_list_values(tree, "drop")}
    return [code for code in evidence.countries if code in named - decided]


def list_selected_countries_to_add(scenario: Scenario, selection: Sequence[str]) -> list[str]:
    """Return the countries that the values of `--country` name and a scenario lacks, unless the user left them out."""
    if not selection or "include" in scenario.own_keys:
        return []
    resolver = build_evidence_resolver(scenario.evidence)
    named = {resolver.find_country(name) for text in selection for name in resolver.split_list(text)}
    return [code for code in resolver.countries if code in named.difference(scenario.include, scenario.dropped)]


def list_countries_to_add(scenario: Scenario, changed: Scenario) -> list[str]:
    """Return the countries that a changed scenario names but lacks, unless the user has left them out of `scenario`."""
    if "include" in scenario.own_keys:
        return []
    return [code for code in changed.absent(changed.evidence.countries) if code not in scenario.dropped]
