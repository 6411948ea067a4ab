"""Fixtures that read small sweeps from text and run them."""

from __future__ import annotations

import hashlib
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path

import pytest
from swept import run_and_save_sweep

from sim.evidence.loader import Evidence
from sim.studies.sweeps.job import create_or_reuse_sweep_job
from sim.studies.sweeps.plan import PreparedSweep, SweepCommandLineOverrides
from sim.studies.sweeps.reading.loader import load_sweep_file

Read = Callable[..., PreparedSweep]
SHORT = ("horizon.end=2029",)
"""An override that shortens the horizon, to keep the tests fast."""


@pytest.fixture
def read(tmp_path: Path, evidence: Evidence) -> Read:
    """Return a function that reads a sweep from text, by default with `status_quo` and a short horizon."""

    def make(
        text: str, base: str = "base: status_quo", sets: tuple[str, ...] = SHORT, name: str = "small", **options: int
    ) -> PreparedSweep:
        path = tmp_path / f"{name}.yaml"
        path.write_text(f"{base}\n{text}", encoding="utf-8")
        return load_sweep_file(path, evidence, SweepCommandLineOverrides(sets=sets, **options))

    return make


@pytest.fixture
def study(evidence: Evidence, tmp_path: Path) -> Callable[..., Path]:
    """Return a function that runs a sweep in a separate results folder and returns the study's folder."""

    def make(sweep: PreparedSweep, home: str = "results", **options: object) -> Path:
        root = tmp_path / home
        root.mkdir(exist_ok=True)
        return run_and_save_sweep(create_or_reuse_sweep_job(root, sweep), evidence, **{"workers": 1, **options})

    return make


@pytest.fixture
def digests() -> Callable[[Path], dict[str, str]]:
    """Return a function that computes the SHA-256 of each table of a study."""
    return lambda folder: {
        path.name: hashlib.sha256(path.read_bytes()).hexdigest() for path in (folder / "tables").iterdir()
    }


@pytest.fixture
def sweep(read: Read) -> PreparedSweep:
    """A sweep of thirty worlds in eight units."""
    text = """
levers: {policies.pact.quorum: [2, 3]}
uncertainties: {parameters.deterrence: {low: 0, high: 5, levels: 3}}
design: {type: grid}
replicates: 5
"""
    prepared = read(text, base="base: asian_nato")
    return replace(prepared, plan=prepared.plan.model_copy(update={"unit": 4}))
