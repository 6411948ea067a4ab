"""An answer opens with the scenario's `subject`. Expected numbers come from the yearly tables."""

from __future__ import annotations

import re
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

import sim
from sim.extras.web.endpoint import answer_explorer_request, simulate_web_request
from sim.output.compare.answer.build import build_summary
from sim.output.compare.answer.parts import Headline
from sim.output.compare.answer.title import compose_figure_title
from sim.scenario.comparison.study import load_and_harmonise_scenarios
from sim.scenario.loader import load_scenario

SMALL: dict[str, Any] = {"sets": ["horizon.end=2034"], "replicates": 40, "workers": 1}


def read_headline(study: Any) -> Headline:
    return build_summary(study.material).headline


def read_year(study: Any, year: int) -> Any:
    countries = study.table("countries")
    return countries[countries["year"] == year]


@pytest.mark.slow
def test_subject_leads_the_headline_and_the_title() -> None:
    study = sim.compare("status_quo", "japan_says_no", **SMALL)
    rows = study.table("countries").query("country == 'TWN'")
    before, after = rows.groupby("scenario", observed=True)["expected_conquests"].sum()[list(study.scenarios)] / 40
    sentence = f"Taiwan's risk of conquest by 2034 is {after:.1%}, instead of {before:.1%}."
    summary = build_summary(study.material)
    assert summary.headline.sentences[0] == sentence
    assert compose_figure_title(study.material, summary).startswith(sentence[:-1])


@pytest.mark.slow
@pytest.mark.sample(3)
@pytest.mark.parametrize(
    ("flashpoint", "severity", "opening"),
    [
        ("south_china_sea", "serious", "The Philippines' alignment"),
        ("korea", "war", "South Korea"),
        ("taiwan_strait", "war", "Attacked in 2030, Taiwan holds out"),
    ],
)
def test_deserted_country_leads_instead_of_an_onlooker(flashpoint: str, severity: str, opening: str) -> None:
    clash = {"type": "war", "start": 2030, "flashpoints": [flashpoint], "severity": severity}
    scenario = {"extends": "status_quo", "policies": [clash | {"us_response": "stays_out"}]}
    study = sim.compare("status_quo", scenario, replicates=60, workers=1, quick=True)
    assert read_headline(study).sentences[0].startswith(opening)


@pytest.mark.slow
@pytest.mark.release
def test_pact_of_the_baseline_leads_with_its_chance_too() -> None:
    study = sim.compare("asian_nato", "status_quo", until=2035, replicates=100, workers=1, quick=True)
    chance = study.table("countries").query("scenario == 'asian_nato'").groupby("replicate")["member"].max().mean()
    first, *others = read_headline(study).sentences
    assert first == f"The pact's chance by 2035 is 0%, instead of {chance:.0%}."
    assert not any(member in " ".join(others) for member in ("Australia", "Japan", "Philippines"))


@pytest.mark.slow
@pytest.mark.sample(3)
@pytest.mark.parametrize(
    ("subject", "column", "year", "codes"),
    [
        ("capability.Korea", "capability", 2034, ["KOR"]),
        ("trust.end@2031.Japan", "trust", 2031, ["JPN"]),
        ("trust.end.allies", "trust", 2034, ["AUS", "JPN", "KOR", "PHL"]),
    ],
)
def test_outcome_that_no_table_stores_is_measured(subject: str, column: str, year: int, codes: list[str]) -> None:
    scenario = {"name": "mine", "extends": "hub_exit", "subject": subject}
    study = sim.compare("status_quo", scenario, **SMALL)
    rows = read_year(study, year)
    levels = rows[rows["country"].isin(codes)].groupby("scenario", observed=True)[column].mean()
    headline = read_headline(study)
    assert headline.focus is not None
    assert headline.focus.numbers["level_a"] == pytest.approx(levels["status_quo"], rel=1e-5)
    assert headline.focus.numbers["level_b"] == pytest.approx(levels["mine"], rel=1e-5)
    request = {"against": {"extends": "status_quo", "horizon": 2034}, "scenario": scenario | {"horizon": 2034}}
    live, _ = simulate_web_request(request | {"worlds": 40, "explain": False})
    assert build_summary(live).headline.sentences[0] == headline.sentences[0]


@pytest.mark.slow
@pytest.mark.release
def test_subject_without_an_effect_says_so_and_changes_no_run() -> None:
    plain = {"name": "mine", "extends": "hub_exit"}
    study, other = (sim.compare("status_quo", one, **SMALL) for one in (plain | {"subject": "crises@2028"}, plain))
    assert read_headline(study).sentences[0].endswith("identical in every pair of runs.")  # the US leaves in 2029
    for table in ("countries", "levels", "comparison", "assumptions"):
        assert study.table(table).equals(other.table(table))


def test_subject_is_not_inherited() -> None:
    assert load_scenario("hub_exit").subject == "nuclear"
    assert load_scenario({"extends": "hub_exit"}).subject is None


