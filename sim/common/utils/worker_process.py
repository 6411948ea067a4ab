"""`WorkerProcess`, a single process that runs one function at a time and can be killed at any moment."""

from __future__ import annotations

import threading
import traceback
from collections.abc import Callable, Sequence
from contextlib import suppress
from typing import Any, TypeVar

from sim.common.utils.interrupts import shield_from_interrupts
from sim.common.utils.parallel import choose_process_context, initialise_worker_process

Result = TypeVar("Result")


class WorkerLostError(Exception):
    """A worker process ended before it replied."""


class _WorkerTracebackError(Exception):
    """Shows where a worker raised an error. Pickling drops the error's own traceback."""


class WorkerProcess:
    """A process that ignores Ctrl-C and ends with its parent.

    Unlike a process pool, it starts no thread in the parent, so that further workers can still be forked.
    """

    def __init__(self, initializer: Callable[..., object], *initargs: object, may_fork: bool = False) -> None:
        """Start the process, which calls `initializer(*initargs)`. For `may_fork`, see `choose_process_context`."""
        context = choose_process_context(may_fork)
        self._kill_lock = threading.Lock()
        self._is_connected = False
        self._connection, worker_end = context.Pipe()
        self.process = context.Process(target=_serve_calls, args=(worker_end, initializer, initargs), daemon=True)
        with worker_end, shield_from_interrupts(spawns=context.get_start_method() == "spawn"):
            self.process.start()

    def call(self, function: Callable[..., Result], *args: object) -> Result:
        """Call a function in the worker and wait for its result. Only one thread may do so at a time.

        Raises:
            WorkerLostError: The worker was killed.
        """
        try:
            if not self._is_connected:
                self._wait_for_connection()
            self._connection.send((function, args))
            reply, formatted_traceback = self._connection.recv()
        except (EOFError, OSError) as error:
            raise WorkerLostError from error
        if formatted_traceback:
            raise reply from _WorkerTracebackError(formatted_traceback)
        result: Result = reply
        return result

    def _wait_for_connection(self) -> None:
        """Wait until the worker holds its end of the pipe. On Windows, an earlier death leaves the pipe open."""
        from multiprocessing.connection import wait

        if self.process.sentinel in wait([self._connection, self.process.sentinel]):
            raise WorkerLostError
        self._connection.recv()
        self._is_connected = True

    def kill(self) -> None:
        """Kill the process and wait until it is gone. That is also quicker than its own clean-up."""
        with self._kill_lock:  # Windows refuses to kill a process that is already ending
            self.process.kill()
            self.process.join()


def _serve_calls(connection: Any, initializer: Callable[..., object], initargs: Sequence[object]) -> None:
    initialise_worker_process(initializer, initargs)
    with suppress(EOFError, OSError):  # the parent has ended
        connection.send("connected")
        while True:
            function, args = connection.recv()
            try:
                reply = function(*args), ""
            except Exception as error:
                reply = error, traceback.format_exc()
            connection.send(reply)
