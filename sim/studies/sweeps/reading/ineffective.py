"""Warn about settings that have no effect because the study is a sweep."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from typing import Any

from sim.common.parsing.scalars import coerce_scalar
from sim.common.schema.parameter_names import to_display_path
from sim.errors import InputError
from sim.evidence.canonical_names import canonicalize_setting_path
from sim.scenario.loader import override_resolved_scenario
from sim.scenario.models import Scenario
from sim.scenario.names.setting_paths import setting_overwrites_earlier
from sim.scenario.overrides.records import exclude_varied_countries
from sim.studies.sweeps.design import SweepDesignPoints, SweepDimension, is_missing_cell
from sim.studies.sweeps.reading.reach import list_overridden_paths


def iter_discarded_override_warnings(
    bases: Sequence[Scenario], dimensions: Sequence[SweepDimension], sets: Sequence[str], used: Mapping[str, Any]
) -> Iterator[str]:
    """Yield a warning for each `--set` whose value the sweep replaces.

    Args:
        bases: The sweep's base scenarios.
        dimensions: The sweep's dimensions.
        sets: The overrides as the user wrote them.
        used: The seed and the number of replicates that the sweep uses, by name.
    """
    for text in sets:
        path, _, value = text.partition("=")
        name = canonicalize_setting_path(path.rpartition(":")[2].strip())
        if name in used and coerce_scalar(value.strip(), "int", "") not in (used[name], str(used[name])):
            yield f"--set {text} has no effect: the sweep uses {name} = {used[name]}; change that with --{name}"
    for base in bases:
        for dimension in dimensions:
            paths = [override.path for override in base.overrides if _discards_override(dimension, override.path, base)]
            if paths:
                setting = to_display_path(paths[0])
                if paths[0] in list_overridden_paths(sets, bases):
                    setting = f"--set {setting}"
                else:  # it comes from a group or a country table
                    setting = f"{base.name}: the value of {setting}"
                others = f" and {len(paths) - 1} more" if len(paths) > 1 else ""
                varied = to_display_path(dimension.path)
                yield f"{setting}{others} has no effect at the points where the sweep varies {varied}"


def remove_discarded_overrides(
    base: Scenario, dimensions: Sequence[SweepDimension], points: SweepDesignPoints
) -> Scenario:
    """Return a base scenario whose records of overrides leave out what a sweep replaces at every point."""
    always_set = [
        dimension
        for dimension, column in zip(dimensions, points.columns, strict=True)
        if not any(map(is_missing_cell, set(column.tolist())))
    ]
    overrides = [
        override
        for override in base.overrides
        if not any(_discards_override(dimension, override.path, base) for dimension in always_set)
    ]
    resolved = base.resolved()
    variants = []
    for dimension, column in zip(dimensions, points.columns, strict=True):
        is_level = dimension.path.startswith("countries.") or dimension.path.endswith((".rate", ".change"))
        if base.effects and is_level and dimension in always_set and not dimension.is_categorical:
            for cell in (float(column.min()), float(column.max())):
                with suppress(InputError):  # reported as a failed point
                    overridden = dimension.list_overrides(cell, resolved)
                    variants.append(override_resolved_scenario(resolved, overridden, base.evidence))
    return exclude_varied_countries(base.model_copy(update={"overrides": tuple(overrides)}), variants)


def _discards_override(dimension: SweepDimension, path: str, base: Scenario) -> bool:
    """Return whether a dimension replaces an overridden value, directly or as that of a member of its group."""
    if not dimension.applies_to(base.name):
        return False
    name = dimension.path.rpartition(".")[2]
    member_paths = [f"countries.{code}.{name}" for code in dimension.list_countries(base.resolved())]
    return path in member_paths or setting_overwrites_earlier(dimension.get_path(base.name), path, base)


def iter_ineffective_uncertainty_warnings(dimensions: Sequence[SweepDimension]) -> Iterator[str]:
    """Yield a warning for each dimension that would have an effect as a lever, but has none as an uncertainty."""
    for dimension in dimensions:
        if dimension.recalibrates and dimension.path.endswith(".distance_adversary"):
            reason = "only its change from the base year counts; vary it under 'levers'"
            yield f"{dimension.path} has no effect as an uncertainty: {reason}"
