"""Split the named cases of a test between the default run and `pytest -m slow`. CI runs both."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

import pytest


def slow_except(cases: Iterable[str], *quick: str) -> list[Any]:
    """Return named cases for `parametrize`, all marked `slow` except those in `quick`."""
    cases = list(cases)
    assert set(quick) <= set(cases), f"unknown cases among {quick}"
    return [case if case in quick else pytest.param(case, marks=pytest.mark.slow) for case in cases]
