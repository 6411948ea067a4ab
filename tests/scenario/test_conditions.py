"""The fields `when`, `while` and `duration`: their syntax, their errors, overrides and warnings."""

import itertools
import random
from typing import ClassVar, Literal

import numpy as np
import pytest
import yaml

from sim.errors import InputError
from sim.policy import Policy, builtin
from sim.policy.base import MAX_CONDITION_LENGTH, get_condition
from sim.scenario.comparison.input_warnings import describe_scenario_warnings
from sim.scenario.loader import load_scenario, scenario_from_resolved_dict
from sim.scenario.reactions import MAX_REACTIONS, Spell, build_reaction_schedule
from sim.scenario.schedule import apply_policies_to_neutral_levers, build_time_grid

TARIFF = "{type: tariff, change: 25, %s}"


def load(*policies, sets=(), extends="status_quo"):
    return load_scenario({"extends": extends, "policies": [yaml.safe_load(entry) for entry in policies]}, sets)


def schedule_of(scenario):
    return build_reaction_schedule(scenario, build_time_grid(scenario.evidence, scenario))


def parse(text):
    scenario = load_scenario({"extends": "status_quo", "policies": [{"type": "tariff", "change": 25, "when": text}]})
    return schedule_of(scenario).reactions[0].condition


def list_warnings(scenario):
    return list(describe_scenario_warnings([scenario], scenario.evidence))


def refuse(tmp_path, *policies):
    file = tmp_path / "mine.yaml"
    file.write_text("extends: status_quo\npolicies:\n" + "".join(f"  - {entry}\n" for entry in policies))
    with pytest.raises(InputError) as caught:
        load_scenario(file)
    (problem,) = caught.value.problems
    return problem


# --- Syntax ---


def test_the_manuals_examples_load_and_survive_storage():
    scenario = load(
        "{type: embargo, share: 0.3, when: member, duration: 3}",
        "{type: tariff, change: 25, countries: [allies], while: alignment < 0.6}",
        "{type: troop_change, change: -1, countries: [Korea], when: nuclear.Korea}",
        "{type: formal_pact, invited: [AUS, JPN, PHL], when: serious_crisis.south_china_sea}",
        "{type: war, flashpoints: [taiwan], when: pact_in_force, us_response: stays_out}",
    )
    assert [reaction.is_by_country for reaction in schedule_of(scenario).reactions] == [True, True, False, False, False]
    assert scenario.policies[4].flashpoints == ("taiwan_strait",)
    assert scenario.resolved()["policies"][1]["while"] == "alignment < 0.6"
    assert scenario_from_resolved_dict(scenario.resolved(), scenario.evidence) == scenario
    assert list_warnings(scenario) == []


@pytest.mark.parametrize(
    ("text", "table", "column", "units", "comparison"),
    [
        ("member", "countries", "member", (), "> 0.0"),
        ("member == false", "countries", "member", (), "<= 0.0"),
        ("trust_in_us of South Korea < 40%", "countries", "trust", ("KOR",), "< 0.4"),
        ("defence_spending.Japan>=3%", "countries", "effort", ("JPN",), ">= 3.0"),
        ("alignment.allies <= -0.25", "countries", "alignment", ("AUS", "JPN", "KOR", "PHL"), "<= -0.25"),
        ("posture==hedge", "countries", "posture", (), "== 1"),
        ("posture.India != 'ally'", "countries", "posture", ("IND",), "!= 3"),
        ("administration == america_first", "theatre", "administration", (), "== 0"),
        ("pact", "theatre", "pact_in_force", (), "> 0.0"),
        ("year >= 2030", "theatre", "year", (), ">= 2030.0"),
        ("war", "flashpoints", "war", (), "> 0.0"),
        ("war.Taiwan", "flashpoints", "war", ("taiwan_strait",), "> 0.0"),
        ("Japan.trust_in_us ≤ 40%", "countries", "trust", ("JPN",), "<= 0.4"),
        ("S. Korea.alignment < \N{MINUS SIGN}0.2", "countries", "alignment", ("KOR",), "< -0.2"),
        ('posture == "US partner"', "countries", "posture", (), "== 2"),
        ("posture ≠ “US ally”", "countries", "posture", (), "!= 3"),
        ('administration == "America First"', "theatre", "administration", (), "== 0"),
        ("war.Japan >= 1", "countries", "war", ("JPN",), ">= 1.0"),
        ("deterrence.Korea < 0.5", "countries", "deterrence", ("KOR",), "< 0.5"),
        ("defenders_prevail.korea < 0.5", "flashpoints", "deterrence", ("korea",), "< 0.5"),
    ],
)
def test_a_name_reads_its_column(text, table, column, units, comparison):
    test = parse(text)
    assert (test.value.table, test.value.column.name, tuple(sorted(test.value.units))) == (table, column, units)
    assert str(test.comparison) == comparison


