"""Install a version of Pactsim and measure its commands as whole processes. Needs Linux or macOS."""

from __future__ import annotations

import os
import subprocess
import sys
import tempfile
import time
from collections.abc import Sequence
from pathlib import Path
from typing import NamedTuple

BYTES_PER_MAXRSS_UNIT = 1 if sys.platform == "darwin" else 1024


class ResourceUsage(NamedTuple):
    """What a command took.

    Attributes:
        cpu: CPU seconds of the command and its subprocesses.
        wall: seconds until it ended.
        headline: seconds until the first line of its standard output.
        memory: peak memory of its largest process, in MB.
        disk: size of the files that it left, in MB.
    """

    cpu: float
    wall: float
    headline: float
    memory: float
    disk: float


def take_least(measurements: Sequence[ResourceUsage]) -> ResourceUsage:
    """Return the least value of each quantity, which other load on the machine affects least."""
    return ResourceUsage(*(min(values) for values in zip(*measurements, strict=True)))


def measure_command(environment: Path, arguments: Sequence[str]) -> ResourceUsage:
    """Run `pactsim` in an empty folder, so that it finds no earlier results to reuse."""
    command = [str(environment / "bin" / "pactsim"), *arguments]
    with tempfile.TemporaryDirectory() as folder, tempfile.TemporaryFile("w+") as errors:
        start = time.perf_counter()
        with subprocess.Popen(command, cwd=folder, stdout=subprocess.PIPE, stderr=errors) as process:
            assert process.stdout is not None
            process.stdout.readline()
            headline = time.perf_counter() - start
            process.stdout.read()
            _, status, usage = os.wait4(process.pid, 0)
            wall = time.perf_counter() - start
        disk = sum(path.stat().st_size for path in Path(folder).rglob("*") if path.is_file()) / 2**20
        if status:
            errors.seek(0)
            raise SystemExit(f"pactsim {' '.join(arguments)} failed:\n{errors.read()}")
    memory = usage.ru_maxrss * BYTES_PER_MAXRSS_UNIT / 2**20
    return ResourceUsage(usage.ru_utime + usage.ru_stime, wall, headline, memory, disk)


def install_checkout(source: Path, environment: Path) -> Path:
    """Install a checkout in a new virtual environment, and return that environment."""
    subprocess.run([sys.executable, "-m", "venv", str(environment)], check=True)
    subprocess.run([str(environment / "bin" / "pip"), "install", "--quiet", str(source)], check=True)
    return environment


def install_commit(repository: Path, commit: str, environment: Path) -> Path:
    """Install a commit in a new virtual environment, and return that environment."""
    with tempfile.TemporaryDirectory() as folder:
        subprocess.run(["git", "clone", "--quiet", "--no-checkout", str(repository), folder], check=True)
        subprocess.run(["git", "checkout", "--quiet", commit], cwd=folder, check=True)
        return install_checkout(Path(folder), environment)
