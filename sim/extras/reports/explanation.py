"""Save an explanation of every country's choices beside a study that is reported."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

from sim.common.schema.manifest import Manifest
from sim.common.storage.layout import MANIFEST_FILE
from sim.common.storage.output_files import check_output_folder
from sim.common.storage.studies import date_study_before, read_manifest
from sim.common.utils.formatting import format_count
from sim.errors import Interrupted, PactsimError, RunFailed
from sim.pipeline.question import QuestionSession
from sim.pipeline.saved.rerun import build_rerun_request
from sim.pipeline.stages.save import save_answer_as_study
from sim.pipeline.stages.simulate import build_simulation_manifest, simulate_and_build_answer
from sim.studies.explanation.utility_breakdown import ALL_COUNTRIES, validate_and_fill_explain_request

_EXPLAINABLE_KINDS = ("run", "compare")


def save_explanation(session: QuestionSession, folder: Path, worlds: int) -> Path | None:
    """Return the folder of the explanation of a run or comparison. If it cannot be saved, warn and return None."""
    manifest = read_manifest(folder)
    if manifest.kind not in _EXPLAINABLE_KINDS:
        return None
    try:
        return _find_or_create_explanation(session, folder, manifest, worlds)
    except Interrupted:
        raise
    except (PactsimError, OSError) as error:
        session.warn([f"no explanation of {manifest.study} was saved: {error}"])
        return None


def _find_or_create_explanation(session: QuestionSession, folder: Path, manifest: Manifest, worlds: int) -> Path:
    if "agent" in manifest.options:
        raise RunFailed(f"it uses the custom Country class {manifest.options['agent']['name']}")
    request, changes = build_rerun_request(folder, session.evidence)
    if changes:
        raise RunFailed("; ".join(changes))

    # A study's name follows from its inputs, so an existing explanation can be found without running it.
    request = replace(request, kind="explain", country=ALL_COUNTRIES, worlds=worlds)
    evidence = session.evidence.for_scenarios(*request.scenarios)
    name = build_simulation_manifest(validate_and_fill_explain_request(request, evidence), evidence, worlds).study
    root = folder.absolute().parent
    if (root / name / MANIFEST_FILE).is_file():
        if failures := read_manifest(root / name).failures:
            session.warn([f"{format_count(failures, 'run')} of {name} failed; see its table 'failures'"])
        return root / name

    check_output_folder(root, "a study")
    answer = simulate_and_build_answer(session, request)
    if answer.interrupted:
        raise KeyboardInterrupt
    session.warn(answer.notes)
    saved, _ = save_answer_as_study("explain", answer, root, 0.0, (), command=("pactsim", "report", manifest.study))
    date_study_before(saved, folder)
    return saved
