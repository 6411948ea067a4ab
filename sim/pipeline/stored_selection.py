"""Record in a study what `--outcome` and `--country` printed, so that its workbook has the same numbers."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace
from pathlib import Path

from sim.common.schema.manifest import Manifest
from sim.common.storage.staging import study_write_lock
from sim.common.storage.studies import read_manifest
from sim.common.storage.study_writer import write_manifest
from sim.errors import InputError
from sim.pipeline.outcome_rows import resolve_selection
from sim.pipeline.outcome_selection import OutcomeSelection
from sim.studies.analysis.outcome_resolvers import build_study_outcome_resolver
from sim.studies.analysis.results import SELECTION_OPTION


def record_selection(manifest: Manifest, selection: OutcomeSelection) -> Manifest:
    """Return a manifest with the full names of the selected outcomes."""
    resolver = build_study_outcome_resolver(manifest)
    if not selection.outcomes:  # a sweep has each country's alignment even if it does not list it
        resolver = replace(resolver, measured=None)
    with suppress(InputError):  # the study must be saved, and printing the selection reports the error
        rows = resolve_selection(selection, resolver, each_unit=manifest.kind != "sweep")
        return manifest.model_copy(update={"options": manifest.options | {SELECTION_OPTION: [row.key for row in rows]}})
    return manifest


def replace_stored_selection(folder: Path, selection: OutcomeSelection) -> None:
    """Record the selection of a repeated command in its saved study."""
    with study_write_lock(folder):
        write_manifest(folder, record_selection(read_manifest(folder), selection))
