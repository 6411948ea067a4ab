"""Fingerprints and checksums are the same after a checkout with CRLF line endings."""

from __future__ import annotations

import hashlib
import shutil
from pathlib import Path

import pandas as pd
import pytest
from small_study import write_study

import sim
from sim.cli import main
from sim.common.schema.environment import hash_source_code
from sim.common.storage.listing import list_studies
from sim.common.storage.studies import open_study
from sim.common.utils.hashing import hash_file_content
from sim.errors import InputError
from sim.evidence.loader import load_evidence
from sim.evidence.paths import find_evidence_folder
from sim.scenario.files.search import find_scenario_files


def convert_to_crlf(folder: Path, pattern: str) -> None:
    for path in folder.rglob(pattern):
        path.write_bytes(path.read_bytes().replace(b"\r\n", b"\n").replace(b"\n", b"\r\n"))


def test_text_hashes_as_lf_and_binary_as_it_is() -> None:
    assert hash_file_content(b"a\r\nb\n") == hashlib.sha256(b"a\nb\n").hexdigest()
    assert hash_file_content(b"\0\r\n") == hashlib.sha256(b"\0\r\n").hexdigest()


@pytest.mark.slow
def test_evidence_and_scenario_give_the_same_study(tmp_path: Path) -> None:
    seeds = shutil.copytree(find_evidence_folder(), tmp_path / "seeds")
    scenario = shutil.copy(find_scenario_files()["asian_nato"], tmp_path)
    convert_to_crlf(tmp_path, "*.yaml")
    assert load_evidence(seeds).fingerprint == load_evidence().fingerprint
    expected = sim.run("asian_nato", replicates=1, until=2028).manifest.inputs_fingerprint
    assert sim.run(scenario, evidence=seeds, replicates=1, until=2028).manifest.inputs_fingerprint == expected


def test_source_fingerprint(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("sim.common.schema.environment.__file__", str(tmp_path / "common/schema/environment.py"))
    (tmp_path / "rule.py").write_bytes(b"a = 1\nb = 2\n")
    expected = hash_source_code()
    convert_to_crlf(tmp_path, "*.py")
    assert hash_source_code() == expected


def test_network_table_gives_the_same_study(tmp_path: Path) -> None:
    (tmp_path / "ties.csv").write_bytes(b"a,b,sign\nA,B,+\nB,C,-\n")
    command = ["balance", str(tmp_path / "ties.csv"), "--no-figures", "--results", str(tmp_path / "results")]
    assert main(command) == 0
    convert_to_crlf(tmp_path, "ties.csv")
    assert main(command) == 0
    assert len(list(tmp_path.glob("results/balance-*"))) == 1


def test_study_with_csv_tables_still_opens(small, tmp_path: Path) -> None:
    folder = write_study(tmp_path, "study", small.make_manifest(), small.to_arrow_tables(small.make_frames()), "csv")
    expected = open_study(folder).table("theatre")
    convert_to_crlf(folder, "*.*")
    pd.testing.assert_frame_equal(open_study(folder).table("theatre"), expected)
    assert [entry.state for entry in list_studies(tmp_path)] == ["finished"]

    with (folder / "tables" / "theatre.csv").open("ab") as file:
        file.write(b"\r\n")
    with pytest.raises(InputError, match="checksum differs"):
        open_study(folder).table("theatre")
