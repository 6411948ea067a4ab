"""Identify countries by name, by ISO 3166 code or by Correlates of War (COW) code.

The code systems conflict: AUS is Austria in COW and Australia in ISO 3166, and 840 is the Philippines in COW and the
United States in ISO 3166. The system is therefore detected from all the values of a column, not from its name.

Source: Correlates of War Project, State System Membership List, v2016, https://correlatesofwar.org.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Iterable, Sequence
from functools import cache
from pathlib import Path
from typing import NamedTuple

lazy import pycountry

from sim.common.parsing.country_names import (
    find_country_codes,
    find_unique_country_code,
    get_country_name,
    normalize_unicode_and_spaces,
)
from sim.common.parsing.csv_reader import InputTable
from sim.common.parsing.yaml_reader import read_yaml

_LETTER_CODE = re.compile("[A-Z]{3}")
_NUMERIC_CODE = re.compile(r"'?(\d{1,3})(\.0)?")  # Some publishers add an apostrophe to preserve leading zeros.

_CUSTOMS_AREAS = {"842": "USA", "251": "FRA", "757": "CHE", "579": "NOR", "699": "IND", "490": "TWN"}
"""Numeric codes of customs areas in UN trade statistics, which ISO 3166 does not assign."""

_REGION_WORDS = re.compile(
    r"\b(world|global|africa|asia|europe|oceania|americas?|eurasia|caribbean|melanesia|polynesia|micronesia|balkans|"
    r"middle east|pacific|maghreb|sahel|income|union|area|oecd|g7|g20|brics|asean|opec|nato|members?|states|countries|"
    r"developed|developing|emerging|economies|situations|dividend|blend|ida|ibrd|nes|unspecified|bunkers|total|others?|"
    r"rest of|e[au]\d\d(_\d{4})?"
    r"|welt|monde|mundo|mondo|wereld|dunia|мир|asien|asie|afrika|afrique|áfrica|африка|europa|европа|amerika|amérique|"
    r"américa|америка|ozeanien|océanie|oceanía)\b|世界|全球|세계|亚洲|アジア|아시아|欧洲|欧州|유럽|非洲|アフリカ|아프리카",
    re.IGNORECASE,
)

_GROUP_ACTORS = re.compile(r"european union|eu|nato|asean|g7|g20|brics|opec", re.IGNORECASE)
"""Groups of countries that can be actors in their own right."""

_MIN_SHORT_CODES = 4
"""Number of numeric or two-letter values that are unlikely to all be country codes by coincidence."""


class CountryCodeSystem(NamedTuple):
    """A way of identifying countries in a table.

    Attributes:
        label: Name of the system in messages.
        lookup: Returns the name of the country with a given code, or None if the code is unknown.
    """

    label: str
    lookup: Callable[[str], str | None]

    def count_known(self, codes: Iterable[str]) -> int:
        """Count the codes that identify a country in this system."""
        return sum(self.lookup(code) is not None for code in codes)

    def to_key(self, code: str) -> str:
        """Return the `canonical_country_key` for a code, treating an unknown code as a name."""
        return canonical_country_key(self.lookup(code) or code)


class _FormerStates(NamedTuple):
    """Lookup tables for states that no longer exist.

    Attributes:
        names: The canonical name for each case-folded alias.
        successors: The ISO code of the successor state for each case-folded canonical name.
    """

    names: dict[str, str]
    successors: dict[str, str]


@cache
def _load_former_states() -> _FormerStates:
    entries = read_yaml(Path(__file__).with_name("former_states.yaml")).data
    states = _FormerStates({}, {})
    for state, entry in entries.items():
        for alias in (state, *entry["names"]):
            states.names[alias.casefold()] = state
        if "now" in entry:
            states.successors[state.casefold()] = entry["now"]
    return states


@cache
def _load_cow_states() -> dict[str, str]:
    """Return the name of each COW state by its letter code and by its numeric code."""
    sheet = InputTable(Path(__file__).with_name("cow_states.csv"), "abbreviation", "number", "name")
    names = {}
    for row in sheet.rows:
        for column in ("abbreviation", "number"):
            names[sheet.get_cell(row, column)] = sheet.get_cell(row, "name")
    return names


@cache
def canonical_country_key(name: str) -> str:
    """Return the key by which actor names are compared: the ISO code of a country, or else the case-folded name."""
    codes = find_country_codes(name)
    # "Congo" is ambiguous, but it is also the ISO name of one of the two countries.
    if len(codes) > 1 and normalize_unicode_and_spaces(name) == get_country_name(codes[0]):
        return codes[0]
    if code := find_unique_country_code(name):
        return code
    folded = normalize_unicode_and_spaces(name).casefold()
    alias = folded.removeprefix("former ").removesuffix(" (former)").removesuffix(", former")
    return _load_former_states().names.get(alias, folded).casefold()


def successor_country_key(name: str) -> str:
    """Return the `canonical_country_key` of a former state's successor (Russia for the USSR), or else of the name."""
    key = canonical_country_key(name)
    return _load_former_states().successors.get(key, key)


def normalise_case_and_punctuation(name: str) -> str:
    """Return a key that is equal for names that differ only in case or punctuation."""
    return re.sub(r"[\W_]+", " ", name).strip().casefold() or name


