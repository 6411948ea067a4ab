"""Changes generated from the declarations of parameters and policies. `routes.py` says each in every way."""

from __future__ import annotations

import itertools
import random
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field, replace
from functools import cache, reduce
from typing import Any

from schema_cases import PAKISTAN, SettingCase, get_example_policy, list_parameter_settings, list_policy_settings

from sim.evidence.loader import load_evidence
from sim.policy.base import TIMING_FIELDS, parse_policy_example
from sim.policy.builtin import BUILTIN_TYPES
from sim.scenario.names.lookup import find_evidence_value

Entry = dict[str, Any]

FIRST_YEAR, YEAR, LAST_YEAR = 2026, 2028, 2030
"""Dated changes start in `YEAR`, so that another policy can start before them, and they can end within the run."""

CODES = ("AUS", "IND", "JPN", "KOR", "PHL", "TWN", "VNM")
GROUPS = {"all": CODES, "allies": ("AUS", "JPN", "KOR", "PHL"), "ASEAN": ("PHL", "VNM")}

QUIET = {"extends": "status_quo", "include": list(CODES), "horizon": {"end": LAST_YEAR}}
OFFER = {"id": "pact", "type": "formal_pact", "start": 2027, "invited": ["AUS", "JPN", "PHL"], "quorum": 2}
EVENTFUL = QUIET | {
    "policies": [
        OFFER,
        {"id": "duty", "type": "tariff", "start": 2027, "change": 10},
        {"id": "controls", "type": "export_controls", "start": 2027, "countries": ["JPN"], "share": 0.2},
        {"id": "clash", "type": "war", "start": 2029, "flashpoints": ["taiwan_strait"], "severity": "serious"},
    ]
}
"""A scenario in which most parameters act within a few years."""

POLICY_TYPES = {parse_policy_example(policy_class)["type"]: policy_class for policy_class in BUILTIN_TYPES}
SHARED_BY_RUNS = ("minilateral", "institution", "set_parameter")
"""The types that take no condition."""

OTHER_SETTINGS = (  # those that `list_parameter_settings` leaves out
    SettingCase("countries.JPN.latitude", (20.0, 30.0)),
    SettingCase("countries.JPN.longitude", (120.0, 130.0)),
    SettingCase("powers.CHN.latitude", (20.0, 30.0)),
    SettingCase("powers.CHN.longitude", (100.0, 110.0)),
    SettingCase("flashpoints.taiwan_strait.latitude", (20.0, 30.0)),
    SettingCase("flashpoints.taiwan_strait.longitude", (110.0, 130.0)),
    SettingCase("flashpoints.east_china_sea.adversary", ("CHN", "RUS")),
    SettingCase("flashpoints.south_china_sea.claims.PHL", (0.05, 0.9)),
    SettingCase("flashpoints.south_china_sea.claims.VNM", (0.9, 0.0)),
    SettingCase("postures.hedge.needs", ("none", "treaty")),
)

SAME_VALUE = (
    ("countries.JPN.mistrust.KOR", "countries.KOR.mistrust.JPN"),
    ("countries.JPN.tie.KOR", "countries.KOR.tie.JPN"),
    ("countries.JPN.distance_km.KOR", "countries.KOR.distance_km.JPN"),
    ("countries.JPN.exposure.taiwan_strait", "flashpoints.taiwan_strait.exposure.JPN"),
)
"""Two paths to one value."""


@dataclass(frozen=True)
class Change:
    """One value that a user sets over a scenario.

    Attributes:
        kind: The family of cases.
        path: The full path, as after `--set`.
        value: The new value.
        other: Another valid value, for the other point of a sweep; None if there is none.
        parent: The content of the scenario to be changed.
        result: One file that states the outcome without any layers; None if a layer changes who the allies are.
        note: What distinguishes the case from others of its kind and path.
    """

    kind: str
    path: str
    value: Any
    other: Any
    parent: Entry = field(repr=False)
    result: Entry | None = field(repr=False)
    note: str = ""

    def __str__(self) -> str:
        return "-".join(filter(None, (self.kind, self.path, self.note)))

    @property
    def keys(self) -> list[str]:
        return self.path.split(".")


def nest(path: str, value: Any) -> Entry:
    """Return a value as a file states it. A range belongs under `what_if`, unless it is that of a coefficient."""
    section, *keys = path.split(".")
    if section == "policies":
        name, *fields = keys
        return {section: [{"id": name, **reduce(lambda inner, key: {key: inner}, reversed(fields), value)}]}
    if isinstance(value, dict) and section != "parameters" and keys[1] != "what_if":
        keys.insert(1, "what_if")
    return reduce(lambda inner, key: {key: inner}, reversed([section, *keys]), value)


