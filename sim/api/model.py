"""`sim.PactModel`, a single world with the usual Mesa interface."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from copy import deepcopy
from functools import partial
from typing import Any, Self

from mesa import DataCollector

from sim.agents.country import Country
from sim.agents.custom_rules import overrides_method
from sim.agents.mesa_model import MesaBatchModel
from sim.agents.rule_warnings import warn_once_per_rule
from sim.api.mesa_arguments import convert_mesa_rng_to_seed, make_mesa_scenario, merge_mesa_scenario_arguments
from sim.api.options import collect_overrides, format_overrides_as_set_args
from sim.common.schema.tables import RUN_TABLES
from sim.model.draws import RandomDraws
from sim.model.inputs import get_category_labels
from sim.model.parameters import ParameterValues
from sim.model.recorder import COUNTRY_COLUMNS, THEATRE_COLUMNS
from sim.scenario.input_warnings import describe_scenario_warnings
from sim.scenario.loader import ScenarioSource, load_scenario
from sim.scenario.models import ScenarioFileSchema
from sim.studies.simulation.factory import load_scenario_as_model_factory


class PactModel(MesaBatchModel):
    """One world of a scenario as a Mesa model. Its agents are the countries, and their attributes are plain numbers.

    The model starts at the end of the base year, and each step is one year. `sim.run` steps the same model in
    batches, so both give the same results for the same world. `datacollector` records the columns of the `theatre` and
    `countries` tables every year; replace it with your own to collect something else.

    Attributes:
        seed: The seed in use. Without `seed`, `rng` or `world`, a random one is drawn, as usual in Mesa.
        world: The index of the world, which is `replicate` in tables.

    Example:
        >>> import sim
        >>> model = sim.PactModel("asian_nato", seed=1)
        >>> model.step()
        >>> model.year
        2027.0
        >>> len(model.agents.select(lambda country: country.holds("ally")))
        4
    """

    resting = False
    """Whether the model is between two steps."""

    # `scenario` and `seed` are deliberately not named in the signature. If they were, Mesa 3.5 would overwrite them:
    # `batch_run` replaces a `seed` parameter with its own `rng`, and SolaraViz replaces `scenario`.
    def __init__(
        self,
        source: ScenarioSource | None = None,
        /,
        *,
        rng: Any = None,
        world: int | None = None,
        country: type[Country] | None = None,
        **sets: Any,
    ) -> None:
        """Create the world and simulate its base year.

        Args:
            source: A scenario name, a file path, or a mapping with the contents of a scenario file; by default
                "status_quo". As a keyword argument, write `scenario=`.
            rng: The seed, in any form that Mesa accepts. `seed=` is equivalent. By default the scenario's own seed if
                `world` is given, and otherwise a random one.
            world: The index of the world, which is `replicate` in tables; by default 0.
            country: A subclass of `Country` with custom decision rules.
            **sets: Scenario overrides, such as `**{"countries.JPN.hub_trust": 0.3}`. `mesa.batch_run` can vary them.
                `sets=` and `countries=` are also accepted as in `sim.run`, and are applied first.
        """
        if source is not None and "scenario" in sets:
            raise TypeError("the scenario was given both by position and as `scenario=`")
        given = {"scenario": source, "rng": rng, "world": world, "country": country, **sets}
        arguments = {"scenario": "status_quo", **merge_mesa_scenario_arguments(given)}
        overrides = dict(arguments)
        scenario = overrides.pop("scenario")
        rule = overrides.pop("country", Country)
        if not (isinstance(rule, type) and issubclass(rule, Country)):
            raise TypeError("country must be a subclass of sim.Country")
        seeds = [overrides.pop(name) for name in ("seed", "rng") if name in overrides]
        if len(seeds) > 1:
            raise ValueError("pass either rng or seed, not both")
        self.world = _validate_world_index(overrides.pop("world", 0))

        assignments = _collect_assignments(overrides)
        factory = load_scenario_as_model_factory(load_scenario(scenario, assignments), None, {})
        for line in describe_scenario_warnings(factory.scenarios, factory.evidence):
            warn_once_per_rule(rule, line)
        self.seed: int = factory.scenarios[0].seed
        is_random = not seeds and "world" not in arguments and not _is_seed_given_in_call(scenario, assignments)
        if is_random and self.seed != ScenarioFileSchema.model_fields["seed"].default:
            warn_once_per_rule(rule, f"a random seed replaces the scenario's seed {self.seed}; pass world=0 to keep it")
        if seeds or is_random:
            self.seed = convert_mesa_rng_to_seed(seeds[0] if seeds else None)

        (arrays,) = factory.scenario_arrays
        draws = RandomDraws.generate(arrays.evidence, self.seed, [self.world], arrays.steps)
        parameters = ParameterValues.sample(arrays.evidence, draws, 1, central=factory.uses_central_values)
        super().__init__(arrays, draws, parameters, agent=rule, single_world=True, limits=factory.parameter_limits)
        if (mesa_scenario := make_mesa_scenario(arguments)) is not None:
            self.scenario = mesa_scenario
        self._stepped: set[int] = set()
        if overrides_method(rule, "step"):
            for agent in self.countries:
                agent.step = partial(self._step_agent_early, agent)
        super().step()
        self.resting = True
        self.datacollector = _build_data_collector(self, report_seed=is_random or "rng" in arguments)
        self.datacollector.collect(self)

    def __copy__(self) -> Self:
        """Return an independent copy; a shallow one would step the original."""
        return deepcopy(self)

    def _step_agent_early(self, country: Country, *args: Any, **kwargs: Any) -> Any:
        """Run an agent's `step()` when the user calls it. The coming year does not call it again."""
        if self.rule_context.is_active:
            return self.rule.step(country, *args, **kwargs)
        self._stepped.add(country.index)
        self.visible_conditions = self.conditions
        self.proposed = self.state.posture[country.index]
        return self.rule_context.call(lambda agent: self.rule.step(agent, *args, **kwargs), country, stream=" step")

    def step_agent(self, country: Country) -> None:
        """Call an agent's `step()`, unless the user has done so since the last year.

        Example:
            >>> import sim
            >>> class Counting(sim.Country):
            ...     years = 0
            ...
            ...     def step(self):
            ...         self.years += 1
            >>> model = sim.PactModel(country=Counting)
            >>> _ = model.agents.shuffle_do("step")
            >>> model.step()
            >>> model.countries[0].years
            1
        """
        if country.index in self._stepped:
            self._stepped.remove(country.index)
        else:
            super().step_agent(country)

    @property
    def year(self) -> float:
        """The year being simulated or, between steps, the last completed year.

        Example:
            >>> import sim
            >>> sim.PactModel("nato_1949").year
            1948.0
        """
        step = self.t - 1 if self.resting else self.t
        return float(self.inputs.grid.starts[step])

    def step(self) -> None:
        """Simulate one year. After the last year, `running` is False and further calls do nothing.

        Example:
            >>> import sim
            >>> model = sim.PactModel("status_quo")
            >>> model.run_model()
            >>> model.year, len(model.datacollector.get_model_vars_dataframe())
            (2045.0, 20)
        """
        self.running = self.t < self.inputs.steps
        if self.running:
            self.resting = False
            super().step()
            self.resting = True
            self.datacollector.collect(self)


