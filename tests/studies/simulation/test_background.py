"""Work that a study of default size gives to an idle core."""

from __future__ import annotations

from multiprocessing import active_children
from pathlib import Path

import pytest

import sim
from sim.studies.simulation import background

pytestmark = pytest.mark.end_to_end


@pytest.fixture(autouse=True)
def small_studies_qualify(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(background, "MIN_BACKGROUND_RUNS", 1)
    monkeypatch.setattr(background, "has_spare_core", lambda: True)


def compare_pacts(workers: int | None) -> dict[str, bytes]:
    study = sim.compare("asian_nato", sets=["Japan.trust_in_us=0.3"], replicates=12, until=2029, workers=workers)
    return {file.name: file.read_bytes() for file in Path(study.store.path, "tables").iterdir()}


@pytest.mark.parametrize("is_killed", [False, True])
def test_tables_are_those_of_a_single_process(monkeypatch: pytest.MonkeyPatch, is_killed: bool) -> None:
    other_children = set(active_children())
    wait_for_result = background.BackgroundJob.wait_for_result
    results = []

    def record_result(job: background.BackgroundJob) -> object:
        if is_killed:
            for process in set(active_children()) - other_children:
                process.kill()
        results.append(wait_for_result(job))
        return results[-1]

    monkeypatch.setattr(background.BackgroundJob, "wait_for_result", record_result)
    assert compare_pacts(None) == compare_pacts(1)
    assert len(results) == 2
    assert is_killed or results[0] is not None
    assert set(active_children()) <= other_children
