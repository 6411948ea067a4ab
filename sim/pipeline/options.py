"""Typer annotations for the arguments and options that several commands share."""

from __future__ import annotations

from enum import StrEnum
from pathlib import Path
from typing import Annotated, Any

import typer

from sim.common.storage.layout import LATEST_STUDY
from sim.common.utils.parallel import MAX_WORKERS
from sim.pipeline.completion import complete_scenario_names, complete_study_names

MAX_WORLDS = 1_000_000
MAX_SEED = 2**32 - 1
DEFAULT_RESULTS_DIR = Path("results")
DEFAULT_STUDY = Path(LATEST_STUDY)


class TableFormatChoice(StrEnum):
    """Values of `--format`."""

    parquet = "parquet"
    csv = "csv"


class DeprecatedEngineChoice(StrEnum):
    """Values of the deprecated `--engine` option."""

    ensemble = "ensemble"
    mesa = "mesa"


def make_cli_value_option(
    name: str, metavar: str, description: str, minimum: float | None = None, maximum: float | None = None
) -> Any:
    """Return a Typer option that takes a value, with optional bounds if the value is a number."""
    return typer.Option(name, metavar=metavar, min=minimum, max=maximum, help=description)


ScenarioArgument = Annotated[
    str,
    typer.Argument(
        metavar="SCENARIO", help="Scenario name or file.", show_default=False, autocompletion=complete_scenario_names
    ),
]
StudyArgument = Annotated[
    Path,
    typer.Argument(
        metavar="[STUDY]",
        help="Name, ID or folder of a study. [default: latest]",
        show_default=False,
        autocompletion=complete_study_names,
    ),
]
SetsOption = Annotated[
    list[str] | None,
    make_cli_value_option(
        "--set", "PATH=VALUE", "Override a value, such as Japan.trust_in_us=0.3; also *=, += and -= (repeatable)."
    ),
]
CountriesOption = Annotated[
    Path | None,
    make_cli_value_option("--countries", "FILE", "Edited table of country parameters, from `pactsim countries -o`."),
]
UntilOption = Annotated[
    int | None, make_cli_value_option("--until", "YEAR", "Last year to simulate. [default: from the scenario]")
]
LeversOption = Annotated[
    list[Path] | None,
    make_cli_value_option(
        "--levers", "FILE", "Python file that defines custom policy types; it is executed (repeatable)."
    ),
]
ReplicatesOption = Annotated[
    int | None,
    make_cli_value_option("--replicates", "N", "Number of runs. [default: from the scenario]", 1, MAX_WORLDS),
]
SeedOption = Annotated[
    int | None, make_cli_value_option("--seed", "S", "Random seed. [default: from the scenario]", 0, MAX_SEED)
]
ReplicatesPerScenarioOption = Annotated[
    int, make_cli_value_option("--replicates", "N", "Number of runs per scenario.", 2, 20_000)
]
FixedSeedOption = Annotated[int, make_cli_value_option("--seed", "S", "Random seed.", 0, MAX_SEED)]
ResultsOption = Annotated[
    Path | None, make_cli_value_option("--results", "DIR", "Folder that holds the studies. [default: results]")
]
TableFormatOption = Annotated[
    TableFormatChoice | None,
    make_cli_value_option("--format", "FORMAT", "Table format: parquet or csv. [default: parquet]"),
]
WorkersOption = Annotated[
    int | None,
    make_cli_value_option("--workers", "N", "Number of processes or threads. [default: one per core]", 1, MAX_WORKERS),
]
KeepOption = Annotated[
    int | None,
    make_cli_value_option("--keep", "N", "Number of runs to save with yearly detail. [default: 1000]", 1, MAX_WORLDS),
]
EngineOption = Annotated[DeprecatedEngineChoice | None, typer.Option("--engine", metavar="NAME", hidden=True)]
NoFiguresOption = Annotated[
    bool, typer.Option("--no-figures", help="Skip the figures; `pactsim plot` can draw them later.")
]
DetailsOption = Annotated[bool, typer.Option("--details", help="Print the full tables after the overview.")]
JsonOption = Annotated[bool, typer.Option("--json", help="Print the results as JSON, without a progress bar.")]
SeedsOption = Annotated[
    Path | None, typer.Option("--seeds", "--evidence", metavar="DIR", help="Folder of input data. [default: built-in]")
]
