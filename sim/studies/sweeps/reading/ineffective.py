"""Warn about settings that a sweep discards, and about dimensions that have no effect."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Any

import numpy as np

from sim.common.parsing.scalars import coerce_scalar
from sim.common.schema.parameter_names import to_display_path
from sim.common.utils.formatting import format_count
from sim.errors import InputError
from sim.evidence.canonical_names import canonicalize_setting_path
from sim.scenario.comparison.input_warnings import describe_unsimulated_actors
from sim.scenario.context import ScenarioContext
from sim.scenario.files.search import is_built_in_scenario_file
from sim.scenario.ineffective import IneffectiveSetting, find_ineffective_settings
from sim.scenario.ineffective.caveats import find_caveats
from sim.scenario.ineffective.findings import find_in_every_context
from sim.scenario.ineffective.obstacles import find_obstructed_policies
from sim.scenario.loader import ScenarioSource, override_resolved_scenario, read_unvalidated_scenario
from sim.scenario.models import Scenario, ScenarioFileSchema
from sim.scenario.names.setting_paths import setting_overwrites_earlier
from sim.scenario.overrides.records import exclude_varied_countries
from sim.scenario.validation.value_warnings import (
    describe_combined_values,
    warn_about_added_tariffs,
    warn_about_clipped_policies,
    warn_about_export_shares,
)
from sim.studies.sweeps.design import DimensionColumn, SweepDesignPoints, SweepDimension, is_missing_cell
from sim.studies.sweeps.reading.point_scenarios import build_scenario_at_point
from sim.studies.sweeps.reading.reach import list_overridden_paths

SAMPLED_POINTS = 8
"""Number of evenly spaced points at which settings are checked, in addition to the extremes of each policy field."""

_SUMMED_FIELDS = (".rate", ".change", ".value", ".export_share_challenger", ".export_share_hub")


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


def iter_unused_run_count_warnings(
    bases: Sequence[Scenario], sources: Sequence[ScenarioSource], replicates: int
) -> Iterator[str]:
    """Yield a warning for each scenario whose author asks for another number of runs than a sweep makes by default."""
    for base, source in zip(bases, sources, strict=True):
        count = _find_own_run_count(source)
        is_overridden = any(override.path == "replicates" for override in base.overrides)
        if count not in (None, replicates) and not is_overridden:
            reason = f"the sweep makes {format_count(replicates, 'run')} per point; change that with --runs {count}"
            yield f"{base.name}: runs = {count} has no effect: {reason}"


def _find_own_run_count(source: ScenarioSource) -> object:
    """Return the number of runs that a scenario states; None if it states none, or if a built-in file does."""
    tree = read_unvalidated_scenario(source).tree
    entry = tree.child("replicates") if tree else None
    if entry is None:
        return None
    if isinstance(source, Mapping) and entry.value == ScenarioFileSchema.model_fields["replicates"].default:
        return None  # a scenario that was loaded earlier states every default
    return None if is_built_in_scenario_file(Path(entry.value_location.file)) else entry.value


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


def iter_combined_value_warnings(
    bases: Sequence[Scenario], dimensions: Sequence[SweepDimension], points: SweepDesignPoints
) -> Iterator[str]:
    """Yield a warning of each kind for values that are impossible, or other than stated, at some point of a sweep."""
    relevant = [index for index, dimension in enumerate(dimensions) if _can_combine(dimension)]
    for base in bases if relevant else ():
        known = set(describe_combined_values(base))
        checks = [warn_about_export_shares, warn_about_clipped_policies, warn_about_added_tariffs]
        for point in _select_extreme_points([points.columns[index] for index in relevant]):
            try:
                scenario = build_scenario_at_point(base, point, dimensions, points)
            except InputError:
                continue  # reported as a failed point
            values = (dimensions[index].format_override(points.columns[index][point]) for index in relevant)
            where = ", ".join(to_display_path(value) for value in values if value)
            for check in list(checks):
                if warning := next((text for text in check(scenario) if text not in known), None):
                    checks.remove(check)
                    yield f"{base.name} with {where}: {warning}"


def _can_combine(dimension: SweepDimension) -> bool:
    """Return whether a dimension is a number that is added to others: an export share or a setting of a policy."""
    return dimension.path.endswith(_SUMMED_FIELDS) and not dimension.is_categorical


def _select_extreme_points(columns: Sequence[DimensionColumn]) -> list[int]:
    """Return the points at which each of some columns, and their sum, is lowest and highest."""
    numbers = np.nan_to_num(np.array(columns, dtype=np.float64))
    numbers = np.vstack([numbers, numbers.sum(axis=0)])
    return list(dict.fromkeys([*numbers.argmin(axis=1).tolist(), *numbers.argmax(axis=1).tolist()]))


def iter_ineffective_dimension_warnings(
    bases: Sequence[Scenario], dimensions: Sequence[SweepDimension], points: SweepDesignPoints
) -> Iterator[str]:
    """Yield a warning for each setting that has no effect at any checked point of a sweep.

    A dimension that takes effect in one of several scenarios is not reported.
    """
    findings = {base.name: _find_always_ineffective_settings(base, dimensions, points) for base in bases}
    for base in bases:
        for path, finding in findings[base.name].items():
            swept = [item for item in dimensions if setting_overwrites_earlier(path, item.get_path(base.name), base)]
            varied_in = [name for name in findings if any(dimension.applies_to(name) for dimension in swept)]
            if base.name not in varied_in or all(path in findings[name] for name in varied_in):
                yield f"{base.name}: {finding}"
        with suppress(InputError):
            yield from describe_unsimulated_actors(build_scenario_at_point(base, 0, dimensions, points))
    for dimension in dimensions:
        if dimension.recalibrates and dimension.path.endswith(".distance_adversary"):
            reason = "only its change from the base year counts; vary it under 'levers'"
            yield f"{dimension.path} has no effect as an uncertainty: {reason}"


def describe_caveats_of_bases(bases: Sequence[Scenario]) -> set[str]:
    """Return the caveats of the base scenarios. A sweep reports those of its points instead."""
    return {f"{base.name}: {caveat}" for base in bases for caveat in find_caveats(ScenarioContext(base))}


def iter_caveats_of_points(
    bases: Sequence[Scenario], dimensions: Sequence[SweepDimension], points: SweepDesignPoints
) -> Iterator[str]:
    """Yield a warning for each setting that does not act as written at any one of the checked points of a sweep."""
    for base in bases:
        scenarios = []
        for point in _select_points_to_check(dimensions, points, n_spaced=2):
            with suppress(InputError):  # reported as a failed point
                scenarios.append(build_scenario_at_point(base, point, dimensions, points))
        for find in (find_caveats, find_obstructed_policies):
            by_path: dict[str, list[IneffectiveSetting]] = {}
            for scenario in scenarios:
                for finding in find_in_every_context(scenario, find):
                    by_path.setdefault(finding.path, []).append(finding)
            for findings in by_path.values():
                if len(findings) < len(scenarios):
                    yield f"{base.name}, at some points: {findings[0]}"
                else:
                    yield f"{base.name}: {findings[0]}"


def _find_always_ineffective_settings(
    base: Scenario, dimensions: Sequence[SweepDimension], points: SweepDesignPoints
) -> dict[str, IneffectiveSetting]:
    """Return the settings that are ineffective at every checked point, by path."""
    paths = [dimension.get_path(base.name) for dimension in dimensions if dimension.applies_to(base.name)]
    common: dict[str, IneffectiveSetting] | None = None
    for point in _select_points_to_check(dimensions, points):
        try:
            scenario = build_scenario_at_point(base, point, dimensions, points)
        except InputError:
            continue  # reported as a failed point
        findings = {finding.path: finding for finding in find_ineffective_settings(scenario, paths)}
        common = findings if common is None else {path: common[path] for path in common if path in findings}
        if not common:
            break
    return common or {}


def _select_points_to_check(
    dimensions: Sequence[SweepDimension], points: SweepDesignPoints, n_spaced: int = SAMPLED_POINTS
) -> list[int]:
    """Return evenly spaced points, and those with the extreme values of each dimension that changes the scenario."""
    selected = np.linspace(0, len(points) - 1, n_spaced).astype(int).tolist()
    for dimension, column in zip(dimensions, points.columns, strict=True):
        if dimension.number is None:
            values = column.astype(str) if column.dtype == object else column
            _, first_points = np.unique(values, return_index=True)
            selected += [int(first_points[0]), int(first_points[-1])]
    return list(dict.fromkeys(selected))
