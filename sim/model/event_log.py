"""`EventLog`, which holds the events of a batch of worlds. `events.py` fills and reads it."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import numpy as np
from numpy.typing import NDArray

from sim.common.schema.events import GAIN_TERMS
from sim.model.numerics import Flags

TEXT_FIELDS = ("event", "country", "flashpoint", "before", "after", "cause")
EVENT_DTYPE = np.dtype(
    [
        ("world", np.int32),
        ("step", np.int32),
        *((name, np.int16) for name in TEXT_FIELDS),
        ("value", np.float64),
        ("change", np.float64),
        ("gains", np.float64, (len(GAIN_TERMS),)),
    ]
)
"""One event. Text is an index into `get_event_labels`, and 0 if it does not apply. Missing numbers are NaN."""

_BLANK_EVENT = np.array((0, 0, *[0] * len(TEXT_FIELDS), np.nan, np.nan, [np.nan] * len(GAIN_TERMS)), EVENT_DTYPE)

EventArray = NDArray[np.void]
"""Events of type `EVENT_DTYPE`, by world and then in the order in which they happened."""

Details = Mapping[str, Any]
"""Fields of `EVENT_DTYPE`, each with one value per event or one for all."""


class EventLog:
    """The events of a batch of worlds."""

    def __init__(self) -> None:
        self._chunks: list[tuple[int, Details]] = []

    def add(self, count: int, details: Details) -> None:
        """Append some events."""
        self._chunks.append((count, details))

    def to_array(self, worlds: Flags | None = None) -> EventArray:
        """Return the events of all worlds, or of some, which are then numbered from 0."""
        world = np.concatenate([np.empty(0, np.intp), *(details["world"] for _, details in self._chunks)])
        positions = np.empty_like(world)
        order = np.argsort(
            world.astype(np.min_scalar_type(world.max(initial=0))), kind="stable"
        )  # short keys sort faster
        positions[order] = np.arange(len(world))
        events = np.frombuffer(bytearray(_BLANK_EVENT.tobytes()) * len(world), EVENT_DTYPE)
        start = 0
        for count, details in self._chunks:
            rows = positions[start : start + count]
            start += count
            for name, values in details.items():
                events[name][rows] = values
        if worlds is not None:
            events = events[worlds[events["world"]]]
            events["world"] = (worlds.cumsum() - 1)[events["world"]]
        return events
