"""Decide which cases run for each change, and which only before a release.

After `.ci/run` has passed, `python tests/support/sampling.py` records the pages and the rules as checked.
"""

from __future__ import annotations

import json
import sys
import zlib
from collections import defaultdict
from collections.abc import Iterable
from hashlib import sha256
from pathlib import Path
from typing import Any

import pytest

import sim

ROOT = Path(__file__).parents[2]
CHECKED = Path(__file__).with_name("checked.json")
RULES = ("sim/model", "sim/policy", "tests/reference")
QUARTERS = 4


def release_except(cases: Iterable[str], *usual: str) -> list[Any]:
    """Return named cases for `parametrize`, all marked `release` except those in `usual`."""
    return mark_except([pytest.mark.release], cases, *usual)


def slow_except(cases: Iterable[str], *quick: str) -> list[Any]:
    """Return named cases for `parametrize`, all marked `slow` except those in `quick`. `.ci/run` runs every one."""
    return mark_except([pytest.mark.slow], cases, *quick)


def mark_except(marks: list[pytest.MarkDecorator], cases: Iterable[str], *unmarked: str) -> list[Any]:
    """Return named cases for `parametrize`, all with the marks except those in `unmarked`."""
    cases = list(cases)
    assert set(unmarked) <= set(cases), f"unknown cases among {unmarked}"
    return [case if case in unmarked else pytest.param(case, marks=marks) for case in cases]


def mark_samples(items: Iterable[pytest.Function], version: str = sim.__version__) -> None:
    """Mark the cases that `sample` and `generated` leave to a release, and those that this release omits."""
    groups = defaultdict(list)
    for item in items:
        if marker := item.get_closest_marker("sample") or item.get_closest_marker("generated"):
            groups[item.function, marker.name, *marker.args].append(item)

    quarter = sum(map(int, version.split(".")[:3])) % QUARTERS
    for (_, kind, step), cases in groups.items():
        if kind == "generated":
            cases.sort(key=lambda case: zlib.crc32(case.name.encode()))  # a fixed shuffle
        candidates = [case for case in cases if not case.get_closest_marker("release")]
        usual = set(candidates[::step])
        for index, case in enumerate(case for case in cases if case not in usual):
            case.add_marker("release")
            if kind == "generated" and index % QUARTERS != quarter:
                case.add_marker("other_quarter")


def has_changed(name: str) -> bool:
    """Return whether a page, or the code in a folder, differs from when it was last recorded as checked."""
    return json.loads(CHECKED.read_text(encoding="utf-8")).get(name) != _compute_digest(name)


def _compute_digest(name: str) -> str:
    path = ROOT / name
    files = sorted(path.rglob("*.py"), key=Path.as_posix) if path.is_dir() else [path]
    return sha256("".join(file.read_text(encoding="utf-8") for file in files).encode()).hexdigest()[:12]


if __name__ == "__main__":
    sys.path.append(str(ROOT / "tests" / "project"))  # as pytest does
    from manual import PAGES

    digests = {name: _compute_digest(name) for name in (*RULES, *PAGES)}
    CHECKED.write_text(json.dumps(digests, indent=2) + "\n", encoding="utf-8", newline="\n")
