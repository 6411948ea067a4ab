"""A headline states the effect that matters, and says what its numbers cover. Expected numbers come from the runs."""

from __future__ import annotations

from typing import Any

import pytest

import sim
from sim.errors import InputError
from sim.output.compare.answer.build import build_summary
from sim.output.compare.answer.moves import is_moved_by_membership
from sim.output.compare.answer.parts import Change, Headline

SIZE: dict[str, Any] = {"replicates": 30, "until": 2031, "workers": 1}
QUICK: dict[str, Any] = {**SIZE, "quick": True}
LONG: dict[str, Any] = {**QUICK, "until": 2045}
NO_TROOPS_IN_JAPAN = {"type": "troop_change", "change": "-100%", "countries": ["JPN"]}
TARIFF_ON_JAPAN = {"type": "tariff", "change": 100, "countries": ["JPN"]}
IMPOSED = {"id": "pact", "in_force": True}


def read_headline(study: Any) -> Headline:
    return build_summary(study.material).headline


def read_means(study: Any, column: str, rows: str) -> list[float]:
    """Return a column's mean over some rows of the yearly table, in each scenario."""
    means = study.table("countries").query(rows).groupby("scenario", observed=True)[column].mean()
    return [float(means[name]) for name in study.scenarios]


def unwrap(screen: object) -> str:
    return " ".join(str(screen).split())


# --- Invited countries ---


@pytest.mark.parametrize(
    ("before", "after", "more_members", "expected"),
    [
        (0.8, 0.84, 0.2, True),  # a fifth of the way to +1
        (0.84, 0.8, -0.2, True),
        (0.8, 0.6, 0.2, False),
        (0.8, 0.2, -0.2, False),
        (0.4, 0.7, 0.01, False),
    ],
)
def test_membership_explains_only_a_move_of_its_size_and_sign(
    before: float, after: float, more_members: float, expected: bool
) -> None:
    move = Change(before, after, after - before, True, "", after - before, after - before)
    assert is_moved_by_membership(move, more_members) == expected


@pytest.mark.slow
def test_fall_of_an_invitee_leads_the_moves_in_a_study_and_on_the_page() -> None:
    offer = {"extends": "asian_nato", "policies": [NO_TROOPS_IN_JAPAN]}
    study = sim.compare("status_quo", offer, **QUICK)
    before, after = read_means(study, "alignment", "country == 'JPN' and year == 2031")
    assert f"led by Japan (alignment {after:.2f}, instead of {before:.2f})" in read_headline(study).text

    horizon = {"horizon": {"end": 2031}}
    request = {"scenario": offer | horizon, "against": {"extends": "status_quo", **horizon}}
    page = sim.answer({**request, "worlds": 30, "explain": False})
    assert "led by Japan (alignment " in page["say"]["lines"][0]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("policies", "is_outside"),
    [([IMPOSED], True), ([IMPOSED, TARIFF_ON_JAPAN], False), ([{"type": "hub_exit"}], False)],
    ids=["members rise by joining", "a member falls", "no pact can exist"],
)
def test_outside_the_pact_is_said_only_of_outsiders(policies: list[Any], is_outside: bool) -> None:
    study = sim.compare("status_quo", {"extends": "asian_nato", "policies": policies}, **LONG)
    headline = read_headline(study).text
    assert "(alignment " in headline
    assert ("outside the pact" in headline) == is_outside
    if is_outside:
        assert "Australia" not in headline


@pytest.mark.slow
@pytest.mark.release
def test_an_occasional_member_is_not_said_to_be_outside_the_pact() -> None:
    pact = {"id": "pact", "invited": ["AUS", "JPN", "KOR", "PHL"], "quorum": 3}
    tariff = {"type": "tariff", "countries": ["KOR"], "rate": 30, "start": 2027}
    study = sim.compare("status_quo", {"extends": "asian_nato", "policies": [pact, tariff]}, replicates=100, workers=1)
    assert 0.1 < study.difference("member", of="Korea").value < 0.5
    headline = read_headline(study).text
    assert "South Korea" in headline
    assert "outside the pact" not in headline


