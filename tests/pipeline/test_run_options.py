"""Every field of `RunOptions` reaches the commands, the Python functions, the study's name and `--from`."""

from __future__ import annotations

import inspect
from collections.abc import Callable
from pathlib import Path
from typing import Any, get_type_hints

import pytest

import sim
from sim.api.options import RunKeywordArguments, SharedKeywordArguments
from sim.errors import InputError
from sim.pipeline.question import SHARED_OPTIONS, find_registered_question
from sim.studies.simulation.run_options import RUN_OPTIONS, RunOptions, RunOptionSpec

RUNS = 3
every_option = pytest.mark.parametrize("option", RUN_OPTIONS, ids=lambda option: option.name)


def choose_other_value(option: RunOptionSpec) -> Any:
    """Return a valid value that differs from the default. Extend this for an option that needs a particular one."""
    if option.value_type is bool:
        return not option.default
    if option.help.minimum not in (None, option.default):
        return option.help.minimum
    return option.default + option.value_type(1)


@every_option
@pytest.mark.parametrize("function", [sim.run, sim.compare])
def test_command_and_function_offer_the_option(function: Callable[..., object], option: RunOptionSpec) -> None:
    command = find_registered_question(function.__name__)
    assert option.name in [parameter.name for parameter in command.specific_parameters]
    assert inspect.signature(function).parameters[option.name].default is None
    assert f"{option.name}: {option.help.description}" in " ".join(str(function.__doc__).split())


def test_type_checkers_know_every_option() -> None:
    hints = get_type_hints(RunKeywordArguments, localns={"CountryTableSource": object})
    declared = {name: hint for name, hint in hints.items() if name not in SharedKeywordArguments.__annotations__}
    expected = {option.name: option.value_type | None for option in RUN_OPTIONS}
    assert declared == expected, "RunKeywordArguments in sim/api/options.py must list the fields of RunOptions"


@every_option
def test_option_does_not_hide_another_option_or_manifest_entry(option: RunOptionSpec) -> None:
    assert option.name not in {*SHARED_OPTIONS, "agent", "country", "year"}


def test_defaults_are_not_recorded() -> None:
    assert RunOptions().to_manifest(RUNS) == {}
    assert RunOptions.from_manifest({"country": "JPN", "year": 2030}) == RunOptions()


@pytest.mark.slow
@every_option
def test_option_reaches_the_name_the_manifest_and_a_repeat(option: RunOptionSpec, tmp_path: Path) -> None:
    value = choose_other_value(option)
    study = sim.run("status_quo", replicates=RUNS, until=2027, workers=1, **{option.name: value})
    assert study.manifest.options == {option.name: value}
    folder = study.to_folder(tmp_path / "original", figures=False)

    repeated = sim.ask("run", source=folder, workers=1)
    assert (repeated.manifest.study, repeated.manifest.options) == (study.manifest.study, study.manifest.options)

    reset = sim.ask("run", source=folder, workers=1, **{option.name: option.default})
    assert reset.manifest.options == {}
    assert reset.manifest.study != study.manifest.study
    assert reset.manifest.varies is not None
    (change,) = reset.manifest.varies.changes["status_quo"]
    assert (change.path, change.before, change.after) == (option.name, value, option.default)


def test_python_reports_all_invalid_counts_together() -> None:
    with pytest.raises(InputError) as caught:
        sim.compare("status_quo", "asian_nato", keep=0, workers=-1)
    assert {str(problem) for problem in caught.value.problems} == {
        "workers: must be 1 or more, not -1",
        "keep: must be 1 or more, not 0",
    }
