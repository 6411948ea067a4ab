"""Work out the year, candidates and terms of the pact to analyse, and simulate worlds up to that point."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from typing import TYPE_CHECKING

import numpy as np

from sim.common.schema.labels import fill_power_name_placeholders
from sim.errors import InputError, InputProblem, SourceLocation
from sim.evidence.loader import Evidence
from sim.model.inputs import PactOffer, ScenarioArrays
from sim.model.mechanisms.offers import negotiate_pact
from sim.model.numerics import Flags, Ints
from sim.model.phases import iter_year_phases, record_year
from sim.scenario.models import Scenario, describe_year_outside_horizon
from sim.scenario.reactions import reject_conditions
from sim.studies.simulation.factory import ModelFactory, WorldIds
from sim.studies.simulation.provenance import extract_evidence_for_analysis

if TYPE_CHECKING:
    from sim.model.batch_model import BatchModel

MAX_CANDIDATES = 20
"""Largest number of candidates. All 2^n memberships are evaluated."""

DEFAULT_MIN_MEMBERS = 2
"""Number of members that a pact needs if the scenario does not say."""


@dataclass(frozen=True)
class PactNegotiationContext:
    """A scenario at the moment when the candidates decide on a pact.

    Attributes:
        factory: Builds the scenario's worlds, with the offer of the pact removed so that nobody signs earlier.
        pact: The terms of the pact.
        in_force: Whether the pact is already in force, rather than about to be signed.
        stochastic: Whether the analysed year has random events. Earlier years always do.
        step: Index of the analysed time step.
        candidates: Codes of the possible members, in the order of the scenario's countries.
    """

    factory: ModelFactory
    pact: PactOffer
    in_force: bool
    stochastic: bool
    step: int
    candidates: tuple[str, ...]

    @property
    def arrays(self) -> ScenarioArrays:
        """The scenario's input arrays."""
        return self.factory.scenario_arrays[0]

    @property
    def year(self) -> float:
        """The start of the analysed time step."""
        return float(self.arrays.grid.starts[self.step])

    @property
    def min_members(self) -> int:
        """The number of members needed: the quorum for a new pact, the minimum for one in force."""
        required = self.pact.minimum if self.in_force else self.pact.quorum
        return required or DEFAULT_MIN_MEMBERS

    @cached_property
    def country_indices(self) -> Ints:
        """The index of each candidate among the scenario's countries, shape (candidates,)."""
        return np.array([self.arrays.evidence.countries.index(code) for code in self.candidates])

    @property
    def commitment(self) -> float:
        """The hub's commitment to the region under the scenario's policies, relative to the base year."""
        return float(self.arrays.levers.commitment[self.step])

    def encode_membership(self, codes: Sequence[str]) -> int:
        """Return the bit mask of the membership that consists of the given candidates."""
        return sum(1 << self.candidates.index(code) for code in set(codes))

    def decode_membership(self, membership: int) -> list[str]:
        """Return the codes of the members of a membership."""
        return [code for index, code in enumerate(self.candidates) if membership & (1 << index)]

    def run_until_negotiation(self, world_ids: Sequence[int] | WorldIds) -> BatchModel:
        """Simulate worlds up to the phase in which countries would be asked to sign."""
        (model,) = self.factory.build_models(world_ids)
        if not self.stochastic:
            # With a draw of 0.5, an event occurs only if it is more likely than not.
            for stream in model.draws.yearly.values():
                stream[self.step] = 0.5

        while model.t < self.step:
            model.step()
        for phase in iter_year_phases(model):
            if phase in (negotiate_pact, record_year):  # The base year has no negotiation.
                break
        return model


def build_pact_negotiation_context(
    evidence: Evidence,
    scenario: Scenario,
    year: float | None = None,
    among: Sequence[str] | None = None,
    *,
    stochastic: bool = False,
    in_force: bool = False,
) -> PactNegotiationContext:
    """Prepare the analysis of a scenario's pact, or of a default pact if the scenario offers none.

    Args:
        evidence: The evidence for the scenario's base year.
        scenario: The scenario.
        year: The year to analyse. Defaults to the year of the offer.
        among: Codes of the candidates. Defaults to the invited countries.
        stochastic: Whether to draw parameters and the analysed year's events, instead of using central values.
        in_force: Whether the pact is already in force.

    Raises:
        InputError: If the year or the candidates are invalid, or if a policy has a condition.
    """
    reject_conditions(scenario, "coalitions are compared in a year whose policies are known")
    if not stochastic:
        scenario = scenario.model_copy(update={"draws": "central"})
    (arrays,) = ModelFactory(evidence, (scenario,)).validate().scenario_arrays
    countries = arrays.evidence.countries
    nobody = np.zeros((arrays.steps, len(countries), 1), np.bool_)
    invited = (nobody if arrays.pact is None else arrays.pact.invited)[..., 0]

    step = _find_time_step_for_year(scenario, arrays, invited, year)
    if among is None:
        # In a year without an offer, take the countries that are invited in any year.
        is_invited = invited[step] if invited[step].any() else invited.any(axis=0)
        among = [countries[index] for index in np.flatnonzero(is_invited)]
    candidates = _validate_candidate_countries(among, countries, scenario.name)

    former_allies = [code for code in candidates if arrays.levers.treaty[step, countries.index(code)] == 0]
    pact = arrays.pact
    if pact is None:
        pact = PactOffer(nobody, nobody, DEFAULT_MIN_MEMBERS, DEFAULT_MIN_MEMBERS, None, led=not former_allies)

    # `pact` is a cached property, so it is overridden in the instance dictionary of a copy.
    arrays_without_offer = replace(arrays)
    vars(arrays_without_offer)["pact"] = replace(pact, invited=nobody, open=nobody)
    factory = ModelFactory(evidence, (scenario,), prebuilt_arrays=(arrays_without_offer,))
    context = PactNegotiationContext(factory, pact, in_force, stochastic, step, candidates)

    messages = []
    if former_allies and pact.led:
        template = f"by {context.year:g}, {{hub}} has ended its treaty with {', '.join(former_allies)}"
        messages.append(fill_power_name_placeholders(template, extract_evidence_for_analysis(evidence, countries)))
    if context.min_members > len(candidates):
        messages.append(
            f"the pact needs {context.min_members} members, but there are only {len(candidates)} candidates"
        )
    if messages:
        raise InputError([InputProblem(SourceLocation("--among"), "", message) for message in messages])
    return context


def _find_time_step_for_year(scenario: Scenario, arrays: ScenarioArrays, invited: Flags, year: float | None) -> int:
    """Return the time step that contains `year`. Without a year, return the step of the first offer, or 0."""
    if year is None:
        return int(invited.any(axis=1).argmax())
    if message := describe_year_outside_horizon(year, scenario.start, scenario.end):
        raise InputError.at("--year", message)
    return int(np.searchsorted(arrays.grid.starts, year, side="right")) - 1


def _validate_candidate_countries(
    codes: Sequence[str], countries: Sequence[str], scenario_name: str
) -> tuple[str, ...]:
    """Check the number of candidates and return them in the order of `countries`, without duplicates."""
    if not codes:
        message = f"{scenario_name} invites no country to a pact; list the candidates, such as --among AUS,JPN,PHL"
        raise InputError.at("--among", message)

    candidates = tuple(code for code in countries if code in codes)
    if len(candidates) > MAX_CANDIDATES:
        message = f"{len(candidates)} candidates have too many possible memberships; list at most {MAX_CANDIDATES}"
        raise InputError.at("--among", message)
    return candidates
