"""Answer a repeated run or comparison from its saved study, instead of simulating it again."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace

from sim.common.schema.environment import hash_source_code
from sim.common.schema.manifest import Manifest, hash_json, is_manifest_edited
from sim.common.storage.layout import MANIFEST_FILE
from sim.common.storage.studies import StoredStudy, mark_study_as_latest, open_study
from sim.common.utils.hashing import hash_file_content
from sim.errors import InputError
from sim.output.compare.answer.study import StudyAnswer
from sim.pipeline.question import Answer, AnswerBasis, QuestionSession
from sim.pipeline.saved.skipped_tables import add_skipped_tables
from sim.pipeline.stages.simulate import build_simulation_manifest, count_requested_worlds
from sim.studies.analysis.loader import load_stored_study_results
from sim.studies.analysis.results import FOCUS_OPTION, SELECTION_OPTION
from sim.studies.simulation.request import RunRequest
lazy from sim.common.storage.tables import matches_checksum

_FIELDS_THAT_MAY_DIFFER = {
    "created",
    "wall_seconds",
    "command",
    "tables",
    "skipped_tables",
    "generated_files",
    "warnings",
}


def fingerprint_program(*, with_figures: bool) -> str:
    """Identify the source code, and whether it draws the figures. A study can keep those of an earlier program."""
    return hash_json({"source": hash_source_code(), "figures": with_figures})


def mark_as_reusable(answer: Answer, fingerprint: str) -> Answer:
    """Record in a simulation's manifest what a repeated command needs in order to show it."""
    assert answer.manifest is not None
    if answer.interrupted:
        return answer
    update = {"source_fingerprint": fingerprint, "warnings": tuple(answer.notes)}
    return replace(answer, manifest=answer.manifest.model_copy(update=update))


def find_saved_study(session: QuestionSession, request: RunRequest) -> StoredStudy | None:
    """Return the study that a request would make, if the same code has saved it and none of its files has changed."""
    evidence = session.evidence.for_scenarios(*request.scenarios)
    expected = build_simulation_manifest(request, evidence, count_requested_worlds(request))
    with suppress(InputError, OSError):
        study = open_study(session.output_dir / expected.study)
        has_figures = any(file.endswith(".png") for file in study.manifest.generated_files)
        update = {
            "format": session.table_format or "parquet",
            "source_fingerprint": fingerprint_program(with_figures=has_figures),
        }
        is_same = _describe(study.manifest) == _describe(expected.model_copy(update=update))
        if is_same and (has_figures or not session.draws_figures) and _is_intact(study):
            mark_study_as_latest(study.path)
            return study
    return None


def show_saved_study(session: QuestionSession, study: StoredStudy, *, is_brief: bool) -> Answer:
    """Show a saved study, completed unless `is_brief`, and return an answer that has nothing to save."""
    with session.progress_bar(1, "reading the saved study") as bar:
        if not is_brief:
            add_skipped_tables(study, bar.set_stage)
        session.reporter.show_results(StudyAnswer(load_stored_study_results(study)), is_complete=True)
        session.reporter.show_study(study)
    manifest = study.manifest
    data = {
        "asked": manifest.replicates,
        "interrupted": False,
        "seconds": manifest.wall_seconds,
        "modes": manifest.modes,
        "reused": True,
    }
    return Answer("", AnswerBasis(), {}, data=data, notes=manifest.warnings, saved_in=study.path)


def _describe(manifest: Manifest) -> dict[str, object]:
    fields = manifest.model_dump(mode="json", exclude=_FIELDS_THAT_MAY_DIFFER)
    for option in (SELECTION_OPTION, FOCUS_OPTION):
        fields["options"].pop(option, None)
    return fields


def _is_intact(study: StoredStudy) -> bool:
    folder, manifest = study.path, study.manifest
    if is_manifest_edited((folder / MANIFEST_FILE).read_text(encoding="utf-8")):
        return False
    if not all(matches_checksum(folder / record.file, record) for record in manifest.tables.values()):
        return False
    checksums = {file: hash_file_content((folder / file).read_bytes()) for file in manifest.generated_files}
    return checksums == manifest.generated_files
