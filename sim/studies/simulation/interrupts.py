"""Postpone Ctrl-C until a run reaches a point where its results can be saved."""

from __future__ import annotations

import signal
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from types import FrameType
from typing import Any, Self

from sim.common.utils.interrupts import interrupt_after_import


class DeferredInterrupt:
    """Context manager that turns the first Ctrl-C into a request to stop.

    Ctrl-C raises KeyboardInterrupt as usual until `start_deferring` is called. After that, the first Ctrl-C only sets
    `requested`, and a second one raises.

    Attributes:
        requested: Whether the user has pressed Ctrl-C.
    """

    def __init__(self) -> None:
        self.requested = False
        self._deferring = False
        self._is_work_optional = False
        self._previous_handler: Any = None

    def __enter__(self) -> Self:
        # Python allows only the main thread to install signal handlers.
        if threading.current_thread() is threading.main_thread():
            self._previous_handler = signal.signal(signal.SIGINT, self._handle_interrupt)
        return self

    def __exit__(self, *exc_info: object) -> None:
        if self._previous_handler is not None:
            signal.signal(signal.SIGINT, self._previous_handler)

    def start_deferring(self) -> None:
        """Defer the next Ctrl-C. Call this once there are results worth saving.

        Raises:
            KeyboardInterrupt: An earlier Ctrl-C was lost. Python can drop the exception while it imports a module.
        """
        if self.requested and not self._deferring:
            raise KeyboardInterrupt
        self._deferring = True

    @contextmanager
    def stop_deferring(self) -> Iterator[None]:
        """Let Ctrl-C end a block of optional work at once. If it was pressed earlier, the block is not entered."""
        self._is_work_optional = True
        try:
            if self.requested:
                raise KeyboardInterrupt
            yield
        finally:
            self._is_work_optional = False

    def _handle_interrupt(self, signal_number: int, frame: FrameType | None) -> None:
        if self.requested and signal_number != signal.SIGINT:
            return  # closing the terminal after Ctrl-C is no request to discard the results
        is_repeated = self.requested
        self.requested = True
        if self._is_work_optional:
            interrupt_after_import(frame)
        elif is_repeated or not self._deferring:
            raise KeyboardInterrupt
