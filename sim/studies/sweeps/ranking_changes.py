"""Say what has changed since an unfinished ranking was started."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from pathlib import Path

from sim.common.parsing.files import display_path
from sim.common.utils.file_reads import hash_text_file_or_empty
from sim.common.utils.formatting import join_first_words
from sim.common.utils.quoting import format_shell_command
from sim.errors import InputError
from sim.policy.plugins import get_loaded_plugins
from sim.scenario.models import Scenario
from sim.studies.sweeps.execution.checkpoint import SweepCheckpoint
from sim.studies.sweeps.plan import SweepPlan

_MAX_LISTED_CHANGES = 6


def hash_source_files(scenarios: Iterable[Scenario]) -> dict[str, dict[str, str]]:
    """Return the SHA-256 of each file that the scenarios were read from, by scenario and path."""
    return {item.name: {file: hash_text_file_or_empty(Path(file)) for file in item.files} for item in scenarios}


def check_ranking_unchanged(checkpoint: SweepCheckpoint, model_differences: Sequence[str]) -> None:
    """Raise `InputError` if the model, the evidence or any file of an unfinished ranking has changed."""
    plan = checkpoint.plan
    assert plan.ranking is not None
    differences = list(model_differences)
    for name, hashes in plan.source_files.items():
        edited = [display_path(Path(file)) for file, digest in hashes.items() if _is_edited(file, digest)]
        if edited:
            differences.append(f"the scenario {name} ({', '.join(edited)})")
    loaded = {plugin.fingerprint for plugin in get_loaded_plugins()}
    for record in plan.levers if not model_differences else ():  # another release may hash them in another way
        is_changed = record.sha256 not in loaded if record.types else _is_edited(record.file, record.sha256)
        if is_changed:
            differences.append(record.file)
    if differences:
        command = format_shell_command(plan.ranking.command)
        advice = f"repeat its command: {command}" if command else "repeat its `pactsim compare`"
        message = f"cannot be resumed, because of changes since it was started: {_join_changes(differences)}"
        raise InputError.at(display_path(checkpoint.folder), f"{message}. Undo them, or {advice}")


def explain_why_ranking_restarts(checkpoint: SweepCheckpoint, plan: SweepPlan) -> Iterator[str]:
    """Yield a message if an unfinished ranking is an earlier version of a new one: it has mostly the same scenarios."""
    old = checkpoint.plan
    if old.ranking is None or plan.ranking is None:
        return
    old_names, new_names = set(old.ranking.names[1:]), set(plan.ranking.names[1:])
    if 2 * len(old_names & new_names) < max(len(old_names), len(new_names)):
        return
    differences = _join_changes(old.list_differences(plan)) or "its titles, texts or options"
    yield (
        f"{display_path(checkpoint.folder)} is unfinished, but the ranking has changed ({differences}); "
        "it restarts from the beginning, and that folder can be deleted"
    )


def _is_edited(file: str, digest: str) -> bool:
    """Return whether a file has other content now. One that is gone does not: the ranking may have been moved."""
    return hash_text_file_or_empty(Path(file)) not in ("", digest)


def _join_changes(changes: Sequence[str]) -> str:
    return join_first_words(changes, _MAX_LISTED_CHANGES, "more")
