"""Terminal progress bar for simulation and the stages that follow it."""

from __future__ import annotations

import time
from collections.abc import Iterator
from contextlib import contextmanager
from typing import TYPE_CHECKING, Self

lazy from rich.progress import BarColumn, MofNCompleteColumn, Progress, TextColumn, TimeRemainingColumn

from sim.common.utils.interrupts import stop_if_interrupted

if TYPE_CHECKING:
    from rich.console import Console


_MIN_REDRAW_SECONDS = 0.05


class ProgressBar:
    """Progress bar that first counts finished worlds and then shows named stages. Use it as a context manager.

    Attributes:
        total: Number of worlds to simulate.
        done: Number of worlds finished so far.
    """

    def __init__(
        self, total: int, description: str, console: Console, *, silent: bool = False, delay: float = 0.0
    ) -> None:
        """Create a progress bar.

        Args:
            total: Number of worlds to simulate.
            description: Text to the left of the bar.
            console: Console to draw on.
            silent: Whether to draw nothing.
            delay: Seconds before the bar appears, so that quick jobs show none.
        """
        self.total = total
        self.done = 0
        self._progress = Progress(
            TextColumn("{task.description}"),
            BarColumn(bar_width=30),
            MofNCompleteColumn(),
            TimeRemainingColumn(),
            console=console,
            transient=True,
            disable=silent,
            auto_refresh=False,  # its thread would keep worker processes from being forked
        )
        self._task = self._progress.add_task(description, total=total)
        self._show_at = time.monotonic() + delay
        self._visible = False
        self._redraw_at = 0.0

    def __enter__(self) -> Self:
        self._refresh()
        return self

    def __exit__(self, *exc_info: object) -> None:
        if self._visible:
            self._progress.stop()

    def advance(self, count: int) -> None:
        """Add `count` finished worlds to the bar."""
        self.done += count
        self._progress.advance(self._task, count)
        self._refresh()

    def set_stage(self, description: str, done: int, total: int) -> None:
        """Show the progress of a stage after the simulation, such as drawing figures."""
        self._progress.update(self._task, description=description, completed=done, total=total)
        self._redraw_at = 0.0
        self._refresh()

    @contextmanager
    def paused(self) -> Iterator[None]:
        """Hide the bar while other output is printed."""
        if self._visible:
            self._progress.stop()
        yield
        if self._visible:
            self._progress.start()

    def _refresh(self) -> None:
        """Raise a pending Ctrl-C, and draw the bar once the delay has passed."""
        stop_if_interrupted()
        now = time.monotonic()
        if not self._visible and now >= self._show_at:
            self._visible = True
            self._progress.start()
        elif self._visible and (now >= self._redraw_at or self.done == self.total):
            self._progress.refresh()
            self._redraw_at = now + _MIN_REDRAW_SECONDS
