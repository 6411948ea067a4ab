"""Tests of arranging yearly tables as arrays."""

from __future__ import annotations

import numpy as np
import pytest

from sim.errors import InputError
from sim.studies.analysis.runs.yearly_arrays import YearlyStudyTableArrays


def test_panel_is_indexed_by_scenario_world_year_and_unit(small) -> None:
    frame = small.make_frames(replicates=3)["countries"].sample(frac=1, random_state=1)
    small.set_where(frame, "trust", 0.9, scenario="storm", replicate=2, year=2027, country="BBB")
    small.set_where(frame, "posture", "ally", scenario="calm", replicate=0, country="AAA")
    panel = YearlyStudyTableArrays.from_frame(frame, ("storm", "calm"), "country", "countries")
    assert panel.shape == (2, 3, 2, 2)
    assert panel.units == ("AAA", "BBB")
    assert panel.years.tolist() == [2026, 2027]
    trust = panel.to_array("trust")
    assert trust[0, 2, 1, 1] == 0.9
    assert trust.sum() == pytest.approx(23 * 0.5 + 0.9)
    ally = panel.indicator("posture", "ally")
    assert ally[1, 0, :, 0].tolist() == [1, 1]
    assert ally.sum() == 2


def test_missing_world_is_nan(small) -> None:
    frame = small.make_frames()["theatre"]
    frame = frame[~((frame["scenario"] == "calm") & (frame["replicate"] == 1))]
    panel = YearlyStudyTableArrays.from_frame(frame, ("calm", "storm"), None, "theatre")
    assert panel.units == ("all",)
    assert panel.present.tolist() == [[True, False, True, True], [True] * 4]
    assert np.isnan(panel.to_array("polarisation")[0, 1]).all()
    assert np.isnan(panel.to_array("polarisation")).sum() == 2


def test_incomplete_world_is_rejected(small) -> None:
    frame = small.make_frames()["countries"]
    dropped = (frame["scenario"] == "storm") & (frame["replicate"] == 3) & (frame["country"] == "BBB")
    with pytest.raises(InputError, match="tables: storm: run 3 lacks years, countries or flashpoints"):
        YearlyStudyTableArrays.from_frame(frame[~dropped], ("calm", "storm"), "country", "tables")
