"""Share the work that models of the same worlds have in common, whatever their scenarios."""

from __future__ import annotations

from collections.abc import Sequence

from sim.model.base_year import calibrate_base_year
from sim.model.batch_model import BatchModel, copy_calibrated_model
from sim.model.draws import RandomDraws
from sim.model.inputs import ScenarioArrays, ValuesByName
from sim.model.parameters import RECALIBRATING_PREFIXES, ParameterValues
from sim.scenario.models import Scenario

MAX_CACHED_BATCHES = 2
"""The number of batches that a cache keeps. The least recently used one is dropped."""

MAX_CACHED_EVIDENCE = 32
"""The number of converted sets of evidence that a cache keeps. A server's cache would otherwise grow without limit."""

CacheKey = tuple[object, ...]


class SampledBatch:
    """The random draws and the sampled parameters of a batch of worlds, with their latest calibration.

    Attributes:
        evidence: The evidence from which the parameters were sampled.
        draws: The random numbers of the worlds.
        parameters: The parameter values of the base year.
    """

    def __init__(
        self, arrays: ScenarioArrays, seed: int, world_ids: Sequence[int], *, central: bool, given: ValuesByName | None
    ) -> None:
        """Generate the draws and sample the parameters. `ParameterValues.sample` describes `central` and `given`."""
        self.evidence = arrays.evidence
        self.draws = RandomDraws.generate(arrays.evidence, seed, world_ids, arrays.steps)
        self.parameters = ParameterValues.sample(
            arrays.evidence, self.draws, len(world_ids), central=central, given=given
        )
        self._calibrated: BatchModel | None = None

    def build_calibrated_model(self, arrays: ScenarioArrays) -> BatchModel:
        """Return a new model with the built-in rule, on which `initialise_scenario` has yet to be called."""
        model = self._calibrated
        if model is None or not _have_same_calibration(model.inputs, arrays):
            model = BatchModel(arrays, self.draws, self.parameters)
            calibrate_base_year(model)
            self._calibrated = model  # only now, so that an error or another thread never leaves an unfinished one
        return copy_calibrated_model(model, arrays)


def _have_same_calibration(first: ScenarioArrays, second: ScenarioArrays) -> bool:
    """Return whether two scenarios with the same evidence have the same calibrated base year."""
    same_model = _select_recalibrating_overrides(first) == _select_recalibrating_overrides(second)
    return same_model and first.grid.step == second.grid.step


def _select_recalibrating_overrides(arrays: ScenarioArrays) -> dict[str, object]:
    overrides = {**arrays.overrides, **arrays.override_ranges}
    return {name: value for name, value in overrides.items() if name.startswith(RECALIBRATING_PREFIXES)}


class ModelCache:
    """The converted evidence and the most recently sampled batches of one or more factories."""

    def __init__(self, given: ValuesByName | None = None) -> None:
        """Create an empty cache. All its batches use the `given` parameter values instead of sampled ones."""
        self._given = given
        self._latest_arrays: dict[CacheKey, ScenarioArrays] = {}
        self._batches: dict[CacheKey, SampledBatch] = {}

    def convert_scenario(self, scenario: Scenario) -> ScenarioArrays:
        """Convert a scenario to arrays. Scenarios with the same evidence, countries and base year share those."""
        key = (scenario.include, scenario.start, scenario.evidence)
        latest = self._latest_arrays.get(key)
        arrays = ScenarioArrays.from_scenario(scenario.evidence, scenario, latest.evidence if latest else None)
        if latest:
            arrays.levers.share_equal_arrays(latest.levers)  # a sweep holds thousands of similar scenarios
        _store_as_most_recent(self._latest_arrays, key, arrays, MAX_CACHED_EVIDENCE)
        return arrays

    def sample_batch(
        self, arrays: ScenarioArrays, seed: int, world_ids: Sequence[int], *, central: bool
    ) -> SampledBatch:
        """Return the draws and parameters of some worlds, which are sampled unless they are in the cache."""
        # A cached batch keeps its evidence alive, so no other object can have the same id.
        key = (id(arrays.evidence), arrays.steps, seed, central, tuple(world_ids))
        batch = self._batches.get(key)
        if batch is None:
            batch = SampledBatch(arrays, seed, world_ids, central=central, given=self._given)
        _store_as_most_recent(self._batches, key, batch, MAX_CACHED_BATCHES)
        return batch


def _store_as_most_recent[Value](entries: dict[CacheKey, Value], key: CacheKey, value: Value, max_size: int) -> None:
    """Store a value last, and drop the oldest entries beyond `max_size`. Another thread may have dropped them first."""
    entries.pop(key, None)
    entries[key] = value
    for old_key in list(entries)[:-max_size]:
        entries.pop(old_key, None)
