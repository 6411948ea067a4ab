"""Read the options `--outcome` and `--country`, and refuse those that are mistaken for them or conflict with them."""

from __future__ import annotations

import os
from collections.abc import Sequence
from pathlib import Path

from sim.common.parsing.files import display_path
from sim.common.utils.quoting import format_shell_command
from sim.errors import InputError
from sim.pipeline.outcome_selection import COUNTRY_OPTION, OutcomeSelection
lazy from sim.evidence.loader import load_evidence
lazy from sim.scenario.names.country_resolvers import build_evidence_resolver


def read_selection(
    outcomes: Sequence[str] | None, countries: Sequence[str] | None, *, details: bool
) -> OutcomeSelection:
    """Return the values of the two options. Raise `InputError` if `--details` is given too."""
    selection = OutcomeSelection(outcomes or (), countries or ())
    if selection and details:
        raise InputError.at(selection.option, "replaces the overview that --details extends; give only one of them")
    return selection


def reject_table_as_country(selection: OutcomeSelection) -> None:
    """Raise `InputError` if a value of `--country` is the name of a file with a suffix."""
    for name in selection.countries:
        if Path(name).suffix and os.path.isfile(name):  # noqa: PTH113 - `Path.is_file` raises for a long name
            raise InputError.at(COUNTRY_OPTION, f"takes a country; to read parameters from {name}, use --countries")


def reject_country_as_table(table: Path | None, evidence_folder: Path | None) -> None:
    """Raise `InputError` if the value of `--countries` is no file, but names countries."""
    if table is None or os.path.isfile(table):  # noqa: PTH113
        return

    resolver = build_evidence_resolver(load_evidence(evidence_folder))
    if any(map(resolver.find_members, resolver.split_list(display_path(table)))):
        option = format_shell_command([COUNTRY_OPTION, display_path(table)])
        raise InputError.at("--countries", f"takes a file of parameters; to print a country's outcomes, use {option}")
