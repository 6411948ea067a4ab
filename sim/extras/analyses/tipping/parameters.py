"""The parameters that `--vary` names: policy fields and evidence parameters, each with a range."""

from __future__ import annotations

import math
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from typing import Any, NoReturn

import numpy as np

from sim.common.schema.parameter_names import find_parameters_by_search_word, to_display_path
from sim.common.utils.formatting import DIMENSIONLESS_UNITS, MINUS, attach_unit, humanize_unit, join_words
from sim.errors import InputError, SourceLocation, suggest_similar_name
from sim.evidence.loader import Evidence
from sim.evidence.records import ALL_COUNTRIES, ALLIES, COUNTRY_GROUPS
from sim.evidence.retired import load_deprecated_parameters, suggest_current_path
from sim.model.catalog import ParameterCatalog
from sim.policy.base import Policy, find_policy_index, path_to_parameter_name
from sim.policy.builtin import registry
from sim.scenario.file_schema import list_settable_parameters
from sim.scenario.ineffective import find_ineffective_settings
from sim.scenario.loader import override_resolved_scenario
from sim.scenario.lookup import get_numeric_scenario_setting
from sim.scenario.models import Scenario
from sim.scenario.paths import setting_overwrites_earlier
from sim.scenario.short_paths import build_implied_policy
from sim.scenario.value_warnings import describe_combined_values
from sim.studies.simulation.factory import ModelFactory
from sim.studies.sweeps.default_values import YEAR_FIELDS, find_allowed_field_range
from sim.studies.sweeps.reach import describe_left_out, list_members, list_overridden_paths, select_varied_members
from sim.studies.sweeps.vary import ValueRange, VaryArgument

Range = tuple[float, float]

_DISPLAY_STEPS = 200
"""Values are shown with enough decimals to distinguish this many steps of their range."""

_HIDDEN_UNITS = (*DIMENSIONLESS_UNITS, "probability", "index", "year")
"""Units that are not written after a value."""


@dataclass(frozen=True)
class TippingSearchParameter:
    """A parameter and the range over which it is varied.

    Attributes:
        path: The parameter's path, as used by `--set`.
        low: Lower end of the range.
        high: Upper end of the range.
        is_integer: Whether the parameter only takes integer values.
        unit: The parameter's unit; empty if it has none.
        description: A phrase that describes the parameter.
        current_value: The value in the unmodified scenario; None if it is not set.
        sampled_range: The range from which the unmodified scenario samples it; None if it is the same in all worlds.
        countries: For a parameter of a group of countries, those that are varied; None for any other.
    """

    path: str
    low: float
    high: float
    is_integer: bool = False
    unit: str = ""
    description: str = ""
    current_value: float | None = None
    sampled_range: Range | None = None
    countries: tuple[str, ...] | None = None

    @property
    def is_policy_field(self) -> bool:
        """Whether the parameter belongs to a policy, and therefore to only one scenario."""
        return self.path.startswith("policies.")

    @property
    def unit_suffix(self) -> str:
        """The text to append to a value; empty if the unit is not worth showing."""
        return "" if self.unit in _HIDDEN_UNITS else attach_unit("", humanize_unit(self.unit))

    @property
    def name(self) -> str:
        """The path as it is shown to users, with the parameter's everyday name."""
        return to_display_path(self.path)

    def describe_current_value(self) -> str:
        """Name the parameter and its value or sampled range in the unmodified scenario."""
        if self.sampled_range:
            low, high = self.sampled_range
            return f"{self.name} drawn from {low:g} to {high:g}{self.unit_suffix}"
        if self.current_value is None:
            return f"{self.name} not set"
        return f"{self.name} {self.current_value:g}{self.unit_suffix}"

    def format_value(self, value: float) -> str:
        """Format a value without its unit, with a precision that suits the range."""
        decimals = 0
        if not self.is_integer:
            step = (self.high - self.low) / _DISPLAY_STEPS
            decimals = max(0, math.ceil(-math.log10(step)))
        return f"{value + 0.0:.{decimals}f}".replace("-", MINUS)  # adding 0.0 turns -0.0 into 0.0

    def format_with_unit(self, value: float) -> str:
        """Format a value followed by its unit."""
        return self.format_value(value) + self.unit_suffix

    def make_grid(self, n_values: int) -> list[float]:
        """Return evenly spaced values that span the range. For an integer, they are rounded and may be fewer."""
        values = np.linspace(self.low, self.high, n_values)
        if self.is_integer:
            values = np.rint(values)
        return [float(value) for value in np.unique(values)]

    def apply_value(self, scenario: Scenario, evidence: Evidence, value: float) -> Scenario:
        """Return a copy of a scenario with the parameter set to a value.

        Raises:
            InputError: If the value makes the scenario invalid.
        """
        override = f"{self.path}={int(value) if self.is_integer else value!r}"
        overrides = [override]
        if self.countries is not None:
            overrides = [f"countries.{code}.{override.split('.', 2)[2]}" for code in self.countries]
        try:
            return override_resolved_scenario(scenario.resolved(), overrides, evidence)
        except InputError as error:
            hint = f"; the range is {self.low:g} to {self.high:g}; change it with --vary {self.path}=LOW:HIGH"
            location = SourceLocation(f"--vary {override}")
            problems = [
                replace(problem, address=location, sentence=problem.sentence + hint) for problem in error.problems
            ]
            raise InputError(problems) from None

    def to_record(self) -> dict[str, Any]:
        """Return the parameter with the keys that the manifest and `--json` use."""
        return {
            "path": self.path,
            "low": self.low,
            "high": self.high,
            "whole": self.is_integer,
            "unit": self.unit,
            "meaning": self.description,
            "now": self.current_value,
            "drawn": self.sampled_range,
        } | ({} if self.countries is None else {"countries": list(self.countries)})


