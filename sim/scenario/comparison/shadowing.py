"""Refuse a comparison in which the user's file replaces a built-in scenario of its name on one side only."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from pathlib import Path

from sim.common.parsing.files import display_path
from sim.common.parsing.yaml_reader import read_yaml
from sim.common.utils.formatting import join_first_words
from sim.errors import InputError
from sim.scenario.files.search import is_built_in_scenario_file, is_scenario_file_name
from sim.scenario.models import DESCRIPTIVE_KEYS, Scenario

_MAX_NAMED_SCENARIOS = 3


def check_same_namesakes(scenarios: Sequence[Scenario]) -> None:
    """Raise `InputError` if a file replaces a built-in scenario in the baseline or in another, but not in both."""
    lacking: dict[Path, dict[str, Scenario]] = {}
    for scenario in scenarios[1:]:
        for user, other in ((scenarios[0], scenario), (scenario, scenarios[0])):
            for file in _find_one_sided_files(user, other):
                lacking.setdefault(file, {})[other.name] = other

    for file, others in lacking.items():
        names = join_first_words(others, _MAX_NAMED_SCENARIOS)
        parent = Path(next(iter(others.values())).files[-1])
        if parent.stem == file.stem:
            advice = f"to use yours on both sides, give {display_path(file)} in place of {file.stem}"
        else:
            name = parent.stem if is_built_in_scenario_file(parent) else "SCENARIO"
            advice = f"to use yours on both sides, compare a file beside it that has 'extends: [{name}, {file.stem}]'"
        cause = f"{names} {'uses' if len(others) == 1 else 'use'} the built-in {file.stem}, not this file"
        raise InputError.at(display_path(file), f"{cause}; {advice}; to use it on one side only, rename it")


def _find_one_sided_files(scenario: Scenario, other: Scenario) -> Iterator[Path]:
    """Yield the user's files in one scenario in whose place the other has a different, built-in file."""
    for file in map(Path, scenario.files):
        if str(file) in other.files or not is_scenario_file_name(file.name):
            continue
        for namesake in (Path(path) for path in other.files if Path(path).stem == file.stem):
            are_compared = (str(file), str(namesake)) == (scenario.files[-1], other.files[-1])
            if not are_compared and is_built_in_scenario_file(namesake) and _adds_settings(file, namesake):
                yield file


def _adds_settings(file: Path, built_in: Path) -> bool:
    """Return whether a file does more than repeat or extend the built-in scenario of its name."""
    try:
        settings, original = (read_yaml(path).without_keys(*DESCRIPTIVE_KEYS).data for path in (file, built_in))
    except InputError:  # it has changed since the scenario was loaded
        return True
    return settings not in (original, {"extends": file.stem})