@pytest.mark.slow
def test_and_or_not_bind_as_in_logic():
    """Random conditions have the truth table that Python gives the same text."""
    names = ("member", "nuclear", "changed")
    cases = np.array(list(itertools.product((0.0, 1.0), repeat=3))).T
    generator = random.Random(59)

    def write(depth):
        if depth == 0:
            return generator.choice(names)
        form = generator.choice(["{} and {}", "{} or {}", "not {}", "({} or {})", "not ({} and {})"])
        return form.format(write(depth - 1), write(depth - 1))

    for text in (write(3) for _ in range(25)):
        expected = [bool(eval(text, dict(zip(names, case, strict=True)))) for case in cases.T]
        assert parse(text).evaluate(lambda value: cases[names.index(value.column.name)]).tolist() == expected, text


# --- Errors ---


@pytest.mark.parametrize(
    ("policy", "message", "suggestion"),
    [
        (TARIFF % "when: alignmnt < 0.6", "unknown name", "alignment"),
        (TARIFF % "when: Japan.alignmnt < 0.6", "unknown name", "Japan.alignment"),
        (TARIFF % "when: CHANGE(alignment) < 0", "only its own run", None),
        (TARIFF % "when: alignment.Japn < 0.6", "unknown country", "Japan"),
        (TARIFF % "when: alignment.end < 0.6", "takes no '.end'", "alignment"),
        (TARIFF % "when: alignment < 60", "between -1 and 1", "alignment < 0.6"),
        (TARIFF % "when: gdp > 3%", "no share or percentage", "gdp > 3"),
        (TARIFF % "when: export_share > 0.3", "write 30%", None),
        (TARIFF % "when: alignment", "is a number", None),
        (TARIFF % "when: posture = hedge", "does not compare", "=="),
        (TARIFF % "when: posture == hedg", "unknown posture", "hedge"),
        (TARIFF % "when: posture.allies == ally", "name one country", None),
        (TARIFF % "when: pact_in_force.Japan", "whole region", "pact_in_force"),
        (TARIFF % "when: hazard > 1", "needs a flashpoint", "hazard.east_china_sea"),
        (TARIFF % "when: member && war", "expected 'and', 'or' or the end", None),
        (TARIFF % "when: print(1)", "unknown name", None),
        (TARIFF % "when: 2030", "belongs under 'start'", None),
        (TARIFF % "if: member", "unknown key", "when"),
        (TARIFF % "when: member, while: member", "keep one", None),
        (TARIFF % "while: member, duration: 3", "remove 'duration'", None),
        (TARIFF % "end: 2030, duration: 3", "keep one", None),
        (TARIFF % "when: member, start: 2026, end: 2026", "can never act", None),
        (TARIFF % f"when: {'(' * 200}member", "nested at most", None),
        (TARIFF % f"when: {'war or ' * 80}war", f"at most {MAX_CONDITION_LENGTH}", None),
        ("{type: war, flashpoints: [korea], while: crisis}", "use 'when'", None),
        ("{type: war, flashpoints: [korea], severity: minor, us_response: fights}", "no response", None),
        ("{type: war, flashpoints: [korea], when: member}", "as in member.AUS", None),
        ("{type: formal_pact, invited: [JPN, AUS], when: trust < 0.4}", "as in trust.AUS", None),
        ("{type: minilateral, members: [JPN, KOR], depth: 0.2, when: war}", "ties between countries", None),
        ("{type: set_parameter, parameter: heed, value: 1, when: war}", "changes a parameter", None),
        ("{type: government, countries: [JPN], orientation: 0, to: 1, while: war}", "depends on its end", None),
        (
            "{type: grand_bargain, reassurance: 0.4, restraint: 0.2, guarantee: 0, trust: -1, when: trust < 0.4}",
            "does not act on each country separately",
            None,
        ),
    ],
    ids=lambda value: str(value)[-40:],
)
def test_a_mistake_gets_its_line_and_advice(tmp_path, policy, message, suggestion):
    problem = refuse(tmp_path, "{type: coercion, strength: 2}", policy)
    assert (problem.address.file.endswith("mine.yaml"), problem.address.line) == (True, 4)
    assert message in problem.sentence
    assert problem.nearest == suggestion


