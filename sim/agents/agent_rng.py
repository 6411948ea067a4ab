"""Random generators for custom rules. Each world gets the same numbers, whether it is run alone or in a batch."""

from __future__ import annotations

import random
from collections.abc import Callable
from functools import cached_property
from typing import TYPE_CHECKING, Any

import numpy as np

from sim.agents.world_array import WorldArray
from sim.model.draws import StreamKeys, uniform_from_stream_keys

if TYPE_CHECKING:
    from sim.agents.rule_context import RuleExecutionState


class AgentRandom(random.Random):
    """A `random.Random` that draws one number for each world.

    Methods that need a single number, such as `choice`, fail for a batch. The rule is then evaluated world by world,
    with the same numbers.
    """

    _keys: StreamKeys
    _position: int
    _to_rule_value: Callable[[Any], Any]

    def start(self, keys: StreamKeys, to_rule_value: Callable[[Any], Any]) -> AgentRandom:
        """Start a stream and return the generator.

        Args:
            keys: the key of the stream in each world.
            to_rule_value: converts an array over worlds to the form in which the rule sees it.
        """
        self._keys = keys
        self._to_rule_value = to_rule_value
        self._position = 0
        self.gauss_next = None
        return self

    def seed(self, *_: Any, **__: Any) -> None:
        """Ignore the seed, because the stream is determined by the seed of the study."""

    def random(self) -> Any:
        """Return the next uniform random number between 0 and 1."""
        self._position += 1
        return self._to_rule_value(uniform_from_stream_keys(self._keys, self._position))

    def getrandbits(self, k: int) -> int:
        """Return an integer with `k` random bits."""
        bits = 0
        for _ in range(0, k, 32):
            draw = self.random()
            if isinstance(draw, np.ndarray):
                draw = draw.item()
            bits = (bits << 32) | int(draw * 2**32)
        surplus_bits = -k % 32
        return bits >> surplus_bits

    def __reduce__(self) -> tuple[Any, ...]:
        return type(self), (), vars(self)

    def __setstate__(self, state: dict[str, Any]) -> None:
        vars(self).update(state)


class PerWorldRandomGenerator:
    """A stand-in for `np.random.Generator` that draws separately for each world, with worlds as the last axis."""

    def __init__(self, keys: StreamKeys, context: RuleExecutionState) -> None:
        """Start a stream for the worlds that a context covers."""
        self._keys = keys
        self._context = context
        self._calls = 0

    @cached_property
    def _generator(self) -> np.random.Generator:
        return np.random.Generator(np.random.Philox(key=0))

    @cached_property
    def _state(self) -> Any:
        return self._generator.bit_generator.state

    def __getattr__(self, name: str) -> Any:
        """Return a method of `np.random.Generator`, wrapped so that it is called once for each world."""
        if name.startswith("_"):
            raise AttributeError(name)
        method = getattr(self._generator, name)
        context = self._context

        def draw(*args: Any, **kwargs: Any) -> Any:
            if not context.is_single_world and (name == "shuffle" or "out" in kwargs):
                context.refuse(f"rng.{name}() works in place")
            self._calls += 1
            by_world = []
            for key in self._keys.tolist():
                self._state["state"]["key"][:] = (key, self._calls)
                self._generator.bit_generator.state = self._state
                by_world.append(method(*args, **kwargs))
            if not context.is_single_world:
                return WorldArray(np.stack(by_world, -1), context)
            if context.use_arrays and context.is_active:
                return np.stack(by_world, -1)
            return by_world[0]

        return draw