def limit_groups_to_their_countries(
    parameters: Sequence[TippingSearchParameter], scenario: Scenario, sets: Sequence[str]
) -> list[TippingSearchParameter]:
    """Make a parameter of a group leave out the countries that `--set` or the other parameter names."""
    paths = [*(parameter.path for parameter in parameters), *list_overridden_paths(sets, [scenario])]
    limited = []
    for parameter in parameters:
        match parameter.path.split("."):
            case ["countries", group, name] if group in COUNTRY_GROUPS:
                countries = select_varied_members(group, name, scenario, paths, is_argument=True)
                parameter = replace(parameter, countries=tuple(countries))
        limited.append(parameter)
    return limited


def _describe_reach(parameter: TippingSearchParameter, scenario: Scenario) -> Iterator[str]:
    """Yield warnings about the countries that a parameter of a group leaves out, and the overrides that it replaces."""
    if parameter.countries is None:
        return
    _, group, name = parameter.path.split(".")
    if left_out := [code for code in list_members(group, scenario) if code not in parameter.countries]:
        yield describe_left_out(parameter.path, left_out, scenario)
    replaced = {f"countries.{code}.{name}" for code in parameter.countries}
    for override in scenario.overrides:
        if override.path in replaced:
            yield f"the change of {to_display_path(override.path)} has no effect, because it is varied"


def describe_ineffective_parameters(parameters: Sequence[TippingSearchParameter], scenario: Scenario) -> Iterator[str]:
    """Yield warnings about varied parameters that have no effect at the ends of their range, or a limited one."""
    for parameter in parameters:
        yield from _describe_reach(parameter, scenario)
    at_low = scenario
    for parameter in parameters:
        at_low = parameter.apply_value(at_low, scenario.evidence, parameter.low)
    at_high = scenario
    for parameter in parameters:
        at_high = parameter.apply_value(at_high, scenario.evidence, parameter.high)

    known = set(describe_combined_values(scenario))
    for end, varied_scenario in (("lower", at_low), ("upper", at_high)):
        warnings = (warning for warning in describe_combined_values(varied_scenario) if warning not in known)
        yield from (f"at the {end} end of the range, {warning}" for warning in warnings)

    varied_paths = [parameter.path for parameter in parameters]
    ineffective_at_low = {setting.path: setting for setting in find_ineffective_settings(at_low, varied_paths)}
    ineffective_at_high = {setting.path for setting in find_ineffective_settings(at_high, varied_paths)}
    for path, setting in ineffective_at_low.items():
        if path in ineffective_at_high and any(
            setting_overwrites_earlier(path, varied, scenario) for varied in varied_paths
        ):
            yield f"{scenario.name}: {setting}"


