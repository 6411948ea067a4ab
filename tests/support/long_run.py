"""Start `pactsim` in a subprocess as a terminal would, and interrupt or kill it while it runs."""

from __future__ import annotations

import os
import signal
import subprocess
import sys
import time
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path

import psutil
import pytest

ROOT = Path(__file__).parents[2]
TIMEOUT_SECONDS = 120.0
"""Seconds to wait for a process to make progress or to exit before the test fails."""


def start_pactsim(
    *arguments: str, cwd: Path, before_exec: Callable[[], object] = lambda: None
) -> subprocess.Popen[bytes]:
    """Start `pactsim` in its own process group, with the default handler for Ctrl-C.

    Args:
        arguments: The command-line arguments.
        cwd: The working directory.
        before_exec: Called in the child process before the command starts, except on Windows.
    """

    def prepare() -> None:
        signal.signal(signal.SIGINT, signal.SIG_DFL)  # background jobs of a shell inherit SIG_IGN
        before_exec()

    command = [sys.executable, "-m", "sim.cli", *arguments]
    env = {**os.environ, "PYTHONPATH": str(ROOT)}
    return subprocess.Popen(
        command, cwd=cwd, env=env, stdout=subprocess.PIPE, stderr=subprocess.PIPE, start_new_session=True,
        preexec_fn=None if sys.platform == "win32" else prepare,
    )  # fmt: skip


def wait_until(process: subprocess.Popen[bytes], condition: Callable[[], bool]) -> None:
    """Wait until a condition holds. Fail if the process exits first or the wait times out."""
    deadline = time.monotonic() + TIMEOUT_SECONDS
    while not condition():
        assert process.poll() is None, process.communicate()
        if time.monotonic() > deadline:
            kill_process_group(process)
            pytest.fail(f"the condition was not met within {TIMEOUT_SECONDS:.0f} seconds")
        time.sleep(0.01)


def wait_for_cpu_seconds(process: subprocess.Popen[bytes], seconds: float) -> None:
    """Wait until a process and its children have used some CPU seconds, which does not depend on the machine's load."""
    wait_until(process, lambda: _measure_cpu_seconds(process.pid) >= seconds)


def interrupt_process(process: subprocess.Popen[bytes]) -> tuple[int, str, str]:
    """Send Ctrl-C, wait for the process to exit, and return its exit code, standard output and standard error.

    A signal is reported as a shell does, as 128 plus its number. Python exits by the signal if it is interrupted while
    executing code from a string, even if the program handled the interrupt.
    """
    if sys.platform == "win32":
        kill_process_group(process)
        pytest.skip("Windows sends Ctrl-C to every process of a console, including the tests")
    os.killpg(process.pid, signal.SIGINT)
    try:
        out, err = process.communicate(timeout=TIMEOUT_SECONDS)
    except subprocess.TimeoutExpired:
        kill_process_group(process)
        pytest.fail(f"the program did not stop within {TIMEOUT_SECONDS:.0f} seconds of Ctrl-C")
    code = process.returncode if process.returncode >= 0 else 128 - process.returncode
    return code, out.decode(), err.decode()


def kill_process_group(process: subprocess.Popen[bytes]) -> None:
    """Kill a process and its children without letting them clean up."""
    if sys.platform == "win32":
        parent = psutil.Process(process.pid)
        for member in (parent, *parent.children(recursive=True)):
            with suppress(psutil.NoSuchProcess):
                member.kill()
    else:
        os.killpg(process.pid, signal.SIGKILL)
    process.communicate()


def _measure_cpu_seconds(pid: int) -> float:
    """Return the CPU time that a process and its children have used."""
    seconds = 0.0
    try:
        parent = psutil.Process(pid)
        for process in (parent, *parent.children(recursive=True)):
            times = process.cpu_times()
            seconds += times.user + times.system
    except psutil.NoSuchProcess:  # it has just exited
        pass
    return seconds
