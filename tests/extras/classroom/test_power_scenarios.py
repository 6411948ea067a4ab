"""A power that nobody plays follows its scenario, round by round."""

from sim.extras.classroom.game import _clip_policies_to_years


def test_later_strength_holds_within_a_round():
    policies = [
        {"type": "coercion", "start": 2027, "strength": 2},
        {"type": "coercion", "start": 2028, "end": 2030, "strength": 3},
    ]
    clipped = _clip_policies_to_years(policies, 2030, 2032)
    assert [(one["start"], one["end"], one["strength"]) for one in clipped] == [(2031, 2032, 2), (2030, 2030, 3)]
