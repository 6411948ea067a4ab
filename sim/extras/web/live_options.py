"""The table of options of `compare --country` for the page. This module is part of the browser bundle."""

from __future__ import annotations

import math
from collections.abc import Sequence
from typing import Any

from sim.common.utils.messages import Message, join_sentences, translatable
from sim.output.compare.details.options import CountryOptions
from sim.policy.builtin import FormalPact
from sim.scenario.models import Scenario
from sim.studies.explanation.pact_terms import impose_pact, scenario_offers_pact

ALL_JOIN = "all_join"
OTHERS_JOIN = "others_join"

_TITLES = translatable({ALL_JOIN: "If all join", OTHERS_JOIN: "If only the others join"})


def build_pact_options(scenario: Scenario, code: str) -> dict[str, Scenario]:
    """Return a scenario with its offered pact in force and, if that invites a country, in force without the country."""
    variants = {ALL_JOIN: impose_pact(scenario)} if scenario_offers_pact(scenario) else {}
    imposed = variants.get(ALL_JOIN, scenario)
    for pact in imposed.policies:
        if isinstance(pact, FormalPact) and pact.in_force and code in pact.invited and len(set(pact.invited)) > 1:
            policies = tuple(_leave_out(pact, code) if policy is pact else policy for policy in imposed.policies)
            variants[OTHERS_JOIN] = imposed.model_copy(update={"policies": policies})
    return {
        name: variant.model_copy(update={"name": f"{scenario.name}_{name}", "title": _TITLES[name]})
        for name, variant in variants.items()
    }


def _leave_out(pact: FormalPact, code: str) -> FormalPact:
    """Return a pact in force that a country can neither found nor join later."""
    invited = tuple(other for other in pact.invited if other != code)
    open_to = pact.open_to and tuple(other for other in pact.open_to if other != code)
    minimum = min(pact.minimum, len(invited))
    return pact.model_copy(update={"invited": invited, "open_to": open_to, "quorum": None, "minimum": minimum})


def serialize_options(options: CountryOptions, joining: CountryOptions | None = None) -> dict[str, Any]:
    """Return the verdicts, the table and the notes; see `Options` in `scripts/types.d.ts`.

    Args:
        options: All options.
        joining: Only the pact in force without the country and with it.
    """
    verdicts = [join_sentences(list(filter(None, [options.verdict, options.obstacle])))]
    if joining and joining.is_comparable:
        verdicts.append(Message("Inside or outside the pact? {verdict}", verdict=joining.verdict))
    table = options.tabulate()
    numbers = options.to_dict()["rows"]
    return {
        "code": options.code,
        "heading": options.heading,
        "verdicts": verdicts,
        "table": [table.headers, *table.rows],
        "gainRow": len(table.rows) - len(options.gains),
        "values": {label: _replace_nan(values) for label, values in numbers.items()},
        "notes": options.list_notes(),
    }


def _replace_nan(values: Sequence[float]) -> list[float | None]:
    return [None if math.isnan(value) else value for value in values]