@pytest.mark.parametrize(
    ("baseline", "sets", "expected"),
    [
        ("status_quo", ["provocation=0.2"], "nuclear"),
        ("status_quo", ["allies.tariff=20"], "nuclear"),
        ("status_quo", ["B:Japan.trust_in_us=0.2"], None),
        ("hub_exit", ["B:Japan.trust_in_us=0.2"], None),
        ("hub_exit", ["B:Japan.trust_in_us=0.2", "subject=crises"], "crises"),
    ],
)
def test_own_changes_outrank_the_subject_of_a_file(baseline: str, sets: list[str], expected: str | None) -> None:
    evidence = load_scenario("status_quo").evidence
    assert load_and_harmonise_scenarios([baseline, "hub_exit"], sets, evidence)[1].subject == expected


@pytest.mark.slow
def test_table_of_a_file_does_not_outrank_its_subject() -> None:
    mine = {"extends": "status_quo", "subject": "crises", "country_table": [["country", "trust_in_us"], ["Japan", 0.2]]}
    assert read_headline(sim.compare("status_quo", mine, **SMALL)).text.startswith("The number of crises to 2034 is")


@pytest.mark.slow
@pytest.mark.parametrize(("subject", "reason"), [("alignment.Cambodia", "KHM"), ("crises@2040", "2040")])
def test_subject_that_is_not_simulated_is_ignored_with_a_warning(subject: str, reason: str, caplog: Any) -> None:
    study = sim.compare("status_quo", {"extends": "hub_exit", "subject": subject}, **SMALL)
    assert f"the subject {subject} is ignored: {reason}" in caplog.text
    assert read_headline(study).text.startswith("In 2034, ")


def test_unknown_subject_has_a_line_and_a_suggestion(tmp_path: Path) -> None:
    file = tmp_path / "mine.yaml"
    file.write_text("extends: status_quo\nsubject: nucelar\n", encoding="utf-8")
    with pytest.raises(sim.InputError, match=r"mine.yaml:2:10: subject: unknown outcome 'nucelar'.*mean 'nuclear'"):
        load_scenario(file)


@pytest.mark.slow
def test_imposed_pact_leads_with_defenders_and_crises() -> None:
    first, second, *rest = read_headline(sim.compare("status_quo", "jimbo_view", **SMALL)).sentences
    assert first.startswith("The share of clashes to 2034 that defenders win is ")
    assert second.startswith("The number of crises to 2034 is ")
    assert not re.search(r"Australia( \(|: )alignment", " ".join(rest))


@pytest.mark.slow
@pytest.mark.release
def test_quorum_below_the_invited_adds_how_often_all_join() -> None:
    study = sim.compare("status_quo", "pact_with_taiwan", **SMALL)
    members = read_year(study, 2034).query("scenario == 'pact_with_taiwan'").groupby("replicate")["member"].sum()
    share = (members == 4).mean()
    assert 0 < share < (members >= 3).mean()
    text = read_headline(study).text
    assert f"All 4 invited countries join by 2034 in {int(100 * share + 0.5)}% of runs." in text
    assert "refused" not in text


@pytest.mark.slow
@pytest.mark.release
def test_summary_of_a_long_list_does_not_read_its_yearly_tables() -> None:
    names = ["status_quo", "us_retreat", "tariffs_rise", "china_presses", "hub_exit", "pact_with_taiwan"]
    study = sim.compare(*names, replicates=2, until=2036, workers=1, quick=True)
    results = replace(study.material, read_values=lambda selected: pytest.fail(f"{selected.key} was read"))
    assert "pact" in build_summary(results, "pact_with_taiwan").headline.text


@pytest.mark.slow
def test_invitee_that_nearly_always_refuses_is_named() -> None:
    text = read_headline(sim.compare("status_quo", "pact_with_india", **SMALL)).text
    assert "The pact is refused by India in nearly every run." in text


@pytest.mark.slow
def test_pact_on_a_condition_needs_the_hub_too() -> None:
    pact = build_summary(sim.run("pact_after_crisis", **SMALL).material).pact
    assert pact is not None
    assert pact.quorum_sentence == "The pact needs all 3 and the US."


@pytest.mark.slow
@pytest.mark.parametrize(("subject", "words"), [("trust.end.Japan", "Trust"), ("alignment.ASEAN", "ASEAN")])
def test_page_explains_a_subject_that_has_no_causes(subject: str, words: str) -> None:
    baseline = {"extends": "asian_nato", "horizon": 2032}
    scenario = {"extends": "asian_nato_with_tariffs", "horizon": 2032, "subject": subject}
    answer = answer_explorer_request({"against": baseline, "scenario": scenario, "worlds": 30, "split": "headline"})
    assert answer["split"]["subject"] == "headline"
    assert words in str(answer["split"]["finding"])
