"""Expand the arguments that stand for several scenarios: folders, patterns, and lists that a shell has expanded."""

from __future__ import annotations

import glob
import os
import re
from collections.abc import Iterable, Mapping, Sequence
from fnmatch import fnmatchcase
from itertools import groupby
from pathlib import Path

from sim.common.parsing.files import display_path
from sim.common.utils.formatting import join_words
from sim.common.utils.quoting import format_shell_command
from sim.errors import InputError
from sim.scenario.files import find_scenario_files, is_scenario_file_name, looks_like_file_path
from sim.scenario.loader import ScenarioSource

# `os.path` is used for its tests, which return False where those of `Path` raise for an impossible name.
# ruff: noqa: PTH110, PTH112, PTH113


def is_folder(source: ScenarioSource) -> bool:
    """Return whether an argument is a folder. A scenario's name takes precedence, unless it ends with a slash."""
    if not isinstance(source, str | Path) or not os.path.isdir(os.path.expanduser(source)):  # noqa: PTH111
        return False
    return isinstance(source, Path) or source not in find_scenario_files()


def is_pattern(source: ScenarioSource) -> bool:
    """Return whether an argument has wildcards, and is not the name of an existing file or folder."""
    return isinstance(source, str | Path) and bool(re.search(r"[*?[]", str(source))) and not os.path.exists(source)


def is_collection(source: ScenarioSource) -> bool:
    """Return whether an argument stands for any number of scenarios."""
    return is_folder(source) or is_pattern(source)


def expand_collection(source: str | Path) -> list[str | Path]:
    """Return the YAML files in a folder, or the scenario names and the files that match a pattern.

    Raises:
        InputError: If there are none.
    """
    if is_folder(source):
        folder = Path(source).expanduser()
        if files := _list_yaml_files(folder):
            return list(files)
        raise InputError.at(source, "; ".join(["has no .yaml or .yml files", *describe_unread_subfolders(folder)]))

    pattern = str(source)
    names = {} if looks_like_file_path(pattern) else find_scenario_files()
    matches: list[str | Path] = [name for name in names if fnmatchcase(name, pattern)]
    found = glob.glob(os.path.expanduser(pattern), recursive=True)  # noqa: PTH111, PTH207 - it may be absolute
    matches += _select_yaml_files(map(Path, found))
    if not matches:
        raise InputError.at(pattern, "matches no scenario and no YAML file; `pactsim scenarios` lists the names")
    return matches


def describe_unread_subfolders(folder: Path) -> list[str]:
    """Return a note on the subfolders with YAML files, which a folder does not include. Empty if it has none."""
    subfolders = [path for path in _list_entries(folder) if os.path.isdir(path) and not path.name.startswith(".")]
    names = [path.name for path in subfolders if os.access(path, os.R_OK) and _list_yaml_files(path)]
    if not names:
        return []
    pattern = f"{glob.escape(display_path(folder))}/**/*"
    return [f'subfolders are not read ({join_words(names)}); to include them, give "{pattern}"']


def find_shell_expansions(sources: Sequence[ScenarioSource]) -> list[range]:
    """Return the positions of the arguments that a shell has probably made from a pattern such as `set/*.yaml`.

    These are two or more consecutive files of one folder in alphabetical order, among at least three arguments.
    """

    def find_parent(index: int) -> Path | None:
        source = sources[index]
        is_path = isinstance(source, Path) or (isinstance(source, str) and os.path.isfile(source))
        return Path(str(source)).parent if is_path else None

    expansions = []
    for parent, group in groupby(range(len(sources)), find_parent):
        indices = list(group)
        # The first file may have been typed, as the baseline.
        for candidate in (indices, indices[1:]):
            names = [Path(str(sources[index])).name for index in candidate]
            if parent is not None and len(sources) > 2 and len(names) > 1 and _is_alphabetical(names):
                expansions.append(range(candidate[0], candidate[-1] + 1))
                break
    return expansions


def describe_skipped_scenarios(skipped: Mapping[str, str]) -> list[str]:
    """Return a line for each reason to skip scenarios, with their names."""
    names_by_reason: dict[str, list[str]] = {}
    for name, reason in skipped.items():
        names_by_reason.setdefault(reason, []).append(name)
    return [f"skipped {', '.join(names)} ({reason})" for reason, names in names_by_reason.items()]


def point_to_compare(source: ScenarioSource, objection: str) -> InputError:
    """Return the error for a folder or pattern that a command cannot take, with the command that can."""
    kind = "a folder" if is_folder(source) else "a pattern"
    command = format_shell_command(["pactsim", "compare", str(source)])
    return InputError.at(str(source), f"is {kind}, but {objection}; to simulate and rank its scenarios: {command}")


def _is_alphabetical(names: Sequence[str]) -> bool:
    """Return whether distinct names are sorted, by code point or as in a locale that ignores case and punctuation."""
    orders = (names, [name.casefold() for name in names], [re.sub(r"[\W_]", "", name).casefold() for name in names])
    return len(set(names)) == len(names) and any(list(keys) == sorted(keys) for keys in orders)


def _list_entries(folder: Path) -> list[Path]:
    try:
        return sorted(folder.iterdir(), key=str)
    except OSError as error:
        raise InputError.at(folder, f"cannot be read: {error.strerror or error}") from None


def _list_yaml_files(folder: Path) -> list[Path]:
    return _select_yaml_files(_list_entries(folder))


def _select_yaml_files(paths: Iterable[Path]) -> list[Path]:
    """Return the paths that can be scenario files, in the same order on every platform."""
    files = [path for path in paths if is_scenario_file_name(path.name) and not os.path.isdir(path)]
    return sorted(files, key=Path.as_posix)
