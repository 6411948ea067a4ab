"""The values over which a parameter is varied if `--vary` names only its path."""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from typing import Any

from sim.common.parsing.scalars import is_percent_unit
from sim.evidence.records import COUNTRY_GROUPS, SourcedParameter
from sim.policy.base import Policy, find_policy_index
from sim.policy.builtin import registry
from sim.scenario.models import Scenario
from sim.scenario.names.country_resolvers import build_scenario_resolver
from sim.scenario.names.lookup import find_evidence_value
from sim.scenario.names.short_paths import build_implied_policy
from sim.scenario.validation.file_schema import list_settable_parameters
from sim.studies.sweeps.reading.vary import ValueRange
from sim.studies.sweeps.scenario_builder import ScenarioVariantBuilder

YEAR_FIELDS = ("start", "end")

_USUAL_POLICY_RANGES = {("tariff", "rate"): ValueRange(0, 50), ("tariff", "change"): ValueRange(0, 50)}
"""Ranges by policy type and field, where the allowed range is far wider than anything under discussion."""

_MEASURED_SECTIONS = ("countries", "powers", "flashpoints")
"""The sections whose parameters describe the base year. A coefficient's range spans its plausible values instead."""


def _find_allowed_field_range(field: str, schema: Mapping[str, Any], scenario: Scenario) -> ValueRange | None:
    """Return the range that the JSON schema of a policy's field allows, or the horizon for a year. None if open."""
    if field in YEAR_FIELDS:
        return ValueRange(float(scenario.start), float(scenario.end))
    if "minimum" in schema and "maximum" in schema:
        return ValueRange(float(schema["minimum"]), float(schema["maximum"]))
    return None


def find_default_values(path: str, scenario: Scenario, *, widest: bool = False) -> ValueRange | list[Any] | None:
    """Return the range or the choices over which a path is varied in a scenario, or None if there are none.

    If `widest` is set, a field of one of the scenario's policies spans all that it allows instead of its usual range.
    """
    paths: list[tuple[str, ...]]
    match path.split("."):
        case ["policies", name, field, *_]:
            return _find_policy_field_values(name, field, scenario, widest=widest)
        case ["countries", group, name] if group in COUNTRY_GROUPS:
            paths = [("countries", code, name) for code in build_scenario_resolver(scenario).expand(group)]
        case parts:
            paths = [tuple(parts)]
    return _span_evidence_ranges(paths, scenario)


def widen_uncertainty_range(path: str, scenarios: Sequence[Scenario]) -> tuple[ValueRange, ValueRange] | None:
    """Return a default range that is only the uncertainty of one value in the base year, and a wider one.

    The wider range is round, valid in all scenarios, and reaches from about none to twice the value. Return None for
    any other default range, and if the parameter allows nothing wider.
    """
    parts = path.split(".")
    evidence = scenarios[0].evidence
    parameter = find_evidence_value(parts, evidence)
    unit = list_settable_parameters(evidence).get(path)
    default = _span_evidence_ranges([parts], scenarios[0])
    if parts[0] not in _MEASURED_SECTIONS or not isinstance(parameter, SourcedParameter) or not unit or not default:
        return None

    builders = [ScenarioVariantBuilder(scenario.resolved(), scenario.evidence) for scenario in scenarios]

    def is_valid(value: float) -> bool:
        return not any(builder.find_error([f"{path}={value:.12g}"]) for builder in builders)

    reach = max(abs(parameter.value), 2 * (default.high - default.low))
    step = 10.0 ** math.floor(math.log10(reach))
    low = max(math.floor((parameter.value - reach) / step) * step, unit.minimum)
    high = min(math.ceil((parameter.value + reach) / step) * step, unit.maximum)
    is_size = unit.maximum > 1 and not is_percent_unit(unit.name)
    if is_size and low <= 0 < default.low:  # an economy or a distance cannot vanish
        low = 10.0 ** math.floor(math.log10(default.low / 2))
    wider = ValueRange(low if is_valid(low) else default.low, high if is_valid(high) else default.high)
    return None if wider == default else (default, wider)


def _span_evidence_ranges(paths: Sequence[Sequence[str]], scenario: Scenario) -> ValueRange | None:
    """Return the range that covers the uncertainty ranges of some parameters in the evidence."""
    records = [find_evidence_value(path, scenario.evidence) for path in paths]
    parameters = [record for record in records if isinstance(record, SourcedParameter)]
    low = min((parameter.low for parameter in parameters), default=0.0)
    high = max((parameter.high for parameter in parameters), default=0.0)
    return ValueRange(low, high) if low < high else None


def _find_policy_field_values(
    name: str, field: str, scenario: Scenario, *, widest: bool
) -> ValueRange | list[Any] | None:
    """Return the range of a numeric field, or both values of a switch. `name` is a policy's id, index or type."""
    policies = scenario.policies
    index = find_policy_index(name, policies)
    policy_type = (build_implied_policy(name) or {}).get("type", "") if index is None else policies[index].type
    policy_class: type[Policy] | None = registry().get(policy_type)
    if policy_class is None or field not in policy_class.model_fields:
        return None
    if field == "duration":
        return ValueRange(1, float(scenario.end - scenario.start))
    usual_range = _USUAL_POLICY_RANGES.get((policy_type, field))
    if usual_range and not (widest and index is not None):
        return usual_range

    schema = policy_class.model_json_schema()["properties"][field]
    for variant in schema.get("anyOf", [schema.get("additionalProperties") or schema]):
        if variant.get("type") == "boolean":
            return [False, True]
        if allowed := _find_allowed_field_range(field, variant, scenario):
            if index is not None and schema.get("unit") == "countries":
                # A number of members cannot exceed the number of invited countries.
                n_invited = len(getattr(policies[index], "invited", scenario.include))
                return ValueRange(allowed.low, n_invited) if allowed.low < n_invited else None
            return allowed
    return None
