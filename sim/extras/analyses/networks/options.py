"""Command-line options that `landscape`, `balance` and `stability` share."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path
from typing import Annotated

import typer

from sim.common.parsing.files import to_absolute_path
from sim.errors import InputError, InputProblem, SourceLocation
from sim.pipeline.options import MAX_WORLDS

ActorsArgument = Annotated[
    Path | None, typer.Argument(metavar="[ACTORS]", help="CSV or graph file: actor, strength.", show_default=False)
]
ScenarioOption = Annotated[
    str | None, typer.Option("--scenario", metavar="SCENARIO", help="Use a scenario's simulated network, not files.")
]
YearOption = Annotated[
    float | None, typer.Option("--year", metavar="Y", help="Year of the network. For a scenario, its last by default.")
]
WorldOption = Annotated[
    int, typer.Option("--world", metavar="N", min=0, max=MAX_WORLDS, help="Number of the scenario's run to use.")
]
SamplesOption = Annotated[
    int,
    typer.Option(
        "--samples", metavar="N", min=1, max=1_000_000, help="Random starts to try if there are more than 20 actors."
    ),
]
ColumnsOption = Annotated[
    list[str] | None,
    typer.Option(
        "--columns", metavar="ROLE=NAME", help="Column names in your files, such as a=exporter,b=importer (repeatable)."
    ),
]
NameOption = Annotated[
    list[str] | None,
    typer.Option(
        "--name", metavar="TEXT=COUNTRY", help="Country that a name stands for, such as Korea=KOR (repeatable)."
    ),
]
RowsOption = Annotated[
    list[str] | None,
    typer.Option("--rows", metavar="COLUMN=VALUE", help="Read only matching rows, such as flowCode=X (repeatable)."),
]


def make_invalid_option_error(option: str, message: str, suggestion: str | None = None) -> InputError:
    """Create the error for an invalid option, or for a command as a whole."""
    return InputError([InputProblem(SourceLocation(option), "", message, suggestion)])


def check_network_source_options(
    command: str,
    scenario: str | None,
    files: Mapping[str, Path | None],
    *,
    scenario_options: Mapping[str, object],
    file_options: Mapping[str, object],
) -> dict[str, Path]:
    """Check that a network comes from either a scenario or files, and that the other options fit this source.

    Args:
        command: Name of the command, for error messages.
        scenario: The value of `--scenario`.
        files: The file arguments that are required without a scenario, by name.
        scenario_options: Values of the options that apply only to a scenario, by flag.
        file_options: Values of the options that apply only to files, by flag.

    Returns:
        The files by name; empty if the network comes from a scenario.
    """
    paths = {name: to_absolute_path(path) for name, path in files.items() if path is not None}
    if scenario is None:
        if len(paths) < len(files):
            required = " and ".join(name.upper() for name in files)
            raise make_invalid_option_error(command, f"requires either {required} or --scenario SCENARIO")
        _reject_given_options(scenario_options, "can only be used with --scenario")
    else:
        if paths:
            arguments = " and ".join(name.upper() for name in paths)
            raise make_invalid_option_error(
                "--scenario", f"cannot be combined with {arguments}; a scenario has its own network"
            )
        _reject_given_options(file_options, "can only be used with a network read from files")
    return paths


def _reject_given_options(options: Mapping[str, object], message: str) -> None:
    """Raise `InputError` with one problem for each of the options that was given."""
    flags = [flag for flag, value in options.items() if value not in (None, (), [])]
    if flags:
        raise InputError([InputProblem(SourceLocation(flag), "", message) for flag in flags])
