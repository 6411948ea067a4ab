"""Warnings about custom rules, which may be called millions of times."""

from __future__ import annotations

from weakref import WeakKeyDictionary

from sim.errors import log_warning

_shown: WeakKeyDictionary[type, set[str]] = WeakKeyDictionary()


def warn_once_per_rule(rule: type, message: str) -> None:
    """Show a warning, unless it has already been shown for this rule."""
    shown = _shown.setdefault(rule, set())
    if message not in shown:
        shown.add(message)
        log_warning(message)
