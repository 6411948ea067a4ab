"""Tests of `StudyResults` with stored tables, plain rows and an outcome source."""

from __future__ import annotations

from dataclasses import replace

import numpy as np
import pandas as pd
import pytest

from sim.studies.analysis.loader import analyse_stored_worlds
from sim.studies.analysis.results import StudyResults
from sim.studies.analysis.runs.stored_worlds import StoredWorldTrajectories, open_outcome_source

WORLDS = 40


@pytest.fixture
def study(small, tmp_path):
    frames = small.make_frames(replicates=WORLDS)
    frames["countries"]["trust"] = np.random.default_rng(2).uniform(size=len(frames["countries"]))
    return small.write_small_study(tmp_path, frames, replicates=WORLDS)


@pytest.fixture
def on_demand(study) -> StudyResults:
    """Return results that are computed from the worlds instead of read from tables."""
    source = open_outcome_source(StoredWorldTrajectories(study))
    return StudyResults(study.manifest, {}, source, np.ones(WORLDS, np.bool_), (2026, 2027))


@pytest.mark.parametrize("as_frame", [False, True])
def test_table_is_available_as_rows_and_as_a_frame(small, as_frame) -> None:
    rows = [{"scenario": "calm", "value": 1.0}, {"scenario": "storm", "value": 2.0}]
    results = StudyResults(small.make_manifest(), {"votes": pd.DataFrame(rows) if as_frame else rows})
    assert results.rows("votes") == rows
    assert results.scenario_rows("votes", "storm") == rows[1:]
    assert not results.rows("unknown")
    pd.testing.assert_frame_equal(results.frame("votes"), pd.DataFrame(rows))


@pytest.mark.slow
@pytest.mark.parametrize("kind", ["all", "country"])
def test_differences_computed_on_demand_equal_the_table_exactly(study, on_demand, kind) -> None:
    expected = analyse_stored_worlds(study).comparison_rows("trust.mean", "storm", kind)
    actual = on_demand.comparison_rows("trust.mean", "storm", kind)
    assert actual.keys() == expected.keys() != set()
    for scope, row in actual.items():
        assert row == {column: expected[scope][column] for column in row}


def test_unknown_outcome_or_wrong_kind_gives_no_rows(on_demand) -> None:
    assert on_demand.comparison_rows("unknown.mean", "storm") == {}
    assert on_demand.comparison_rows("trust.mean", "storm", "flashpoint") == {}


def test_selecting_worlds_does_not_reuse_earlier_differences(on_demand) -> None:
    overall = on_demand.comparison_rows("trust.mean", "storm")["all"]
    is_even = np.arange(WORLDS) % 2 == 0
    even = on_demand.select_worlds(is_even).comparison_rows("trust.mean", "storm")["all"]
    odd = on_demand.select_worlds(~is_even).comparison_rows("trust.mean", "storm")["all"]
    assert (even["worlds"], odd["worlds"]) == (WORLDS // 2, WORLDS // 2)
    assert even["difference"] != odd["difference"]
    assert (even["difference"] + odd["difference"]) / 2 == pytest.approx(overall["difference"])


def test_selecting_worlds_requires_a_source(on_demand) -> None:
    with pytest.raises(ValueError, match="outcome source"):
        replace(on_demand, source=None).select_worlds(np.ones(WORLDS, np.bool_))