def parse_varied_parameter(argument: str, scenario: Scenario, evidence: Evidence) -> TippingSearchParameter:
    """Parse an argument of `--vary`, which has the form `PATH` or `PATH=LOW:HIGH`.

    Raises:
        InputError: If the path is not a numeric parameter, or if the range is invalid or cannot be inferred.
    """
    parsed = VaryArgument.parse(argument, [scenario])
    path = parsed.path
    value_range = None if parsed.values is None else _parse_low_high_range(argument, parsed.values)
    if path.split(".")[0] == "policies":
        return _resolve_policy_field(argument, path, value_range, scenario)
    return _resolve_evidence_parameter(argument, path, value_range, scenario, evidence)


def _reject_vary_argument(argument: str, message: str, suggestion: str | None = None) -> NoReturn:
    raise InputError.at(f"--vary {argument}", message, suggestion)


def _parse_low_high_range(argument: str, range_text: str) -> Range:
    syntax = "PATH=LOW:HIGH, such as pact.preparedness=0:1"
    try:
        value_range = ValueRange.parse(range_text, syntax=syntax)
    except ValueError as error:
        _reject_vary_argument(argument, str(error))
    if value_range.step is not None:
        _reject_vary_argument(argument, f"expected {syntax}; --points sets the number of values")
    return value_range.low, value_range.high


def _resolve_policy_field(
    argument: str, path: str, value_range: Range | None, scenario: Scenario
) -> TippingSearchParameter:
    """Resolve a path of the form `policies.ID.FIELD`. The range defaults to the field's allowed range."""
    policy_name, _, field = path.removeprefix("policies").removeprefix(".").partition(".")
    if value_range is not None and _is_added_by_setting_a_field(policy_name, scenario):
        with suppress(InputError):  # the policy needs further fields, which is reported below
            with_policy = override_resolved_scenario(
                scenario.resolved(), [f"{path}={value_range[1]}"], scenario.evidence
            )
            return replace(
                _resolve_policy_field(argument, path, value_range, with_policy), path=path, current_value=None
            )
    index = _find_policy_index(argument, policy_name, scenario)
    policy = scenario.policies[index]
    schemas = _get_numeric_field_schemas(policy)
    if field not in schemas:
        message = f"policy {policy_name} has no numeric field '{field}'; choose from {', '.join(schemas)}"
        _reject_vary_argument(argument, message, suggest_similar_name(field, schemas))
    schema = schemas[field]

    if value_range is not None:
        low, high = value_range
    elif allowed := find_allowed_field_range(field, schema, scenario):
        low = allowed.low
        high = allowed.high
    else:
        _reject_vary_argument(argument, f"{field} has no default range; give one with --vary {path}=LOW:HIGH")
    is_integer = schema["type"] == "integer"
    if is_integer and (low != round(low) or high != round(high)):
        _reject_vary_argument(argument, f"{field} is an integer, so both ends of its range must be whole numbers")

    full_path = f"policies.{policy.id or index}.{field}"
    return TippingSearchParameter(
        full_path,
        low,
        high,
        is_integer=is_integer,
        unit=str(schema.get("unit", "")),
        description=str(schema.get("description", "")),
        current_value=get_numeric_scenario_setting(scenario, full_path),
    )


def _is_added_by_setting_a_field(name: str, scenario: Scenario) -> bool:
    """Return whether a scenario lacks a policy that an override can add, as `tariff=25` does."""
    is_present = any(name in (policy.id, policy.type) for policy in scenario.policies)
    return not is_present and build_implied_policy(name) is not None


def _find_policy_index(argument: str, name: str, scenario: Scenario) -> int:
    """Return the index of the policy that has `name` as its ID, its position or its unique type."""
    ids = [policy.id for policy in scenario.policies]
    types = [policy.type for policy in scenario.policies]
    index = find_policy_index(name, ids, types)
    if index is not None:
        return index

    labels = [f"{policy.id or position} ({policy.type})" for position, policy in enumerate(scenario.policies)]
    available = ", ".join(labels) if labels else "no policies"
    message = f"'{name}' is neither the id nor the unique type of a policy: {scenario.name} has {available}"
    if name in types:
        message += "; select one of them by its id"
    elif name in registry():
        message += f"; to add such a policy, give a range or write a scenario that extends {scenario.name}"
    _reject_vary_argument(argument, message, suggest_similar_name(name, [*filter(None, ids), *types]))


