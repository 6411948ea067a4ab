"""A power that nobody plays follows its scenario, round by round."""

import pytest

from sim.errors import InputError
from sim.extras.classroom.deck import load_game_deck
from sim.extras.classroom.game import create_initial_game_state
from sim.extras.classroom.power_scenarios import cut_round
from sim.extras.classroom.rollout import simulate_classroom_game_points
from sim.model.inputs import ScenarioArrays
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


@pytest.mark.slow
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


def resume_after_second_round(tmp_path, policy):
    """Return the levers of 2033 to 2035, after a policy has run in 2027 to 2029 and a team has played 2030 to 2032."""
    path = tmp_path / "gradual.yaml"
    path.write_text(f"extends: status_quo\npolicies: [{{start: 2027, {policy}}}]\n", encoding="utf-8")
    stays_the_course = next(iter(play_rounds(str(path)).get_hand("USA")))
    state = play_rounds(str(path), {}, {"USA": stays_the_course}, {})
    scenario = state.build_scenario(state.policies)
    arrays = ScenarioArrays.from_scenario(scenario.evidence, scenario)
    return arrays.levers, slice(7, 10), arrays.grid.countries.index("AUS")


@pytest.mark.parametrize(
    ("fields", "withdrawn"),
    [
        ("years: 12", [3.5 / 12, 4.5 / 12, 5.5 / 12]),
        ("years: 5, share: 0.5", [0.35, 0.45, 0.5]),
        ("years: 2", [1, 1, 1]),
    ],
)
def test_exit_resumes_after_a_round_of_a_team(tmp_path, fields, withdrawn):
    levers, years, _ = resume_after_second_round(tmp_path, f"type: hub_exit, {fields}")
    assert 1 - levers.commitment[years] == pytest.approx(withdrawn)


def test_change_of_regime_resumes_after_a_round_of_a_team(tmp_path):
    levers, years, _ = resume_after_second_round(tmp_path, "type: regime_change, change: -0.5, years: 5")
    assert levers.hub_democracy[years] == pytest.approx([-0.35, -0.45, -0.5])


@pytest.mark.parametrize(("period", "arms"), [(5, [1.35, 1.45, 1.5]), (2, [1.5, 1.5, 1.5])])
def test_arms_are_delivered_only_once(tmp_path, period, arms):
    policy = f"type: arms_and_technology, countries: [AUS], change: 50%, trust: 0.3, years: {period}"
    levers, years, row = resume_after_second_round(tmp_path, policy)
    assert levers.arms[years, row] == pytest.approx(arms)
    assert not levers.trust_shock[years, row].any()
