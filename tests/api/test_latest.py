"""`latest` is the study that was saved last, whatever the dates of the files, and never hides a temporary one."""

from __future__ import annotations

import json
import os
import shutil
from pathlib import Path
from typing import Any

import pytest

import sim
from sim.common.storage.studies import find_study_folder

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("without_summaries")]

SMALL: dict[str, Any] = {"runs": 2, "until": 2027}


@pytest.fixture(autouse=True)
def _work_in_empty_folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)


def save(scenario: str) -> str:
    return sim.ask("compare", ["status_quo", scenario], results="results", no_figures=True, **SMALL).name


def find_latest_in_copy(newest_files: str) -> str:
    """Copy the results, give one study's files the newest dates, and return the name of `latest` there."""
    copy = shutil.copytree("results", Path("copy"), copy_function=shutil.copyfile, dirs_exist_ok=True)
    for path in copy.rglob("*"):
        date = 4e9 if newest_files in path.parts else 1e9
        os.utime(path, (date, date))
    return find_study_folder("latest", copy).name


def test_order_survives_a_copy() -> None:
    first, second = save("us_retreat"), save("tariffs_rise")
    assert find_latest_in_copy(newest_files=first) == second
    assert save("us_retreat") == first
    assert find_latest_in_copy(newest_files=second) == first


def test_studies_of_earlier_releases_are_ordered_by_their_creation() -> None:
    names = save("us_retreat"), save("tariffs_rise")
    for name, created in zip(names, ("2026-03-02T10:00:00Z", "2026-03-01T10:00:00Z"), strict=True):
        Path("results", name, ".saved").unlink()
        file = Path("results", name, "manifest.json")
        file.write_text(json.dumps(json.loads(file.read_bytes()) | {"created": created}), encoding="utf-8")
    assert find_latest_in_copy(newest_files=names[1]) == names[0]
    third = save("china_presses")
    assert find_latest_in_copy(newest_files=names[1]) == third


def test_latest_is_refused_after_a_temporary_study() -> None:
    saved = save("us_retreat")
    sim.compare("status_quo", "tariffs_rise", **SMALL)
    for call in (
        lambda: sim.explain("latest", "Japan"),
        lambda: sim.open_study("latest"),
        lambda: sim.brief("latest"),
        lambda: sim.explore("latest", "page.html"),
        lambda: sim.ask("run", source="latest"),
        lambda: sim.ask("sensitivity", "latest"),
    ):
        with pytest.raises(sim.InputError, match=f"temporary study .*to_folder.*{saved}"):
            call()
    assert sim.open_study(saved).name == saved


@pytest.mark.release
def test_brief_of_latest_takes_a_sweep_of_designs() -> None:
    save("us_retreat")
    sim.sweep("asian_nato", vary={"pact.duty": ["consult", "full"]}, results="results", **SMALL)
    assert sim.brief("latest").question == "Which pact?"


def test_latest_is_accepted_once_a_later_study_is_saved() -> None:
    save("us_retreat")
    study = sim.compare("status_quo", "tariffs_rise", **SMALL)
    study.to_folder(figures=False)
    sim.explain("latest", "Japan")  # an explanation is passed over, also if it is temporary
    assert sim.open_study("latest").name == study.name
