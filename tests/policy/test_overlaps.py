"""Two policies of one type: levels replace, factors multiply and changes add. The text gives what is simulated."""

from __future__ import annotations

import random

import numpy as np
import pytest
from policy_cases import POLICY_CASES

import sim
from sim.cli import main
from sim.common.utils.notes import NoteKind
from sim.policy.base import get_overlap_rule, parse_policy_example
from sim.policy.builtin import BUILTIN_TYPES, Embargo
from sim.scenario.comparison.input_warnings import describe_scenario_warnings
from sim.scenario.overlaps import PolicyOverlaps
from sim.scenario.reactions import Spell, build_reaction_schedule
from sim.scenario.schedule import apply_policies_to_neutral_levers, apply_possible_policies, build_time_grid
from sim.scenario.wording.description import describe_policies
from sim.studies.simulation.factory import ModelFactory

LEVELS = {kind: (case.scan.field, case.level_lever) for kind, case in POLICY_CASES.items() if case.level_lever}
"""The field and the lever of each type that sets a level."""


def load(*policies, **settings):
    return sim.load_scenario({"extends": "status_quo", "horizon": 2033, "policies": list(policies), **settings})


def level(kind, value, start, countries=("JPN",), **fields):
    named = {} if countries is None else {"countries": list(countries)}
    return {"type": kind, LEVELS[kind][0]: value, "start": start, **named, **fields}


def factor(strength, start, **fields):
    return {"type": "coercion", "strength": strength, "start": start, **fields}


def read_lever(scenario, lever, code="JPN"):
    """Return a country's lever in each step from 2026 on."""
    grid = build_time_grid(scenario.evidence, scenario)
    levers = apply_policies_to_neutral_levers(scenario.policies, grid)
    return getattr(levers, lever)[:, grid.countries.index(code)]


def list_notes(scenario):
    return list(describe_scenario_warnings([scenario], scenario.evidence))


@pytest.mark.parametrize("is_reversed", [False, True], ids=["in order", "later first"])
@pytest.mark.parametrize("kind", LEVELS)
def test_later_level_holds_while_it_is_in_force(kind, is_reversed):
    policies = [level(kind, 0.3, 2027), level(kind, 0.1, 2029, end=2030)]
    scenario = load(*(policies[::-1] if is_reversed else policies))
    assert read_lever(scenario, LEVELS[kind][1]) == pytest.approx([0, 0.3, 0.3, 0.1, 0.1, 0.3, 0.3, 0.3])


def test_later_level_replaces_only_for_its_own_countries():
    scenario = load(level("embargo", 0.3, 2027, None), level("embargo", 0, 2030))
    assert read_lever(scenario, "embargo") == pytest.approx([0, 0.3, 0.3, 0.3, 0, 0, 0, 0])
    assert read_lever(scenario, "embargo", "AUS") == pytest.approx([0] + [0.3] * 7)


def test_later_level_for_all_countries_replaces_that_of_a_named_one():
    scenario = load(level("burden_demand", 3, 2027), level("burden_demand", 2, 2030, None))
    assert read_lever(scenario, "burden_target") == pytest.approx([0, 3, 3, 3, 2, 2, 2, 2])


@pytest.mark.parametrize(("kind", "expected"), [("embargo", 0.4), ("base_veto", 0.4), ("burden_demand", 0.2)])
def test_step_with_two_levels_has_their_mean_unless_the_type_holds_for_whole_steps(kind, expected):
    scenario = load(level(kind, 0.6, 2027), level(kind, 0.2, "2028-07-02"))  # the middle of a leap year
    assert read_lever(scenario, LEVELS[kind][1])[1:4] == pytest.approx([0.6, expected, 0.2])


@pytest.mark.parametrize(("kind", "expected"), [("embargo", 0.37), ("export_controls", 0.37), ("base_veto", 0.3)])
def test_level_combines_only_on_request(kind, expected):
    lever = LEVELS[kind][1]
    for start in (2027, 2029):
        scenario = load(level(kind, 0.3, 2027), level(kind, 0.1, start, combines=True))
        assert read_lever(scenario, lever)[-1] == pytest.approx(expected)

    scenario = load(level(kind, 0.3, 2027), level(kind, 0.1, 2029, when="trust < 0.9"))
    grid = build_time_grid(scenario.evidence, scenario)
    in_one_run = build_reaction_schedule(scenario, grid).apply([(Spell(1, 2030.0, np.inf), "JPN")])
    for levers in (in_one_run, apply_possible_policies(scenario.policies, grid)):
        assert getattr(levers, lever)[-1, grid.countries.index("JPN")] == pytest.approx(0.1)


@pytest.mark.parametrize(
    "policies",
    [
        [factor(2, 2027), factor(1.5, 2027)],
        [level("embargo", 0.3, 2027, None), level("embargo", 0.1, 2027, None)],
        [level("burden_demand", 3, 2027, ["JPN", "KOR"]), level("burden_demand", 4, 2027, ["JPN", "AUS"])],
    ],
)
def test_equal_starts_are_refused_with_a_spelling_that_works(policies):
    with pytest.raises(sim.InputError, match=r"starts at the same time.*'combines: true'"):
        load(*policies)
    assert len(load(policies[0], policies[1] | {"combines": True}).policies) == 2


