"""Compute the tables on a pact that need further runs, in two stages.

The effects of the pact if all join come before the answer, if it shows them. The slow tables, on other terms and on
what would persuade a country, come after it. A quick study skips whatever its screen does not show.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from sim.pipeline.answer import StageCallback
from sim.studies.explanation.counterfactuals import list_first_offer_steps, tabulate_pact_flips
from sim.studies.explanation.pact_terms import (
    PACT_EFFECT_TABLES,
    ImposedPact,
    Offers,
    OtherTerms,
    simulate_imposed_pacts,
    simulate_other_terms,
    tabulate_imposed_pacts,
    tabulate_other_terms,
)
from sim.studies.explanation.reruns import RecordedWorlds, make_rerun_factory
from sim.studies.simulation.factory import ModelFactory, WorldIds

if TYPE_CHECKING:
    from sim.common.storage.tables import TableData

SlowRuns = tuple[Mapping[str, Mapping[str, OtherTerms]], "TableData"]
"""The result of `simulate_other_terms`, and the table `flips`."""


@dataclass
class PactReruns:
    """The reruns of a study's pacts.

    Attributes:
        factory: Builds models of the study's worlds that record nothing.
        ids: The worlds that finished in the study.
        offers: The responses to the pacts on which countries decide within the horizon.
        skipped_tables: The tables that are not computed.
        pacts: Each offered pact absent and in force, by scenario name. None until `tabulate_effects` has finished.
    """

    factory: ModelFactory
    ids: WorldIds
    offers: Offers
    skipped_tables: tuple[str, ...] = ()
    pacts: Mapping[str, ImposedPact] | None = None

    @property
    def answer_shows_effects(self) -> bool:
        """Whether the screen and the figures may read the effects: not if all compared scenarios offer a pact."""
        return not 1 < len(self.offers) == len(self.factory.scenarios)

    def list_missing_tables(self) -> tuple[str, ...]:
        """Return the names of the tables that a study lacks until the remaining stages have finished."""
        names = ["flips"] if list_first_offer_steps(self.factory) else []
        if self.offers:
            names.append("pact_changes")
        if self.offers and self.pacts is None:
            names += PACT_EFFECT_TABLES
        return tuple(name for name in names if name not in self.skipped_tables)

    def skip_unseen_tables(self, *, has_summary: bool) -> None:
        """Skip all tables except those of the column "All join", if the screen is a summary that has it."""
        last = len(self.factory.scenarios) - 1
        shown = PACT_EFFECT_TABLES if has_summary and list(self.offers) == [last] else ()
        self.skipped_tables = tuple(name for name in self.list_missing_tables() if name not in shown)

    def tabulate_effects(self, recorded: RecordedWorlds | None = None) -> dict[str, TableData]:
        """Simulate each offered pact in force, and return the `PACT_EFFECT_TABLES`."""
        if set(PACT_EFFECT_TABLES) <= set(self.skipped_tables):
            return {}
        pacts = simulate_imposed_pacts(self.factory, self.ids, self.offers, recorded)
        tables: dict[str, TableData] = {**tabulate_imposed_pacts(self.factory, pacts)}
        self.pacts = pacts
        return tables

    def tabulate_slow_tables(
        self, progress: StageCallback = lambda *_: None, job: Callable[[], SlowRuns] | None = None
    ) -> dict[str, TableData]:
        """Return the tables that are still missing. `job` waits for a process that runs `simulate_slow_runs`."""
        tables: dict[str, TableData] = {}
        if self.offers and self.pacts is None:
            progress("the pact if all join", 0, 1)
            tables = self.tabulate_effects()
        progress("other terms of the pact", 0, 1)
        other_terms, flips = job() if job else simulate_slow_runs(self.factory, (self.ids, self.offers), progress)
        return {**tables, "pact_changes": tabulate_other_terms(self.pacts or {}, other_terms), "flips": flips}

    def release_draws(self) -> None:
        """Free the memory of the cached random draws. They are generated again for the slow tables."""
        self.factory = replace(self.factory, cache=None)


def simulate_slow_runs(
    factory: ModelFactory, job: tuple[WorldIds, Offers], progress: StageCallback = lambda *_: None
) -> SlowRuns:
    """Simulate the other terms and the interventions of some offers. A background job can do this."""
    ids, offers = job
    factory = factory if factory.cache else make_rerun_factory(factory)
    other_terms = simulate_other_terms(factory, ids, offers, progress)
    progress("what would persuade countries", 0, 1)
    return other_terms, tabulate_pact_flips(factory, ids)
