"""Tabulate the settings of a study's scenarios: policies, parameters, countries and years."""

from __future__ import annotations

import inspect
from collections import Counter
from collections.abc import Mapping, Sequence
from itertools import chain
from typing import Any

from sim.common.schema.labels import replace_roles_with_power_names
from sim.common.schema.metadata import StudyReferenceData
from sim.common.utils.formatting import MISSING_VALUE, format_with_thousands_separator, humanize_unit, join_words
from sim.common.utils.text_table import TextTable
from sim.evidence.what_if import apply_what_if_values_to_evidence
from sim.extras.reports.evidence import InputEvidenceRenderer
from sim.extras.reports.markup import render_html_link
from sim.policy.base import Policy, get_field_unit
from sim.policy.builtin import find_stored_policy_class
from sim.scenario.effective import is_range_entry
from sim.studies.analysis.results import StudyResults

Settings = Mapping[str, Any]
"""The settings of one scenario, by dotted path."""

_PARAMETER_SECTIONS = ("parameters", "countries", "powers", "flashpoints", "institutions", "postures")

_GENERAL_LABELS: Mapping[str, str] = {
    "include": "countries that take part",
    "edition": "year of the evidence",
    "horizon": "years simulated",
    "step": "length of a step in years",
    "draws": "distribution of uncertain parameters",
}


def build_scenario_settings_table(results: StudyResults, evidence: InputEvidenceRenderer) -> TextTable:
    """Tabulate all settings of a single scenario, or the settings in which several scenarios differ."""
    all_settings = [_flatten_settings(results.manifest.scenarios[name]) for name in results.scenarios]
    is_single = len(all_settings) == 1
    rows = []
    for path in dict.fromkeys(chain.from_iterable(all_settings)):
        values = [settings.get(path) for settings in all_settings]
        if not is_single and all(value == values[0] for value in values):
            continue
        parameter = evidence.find_parameter(path)
        default = (
            MISSING_VALUE
            if parameter is None
            else f"as in the evidence, {format_with_thousands_separator(parameter.value)}"
        )
        cells = [default if value is None else _format_setting_value(value, results) for value in values]
        rows.append((_label_setting(path, all_settings, results, evidence), *cells))

    headers = ("What", *(results.scenario_title(name) for name in results.scenarios))
    return TextTable(headers, rows, "What the scenarios set" if is_single else "How the scenarios differ")


def _flatten_settings(scenario: Mapping[str, Any]) -> Settings:
    """Flatten a resolved scenario. Policies are named by id or type, and repeated names are numbered."""
    settings = {}
    name_counts: Counter[str] = Counter()
    for policy in scenario.get("policies", ()):
        name = str(policy.get("id") or policy["type"])
        name_counts[name] += 1
        if name_counts[name] > 1:
            name += f" {name_counts[name]}"
        for key, value in policy.items():
            if key != "id" and value is not None:
                settings[f"policies.{name}.{key}"] = value

    for section in _PARAMETER_SECTIONS:
        for owner, entry in scenario.get(section, {}).items():
            if section != "parameters":
                values = apply_what_if_values_to_evidence({owner: entry})[owner]
                settings.update({f"{section}.{owner}.{key}": value for key, value in values.items()})
            else:
                settings[f"{section}.{owner}"] = entry

    settings.update({key: scenario[key] for key in _GENERAL_LABELS if scenario.get(key) is not None})
    return settings


def _label_setting(
    path: str, all_settings: Sequence[Settings], results: StudyResults, evidence: InputEvidenceRenderer
) -> str:
    """Describe a setting and its unit. The label of a parameter links to its evidence."""
    section, _, rest = path.partition(".")
    if section == "policies":
        policy, _, field_name = rest.rpartition(".")
        type_path = f"policies.{policy}.type"
        policy_type = next(settings[type_path] for settings in all_settings if type_path in settings)
        entries = (entry for scenario in results.manifest.scenarios.values() for entry in scenario.get("policies", ()))
        entry = next(entry for entry in entries if entry["type"] == policy_type)
        return _label_policy_field(policy, find_stored_policy_class(entry), field_name, results.manifest.facts)

    parameter = evidence.find_parameter(path)
    if parameter is None:
        return _GENERAL_LABELS.get(path, path.replace("_", " "))
    meaning = evidence.describe_parameter(parameter) or parameter.name.replace("_", " ")
    label = f"{meaning} ({humanize_unit(parameter.unit)})"
    if section == "countries":
        code, _, _ = rest.partition(".")
        label = f"{results.manifest.country(code)}: {label}"
    elif section in ("powers", "flashpoints"):
        label = f"{getattr(evidence.evidence, section)[rest.partition('.')[0]].name}: {label}"
    return render_html_link(f"#{evidence.find_anchor(path)}", label)


def _label_policy_field(
    policy: str, policy_class: type[Policy] | None, field_name: str, metadata: StudyReferenceData
) -> str:
    """Describe a policy's field from its class's documentation, or by name if the class is not loaded."""
    if field_name == "type":
        docstring = policy_class.__doc__ if policy_class is not None else None
        first_paragraph = inspect.cleandoc(docstring or "").split("\n\n")[0]
        summary = " ".join(first_paragraph.split())
        return (
            f"Policy {policy}: {replace_roles_with_power_names(summary, metadata)}" if summary else f"Policy {policy}"
        )

    field = policy_class.model_fields.get(field_name) if policy_class is not None else None
    meaning = field_name.replace("_", " ")
    if field is not None and field.description:
        meaning = replace_roles_with_power_names(field.description, metadata)
    unit = humanize_unit(get_field_unit(field))
    if unit and unit not in meaning:
        meaning += f" ({unit})"
    return f"{policy}: {meaning}"


def _format_setting_value(value: Any, results: StudyResults) -> str:
    """Format a setting's value as text, with country codes replaced by names."""
    if is_range_entry(value):
        return "{value:g} ({low:g} to {high:g})".format(**value)
    if isinstance(value, Mapping):
        return ", ".join(
            f"{_format_setting_value(key, results)} {_format_setting_value(item, results)}"
            for key, item in value.items()
        )
    if isinstance(value, Sequence) and not isinstance(value, str):
        return join_words([_format_setting_value(item, results) for item in value])
    if isinstance(value, bool):
        return "yes" if value else "no"
    if isinstance(value, float):
        return f"{value:g}"
    return results.manifest.country(str(value)).replace("_", " ")