@pytest.mark.parametrize("wider", [None, ["JPN", "AUS"]])
@pytest.mark.parametrize("is_reversed", [False, True])
def test_level_for_fewer_countries_holds_with_equal_starts(wider, is_reversed):
    policies = [level("burden_demand", 2, 2027), level("burden_demand", 3, 2027, wider)]
    scenario = load(*(policies[::-1] if is_reversed else policies))
    assert [read_lever(scenario, "burden_target", code)[-1] for code in ("JPN", "AUS")] == [2, 3]


@pytest.mark.slow
def test_embargoes_after_crises_never_add_up(evidence):
    mild, harsh = level("embargo", 0.2, 2027, when="crisis"), level("embargo", 0.5, 2027, when="serious_crisis")
    (model,) = ModelFactory(evidence, (load(mild, harsh),)).build_models(range(60))
    model.run()
    shares = model.levers.embargo[:, model.inputs.grid.countries.index("JPN")]
    assert set(shares.round(9).ravel()) == {0, 0.2, 0.5}
    assert (np.diff(shares, axis=0) >= 0).all()


def test_threat_is_not_replaced_by_a_level_that_starts_before_it_is_carried_out(evidence):
    scenario = load(level("embargo", 0.5, 2027, when="member", announced=True), level("embargo", 0.1, 2030))
    schedule = build_reaction_schedule(scenario, build_time_grid(evidence, scenario))
    threatened = schedule.apply((spell, None) for spell in schedule.list_threatened_spells(schedule.reactions[0]))
    assert threatened.embargo[1:, schedule.grid.countries.index("JPN")] == pytest.approx([0.5] * 7)


def test_subclass_of_a_built_in_type_keeps_its_own_combination():
    class Boycott(Embargo):
        pass

    scenario = load(level("embargo", 0.3, 2027), level("embargo", 0.1, 2029))
    own = [Boycott.model_validate(policy.model_dump()) for policy in scenario.policies]
    assert read_lever(scenario.model_copy(update={"policies": own}), "embargo")[-1] == pytest.approx(0.37)


@pytest.mark.parametrize("seed", range(12))
def test_levers_equal_the_latest_level_in_force(seed):
    generator = random.Random(seed)
    kind = generator.choice(list(LEVELS))
    policies = []
    for start in generator.sample(range(2025, 2033), 4):
        end = generator.choice([{}, {"end": max(start, 2026) + generator.randrange(3)}])
        countries = generator.sample(["AUS", "JPN", "KOR"], generator.randint(1, 3))
        policies.append(level(kind, generator.randrange(10) / 10, start, countries, **end))
    steps_per_year = generator.choice([1, 3])
    scenario = load(*policies, step=1 / steps_per_year)
    for code in ("AUS", "JPN", "KOR"):
        expected = []
        for year in range(2026, 2034):
            in_force = [
                (policy["start"], policy[LEVELS[kind][0]])
                for policy in policies
                if code in policy["countries"] and policy["start"] <= year <= policy.get("end", year)
            ]
            expected += [max(in_force, default=(0, 0))[1]] * steps_per_year
        assert read_lever(scenario, LEVELS[kind][1], code) == pytest.approx(expected)


WITH_TOTALS = [kind for kind in BUILTIN_TYPES if (rule := get_overlap_rule(kind)) and rule.totals]


@pytest.mark.parametrize("policy_class", WITH_TOTALS, ids=lambda kind: kind.__name__)
def test_one_policy_with_the_total_acts_like_two(policy_class):
    """This ties each declared rule to the type's `apply`."""
    example = parse_policy_example(policy_class) | {"start": 2027}
    first = {key: value for key, value in example.items() if key not in ("end", "years", "invite")}
    fields = [field for field, _ in get_overlap_rule(policy_class).totals]
    first |= dict.fromkeys(fields, 0.4) | ({"institution": "quad"} if "institution" in first else {})
    second = first | dict.fromkeys(fields, 0.2)
    if get_overlap_rule(policy_class).later_holds:
        second["combines"] = True
    if first["type"] == "tariff":  # a fraction of a point needs its unit
        first, second = first | {"change": 4}, second | {"change": 2}
    both = load(first, second)
    grid = build_time_grid(both.evidence, both)
    overlaps = PolicyOverlaps(both.policies, grid)
    totals = {field: overlaps.list_totals(both.policies[0], field, 2030)[0] for field in fields}
    two, one = (apply_policies_to_neutral_levers(each.policies, grid) for each in (both, load(first | totals)))
    changed = two.find_changed_arrays(apply_policies_to_neutral_levers([], grid))
    assert changed
    for name in changed.keys() - ({"guarantee"} if first["type"] == "hub_exit" else set()):  # those cuts add up
        assert getattr(two, name) == pytest.approx(getattr(one, name), rel=1e-4), name  # growth compounds