def merge(first: Entry, second: Entry) -> Entry:
    merged = dict(first)
    for key, value in second.items():
        merged[key] = merge(first[key], value) if isinstance(first.get(key), dict) else value
    return merged


def state(base: Entry, values: Entry) -> Entry:
    """Return a scenario that also states some parameters, given by path."""
    return reduce(merge, itertools.starmap(nest, values.items()), base)


def list_members(path: str) -> list[str]:
    """Return a path for each member of a group, or else the path itself."""
    section, owner, *names = path.split(".")
    return [".".join([section, code, *names]) for code in GROUPS.get(owner, [owner])]


def for_owner(path: str, owner: str) -> str:
    return path.replace(".JPN.", f".{owner}.")


def find_default(path: str) -> Any:
    return find_evidence_value(path.split("."), load_evidence())


# --- Parameters -------------------------------------------------------------------------------------------------------
@cache
def list_parameters() -> tuple[SettingCase, ...]:
    """List a setting for every parameter, of Japan where each country has it."""
    return (*list_parameter_settings(), *OTHER_SETTINGS)


def change_parameter(kind: str, path: str, value: Any, other: Any, earlier: Entry | None = None) -> Change:
    """Return a change over the `earlier` values of a parent. Its result names each country, and the change holds."""
    earlier = earlier or {}
    layers = [*earlier.items(), (path, value)]
    result = {member: layer_value for layer_path, layer_value in layers for member in list_members(layer_path)}
    return Change(kind, path, value, other, state(EVENTFUL, earlier), state(EVENTFUL, result))


def iter_parameter_changes() -> Iterator[Change]:
    for index, (path, (other, value), _) in enumerate(list_parameters()):
        yield change_parameter("parameter", path, value, other)
        default = getattr(find_default(path), "value", None)
        is_coefficient = path.startswith(("parameters.", "postures."))
        if default not in (None, value) and not (is_coefficient and index % 8):  # coefficients share their code
            yield change_parameter("default_over_value", path, default, value, {path: value})

    for paths in SAME_VALUE:
        value, other = (900.0, 2000.0) if "distance" in paths[0] else (0.1, 0.9)
        for earlier, path in itertools.permutations(paths):
            yield Change(
                "mirrored", path, value, other, state(EVENTFUL, {earlier: other}), state(EVENTFUL, {path: value})
            )


def iter_group_changes() -> Iterator[Change]:
    """Yield changes of a group, and all layerings of a group with a member or another group."""
    owners = itertools.cycle(GROUPS)
    layerings = itertools.cycle(itertools.permutations(GROUPS, 2))
    for path, (other, value), _ in list_parameter_settings():
        if not path.startswith("countries.") or path.count(".") > 2:
            continue
        member, group = for_owner(path, "PHL"), for_owner(path, next(owners))
        if isinstance(value, float) and value > 1:  # a size that suits Japan would be doubted for the others
            other, value = (factor * max(find_default(member).value, 1) for factor in (1.2, 1.5))
        earlier, later = (for_owner(path, owner) for owner in next(layerings))
        yield change_parameter("group", group, value, other)
        yield change_parameter("group_over_country", group, value, other, {member: other})
        yield change_parameter("country_over_group", member, value, other, {group: other})
        layered = change_parameter("group_over_group", later, value, other, {earlier: other})
        changes_members = ".allies." in later and path.endswith((".posture", ".treaty"))
        yield replace(layered, result=None) if changes_members else layered


def iter_added_country_changes() -> Iterator[Change]:
    """Yield what-ifs for a country that the parent defines."""
    parent = EVENTFUL | {"countries": {"PAK": PAKISTAN}}
    for path, (other, value), _ in list_parameter_settings(("PAK",)):
        if path.startswith("countries.") and path.count(".") == 2:
            result = state(parent, {path.replace(".PAK.", ".PAK.what_if."): value})
            yield Change("added_country", path, value, other, parent, result)


def iter_range_changes() -> Iterator[Change]:
    """Yield a range alone, over a number and under a number, for each kind of owner."""
    paths = (
        "countries.JPN.hub_trust",
        "countries.allies.hub_trust",
        "powers.USA.theatre_share",
        "flashpoints.taiwan_strait.hazard",
        "parameters.appetite",
    )
    spread = {"low": 0.125, "value": 0.25, "high": 0.375}
    for path in paths:
        member = list_members(path)[0]
        if member == path:  # a file has no range for a group
            yield change_parameter("range", path, spread, None)
            yield change_parameter("range_over_value", path, spread, None, {path: 0.7})
        yield change_parameter("value_over_range", path, 0.7, 0.6, {member: spread})