def get_unambiguous_country_name(code: str) -> str:
    """Return the usual name of a country, or its official name if the usual one is shared with another."""
    name = get_country_name(code)
    if len(find_country_codes(name)) > 1:
        return str(getattr(pycountry.countries.lookup(code), "official_name", name))
    return name


def is_current_or_former_state(name: str) -> bool:
    """Return whether a name is in the COW list of states or is that of a former state, such as the USSR."""
    states = {*_load_former_states().names.values(), *_load_cow_states().values()}
    return canonical_country_key(name) in {state.casefold() for state in states}


def is_region_or_aggregate_name(name: str, *, exclude_actors: bool = False) -> bool:
    """Return whether a name is that of a region or another aggregate, such as "World" or "Euro area".

    With `exclude_actors`, groups that can be actors in their own right, such as NATO, do not count.
    """
    if _REGION_WORDS.search(name) is None or _lookup_country_by_name(name) is not None:
        return False
    return not (exclude_actors and _GROUP_ACTORS.fullmatch(name.strip()))


def _lookup_country_by_name(text: str) -> str | None:
    if find_country_codes(text) or is_current_or_former_state(text):
        return normalize_unicode_and_spaces(text)
    return None


def _lookup_country_by_cow_letters(text: str) -> str | None:
    return _load_cow_states().get(text) if _LETTER_CODE.fullmatch(text) else None


def _lookup_country_by_cow_number(text: str) -> str | None:
    match = _NUMERIC_CODE.fullmatch(text)
    return _load_cow_states().get(str(int(match[1]))) if match else None


def _lookup_country_by_iso_number(text: str) -> str | None:
    match = _NUMERIC_CODE.fullmatch(text)
    if match is None:
        return None
    country = pycountry.countries.get(numeric=match[1].zfill(3))
    code = country.alpha_3 if country else _CUSTOMS_AREAS.get(match[1])
    return get_country_name(code) if code else None


NAMES = CountryCodeSystem("names", _lookup_country_by_name)
"""Country names in any supported language, and ISO 3166 letter codes."""

COW_LETTERS = CountryCodeSystem("Correlates of War letter codes", _lookup_country_by_cow_letters)
COW_NUMBERS = CountryCodeSystem("Correlates of War numeric codes", _lookup_country_by_cow_number)
ISO_NUMBERS = CountryCodeSystem("ISO 3166 numeric codes", _lookup_country_by_iso_number)


def detect_country_code_system(
    texts: Collection[str],
    count_confirmed: Callable[[CountryCodeSystem], int] = lambda system: 0,
    *,
    prefer_cow: bool = False,
) -> CountryCodeSystem:
    """Detect which code system a column uses for countries.

    Args:
        texts: The values of one column, or of two that belong together.
        count_confirmed: Counts the values that, read in a given system, match a country name in the same row.
            It decides between systems that fit equally well.
        prefer_cow: Whether to choose COW letter codes over ISO codes if nothing else decides.
    """
    values = {text for text in texts if text}
    if values and all(_NUMERIC_CODE.fullmatch(value) for value in values):
        best = max((COW_NUMBERS, ISO_NUMBERS), key=lambda system: (system.count_known(values), count_confirmed(system)))
        return best if best.count_known(values) * 2 > len(values) else NAMES

    codes = {value for value in values if _LETTER_CODE.fullmatch(value)}
    if len(codes) * 2 <= len(values):
        return NAMES

    cow_codes = {code for code in codes if _lookup_country_by_cow_letters(code)}
    iso_codes = {code for code in codes if find_unique_country_code(code)}
    if cow_codes > iso_codes:
        return COW_LETTERS
    if cow_codes < iso_codes:
        return NAMES
    if cow_codes == iso_codes and not any(_differs_in_cow_and_iso(code) for code in cow_codes):
        return NAMES

    cow_confirmed = count_confirmed(COW_LETTERS)
    iso_confirmed = count_confirmed(NAMES)
    if cow_confirmed == iso_confirmed:
        return COW_LETTERS if prefer_cow else NAMES
    return COW_LETTERS if cow_confirmed > iso_confirmed else NAMES


def _differs_in_cow_and_iso(code: str) -> bool:
    """Return whether a letter code, such as AUS, means different countries in COW and in ISO 3166."""
    cow_name = _lookup_country_by_cow_letters(code) or ""
    return find_unique_country_code(cow_name) != find_unique_country_code(code)


def looks_like_countries(texts: Sequence[str], *, has_country_header: bool = False) -> bool:
    """Return whether at least two thirds of the texts name countries or regions, and at least one a country.

    Numbers and two-letter codes often match by coincidence. Unless the name of the column suggests countries, there
    must be several of them and all must match.
    """
    system = detect_country_code_system(texts)
    country_count = system.count_known(texts)
    are_short_codes = system in (COW_NUMBERS, ISO_NUMBERS) or all(len(text) < 3 for text in texts)
    if are_short_codes and not has_country_header:
        return country_count == len(texts) >= _MIN_SHORT_CODES
    # Trade statistics use the code 0 for the world.
    region_count = sum(text == "0" or is_region_or_aggregate_name(text) for text in texts)
    return country_count > 0 and (country_count + region_count) * 3 >= len(texts) * 2
