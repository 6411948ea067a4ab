"""The tariff rates that countries pay in a scenario, after all its tariff policies have been combined."""

from __future__ import annotations

import math
from collections.abc import Iterable

import numpy as np

from sim.policy.builtin import Tariff
from sim.scenario.models import Scenario
from sim.scenario.schedule import apply_policies_to_neutral_levers, build_time_grid, list_dated_policies

_DECIMALS = 9  # so that 13.1 + (10 - 13.1) is 10


class EffectiveTariffs:
    """The hub's tariff on each simulated country in each step, read from the levers that the model runs with.

    Tariffs with a condition are left out.

    Attributes:
        grid: The steps and the countries.
        rates: The rates in per cent, before exemptions by posture; shape (steps, countries).
    """

    def __init__(self, scenario: Scenario) -> None:
        self._policies = list_dated_policies(scenario.policies)
        self.grid = build_time_grid(scenario.evidence, scenario)
        levers = apply_policies_to_neutral_levers(scenario.policies, self.grid)
        self.rates = (np.array(self.grid.duties) + levers.tariff).round(_DECIMALS) + 0.0
        self._waivers = levers.waiver

    def find_first_step(self, tariff: Tariff) -> int:
        """Return the first of the steps that a tariff covers most fully."""
        return int(self.grid.cover(tariff.span).argmax())

    def get_rate(self, code: str, step: int) -> float:
        """Return the rate that a country pays in a step, unless its posture exempts it."""
        return float(self.rates[step, self.grid.countries.index(code)])

    def get_waiver(self, code: str, step: int, posture: str) -> float:
        """Return the points of that rate which a country does not pay while it holds a posture."""
        return float(self._waivers[step, self.grid.postures.index(posture), self.grid.countries.index(code)])

    def list_payers(self, tariff: Tariff) -> list[str]:
        """Return the countries to which a tariff applies in its first step, because no other rate overrides it."""
        step = self.find_first_step(tariff)
        payers: set[str] = set()
        for part in tariff.except_for(self._policies, self.grid.countries):
            if isinstance(part, Tariff) and self.grid.cover(part.span)[step] > 0:
                payers.update(part.select_countries(self.grid.countries))
        return [code for code in self.grid.countries if code in payers]

    def list_other_rates(self, tariff: Tariff) -> dict[str, float]:
        """Return what payers of a tariff pay in its first step, where that is not its `rate`."""
        step = self.find_first_step(tariff)
        if tariff.rate is None:
            return {}
        rates = {code: self.get_rate(code, step) for code in self.list_payers(tariff)}
        return {code: rate for code, rate in rates.items() if not math.isclose(rate, tariff.rate, abs_tol=1e-6)}

    def find_next_change(self, tariff: Tariff, codes: Iterable[str]) -> float | None:
        """Return the first year of a tariff's period in which the rate of one of some countries changes, or None."""
        cover = self.grid.cover(tariff.span)
        steps = np.flatnonzero(cover >= cover.max() - 1e-9)
        rates = self.rates[steps][:, self.grid.rows(list(codes))]
        changed_steps = steps[(rates != rates[0]).any(axis=1)]
        return float(self.grid.starts[changed_steps[0]]) if changed_steps.size else None

    def list_exempt_postures(self, codes: Iterable[str], step: int) -> list[str]:
        """Return the postures in which one of some countries pays another rate in a step."""
        waivers = self._waivers[step][:, self.grid.rows(list(codes))]
        return [posture for posture, points in zip(self.grid.postures, waivers, strict=True) if points.any()]