def iter_doubtful_changes() -> Iterator[Change]:
    """Yield values that may be invalid, ambiguous or in another notation, for one parameter of each unit."""
    by_unit = {}
    for setting in list_parameters():
        if unit := getattr(find_default(setting.path), "unit", None):
            by_unit[setting.path.split(".")[0], unit] = setting.path
    for path in (*by_unit.values(), "countries.JPN.hub_trust", "countries.JPN.defence_effort", "countries.allies.gdp"):
        default = find_default(list_members(path)[0])
        values = {"too_large": (2 * default.maximum + 1, 3 * default.maximum + 1), "percent": ("30%", "20%")}
        if path.startswith(("countries.", "powers.")):
            values |= {"fraction": (0.3, 0.2), "thousandfold": (1000 * default.value, 900 * default.value)}
        for note, (value, other) in values.items():
            yield Change("doubtful", path, value, other, EVENTFUL, state(EVENTFUL, {path: value}), note)

    for path in ("powers.CHN.latitude", "flashpoints.taiwan_strait.latitude"):
        yield Change("doubtful", path, 100, 95, EVENTFUL, state(EVENTFUL, {path: 100}), "beyond_the_pole")

    path = "countries.JPN.hub_trust"
    for note, value in {"word": "high", "switch": True, "signed": "+0.1", "list": [0.2], "infinite": ".inf"}.items():
        yield Change("doubtful", path, value, 0.2, EVENTFUL, state(EVENTFUL, {path: value}), note)


# --- Policies ---------------------------------------------------------------------------------------------------------
def with_policies(*policies: Entry) -> Entry:
    """Return a scenario with some policies, and with a pact if they decide on one."""
    offer = [OFFER] if any(policy["type"] == "decision" for policy in policies) else []
    return QUIET | {"policies": [*offer, *policies]}


def without(entry: Entry, *names: str) -> Entry:
    return {name: value for name, value in entry.items() if name not in names}


def redate(policy: Entry) -> Entry:
    """Return a policy that starts in `YEAR` and does not end."""
    return without(policy, "end") | {"start": YEAR}


def change_policy(kind: str, policy: Entry, name: str, value: Any, other: Any, *displaced: str) -> Change:
    """Return a change of one field. It also removes those that are `displaced`."""
    others = [without(policy, "id", name) | {"start": YEAR - 1}] if name == "combines" else []
    result = with_policies(*others, without(policy, *displaced) | {name: value})
    path = f"policies.{policy['id']}.{name}"
    return Change(kind, path, value, other, with_policies(*others, policy), result, policy["type"])


@cache
def list_own_fields() -> list[SettingCase]:
    """List the fields of every type, except its dates. The first value is to be set, and a second is close to it."""
    fields = []
    for setting in list_policy_settings():
        if setting.name in ("start", "end", *TIMING_FIELDS):
            continue
        policy = redate(setting.policy)
        candidates = [one for one in (*setting.values, policy.get(setting.name)) if one is not None]
        value = next((one for one in candidates if one), True)  # zero would switch many policies off
        others = [one for one in candidates if one != value and type(one) is type(value)]
        if isinstance(value, bool):
            others = [not value]
        elif isinstance(value, float):
            others = [value + 0.02 * (other - value) for other in others]
        fields.append(SettingCase(setting.path, (value, *others[:1]), policy))
    return fields


