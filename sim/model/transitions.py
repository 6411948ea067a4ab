"""Parameters that a policy moves gradually, from each world's own value to a common one."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, NamedTuple

import numpy as np
from numpy.typing import NDArray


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
