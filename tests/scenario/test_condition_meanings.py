"""A condition gives the result that it states, or a note says how it is read."""

import pytest
import yaml

import sim
from sim.errors import InputError
from sim.output.ranking.ranking_matrix import RankingMatrix
from sim.scenario.comparison.input_warnings import describe_scenario_warnings
from sim.scenario.files.catalogue import list_scenarios
from sim.scenario.loader import load_scenario
from sim.scenario.reactions import Spell, build_reaction_schedule
from sim.scenario.schedule import build_time_grid
from sim.scenario.wording import description
from sim.studies.analysis.runs.selection import select_run

TARIFF = "{type: tariff, change: 25, %s}"
RATE = "{type: tariff, rate: %s}"


def define(*policies, extends="status_quo", **keys):
    return {"name": "mine", "extends": extends, "policies": [yaml.safe_load(entry) for entry in policies], **keys}


def list_notes(source):
    scenario = load_scenario(source)
    return list(describe_scenario_warnings([scenario], scenario.evidence))


def apply_to_vietnam(policies, start):
    """Return the levers and their grid if the first policy's condition holds for Vietnam alone, from a year on."""
    scenario = load_scenario(define(*policies))
    schedule = build_reaction_schedule(scenario, build_time_grid(scenario.evidence, scenario))
    return schedule.apply([(Spell(0, start, 2046.0), "VNM")]), schedule.grid


# --- Overlapping rates ---


@pytest.mark.parametrize(
    ("reacting", "dated", "start", "expected"),
    [
        ("50", "0, start: 2032", 2027, (50, 0)),  # the one that started last holds
        ("50", "20, start: 2027", 2030, (50, 50)),
        ("50", "10, countries: [VNM]", 2030, (10, 10)),  # one that names a country beats one for all
        ("50, countries: [VNM, THA]", "0, start: 2032", 2027, (50, 50)),
        ("50, exclusive: true", "10, exclusive: true, countries: [VNM, THA]", 2030, (10, 10)),
        ("50, exclusive: true, countries: [VNM, THA]", "10, exclusive: true, countries: [VNM]", 2030, (10, 10)),
    ],
)
def test_a_rate_that_is_tested_for_each_country_keeps_its_rank(reacting, dated, start, expected):
    levers, grid = apply_to_vietnam([RATE % f"{reacting}, when: alignment < 0.3", RATE % dated], start)
    rates = levers.tariff + grid.duties
    assert rates[[2031 - 2026, 2033 - 2026], grid.countries.index("VNM")] == pytest.approx(expected)
    assert 50 not in rates[:, grid.countries.index("THA")].round(6)


@pytest.mark.parametrize(
    ("upper", "lower", "ties"),
    [
        ("while: alignment < 0.3", "while: alignment < 0.6", True),
        ("when: alignment < 0.3", "start: 2030", True),
        ("while: alignment < 0.3", "while: alignment >= 0.3 and alignment < 0.6", False),
        ("while: war", "while: not war", False),
        ("when: war, countries: [JPN]", "when: war, countries: [KOR]", False),
        ("when: war, countries: [JPN]", "when: war", False),
        ("when: war, start: 2031", "start: 2030", False),
    ],
)
def test_a_tie_between_rates_names_the_winner(upper, lower, ties):
    notes = list_notes(define(RATE % f"50, id: high, {upper}", RATE % f"15, id: low, {lower}"))
    assert [("policies.low, whose rate of 15% then holds" in note) for note in notes] == [True] * ties


# --- Reading ---


