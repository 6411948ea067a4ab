"""Measure Pactsim's commands as whole processes, and format the results. Needs Linux or macOS."""

from __future__ import annotations

import math
import os
import shlex
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterable, Mapping, Sequence
from typing import NamedTuple

PACTSIM = (sys.executable, "-u", "-m", "sim.cli")
BYTES_PER_MAXRSS_UNIT = 1 if sys.platform == "darwin" else 1024


class ResourceUsage(NamedTuple):
    """What a command took.

    Attributes:
        wall: Seconds until it ended.
        cpu: CPU seconds of the command and its subprocesses.
        memory: Peak memory of its largest process, in MB.
        table: Seconds until it printed the table of countries; NaN if it has none.
    """

    wall: float
    cpu: float
    memory: float
    table: float


def measure_command(
    arguments: Sequence[str], folder: str | None = None, environment: Mapping[str, str] | None = None
) -> ResourceUsage:
    """Run `pactsim`, by default in an empty folder, so that it finds no earlier results to reuse."""
    sys.stderr.write(f"pactsim {shlex.join(arguments)}\n")
    table = math.nan
    with tempfile.TemporaryDirectory() as empty, tempfile.TemporaryFile("w+") as errors:
        start = time.perf_counter()
        command = [*PACTSIM, *arguments]
        with subprocess.Popen(
            command, cwd=folder or empty, env=environment, stdout=subprocess.PIPE, stderr=errors
        ) as process:
            for line in process.stdout:
                if b"Effect" in line and math.isnan(table):
                    table = time.perf_counter() - start
            _, status, usage = os.wait4(process.pid, 0)
            wall = time.perf_counter() - start
        if status:
            errors.seek(0)
            raise SystemExit(errors.read())
    return ResourceUsage(wall, usage.ru_utime + usage.ru_stime, usage.ru_maxrss * BYTES_PER_MAXRSS_UNIT / 2**20, table)


def take_least(measurements: Sequence[ResourceUsage]) -> ResourceUsage:
    """Return the least value of each quantity, which other load on the machine affects least."""
    return ResourceUsage(*(min(values) for values in zip(*measurements, strict=True)))


def format_table(header: Sequence[str], rows: Iterable[Sequence[str]]) -> str:
    """Format a Markdown table whose first column is text and whose others are numbers."""
    lines = [header, ["---"] + ["---:"] * (len(header) - 1), *rows]
    return "\n".join(f"| {' | '.join(cells)} |" for cells in lines)
