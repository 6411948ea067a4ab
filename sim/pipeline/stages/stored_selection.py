"""Record in a study what `--outcome` and `--country` printed, so that its workbook has the same numbers."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace
from pathlib import Path

from sim.common.schema.manifest import Manifest
from sim.common.storage.output_files import convert_write_errors
from sim.common.storage.staging import study_write_lock, temporary_folder
from sim.common.storage.studies import open_study, read_manifest
from sim.common.storage.study_writer import write_manifest
from sim.common.utils.hashing import hash_file_content
from sim.common.utils.retry import replace_file
from sim.errors import InputError
from sim.output.compare.answer.focus import find_selected_country, pick_selected
from sim.output.plotting.renderer import render_figures
from sim.pipeline.outcome_selection import OutcomeSelection
from sim.pipeline.stages.outcome_rows import resolve_selection
from sim.pipeline.stages.save import FIGURE_FOLDER
from sim.studies.analysis.loader import load_stored_study_results
from sim.studies.analysis.outcome_resolvers import build_study_outcome_resolver
from sim.studies.analysis.results import FOCUS_OPTION, SELECTION_OPTION


def record_selection(manifest: Manifest, selection: OutcomeSelection) -> Manifest:
    """Return a manifest with the full names of the selected outcomes."""
    resolver = build_study_outcome_resolver(manifest)
    if not selection.outcomes:  # a sweep has each country's alignment even if it does not list it
        resolver = replace(resolver, measured=None)
    with suppress(InputError):  # the study must be saved, and printing the selection reports the error
        rows = resolve_selection(selection, resolver, each_unit=manifest.kind != "sweep")
        recorded = {SELECTION_OPTION: [row.key for row in rows], FOCUS_OPTION: pick_selected(rows).key}
        return manifest.model_copy(update={"options": manifest.options | recorded})
    return manifest


def replace_stored_selection(folder: Path, selection: OutcomeSelection) -> None:
    """Record the selection of a repeated command in its saved study. Without one, the workbook keeps the last."""
    with study_write_lock(folder):
        old = read_manifest(folder)
        options = {name: value for name, value in old.options.items() if name != FOCUS_OPTION}
        new = old.model_copy(update={"options": options})
        if selection:
            new = record_selection(new, selection)
        if find_selected_country(new) != find_selected_country(old):
            new = _redraw_overview(folder, new)
        write_manifest(folder, new)


def _redraw_overview(folder: Path, manifest: Manifest) -> Manifest:
    """Give an unedited overview the title of another country, and return the manifest with its new checksums."""
    if f"{FIGURE_FOLDER}/overview.png" not in manifest.generated_files:
        return manifest
    results = replace(load_stored_study_results(open_study(folder)), manifest=manifest)
    checksums = dict(manifest.generated_files)
    with convert_write_errors(folder, "the overview"), temporary_folder(folder.parent, "figures") as scratch_dir:
        for path in render_figures(["overview"], results, scratch_dir)["overview"]:
            checksums[f"{FIGURE_FOLDER}/{path.name}"] = hash_file_content(path.read_bytes())
            replace_file(path, folder / FIGURE_FOLDER / path.name)
    return manifest.model_copy(update={"generated_files": checksums})
