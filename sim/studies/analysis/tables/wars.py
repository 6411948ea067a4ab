"""Build the `wars` table: who helps a state that a scenario has attacked, whether it survives, and the cost."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any, NamedTuple

import numpy as np
from numpy.typing import NDArray

from sim.common.schema.manifest import Manifest
from sim.common.schema.outcomes import ALL
from sim.common.schema.stored_policies import is_conditional, list_dated_wars, list_wars
from sim.common.schema.tables import HUB_COMES, HUB_STAYS_OUT, SCRIPTED_WAR_SHARE
from sim.common.utils.statistics import paired_difference, wilson_interval
from sim.model.mechanisms.war import ATTACKED, FIGHTS, NO_PART
from sim.studies.analysis.runs.yearly_arrays import YearlyStudyTableArrays


class _ScriptedWarIndices(NamedTuple):
    """A scripted war, as indices into the `countries` panel."""

    scenario: int
    year: int
    target: int


class ScriptedWarStatistics:
    """Statistics on the scripted wars in the worlds whose yearly trajectories are available."""

    def __init__(self, countries: YearlyStudyTableArrays, region: YearlyStudyTableArrays, manifest: Manifest) -> None:
        """Find the scripted wars in the `countries` and `theatre` panels. A war on a condition does not count."""
        self._panel = countries
        self._wars: list[_ScriptedWarIndices] = []
        if not countries.has_values("war"):
            return
        self._role = countries.to_array("war")
        self._fallen = countries.to_array("fallen")
        self._loss = countries.to_array("war_loss")
        self._hub_fights = region.to_array("hub_fights")[..., 0] > 0

        finished_count = countries.present.sum(axis=1)[:, None, None]
        attacked_share = (self._role == ATTACKED).sum(axis=1) / np.maximum(finished_count, 1)
        for indices in np.argwhere(attacked_share >= SCRIPTED_WAR_SHARE).tolist():
            war = _ScriptedWarIndices(*indices)
            scenario = manifest.scenarios[countries.scenarios[war.scenario]]
            if not any(map(is_conditional, list_wars(scenario))) or list_dated_wars(
                scenario, countries.years[war.year]
            ):
                self._wars.append(war)

    def build_rows(self, replicates: NDArray[Any] | None = None) -> list[dict[str, Any]]:
        """Return the rows of the `wars` table, for all worlds or for those with the given numbers."""
        if replicates is None:
            selected = np.ones(len(self._panel.replicates), np.bool_)
        else:
            selected = np.isin(self._panel.replicates, replicates)
        rows: list[dict[str, Any]] = []
        for war in self._wars:
            rows += self._iter_war_rows(war, selected)
        return rows

    def _iter_war_rows(self, war: _ScriptedWarIndices, selected: NDArray[np.bool_]) -> Iterator[dict[str, Any]]:
        """Yield a row for all worlds with a war, and a row for those in which each possible helper takes part."""
        panel = self._panel
        at_war = selected & self._is_attacked(war)
        survives = self._survives(war)
        hub_fights = self._hub_fights[war.scenario, :, war.year]

        cases = {ALL: np.ones_like(hub_fights), HUB_COMES: hub_fights, HUB_STAYS_OUT: ~hub_fights}
        for country, code in enumerate(panel.units):
            cases[code] = self._role[war.scenario, :, war.year, country] > NO_PART

        for who, applies in cases.items():
            worlds = at_war & applies
            if not worlds.any():
                continue
            low, high = wilson_interval(np.asarray(survives[worlds].sum()), int(worlds.sum()))
            row = {
                "scenario": panel.scenarios[war.scenario],
                "year": panel.years[war.year],
                "attacked": panel.units[war.target],
                "who": who,
                "comes": worlds.sum() / at_war.sum(),
                "holds": survives[worlds].mean(),
                "low": float(low),
                "high": float(high),
                "worlds": int(worlds.sum()),
            }
            if who == ALL:
                row |= self._compare_with_baseline(war, at_war)
            if who in panel.units:
                row |= self._summarise_country(war, panel.units.index(who), at_war)
            yield row

    def _compare_with_baseline(self, war: _ScriptedWarIndices, at_war: NDArray[np.bool_]) -> dict[str, float]:
        """Return the change in the target's survival rate, or NaN unless the baseline scripts the same war."""
        baseline_war = war._replace(scenario=0)
        if war.scenario > 0 and baseline_war in self._wars:
            paired = at_war & self._is_attacked(baseline_war)
        else:
            paired = np.zeros_like(at_war)
        estimate = paired_difference(
            self._survives(baseline_war)[paired].astype(np.float64), self._survives(war)[paired].astype(np.float64)
        )
        return {
            "difference": float(estimate.difference),
            "ci_low": float(estimate.ci_low),
            "ci_high": float(estimate.ci_high),
        }

    def _summarise_country(self, war: _ScriptedWarIndices, country: int, at_war: NDArray[np.bool_]) -> dict[str, Any]:
        """Return how often a country fights in a war, and its mean loss overall and when the hub fights."""
        role = self._role[war.scenario, :, war.year, country]
        loss = self._loss[war.scenario, :, war.year, country]
        with_hub = at_war & self._hub_fights[war.scenario, :, war.year]
        return {
            "fights": (role[at_war] >= FIGHTS).mean(),
            "loss": loss[at_war].mean(),
            "loss_with_hub": loss[with_hub].mean() if with_hub.any() else np.nan,
        }

    def _is_attacked(self, war: _ScriptedWarIndices) -> NDArray[np.bool_]:
        return np.asarray(self._role[war.scenario, :, war.year, war.target] == ATTACKED)

    def _survives(self, war: _ScriptedWarIndices) -> NDArray[np.bool_]:
        return np.asarray(self._fallen[war.scenario, :, war.year, war.target] == 0)
