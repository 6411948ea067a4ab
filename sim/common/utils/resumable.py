"""Run long computations in short slices, so that a page can abandon one without threads or signals.

A computation is a generator that yields wherever it can be paused, and returns its result. It may yield the share of
its work that is done.
"""

from __future__ import annotations

import time
from collections.abc import Generator, Iterable
from contextlib import closing

SLICE_SECONDS = 0.02
"""A computation pauses at its first opportunity after this time."""

MAX_CLIENTS = 8
"""Number of clients whose unfinished computation is kept."""


def run_to_completion[ResultT](steps: Generator[float | None, None, ResultT]) -> ResultT:
    """Run a computation without pauses and return its result."""
    while True:
        try:
            next(steps)
        except StopIteration as stop:
            result: ResultT = stop.value
            return result


def report_progress[ResultT](
    steps: Generator[None, None, ResultT], shares: Iterable[float]
) -> Generator[float, None, ResultT]:
    """Run a computation, and yield the next of some shares at each pause. The last one is repeated if necessary."""
    remaining = iter(shares)
    share = 0.0
    with closing(steps):
        while True:
            try:
                next(steps)
            except StopIteration as stop:
                result: ResultT = stop.value
                return result
            share = next(remaining, share)
            yield share


class ResumableTasks[ResultT]:
    """The unfinished computation of each client. Not thread-safe."""

    def __init__(self) -> None:
        self._tasks: dict[str, tuple[str, Generator[float | None, None, ResultT]]] = {}
        self.progress: float | None = None
        """What the latest slice yielded last."""

    def advance(self, client: str, key: str, steps: Generator[float | None, None, ResultT]) -> ResultT | None:
        """Run one slice of a client's computation. Return its result, or None if it is unfinished.

        Args:
            client: Name of the client.
            key: Identifies the computation. If the client's unfinished one has another key, it is abandoned.
            steps: The computation, not yet started. It is ignored if the unfinished one has the same key.
        """
        if client in self._tasks:
            unfinished_key, unfinished = self._tasks.pop(client)
            if unfinished_key == key:
                steps = unfinished
            else:
                unfinished.close()

        deadline = time.monotonic() + SLICE_SECONDS
        try:
            self.progress = next(steps)
            while time.monotonic() < deadline:
                self.progress = next(steps)
        except StopIteration as stop:
            result: ResultT = stop.value
            return result

        self._tasks[client] = (key, steps)
        if len(self._tasks) > MAX_CLIENTS:
            _, oldest = self._tasks.pop(next(iter(self._tasks)))
            oldest.close()
        return None
