"""Save mutable objects so that changes to them can be detected and undone."""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Iterable
from types import SimpleNamespace
from typing import Any

import numpy as np

_IMMUTABLE = (type(None), bool, int, float, complex, str, bytes, range, frozenset, np.generic)


class MutableObjectContentsSnapshot:
    """The contents of all lists, dictionaries, sets and arrays that can be reached from an object.

    Attributes:
        others: objects of other types that were reached. Their state is not saved.
    """

    def __init__(self, root: Any, get_contents: Callable[[Any], Any] | None = None) -> None:
        """Save the contents.

        Args:
            root: the object to start from.
            get_contents: returns the container that holds the state of any other object, or None.
        """
        self.others: list[Any] = []
        self._saved: dict[int, tuple[Any, Any]] = {}
        pending = [root]
        while pending:
            value = pending.pop()
            if not isinstance(value, _IMMUTABLE) and id(value) not in self._saved:
                pending.extend(self._save(value, get_contents))

    def _save(self, value: Any, get_contents: Callable[[Any], Any] | None) -> Iterable[Any]:
        """Save one object and return the objects in it."""
        if isinstance(value, dict):
            self._saved[id(value)] = value, dict(value)
            return value.values()
        if isinstance(value, list | deque | set):
            self._saved[id(value)] = value, list(value)
            return value
        if isinstance(value, np.ndarray):
            if value.flags.writeable:
                self._saved[id(value)] = value, value.copy()
            return ()
        if isinstance(value, tuple):
            return value
        if isinstance(value, SimpleNamespace):
            return (vars(value),)
        contents = get_contents(value) if get_contents else None
        if contents is None:
            self.others.append(value)
            return ()
        return (contents,)

    def has_changed(self) -> bool:
        """Return whether any saved object has been modified."""
        return not all(_is_unchanged(value, saved) for value, saved in self._saved.values())

    def get_appended(self) -> list[tuple[list[Any], list[Any]]]:
        """Return each list that has only grown, together with its new items."""
        return [
            (value, value[len(saved) :])
            for value, saved in self._saved.values()
            if isinstance(value, list) and len(value) > len(saved) and _is_unchanged(value[: len(saved)], saved)
        ]

    def restore(self) -> None:
        """Put the saved contents back, in place."""
        for value, saved in self._saved.values():
            if isinstance(value, np.ndarray):
                value[...] = saved
                continue
            value.clear()
            if isinstance(value, dict):
                for key, item in saved.items():
                    value[key] = item
            elif isinstance(value, set):
                value.update(saved)
            else:
                value.extend(saved)


def is_same_value(first: Any, second: Any) -> bool:
    """Return whether two values are the same object, or equal and immutable."""
    return first is second or (type(first) is type(second) and isinstance(first, _IMMUTABLE) and bool(first == second))


def _is_unchanged(value: Any, saved: Any) -> bool:
    if isinstance(value, np.ndarray):
        return bool(value.tobytes() == saved.tobytes())
    if len(value) != len(saved):
        return False
    if isinstance(value, dict):
        has_same_keys = all(map(is_same_value, value, saved, strict=True))
        return has_same_keys and all(map(is_same_value, value.values(), saved.values(), strict=True))
    if isinstance(value, set):
        return value == set(saved)
    return all(map(is_same_value, value, saved, strict=True))
