"""`sim.answer` keeps every key that a release returned, and its type, whatever the page shows.

answer-COMMIT.txt has a line for each key and type, with the requests that returned it. It is what this file prints when
it is run with that release installed.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

import sim

HERE = Path(__file__).parent
REQUESTS = {
    "plain": {"scenario": "us_retreat", "worlds": 10},
    "pact": {"scenario": "asian_nato", "worlds": 10},
    "war": {"scenario": "taiwan_attacked", "against": "us_retreat", "worlds": 3},
    "quick": {"scenario": "asian_nato", "worlds": [1, 3], "explain": False, "assume": {"Japan.trust_in_us": 0.3}},
    "story": {"scenario": "asian_nato", "world": 2},
    "invalid": {"worlds": 0},
}
OTHER_COUNTRY = re.compile(r"\b(?!JPN|TWN)[A-Z]{3}\b")


def iter_keys(value: Any, path: str = "answer") -> Iterator[tuple[str, str]]:
    """Yield the path and type of a value and of all its parts. Two countries stand for all."""
    yield path, "number" if type(value) in (int, float) else type(value).__name__
    if isinstance(value, dict):
        for key, part in value.items():
            if not isinstance(key, str):  # such as a year
                yield from iter_keys(part, f"{path}/*")
            elif not OTHER_COUNTRY.search(key):
                yield from iter_keys(part, f"{path}/{key}")
    elif isinstance(value, list | tuple):
        for part in value:
            yield from iter_keys(part, f"{path}[]")


def is_replaced(commit: str, request: str, path: str) -> bool:
    """Return whether 0.6.0 gave a key of 0.5.0 another type, so that both cannot be kept. Never add to these."""
    is_country_row = path.startswith("answer/overview/countries[]")
    is_mark_of_largest_effect = request == "plain" and path.startswith("answer/mark")
    return commit == "13f709c" and (is_country_row or is_mark_of_largest_effect)


@pytest.mark.slow
@pytest.mark.parametrize("name", REQUESTS)
def test_no_released_key_is_missing(name: str) -> None:
    released = set()
    for file in HERE.glob("answer-*.txt"):
        for line in file.read_text(encoding="utf-8").splitlines():
            path, kind, *requests = line.split()
            if name in requests and not is_replaced(file.stem.removeprefix("answer-"), name, path):
                released.add((path, kind))
    assert released

    found = set(iter_keys(sim.answer(REQUESTS[name])))
    found |= {(path, "NoneType") for path, _ in found}  # a key that had no value may get one
    assert sorted(released - found) == [], "supply these keys in sim/extras/web/python_answer.py"


if __name__ == "__main__":
    requests_by_key = defaultdict(list)
    for name, request in REQUESTS.items():
        for key in set(iter_keys(sim.answer(request))):
            requests_by_key[key].append(name)
    for key, names in sorted(requests_by_key.items()):
        print(*key, *names)
