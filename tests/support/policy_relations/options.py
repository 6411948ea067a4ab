"""The built-in policy types, their options, and ordinary values for each option."""

from __future__ import annotations

from functools import cache
from typing import Any, NamedTuple

import numpy as np
from schema_cases import list_parameter_settings

from sim.evidence.loader import load_evidence
from sim.policy.builtin import BUILTIN_TYPES, get_policy_type_name, list_accepted_fields
from sim.scenario.effective import find_drawable_parameter

Entry = dict[str, Any]
"""A policy as a scenario file gives it, such as `{"type": "tariff", "start": 2027, "change": 12}`."""

EVIDENCE = load_evidence()
POLICY_TYPES = {get_policy_type_name(policy_type): policy_type for policy_type in BUILTIN_TYPES}
LABEL_FIELDS = ("id", "sector")
TIMING_FIELDS = ("start", "end", "when", "while", "duration")

COUNTRIES = ["AUS", "JPN", "KOR", "PHL", "TWN", "VNM"]
FLASHPOINTS = ["taiwan_strait", "south_china_sea", "east_china_sea", "korea"]
POSTURES = ["accommodate", "hedge", "network", "ally", "pact"]

NAMES = {"country": COUNTRIES, "posture": POSTURES, "institution": ["quad", "aukus", "fpda"]}
"""Values for the options that a schema declares only as text."""

LARGEST_SIZES = {"points": 60, "%": 60, "multiplier": 3, "ratio": 2, "years": 4, "% of GDP": 5, "points a year": 3}
"""The largest ordinary number in each unit. It is 1 in any other unit."""


class ParameterValues(NamedTuple):
    """The central value of a parameter, and two that are far from it."""

    central: float
    first_other: float
    second_other: float


def list_options(kind: str) -> list[str]:
    """Return the fields of a policy type, except those that name it or its goods, or say when it acts."""
    fields = list_accepted_fields(POLICY_TYPES[kind])
    return [name for name in fields if name not in (*LABEL_FIELDS, *TIMING_FIELDS)]


def accepts_field(kind: str, name: str) -> bool:
    """Return whether a file may give a field to a policy type."""
    return name in list_accepted_fields(POLICY_TYPES[kind])


@cache
def get_schema(kind: str, option: str) -> dict[str, Any]:
    """Return the JSON schema of an option."""
    return POLICY_TYPES[kind].model_json_schema()["properties"][option]


def list_forms(kind: str, option: str) -> list[dict[str, Any]]:
    """Return the JSON schema of each form that an option's value may take, such as a number or a word."""
    schema = get_schema(kind, option)
    return schema.get("anyOf", [schema])


@cache
def list_parameters() -> dict[str, ParameterValues]:
    """Return some values of every numeric parameter, by its path. Japan and Taiwan stand for all countries."""
    parameters = {}
    for setting in list_parameter_settings(["JPN", "TWN"]):
        if parameter := find_drawable_parameter(setting.path, EVIDENCE):
            parameters[setting.path] = ParameterValues(parameter.value, *setting.values)
    return parameters


def list_values(entry: Entry, option: str) -> list[Any]:
    """Return ordinary values of a policy's option, with numbers in ascending order. A list of names has none."""
    if option == "parameter":
        return list(list_parameters())
    if option == "value":
        return sorted(list_parameters()[entry["parameter"]])
    unit = get_schema(entry["type"], option).get("unit")
    values = list(NAMES.get(option, ()))
    for form in list_forms(entry["type"], option):
        values += _list_values_of_form(form, LARGEST_SIZES.get(unit, 1))
    return values


def _list_values_of_form(form: dict[str, Any], largest: float) -> list[Any]:
    if "const" in form:
        return [form["const"]]
    if "enum" in form:
        return form["enum"]
    match form.get("type"):
        case "boolean":
            return [False, True]
        case "integer":
            return [2, 3]
        case "number":
            low = max(form.get("minimum", 0), -largest)
            high = min(form.get("maximum", 1), largest)
            return np.linspace(low, high, 6).round(2).tolist()
        case "object":  # a share for a posture
            return [{posture: share} for posture in ("network", "ally", "pact") for share in (0.5, 1)]
    return []
