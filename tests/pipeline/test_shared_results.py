"""A study in a folder that belongs to a colleague."""

from __future__ import annotations

import os
from pathlib import Path

import pytest

import sim


@pytest.mark.slow
@pytest.mark.usefixtures("with_other_terms")
def test_skipped_table_is_added_to_a_folder_whose_date_cannot_be_set(tmp_path, monkeypatch):
    folder = sim.run("asian_nato", replicates=2, until=2028, workers=1, quick=True, results=tmp_path).path
    set_dates = os.utime

    def refuse_folder(path, *arguments, **options):
        if Path(path) == folder:  # only its owner may do this, even if others may write to it
            raise PermissionError(path)
        set_dates(path, *arguments, **options)

    monkeypatch.setattr(os, "utime", refuse_folder)
    study = sim.open_study(folder)
    assert "pact_chances" in study.manifest.skipped_tables
    assert set(study.table("pact_chances")["worlds"]) == {2}