def test_the_number_of_conditions_is_limited(tmp_path):
    problem = refuse(tmp_path, *[TARIFF % "when: war"] * (MAX_REACTIONS + 1))
    assert (problem.address.line, f"at most {MAX_REACTIONS}" in problem.sentence) == (MAX_REACTIONS + 3, True)


def test_nobody_starts_as_a_member_of_a_pact_that_may_never_be_offered():
    with pytest.raises(InputError, match="the pact depends on a condition"):
        load("{type: formal_pact, invited: [JPN, AUS], when: war}", sets=["Japan.posture=pact"])


def test_a_pact_with_a_condition_cannot_displace_an_alliance():
    alliance = "{type: minilateral, members: [JPN, KOR], depth: 0.5, duty: true}"
    with pytest.raises(InputError, match="which of two alliances"):
        load(alliance, "{type: formal_pact, invited: [JPN, AUS], when: war}")


# --- Dates ---


def test_a_duration_ends_a_dated_policy():
    scenario = load("{type: tariff, change: 10, start: 2028, duration: 2.5}")
    levers = apply_policies_to_neutral_levers(scenario.policies, build_time_grid(scenario.evidence, scenario))
    assert levers.tariff[:6, 0].tolist() == [0, 0, 10, 10, 5, 0]


def test_of_two_rates_the_one_that_started_last_holds():
    scenario = load("{type: tariff, rate: 50, when: war, duration: 2}", "{type: tariff, rate: 20, start: 2027}")
    schedule = schedule_of(scenario)
    rates = schedule.apply([(Spell(0, 2029.0, 2031.0), None)]).tariff + schedule.grid.duties
    assert rates[1:7, 0] == pytest.approx([20, 20, 50, 50, 20, 20])


def test_a_later_posture_takes_the_place_of_a_decision_for_the_pact():
    stays = "{type: decision, country: JPN, posture: pact, effort: 3}"
    leaves = "{type: decision, country: JPN, posture: hedge, when: war, duration: 2}"
    schedule = schedule_of(load(stays, leaves, extends="asian_nato"))
    levers = schedule.apply([(Spell(2, 2029.0, 2031.0), None)])
    japan = schedule.grid.countries.index("JPN")
    assert levers.signature[1:7, japan].tolist() == [1, 1, 0, 0, 1, 1]
    assert levers.effort[1:7, japan].tolist() == [3] * 6


def test_a_condition_cannot_take_a_country_out_of_an_imposed_pact(tmp_path):
    pact = "{type: formal_pact, invited: [JPN, AUS], in_force: true, %s}"
    hedges = "{type: decision, country: JPN, posture: hedge, %s}"
    assert "fixes the posture of JPN" in refuse(tmp_path, pact % "start: 2030", hedges % "when: war").sentence
    load(pact % "start: 2030", hedges % "when: war, end: 2029")
    load(pact % "when: war", hedges % "start: 2027")


# --- Overrides ---


@pytest.mark.parametrize(
    ("fields", "override", "expected"),
    [
        ("when: war, duration: 3", "tariff.duration=5", {"when": "war", "duration": 5}),
        ("when: war, duration: 3", "duration*=2", {"when": "war", "duration": 6}),
        ("when: war, duration: 3", "tariff.while=posture == hedge", {"while": "posture == hedge"}),
        ("when: war, end: 2040", "tariff.duration=3", {"when": "war", "duration": 3, "end": 2040}),
        ("while: war", "policies.0.when=trust < 0.3", {"when": "trust < 0.3"}),
        ("end: 2040", "tariff.duration=3", {"duration": 3}),
        ("duration: 3", "tariff.end=2040", {"end": 2040}),
    ],
)
def test_an_override_replaces_the_fields_that_it_excludes(fields, override, expected):
    (entry,) = load(TARIFF % fields, sets=[override]).resolved()["policies"]
    assert {name: entry[name] for name in ("when", "while", "duration", "end") if name in entry} == expected


