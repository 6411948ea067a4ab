"""The names that stand for several countries. `sim.scenario.names.country_resolvers` finds their members."""

from __future__ import annotations

from typing import NamedTuple

from sim.common.utils.messages import translatable


class CountryGroup(NamedTuple):
    """A group of countries.

    Attributes:
        label: Its name in a sentence.
        possessive: Its name before a parameter.
        tariff_id: The id of the policy that `GROUP.tariff=25` adds. Users' own policies are unlikely to have it.
        is_institution: Whether its key is the id of an institution in the evidence, which lists the members. Such a
            name is not reserved: it gives way to a country or a power that a user has called so.
    """

    label: str
    possessive: str
    tariff_id: str
    is_institution: bool = False


GROUPS = {
    "all": CountryGroup("all countries", "every country's", "tariff_all"),
    "asean": CountryGroup("ASEAN", "ASEAN's", "tariff_group_asean", is_institution=True),
    "allies": CountryGroup(translatable("the allies"), "allies'", "tariff_allies"),
}
"""The groups from the widest to the narrowest. A country in two of them takes the value of the narrower one."""

INSTITUTION_GROUPS = tuple(key for key, group in GROUPS.items() if group.is_institution)
RESERVED_GROUPS = tuple(key for key in GROUPS if key not in INSTITUTION_GROUPS)
GROUPS_BY_TARIFF_ID = {group.tariff_id: key for key, group in GROUPS.items()}
