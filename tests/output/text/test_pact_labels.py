"""Willingness to sign is not reported as a signature, and treaties are mentioned only where they exist."""

from __future__ import annotations

import pytest

import sim


def test_willingness_is_labelled_as_such_and_exceeds_signatures() -> None:
    study = sim.run("pacific_pact_1951", replicates=40, until=1953)
    willing = study.table("pact_votes").set_index("country").loc["PHL", "signs"]
    signed = study.table("countries").query("country == 'PHL' and year == 1952")["signed"].mean()
    assert willing > signed
    text = str(study)
    assert "Willing to sign in 1952" in text
    assert "Signs" not in text
    assert "treaties remain" not in text


@pytest.mark.parametrize(
    ("sets", "has_treaties"),
    [
        ({}, True),
        ({"pact.invited": ["IND", "VNM", "SGP"]}, False),
        ({"pact.invited": ["IND", "VNM", "SGP"], "pact.replaces": "treaties"}, False),
        ({"all.treaty": "none"}, False),
    ],
)
def test_treaties_are_mentioned_only_if_an_invited_country_has_one(sets: dict[str, object], has_treaties: bool) -> None:
    text = " ".join(str(sim.run("asian_nato", replicates=2, until=2028, sets=sets)).split())
    assert "must ratify" in text
    assert ("existing treaties remain" in text or "replaces their treaties" in text) == has_treaties
