"""Reliable handling of Ctrl-C in the main process and its workers."""

from __future__ import annotations

import signal
import sys
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from types import FrameType

_interrupted = False


@contextmanager
def track_keyboard_interrupts() -> Iterator[None]:
    """Record every Ctrl-C so that `stop_if_interrupted` can raise it again.

    Python discards a `KeyboardInterrupt` that arrives during an import or a destructor.
    """
    global _interrupted
    previous_hook = sys.unraisablehook

    def handle_sigint(number: int, frame: FrameType | None) -> None:
        global _interrupted
        _interrupted = True
        raise KeyboardInterrupt

    def report_unraisable(unraisable: sys.UnraisableHookArgs) -> None:
        if not isinstance(unraisable.exc_value, KeyboardInterrupt):
            previous_hook(unraisable)

    _interrupted = False
    previous_handler = signal.signal(signal.SIGINT, handle_sigint) if _is_main_thread() else None
    sys.unraisablehook = report_unraisable
    try:
        yield
    finally:
        _interrupted = False
        sys.unraisablehook = previous_hook
        if previous_handler is not None:
            signal.signal(signal.SIGINT, previous_handler)


def stop_if_interrupted() -> None:
    """Raise `KeyboardInterrupt` if a Ctrl-C was recorded. Call this between steps of work and before saving."""
    if _interrupted:
        raise KeyboardInterrupt


def clear_interrupt() -> None:
    """Mark a recorded Ctrl-C as handled, so that the remaining work can finish."""
    global _interrupted
    _interrupted = False


@contextmanager
def shield_from_interrupts(*, spawns: bool = True) -> Iterator[None]:
    """Defer Ctrl-C until the block ends. Processes and threads started inside the block never receive it.

    Pass `spawns=False` if the block starts only threads or forked processes, which need no resource tracker.
    """
    received: list[int] = []
    previous_handler = None
    if _is_main_thread():
        previous_handler = signal.signal(signal.SIGINT, lambda number, frame: received.append(number))
    try:
        with _block_sigint(spawns=spawns):
            yield
    finally:
        if previous_handler is not None:
            signal.signal(signal.SIGINT, previous_handler)
    if received:
        signal.raise_signal(signal.SIGINT)


@contextmanager
def _block_sigint(*, spawns: bool) -> Iterator[None]:
    """Block SIGINT in this thread and in everything it starts, on systems with signal masks."""
    if sys.platform == "win32" or not hasattr(signal, "pthread_sigmask"):
        yield
        return
    if spawns:
        from multiprocessing import resource_tracker

        # Starting the tracker unblocks SIGINT in the calling thread, so it must be running first.
        resource_tracker.ensure_running()
    previous_mask = signal.pthread_sigmask(signal.SIG_BLOCK, {signal.SIGINT})
    try:
        yield
    finally:
        signal.pthread_sigmask(signal.SIG_SETMASK, previous_mask)


def _is_main_thread() -> bool:
    """Return whether this is the main thread, the only one that may set signal handlers."""
    return threading.current_thread() is threading.main_thread()
