"""The field `changed` of `pactsim results --json`, whose released format scripts may parse.

Do not use it for anything else: all text for readers comes from `changes`.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from typing import Any

from sim.common.schema.manifest import Manifest, ManifestOverrideEntry
from sim.common.schema.parameter_names import to_display_path
from sim.common.utils.formatting import join_words, truncate_text
from sim.output.text.changes import append_remarks, format_tariff_change, remark_on_effects

_MAX_VALUE_LENGTH = 60
_IN_ALL_SCENARIOS = " in all scenarios"


def serialize_changes(manifest: Manifest) -> list[str]:
    """Return a string for each group of scenarios that share some overrides, after the changes from a varied study."""
    lines = []
    remaining = dict(manifest.overrides)
    variation = manifest.varies
    if variation is not None:
        groups = _group_overrides_by_scenarios(manifest, variation.changes, _format_study_variation)
        for where, text in groups.items():
            lines.append(f"Varies {variation.study}{where.removesuffix(_IN_ALL_SCENARIOS)}: {text}")
        for scenario, changes in variation.changes.items():
            described_paths = {change.path for change in changes}
            overrides = remaining.get(scenario, ())
            remaining[scenario] = tuple(
                override
                for override in overrides
                if override.path not in described_paths or _differs_from_written_value(override)
            )

    groups = _group_overrides_by_scenarios(manifest, remaining, _format_override)
    lines += [f"Changed{where}: {text}" for where, text in groups.items()]
    return lines


def _differs_from_written_value(override: ManifestOverrideEntry) -> bool:
    effect = override.effect
    return effect is not None and bool(effect.left_out or effect.remarks or override.path.startswith("policies."))


def _group_overrides_by_scenarios(
    manifest: Manifest,
    overrides: Mapping[str, Iterable[ManifestOverrideEntry]],
    format_override: Callable[[ManifestOverrideEntry], str],
) -> dict[str, str]:
    """Map a phrase such as " in all scenarios" to the formatted overrides that apply to exactly those scenarios."""
    scenarios_by_text: dict[str, list[str]] = {}
    for scenario, records in overrides.items():
        for record in records:
            scenarios_by_text.setdefault(format_override(record), []).append(scenario)
    groups: dict[str, list[str]] = {}
    for text, scenarios in scenarios_by_text.items():
        groups.setdefault(_format_in_scenarios_phrase(manifest, scenarios), []).append(text)
    return {where: ", ".join(texts) for where, texts in groups.items()}


def _format_in_scenarios_phrase(manifest: Manifest, scenarios: list[str]) -> str:
    """Return a phrase such as " in B (US retreat)", or an empty string if the study has only one scenario."""
    if len(manifest.names) < 2:
        return ""
    if len(scenarios) == len(manifest.names):
        return _IN_ALL_SCENARIOS
    labels = [f"{manifest.letter(name)} ({manifest.title(name)})" for name in scenarios]
    return f" in {join_words(labels)}"


def _format_override(override: ManifestOverrideEntry) -> str:
    path = to_display_path(override.path)
    if override.before is None:
        text = f"{path} = {_format_value(override.after)}"
    else:
        text = f"{path} {_format_value(override.before)} -> {_format_value(override.after)}"
    effect = override.effect
    if effect is None:
        return text
    remarks = [f"not for {join_words(effect.left_out)}"] if effect.left_out else []
    if override.path.startswith("policies.") and effect.values:
        remarks.append(f"tariff paid: {format_tariff_change(effect)}")
    if isinstance(override.after, dict) and "low" in override.after:
        return append_remarks(text, effect.remarks)  # the value shows its range
    return append_remarks(text, [*remarks, *remark_on_effects([effect], _format_value)])


def _format_study_variation(change: ManifestOverrideEntry) -> str:
    if change.before is None:
        return _format_override(change)
    path = to_display_path(change.path)
    return f"{path} {_format_value(change.after)} instead of {_format_value(change.before)}"


def _format_value(value: Any) -> str:
    """Format a value in YAML flow style, truncated to `_MAX_VALUE_LENGTH` characters."""
    if value is None:
        return "null"
    if isinstance(value, bool):
        return "true" if value else "false"
    if isinstance(value, float):
        return f"{value:.6g}"
    if isinstance(value, list):
        text = "[" + ", ".join(map(_format_value, value)) + "]"
    elif isinstance(value, dict):
        text = "{" + ", ".join(f"{key}: {_format_value(item)}" for key, item in value.items()) + "}"
    else:
        text = str(value)
    return truncate_text(text, _MAX_VALUE_LENGTH)