@pytest.mark.parametrize(
    ("content", "is_reported"),
    [
        ("extends: [pact_after_crisis, china_punishes_members]", True),
        ("extends: both.yaml", True),
        ("extends: replaced.yaml", True),
        ("extends: both.yaml\npolicies: [{id: pact, when: war}]", False),
        ("extends: both.yaml\npolicies: [{id: pact, remove: true}]", False),
        ("extends: [china_punishes_members, pact_after_crisis]", False),
    ],
)
def test_a_condition_that_is_lost_through_extends_is_reported(tmp_path, content, is_reported):
    replaced = "extends: pact_after_crisis\npolicies: [{id: pact, type: formal_pact, invited: [JPN, AUS]}]"
    files = {"both": "extends: [pact_after_crisis, china_punishes_members]", "replaced": replaced, "mine": content}
    for name, text in files.items():
        (tmp_path / f"{name}.yaml").write_text(text)
    notes = load_scenario(tmp_path / "mine.yaml").notes
    assert any(note.startswith("policies.pact.when (serious_crisis") for note in notes) == is_reported


def test_parents_conflict_through_their_own_parents(tmp_path):
    files = {"a": "extends: status_quo\nseed: 1", "b": "extends: status_quo\nseed: 2", "child_of_a": "extends: a.yaml"}
    for name, text in {**files, "mine": "extends: [child_of_a.yaml, b.yaml]"}.items():
        (tmp_path / f"{name}.yaml").write_text(text)
    (note,) = load_scenario(tmp_path / "mine.yaml").notes
    assert note.startswith("seed is taken from ")
    assert "b.yaml:2" in note.partition("overriding")[0]


@pytest.mark.parametrize("written", ["! member", '! "member"', '"!member"', "! (member)"])
def test_a_leading_exclamation_mark_means_not(tmp_path, written):
    file = tmp_path / "mine.yaml"
    file.write_text(f"extends: asian_nato\npolicies:\n  - type: tariff\n    change: 25\n    while: {written}\n")
    scenario = load_scenario(file)
    (reaction,) = build_reaction_schedule(scenario, build_time_grid(scenario.evidence, scenario)).reactions
    assert str(reaction.condition) == "not member"


@pytest.mark.parametrize("field", ["countries: ! [Japan]", "exclusive: ! true", "while: !member"])
def test_an_exclamation_mark_is_never_dropped(tmp_path, field):
    file = tmp_path / "mine.yaml"
    file.write_text(f"extends: asian_nato\npolicies:\n  - type: tariff\n    change: 25\n    {field}\n")
    with pytest.raises(InputError, match=r"mine\.yaml:5"):
        load_scenario(file)


@pytest.mark.parametrize(
    ("typed", "plain"),
    [
        ("taiwan.hazard*=2", "taiwan_strait.hazard*=2"),
        ("South China Sea.hazard*=2", "south_china_sea.hazard*=2"),
        ("boycott.duration=5 years", "boycott.duration=5"),
    ],
)
def test_an_override_takes_everyday_notation(typed, plain):
    first, second = (load_scenario("china_punishes_members", [override]).resolved() for override in (typed, plain))
    assert first == second != load_scenario("china_punishes_members").resolved()


# --- Notes ---

WITH_PACT = {"extends": "asian_nato"}
QUARTERS = {"step": 0.25, "horizon": 2032}


@pytest.mark.parametrize(
    ("fields", "keys", "advice"),
    [
        ("when: war.south_china_sea and not hub_fights", {}, "only together with 'war.taiwan_strait'"),
        ("when: alignment.all < 0.38", {}, "add 'and not conquered.TWN'"),
        ("when: member.all", WITH_PACT, "for all of them, write 'member.all == 1'"),
        ("when: not nuclear.allies", {}, "any of the 4 countries"),
        ("while: posture == ally or pact", WITH_PACT, "write 'member'"),
        ("while: year == 2030", QUARTERS, "write 'year >= 2030 and year < 2031'"),
        ("when: year > 2030", QUARTERS, "write 'year >= 2031'"),
        ("when: member", {}, "has no effect: 'member' never holds, as no pact is offered"),
        ("when: member.all == 1", WITH_PACT, "never holds, as a pact is offered only to AUS, JPN, PHL"),
        ("when: member, countries: [India]", WITH_PACT, "has no effect"),
        ("when: members > 3", WITH_PACT, "has no effect"),
        ("when: year > 2050", {}, "has no effect: 'year > 2050' never holds"),
        ("when: year == 2045", {}, "the policy reads the years 2026 to 2044"),
        ("when: crisis > 1", {}, "has no effect: 'crisis > 1' never holds"),
        ("when: conquered.Japan", {}, "only TWN can be conquered"),
        ("when: trust < 0.3 and trust > 0.6", {}, "has no effect: its tests exclude each other"),
        ("when: war or pact_in_force", {}, "'pact_in_force' never holds"),
        ("while: not member", {}, "'member' never holds"),
    ],
)
def test_a_doubtful_condition_gets_one_note_with_advice(fields, keys, advice):
    (note,) = list_notes(define(TARIFF % fields, **keys))
    assert advice in note


