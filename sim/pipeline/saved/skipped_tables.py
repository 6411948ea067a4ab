"""Compute the tables on a pact that a saved study has skipped, when something asks for them."""

from __future__ import annotations

import json
import shutil
import tempfile
import weakref
from collections.abc import Collection, Iterable, Mapping, Sequence
from pathlib import Path
from typing import TYPE_CHECKING

import numpy as np

from sim.common.schema.manifest import MODEL_VERSION, Manifest, is_manifest_edited
from sim.common.schema.registry import default_figure_names, get_figure_spec
from sim.common.schema.repeating import describe_skipped_tables
from sim.common.schema.tables import DESIGN_EFFECTS, DESIGNS
from sim.common.storage.layout import MANIFEST_FILE
from sim.common.storage.studies import StoredStudy, read_manifest
from sim.common.storage.study_writer import extend_study, view_with_tables
from sim.common.utils.hashing import hash_file_content
from sim.common.utils.model_fingerprint import MODEL_FINGERPRINT
from sim.errors import RunFailed, log_warning
from sim.evidence.loader import load_evidence
from sim.output.compare.answer.study import StudyAnswer
from sim.pipeline.answer import StageCallback
from sim.pipeline.saved.rerun import restore_scenario_from_manifest
from sim.pipeline.stages.designs import PactDesigns, build_factory_of_points
from sim.pipeline.stages.pact_reruns import PactReruns
from sim.pipeline.stages.save import FIGURE_FOLDER, SUMMARY_FILE, write_summary_markdown
from sim.studies.analysis.loader import load_stored_study_results
from sim.studies.explanation.pact_terms import MAX_PACT_WORLDS, PACT_EFFECT_TABLES, simulate_offers
from sim.studies.explanation.reruns import make_rerun_factory
from sim.studies.simulation.factory import ModelFactory
lazy from sim.common.storage.tables import write_study_tables

if TYPE_CHECKING:
    from sim.common.storage.tables import TableData


def add_skipped_tables(study: StoredStudy, progress: StageCallback, names: Collection[str] | None = None) -> None:
    """Add skipped tables to a study and to its folder. If the study cannot be repeated, warn of what it lacks.

    Args:
        study: The study, which is changed in place.
        progress: Called before each rerun.
        names: The tables that are needed; by default all. Those that the study has not skipped are ignored.
    """
    wanted = [name for name in study.manifest.skipped_tables if names is None or name in names]
    if not wanted:
        return
    if obstacle := _find_obstacle(study):
        log_warning(f"{describe_skipped_tables(study.manifest)} It cannot be completed, because {obstacle}.")
        return
    effects = [name for name in study.manifest.skipped_tables if name in (*PACT_EFFECT_TABLES, DESIGN_EFFECTS)]
    if not set(wanted).isdisjoint(effects):  # one rerun gives all of them
        wanted += effects

    progress("reruns of the pact", 0, 1)
    overrides = _read_points(study)
    reruns = _restore_reruns(study, wanted, overrides)
    designs = PactDesigns(reruns, overrides) if study.has_table(DESIGNS) else None
    tables = reruns.tabulate_slow_tables(progress)
    if designs is not None and DESIGN_EFFECTS in wanted:
        tables[DESIGN_EFFECTS] = designs.tabulate_effects(study)
    try:
        _save_in_study(study.path, tables)
        study.manifest = read_manifest(study.path)
    except RunFailed as error:  # a study in a read-only folder still gives its answer
        log_warning(str(error))
        _save_while_open(study, tables)


def list_figure_tables(figures: Iterable[str]) -> list[str]:
    """List the tables from reruns of a pact that some figures read."""
    return [table for name in figures for table in get_figure_spec(name).pact_tables]


def _find_obstacle(study: StoredStudy) -> str:
    """Say why new runs might not be those of a study. Empty if they are."""
    manifest = study.manifest
    if (manifest.law, manifest.model_fingerprint) != (MODEL_VERSION, MODEL_FINGERPRINT):
        return "the model has changed since it was made"
    if manifest.seeds_fingerprint != load_evidence().fingerprint:
        return "it was made with other evidence"
    if manifest.levers or "agent" in manifest.options:
        return "it was made with your own code"
    if is_manifest_edited((study.path / MANIFEST_FILE).read_text(encoding="utf-8")):
        return "its manifest has been edited"
    return ""


def _read_points(study: StoredStudy) -> dict[str, list[str]]:
    """Return the overrides of each design of a sweep. Other studies have none."""
    if study.manifest.kind != "sweep":
        return {}
    points = study.table(DESIGNS)
    return dict(zip(points["design"], map(json.loads, points["overrides"]), strict=True))


def _restore_reruns(study: StoredStudy, tables: Sequence[str], points: Mapping[str, Sequence[str]]) -> PactReruns:
    """Rebuild the scenarios of a study, or the points of a sweep, with the reruns that give some tables."""
    manifest = study.manifest
    evidence = load_evidence()
    ids = np.arange(min(manifest.replicates, MAX_PACT_WORLDS))  # a job has designs only if no run has failed
    if points:
        base = manifest.scenarios[manifest.names[0]]
        return PactReruns(build_factory_of_points(base, points, evidence, manifest.seed), ids, {})
    scenarios = tuple(restore_scenario_from_manifest(manifest, name, evidence) for name in manifest.names)
    factory = make_rerun_factory(ModelFactory(evidence.for_scenarios(*scenarios), scenarios))
    if manifest.kind == "ranking":
        return PactReruns(factory, ids, {})
    finished = np.setdiff1d(np.arange(manifest.replicates), study.table("failures")["replicate"])
    ids = finished[:MAX_PACT_WORLDS]
    return PactReruns(factory, ids, simulate_offers(factory, ids), tuple(tables))


def _save_in_study(folder: Path, tables: Mapping[str, TableData]) -> None:
    """Add tables to a folder, and to its summary unless the user has edited that."""
    with extend_study(folder, tables) as extension:
        manifest = extension.study.manifest
        summary = folder / SUMMARY_FILE
        if summary.is_file() and hash_file_content(summary.read_bytes()) == manifest.generated_files.get(SUMMARY_FILE):
            answer = StudyAnswer(load_stored_study_results(extension.study))
            write_summary_markdown(extension.staging_dir, answer, _list_saved_figures(folder, manifest))


def _list_saved_figures(folder: Path, manifest: Manifest) -> list[Path]:
    """List the files of the figures that were saved with a study, in the order in which they were drawn."""
    files = []
    for name in default_figure_names(manifest.kind, manifest.tables):
        files += [folder / file for file in manifest.generated_files if file.startswith(f"{FIGURE_FOLDER}/{name}")]
    return files


def _save_while_open(study: StoredStudy, tables: Mapping[str, TableData]) -> None:
    """Keep tables in a temporary folder for as long as a study is open."""
    folder = Path(tempfile.mkdtemp(prefix="pactsim-"))
    weakref.finalize(study, shutil.rmtree, folder, ignore_errors=True)
    study.manifest = view_with_tables(study.manifest, write_study_tables(folder, tables), folder)
