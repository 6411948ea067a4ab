"""The output says how often and when a policy with a condition acted, and never gives it a date of its own."""

from __future__ import annotations

from collections import Counter
from dataclasses import replace
from pathlib import Path
from typing import Any
from unittest.mock import Mock

import pytest
import yaml
from figure_values import read_words

import sim
from sim.errors import Interrupted
from sim.output.compare.answer.build import build_summary
from sim.output.compare.answer.reactions import describe_all_reactions, describe_reactions
from sim.output.compare.answer.study import StudyAnswer
from sim.output.plotting.figures.comparisons.war import plot_war_outcomes
from sim.output.ranking.ranking import build_ranking_page
from sim.output.summary_file import format_study_summary_markdown
from sim.output.sweep.page import render_sweep_summary
from sim.scenario.loader import load_scenario
from sim.scenario.wording.description import get_or_generate_scenario_texts
from sim.studies.analysis.scenario_facts import imposes_war
from sim.studies.simulation import runner
from sim.studies.simulation.reaction_counts import ReactionKey, build_reaction_rows

NOTE = "Countries do not foresee these reactions."
AFTER_CRISIS = "{type: coercion, strength: 2, when: serious_crisis}"
IN_2029 = "{type: commitment, change: -0.5, when: year >= 2028, duration: 2}"
NEVER = "{type: inducement, strength: 2, when: year > 2100}"
LINE_2029 = "Commitment when “year >= 2028”: starts in 100% of runs (median year 2029)."
LINE_NEVER = "Inducement when “year > 2100”: never starts, as its condition never held in time."
SHORT: dict[str, Any] = {"until": 2032, "workers": 1}


def define(*policies: str, name: str = "mine") -> dict[str, Any]:
    return {"extends": "status_quo", "name": name, "title": name.title(), "policies": [*map(yaml.safe_load, policies)]}


def tell(*policies: str) -> list[str]:
    lines = sim.run(define(*policies), replicates=1, **SHORT).story().to_frame()
    return [f"{row.year:g} {row.text}".replace("United States", "US") for row in lines.itertuples()]


# --- Descriptions ---


@pytest.mark.parametrize(
    ("policy", "sentence"),
    [
        (
            "{type: embargo, share: 0.3, when: member, duration: 3}",
            "When “member” holds for any country, China blocks 30% of its imports from that country "
            "while it sides with the US, for 3 years.",
        ),
        (
            "{type: tariff, change: 25, countries: [JPN, KOR], while: alignment < 0.6, start: 2030, end: 2035}",
            "While “alignment < 0.6” holds for one of Japan and South Korea, the US raises its tariffs on that "
            "country by 25 points (only from 2030 to 2035).",
        ),
        (
            "{type: troop_change, change: -1, countries: [Korea], when: nuclear.Korea, start: 2030, end: 2030}",
            "When “nuclear.Korea” holds, the US withdraws all its troops from South Korea (only in 2030).",
        ),
        (
            "{type: troop_change, change: -1, countries: [Korea], when: nuclear.Korea, start: 2030}",
            "When “nuclear.Korea” holds, the US withdraws all its troops from South Korea (not before 2030).",
        ),
        (
            "{type: war, flashpoints: [taiwan], when: pact_in_force, us_response: stays_out, end: 2040}",
            "When “pact_in_force” holds, war breaks out around the Taiwan Strait, and the US stays out "
            "(not after 2040).",
        ),
    ],
)
def test_description_quotes_the_condition_and_has_no_year(policy: str, sentence: str) -> None:
    texts = get_or_generate_scenario_texts(load_scenario(define(policy)).resolved())
    assert texts.sentence.replace("United States", "US") == sentence
    assert (texts.events, texts.question) == ((), "Mine: what would happen?")


def test_duration_ends_a_dated_policy() -> None:
    resolved = load_scenario(define("{type: coercion, strength: 2, start: 2030, duration: 3}")).resolved()
    assert [year for year, _ in get_or_generate_scenario_texts(resolved).events] == [2030, 2033]