def _get_numeric_field_schemas(policy: Policy) -> dict[str, Mapping[str, Any]]:
    """Return the JSON schema of each numeric field, by a name such as `change` or `exempt.pact`. Years come last."""
    schemas: dict[str, Mapping[str, Any]] = {}
    for name, schema in type(policy).model_json_schema()["properties"].items():
        if name in YEAR_FIELDS:
            continue
        value_schema = schema.get("additionalProperties")
        if isinstance(value_schema, Mapping):
            # A mapping contributes one field for each key that the policy sets.
            for key in getattr(policy, name):
                schemas[f"{name}.{key}"] = {**schema, **value_schema}
        else:
            schemas[name] = schema

    numeric_schemas: dict[str, Mapping[str, Any]] = {}
    for name, schema in schemas.items():
        for variant in schema.get("anyOf", [schema]):
            if variant.get("type") in ("integer", "number"):
                numeric_schemas[name] = {**schema, **variant}
                break
    for name in YEAR_FIELDS:
        numeric_schemas[name] = {"type": "integer", "description": f"{name} of the policy"}
    return numeric_schemas


def _resolve_evidence_parameter(
    argument: str, path: str, value_range: Range | None, scenario: Scenario, evidence: Evidence
) -> TippingSearchParameter:
    """Resolve the path of an evidence parameter. The range defaults to its uncertainty range in the evidence."""
    units = list_settable_parameters(evidence)
    unit_path = path.replace(f"countries.{ALLIES}.", f"countries.{ALL_COUNTRIES}.")
    if unit_path not in units:
        if retired := _resolve_retired_parameter(path, value_range):
            return retired
        message = "is neither a parameter of the evidence nor a policy field (policies.ID.FIELD)"
        if related := find_parameters_by_search_word(path.rpartition(".")[2]):
            message += f"; related parameters are {join_words(related)}, as in Japan.{related[0]} or all.{related[0]}"
        _reject_vary_argument(argument, message, None if related else suggest_current_path(path, units))
    section, code = path.split(".")[:2]
    if section == "countries" and code not in (*COUNTRY_GROUPS, *scenario.include):
        _reject_vary_argument(
            argument, f"{code} is not included in {scenario.name}", suggest_similar_name(code, scenario.include)
        )

    unit = units[unit_path]
    name = path_to_parameter_name(path)
    estimate = ParameterCatalog.from_evidence(evidence).parameters.get(name)
    if value_range is None:
        if estimate is None or not estimate.low < estimate.high:
            _reject_vary_argument(argument, f"has no range in the evidence; give one with --vary {path}=LOW:HIGH")
        value_range = (estimate.low, estimate.high)
    low, high = value_range
    if not unit.minimum <= low < high <= unit.maximum:
        _reject_vary_argument(argument, f"the range must lie within {unit.minimum:g} to {unit.maximum:g} ({unit.name})")

    description = unit.meaning
    current_value = get_numeric_scenario_setting(scenario, path)
    sampled_range = None
    if estimate is not None:
        description = estimate.meaning
        if current_value is None:
            current_value = float(estimate.value)
        if name in ModelFactory(evidence, (scenario,)).uncertain_parameters:
            sampled_range = (float(estimate.low), float(estimate.high))
    return TippingSearchParameter(
        path,
        low,
        high,
        unit=unit.name,
        description=description,
        current_value=current_value,
        sampled_range=sampled_range,
    )


def _resolve_retired_parameter(path: str, value_range: Range | None) -> TippingSearchParameter | None:
    """Resolve a coefficient of an earlier model version, which is accepted but has no effect.

    Returns None if `path` is not such a coefficient, or if it has no range.
    """
    retired = load_deprecated_parameters()["parameters"].get(path.removeprefix("parameters."))
    if retired is None:
        return None
    if value_range is None:
        value_range = (retired.last_range[0], retired.last_range[2])
    low, high = value_range
    if not low < high:
        return None
    return TippingSearchParameter(path, low, high, unit=retired.unit, description=retired.advice)
