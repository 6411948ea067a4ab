"""The sentences of the policies on growth and government use the singular for one."""

from __future__ import annotations

import pytest

from sim.common.utils.messages import join_number_and_unit
from sim.policy.base import Policy
from sim.policy.builtin.government import Administration, Government, Growth

NAMES = {"hub": "the US", "challenger": "China", "TWN": "Taiwan", "JPN": "Japan"}


def govern(orientation: float, *countries: str) -> Government:
    return Government(type="government", start=2027, countries=countries, orientation=orientation)


@pytest.mark.parametrize(
    ("policy", "words"),
    [
        (govern(-1, "TWN"), "a government that leans to China takes office in Taiwan"),
        (govern(0, "TWN"), "a government that leans to neither side takes office in Taiwan"),
        (govern(1, "TWN", "JPN"), "governments that lean to the US take office in Taiwan and Japan"),
        (Growth(type="growth", start=2027, power="hub", change=-1), "1 point a year slower"),
        (Growth(type="growth", start=2027, power="hub", change=1), "1 point a year faster"),
        (Growth(type="growth", start=2027, power="hub", change=1.5), "1.5 points a year faster"),
        (
            Administration(type="administration", start=2027, holder="alternating", first="america_first", term=1),
            "every year",
        ),
    ],
)
def test_start_of_a_policy(policy: Policy, words: str) -> None:
    assert words in policy.in_words(NAMES)[0]


def test_changed_value_of_one_point() -> None:
    assert join_number_and_unit("+1", "points a year") == "+1 point a year"
    assert join_number_and_unit("11", "points a year") == "11 points a year"
