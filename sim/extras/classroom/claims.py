"""Test the essays' claims against a game, for the debrief.

A claim is tested only if the class did what it is about. The test replays the class's decisions with and without that
cause, and measures the outcome of the claim's general experiment in `scenarios/claims/`.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import NamedTuple

import numpy as np

from sim.common.utils.formatting import format_percent, format_signed
from sim.common.utils.messages import capitalize_first
from sim.common.utils.statistics import mean_with_confidence_interval
from sim.extras.classroom.game import ClassroomGameState
from sim.extras.classroom.power_scenarios import PolicyEntry
from sim.extras.classroom.rollout import ScoredClassroomSimulation, simulate_classroom_game_points
from sim.extras.essays.speakers import get_claim_author_and_text
from sim.extras.essays.verdicts import VERDICT_CONFIDENCE
from sim.model.numerics import Flags, Floats
from sim.scenario.effective import EffectiveValues
from sim.scenario.files.claims import read_raw_claim_entry

NOT_TESTED = "Not tested in your game"

MIN_RUNS = 20
"""Number of replays in which a claim's cause must occur before it gets a verdict."""


class ClaimNotTestedError(Exception):
    """A game holds no evidence on a claim. The message tells the class why."""


@dataclass(frozen=True)
class GameReplays:
    """A game, and its decisions replayed with and without the offer of a pact.

    Attributes:
        state: The game.
        worlds: Zero-based IDs of the simulated worlds. The first is the game's own.
        played: Simulation of the class's decisions.
        without_pact: Simulation of the same decisions if no pact is on offer.
    """

    state: ClassroomGameState
    worlds: Sequence[int]
    played: ScoredClassroomSimulation
    without_pact: ScoredClassroomSimulation


def _get_country_values(rollout: ScoredClassroomSimulation, column: str) -> Floats:
    """Return a recorded column of all countries, shape (years, countries, worlds)."""
    return np.stack([rollout.country_column(code, column) for code in rollout.evidence.countries], 1)


def _find_pact_members(replays: GameReplays) -> Flags:
    """Return pact membership, shape (years, countries, worlds), provided that the class itself formed a pact."""
    members = _get_country_values(replays.played, "member") > 0
    if not members[..., 0].any():
        raise ClaimNotTestedError("No pact came into force.")
    return members


def _find_policy_years(replays: GameReplays, policy: PolicyEntry) -> slice:
    """Return the rows of the years in which a policy applies."""
    first_year = replays.played.first_year
    return slice(int(policy["start"]) - first_year, int(policy["end"]) + 1 - first_year)


def _average_by_replay(differences: Floats, is_exposed: Flags, reason_if_unexposed: str) -> Floats:
    """Average differences over the years and places that are exposed to a claim's cause.

    Args:
        differences: Outcome with the cause minus outcome without it, shape (years, places, worlds).
        is_exposed: Where the cause is present, of the same shape.
        reason_if_unexposed: Why the claim is not tested if the cause is absent from the game's own world.

    Returns:
        One mean for each other world in which the cause occurs.
    """
    counts = is_exposed.sum((0, 1))
    if not counts[0]:
        raise ClaimNotTestedError(reason_if_unexposed)
    totals = np.where(is_exposed, differences, 0).sum((0, 1))
    replayed = 1 + np.flatnonzero(counts[1:])
    if len(replayed) < MIN_RUNS:
        raise ClaimNotTestedError("With other random draws, your decisions bring a pact too rarely to measure it.")
    means = totals[replayed] / counts[replayed]
    return np.asarray(means)


def _compute_pact_effect(replays: GameReplays, column: str) -> Floats:
    """Return the pact's effect on a recorded column of the countries, shape (years, countries, worlds)."""
    return _get_country_values(replays.played, column) - _get_country_values(replays.without_pact, column)


def _measure_coercion_of_members(replays: GameReplays) -> Floats:
    """Return the pact's effect on its members' losses from Chinese coercion, in per cent of GDP."""
    members = _find_pact_members(replays)
    return _average_by_replay(_compute_pact_effect(replays, "coercion_loss"), members, "The pact had no members.")


def _measure_spending_of_members(replays: GameReplays) -> Floats:
    """Return the pact's effect on its members' defence spending, except where a card fixed that spending."""
    is_exposed = _find_pact_members(replays)
    countries = replays.played.evidence.countries
    for policy in replays.state.policies:
        if policy.get("effort") and policy.get("country") in countries:
            is_exposed[_find_policy_years(replays, policy), countries.index(policy["country"])] = False
    reason = "Your cards, not the pact, set the members' defence spending."
    return _average_by_replay(_compute_pact_effect(replays, "effort"), is_exposed, reason)


