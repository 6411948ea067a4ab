"""Run a sweep and save its study without figures."""

from __future__ import annotations

from pathlib import Path
from typing import Any

from small_study import write_study

from sim.evidence.loader import Evidence
from sim.studies.sweeps.job import SweepJob, execute_sweep


def run_and_save_sweep(job: SweepJob, evidence: Evidence, **options: Any) -> Path:
    """Run the missing units of a sweep and replace its checkpoint with the study."""
    with execute_sweep(job, evidence, **options) as (manifest, tables):
        root = job.store.folder.parent
        return write_study(root, manifest.study, manifest, tables, options.get("table_format", "parquet"))
