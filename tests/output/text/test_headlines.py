"""Headlines built from small tables whose expected numbers are known."""

from __future__ import annotations

import re
from typing import Any

import pandas as pd
import pytest
import small_study as small

from sim.common.schema.tables import PACT_TERMS
from sim.output.text import effects, headlines, pacts, phrases
from sim.studies.analysis.results import StudyResults


@pytest.mark.parametrize(
    ("share", "before", "text"),
    [
        (0.7, 0.6, "in 70% of runs, instead of 60%"),
        (0.077, 0.004, "in 8% of runs, instead of <1%"),
        (0.9, 1.0, "in 90% of runs, instead of 100%"),
        (0.0, 0.998, "in 0% of runs, instead of >99%"),
    ],
)
def test_shares_are_percentages_of_runs(share: float, before: float, text: str) -> None:
    assert phrases.format_run_share_vs_baseline(share, before) == text


def make_row(outcome: str, scope: str, before: float, after: float, half_width: float = 0.01) -> dict[str, Any]:
    """Build a row of the `comparison` table whose interval extends `half_width` to both sides."""
    kind = "all" if scope == "all" else "country"
    change = after - before
    return {"a": "calm", "b": "storm", "outcome": outcome, "kind": kind, "scope": scope, "level_a": before,
            "level_b": after, "difference": change, "ci_low": change - half_width, "ci_high": change + half_width,
            "worlds": 200}  # fmt: skip


def make_results(*rows: dict[str, Any]) -> StudyResults:
    manifest = small.make_manifest(facts=small.make_metadata("AAA", "BBB"))
    postures = [{"scenario": "calm", "year": year, "country": code, "posture": name, "share": 0.2}
                for year in (2026, 2045) for code in ("AAA", "BBB") for name in small.POSTURE_SIDES]  # fmt: skip
    return StudyResults(manifest, {"comparison": pd.DataFrame(rows), "postures": pd.DataFrame(postures)})


def test_largest_effect_comes_first_and_insignificant_ones_are_omitted() -> None:
    study = make_results(
        make_row("posture.ally.end", "AAA", 0.95, 0.9),
        make_row("posture.accommodate.end", "BBB", 0.1, 0.55),
        make_row("side.end", "BBB", 0.0, -0.45),
        make_row("posture.hedge.end", "AAA", 0.05, 0.45, half_width=0.5),
        make_row("crises.sum", "all", 10, 12, half_width=0.3),
    )
    move, crises = headlines.build_scenario_summary_sentences(study, "storm")
    assert "Bbb" in move
    assert re.findall(r"\d+", move) == ["55", "10"]
    assert "more crises" in crises
    assert re.findall(r"[\d.]*\d", crises) == ["2", "2045", "12.0", "10.0"]
    assert next(
        (effect.scope, effect.towards) for effect in effects.list_effects_except_imposed_events(study, "storm")
    ) == ("BBB", -1)


def test_regional_trade_gain_is_reported_as_gains_by_country() -> None:
    study = make_results(
        make_row("trade_loss.mean", "all", 0.04, -0.02), make_row("trade_loss.mean", "AAA", 0.1, -0.36)
    )
    (text,) = headlines.build_scenario_summary_sentences(study, "storm")
    assert "adds +0.02% of GDP a year to the region, instead of \N{MINUS SIGN}0.04%; Aaa +0.36%" in text


def test_country_gain_is_reported_beside_a_regional_loss() -> None:
    study = make_results(
        make_row("trade_loss.mean", "all", 0.04, 0.2),
        make_row("trade_loss.mean", "AAA", 0.3, -0.1),
        make_row("trade_loss.mean", "BBB", 0.1, 0.4),
    )
    (text,) = headlines.build_scenario_summary_sentences(study, "storm")
    assert text.endswith("instead of 0.04%; Bbb 0.40%; Aaa gains 0.10%.")


def test_treaty_posture_is_preferred_to_the_posture_left() -> None:
    study = make_results(
        make_row("posture.hedge.end", "AAA", 0.93, 0.01), make_row("posture.ally.end", "AAA", 0.05, 0.97)
    )
    (text,) = headlines.build_scenario_summary_sentences(study, "storm")
    assert re.findall(r"\d+", text) == ["97", "5"]


@pytest.mark.parametrize(("share", "text"), [(0.5, "."), (0.47, "."), (0.3, ", instead of 30%.")])
def test_baseline_formation_is_mentioned_only_if_it_differs(share: float, text: str) -> None:
    base = make_results(make_row("pact_in_force.ten_years", "all", share, 0.5, half_width=0.05))
    votes = [{"scenario": name, "country": "AAA", "signs": 1.0} for name in ("calm", "storm")]
    levels = [
        {"scenario": name, "outcome": "pact_in_force.ten_years", "kind": "all", "scope": "all", "mean": mean,
         "worlds": 200} for name, mean in (("calm", share), ("storm", 0.5))
    ]  # fmt: skip
    results = StudyResults(
        base.manifest, {**base.tables, "pact_votes": pd.DataFrame(votes), "levels": pd.DataFrame(levels)}
    )
    assert pacts.describe_pact_prospects(results, "storm")[0].endswith(f"50% of runs (90% CI 44-56%){text}")


