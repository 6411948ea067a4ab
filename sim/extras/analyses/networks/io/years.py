"""Parse the years in table cells: plain years, dates and date ranges."""

from __future__ import annotations

import math
import re
from collections.abc import Collection
from functools import cache

from sim.common.parsing.country_names import normalize_unicode_and_spaces

_YEAR_IN_DATE = re.compile(r"(?<!\d)((?:1[0-9]|20|21)\d\d)(?:(?:0[1-9]|1[0-2])(?:[0-3]\d)?)?(?!\d)")
"""A year, optionally followed by month and day without separators: 1951, 195109, 19510908."""

_THOUSANDS_SEPARATOR = re.compile(r"(?<=^[12])[.,\s](?=\d{3}$)")
"""The separator in a year that a spreadsheet formatted as an amount, such as 1,951."""

_PLAIN_YEAR = re.compile(r"((?:1[0-9]|20|21)\d\d)(\.0| \[YR\d+\])?")
_OPEN_ENDED = re.compile(
    r"(?:\b(?:present|ongoing|today|now|current|active|in force|open|since|from)\b.*|[-\u2013\u2014]\s*)$",
    re.IGNORECASE,
)
_DATE = re.compile(
    r"(?:[\d\s.,/:TZ+\-\u2013\u2014]|\b(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*\b"
    r"|\b(?:present|ongoing|today|now|since|from|until|to)\b)+",
    re.IGNORECASE,
)
_YEAR_HEADER = re.compile(
    r"year|yr\b|time|per[ií]od|date|jahr|ann[ée]e|a[ñn]o\b|\bano\b|anno|jaar|rok\b|год|tahun|năm|연도|년도|年",
    re.IGNORECASE,
)

_PLAUSIBLE_YEARS = range(1800, 2101)
"""Four-digit numbers outside this range are more likely to be amounts or codes than years."""


def parse_plain_year(text: str) -> int | None:
    """Parse a year written as `2019`, `2019.0` or `2019 [YR2019]`. Return None for any other text."""
    match = _PLAIN_YEAR.fullmatch(text)
    return int(match[1]) if match else None


@cache
def parse_year_range(text: str) -> tuple[float, float] | None:
    """Return the first and last year of a date or date range, or None if the text is neither.

    For a single date both years are the same. An open range, such as `1951-` or `since 1951`, ends at infinity.
    """
    plain = _THOUSANDS_SEPARATOR.sub("", normalize_unicode_and_spaces(text))
    years = [float(year) for year in _YEAR_IN_DATE.findall(plain)]
    is_open_ended = _OPEN_ENDED.search(plain) is not None
    if not years:
        return (-math.inf, math.inf) if is_open_ended else None
    if len(years) > 2:
        return None
    if is_open_ended and len(years) == 1:
        return years[0], math.inf
    return years[0], years[-1]


def is_year_header(column: str) -> bool:
    """Return whether the name of a column suggests that it contains years."""
    return _YEAR_HEADER.search(column) is not None


def looks_like_years(texts: Collection[str], *, strict: bool) -> bool:
    """Return whether all texts are plain years. With `strict`, require at least three, all between 1800 and 2100."""
    years = [parse_plain_year(normalize_unicode_and_spaces(text)) for text in texts]
    if not years or None in years:
        return False
    if strict:
        return len(years) > 2 and all(year in _PLAUSIBLE_YEARS for year in years)
    return True


def looks_like_dates(texts: Collection[str]) -> bool:
    """Return whether most texts are dates or date ranges, and all their years are between 1800 and 2100."""
    dates = [text for text in texts if _DATE.fullmatch(text) and parse_year_range(text)]
    if len(dates) * 2 <= len(texts):
        return False
    years: list[int] = []
    for date in dates:
        years.extend(map(int, _YEAR_IN_DATE.findall(date)))
    return bool(years) and all(year in _PLAUSIBLE_YEARS for year in years)
