"""Translate Mesa's conventions for seeds and scenarios into the arguments of `PactModel`."""

from __future__ import annotations

import random
import traceback
from collections.abc import Mapping
from typing import Any, NoReturn

import numpy as np
from mesa import batch_run
from mesa.experimental.scenarios import Scenario as MesaScenario

N_VALID_SEEDS = 2**32
"""Seeds range from 0 up to, but not including, this number."""


class BatchRunCheck:
    """A stand-in for a model's `__signature__` that refuses a parameter "rng" of `mesa.batch_run`.

    `batch_run` overwrites that parameter with its own argument `rng`, so no model ever receives it.
    The class's only chance to see it comes before that, when `batch_run` asks for the signature.
    """

    def __get__(self, instance: object, owner: type) -> NoReturn:
        for frame, _ in traceback.walk_stack(None):
            if frame.f_code is batch_run.__code__ and "rng" in frame.f_locals["parameters"]:
                advice = 'write `batch_run(..., rng=range(10))`, or name the parameter "seed"'
                raise TypeError(f'`batch_run` replaces the parameter "rng" with its own argument; {advice}')
        raise AttributeError("__signature__")  # `inspect` then reads that of `__init__`


def convert_mesa_rng_to_seed(source: Any) -> int:
    """Convert anything that Mesa accepts as `seed` or `rng` to a seed. A valid seed is returned unchanged."""
    if isinstance(source, str) and source.strip().isdecimal():  # SolaraViz passes a text field as a string
        source = int(source)
    if isinstance(source, float) and source.is_integer():
        source = int(source)
    if isinstance(source, int | np.integer) and 0 <= source < N_VALID_SEEDS:
        return int(source)
    if isinstance(source, float | str | bytes) or (isinstance(source, int) and source < 0):
        return random.Random(source).randrange(N_VALID_SEEDS)
    return int(np.random.default_rng(source).integers(N_VALID_SEEDS))


def make_mesa_scenario(arguments: Mapping[str, Any]) -> Any:
    """Return a Mesa `Scenario` that remembers a model's arguments.

    SolaraViz resets a model by passing it a new instance of `type(model.scenario)`. The arguments must therefore be
    held by the class.
    """
    namespace = {
        "__annotations__": {"scenario": Any},  # lets `model_params` choose another scenario
        "scenario": arguments["scenario"],
        "model_arguments": dict(arguments),
        "__reduce__": lambda self: (make_mesa_scenario, (self.model_arguments,), (None, {"model": self.model})),
    }
    return type("PactScenario", (MesaScenario,), namespace)()


def merge_mesa_scenario_arguments(given: Mapping[str, Any]) -> dict[str, Any]:
    """Return a model's arguments, with those from a Mesa `Scenario` as defaults. None stands for "not given"."""
    optional = ("scenario", "seed", "rng", "world", "country")
    arguments = {name: value for name, value in given.items() if value is not None or name not in optional}
    if not isinstance(arguments.get("scenario"), MesaScenario):
        return arguments
    scenario = arguments.pop("scenario")
    arguments = merge_mesa_scenario_arguments({**vars(scenario), **arguments})
    defaults = dict(getattr(scenario, "model_arguments", {}))
    if arguments.keys() & {"seed", "rng"}:
        defaults = {name: value for name, value in defaults.items() if name not in ("seed", "rng")}
    return {**defaults, **arguments}