@pytest.mark.parametrize(
    ("share", "expected"),
    [
        (0.02, "Aaa refuses at first in 98% of runs"),
        (0.49, "Aaa could go either way: it refuses at first in 51% of runs"),
        (0.5, "Aaa could go either way: it refuses at first in 50% of runs"),
        (0.7, "Aaa is willing to sign at first in 70% of runs"),
        (0.95, "Aaa would be willing to sign in 95% of runs"),
        (0.998, "Aaa would be willing to sign in >99% of runs"),
    ],
)
def test_every_vote_is_reported_with_its_percentage(share: float, expected: str) -> None:
    base = make_results(make_row("crises.sum", "all", 10, 10))
    vote = {"scenario": "storm", "country": "AAA", "signs": share, "payment": 0.1, **dict.fromkeys(PACT_TERMS, -0.2)}
    results = StudyResults(base.manifest, {**base.tables, "pact_votes": [vote], "levels": []})
    (sentence,) = pacts.describe_pact_prospects(results, "storm")
    assert sentence.startswith(expected)


def test_refusal_names_domestic_obstacles_and_payment() -> None:
    vote = {
        "scenario": "storm",
        "country": "AAA",
        "signs": 0.4,
        "payment": 0.15,
        **dict.fromkeys(PACT_TERMS, 0.2),
        "home": -0.4,
    }
    parts = [
        {"scenario": "storm", "country": "AAA", "part": part, "meaning": meaning, "value": value}
        for part, meaning, value in (
            ("limit", "article 9", -0.3),
            ("leaning", "opinion", 0.1),
            ("mistrust", "Bbb", -0.1),
        )
    ]
    base = make_results(make_row("crises.sum", "all", 10, 10))
    with_politics = StudyResults(base.manifest, {**base.tables, "politics": pd.DataFrame(parts)})
    assert "domestic politics" in pacts.describe_refusal_reason(base, vote)  # older studies have no `politics` table
    assert pacts.describe_refusal_reason(with_politics, vote).endswith("by article 9")
    rich = base.manifest.facts.countries["AAA"].model_copy(update={"gdp": 4000.0})
    facts = base.manifest.facts.model_copy(update={"countries": {"AAA": rich}})
    with_gdp = StudyResults(base.manifest.model_copy(update={"facts": facts}), base.tables)
    assert re.findall(r"[\d.]+", pacts.format_payment_as_gdp_share(with_gdp, "AAA", 0.15)) == ["6", "0.15"]
    assert pacts.format_payment_as_gdp_share(with_gdp, "AAA", 0.01).startswith("400 million")
    assert re.findall(r"[\d.]+", pacts.format_payment_as_gdp_share(base, "AAA", 0.15)) == ["0.15"]


def test_most_effective_intervention_is_reported() -> None:
    shared = {"scenario": "storm", "level_a": 0.3, "ci_low": 0.1, "ci_high": 0.9}
    flips = [
        {**shared, "country": "AAA", "meaning": "Aaa gives up article 9", "level_b": 0.95, "difference": 0.65},
        {**shared, "country": "AAA", "meaning": "Bbb courts it", "level_b": 0.5, "difference": 0.2},
        {**shared, "country": "BBB", "meaning": "Aaa courts it", "level_b": 0.32, "difference": 0.02},
    ]
    base = make_results()
    (text,) = pacts.describe_what_makes_refusers_sign(
        StudyResults(base.manifest, {"flips": pd.DataFrame(flips)}), "storm"
    )
    assert text.startswith("If Aaa gives up article 9, it is willing to sign")
    assert re.findall(r"\d+", text.partition(", ")[2]) == ["95", "30"]
    assert pacts.describe_what_makes_refusers_sign(base, "storm") == []


def test_countries_with_the_same_change_share_a_sentence() -> None:
    study = make_results(make_row("posture.ally.end", "AAA", 0.9, 0), make_row("posture.ally.end", "BBB", 0.98, 0))
    (text,) = headlines.build_scenario_summary_sentences(study, "storm")
    assert "Bbb and Aaa" in text
    assert text.endswith("in 0% of runs, instead of 90% to 98%.")


@pytest.mark.parametrize(
    ("outcome", "scope", "before", "after", "highlight"),
    [
        ("posture.ally.end", "AAA", 0.9, 0.28, "28% of runs"),
        ("pact_in_force.ten_years", "all", 0.0, 0.2, "20% of runs"),
        ("crises.sum", "all", 10, 12, "about 2 more crises"),
        ("crises.sum", "all", 10, 11.28, "about 1.3 more crises"),
        ("crises.sum", "all", 10, 10.56, "6% more crises"),
        ("trade_loss.mean", "all", 0.04, -0.2, "0.20%"),
        ("posture.ally.end", "AAA", 0.93, 0.9, ""),
    ],
)
def test_first_headline_highlights_its_main_number(
    outcome: str, scope: str, before: float, after: float, highlight: str
) -> None:
    first, *_ = headlines.compose_scenario_headlines(make_results(make_row(outcome, scope, before, after)), "storm")
    start, end = headlines.find_headline_number_span(first)
    assert first[start:end] == highlight


def test_absent_and_small_effects_are_reported_as_such() -> None:
    (text,) = headlines.build_scenario_summary_sentences(
        make_results(make_row("crises.sum", "all", 10, 10.1, half_width=0.3)), "storm"
    )
    assert text.startswith("No change is statistically significant")
    assert headlines.build_scenario_summary_sentences(
        make_results(make_row("posture.ally.end", "AAA", 0.93, 0.9)), "storm"
    )[0].startswith("All effects are small; the largest: Aaa is Hubland's ally")


@pytest.mark.parametrize(
    ("before", "after", "numbers"), [(0.2, 0.3, ["30", "100", "2045", "20"]), (3.5, 3.9, ["3.9", "2045", "3.5"])]
)
def test_rare_wars_are_counted_per_hundred_runs(before: float, after: float, numbers: list[str]) -> None:
    (text,) = headlines.build_scenario_summary_sentences(
        make_results(make_row("wars.sum", "all", before, after, half_width=0.06)), "storm"
    )
    assert re.findall(r"[\d.]*\d", text) == numbers
