"""Try one case in a folder of its own, and shrink a case that fails."""

from __future__ import annotations

import tempfile
from contextlib import chdir
from pathlib import Path

from .cases import Case, iter_smaller_cases
from .change_oracles import check_changes
from .model_oracles import check_model
from .study_oracles import check_study
from .table_oracles import check_table
from .trial import Trial

LEVELS = {"changes": check_changes, "model": check_model, "study": check_study, "table": check_table}


def try_case(case: Case, level: str, keep: Path | None = None) -> Trial:
    """Apply the oracles of a level. With `keep`, leave the files and the log in that new folder."""
    trial = Trial(case)
    if keep:
        keep.mkdir(parents=True)
    with tempfile.TemporaryDirectory() as temporary, chdir(keep or temporary):
        with trial.catch_errors():
            LEVELS[level](trial)
        Path("log.txt").write_text("\n".join(trial.log), encoding="utf-8")
    return trial


def shrink(trial: Trial, level: str) -> Trial:
    """Remove one thing after another from a case, for as long as its first failed oracle still fails."""
    oracle = trial.faults[0].oracle
    for case in iter_smaller_cases(trial.case):
        smaller = try_case(case, level)
        smaller.faults = [fault for fault in smaller.faults if fault.oracle == oracle]
        if smaller.faults:
            return shrink(smaller, level)
    return trial