def _measure_joint_command(replays: GameReplays) -> Floats:
    """Return the effect of the cards that raise the pact's preparedness on the defenders' chances, in points."""
    state = replays.state
    has_pact = _find_pact_members(replays).any(1, keepdims=True)
    usual = EffectiveValues(state.base)["parameters.pact_preparedness"].value
    commands = [
        policy
        for policy in state.policies
        if str(policy.get("parameter")).endswith("pact_preparedness")
        and isinstance(policy.get("value"), int | float)
        and policy["value"] > usual
    ]
    reason = "Nobody gave the pact a joint command while it was in force."
    if not commands:
        raise ClaimNotTestedError(reason)

    control_scenario = state.build_scenario([policy for policy in state.policies if policy not in commands])
    (control,) = simulate_classroom_game_points([control_scenario], replays.worlds, state.year)
    differences = 100 * (replays.played.flashpoint_column("deterrence") - control.flashpoint_column("deterrence"))
    has_command = np.zeros(differences.shape, dtype=bool)
    for policy in commands:
        has_command[_find_policy_years(replays, policy)] = True
    return _average_by_replay(differences, has_command & has_pact, reason)


class GameClaimTest(NamedTuple):
    """How a game tests a claim that expects an outcome to be higher.

    Attributes:
        outcome: The outcome that the claim's general experiment measures too.
        measure: Returns the effect in each replay, or raises `ClaimNotTestedError`.
        reading: A sentence on how the claim is read, and what that leaves out.
        effect: The subject, verb and object of the sentence that reports the effect.
        unit: The unit of the effect, as it follows a number.
        min_effect: The size that the effect must exceed to count for or against the claim, in that unit.
    """

    outcome: str
    measure: Callable[[GameReplays], Floats]
    reading: str
    effect: str
    unit: str
    min_effect: float


GAME_CLAIM_TESTS = {
    "C009": GameClaimTest(
        "coercion_loss",
        _measure_coercion_of_members,
        "Hostility is read as trade lost to Chinese coercion.",
        "Your pact changes its members' yearly loss",
        "% of GDP",
        0.01,
    ),
    "C026": GameClaimTest(
        "effort",
        _measure_spending_of_members,
        "The bill is read as defence spending; who decides on war is not tested.",
        "Your pact changes its members' spending",
        "% of GDP",
        0.01,
    ),
    "C048": GameClaimTest(
        "flashpoint_deterrence",
        _measure_joint_command,
        "Choices in a crisis are read as the chance that the defenders prevail.",
        "Your joint command changes that chance",
        " percentage points",
        0.1,
    ),
}
"""The claims that a game can test, by ID."""


def evaluate_claim_in_game(replays: GameReplays, claim_id: str) -> dict[str, str]:
    """Judge a claim on the evidence of one game.

    Returns:
        The claim's `id`, its author (`who`) and `text`, the `verdict`, the evidence for it (`why`), and a sentence on
        the claim's `general` experiment.
    """
    evidence = replays.state.base.evidence
    claim = evidence.claims[claim_id]
    author, text = get_claim_author_and_text(evidence, claim)
    experiment = read_raw_claim_entry(claim)
    try:
        verdict, reason = _test_claim(replays, claim_id, is_assumed="assumption" in experiment)
    except ClaimNotTestedError as error:
        verdict = NOT_TESTED
        reason = str(error)

    if "expect" not in experiment:
        general = "The model has no general test of it either."
    elif verdict == NOT_TESTED:
        general = f"For the general test, run: pactsim claims {claim_id}"
    else:
        general = (
            f"The general test has its own pact and varies the parameters, so it may differ: pactsim claims {claim_id}"
        )
    return {
        "id": claim_id,
        "who": author,
        "text": capitalize_first(text),
        "verdict": verdict,
        "why": reason,
        "general": general,
    }


def _test_claim(replays: GameReplays, claim_id: str, *, is_assumed: bool) -> tuple[str, str]:
    """Return the verdict on a claim and the evidence for it."""
    test = GAME_CLAIM_TESTS.get(claim_id)
    if test is None:
        raise ClaimNotTestedError("The game does not measure what this claim is about.")
    effects = test.measure(replays)
    mean, low, high = (float(value) for value in mean_with_confidence_interval(effects, VERDICT_CONFIDENCE))
    remark = ""
    if low > test.min_effect:
        verdict = "Seen in your game, but the model assumes it" if is_assumed else "Supported in your game"
    elif high < -test.min_effect:
        verdict = "Contradicted in your game"
    else:
        verdict = "Undecided in your game"
        remark = " That is too small or too uncertain to count."

    interval = f"{format_percent(VERDICT_CONFIDENCE)} CI {format_signed(low, 3)} to {format_signed(high, 3)}"
    result = f"{format_signed(mean, 3)}{test.unit} ({interval}; {len(effects)} runs of your decisions)"
    return verdict, f"{test.reading} {test.effect} by {result}.{remark}"
