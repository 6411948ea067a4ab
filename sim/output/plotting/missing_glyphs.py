"""Report characters that figures show as boxes. This module does not import Matplotlib."""

from __future__ import annotations

import logging
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from functools import cache

_collected: ContextVar[set[int]] = ContextVar("missing_glyphs")


@contextmanager
def collect_missing_glyphs() -> Iterator[set[int]]:
    """Yield a set that receives the code points which the figures of a block cannot show."""
    code_points: set[int] = set()
    token = _collected.set(code_points)
    try:
        yield code_points
    finally:
        _collected.reset(token)


def report_missing_glyphs(code_points: frozenset[int]) -> None:
    """Record that no installed font has some characters of a figure."""
    _collected.get(set()).update(code_points)
    _warn_once()


@cache
def _warn_once() -> None:
    logging.getLogger(__name__).warning(
        "note: figures show some characters as boxes, because no installed font has them; "
        "install a font that does, such as Noto Sans CJK"
    )
