"""Find the rates that may override a tariff, without comparing every pair of a long schedule in Python."""

from __future__ import annotations

from collections.abc import Collection, Sequence

import numpy as np

from sim.policy.base import Policy, follows_condition
from sim.policy.builtin import Tariff


class RateIndex:
    """The periods, ranks and countries of a scenario's built-in tariffs, as arrays with a row for each policy."""

    def __init__(self, policies: Sequence[Policy], everyone: Collection[str]) -> None:
        self._policies = policies
        self._rows = {id(policy): row for row, policy in enumerate(policies)}
        self._is_tariff, self._is_rate = np.zeros((2, len(policies)), bool)
        self._starts, self._ends, self._ranks = np.zeros((3, len(policies)))
        self._pays = np.zeros((len(policies), len(everyone)), bool)
        for row, policy in enumerate(policies):
            if type(policy) is Tariff:
                self._is_tariff[row] = True
                self._is_rate[row] = policy.rate is not None
                self._starts[row], self._ends[row] = policy.span
                # Within one precedence, a rate for named countries ranks above the general one.
                self._ranks[row] = 2 * policy.precedence + (not policy.gives_way)
                self._pays[row] = [policy.countries is None or code in policy.countries for code in everyone]

    def select(self, policy: Policy) -> Sequence[Policy]:
        """Return the policies that `policy.except_for` needs, in their order. Only built-in tariffs are left out."""
        own = self._rows.get(id(policy))
        if own is None or not self._is_tariff[own] or follows_condition(policy):
            return self._policies
        start, end, rank = self._starts[own], self._ends[own], self._ranks[own]
        pays_both = self._pays[:, self._pays[own]]

        overlaps = pays_both.any(axis=1) & (self._starts < end) & (self._ends > start)
        may_override = self._is_rate & overlaps & ((self._ranks > rank) | (self._starts >= start))
        if self._is_rate[own]:
            # Nothing matters after a rate that replaces this one everywhere and to its end.
            is_successor = may_override & (self._ranks == rank) & (self._starts > start)
            replaces_fully = is_successor & pays_both.all(axis=1) & (self._ends >= end)
            may_override &= self._starts <= self._starts[replaces_fully].min(initial=end)

        is_needed = may_override | ~self._is_tariff
        is_needed[own] = True
        return [self._policies[row] for row in np.flatnonzero(is_needed).tolist()]
