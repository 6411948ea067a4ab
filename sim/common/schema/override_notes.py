"""Describe in words which settings of a study's scenarios were overridden."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import partial
from typing import Any

from sim.common.schema.manifest import Manifest, ManifestOverrideEntry, OverrideEffect
from sim.common.schema.parameter_names import to_display_path
from sim.common.utils.formatting import join_words, truncate_text

_MAX_VALUE_LENGTH = 60
_IN_ALL_SCENARIOS = " in all scenarios"


def describe_overrides(manifest: Manifest, quote: str = "") -> list[str]:
    """Return a line for each group of scenarios that share some overrides.

    Changes from the study that this one varies come first, followed by other differences from the scenario files.

    Args:
        manifest: The study's manifest.
        quote: Character to put around paths and study names, such as a backtick for Markdown.
    """
    lines = []
    remaining = dict(manifest.overrides)
    variation = manifest.varies
    if variation is not None:
        groups = _group_overrides_by_scenarios(
            manifest, variation.changes, partial(_format_study_variation, quote=quote)
        )
        for where, text in groups.items():
            lines.append(f"Varies {quote}{variation.study}{quote}{where.removesuffix(_IN_ALL_SCENARIOS)}: {text}")
        for scenario, changes in variation.changes.items():
            described_paths = {change.path for change in changes}
            overrides = remaining.get(scenario, ())
            remaining[scenario] = tuple(
                override
                for override in overrides
                if override.path not in described_paths or _differs_from_written_value(override)
            )

    groups = _group_overrides_by_scenarios(manifest, remaining, partial(_format_override, quote=quote))
    lines += [f"Changed{where}: {text}" for where, text in groups.items()]
    return lines


def remark_on_effects(effects: Iterable[OverrideEffect | None], format_number: Callable[[float], str]) -> list[str]:
    """Return what a reader must know besides the central values: the ranges, and when the new values do not hold."""
    known = [effect for effect in effects if effect]
    changes = [change for effect in known for change in effect.values.values()]
    replaced = [change for change in changes if _is_range(change.before) and not _is_range(change.after)]
    remarks = []
    if len(changes) == 1 and replaced:
        remarks.append(f"replaces the range {format_span(changes[0].before, format_number)}")
    elif len(changes) == 1 and _is_range(changes[0].after):
        remarks.append(f"range {format_span(changes[0].after, format_number)}")
    elif replaced:
        remarks.append("replaces their ranges" if len(replaced) == len(changes) else "replaces some ranges")
    return list(dict.fromkeys([*remarks, *(remark for effect in known for remark in effect.remarks)]))


def append_remarks(text: str, remarks: Sequence[str]) -> str:
    """Append remarks to a description, in parentheses."""
    return f"{text} ({'; '.join(remarks)})" if remarks else text


def format_span(numbers: Sequence[float], format_number: Callable[[float], str]) -> str:
    """Format the lowest and the highest of some numbers, as in `0.23 to 0.73`, or one number if they are equal."""
    return " to ".join(dict.fromkeys(map(format_number, (min(numbers), max(numbers)))))


def format_tariff_change(effect: OverrideEffect) -> str:
    """Format the rates that countries pay before and after an override of a tariff, as in `13.1% -> 10%`."""
    before = [change.before[1] for change in effect.values.values()]
    after = [change.after[1] for change in effect.values.values()]
    return " -> ".join(format_span(rates, lambda rate: f"{round(rate, 3):g}%") for rates in (before, after))


def _is_range(values: Sequence[float]) -> bool:
    return values[0] < values[-1]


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


def _format_override(override: ManifestOverrideEntry, quote: str) -> str:
    path = f"{quote}{to_display_path(override.path)}{quote}"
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


def _format_study_variation(change: ManifestOverrideEntry, quote: str) -> str:
    if change.before is None:
        return _format_override(change, quote)
    path = f"{quote}{to_display_path(change.path)}{quote}"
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