SENTENCES = [
    (
        [level("embargo", 0.3, 2027), level("embargo", 0.1, 2029, end=2030)],
        "In 2027 China blocks 30% of its imports from Japan while it sides with the United States; "
        "in 2029 China blocks 10% of its imports from Japan while it sides with the United States; "
        "in 2031 China blocks 30% of its imports from Japan while it sides with the United States.",
    ),
    (
        [level("embargo", 0.3, 2027, end=2030), level("embargo", 0.1, 2029, end=2031)],
        "In 2027 China blocks 30% of its imports from Japan while it sides with the United States; "
        "in 2029 China blocks 10% of its imports from Japan while it sides with the United States; "
        "in 2032 China lifts its embargo on Japan.",
    ),
    (
        [level("embargo", 0.3, 2027), level("embargo", 0.1, 2027, combines=True)],
        "In 2027 China blocks 37% of its imports from Japan while it sides with the United States.",
    ),
    (
        [level("embargo", 0.1, 2027, None), level("embargo", 0.3, 2027, combines=True)],
        "In 2027 China blocks 10% of its imports from the region while they side with the United States "
        "(10% to 37% in all), "
        "and China blocks 37% of its imports from Japan while it sides with the United States.",
    ),
    (
        # Neither total is the policy's own: 1 - 0.9 * 0.7 for Japan, and 1 - 0.9 * 0.5 for India.
        [
            level("embargo", 0.1, 2027, ["IND", "JPN"], combines=True),
            level("embargo", 0.3, 2027),
            level("embargo", 0.5, 2027, ["IND"]),
        ],
        "In 2027 China blocks 10% of its imports from India and Japan while they side with the United States "
        "(37% to 55% in all), "
        "China blocks 37% of its imports from Japan while it sides with the United States, "
        "and China blocks 55% of its imports from India while it sides with the United States.",
    ),
    (
        [factor(2, 2027, end=2031), factor(1.5, 2030)],
        "In 2027 China punishes those who side with the United States twice as hard; "
        "in 2030 China punishes those who side with the United States 1.5 times as hard.",
    ),
    (
        [{"type": "commitment", "start": 2027, "change": -0.5}, {"type": "commitment", "start": 2030, "change": -0.2}],
        "In 2027 the United States cuts its forces for the region by 50%; "
        "in 2030 the United States cuts its forces for the region by 20% (-60% in all).",
    ),
    (
        [level("embargo", 0.3, 2027), level("embargo", 0.1, 2027, when="trust < 0.9")],
        "In 2027 China blocks 30% of its imports from Japan while it sides with the United States. "
        "When “trust < 0.9” holds for Japan, "
        "China blocks 10% of its imports from Japan while it sides with the United States.",
    ),
    (
        [level("embargo", 0.3, 2027), level("embargo", 0.1, 2027, when="trust < 0.9", combines=True)],
        "In 2027 China blocks 30% of its imports from Japan while it sides with the United States. "
        "When “trust < 0.9” holds for Japan, "
        "China blocks 10% of its imports from Japan while it sides with the United States (37% in all).",
    ),
]


@pytest.mark.parametrize(("policies", "sentence"), SENTENCES)
def test_sentence_gives_the_level_that_is_simulated(policies, sentence):
    assert describe_policies(load(*policies).resolved()) == sentence


def test_note_on_changes_gives_the_total_and_names_end():
    policies = [{"type": "tariff", "start": year, "change": 15} for year in (2027, 2030)]
    (note,) = (note for note in list_notes(load(*policies)) if getattr(note, "kind", None) == NoteKind.POLICIES_COMBINE)
    assert "30 points in all from 2030" in note
    assert "'end'" in note


@pytest.mark.parametrize(
    "policies",
    [
        [level("embargo", 0.3, 2027), level("embargo", 0.1, 2030)],
        [level("base_veto", 0.5, 2027), level("base_veto", 0.25, 2030)],
        [level("embargo", 0.3, 2027), level("embargo", 0.1, 2027, ["AUS"])],
        [factor(2, 2027, end=2029), factor(1.5, 2030)],
        [factor(2, 2027), factor(1.5, 2030, combines=True)],
        [factor(2, 2027), factor(1.5, 2027, when="crisis")],
        [{"type": "tariff", "change": 10}, {"type": "tariff", "change": 15, "countries": ["JPN"]}],
        [{"type": "tariff", "start": 2027, "rate": 20}, {"type": "tariff", "start": "2027-07-01", "rate": 40}],
    ],
)
def test_steps_and_separate_policies_get_no_note(policies):
    assert list_notes(load(*policies)) == []


@pytest.mark.parametrize(("kind", "rule"), [("embargo", "started later holds"), ("coercion", "multiply")])
def test_levers_states_the_rule(capsys, kind, rule):
    assert main(["levers", kind]) == 0
    assert rule in " ".join(capsys.readouterr().out.split())


def test_levels_may_be_listed_out_of_order_beside_an_imposed_pact():
    rates = [{"type": "tariff", "rate": rate, "start": start} for rate, start in ((40, 2030), (20, 2028))]
    scenario = sim.load_scenario({"extends": "asian_nato", "policies": [{"id": "pact", "in_force": True}, *rates]})
    assert {vars(policy)["rate"] for policy in scenario.policies if policy.type == "tariff"} == {20, 40}
