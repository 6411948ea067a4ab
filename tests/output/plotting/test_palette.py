"""Colours can be distinguished with colour blindness and in greyscale."""

from __future__ import annotations

from itertools import combinations, pairwise

import pytest
from hypothesis import given
from hypothesis import strategies as st

from sim.output.plotting.colours import POSTURE_COLOURS, alignment_colour, posture_colour
from sim.output.plotting.style import SCENARIO_COLOURS, pick_contrasting_text_colour

# RGB matrices that simulate the three common colour vision deficiencies (Machado et al. 2009, severe).
DEFICIENCIES = {
    "protan": ((0.152, 1.053, -0.205), (0.115, 0.786, 0.099), (-0.004, -0.048, 1.052)),
    "deutan": ((0.367, 0.861, -0.228), (0.280, 0.673, 0.047), (-0.012, 0.043, 0.969)),
    "tritan": ((1.256, -0.077, -0.179), (-0.078, 0.931, 0.148), (0.005, 0.691, 0.304)),
}


def channels(colour: str) -> tuple[float, ...]:
    return tuple(int(colour[i : i + 2], 16) for i in (1, 3, 5))


def distance(first: str, second: str, matrix=((1, 0, 0), (0, 1, 0), (0, 0, 1))) -> float:
    perceived = [
        [sum(m * c for m, c in zip(row, channels(colour), strict=True)) for row in matrix] for colour in (first, second)
    ]
    return sum((a - b) ** 2 for a, b in zip(*perceived, strict=True)) ** 0.5


@pytest.mark.parametrize("matrix", DEFICIENCIES.values(), ids=DEFICIENCIES)
@pytest.mark.parametrize(
    "colours", [tuple(POSTURE_COLOURS.values()), SCENARIO_COLOURS[:4]], ids=["postures", "scenarios"]
)
def test_colours_are_distinct_with_any_colour_vision(colours, matrix) -> None:
    assert min(distance(a, b, matrix) for a, b in combinations(colours, 2)) > 40


def to_greyscale(colour: str) -> float:
    """Return the grey level of a colour, from 0 to 255."""
    return sum(part * channel for part, channel in zip((0.299, 0.587, 0.114), channels(colour), strict=True))


def test_postures_are_distinct_in_greyscale() -> None:
    """Each posture is darker than the one before, and a conquered country differs from all of them."""
    levels = [to_greyscale(colour) for name, colour in POSTURE_COLOURS.items() if name != "conquered"]
    assert all(first - second >= 30 for first, second in pairwise(levels))
    assert min(abs(to_greyscale(POSTURE_COLOURS["conquered"]) - level) for level in levels) >= 25


def test_side_colours_match_posture_colours() -> None:
    levels = {"accommodate": -1.0, "hedge": 0.0, "network": 0.45, "ally": 0.8, "pact": 1.0}
    assert {name: alignment_colour(side) for name, side in levels.items()} == {
        name: colour for name, colour in POSTURE_COLOURS.items() if name != "conquered"
    }
    assert posture_colour("ally", -1) == POSTURE_COLOURS["ally"]
    assert posture_colour("own_invention", -1.0) == POSTURE_COLOURS["accommodate"]


@given(st.floats(-2, 2), st.floats(-2, 2))
def test_similar_sides_have_similar_colours(first, second) -> None:
    limited = [max(-1.0, min(1.0, side)) for side in (first, second)]
    assert distance(alignment_colour(first), alignment_colour(second)) <= 3 + 800 * abs(limited[0] - limited[1])


def test_adjacent_steps_of_the_side_scale_differ() -> None:
    colours = [alignment_colour(side / 100) for side in range(-100, 101)]
    assert all(a != b for a, b in pairwise(colours))


def test_text_colour_contrasts_with_background() -> None:
    assert pick_contrasting_text_colour(POSTURE_COLOURS["pact"]) == "#ffffff"
    assert pick_contrasting_text_colour(POSTURE_COLOURS["hedge"]) != "#ffffff"
