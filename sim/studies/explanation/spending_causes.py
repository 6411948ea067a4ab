"""Split each step's difference in defence spending between two scenarios into causes."""

from __future__ import annotations

import numpy as np

from sim.model.batch_model import BatchModel
from sim.model.mechanisms.armament import THREAT_LIMITS, compute_effort_target, find_spending_motives
from sim.model.mechanisms.dated_levels import iter_due_levels
from sim.model.mechanisms.sanctions import impose_sanctions
from sim.model.numerics import Floats, relax_towards
from sim.studies.explanation.economic_causes import log_with_floor, logarithmic_mean
from sim.studies.explanation.risk_causes import Parts


class SpendingTracker:
    """Follows two scenarios through the same worlds. Parts have the shape (countries, worlds)."""

    observed_phase = staticmethod(impose_sanctions)  # the first after those that change effort

    def __init__(self, old: BatchModel, new: BatchModel) -> None:
        self.old, self.new = old, new
        self._parts: Parts = {"usual_effort": new.state.effort - old.state.effort}

    def observe(self) -> None:
        """Move each part towards its part of the difference in the target. A conquest freezes the parts."""
        old, new = self.old, self.new
        is_free = ~old.state.fallen & ~new.state.fallen
        for name, target in _split_targets(old, new).items():
            part = self._parts.get(name, np.zeros(1))
            moved = relax_towards(part, target, new.coefficients.adjustment, new.dt)
            self._parts[name] = np.where(is_free, moved, part)

        # A policy that sets a year's effort moves it at once.
        is_set = np.zeros_like(is_free)
        is_set[[level.row for model in (old, new) for level in iter_due_levels(model, "defence_effort")]] = True
        jump = new.state.effort - old.state.effort - sum(self._parts.values())
        self._parts["usual_effort"] = self._parts["usual_effort"] + jump * (is_set & is_free)

    def split_step(self) -> dict[str, Parts]:
        """Return the parts of each column, once the step's events have happened."""
        old, new = self.old.state, self.new.state
        rest = new.effort - old.effort - sum(self._parts.values())
        return {"effort": self._parts | {"conquest": rest * (old.fallen | new.fallen)}}


def _split_targets(old: BatchModel, new: BatchModel) -> Parts:
    """Split the difference in the effort that countries move towards. A script takes all of it."""
    before, after = _read_log_factors(old), _read_log_factors(new)
    slope = logarithmic_mean(old.state.wish, new.state.wish)
    parts = {name: slope * (after[name] - before[name]) for name in before}

    difference = _read_target(new) - _read_target(old)
    parts["asked_effort"] = difference - (new.state.wish - old.state.wish)
    is_scripted = (old.levers.effort[old.t] > 0) | (new.levers.effort[new.t] > 0)
    return {name: values * ~is_scripted for name, values in parts.items()} | {"set_effort": difference * is_scripted}


def _read_target(model: BatchModel) -> Floats:
    return compute_effort_target(model, model.state.wish)


def _read_log_factors(model: BatchModel) -> Parts:
    motives = find_spending_motives(model)
    return {
        "usual_effort": log_with_floor(motives.base_effort),
        "threat_per_cost": model.coefficients.arming * np.log(motives.threat.clip(*THREAT_LIMITS)),
        "cover": log_with_floor(motives.uncovered_share),
    }
