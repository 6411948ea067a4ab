"""Test the values that levers give to a candidate."""

from __future__ import annotations

import pytest

from sim.errors import InputError
from sim.extras.analyses.advice.candidates import AdviceScenarioFactory
from sim.extras.analyses.advice.lever_files import read_lever_file, summarise_lever_file
from sim.scenario.effective import EffectiveValues
from sim.scenario.loader import load_scenario


def test_group_levers_reach_the_countries_without_a_value_of_their_own(tmp_path, evidence) -> None:
    path = tmp_path / "levers.yaml"
    path.write_text("levers: {all.trust_in_us: [0.2, 0.8], allies.defence_effort: [2, 4]}\n", encoding="utf-8")
    baseline = load_scenario("status_quo", ["Japan.trust_in_us=0.3"], evidence)
    candidates = AdviceScenarioFactory(baseline, read_lever_file(str(path)), evidence)

    values = EffectiveValues(candidates.build_scenario((0.8, 4)))
    assert [values[f"countries.{code}.hub_trust"].value for code in ("JPN", "KOR")] == [0.3, 0.8]
    assert values["countries.KOR.defence_effort"].value == 4


DUTY = "policies: [{id: duty, type: tariff, start: 2027, rate: 0}]\n"


def prepare(tmp_path, evidence, text):
    path = tmp_path / "levers.yaml"
    path.write_text(text, encoding="utf-8")
    baseline = load_scenario("status_quo", ["Vietnam.tariff=0.5%"], evidence)
    return AdviceScenarioFactory(baseline, read_lever_file(str(path), baseline), evidence).prepare()


@pytest.mark.parametrize(
    ("text", "advice"),
    [
        (DUTY + "levers: {duty.rate: [0.1, 0.3]}", "write 10%,30% or 0.1%,0.3%"),
        (DUTY + "levers: {duty.rate: {low: 0, high: 0.3}}", "write {low: 0, high: 30%} or"),
        (DUTY.replace("rate: 0", "rate: 0.3") + "levers: {policies.duty: [off, on]}", "write 30% or 0.3%"),
        ("levers: {Japan.tariff: {values: [0.1, 0.3]}}", "write 10%,30% or"),
        ("levers: {allies.defence_effort: [0.02, 0.05]}", "write 2%,5% or 0.02%,0.05%"),
        ("levers: {Japan.trust_in_us: [+0.1, +0.2]}", "write 0.1 for the new value"),
    ],
)
def test_ambiguous_number_is_refused_by_advise_and_by_check(tmp_path, evidence, text, advice) -> None:
    with pytest.raises(InputError, match=rf"levers.yaml:\d+.*{advice}"):
        prepare(tmp_path, evidence, text)
    with pytest.raises(InputError, match=advice):
        summarise_lever_file(tmp_path / "levers.yaml")


@pytest.mark.parametrize(
    ("lever", "values"),
    [
        ("duty.rate: [0.1%, 0.3%]", [0.1, 0.3]),
        ("duty.rate: [0.5, 30]", [0.5, 30]),
        ("duty.rate: {low: 0, high: 30%, step: 15%}", [0, 15, 30]),
        ("duty.change: {low: 0, high: 0.5 points}", [0, 0.5]),
        ("Japan.tariff: {low: 0, high: 0.3%}", [0, 0.3]),
        ("Japan.trade_dependence: {low: 10%, high: 30%}", [10, 30]),
        ("Japan.trust_in_us: {low: 10%, high: 30%}", [0.1, 0.3]),
    ],
)
def test_explicit_spelling_gives_its_number(tmp_path, evidence, lever, values) -> None:
    candidates = prepare(tmp_path, evidence, f"{DUTY}levers: {{{lever}}}")
    assert list(candidates.space.list_ranges().values()) == [values]


@pytest.mark.parametrize(
    ("lever", "values"),
    [("pact.preparedness: {low: 10%, high: 80%}", [0.1, 0.8]), ("duty.rate: [0%, 30%]", [0, 30])],
)
def test_check_reads_the_unit_of_a_policy_that_only_the_baseline_has(tmp_path, lever, values) -> None:
    path = tmp_path / "levers.yaml"
    path.write_text(f"levers: {{policies.{lever}}}", encoding="utf-8")
    _, ranges = summarise_lever_file(path)
    assert list(ranges.values()) == [values]
