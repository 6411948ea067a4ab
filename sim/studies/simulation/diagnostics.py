"""Report decisions that a scenario or a user's rule prescribed but that countries could not follow."""

from __future__ import annotations

from collections.abc import Iterator

import numpy as np
from numpy.typing import NDArray

from sim.agents.custom_rules import BARRED
from sim.common.utils.formatting import add_article_to_country_name, format_percent, join_words
from sim.common.utils.messages import Message, translatable
from sim.policy.base import get_condition
from sim.policy.builtin import Decision
from sim.scenario.models import Scenario
from sim.studies.simulation.factory import ModelFactory
from sim.studies.simulation.output import BatchResult

_BLOCKED_DECISIONS = translatable(
    {
        "posture": (
            "{country} can take the posture '{posture}' in {number} of {all} runs",
            "{country} can take the posture '{posture}' in none of {all} runs",
        ),
        "treaty posture": (
            "{country} can take the posture '{posture}' in {number} of {all} runs; "
            "it needs a treaty, which the policy treaty_offer offers",
            "{country} can take the posture '{posture}' in none of {all} runs; "
            "it needs a treaty, which the policy treaty_offer offers",
        ),
        "signature": (
            "{country} signs the pact, and so do enough others, in {number} of {all} runs",
            "{country} signs the pact, and so do enough others, in none of {all} runs",
        ),
        "refusal": (
            "{country} can refuse the pact in {number} of {all} runs; in the others it is a member already",
            "{country} can refuse the pact in none of {all} runs; in the others it is a member already",
        ),
    }
)
"""Templates for each part of a decision, if it is followed in some worlds and if in none."""


def describe_unfollowed_decision_policies(factory: ModelFactory, batch: BatchResult) -> Iterator[str]:
    """Yield a note for each `decision` policy that a country could not follow in every world."""
    for scenario_index, scenario in enumerate(factory.scenarios):
        prefix = _format_scenario_prefix(factory, scenario)
        for index, decision in enumerate(scenario.policies):
            if not isinstance(decision, Decision):
                continue
            active = _find_steps_in_force(factory, batch, scenario_index, index)
            for part, followed in _check_decision_was_followed(factory, batch, scenario_index, decision, active):
                if followed.all():
                    continue
                in_some, in_none = _BLOCKED_DECISIONS[part]
                note = Message(
                    in_some if followed.any() else in_none,
                    country=add_article_to_country_name(scenario.evidence.countries[decision.country].name),
                    posture=decision.posture or "",
                    number=int(followed.sum()),
                    all=f"{len(followed):,}",
                )
                # The page runs one scenario at a time, so only notes without a prefix need to stay translatable.
                yield prefix + note if prefix else note


def _find_steps_in_force(factory: ModelFactory, batch: BatchResult, scenario: int, policy: int) -> NDArray[np.bool_]:
    """Return the steps in which a policy is known to be in force; shape (worlds, steps).

    For a `while` policy, that is only the step in which it first acted.
    """
    arrays = factory.scenario_arrays[scenario]
    grid = arrays.grid
    active = np.zeros((len(batch), len(grid.starts)), np.bool_)
    reactions = arrays.reactions.reactions if arrays.reactions else ()
    for reaction, first_steps in zip(reactions, batch.reaction_steps[scenario].T, strict=False):
        if reaction.index == policy:
            for step in set(first_steps.tolist()) - {0}:
                spell = reaction.start_spell(grid, step)
                steps = grid.cover((spell.start, spell.end)) > 0 if reaction.keyword == "when" else step
                active[np.ix_(first_steps == step, np.atleast_1d(steps))] = True
            return active
    # Countries make no choices in the base year.
    active[:, 1:] = grid.cover(factory.scenarios[scenario].policies[policy].span)[1:] > 0
    return active


def _check_decision_was_followed(
    factory: ModelFactory, batch: BatchResult, scenario_index: int, decision: Decision, active: NDArray[np.bool_]
) -> Iterator[tuple[str, NDArray[np.bool_]]]:
    """Check each part of a decision against the recorded worlds, or with a condition against those in which it acted.

    Yields:
        The part's key in `_BLOCKED_DECISIONS`, and whether the country followed it; shape (worlds,).
    """
    grid = factory.scenario_arrays[scenario_index].grid
    evidence = factory.scenarios[scenario_index].evidence
    recorded = batch.countries[scenario_index]
    worlds = active.any(axis=1) if get_condition(decision) else slice(None)
    active = active[worlds]

    for row in grid.rows([decision.country]):
        postures = recorded[worlds, :, row, factory.country_columns.index("posture")]
        signatures = recorded[worlds, :, row, factory.country_columns.index("signed")]
        signed = np.asarray((active & (signatures > 0)).any(axis=1))

        if decision.posture and decision.posture != "pact":
            adopted = (active & (postures == grid.postures.index(decision.posture))).any(axis=1)
            if decision.signs:
                adopted |= signed
            needs_treaty = evidence.postures[decision.posture].needs == "treaty"
            yield "treaty posture" if needs_treaty else "posture", adopted

        if decision.signs:
            yield "signature", signed
        elif decision.sign is False:
            yield "refusal", ~signed


def describe_invalid_custom_rule_choices(factory: ModelFactory, batch: BatchResult) -> Iterator[str]:
    """Yield a note for each posture that the user's rule chose while it was not available to the country."""
    if factory.agent is None or BARRED not in factory.country_columns:
        return
    column = factory.country_columns.index(BARRED)
    for scenario_index, scenario in enumerate(factory.scenarios):
        grid = factory.scenario_arrays[scenario_index].grid
        prefix = _format_scenario_prefix(factory, scenario)
        rejected = batch.countries[scenario_index][:, 1:, :, column]  # countries make no choices in the base year

        for posture_index, posture in enumerate(grid.postures):
            shares = (rejected == posture_index).mean(axis=(0, 1))
            names_by_share: dict[str, list[str]] = {}
            for row in np.flatnonzero(shares):
                country = scenario.evidence.countries[grid.countries[row]]
                names_by_share.setdefault(format_percent(shares[row]), []).append(
                    add_article_to_country_name(country.name)
                )
            if not names_by_share:
                continue
            clauses = [f"in {share} of its choices for {join_words(names)}" for share, names in names_by_share.items()]
            yield (
                f"{prefix}{factory.agent.__qualname__} chose '{posture}' when it was not available, "
                f"{join_words(clauses)}; the previous posture was kept"
            )


def _format_scenario_prefix(factory: ModelFactory, scenario: Scenario) -> str:
    """Return the scenario's name as a prefix for a note, or an empty string if the study has only one scenario."""
    return f"{scenario.name}: " if len(factory.scenarios) > 1 else ""
