"""Parameters that a policy moves gradually, from each world's own value to a common one."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, NamedTuple

import numpy as np
from numpy.typing import NDArray

from sim.policy.levers import BaseYearValue, has_trend


class Transition(NamedTuple):
    """A parameter's value in one step, as a linear function of the value that a world has without any policy."""

    own_share: float
    constant: float

    def apply(self, own_value: Any) -> Any:
        """Return the value in force, given a number or an array of the worlds' own values."""
        return self.own_share * own_value + self.constant

    def move_towards(self, target: float, progress: float) -> Transition:
        """Return the value after a share of the way to a target."""
        return Transition((1 - progress) * self.own_share, (1 - progress) * self.constant + progress * target)


_OWN_VALUE = Transition(own_share=1.0, constant=0.0)


def compute_transitions(
    numbers: Sequence[tuple[str, float, NDArray[Any]]], steps: int
) -> tuple[dict[str, Transition], ...]:
    """Return, for each step, the parameters that are on the way to a new value, by full name.

    Args:
        numbers: the entries of `Levers.numbers`. Each starts from the value that the earlier ones give the step before.
        steps: the number of steps.
    """
    gradual = {name for name, _, progress in numbers if ((progress > 0) & (progress < 1)).any()}
    in_force: list[dict[str, Transition]] = [{} for _ in range(steps)]
    transitions: list[dict[str, Transition]] = [{} for _ in range(steps)]
    for name, target, progress in numbers:
        active_steps = np.flatnonzero(progress)
        if name not in gradual or not active_steps.size:
            continue
        first_step = active_steps[0]
        origin = in_force[first_step - 1].get(name, _OWN_VALUE) if first_step else _OWN_VALUE
        for step in active_steps:
            in_force[step][name] = origin.move_towards(target, float(progress[step]))
            if progress[step] < 1:
                transitions[step][name] = in_force[step][name]
            else:
                transitions[step].pop(name, None)
    return tuple(transitions)


class Arrival(NamedTuple):
    """A step in which a policy holds the level of a quantity that changes by itself.

    Attributes:
        entry: the position of the policy's entry in `Levers.numbers`.
        share: the share of the remaining way to the level that this step covers; 0 once the level has been met.
    """

    entry: int
    share: float


def compute_arrivals(numbers: Sequence[tuple[str, float, NDArray[Any]]], steps: int) -> tuple[dict[str, Arrival], ...]:
    """Return, for each step, the parameters whose value is a level of a later year than the base year, by full name."""
    holders: list[dict[str, int]] = [{} for _ in range(steps)]
    for entry, (name, _, progress) in enumerate(numbers):
        for step in np.flatnonzero(progress).tolist() if has_trend(name) else ():
            holders[step][name] = entry

    covered = [float(progress[0]) for _, _, progress in numbers]
    arrivals: list[dict[str, Arrival]] = [{} for _ in range(steps)]
    for step in range(1, steps):
        for name, entry in holders[step].items():
            _, value, progress = numbers[entry]
            if isinstance(value, BaseYearValue) or progress[0] == 1:
                continue
            remaining = 1 - covered[entry]
            share = (float(progress[step]) - covered[entry]) / remaining if remaining else 0.0
            arrivals[step][name] = Arrival(entry, share)
            covered[entry] = float(progress[step])
    return tuple(arrivals)