@pytest.mark.parametrize(
    "own", [{"when": 2030}, {"when": "spring"}, {"while": [1, 2]}, {"duration": 3}, {"duration": "long", "end": 2090}]
)
def test_own_field_of_a_type_that_is_not_loaded_is_no_condition(own: dict[str, Any]) -> None:
    resolved = {**load_scenario(define()).resolved(), "policies": [{"type": "drill", "start": 2028, **own}]}
    assert get_or_generate_scenario_texts(resolved).events == ((2028, "drill begins"),)


def test_condition_of_a_type_that_is_not_loaded_is_described() -> None:
    resolved = {**load_scenario(define()).resolved(), "policies": [{"type": "drill", "start": 2026, "when": "war"}]}
    assert get_or_generate_scenario_texts(resolved).sentence == "When “war” holds, drill begins."


@pytest.mark.slow
@pytest.mark.parametrize("timing", ["start: 2029", "when: year >= 2028"])
def test_story_tells_an_embargo_that_names_no_country(timing: str) -> None:
    (line,) = (line for line in tell(f"{{type: embargo, share: 0.3, {timing}}}") if "imports from the region" in line)
    assert line.startswith("2029")


@pytest.mark.slow
def test_policy_that_a_reaction_makes_possible_is_described() -> None:
    ends = "{type: treaty_offer, countries: [JPN], ended: true, when: year >= 2027, duration: 1}"
    renews = "{type: treaty_offer, countries: [JPN], %s}"
    texts = get_or_generate_scenario_texts(load_scenario(define(ends, renews % "start: 2031")).resolved())
    assert [year for year, _ in texts.events] == [2031]
    story = tell(ends, renews % "when: year >= 2030")
    assert "2031 As “year >= 2030” held, the US offers Japan a defence treaty." in story


# --- The table ---


@pytest.fixture(scope="module")
def study() -> sim.Comparison:
    return sim.compare(define(NEVER, name="before"), define(AFTER_CRISIS, IN_2029), replicates=40, **SHORT)


def test_median_is_the_year_of_a_run_that_acted() -> None:
    key = ReactionKey("mine", 0, "tariff", "when", "war")
    (row,) = build_reaction_rows(Counter({(key, None): 6, (key, 2040.0): 2, (key, 2030.0): 1, (key, 2033.0): 1}))
    assert (row["acted"], row["median_year"], row["worlds"]) == (0.4, 2033, 10)


