"""Choose the named cases of a test that always run, and mark the others."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

import pytest


def release_except(cases: Iterable[str], *usual: str) -> list[Any]:
    """Return named cases for `parametrize`, all marked `release` except those in `usual`."""
    return _mark_except(pytest.mark.release, list(cases), usual)


def slow_except(cases: Iterable[str], *quick: str) -> list[Any]:
    """Return named cases for `parametrize`, all marked `slow` except those in `quick`. `.ci/run` runs every one."""
    return _mark_except(pytest.mark.slow, list(cases), quick)


def _mark_except(mark: pytest.MarkDecorator, cases: list[str], unmarked: tuple[str, ...]) -> list[Any]:
    assert set(unmarked) <= set(cases), f"unknown cases among {unmarked}"
    return [case if case in unmarked else pytest.param(case, marks=mark) for case in cases]
