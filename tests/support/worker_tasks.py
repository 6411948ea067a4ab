"""Tasks that misbehave in a worker process. A spawned worker can import this module, but no test module."""

from __future__ import annotations

import os
import signal
import threading
from multiprocessing import parent_process
from multiprocessing.connection import Connection
from pathlib import Path


def work_forever(*_: object, marker: Path, **__: object) -> None:
    """Create a file, and never return."""
    marker.touch()
    threading.Event().wait()


def die_while_replying(_: object, marker: Path) -> int:
    """Return the process's ID. A worker sends only a part of it, creates a file and is killed."""

    def send_half(connection: Connection, data: bytes) -> None:
        os.write(connection.fileno(), data[:-2])
        marker.touch()
        os.kill(os.getpid(), signal.SIGKILL)

    if parent_process() is not None:
        Connection._send = send_half
    return os.getpid()
