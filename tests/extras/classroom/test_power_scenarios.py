"""A power that nobody plays follows its scenario, round by round."""

import pytest

from sim.errors import InputError
from sim.extras.classroom.deck import load_game_deck
from sim.extras.classroom.game import create_initial_game_state
from sim.extras.classroom.power_scenarios import cut_round
from sim.extras.classroom.rollout import simulate_classroom_game_points
from sim.scenario.loader import load_scenario

STRENGTHS = [
    {"type": "coercion", "start": 2027, "strength": 2},
    {"type": "coercion", "start": 2028, "end": 2030, "strength": 3},
]


def clip_strengths(policies):
    return [(one["start"], one["end"], one["strength"]) for one in cut_round(policies, "CHN", 2030, 2032)]


def test_later_strength_holds_within_a_round():
    assert clip_strengths(STRENGTHS) == [(2031, 2032, 2), (2030, 2030, 3)]


def test_replaced_strength_does_not_return_beside_a_third():
    third = {"type": "coercion", "start": 2031, "strength": 4}
    assert clip_strengths([*STRENGTHS, third]) == [(2030, 2030, 3), (2031, 2032, 4)]


def test_policy_that_starts_on_a_day_keeps_it():
    state = create_initial_game_state(load_game_deck(), 7, {"USA": "philippines_turns"}).play_round({}).play_round({})
    troops = [one for one in state.to_scenario_file()["policies"] if one["type"] == "troop_change"]
    assert [(one["start"], one["end"]) for one in troops] == [("2028-07-01", 2032)]


def play_rounds(scenario, *rounds):
    state = create_initial_game_state(load_game_deck(), 7, {"USA": scenario})
    for chosen in rounds:
        state = state.play_round(chosen)
    return state


def list_spans(state, policy_type):
    policies = state.build_scenario(state.policies).policies
    return [(policy.start, policy.end) for policy in policies if policy.type == policy_type]


@pytest.mark.parametrize("name", ["hub_exit", "aukus_delivered", "cptpp_return", "grand_bargain", "taiwan_attacked"])
def test_game_equals_the_scenario_with_the_events_of_its_rounds(name):
    state = play_rounds(name, {}, {}, {})
    events = [{"start": 2030, "type": "credibility_shock", "size": -0.5}]
    events += [{"start": 2033, "end": 2035, "type": "growth", "power": "challenger", "change": 1.5}]
    events += [
        {"start": 2027, "end": 2035, "type": "decision", "country": code, "sign": False} for code in state.barred
    ]
    whole = state.build_scenario([*load_scenario(name).resolved()["policies"], *events])
    (expected,) = simulate_classroom_game_points([whole], [6], 2035)
    for column in ("trust", "capability", "alignment"):
        assert state.rollout.country_column("AUS", column) == pytest.approx(expected.country_column("AUS", column))


def test_scenario_pauses_while_a_team_plays_the_power():
    stays_the_course = next(iter(play_rounds("us_retreat").get_hand("USA")))
    state = play_rounds("us_retreat", {}, {"USA": stays_the_course}, {}, {})
    assert list_spans(state, "troop_change") == [(2028, 2029), (2033, 2038)]


def test_scenario_of_another_region_is_refused_before_the_game():
    with pytest.raises(InputError, match=r"eastern_flank_treaty: .* not in the game"):
        play_rounds("eastern_flank_treaty")