@pytest.mark.slow
def test_table_follows_from_the_yearly_crises(study: sim.Comparison) -> None:
    crises = study.table("flashpoints").query("scenario == 'mine' and severity >= 2 and year < 2032")
    years = sorted(crises.groupby("replicate")["year"].min() + 1)
    assert 0 < len(years) < 40
    row = study.table("reactions").query("name == 'coercion'").iloc[0]
    assert (row["acted"], row["median_year"], row["worlds"]) == (len(years) / 40, years[(len(years) - 1) // 2], 40)


@pytest.mark.slow
@pytest.mark.release
def test_table_covers_runs_that_are_not_kept_in_any_batches(study: sim.Comparison, monkeypatch: Any) -> None:
    monkeypatch.setattr(runner, "MAX_BATCH_SIZE", 13)
    again = sim.compare(define(NEVER, name="before"), define(AFTER_CRISIS, IN_2029), replicates=40, keep=5, **SHORT)
    assert again.table("reactions").equals(study.table("reactions"))


@pytest.mark.slow
def test_study_without_conditions_has_no_table_or_line() -> None:
    results = sim.run("tariffs_rise", replicates=2, **SHORT).material
    assert "reactions" not in results.manifest.tables
    assert build_summary(results).reactions == ()


@pytest.mark.slow
def test_ranking_has_the_table_of_a_comparison(study: sim.Comparison, tmp_path: Path) -> None:
    for scenario in (define(NEVER, name="before"), define(AFTER_CRISIS, IN_2029)):
        (tmp_path / f"{scenario['name']}.yaml").write_text(yaml.safe_dump(scenario))
    ranking = sim.compare(tmp_path, replicates=40, **SHORT)
    assert ranking.kind == "ranking"
    assert ranking.table("reactions").to_csv() == study.table("reactions").to_csv()
    assert f"Mine: {LINE_2029}" in build_ranking_page(ranking.material)[0].blocks[-1]
    assert f"Before: {LINE_NEVER}" in format_study_summary_markdown(StudyAnswer(ranking.material)).replace("\\", "")
    assert describe_all_reactions(ranking.material, max_lines=2) == [
        f"Before: {LINE_NEVER}",
        "When each policy with a condition starts: see --details.",
        NOTE,
    ]


@pytest.mark.slow
@pytest.mark.release
def test_resumed_sweep_counts_the_units_that_had_finished(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def sweep() -> sim.Sweep:
        return sim.sweep(
            define(IN_2029), vary={"policies.commitment.change": [-0.5, 0.5]}, replicates=3, results=tmp_path, **SHORT
        )

    with monkeypatch.context() as patch:
        patch.setattr("sim.studies.sweeps.job.build_sweep_tables", Mock(side_effect=KeyboardInterrupt))
        with pytest.raises(Interrupted):
            sweep()
    monkeypatch.setattr(
        "sim.studies.sweeps.execution.runner.SweepUnitRunner.run_unit", Mock(side_effect=AssertionError)
    )
    assert sweep().table("reactions")[["acted", "median_year", "worlds"]].to_numpy().tolist() == [[1, 2029, 6]]


@pytest.mark.slow
def test_sweep_pools_its_points() -> None:
    sweep = sim.sweep(define(IN_2029), vary={"policies.commitment.start": [2027, 2031, 2032]}, replicates=8, **SHORT)
    (row,) = sweep.table("reactions").to_dict("records")
    assert (row["acted"], row["median_year"], row["worlds"]) == (1, 2031, 24)
    assert "(median year 2031)" in render_sweep_summary(sweep.material).replace("\\", "")


# --- The summary ---


@pytest.mark.slow
def test_summary_has_a_line_for_each_policy_and_one_note(study: sim.Comparison) -> None:
    lines = build_summary(study.material).reactions
    assert lines[1:] == (LINE_2029, f"Baseline: {LINE_NEVER}", NOTE)
    assert format_study_summary_markdown(StudyAnswer(study.material)).count(NOTE) == 1
    assert LINE_2029 in study.in_short()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("acted", "worlds", "text"),
    [(0.5, 40, "50% of runs (median year 2030)"), (0.475, 40, "48% of runs"), (0.5, 10, "5 of 10 runs")],
)
def test_shares_and_medians_need_twenty_runs(study: sim.Comparison, acted: float, worlds: int, text: str) -> None:
    key = ReactionKey("mine", 0, "tariff", "while", "war")
    row = {**key._asdict(), "acted": acted, "median_year": 2030.5, "worlds": worlds}
    lines = describe_reactions(replace(study.material, tables={"reactions": [row]}), "mine")
    assert lines == (f"Tariff while “war”: starts in {text}.", NOTE)


@pytest.mark.slow
def test_page_has_the_same_lines(study: sim.Comparison) -> None:
    horizon = {"horizon": {"end": 2032}}
    request = {"against": define(NEVER, name="before") | horizon, "scenario": define(AFTER_CRISIS, IN_2029) | horizon}
    answer = sim.answer({**request, "worlds": 40, "explain": False})
    assert answer["overview"]["simulated"][-4:] == list(build_summary(study.material).reactions)


@pytest.mark.slow
def test_conditional_pact_has_no_first_vote_and_is_counted_to_the_end() -> None:
    pact = define("{type: formal_pact, invited: [JPN, PHL], when: serious_crisis}")
    study = sim.compare("status_quo", pact, replicates=20, until=2038, workers=1)
    assert not {"pact_votes", "pact_effects", "flips", "politics"} & set(study.material.manifest.tables)
    summary = build_summary(study.material)
    assert [column.heading for column in summary.columns] == ["Effect"]
    assert summary.pact.chance_sentence.startswith("The pact forms by 2038")
    assert summary.pact.votes_sentence.startswith("Members by 2038: Japan")


@pytest.mark.slow
def test_conditional_war_has_no_year_even_if_most_runs_share_it() -> None:
    study = sim.run(define("{type: war, flashpoints: [taiwan], when: year >= 2028}"), replicates=20, **SHORT)
    (war,) = build_summary(study.material).wars
    assert war.sentences[0].startswith("Taiwan is unconquered in 2032 in ")
    assert war.sentences[1] == "It is attacked in 100% of runs."


@pytest.mark.slow
def test_scripted_crisis_is_no_war() -> None:
    study = sim.run(define("{type: war, start: 2028, flashpoints: [taiwan], severity: serious}"), replicates=2, **SHORT)
    assert not imposes_war(study.material, "mine")


@pytest.mark.slow
def test_scripted_response_is_no_finding() -> None:
    war = define("{type: war, start: 2028, flashpoints: [taiwan], us_response: fights}")
    results = sim.run(war, replicates=20, **SHORT).material
    assert build_summary(results).wars[0].sentences[1] == "The scenario has the US fight."
    assert "and has the US fight." in read_words(plot_war_outcomes(results)["war"])


@pytest.mark.slow
@pytest.mark.parametrize(("condition", "notes"), [("year > 2100", 0), ("year >= 2028", 1)])
def test_decision_is_judged_only_where_it_acted(condition: str, notes: int) -> None:
    scenario = define(f"{{type: decision, country: VNM, posture: ally, when: {condition}}}")
    answer = sim.answer({"scenario": scenario, "worlds": 3, "explain": False})
    assert sum("in none of 3 runs" in note for note in answer["notes"]) == notes


# --- The story ---


@pytest.mark.slow
def test_story_groups_countries_and_names_the_condition() -> None:
    lines = tell("{type: tariff, change: 5, countries: [JPN, AUS], while: alignment > -1 and year < 2028}", IN_2029)
    assert [line for line in lines if "“" in line] == [
        "2027 As “alignment > -1 and year < 2028” held, the US raises its tariffs on Japan and Australia by 5 points.",
        "2029 As “alignment > -1 and year < 2028” no longer held, the US lowers its tariffs on "
        "Japan and Australia again.",
        "2029 As “year >= 2028” held, the US cuts its forces for the region by 50%.",
        "2031 Forces of the US for the region return to their previous level (begun when “year >= 2028” held).",
    ]


@pytest.mark.slow
def test_story_tells_a_scripted_crisis_and_response_once() -> None:
    lines = tell("{type: war, start: 2030, flashpoints: [taiwan], severity: serious, us_response: stays_out}")
    assert [line for line in lines if line.startswith("2030") and "Taiwan" in line and "government" not in line] == [
        "2030 A serious crisis breaks out around the Taiwan Strait, and the US stays out."
    ]


@pytest.mark.slow
def test_single_run_says_that_a_policy_did_not_start() -> None:
    text = " ".join(str(sim.run(define(NEVER), replicates=1, **SHORT).story()).split())
    assert f"Inducement when “year > 2100”: does not start in this run. {NOTE}" in text


@pytest.mark.slow
def test_pact_that_is_imposed_on_a_condition_has_a_chance() -> None:
    pact = "{type: formal_pact, invited: [JPN, AUS], in_force: true, when: serious_crisis.south_china_sea}"
    study = sim.compare("status_quo", define(pact), replicates=50, **SHORT)
    share = study.table("theatre").query("scenario == 'mine' and year == 2032")["pact_in_force"].mean()
    assert 0 < share < 1
    chance = f"The pact forms by 2032 in {share:.0%} of runs."
    summary = build_summary(study.material)
    assert summary.pact.chance_sentence.startswith(chance.removesuffix("."))
    assert summary.pact.quorum_sentence == "All invited countries then join; none is asked."
    assert chance.removesuffix(".") in summary.headline.text
