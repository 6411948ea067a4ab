"""Describe the runs in which an explanation splits a comparison's effects."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from sim.scenario.models import Scenario
from sim.studies.simulation.run_options import RunOptions


@dataclass(frozen=True)
class SplitRequest:
    """How an explanation splits the effects of its first scenario against its second.

    The split uses the runs of `compare`, which follow the baseline. The explanation's other tables follow the scenario.

    Attributes:
        worlds: The comparison's number of worlds.
        kept_worlds: How many of them have yearly values, and therefore give the outcomes that are not stored.
        seed: Its seed.
        draws: Its `draws`.
        holds: The `held` values of its baseline and of its scenario.
        outcomes: The outcomes that the user named.
        is_dated: Whether the split is for the explained year, instead of the last.
        explains_choices: Whether the study has the other tables of an explanation too.
        ranked_outcomes: The outcomes that the comparison stored for all worlds, because it was ranked by them.
        subject: The full name of the outcome that the comparison was about, unless the user named another.
        point: For a sweep or a threshold, the explained values in words.
        shared: What that point shares with its baseline, if the scenario's name does not say it.
    """

    worlds: int
    kept_worlds: int
    seed: int
    draws: str
    holds: Sequence[Mapping[str, Sequence[Sequence[float]]]]
    outcomes: Sequence[str] = ()
    is_dated: bool = False
    explains_choices: bool = True
    ranked_outcomes: Sequence[str] = ()
    subject: str = ""
    point: str = ""
    shared: str = ""

    @classmethod
    def for_comparison(cls, compared: Sequence[Scenario], worlds: int, options: RunOptions) -> SplitRequest:
        """Return the request for the runs of a comparison, given its baseline and its scenario."""
        holds = [scenario.resolved().get("held", {}) for scenario in compared]
        return cls(worlds, options.keep, compared[0].seed, compared[0].draws, holds)

    def restore_comparison(self, explained: Sequence[Scenario]) -> tuple[Scenario, ...]:
        """Return the baseline and the scenario as `compare` runs them, given the scenarios of the explanation."""
        compared = []
        for scenario, holds in zip(reversed(explained), self.holds, strict=True):
            held = {path: list(map(tuple, periods)) for path, periods in holds.items()}
            compared.append(scenario.model_copy(update={"seed": self.seed, "draws": self.draws, "held": held}))
        return tuple(compared)