@pytest.mark.parametrize(
    ("fields", "keys"),
    [
        ("when: war.Korea or war.TWN or war.KOR >= 1", {}),
        ("when: war.taiwan and not hub_fights", {}),
        ("when: alignment.allies < 0.6 or trust.all < 0.3", {}),
        ("when: alignment.all < 0.38 and not conquered.TWN", {}),
        ("when: member.all > 0 or member.allies >= 50%", WITH_PACT),
        ("while: posture != ally", {}),
        ("while: posture != ally", WITH_PACT),
        ("while: posture != ally and not member", WITH_PACT),
        ("while: posture == ally or member", WITH_PACT),
        ("while: posture != ally, countries: [Korea]", WITH_PACT),
        ("while: posture == hedge and pact", WITH_PACT),
        ("while: year == 2030", {}),
        ("when: year == 2030", QUARTERS),
        ("while: year >= 2030 and year < 2031", QUARTERS),
        ("while: defence_spending < 2% or effort < 1.5 or trade_loss > 0.05%", {}),
    ],
)
def test_a_harmless_condition_gets_no_note(fields, keys):
    assert list_notes(define(TARIFF % fields, **keys)) == []


@pytest.mark.parametrize(
    ("condition", "pact", "advice"),
    [
        ("war.South Korea", "led: true", "write 'war.korea'; for this meaning, 'war.South Korea >= 1'"),
        ("war.PHL == false", "led: true", "write 'not war.south_china_sea'; for this meaning, 'war.PHL < 1'"),
        ("posture != ally", "led: false", "count them, write 'posture != ally and not member'"),
        ("posture.Japan == US ally", "led: false", "count them, write 'posture.Japan == ally or member.JPN'"),
    ],
)
def test_an_ambiguous_condition_is_refused_with_both_spellings(condition, pact, advice):
    scenario = define(TARIFF % f"while: {condition}", f"{{id: pact, {pact}}}", **WITH_PACT)
    with pytest.raises(sim.InputError) as error:
        sim.load_scenario(scenario)
    assert advice in str(error.value)


@pytest.mark.slow
@pytest.mark.parametrize("announced", ["false", "true"])
@pytest.mark.parametrize(("condition", "members_pay"), [("posture != ally", False), ("posture == ally", True)])
def test_members_of_a_pact_with_the_us_are_allies(condition, members_pay, announced):
    tariff = f"{{type: tariff, change: 25, start: 2029, while: {condition}, announced: {announced}}}"
    scenario = define(tariff, "{id: pact, in_force: true}", **WITH_PACT, horizon=2030)
    countries = sim.run(scenario, replicates=2, workers=1).table("countries").query("year == 2030")
    members = countries.query("posture == 'pact'")
    assert len(members) == 6
    assert (members["tariff_loss"] > 0).tolist() == [members_pay] * 6


@pytest.mark.slow
def test_builtin_scenarios_with_conditions_get_no_note():
    names = [
        entry.name for entry in list_scenarios() if "react" in entry.name or " when: " in entry.path.read_text("utf-8")
    ]
    assert len(names) >= 2
    assert [note for name in (*names, "us_punishes_drift") for note in list_notes(name)] == []


# --- Finished runs ---

