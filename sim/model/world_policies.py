"""The policies of several scenarios, combined so that each world of a batch follows its own scenario."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING

import numpy as np

from sim.model.numerics import Flags, Floats, Ints
from sim.policy.levers import Levers

if TYPE_CHECKING:
    from sim.model.equations import Coefficients
    from sim.model.inputs import PactOffer, ScenarioArrays, ValuesByName
    from sim.scenario.reactions import ReactionSchedule


@dataclass(frozen=True)
class PactTermByWorld:
    """A term of the pact, which in each world is a number, the name of another value, or None for the default.

    Attributes:
        numbers: the term where it is a number, and NaN elsewhere; shape (worlds,), or () if all worlds agree.
        references: the other worlds, by that name or by None; same shape.
    """

    numbers: Floats
    references: Mapping[str | None, Flags]

    @classmethod
    def combine(cls, terms: Sequence[float | str | None], scenario_of_world: Ints) -> PactTermByWorld:
        """Combine the terms of several scenarios, given the index of each world's scenario."""
        if len(set(terms)) == 1:
            scenario_of_world = np.asarray(scenario_of_world[0])
        numbers = np.full(len(terms), np.nan)
        references: dict[str | None, Flags] = {}
        for index, term in enumerate(terms):
            if term is None or isinstance(term, str):
                references[term] = references.get(term, False) | (scenario_of_world == index)
            else:
                numbers[index] = term
        return cls(np.asarray(numbers[scenario_of_world]), references)

    def resolve(self, coefficients: Coefficients, default: Floats | float, **named: Floats) -> Floats:
        """Return the term in each world, given the coefficients, the default and any other values that it may name."""
        values = self.numbers
        for name, worlds in self.references.items():
            if name is None:
                values = np.where(worlds, default, values)
            else:
                values = np.where(worlds, named[name] if name in named else getattr(coefficients, name), values)
        return values


@dataclass(frozen=True)
class PactTermsByWorld:
    """The numeric terms of the pact in each world of a batch. `PactOffer` describes them."""

    quorum: Ints
    minimum: Ints
    preparedness: PactTermByWorld
    duty: PactTermByWorld
    effort: PactTermByWorld

    @classmethod
    def combine(cls, pacts: Sequence[PactOffer | None], scenario_of_world: Ints) -> PactTermsByWorld:
        """Combine the pacts of several scenarios. Without a pact, every term has its default."""
        return cls(
            quorum=np.array([pact.quorum if pact else 0 for pact in pacts])[scenario_of_world],
            minimum=np.array([pact.minimum if pact else 0 for pact in pacts])[scenario_of_world],
            preparedness=PactTermByWorld.combine(
                [pact.preparedness if pact else None for pact in pacts], scenario_of_world
            ),
            duty=PactTermByWorld.combine([pact.duty if pact else None for pact in pacts], scenario_of_world),
            effort=PactTermByWorld.combine([pact.effort if pact else None for pact in pacts], scenario_of_world),
        )


ONE_SCENARIO: Ints = np.zeros(1, np.intp)
"""The `scenario_of_world` of a batch whose worlds all follow the same scenario."""

DEFAULT_PACT_TERMS = PactTermsByWorld.combine([None], ONE_SCENARIO)


@dataclass(frozen=True)
class WorldPolicies:
    """Everything that scenarios may set differently in the worlds of one batch.

    Attributes:
        levers: the lever arrays, with a last axis of worlds.
        pact_terms: the numeric terms of the pact.
        settings: for each step, the parameter values that policies set.
        overrides: the values of country parameters in which the scenarios differ.
        reactions: each scenario that has policies with a condition, and whether each world follows it.
    """

    levers: Levers
    pact_terms: PactTermsByWorld
    settings: Sequence[ValuesByName]
    overrides: ValuesByName
    reactions: Sequence[tuple[ReactionSchedule, Flags]] = ()

    @classmethod
    def combine(cls, scenarios: Sequence[ScenarioArrays], scenario_of_world: Ints = ONE_SCENARIO) -> WorldPolicies:
        """Combine scenarios that have the same `batch_key`, given the index of each world's scenario."""
        return cls(
            levers=Levers.of_worlds([scenario.levers for scenario in scenarios], scenario_of_world),
            pact_terms=PactTermsByWorld.combine([scenario.pact for scenario in scenarios], scenario_of_world),
            settings=[
                {**settings[0], **_combine_differing_values(settings, scenario_of_world)}
                for settings in zip(*(scenario.settings for scenario in scenarios), strict=True)
            ],
            overrides=_combine_differing_values([scenario.overrides for scenario in scenarios], scenario_of_world),
            reactions=[
                (scenario.reactions, scenario_of_world == index)
                for index, scenario in enumerate(scenarios)
                if scenario.reactions is not None
            ],
        )


def _combine_differing_values(by_scenario: Sequence[Mapping[str, float]], scenario_of_world: Ints) -> ValuesByName:
    """Return each world's value of the parameters that the scenarios set to different values."""
    combined: dict[str, Floats] = {}
    for name in by_scenario[0]:
        values = [parameters[name] for parameters in by_scenario]
        if len(set(values)) > 1:
            combined[name] = np.array(values)[scenario_of_world]
    return combined