# --- A pact whose chance does not change ---


@pytest.mark.slow
def test_clear_move_comes_before_a_pact_that_does_not_change() -> None:
    sets = ["Vietnam.trust_in_us=0.1", "Korea.trade_dependence=30"]
    study = sim.compare("asian_nato", sets=sets, **QUICK)
    headline = read_headline(study)
    assert headline.sentences[0].startswith("In 2031, Vietnam (alignment ")
    assert headline.sentences[1].endswith("no clear change.")
    assert headline.focus.selected.key == "alignment.end.VNM"
    assert str(sim.explain(study)).startswith("Vietnam's alignment in 2031 is ")


@pytest.mark.release
def test_sweep_leads_with_a_clear_move_before_a_pact_that_does_not_change() -> None:
    vary = {"Vietnam.trust_in_us": [0.1, 0.4], "Korea.trade_dependence": [20, 30]}
    screen = unwrap(sim.sweep("asian_nato", vary=vary, **SIZE))
    assert screen.index("Vietnam's alignment in 2031 is") < screen.index("The pact's chance by 2031")


@pytest.mark.release
def test_first_hint_gives_the_other_order_if_the_baseline_has_the_policy(run_cli) -> None:
    size = ("--runs", "2", "--until", "2028", "--quick", "--no-figures")
    lines = run_cli("compare", "asian_nato", "status_quo", *size).out.splitlines()
    assert lines[-4].startswith("Saved:")
    assert lines[-3] == "Reverse: pactsim compare status_quo asian_nato --until 2028"
    assert "Reverse:" not in run_cli("compare", "status_quo", "asian_nato", *size).out


# --- Demands for spending ---


def demand(*countries: str, target: str = "3.5%") -> dict[str, Any]:
    return {"type": "burden_demand", "target": target, "countries": list(countries)}


@pytest.mark.slow
@pytest.mark.parametrize("code", ["AUS", pytest.param("IND", marks=pytest.mark.slow)])
def test_demand_on_one_country_leads_with_its_spending(code: str) -> None:
    study = sim.compare("status_quo", {"extends": "status_quo", "policies": [demand(code)]}, **SIZE)
    before, after = read_means(study, "effort", f"country == '{code}'")
    headline = read_headline(study)
    assert after - before < 0.3  # too small for a headline without the demand
    assert headline.sentences[0].endswith(f"is {after:.2f}% of GDP, instead of {before:.2f}%.")
    assert headline.focus.selected.key == f"effort.mean.{code}"


@pytest.mark.slow
def test_demand_among_other_changes_to_a_country_follows_its_alignment() -> None:
    scenario = {"extends": "status_quo", "policies": [demand("JPN"), TARIFF_ON_JAPAN]}
    first, *_, last = read_headline(sim.compare("status_quo", scenario, **QUICK)).sentences
    assert first.startswith("Japan's alignment in 2031 is ")
    assert last.startswith("Mean defence spending to 2031 in Japan is ")


@pytest.mark.sample(4)
@pytest.mark.slow
@pytest.mark.parametrize(
    "scenario",
    [
        {"extends": "status_quo", "policies": [demand("AUS", "IND")]},
        {"extends": "status_quo", "policies": [demand("AUS", "IND", target="0.5%")]},
        {"extends": "status_quo", "subject": "effort.India", "policies": [demand("AUS", "IND")]},
        {"extends": "asian_nato", "policies": [demand("AUS"), NO_TROOPS_IN_JAPAN]},
    ],
    ids=["two countries", "no effect", "with a subject", "beside larger effects"],
)
def test_headline_of_any_demand_names_spending(scenario: dict[str, Any]) -> None:
    assert read_headline(sim.compare("status_quo", scenario, **QUICK)).text.count("defence spending") == 1


