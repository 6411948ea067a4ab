"""Draw cases from a seed: a policy with a given option, among other policies that are likely to interact with it."""

from __future__ import annotations

import random
from collections.abc import Iterator
from typing import Any, NamedTuple

from paired_runs import policy
from pydantic import ValidationError

from .cases import MID_YEAR, Case
from .options import (
    COUNTRIES,
    FLASHPOINTS,
    POLICY_TYPES,
    Entry,
    accepts_field,
    list_options,
    list_parameters,
    list_values,
)

MAX_ATTEMPTS = 1000
STARTS = [2026, 2027, 2027, 2028, 2028, MID_YEAR]
ENDS = [2028, 2029, 2035]
CONDITIONS = [
    "member",
    "not member",
    "posture == ally",
    "posture != ally",
    "government < 0",
    "government.KOR < 0",
    "serious_crisis",
]


class Neighbour(NamedTuple):
    """A policy that the background has with some chance, and an option that it then always has."""

    kind: str
    option: str | None
    chance: float


PREREQUISITES = {
    ("formal_pact", "minimum"): policy("conquest", 2029, countries=["JPN"]),  # a pact seldom loses a member otherwise
    ("decision", "only_if"): policy("formal_pact", 2026, invited=COUNTRIES, quorum=2),
}
"""A policy for the background of the options that seldom have an effect without it."""

COMPANIONS = {
    ("tariff", "exempt_from_cut"): {"rate": 0, "exempt": {"network": 1, "ally": 1}},
    ("set_parameter", "base_year"): {"parameter": "countries.JPN.gdp", "value": 3000},
}
"""The same for other fields of the option's own policy."""


def draw_cases(kind: str, option: str, seed: int) -> Iterator[Case]:
    """Yield many cases for an option. Each of their policies is valid, but the scenario as a whole may not be."""
    rng = random.Random(f"{kind}.{option}.{seed}")
    for _ in range(MAX_ATTEMPTS):
        country = rng.choice(COUNTRIES)  # all policies concern it, so that they meet
        settings = {"seed": seed, **_draw_settings(rng, country)}
        background = _draw_background(rng, kind, option, country)
        entry = _draw_policy(rng, kind, option, country)
        if not _has_default_value(entry, option):
            yield Case(entry, option, background, settings)


def _has_default_value(entry: Entry, option: str) -> bool:
    default = POLICY_TYPES[entry["type"]].model_fields[option].default
    return entry[option] == default or (entry[option] is False and default is None)


def _draw_settings(rng: random.Random, country: str) -> dict[str, Any]:
    """Draw the step, the source of the parameters, and sometimes another value for one of the country's."""
    settings = {"step": rng.choice([1, 1, 1, 1, 0.5]), "draws": rng.choice(["prior", "central"])}
    if rng.random() < 0.3:
        prefix = "countries.JPN."
        names = [path.removeprefix(prefix) for path in list_parameters() if path.startswith(prefix)]
        name = rng.choice([name for name in names if "." not in name])
        settings["countries"] = {country: {name: rng.choice(list_parameters()[prefix + name])}}
    return settings


def _draw_background(rng: random.Random, kind: str, option: str, country: str) -> list[Entry]:
    """Draw other policies: often a pact, a war, one like the tested policy, and one of any type."""
    neighbours = [
        Neighbour("formal_pact", "in_force", 0.6),
        Neighbour("war", None, 0.2),
        Neighbour(kind, option, 0.8),
        Neighbour(rng.choice(sorted(POLICY_TYPES)), None, 0.7),
    ]
    background = []
    if (kind, option) in PREREQUISITES:
        background.append(PREREQUISITES[kind, option])
    for neighbour in neighbours:
        kinds = [kind, *(entry["type"] for entry in background)]
        is_second_pact = neighbour.kind == "formal_pact" and "formal_pact" in kinds
        if rng.random() < neighbour.chance and not is_second_pact:
            background.append(_draw_policy(rng, neighbour.kind, neighbour.option, country))
    return background


def _draw_policy(rng: random.Random, kind: str, option: str | None, country: str) -> Entry:
    """Draw a valid policy that has a given option and, if it names countries, a given one among them."""
    policy_type = POLICY_TYPES[kind]
    for _ in range(MAX_ATTEMPTS):
        entry = policy(kind, rng.choice(STARTS))
        for name in list_options(kind):
            if name == option or policy_type.model_fields[name].is_required() or rng.random() < 0.4:
                entry[name] = _draw_value(rng, entry, name, country)
        entry |= _draw_timing(rng, entry) | COMPANIONS.get((kind, option), {})
        try:
            policy_type.model_validate(entry)
        except ValidationError:
            continue
        return entry
    raise AssertionError(f"no valid policy has {kind}.{option}: add values to NAMES in policy_relations/options.py")


def _draw_value(rng: random.Random, entry: Entry, option: str, country: str) -> Any:
    if option == "country":
        return country
    if option == "only_if":
        return [rng.choice([code for code in COUNTRIES if code != country])]
    if values := list_values(entry, option):
        # The numbers 0 and 1 often switch an option off, and `tiny_change` tries them anyway.
        weights = [0.2 if isinstance(value, float) and value in (0, 1) else 1 for value in values]
        return rng.choices(values, weights)[0]
    if option == "flashpoints":
        return rng.sample(FLASHPOINTS, rng.choice([1, 1, 2, 3]))
    candidates = [*COUNTRIES, "CHN"] if entry["type"] == "tariff" else COUNTRIES
    return sorted({country, *rng.sample(candidates, rng.randrange(4))})


def _draw_timing(rng: random.Random, entry: Entry) -> Entry:
    """Sometimes draw a condition, and sometimes an end."""
    timing = {}
    keyword = rng.choice(["when", "while"])
    if accepts_field(entry["type"], keyword) and (entry.get("announced") or rng.random() < 0.2):
        timing[keyword] = rng.choice(CONDITIONS)
    if not POLICY_TYPES[entry["type"]].one_time and rng.random() < 0.3:
        timing["end"] = rng.choice(ENDS)
    return timing
