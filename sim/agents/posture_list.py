"""`model.postures`: the attributes of the postures as a custom rule sees them."""

from __future__ import annotations

from typing import Any, NamedTuple, SupportsIndex, overload

import numpy as np

from sim.model.numerics import Floats


class PostureAttributes(NamedTuple):
    """A posture in the rule's worlds. `PostureTable` describes the fields; `ask` is its `effort_ask`."""

    name: Any
    side: Any
    promise: Any
    duty: Any
    ask: Any
    is_pact: Any


class PostureList(tuple[PostureAttributes, ...]):
    """The postures, from the challenger's side to the hub's. Can also be indexed with an array."""

    __slots__ = ()

    @overload
    def __getitem__(self, index: SupportsIndex) -> PostureAttributes: ...
    @overload
    def __getitem__(self, index: slice) -> tuple[PostureAttributes, ...]: ...
    def __getitem__(self, index: Any) -> Any:
        """Return a posture. For an array of indices, each of its fields is an array."""
        if isinstance(index, np.ndarray) and index.ndim:
            return PostureAttributes(*(np.array(column)[index] for column in zip(*self, strict=True)))
        return super().__getitem__(index)


def list_postures(model: Any) -> PostureList:
    """Return the postures in the worlds of a model, or of a view of one."""
    table = model._batch.posture_table
    sampled = [_to_rule_values(column[:, 0], model) for column in (table.promise, table.duty, table.effort_ask)]
    sides = table.side.reshape(-1).tolist()
    is_pact = (table.in_pact.reshape(-1) > 0).tolist()
    return PostureList(map(PostureAttributes, model.posture_names, sides, *sampled, is_pact, strict=True))


def _to_rule_values(values: Floats, model: Any) -> Any:
    """Convert an attribute of shape (postures, worlds) to one value for each posture."""
    context = model.rule_context
    if not context.is_single_world:
        return [model.to_rule_value(by_world) for by_world in values]
    numbers = model.select_worlds(values)[:, 0]
    return numbers if context.use_arrays else numbers.tolist()  # `~` negates only the comparisons of NumPy's numbers