WAR = define("{type: war, flashpoints: [taiwan], when: crisis.taiwan}", horizon=2035)


@pytest.fixture(scope="module")
def study():
    scenarios = (define(horizon=2035) | {"name": "baseline"}, WAR)
    return sim.compare(*scenarios, replicates=40, workers=1)


def read_last_year(study, code):
    return (
        study.table("countries")
        .query(f"scenario == 'mine' and year == 2035 and country == '{code}'")
        .set_index("replicate")
    )


@pytest.mark.slow
def test_where_takes_the_conditions_of_policies(study):
    taiwan, japan = read_last_year(study, "TWN"), read_last_year(study, "JPN")
    places = study.table("flashpoints").query("scenario == 'mine' and flashpoint == 'taiwan_strait'")
    mean_effort = (
        study.table("countries").query("scenario == 'mine' and country == 'JPN'").groupby("replicate")["effort"].mean()
    )
    expected = {
        "conquered.Taiwan": taiwan["fallen"] == 1,
        "not conquered.Taiwan or effort.Japan > 1.6%": (taiwan["fallen"] == 0) | (mean_effort > 1.6),
        'posture.Taiwan == "US partner"': taiwan["posture"] == "network",
        "war.taiwan and Japan.government > 0": (places.groupby("replicate")["severity"].max() == 3)
        & (japan["government"] > 0),
    }
    for text, matches in expected.items():
        assert 0 < matches.sum() < 40
        assert select_run(study.store, where=text).n_candidates == matches.sum(), text


@pytest.mark.slow
def test_where_keeps_an_impossible_number_and_says_how_it_is_read(study):
    selected = select_run(study.store, where="alignment.Japan < 80")
    assert selected.n_candidates == 40
    assert "alignment.Japan < 0.8" in selected.notes[0]


@pytest.mark.parametrize(
    ("text", "advice"),
    [("trade_dependence.Japan > 0.2", "write 20%"), ("effort > 0.02", "write 2%"), ("war.KOR", "'war.KOR >= 1'")],
)
def test_where_refuses_what_a_policy_does(study, text, advice):
    with pytest.raises(sim.InputError, match=advice):
        select_run(study.store, where=text)


@pytest.mark.slow
def test_a_war_on_a_condition_has_a_result_on_the_screen_and_in_the_matrix(study):
    final = study.table("countries").query("year == 2035 and country == 'TWN'").groupby("scenario", observed=True)
    before, after = (int(100 * (1 - final["fallen"].mean()[name]) + 0.5) for name in ("baseline", "mine"))
    assert f"Taiwan is unconquered in 2035 in {after}% of runs, instead of {before}%." in " ".join(str(study).split())
    conquered = RankingMatrix(study.material).wars[0]
    assert conquered.name == "Taiwan conquered"
    assert abs(int(conquered.cells["mine"].removesuffix("%")) - (100 - after)) <= 1


@pytest.mark.slow
def test_a_pact_that_all_join_on_a_condition_has_a_chance_in_the_matrix():
    pact = define("{type: formal_pact, invited: [JPN, AUS], in_force: true, when: serious_crisis}", horizon=2030)
    study = sim.compare(define(horizon=2030) | {"name": "baseline"}, pact, replicates=20, workers=1)
    share = study.table("theatre").query("scenario == 'mine' and year == 2030")["pact_in_force"].mean()
    assert RankingMatrix(study.material).pacts[1].cells == {"mine": f"{share:.0%}"}


def test_a_scenario_is_validated_once_to_describe_all_its_conditions(monkeypatch):
    resolved = load_scenario(define(*(TARIFF % f"when: trust < 0.{digit}1" for digit in range(1, 6)))).resolved()
    calls = []
    validate = description.validate_scenario
    monkeypatch.setattr(description, "validate_scenario", lambda *arguments: calls.append(1) or validate(*arguments))
    assert "trust < 0.11" in description.get_or_generate_scenario_texts(resolved).sentence
    assert len(calls) == 1
