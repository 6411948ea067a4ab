"""Tab completion for the names of scenarios, sweeps, countries and studies."""

from __future__ import annotations

import os
from collections.abc import Iterable, Iterator
from pathlib import Path

lazy from sim.evidence.paths import find_repository_root, get_package_data_dir

COMPLETION_VARIABLE = "_PACTSIM_COMPLETE"
"""Environment variable that the shell sets when it requests completions."""


def is_shell_completion_request() -> bool:
    """Return whether the shell started the program to request completions."""
    return bool(os.environ.get(COMPLETION_VARIABLE))


def complete_scenario_names(incomplete: str) -> list[str]:
    """Return the scenario names that start with `incomplete`."""
    return _filter_by_prefix(incomplete, _iter_yaml_stems(Path("scenarios")))


def complete_sweep_names(incomplete: str) -> list[str]:
    """Return the sweep names that start with `incomplete`."""
    return _filter_by_prefix(incomplete, _iter_yaml_stems(Path("scenarios", "sweeps")))


def complete_country_codes(incomplete: str) -> list[str]:
    """Return the country codes that start with `incomplete`."""
    return _filter_by_prefix(incomplete, _iter_yaml_stems(Path("seeds", "countries")))


def complete_study_names(incomplete: str) -> list[str]:
    """Return the names of the studies in `./results` that start with `incomplete`."""
    manifests = Path("results").glob("*/manifest.json")
    return _filter_by_prefix(incomplete, (path.parent.name for path in manifests))


def _filter_by_prefix(prefix: str, names: Iterable[str]) -> list[str]:
    """Return the distinct names that start with a prefix, sorted."""
    return sorted({name for name in names if name.startswith(prefix)})


def _iter_yaml_stems(subfolder: Path) -> Iterator[str]:
    """Yield the stems of the YAML files in a subfolder of the current folder, the checkout and the package."""
    folders = [Path.cwd() / subfolder, get_package_data_dir(str(subfolder))]
    checkout = find_repository_root()
    if checkout is not None:
        folders.append(checkout / subfolder)
    for folder in folders:
        yield from (path.stem for path in folder.glob("*.yaml"))
