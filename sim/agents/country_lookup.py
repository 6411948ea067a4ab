"""`model.country`, which finds an agent by its name or code."""

from __future__ import annotations

from typing import Any

from sim.common.parsing.country_resolver import CountryResolver

COUNTRY_LOOKUP = "country"
"""The name of the method. It is no member of the model's class, so that a user's own attribute takes precedence."""


def find_country(model: Any, name: str) -> Any:
    """Return the agent with a name or code. Raise `InputError` if the model has none."""
    evidence = model.inputs.evidence
    if name not in evidence.countries:
        names = {code: evidence.country_names.get(code, code) for code in evidence.countries}
        name = CountryResolver(names, unknown="the model has no country").resolve_country(name, COUNTRY_LOOKUP)
    return model.countries[evidence.countries.index(name)]
