"""A Mesa model whose clock shows years. Mesa's own starts at 0, and has one step in each unit of time."""

from __future__ import annotations

from typing import Any

from mesa.model import Model
from mesa.time import Priority, Schedule

_TOLERANCE_YEARS = 1e-6


class ModelInYears(Model):  # type: ignore[misc]
    """A Mesa model whose `time` is the year of the current step or, between steps, of the last one."""

    _default_schedule: Any

    def __init__(self, rng: int) -> None:
        super().__init__(rng=rng)

    def _sim_start_clock(self, base_year: float) -> None:
        """Set the clock, and replace Mesa's schedule with one step in every `dt` years."""
        self._default_schedule.cancel()
        self.time = base_year
        self._default_schedule = self.schedule_recurring(self._do_step, Schedule(_time_to_next_step), Priority.HIGH)

    def _wrapped_step(self) -> None:
        """Advance by one step; Mesa calls this for `step()`. The step of the base year takes no time."""
        if self.t == 0:
            self._user_step()
        else:
            self._advance_time(self.time + self.dt)

    def _advance_time(self, until: float) -> None:
        super()._advance_time(_round_to_step(until, self.dt))


def _time_to_next_step(model: ModelInYears) -> float:
    return float(_round_to_step(model.time + model.dt, model.dt) - model.time)


def _round_to_step(time: float, dt: float) -> float:
    """Remove the rounding error from the time of a step, so that twelve months make exactly one year."""
    steps_per_year = round(1 / dt)
    nearest = round(time * steps_per_year) / steps_per_year
    return nearest if abs(time - nearest) < _TOLERANCE_YEARS else time
