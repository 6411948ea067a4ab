"""Values of many worlds that a custom rule can combine only world by world.

A rule that is evaluated for a whole batch receives `WorldArray` objects, never NumPy arrays. Only operations that keep
the worlds separate are implemented. Every other operation raises `RuleNotVectorisableError`, and the batch is then
run again with the rule evaluated one world at a time.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import partialmethod
from typing import TYPE_CHECKING, Any, NoReturn

import numpy as np
from numpy.lib.mixins import NDArrayOperatorsMixin
from numpy.typing import NDArray

if TYPE_CHECKING:
    from sim.agents.rule_context import RuleExecutionState

_ELEMENTWISE = {np.where, np.clip, np.round, np.around, np.isclose, np.copy, np.zeros_like, np.ones_like, np.full_like}
_REDUCTIONS = {np.sum, np.mean, np.median, np.std, np.max, np.min, np.any, np.all, np.argmax, np.argmin}


class WorldArray(NDArrayOperatorsMixin):
    """An array whose last axis runs over the worlds of a batch, or has length 1 if all worlds share the value."""

    __slots__ = ("_context", "_is_row", "_values")

    def __init__(self, values: NDArray[Any], context: RuleExecutionState, *, is_row: bool = False) -> None:
        """Wrap an array; `is_row` marks a view into a larger array."""
        self._values = values
        self._context = context
        self._is_row = is_row

    def _refuse(self, operation: str) -> NoReturn:
        self._context.refuse(f"{operation} could mix worlds", array_style=True)

    def _unwrap(self, operand: Any) -> Any:
        """Return an operand as NumPy needs it, provided that it cannot vary along the axis of worlds by position."""
        if isinstance(operand, WorldArray):
            if operand._context is not self._context:
                self._refuse("a value from another batch")
            return operand._values
        if np.shape(operand)[-1:] not in ((), (1,)):
            self._refuse(f"an operand of shape {np.shape(operand)}")
        return operand

    def _wrap(self, values: Any) -> WorldArray:
        return WorldArray(values, self._context)

    @property
    def _is_mutable(self) -> bool:
        """Whether this stands for an array in a single world too, rather than for a number."""
        return self._values.ndim > 1 or self._is_row

    # --- operations that keep worlds separate ---------------------------------------------------------------------
    def __array_ufunc__(self, ufunc: np.ufunc, method: str, *inputs: Any, **options: Any) -> Any:
        (target,) = options.pop("out", (None,))[:1]
        if method != "__call__" or ufunc.signature or ufunc.nout != 1 or options:
            self._refuse(f"np.{ufunc.__name__}.{method}")
        operands = [self._unwrap(operand) for operand in inputs]
        if ufunc is np.add and all(np.result_type(operand).kind == "b" for operand in operands):
            self._context.refuse("Python counts booleans that are added, whereas NumPy combines them with `or`")
        result = ufunc(*operands)
        if target is None:
            return self._wrap(result)
        if target is not inputs[0] or not isinstance(target, WorldArray):
            self._refuse("writing into an array")
        if not target._is_mutable:
            return self._wrap(result)  # `x += 1` rebinds a number
        np.copyto(target._values, result)
        return target

    def __array_function__(self, function: Any, types: Any, args: tuple[Any, ...], options: dict[str, Any]) -> Any:
        if function in _REDUCTIONS and args:
            return self._reduce(function, *args[1:], **options) if args[0] is self else self._refuse("a reduction")
        if function in _ELEMENTWISE and not options and (function is not np.where or len(args) == 3):
            if function in (np.zeros_like, np.ones_like, np.full_like, np.copy):
                return self._wrap(function(self._broadcast(), *map(self._unwrap, args[1:])))
            return self._wrap(function(*map(self._unwrap, args)))
        if function is np.select:
            conditions, choices = ([self._unwrap(item) for item in items] for items in args[:2])
            default = self._unwrap(args[2] if len(args) > 2 else options.get("default", 0))
            return self._wrap(np.select(conditions, choices, default))
        stacks_rows = function is np.stack and len(args) == 1 and options in ({}, {"axis": 0})
        if not stacks_rows or not all(isinstance(row, WorldArray) for row in args[0]):
            self._refuse(f"np.{function.__name__}")
        return self._wrap(np.stack([row._broadcast() for row in args[0]]))

    def _broadcast(self) -> NDArray[Any]:
        return np.broadcast_to(self._values, (*self._values.shape[:-1], self._context.worlds))

    def _reduce(self, function: Callable[..., Any], axis: Any = None, *args: Any, **options: Any) -> WorldArray:
        """Reduce along the first of two axes."""
        if axis != 0 or self._values.ndim != 2 or args or options:
            self._refuse(f"np.{function.__name__}")
        # Reducing contiguous rows adds in the same order as for a single world, so the last bit agrees too.
        return self._wrap(function(np.ascontiguousarray(self._values.T), axis=1))

    sum = partialmethod(_reduce, np.sum)
    mean = partialmethod(_reduce, np.mean)
    max = partialmethod(_reduce, np.max)
    min = partialmethod(_reduce, np.min)
    any = partialmethod(_reduce, np.any)
    all = partialmethod(_reduce, np.all)
    argmax = partialmethod(_reduce, np.argmax)
    argmin = partialmethod(_reduce, np.argmin)

    def astype(self, dtype: Any) -> WorldArray:
        """Convert the values to another type."""
        return self._wrap(self._values.astype(dtype))

    def clip(self, low: Any, high: Any) -> WorldArray:
        """Limit the values to a range."""
        return self._wrap(np.clip(self._values, self._unwrap(low), self._unwrap(high)))

    def copy(self) -> WorldArray:
        """Return a copy that can be written to."""
        return self._wrap(self._broadcast().copy())

    def _check_index(self, index: Any) -> None:
        """Refuse an index that reaches the axis of worlds."""
        parts = index if isinstance(index, tuple) else (index,)
        is_basic = all(type(part) is not bool and isinstance(part, int | np.integer | slice) for part in parts)
        if not is_basic or len(parts) >= self._values.ndim:
            self._refuse("indexing")

    def __getitem__(self, index: Any) -> WorldArray:
        self._check_index(index)
        return WorldArray(self._values[index], self._context, is_row=True)

    def __setitem__(self, index: Any, value: Any) -> None:
        if isinstance(index, WorldArray) and index._values.dtype.kind == "b" and self._values.ndim == 1:
            if isinstance(value, WorldArray):
                self._refuse("assignment through a mask")
            self._values[self._unwrap(index)] = self._unwrap(value)
            return
        self._check_index(index)
        self._values[index] = self._unwrap(value)

    # --- everything else ------------------------------------------------------------------------------------------
    def __array__(self, *args: Any, **options: Any) -> NoReturn:
        self._refuse("conversion to an array, as in np.mean([a, b]) without np.stack,")

    def __len__(self) -> NoReturn:
        self._refuse("len()")

    def __iter__(self) -> NoReturn:
        self._refuse("iteration")

    def __getattr__(self, name: str) -> NoReturn:
        if name.startswith("_"):
            raise AttributeError(name)
        self._refuse(f".{name}")

    def _refuse_conversion(self, *args: Any) -> NoReturn:
        self._context.refuse("the rule needs single numbers")

    __bool__ = __int__ = __float__ = __index__ = __round__ = __hash__ = _refuse_conversion
    __format__ = __str__ = __reduce_ex__ = _refuse_conversion

    def __repr__(self) -> str:
        self._context.note_refusal("the rule needs single numbers")
        return "<values of several worlds>"


def unwrap_rule_result(value: Any, context: RuleExecutionState) -> Any:
    """Return what a rule produced as a NumPy value; for a batch, refuse an array that was not derived from its data."""
    if context.is_single_world:
        return value
    return WorldArray(np.zeros(1), context)._unwrap(value)
