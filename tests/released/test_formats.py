"""Every format has sample studies and a migration, and a later format is refused with a way out."""

from __future__ import annotations

import json
import re
from pathlib import Path

import pytest

import sim
from sim.cli import main
from sim.common.schema.migrations import FORMAT_VERSION, MIGRATIONS
from sim.common.storage.studies import open_study
from sim.common.storage.study_writer import add_tables_to_study

FORMATS = range(1, FORMAT_VERSION + 1)


def test_every_earlier_format_has_sample_studies_and_a_migration() -> None:
    samples = {1: "format_1.tar.xz", 2: "format_2.tar.xz", 3: "72df4b8/studies.tar.xz"}
    assert all((Path(__file__).parent / samples[number]).is_file() for number in FORMATS[:-1])
    assert [*MIGRATIONS] == [*FORMATS][:-1]


@pytest.fixture
def later(small, tmp_path: Path) -> Path:
    """A study whose manifest a later version has written."""
    path = small.write_small_study(tmp_path, small.make_frames()).path / "manifest.json"
    content = json.loads(path.read_text(encoding="utf-8"))
    path.write_text(json.dumps({**content, "version": "9.1", "format_version": 77}), encoding="utf-8")
    return path


def test_error_for_a_newer_format_names_both_versions(later: Path, capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["export", str(later.parent)]) == 2
    stderr = capsys.readouterr().err
    assert re.search(
        rf"pactsim 9\.1 in format 77.*{re.escape(sim.__version__)}.*up to {FORMAT_VERSION}; install", stderr
    )
    assert main(["results", "--results", str(later.parents[1])]) == 0
    assert "newer (was stored by pactsim 9.1" in capsys.readouterr().out


def test_fields_added_by_a_newer_version_are_kept(small, later: Path) -> None:
    content = json.loads(later.read_text(encoding="utf-8"))
    content |= {"format_version": FORMAT_VERSION, "weather": {"sun": 1}}
    content["facts"]["rivers"] = ["Mekong"]
    later.write_text(json.dumps(content), encoding="utf-8")
    assert len(open_study(later.parent).table("theatre")) == 16
    add_tables_to_study(later.parent, small.to_arrow_tables({"draws": small.make_draws_table({"law.a": [1.0]})}))
    after = json.loads(later.read_text(encoding="utf-8"))
    assert (after["weather"], after["facts"]["rivers"]) == ({"sun": 1}, ["Mekong"])