def _collect_assignments(arguments: Mapping[str, Any]) -> list[str]:
    """Convert a country table, `sets` and overrides given as keywords to `path=value` strings, in this order."""
    keywords = dict(arguments)
    sets = keywords.pop("sets", None) or ()
    is_section = isinstance(keywords.get("countries"), Mapping)  # as in a scenario file
    table = None if is_section else keywords.pop("countries", None)
    return [*collect_overrides(sets, table), *format_overrides_as_set_args(keywords)]


def _is_seed_given_in_call(scenario: ScenarioSource, assignments: Sequence[str]) -> bool:
    """Return whether the call itself, rather than a file, gives the scenario a seed."""
    if any(text.partition("=")[0].strip() == "seed" for text in assignments):
        return True
    return "seed" in scenario if isinstance(scenario, Mapping) else hasattr(scenario, "seed")


def _validate_world_index(world: Any) -> int:
    if isinstance(world, str | bool) or world != int(world) or world < 0:
        raise ValueError(f"world must be a non-negative integer, not {world!r}")
    return int(world)


def _build_data_collector(model: MesaBatchModel, *, report_seed: bool) -> Any:
    """Build the default `DataCollector`. Its reporters are partials rather than lambdas so that they can be pickled."""
    model_reporters: dict[str, Any] = {"year": partial(_get_attribute, "year")}
    if report_seed:
        model_reporters["seed"] = partial(_get_attribute, "seed")
    for index, column in enumerate(THEATRE_COLUMNS):
        model_reporters[column] = partial(_get_latest_theatre_value, index, column)

    agent_reporters = {"country": partial(_get_attribute, "name")}
    for index, column in enumerate((*COUNTRY_COLUMNS, *model.record.rule_columns)):
        agent_reporters[column] = partial(_get_latest_country_value, index, column)
    return DataCollector(model_reporters, agent_reporters)


def _get_attribute(name: str, owner: Any) -> Any:
    return getattr(owner, name)


def _get_latest_theatre_value(index: int, column: str, model: MesaBatchModel) -> Any:
    """Return the latest value of a column of the `theatre` table."""
    return _decode_recorded_value(model, "theatre", column, model.record.theatre[model.t - 1, index, 0])


def _get_latest_country_value(index: int, column: str, country: Country) -> Any:
    """Return a country's latest value of a column of the `countries` table."""
    model = country.model
    return _decode_recorded_value(
        model, "countries", column, model.record.countries[model.t - 1, country.index, index, 0]
    )


def _decode_recorded_value(model: MesaBatchModel, table: str, column: str, value: Any) -> Any:
    """Convert a recorded float to its column's type: a category label, bool, int or float."""
    labels = get_category_labels(model.inputs.grid).get(column)
    if labels:
        return labels[int(value)]
    kind = next((spec.kind for spec in RUN_TABLES[table].columns if spec.name == column), "number")
    if kind == "flag":
        return bool(value)
    if kind == "integer":
        return int(value)
    return float(value)
