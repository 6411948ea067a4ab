"""Every number in a headline appears in the study's tables, under the outcome that the sentence is about."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from itertools import chain

import numpy as np
import pandas as pd
import pytest

import sim
from sim.common.utils.statistics import wilson_interval
from sim.evidence.loader import Evidence
from sim.output.text.headlines import build_scenario_summary_sentences
from sim.output.text.overview.page import format_overview_answer
from sim.output.text.pacts import describe_what_makes_refusers_sign
from sim.output.text.phrases import format_country_name
from sim.pipeline.simulate import simulate_study
from sim.scenario.models import Scenario
from sim.studies.simulation.request import RunRequest

Read = Callable[..., Scenario]

SCENARIOS = ("asian_nato_with_tariffs", "us_retreat", "hub_exit", "dialogue_first", "pact_with_korea")

SUBJECTS = {
    "nuclear weapons": ("nuclear.end",),
    "attacked": ("attack_risk.mean", "conquest_risk.mean"),
    "conquered": ("conquered.end",),
    "crisis": ("crises.sum",),
    "crises": ("crises.sum",),
    "wars": ("wars.sum",),
    "on defence": ("effort.mean",),
    "pressure cost": ("trade_loss.mean",),
    "prevail": ("flashpoint_deterrence.mean",),
    "alignment of": ("alignment.end",),
    "likely that": ("trust.mean",),
}
"""Outcomes by the words that mention them. Sentences with none of these words are about final postures."""

NON_RESULT_NUMBERS = re.compile(r"\b20\d\d\b|per 100|article \d+|90% CI|[<>]\d+%|\(China is .1, the US \+1\)")
"""Numbers in a sentence that are not results, such as years."""


@pytest.fixture(scope="module")
def study() -> sim.Comparison:
    return sim.compare("status_quo", *SCENARIOS, replicates=150)


def iter_outcome_values(study: sim.Comparison, scenario: str, sentence: str) -> Iterator[float]:
    """Yield the table values for the outcomes and countries of a sentence, in every unit that it may use."""
    results = study.material
    named = [code for code in results.countries if format_country_name(results, code).casefold() in sentence.casefold()]
    comparison = study.table("comparison")
    subjects = [outcome for word, outcomes in SUBJECTS.items() if word in sentence for outcome in outcomes]
    is_subject = (
        comparison["outcome"].isin(subjects) if subjects else comparison["outcome"].str.fullmatch(r"posture\..*\.end")
    )
    rows = comparison[(comparison["b"] == scenario) & is_subject & comparison["scope"].isin([*named, "all"])]
    effects = study.table("pact_effects")
    rows = pd.concat([
        rows[["level_a", "level_b"]],
        effects[(effects["scenario"] == scenario) & effects["outcome"].isin(subjects)].rename(
            columns={"without": "level_a", "in_force": "level_b"}
        )[["level_a", "level_b"]],
    ])  # fmt: skip
    before, after = rows["level_a"].to_numpy(), rows["level_b"].to_numpy()
    with np.errstate(all="ignore"):  # some levels are zero
        ratio = after / before
        relative_change = np.abs(after - before) / np.maximum(before, after)
    yield from chain(before, after, 100 * before, 100 * after, np.abs(after - before), ratio, 100 * relative_change)
    yield from 100 * np.abs(ratio - 1)


def iter_pact_values(study: sim.Comparison, scenario: str, sentence: str) -> Iterator[float]:
    """Yield the table values for a sentence on who signs a pact or on which terms it forms."""
    votes, changes, results = study.table("pact_votes"), study.table("pact_changes"), study.material
    for row in votes[votes["scenario"] == scenario].to_dict("records"):
        if format_country_name(results, row["country"]).casefold() in sentence.casefold():
            gdp = results.manifest.facts.countries[row["country"]].gdp or 0
            yield 100 * row["signs"]
            yield from (100 * (1 - row["signs"]), row["payment"], gdp * row["payment"] / 100, gdp * row["payment"] * 10)
        yield 100 * row["hub_blocks"]
    terms = changes[(changes["scenario"] == scenario) & (changes["country"] == "all")]
    yield from 100 * terms["joins"]
    share = results.level_rows(scenario, "pact_in_force.ten_years")["all"]["mean"]
    yield from (100 * share, *(100 * float(end) for end in wilson_interval(np.array(share * 150), 150)))
    flips = study.table("flips") if study.material.tables.get("flips") is not None else pd.DataFrame()
    scenario_flips = flips[flips["scenario"] == scenario] if len(flips) else flips
    yield from (
        100 * np.concatenate([scenario_flips["level_a"], scenario_flips["level_b"]]) if len(scenario_flips) else ()
    )


PACT_SENTENCE = re.compile(
    r"the pact comes|pact would form|refuses at first|is willing to sign at first|would be willing|the US refuses"
)


@pytest.mark.slow
@pytest.mark.parametrize("scenario", SCENARIOS)
def test_every_number_in_a_headline_is_in_the_tables(study: sim.Comparison, scenario: str) -> None:
    looked_up = 0
    for sentence in [
        *build_scenario_summary_sentences(study.material, scenario),
        *describe_what_makes_refusers_sign(study.material, scenario),
    ]:
        values = np.array(
            [*(iter_pact_values if PACT_SENTENCE.search(sentence) else iter_outcome_values)(study, scenario, sentence)]
        )
        values = values[np.isfinite(values)]
        for text in re.findall(r"\d+(?:\.\d+)?", NON_RESULT_NUMBERS.sub("", sentence)):
            tolerance = 0.5 * 10.0 ** -len(text.partition(".")[2])
            smallest_error = np.min(
                np.abs(values - float(text)) / np.maximum(tolerance, 0.06 * values * ("dollars" in sentence))
            )
            assert smallest_error <= 1.0001, (text, sentence)
            looked_up += 1
    assert looked_up > 2


def test_preview_equals_the_answer_of_the_stored_study(read_scenario: Read, evidence: Evidence) -> None:
    """The scenarios include a war and a policy that ends treaties."""
    names = ("status_quo", "asian_nato", "hub_exit", "taiwan_attacked")
    preview = simulate_study(
        RunRequest("compare", tuple(map(read_scenario, names)), worlds=60), evidence
    ).preview_results()
    assert preview is not None
    assert format_overview_answer(preview) == format_overview_answer(sim.compare(*names, replicates=60).material)
    assert preview.world_count == 60
