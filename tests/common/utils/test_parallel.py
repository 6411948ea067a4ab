"""Tests of worker processes and of Ctrl-C handling."""

from __future__ import annotations

import os
import signal
import subprocess
import sys
from pathlib import Path

import pytest

from sim.common.storage.output_files import write_output_file
from sim.common.utils.interrupts import shield_from_interrupts, stop_if_interrupted, track_keyboard_interrupts
from sim.common.utils.parallel import process_pool
from sim.errors import RunFailed


def test_interrupt_is_deferred_until_the_shield_ends() -> None:
    """The test installs its own handler, because a process that a shell starts in the background ignores SIGINT."""
    events = list[str]()
    previous_handler = signal.signal(signal.SIGINT, lambda number, frame: events.append("interrupted"))
    try:
        with shield_from_interrupts():
            signal.raise_signal(signal.SIGINT)
            events.append("started")
        assert events == ["started", "interrupted"]
    finally:
        signal.signal(signal.SIGINT, previous_handler)


@pytest.mark.skipif(not hasattr(signal, "pthread_sigmask"), reason="Windows does not block signals")
def test_processes_started_under_the_shield_ignore_interrupts() -> None:
    code = "import signal; signal.raise_signal(signal.SIGINT); print('alive')"
    with shield_from_interrupts():
        child = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=False)
    assert child.stdout == "alive\n"


class InterruptsInDestructor:
    """Raises SIGINT in its destructor, where Python discards exceptions."""

    def __del__(self) -> None:
        signal.raise_signal(signal.SIGINT)


def test_discarded_interrupt_is_raised_at_the_next_step(tmp_path: Path) -> None:
    with track_keyboard_interrupts():
        stop_if_interrupted()
        InterruptsInDestructor()
        with pytest.raises(KeyboardInterrupt):
            write_output_file(tmp_path / "page.html", b"")
    assert not list(tmp_path.iterdir())
    stop_if_interrupted()


def test_killed_worker_raises_run_failed() -> None:
    with pytest.raises(RunFailed, match="a worker process was killed"), process_pool(1, int) as pool:
        pool.submit(os._exit, 1).result()


FORK_SCRIPT = """
import sys, threading
from sim.common.utils.parallel import process_pool

def ask_worker():
    with process_pool(1, int, may_fork=True) as pool:
        print(pool.submit(eval, "hasattr(__import__('sys'), 'set_by_parent')").result())

sys.set_by_parent = True
ask_worker()
threading.Thread(target=threading.Event().wait, daemon=True).start()
ask_worker()
"""


@pytest.mark.slow
@pytest.mark.skipif(sys.platform != "linux", reason="workers are forked only on Linux")
def test_workers_are_forked_only_from_a_single_thread() -> None:
    result = subprocess.run([sys.executable, "-c", FORK_SCRIPT], capture_output=True, text=True, check=True)
    assert result.stdout.split() == ["True", "False"]
