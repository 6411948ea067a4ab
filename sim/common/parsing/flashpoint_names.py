"""Recognise what users write for a flashpoint."""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping


def find_flashpoint(text: str, flashpoints: Collection[str]) -> str | None:
    """Return the flashpoint that a text names by its key, by its name, or by the first words of either.

    Args:
        text: Such as `taiwan_strait`, `the Taiwan Strait` or `taiwan`.
        flashpoints: The keys, or a mapping of the keys to names.
    """
    names = flashpoints if isinstance(flashpoints, Mapping) else {key: key for key in flashpoints}
    wanted = _standardise(text)
    spellings = {key: (_standardise(key), _standardise(name)) for key, name in names.items()}
    for key, known in spellings.items():
        if wanted in known:
            return key
    matches = [key for key, known in spellings.items() if any(name.startswith(f"{wanted}_") for name in known)]
    return matches[0] if len(matches) == 1 else None


def _standardise(name: str) -> str:
    return re.sub(r"[\s_-]+", "_", name.strip().casefold()).removeprefix("the_")
