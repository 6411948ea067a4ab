"""Measure the time and memory of the main commands.

python tests/benchmarks/bench.py                     # this checkout
python tests/benchmarks/bench.py --against 4569bbf   # also the ratios to another commit
python tests/benchmarks/bench.py --write             # update results/benchmarks.md

Each version is installed in a fresh environment. The versions take turns, so that both meet the same load.
"""

from __future__ import annotations

import argparse
import os
import platform
import subprocess
import sys
import tempfile
import tomllib
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from pathlib import Path
from string import ascii_uppercase

import yaml
from commands import ResourceUsage, install_checkout, install_commit, measure_command, take_least

HERE = Path(__file__).parent.resolve()
ROOT = HERE.parents[1]
TABLE = ROOT / "results" / "benchmarks.md"
RANKING_SECTION = "\n## Ranking scenarios"
"""Written by `ranking.py`, before the section on the page."""

Arguments = tuple[str, ...]
Measurements = Mapping[Arguments, ResourceUsage]
Rounds = Mapping[Arguments, Sequence[ResourceUsage]]

LARGE_RUN_COUNT = 20_000
MESA_RUN_COUNT = 20
COUNTRIES = ("AUS", "IDN", "IND", "JPN", "KOR", "MYS", "NZL", "PHL", "SGP", "THA", "TWN", "VNM")

CHECK = ("check", "status_quo")
COMPARISON = ("compare", "status_quo", "asian_nato")
RUN = ("run", "status_quo", "--no-figures")
LARGE_RUN = (*RUN, "--replicates", str(LARGE_RUN_COUNT))
ONE_WORKER = (*LARGE_RUN, "--workers", "1")
TWO_WORKERS = (*LARGE_RUN, "--workers", "2")
TRUST_SWEEP = ("sweep", str(HERE / "sweep_trust.yaml"), "--no-figures", "--points", "1000")
PACT_SWEEP = ("sweep", str(HERE / "sweep_pact_term.yaml"), "--no-figures", "--points", "1000")

MAIN_COMMANDS = (CHECK, COMPARISON, RUN, LARGE_RUN, ONE_WORKER, TWO_WORKERS, TRUST_SWEEP, PACT_SWEEP)
COMPARED_COMMANDS = (CHECK, COMPARISON, LARGE_RUN)
"""The commands that are also measured in the version given by `--against`."""


def measure_main_commands(current: Path, earlier: Path | None, repeats: int) -> tuple[Rounds, Rounds]:
    """Measure the commands in the current environment and in an earlier one, if any."""
    versions = [current] if earlier is None else [current, earlier]
    for environment in versions:
        measure_command(environment, (*COMPARISON, "--replicates", "5"))  # fills the font and file caches

    current_usage = defaultdict(list)
    earlier_usage = defaultdict(list)
    for repeat in range(repeats):
        sys.stderr.write(f"Round {repeat + 1} of {repeats}\n")
        for arguments in MAIN_COMMANDS:
            current_usage[arguments].append(measure_command(current, arguments))
            if earlier is not None and arguments in COMPARED_COMMANDS:
                earlier_usage[arguments].append(measure_command(earlier, arguments))
    return current_usage, earlier_usage


def take_least_of_each(rounds: Rounds) -> Measurements:
    """Return the least cost of each command."""
    return {arguments: take_least(costs) for arguments, costs in rounds.items()}


def format_ratio_range(first: Sequence[ResourceUsage], second: Sequence[ResourceUsage], quantity: str) -> str:
    """Format the range over the rounds of one command's cost relative to another's in the same round."""
    ratios = [getattr(a, quantity) / getattr(b, quantity) for a, b in zip(first, second, strict=True)]
    return f"{min(ratios):.2f} to {max(ratios):.2f}"


def write_scenario_with_tenfold_countries(path: Path) -> Path:
    """Write `status_quo` with nine more copies of each country."""
    copies = {}
    for copy_letter in ascii_uppercase[:9]:
        for country_letter, code in zip(ascii_uppercase, COUNTRIES, strict=False):
            entry = {"name": f"Copy {copy_letter} of {code}", "like": code, "near": code}
            copies[f"X{copy_letter}{country_letter}"] = entry
    path.write_text(yaml.safe_dump({"extends": "status_quo", "countries": copies}), encoding="utf-8")
    return path


def format_table(header: Sequence[str], rows: Iterable[Sequence[str]]) -> str:
    """Format a Markdown table whose first column is text and whose others are numbers."""
    lines = [header, ["---"] + ["---:"] * (len(header) - 1), *rows]
    return "\n".join(f"| {' | '.join(cells)} |" for cells in lines)


def format_command(arguments: Arguments) -> str:
    """Format a command as Markdown, with file names relative to this folder."""
    return f"`{' '.join(arguments)}`".replace(f"{HERE}{os.sep}", "")


def describe_machine() -> str:
    """Describe the version and the hardware."""
    version = tomllib.loads((ROOT / "pyproject.toml").read_text(encoding="utf-8"))["project"]["version"]
    processor = platform.machine()
    cpu_info = Path("/proc/cpuinfo")
    if cpu_info.exists():
        lines = cpu_info.read_text(encoding="utf-8").splitlines()
        processor = next((line.partition(": ")[2] for line in lines if line.startswith("model name")), processor)
    software = f"Pactsim {version}, Python {platform.python_version()}, {platform.system()}"
    return f"{software}, {os.cpu_count()} cores ({processor})"


