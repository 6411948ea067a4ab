"""A power that nobody plays follows its scenario, round by round."""

from sim.extras.classroom.deck import load_game_deck
from sim.extras.classroom.game import _clip_policies_to_years, create_initial_game_state

STRENGTHS = [
    {"type": "coercion", "start": 2027, "strength": 2},
    {"type": "coercion", "start": 2028, "end": 2030, "strength": 3},
]


def clip_strengths(policies):
    return [(one["start"], one["end"], one["strength"]) for one in _clip_policies_to_years(policies, 2030, 2032)]


def test_later_strength_holds_within_a_round():
    assert clip_strengths(STRENGTHS) == [(2031, 2032, 2), (2030, 2030, 3)]


def test_replaced_strength_does_not_return_beside_a_third():
    third = {"type": "coercion", "start": 2031, "strength": 4}
    assert clip_strengths([*STRENGTHS, third]) == [(2030, 2030, 3), (2031, 2032, 4)]


def test_policy_that_starts_on_a_day_keeps_it():
    state = create_initial_game_state(load_game_deck(), 7, {"USA": "philippines_turns"}).play_round({}).play_round({})
    troops = [one for one in state.to_scenario_file()["policies"] if one["type"] == "troop_change"]
    assert [(one["start"], one["end"]) for one in troops] == [("2028-07-01", 2029), (2030, 2032)]
