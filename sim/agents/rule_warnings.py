"""Warnings about custom rules, which may be called millions of times."""

from __future__ import annotations

from typing import Any
from weakref import WeakKeyDictionary

from sim.errors import log_warning

_shown: WeakKeyDictionary[object, set[str]] = WeakKeyDictionary()


def warn_once_per_rule(rule: object, message: str) -> None:
    """Show a warning, unless it has already been shown for this rule, or for another object given in its place."""
    shown = _shown.setdefault(rule, set())
    if message not in shown:
        shown.add(message)
        log_warning(message)


def warn_once_per_caller(model: Any, message: str) -> None:
    """Warn once for the rule or the subclass of the model whose code may be running, or else once for each model."""
    batch = model._batch
    if model.rule_context.is_active:
        warn_once_per_rule(batch.rule, message)
    else:
        warn_once_per_rule(batch if type(batch).__module__.startswith("sim.") else type(batch), message)
