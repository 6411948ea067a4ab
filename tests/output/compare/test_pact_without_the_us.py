"""The US has no share of consent to a pact that it is not part of."""

from __future__ import annotations

import json

import pandas as pd
import pytest
import small_study as small
from figure_values import read_values

import sim
from sim.common.schema.migrations.manifests import upgrade_manifest
from sim.output.compare.answer.build import build_summary
from sim.output.compare.answer.standings import merge_members_with_allies
from sim.output.compare.answer.subjects import list_split_postures
from sim.output.compare.answer.votes import list_votes
from sim.output.plotting.figures.comparisons.postures import read_final_postures
from sim.output.plotting.figures.comparisons.votes import plot_pact_signing_utility
from sim.studies.analysis.caveats import list_study_caveats
from sim.studies.analysis.results import StudyResults

WITH_US = {"type": "formal_pact", "start": 2027, "invited": ["JPN", "PHL"], "led": True}
WITHOUT_US = WITH_US | {"led": False}
ALLIANCE = {"type": "minilateral", "start": 2027, "members": ["JPN", "PHL"], "depth": 0.5, "duty": True}


@pytest.mark.parametrize(
    ("before", "after", "shares"),
    [
        (([WITH_US], 0.25), ([WITHOUT_US], 1.0), []),
        (([WITH_US], 0.25), ([ALLIANCE], 1.0), []),
        (([WITHOUT_US], 1.0), ([WITH_US], 0.25), ["25%"]),
        (([WITH_US], 0.25), ([WITH_US], 1.0), ["25% → 100%"]),
        (([WITH_US], 0.25), ([WITH_US, ALLIANCE], 0.5), ["25% → 50%"]),
    ],
)
def test_share_of_the_us_is_given_only_for_its_own_pact(before, after, shares) -> None:
    cases = {"calm": before, "storm": after}
    scenarios = {name: {"policies": policies} for name, (policies, _) in cases.items()}
    manifest = small.make_manifest(facts=small.make_metadata("JPN", "PHL"), replicates=100)
    votes = [
        {"scenario": name, "country": "JPN", "signs": 1.0, "hub_consents": share, "hub_largest_cost": ""}
        for name, (_, share) in cases.items()
    ]
    results = StudyResults(manifest.model_copy(update={"scenarios": scenarios}), {"pact_votes": pd.DataFrame(votes)})
    japan, *others = list_votes(results, "storm", compares=True)
    assert japan.code == "JPN"
    assert [vote.willing_text for vote in others] == shares


@pytest.mark.slow
def test_figure_has_one_bar_for_the_us() -> None:
    study = sim.compare("asian_nato", sets=["pact.led=false"], replicates=10, until=2028, workers=1, quick=True)
    (figure,) = plot_pact_signing_utility(study.material).values()
    bars = [name for name in read_values(figure) if "The US (ratifies)" in name]
    assert len(bars) == 1
    assert "Before" in bars[0]


@pytest.mark.slow
def test_drawn_share_of_allies_says_that_it_omits_members() -> None:
    study = sim.run("asian_nato", sets=["pact.led=false"], replicates=4, until=2028, workers=1, quick=True)
    assert list(read_final_postures(study.material, "asian_nato", "KOR")) == ["US ally, no pact"]


@pytest.mark.slow
def test_answer_gives_no_share_for_the_us() -> None:
    led, unled = ({"extends": "status_quo", "horizon": 2028, "policies": [pact]} for pact in (WITH_US, WITHOUT_US))
    text = json.dumps(sim.answer({"scenario": unled, "against": led, "worlds": 10, "explain": False}))
    votes = text.partition("Willing at the first offer")[2].partition('"')[0]
    assert "Japan" in votes
    assert "the US" not in votes


@pytest.mark.parametrize(
    ("policies", "share"),
    [
        ([WITHOUT_US], 0.9),
        ([WITHOUT_US | {"replaces": "treaties"}], 0.6),
        ([WITHOUT_US, {"type": "treaty_offer", "countries": ["JPN"], "ended": True}], 0.6),
        ([WITHOUT_US, {"type": "treaty_offer", "countries": ["PHL"], "ended": True}], 0.9),
        ([WITHOUT_US, {"type": "hub_exit", "share": 0.5}], 0.9),
        ([WITHOUT_US, {"type": "hub_exit", "share": 1.0}], 0.6),
    ],
)
def test_members_count_as_allies_if_they_keep_a_treaty(policies, share) -> None:
    statuses = {"JPN": ("ally", "in_force"), "IND": ("network", "none"), "THA": ("hedge", "in_force")}
    countries = {
        code: small.make_country_metadata(code, posture, treaty=treaty) for code, (posture, treaty) in statuses.items()
    }
    manifest = small.make_manifest(facts=small.make_metadata(countries=countries))
    results = StudyResults(manifest.model_copy(update={"scenarios": {"calm": {"policies": policies}}}), {})
    shares = {"ally": 0.6, "pact": 0.3, "network": 0.1}
    assert merge_members_with_allies(results, "calm", "JPN", shares)["ally"] == share
    assert merge_members_with_allies(results, "calm", "IND", shares)["ally"] == 0.6
    assert merge_members_with_allies(results, "calm", "THA", shares)["ally"] == 0.6


@pytest.mark.parametrize(
    ("law", "pact", "is_stated"), [(17, WITHOUT_US, True), (17, WITH_US, False), (18, ALLIANCE, False)]
)
def test_study_of_an_earlier_model_says_how_it_counted_members(law, pact, is_stated) -> None:
    stored = small.make_manifest(law=law).model_copy(update={"scenarios": {"calm": {"policies": [pact]}}})
    caveats = list_study_caveats(upgrade_manifest(stored), [])
    assert any("on neither side" in caveat for caveat in caveats) == is_stated


def test_runs_of_members_alone_do_not_split() -> None:
    """After an exit, a member's alignment can be below 0, although the posture `pact` is on the US side."""
    postures = [{"name": "hedge", "side": 0}, {"name": "pact", "side": 1}]
    results = StudyResults(small.make_manifest(facts=small.make_metadata("JPN", postures=postures)), {})
    assert not list_split_postures(results, {"pact": 1.0}, alignment=-0.06)
    assert "40%" in list_split_postures(results, {"pact": 0.6, "hedge": 0.4}, alignment=-0.06)


@pytest.mark.slow
def test_share_of_allies_is_that_of_the_runs() -> None:
    study = sim.run("asian_nato", sets=["pact.led=false", "pact.quorum=2"], replicates=20, until=2028, workers=1)
    postures = study.table("countries").query("country == 'AUS' and year == 2028")["posture"]
    assert 0 < (postures == "pact").mean() < 0.5
    (standing,) = [one for one in build_summary(study.material).standings if one.alignment.scope == "AUS"]
    assert (standing.posture, standing.posture_chance) == ("US ally", postures.isin(["ally", "pact"]).mean())
