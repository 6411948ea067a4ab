"""Willingness to sign is not reported as a signature."""

from __future__ import annotations

import pytest

import sim


@pytest.mark.slow
def test_willingness_is_labelled_as_such_and_exceeds_signatures() -> None:
    study = sim.run("pacific_pact_1951", replicates=40, until=1953)
    willing = study.table("pact_votes").set_index("country").loc["PHL", "signs"]
    signed = study.table("countries").query("country == 'PHL' and year == 1952")["signed"].mean()
    assert willing > signed
    text = str(study)
    assert "Willing in 1952" in text
    assert "Signs" not in text