def iter_policy_changes() -> Iterator[Change]:
    for setting in list_own_fields():
        policy, name = setting.policy, setting.name
        value, other, *_ = (*setting.values, None)
        if name == "announced":  # it needs a condition
            policy = policy | {"when": "posture == ally"}
        yield change_policy("field", policy, name, value, other)
        default = POLICY_TYPES[policy["type"]].model_fields[name].get_default(call_default_factory=True)
        if name not in policy and default != value:
            default = list(default) if isinstance(default, tuple) else default
            yield change_policy("default_over_field", policy | {name: value}, name, default, None)

    timings = itertools.cycle(
        [
            ("end", YEAR + 1, YEAR, {"duration": 1}),
            ("duration", 2, 1, {"end": YEAR}),
            ("when", "year >= 2028", "year >= 2029", {"while": "year == 2027"}),
            ("while", "year == 2028", "year == 2029", {"when": "year >= 2027", "duration": 1}),
        ]
    )
    for kind, policy_class in POLICY_TYPES.items():
        policy = redate(get_example_policy(kind))
        path = f"policies.{policy['id']}"
        result = with_policies(policy)
        parent = result | {"policies": result["policies"][:-1]}
        yield Change("new_policy", path, without(policy, "id"), None, parent, result, kind)
        yield change_policy("field", policy, "start", YEAR + 1, YEAR)
        name, value, other, earlier = next(timings)  # all types share these fields, so each takes one in turn
        yield change_policy("field", policy, name, value, other)
        if not policy_class.one_time and kind not in SHARED_BY_RUNS:
            yield change_policy("displacing", policy | earlier, name, value, other, *earlier)
        for earlier_name, name in itertools.permutations(policy_class.either, 2):
            parent = without(policy, *policy_class.either) | {earlier_name: 30}
            yield change_policy("displacing", parent, name, 20, 10, earlier_name)

    tariff = {"id": "tested", "type": "tariff", "start": YEAR, "change": 20, "exempt": {"ally": 1.0}}
    yield change_policy("mapping", tariff, "exempt", {"network": 0.5}, None)
    both = with_policies(tariff | {"exempt": {"ally": 1.0, "network": 0.5}})
    yield Change("mapping", "policies.tested.exempt.network", 0.5, 0.2, with_policies(tariff), both)


def iter_doubtful_policy_changes() -> Iterator[Change]:
    """Yield numbers that may be invalid, ambiguous or in another notation, for one field of each unit."""
    by_unit = {}
    for setting in list_own_fields():
        declared = POLICY_TYPES[setting.policy["type"]].model_fields[setting.name].json_schema_extra or {}
        if "unit" in declared:
            by_unit.setdefault((declared["unit"], declared.get("figure")), setting)
    values = {"too_large": (5000, 4000), "percent": ("30%", "20%"), "fraction": (0.25, 0.2), "whole": (10, 8)}
    for setting in by_unit.values():
        for note, (value, other) in values.items():
            change = change_policy("doubtful", setting.policy, setting.name, value, other)
            yield replace(change, note=f"{change.note}-{note}")


def shuffle[Case](cases: Iterable[Case]) -> list[Case]:
    """Return cases in a seeded order, so that every n-th one is a fair sample."""
    listed = list(cases)
    random.Random(0).shuffle(listed)
    return listed


@cache
def list_changes() -> list[Change]:
    generators = (
        iter_parameter_changes,
        iter_group_changes,
        iter_added_country_changes,
        iter_range_changes,
        iter_doubtful_changes,
        iter_policy_changes,
        iter_doubtful_policy_changes,
    )
    return shuffle(change for generate in generators for change in generate())


# --- Dates ------------------------------------------------------------------------------------------------------------
@dataclass(frozen=True)
class Timing:
    """Policies whose dates can also be given by conditions. The last one is the subject of the case."""

    kind: str
    name: str
    policies: tuple[Entry, ...] = field(repr=False)

    def __str__(self) -> str:
        return f"{self.kind}-{self.name}"


@cache
def list_timings() -> list[Timing]:
    """List a policy for every field: alone, and after or within one of its type that differs in that field."""
    timings = []
    for setting in list_own_fields():
        if setting.name == "announced":  # it needs a condition
            continue
        example = without(setting.policy, "id")
        changed = example | {setting.name: setting.values[0]}
        earlier = {"start": YEAR - 1}
        timings.append(Timing("alone", str(setting), (changed,)))
        timings.append(Timing("after_another", str(setting), (example | earlier, changed)))
        if isinstance(setting.values[0], float) and not POLICY_TYPES[example["type"]].one_time:
            timings.append(Timing("within_another", str(setting), (changed | earlier, example | {"end": YEAR + 1})))
    return shuffle(timings)


@cache
def list_dated_values() -> list[Change]:
    """List a value that is set for `YEAR`, for every parameter of a country or a power."""
    changes = []
    for path, (other, value), _ in list_parameter_settings():
        if path.startswith(("countries.", "powers.")) and path.count(".") == 2 and isinstance(value, float):
            if path.endswith(".nuclear_armed"):
                value = 1.0
            elif value > 1:
                value = round(1.25 * find_default(path).value, 3)
            changes.append(Change("dated", path, value, other, EVENTFUL, None))
    return shuffle(changes)
