"""The growth of workforces and productivity, and the output and forces that result."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING, NamedTuple

import numpy as np

from sim.evidence.records import WORKFORCE_HORIZON
from sim.model.numerics import Floats
from sim.model.parameter_cache import cache_until_parameters_change

if TYPE_CHECKING:
    from sim.model.batch import WorldBatch


def grow_economies(batch: WorldBatch) -> None:
    """Grow the workforce and the productivity of every country and of both powers by one step."""
    state = batch.state
    growth = _compute_growth_factors(batch)
    state.workforce = state.workforce * growth.workforce
    state.productivity = state.productivity * growth.productivity
    state.power_index = {role: index * growth.powers[role] for role, index in state.power_index.items()}
    state.import_demand = state.import_demand * growth.import_demand


class _GrowthFactors(NamedTuple):
    """The factors by which state variables grow in one step. `powers` applies to `State.power_index`."""

    workforce: Floats
    productivity: Floats
    powers: Mapping[str, Floats]
    import_demand: Floats


@cache_until_parameters_change
def _compute_growth_factors(batch: WorldBatch) -> _GrowthFactors:
    params = batch.parameters.countries
    powers = {role: _great_power_growth_factor(power, batch.dt) for role, power in batch.parameters.powers.items()}
    expected_growth = _great_power_growth_factor(batch.base_parameters.powers["challenger"], batch.dt)
    return _GrowthFactors(
        workforce=_workforce_growth(params["working_age_change"], batch.dt),
        productivity=_productivity_growth(params["growth_per_worker"], batch.dt),
        powers=powers,
        import_demand=powers["challenger"] / expected_growth,
    )


def follow_demographic_paths(batch: WorldBatch) -> None:
    """Age each population, and bend the growth of each workforce to the shape of its projected path."""
    t = batch.t
    state = batch.state
    projected = batch.inputs.projected
    weight = batch.coefficients.demographic_paths
    state.added_age = state.added_age + weight * projected.median_age[t]
    state.workforce = state.workforce * np.exp(weight * projected.workforce[t])
    for role, changes in projected.power_workforce.items():
        state.power_index[role] = state.power_index[role] * np.exp(weight * changes[t])


def _great_power_growth_factor(power: Mapping[str, Floats | float], years: float) -> Floats:
    """Return the growth factor of a power's output."""
    workforce_growth = _workforce_growth(power["working_age_change"], years)
    return workforce_growth * _productivity_growth(power["growth_per_worker"], years)


def _workforce_growth(working_age_change: Floats | float, years: float) -> Floats:
    """Return the growth factor of a workforce, given its change in per cent over `WORKFORCE_HORIZON` years."""
    return np.exp(np.log(np.maximum(1 + working_age_change / 100, 0.2)) * (years / WORKFORCE_HORIZON))


def _productivity_growth(growth_per_worker: Floats | float, years: float) -> Floats:
    """Return the growth factor of output per worker, given its growth in per cent a year."""
    return np.exp(growth_per_worker / 100 * years)


def update_output_and_forces(batch: WorldBatch) -> None:
    """Compute the output of all countries and the forces of the two powers."""
    t = batch.t
    state = batch.state
    levers = batch.levers
    base = _compute_sizes_before_growth(batch)

    hub_output = base.hub_output * state.power_index["hub"] * levers.hub_output[t]
    challenger_output = base.challenger_output * state.power_index["challenger"] * levers.challenger_output[t]
    state.growth = challenger_output / hub_output / batch.base_output_ratio
    state.forces = challenger_output * batch.parameters.powers["challenger"]["defence_effort"] / 100
    state.strength = base.hub_strength * levers.commitment[t]

    growth = state.workforce * state.productivity
    state.output = base.country_output * growth
    state.gdp = batch.parameters.countries["gdp"] * growth


class _SizesBeforeGrowth(NamedTuple):
    """Output in bn USD, and the hub's relative strength in the theatre, as the parameters in force give them."""

    country_output: Floats
    hub_output: Floats
    challenger_output: Floats
    hub_strength: Floats


@cache_until_parameters_change
def _compute_sizes_before_growth(batch: WorldBatch) -> _SizesBeforeGrowth:
    powers = batch.parameters.powers
    return _SizesBeforeGrowth(
        country_output=batch.blend_output(batch.parameters.countries),
        hub_output=batch.blend_output(powers["hub"]),
        challenger_output=batch.blend_output(powers["challenger"]),
        hub_strength=batch.compute_hub_theatre_strength(powers["hub"]) / batch.base_hub_strength,
    )
