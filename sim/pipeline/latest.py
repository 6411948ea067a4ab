"""Choose the study that `latest` means: the latest one that has what a command needs."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from pathlib import Path
from typing import NamedTuple

from sim.common.schema.manifest import Manifest
from sim.common.storage.layout import LATEST_STUDY
from sim.common.storage.studies import find_study_folder, list_latest_study_folders, read_manifest
from sim.errors import InputError

_KINDS_WITH_OUTCOMES = ("compare", "run", "ranking", "sweep")


class StudyNeed(NamedTuple):
    """What a command needs of a study.

    Attributes:
        name: Completes the sentence "The study has no ...".
        is_met: Returns whether a study has it.
        kinds: The kinds of earlier study to consider. By default, all.
    """

    name: str
    is_met: Callable[[Manifest], bool]
    kinds: tuple[str, ...] = ()


OUTCOMES = StudyNeed("outcomes", lambda manifest: manifest.kind in _KINDS_WITH_OUTCOMES, _KINDS_WITH_OUTCOMES)


def choose_study(name: Path, results: Path, need: StudyNeed | None, warn: Callable[[Iterable[str]], None]) -> Path:
    """Return a study's folder, with a note if `latest` passes over a study or is an explanation.

    If no study meets the need, the latest is returned, so that the command can say what it lacks.
    """
    latest = find_study_folder(name, results)
    if name != Path(LATEST_STUDY) or latest.name == LATEST_STUDY:
        return latest

    if need is None:
        others = list_latest_study_folders(results, _KINDS_WITH_OUTCOMES)
        if others and latest in list_latest_study_folders(results, ["explain"]):
            warn(
                [f"the latest study is the explanation {latest.name}; for the results before it, give {others[0].name}"]
            )
        return latest

    if not _lacks(latest, need):
        return latest
    for folder in list_latest_study_folders(results, need.kinds):
        if not _lacks(folder, need):
            warn([f"{latest.name} has no {need.name}, so {folder.name} is used"])
            return folder
    return latest


def _lacks(folder: Path, need: StudyNeed) -> bool:
    try:
        return not need.is_met(read_manifest(folder))
    except InputError:  # it is unfinished or damaged, which the command reports
        return False
