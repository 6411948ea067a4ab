"""Choose the study that `latest` means: the latest one that has what a command needs."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from pathlib import Path
from typing import NamedTuple

from sim.common.schema.manifest import Manifest
from sim.common.storage.layout import LATEST_STUDY
from sim.common.storage.studies import find_study_folder, list_latest_study_folders, read_manifest
from sim.common.utils.quoting import format_shell_command
from sim.errors import InputError

_KINDS_WITH_OUTCOMES = ("compare", "run", "ranking", "sweep")
_EXPLAINED_KINDS = (*_KINDS_WITH_OUTCOMES, "tipping")


class StudyNeed(NamedTuple):
    """What a command needs of a study.

    Attributes:
        name: Completes the sentence "The study has no ...".
        is_met: Returns whether a study has it.
        kinds: The kinds of earlier study to consider, even if unfinished. By default, all finished ones.
    """

    name: str
    is_met: Callable[[Manifest], bool]
    kinds: tuple[str, ...] = ()


OUTCOMES = StudyNeed("outcomes", lambda manifest: manifest.kind in _KINDS_WITH_OUTCOMES, _KINDS_WITH_OUTCOMES)
EFFECTS = StudyNeed("outcomes", lambda manifest: manifest.kind in _EXPLAINED_KINDS, _EXPLAINED_KINDS)


def find_named_study(name: Path, results: Path) -> Path:
    """Return a study's folder like `find_study_folder`. If the name is a scenario's, say how to make a study of it."""
    from sim.scenario.files.search import find_scenario_files, is_scenario_file_name, resolve_built_in_name

    try:
        folder = find_study_folder(name, results)
    except InputError:
        if resolve_built_in_name(str(name)) not in find_scenario_files():
            raise
    else:
        if folder.is_dir() or not is_scenario_file_name(folder.name):
            return folder
    command = format_shell_command(["pactsim", "run", str(name)])
    message = f"is not a saved study ('pactsim results' lists them); to simulate and plot a scenario: {command}"
    raise InputError.at(name, message)


def choose_study(name: Path, results: Path, need: StudyNeed | None, warn: Callable[[Iterable[str]], None]) -> Path:
    """Return a study's folder, with a note if `latest` passes over a study or is an explanation.

    If no study meets the need, the latest is returned, so that the command can say what it lacks.
    """
    latest = find_named_study(name, results)
    if name != Path(LATEST_STUDY) or latest.name == LATEST_STUDY:
        return latest

    if need is None:
        others = list_latest_study_folders(results, _KINDS_WITH_OUTCOMES)
        if others and latest in list_latest_study_folders(results, ["explain"]):
            warn(
                [f"the latest study is the explanation {latest.name}; for the results before it, give {others[0].name}"]
            )
        return latest

    if _meets(latest, need, if_unreadable=True):  # the command then reports that it is unfinished or damaged
        return latest
    for folder in list_latest_study_folders(results, need.kinds):
        if _meets(folder, need, if_unreadable=bool(need.kinds)):
            warn([f"{latest.name} has no {need.name}, so {folder.name} is used"])
            return folder
    return latest


def _meets(folder: Path, need: StudyNeed, *, if_unreadable: bool) -> bool:
    try:
        return need.is_met(read_manifest(folder))
    except InputError:
        return if_unreadable