@pytest.mark.release
def test_run_and_sweep_of_a_demand_name_spending() -> None:
    scenario = {"extends": "status_quo", "policies": [demand("AUS")]}
    assert read_headline(sim.run(scenario, **SIZE)).text.startswith("Australia's mean defence spending to 2031")
    sweep = sim.sweep(scenario, vary={"burden_demand.target": ["2.5%", "4%"]}, **SIZE)
    assert "Australia's mean defence spending to 2031" in unwrap(sweep)


# --- What a number covers ---


@pytest.mark.slow
@pytest.mark.sample(2)
@pytest.mark.parametrize(("others", "is_alone"), [([], True), ([{"type": "tariff", "change": 40}], False)])
def test_if_all_join_is_said_only_of_the_pact_alone(others: list[Any], is_alone: bool) -> None:
    scenario = {"extends": "asian_nato", "policies": [IMPOSED, *others]}
    study = sim.compare("status_quo", scenario, **{**LONG, "replicates": 100})
    finding = str(sim.explain(study, outcome="crises"))
    assert finding.startswith("If all join, there are" if is_alone else "There are")


@pytest.mark.slow
@pytest.mark.parametrize(("keep", "remark"), [(10, " That covers 10 of the runs."), (30, "")])
def test_subject_from_the_kept_runs_gives_their_number(run_cli, tmp_path, keep: int, remark: str) -> None:
    (tmp_path / "dated.yaml").write_text("extends: tariffs_rise\nsubject: crises@2028\n", encoding="utf-8")
    options = ("--runs", "30", "--keep", str(keep), "--until", "2029", "--no-figures")
    screen = unwrap(run_cli("compare", "status_quo", str(tmp_path / "dated.yaml"), *options).out)
    assert "The number of crises to 2028 is" in screen
    assert ("That covers" in screen) == bool(remark)
    assert remark in screen


# --- Names of subjects ---


@pytest.mark.sample(3)
@pytest.mark.slow
@pytest.mark.parametrize(
    ("subject", "policy", "opening"),
    [
        ("member.Japan", IMPOSED, "Japan's chance of being a pact member in 2031 is 100%, instead of 0%."),
        ("signed.Japan", IMPOSED, "Pact signed (Japan) in 2031 (% of runs): 100%, instead of 0%."),
        ("gdp.China", {"type": "tariff", "countries": ["China"], "change": 60}, "GDP of China in 2031 (billion"),
    ],
)
def test_subject_is_named_in_words_or_stands_before_a_colon(subject: str, policy: Any, opening: str) -> None:
    study = sim.compare("status_quo", {"extends": "asian_nato", "subject": subject, "policies": [policy]}, **QUICK)
    assert read_headline(study).text.startswith(opening)


@pytest.mark.slow
def test_yearly_risk_of_conquest_points_to_the_measure_of_the_screen(run_cli, tmp_path) -> None:
    study = sim.compare("status_quo", "tariffs_rise", replicates=2, until=2028, workers=1, results=tmp_path)
    assert "see expected_conquests" in unwrap(run_cli("results", str(study.path), "--outcome", "conquest_risk").out)
    with pytest.raises(InputError, match=r"did you mean 'expected_conquests\.Taiwan'"):
        study.levels("conquest.Taiwan")


# --- The table of changes ---


@pytest.mark.slow
def test_table_of_changes_has_its_unit_unpadded_labels_and_the_year_in_which_a_shock_acts() -> None:
    changed = {
        "extends": "status_quo",
        "countries": {"JPN": {"median_age": 60, "working_age_change": -30}},
        "policies": [{"type": "credibility_shock", "start": 2026, "size": -0.5}],
    }
    study = sim.explain(changed, "JPN", against="status_quo", outcome="capability", replicates=2, until=2028)
    table = str(study).split("\n\n")[1]
    assert "Billion US" in table
    assert "Which change did it?" in table
    assert "→ 60 years" in table
    assert "(2027)" in table