@pytest.mark.parametrize(("fields", "earlier"), [("while: war", []), ("start: 2030", ["tariff.while=war"])])
def test_a_duration_does_not_remove_a_condition(fields, earlier):
    with pytest.raises(InputError, match="use 'when', or remove 'duration'"):
        load(TARIFF % fields, sets=[*earlier, "tariff.duration=3"])


def test_a_tariff_on_everyone_is_not_the_one_that_reacts():
    reacting, added = load(TARIFF % "while: war", sets=["all.tariff=10"]).policies
    assert (reacting.change, added.rate, get_condition(added)) == (25, 10, None)


# --- Warnings ---


@pytest.mark.parametrize(
    ("policies", "sets"),
    [
        (["{type: formal_pact, invited: [JPN, AUS], when: war}"], ["pact_anger=0.1", "Japan.ratification_rate=1"]),
        (["{type: tariff, change: 10}", "{type: tariff, change: -10, when: war}"], ["tariff_trust=0.5"]),
        (["{type: hub_exit, when: war}", "{type: formal_pact, invited: [JPN, AUS], start: 2030}"], []),
        (["{type: conquest, countries: [TWN], when: war}", "{type: decision, country: TWN, effort: 5}"], []),
        (["{type: administration, holder: america_first, when: war}"], ["america_first_wins=0.5"]),
        (["{type: formal_pact, invited: [JPN, AUS], when: war}", "{type: decision, country: JPN, sign: true}"], []),
        (["{type: war, flashpoints: [korea], when: crisis, end: 2035}"], []),
    ],
)
def test_a_policy_that_may_act_is_neither_certain_nor_impossible(policies, sets):
    warnings = list_warnings(load(*policies, sets=sets))
    assert [warning for warning in warnings if "effect" in warning or "never" in warning] == []


@pytest.mark.parametrize(
    ("policies", "expected"),
    [
        (["{type: tariff, change: 0, when: war}"], "with these values it changes nothing"),
        (["{type: tariff, change: -50, when: war}"], "if the conditions hold, the tariff is clipped"),
        (["{type: hub_exit, while: war}"], "hub_exit.while does not restore the treaties"),
        (["{type: treaty_offer, countries: [VNM], duration: 2}"], "duration ends only the offer"),
        (["{type: burden_demand, target: 5, when: war, duration: 1.5}"], "rounded up to whole steps, 2 years"),
        (["{type: hub_exit}", "{type: formal_pact, invited: [JPN, AUS], when: war}"], "has left the region"),
        ([TARIFF % "when: war", "{type: tariff, rate: 5, exclusive: true, start: 2026}"], "override it"),
    ],
)
def test_a_policy_that_cannot_act_as_written_gets_a_warning(policies, expected):
    assert any(expected in warning for warning in list_warnings(load(*policies)))


# --- Custom types ---


class Pause(Policy):
    """Reads its own end."""

    example: ClassVar[str] = "{type: pause, start: 2027, end: 2030}"
    type: Literal["pause"]

    @property
    def length(self):
        return (self.end or 2045) - self.start + 1

    def apply(self, levers, grid):
        levers.coercion[grid.starts >= self.start] = self.length


class Rumour(Policy):
    """Acts a year before it starts."""

    example: ClassVar[str] = "{type: rumour, start: 2027}"
    type: Literal["rumour"]

    def apply(self, levers, grid):
        levers.coercion[grid.starts >= self.start - 1] = 2


@pytest.fixture
def custom_types(isolated_plugins):
    builtin.register_policies({"pause": Pause, "rumour": Rumour})


@pytest.mark.usefixtures("custom_types")
def test_a_custom_type_reads_the_dates_of_its_run():
    schedule = schedule_of(load("{type: pause, when: war, end: 2033}"))
    assert schedule.apply([(Spell(0, 2030.0, 2034.0), None)]).coercion[3:5].tolist() == [1, 4]


@pytest.mark.usefixtures("custom_types")
@pytest.mark.parametrize(
    ("policy", "reason"), [("{type: rumour, when: war}", "before its start"), ("{type: pause, while: war}", "its end")]
)
def test_a_custom_type_that_needs_the_future_is_refused(policy, reason):
    with pytest.raises(InputError, match=reason):
        load(policy)
