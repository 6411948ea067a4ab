"""`explain` answers for the year of the offer, and suggests overrides that work as typed."""

from __future__ import annotations

import shlex

import pytest

import sim

pytestmark = pytest.mark.usefixtures("with_other_terms")


@pytest.mark.slow
@pytest.mark.sample(6)
@pytest.mark.parametrize(
    ("scenario", "country", "sets", "year"),
    [
        ("asian_nato", "Australia", {}, 2027),
        ("asian_nato", "Australia", {"pact.start": 2028}, 2028),
        ("asian_nato", "Australia", {"pact.start": 2026}, 2027),
        ("asian_nato", "Australia", {"pact.in_force": True}, 2029),
        ("asian_nato", "Korea", {}, 2029),
        ("status_quo", "Australia", {}, 2029),
    ],
)
def test_default_year(scenario: str, country: str, sets: dict[str, object], year: int) -> None:
    study = sim.explain(scenario, country, replicates=2, sets=sets, until=2029)
    assert set(study.table("choices")["year"]) == {year}
    text = " ".join(str(study).split())
    assert "For another year, use --year" in text
    assert (f"offer of {year}" in text) == (year < 2029)


@pytest.mark.slow
def test_a_given_year_takes_precedence() -> None:
    assert set(sim.explain("asian_nato", "Australia", 2028, replicates=2, until=2029).table("choices")["year"]) == {
        2028
    }


@pytest.mark.release
@pytest.mark.parametrize(("scenario", "country"), [("asian_nato_with_tariffs", "Japan"), ("pact_with_korea", "Korea")])
def test_every_suggestion_gives_its_stated_result_when_typed(scenario: str, country: str) -> None:
    flips = sim.explain(scenario, country, replicates=40, until=2028).table("flips").set_index("knob")
    assert flips.loc["two_are_enough", "sets"] == "--set pact.quorum=2"
    for row in flips.itertuples():
        typed = sim.explain(scenario, country, replicates=40, until=2028, sets=shlex.split(row.sets)[1::2])
        assert typed.table("flips")["level_a"].iloc[0] == row.level_b, row.sets
