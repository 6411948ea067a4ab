"""Find the study that a command's argument names, such as `latest`."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from pathlib import Path

from sim.common.schema.manifest import Manifest
from sim.common.storage.layout import LATEST_STUDY
from sim.common.storage.studies import (
    find_latest_study_folder,
    find_study_folder,
    list_latest_study_folders,
    read_manifest,
)
from sim.common.utils.quoting import format_shell_command
from sim.errors import InputError
lazy from sim.scenario.files.search import find_scenario_files, is_scenario_file_name, resolve_built_in_name

KINDS_WITH_OUTCOMES = ("compare", "run", "ranking", "sweep")


def has_outcomes(manifest: Manifest) -> bool:
    """Return whether `--outcome` and `--country` apply to a study."""
    return manifest.kind in KINDS_WITH_OUTCOMES


def find_named_study(name: str, results: Path, is_suitable: Callable[[Manifest], bool] | None = None) -> Path:
    """Return a study's folder like `find_study_folder`. If the name is a scenario's, say how to make a study of it.

    Args:
        name: The argument.
        results: The results folder.
        is_suitable: Returns whether a study has what the command needs of `latest`.
    """
    try:
        folder = find_study_folder(name, results)
    except InputError:
        if resolve_built_in_name(name) not in find_scenario_files():
            raise
    else:
        if is_suitable and name == LATEST_STUDY != folder.name:
            return find_latest_study_folder(folder.parent, _iter_suitable_studies(folder.parent, is_suitable))
        if folder.is_dir() or not is_scenario_file_name(folder.name):
            return folder
    command = format_shell_command(["pactsim", "run", name])
    message = f"is not a saved study ('pactsim results' lists them); to simulate and plot a scenario: {command}"
    raise InputError.at(name, message)


def _iter_suitable_studies(results: Path, is_suitable: Callable[[Manifest], bool]) -> Iterator[Path]:
    for position, folder in enumerate(list_latest_study_folders(results)):
        try:
            if is_suitable(read_manifest(folder)):
                yield folder
        except InputError:
            if position == 0:  # the command then reports that the latest study is unfinished or damaged
                yield folder