def format_commands_section(rounds: Rounds, repeats: int) -> str:
    """Format the method and the table of the main commands."""
    usage = take_least_of_each(rounds)
    rows = [
        (format_command(arguments), f"{cost.cpu:.1f}", f"{cost.wall:.1f}", f"{cost.memory:.0f}")
        for arguments, cost in usage.items()
    ]
    speedup = format_ratio_range(rounds[ONE_WORKER], rounds[TWO_WORKERS], "wall")
    sweep_ratio = format_ratio_range(rounds[PACT_SWEEP], rounds[TRUST_SWEEP], "cpu")
    return f"""\
# Benchmarks

Measured by `python tests/benchmarks/bench.py --write`, as the least of {repeats} repeats in a fresh environment.
{describe_machine()}.
CPU time includes worker processes. Memory is the peak of the largest process. The sweep files are in `tests/benchmarks/`.

{format_table(("Command", "CPU, s", "Wall clock, s", "Memory, MB"), rows)}

The comparison prints its headline after {usage[COMPARISON].headline:.1f} s. Two workers are {speedup} times as fast as one.
Start-up and the final statistics are not shared among the workers; those statistics use two threads in either case.
The sweep over a pact term takes {sweep_ratio} times the CPU time of the sweep over trust. Both ranges are over the repeats.
"""  # noqa: E501


def measure_mesa_section(environment: Path, usage: Measurements, repeats: int) -> str:
    """Measure `mesa.batch_run`, and format its runs per second beside those of the command."""
    command = [str(environment / "bin" / "python"), str(HERE / "mesa_batch_run.py"), str(MESA_RUN_COUNT)]
    seconds = min(float(subprocess.check_output(command)) for _ in range(repeats))
    rows = [
        ("`pactsim run`, including start-up, statistics and saving", LARGE_RUN_COUNT, usage[ONE_WORKER].cpu),
        ("`mesa.batch_run(sim.PactModel, ...)`, without start-up", MESA_RUN_COUNT, seconds),
    ]
    cells = [(route, f"{runs:,}", f"{runs / cpu:,.0f}") for route, runs, cpu in rows]
    return f"""\
## Runs per second

Both routes simulate `status_quo` on one core with the same equations. Mesa steps one model per run, whereas the command
steps hundreds of runs at once as arrays.

{format_table(("Route", "Runs", "Runs per CPU second"), cells)}
"""


def measure_scaling_section(environment: Path, usage: Measurements, folder: Path) -> str:
    """Measure three jobs at ten times their usual size, and format the results."""
    many_countries = write_scenario_with_tenfold_countries(folder / "many_countries.yaml")
    jobs = {
        "10,000 runs": (RUN, (*RUN, "--replicates", "10000")),
        f"{10 * len(COUNTRIES)} countries": (RUN, ("run", str(many_countries), "--no-figures")),
        "10,000 sweep points over a pact term": (PACT_SWEEP, (*PACT_SWEEP[:-1], "10000")),
    }
    rows = []
    for name, (usual_arguments, arguments) in jobs.items():
        sys.stderr.write(f"{name}\n")
        usual = usage[usual_arguments]
        cost = measure_command(environment, arguments)
        time_cells = (f"{cost.cpu:.1f}", f"{cost.cpu / usual.cpu:.1f}")
        memory_cells = (f"{cost.memory:.0f}", f"{cost.memory / usual.memory:.1f}")
        rows.append((name, *time_cells, *memory_cells))
    return f"""\
## Ten times the usual size

The usual jobs are {format_command(RUN)} (1,000 runs, {len(COUNTRIES)} countries) and the 1,000-point sweep above.
Each large job was measured once. Countries interact in pairs, so part of their cost grows with the square of their number.

{format_table(("Job", "CPU, s", "Times the usual", "Memory, MB", "Times the usual"), rows)}
"""  # noqa: E501


def format_ratios(current: Measurements, earlier: Measurements, commit: str) -> str:
    """Format each measurement as a multiple of the same one in an earlier commit."""
    rows = []
    for arguments, earlier_usage in earlier.items():
        pairs = zip(current[arguments][:4], earlier_usage[:4], strict=True)
        rows.append((format_command(arguments), *(f"{now:.1f} / {then:.1f} = {now / then:.2f}" for now, then in pairs)))
    return format_table((f"Against {commit}", "CPU, s", "Wall clock, s", "Headline, s", "Memory, MB"), rows)


def main() -> None:
    """Measure this checkout and, on request, another commit."""
    parser = argparse.ArgumentParser(description="Time pactsim.")
    parser.add_argument("--against", help="commit to compare with; the ratios are only printed")
    parser.add_argument("--runs", type=int, default=3, help="repeats of each command")
    parser.add_argument("--write", action="store_true", help="update results/benchmarks.md")
    options = parser.parse_args()

    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        current = install_checkout(ROOT, folder / "current")
        earlier = install_commit(ROOT, options.against, folder / "earlier") if options.against else None
        rounds, earlier_rounds = measure_main_commands(current, earlier, options.runs)
        usage = take_least_of_each(rounds)
        sections = [
            format_commands_section(rounds, options.runs),
            measure_mesa_section(current, usage, options.runs),
            measure_scaling_section(current, usage, folder),
        ]

    text = "\n".join(sections)
    sys.stdout.write(text)
    if options.against:
        sys.stdout.write(f"\n{format_ratios(usage, take_least_of_each(earlier_rounds), options.against)}\n")
    if options.write:
        _, heading, other_sections = TABLE.read_text(encoding="utf-8").partition(RANKING_SECTION)
        TABLE.write_text(text + heading + other_sections, encoding="utf-8")


if __name__ == "__main__":
    os.environ.pop("PYTHONPATH", None)  # it would override both installed versions
    main()
