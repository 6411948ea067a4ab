"""Format a command for a page that others will read, so that it names no folder or machine of the user's."""

from __future__ import annotations

import re
from collections.abc import Sequence
from pathlib import PureWindowsPath

from sim.common.schema.manifest import Manifest
from sim.common.utils.local_paths import split_option
from sim.common.utils.quoting import format_shell_command
from sim.scenario.files.search import find_scenario_files, resolve_built_in_name

FOLDER = "FOLDER"
"""What stands in place of a folder that the command reads."""

_OMITTED_OPTIONS = ("--results", "--scheduler")
_EXPRESSION_OPTIONS = ("--outcome", "--rank", "--until", "--where")
_FLAGS = ("--all", "--details", "--json", "--no-figures", "--quick", "--no-quick")
_COMMANDS_THAT_READ_FOLDERS = ("compare", "run", "sweep")

_FILE_OR_STUDY = re.compile(
    r".*(\.(ya?ml|py|json|[ct]sv|txt|gz|xls[xm]?|ods|dta|parquet|graphml|gexf|gml|net)|-[0-9a-f]{8})"
)
_FOLDER_IN_SETTING = re.compile(r"""^[^=]*[/\\](?=[^=]*:)|(?<=countries_file=)["']?.*[/\\]""")
"""The folder in `Acme/plan.yaml:tariff=25` or in `countries_file=Acme/table.csv`."""


def format_public_command(manifest: Manifest, command: Sequence[str] = ()) -> str:
    """Format a command, by default the one that made a study, with files reduced to their names.

    The study may have been moved, so only the words decide, and never the disk.
    """
    words: list[str] = []
    option = ""  # the one whose value comes next
    reads_folders = False
    for word in command or manifest.command:
        prefix, value = split_option(word)
        if prefix:
            option = prefix.removesuffix("=")
        if option in _OMITTED_OPTIONS:
            pass
        elif option == "--evidence" and value:
            words.append(prefix + FOLDER)
        elif option in ("--set", "--vary"):
            words.append(prefix + _FOLDER_IN_SETTING.sub("", value))
        elif option in _EXPRESSION_OPTIONS:
            words.append(word)
        elif not option and reads_folders and not _names_scenario(manifest, value):
            words.append(_name_file(value))
        else:
            words.append(prefix + (_name_file(value) if re.search(r"[/\\]", value) else value))
        reads_folders |= not option and word in _COMMANDS_THAT_READ_FOLDERS
        if word != option or option in _FLAGS:
            option = ""
    return format_shell_command(words)


def _names_scenario(manifest: Manifest, word: str) -> bool:
    """Return whether an argument is the name of a scenario or a sweep, or a pattern of such names."""
    names = {*manifest.names, *find_scenario_files(), *find_scenario_files("sweeps")}
    return resolve_built_in_name(word) in names or bool(re.fullmatch(r"\w*\*[\w*]*", word))


def _name_file(path: str) -> str:
    """Return the name of a file or a study, and `FOLDER` for any other path. The path may come from Windows."""
    name = PureWindowsPath(path).name
    return name if _FILE_OR_STUDY.fullmatch(name.lower()) else FOLDER
