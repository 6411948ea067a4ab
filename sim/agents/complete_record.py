"""Keep every recorded column available to a rule, also where the model's own record does not have it."""

from __future__ import annotations

from collections.abc import Mapping
from functools import cached_property
from typing import TYPE_CHECKING, Any

from sim.agents.country import Country
from sim.agents.country_attributes import RECORDED_ATTRIBUTES
from sim.agents.scalar_view import RECORDED_MODEL_ATTRIBUTES
from sim.agents.user_code import inspect_rule
from sim.model.base_year import calibrate_base_year
from sim.model.batch_model import BatchModel
from sim.model.recorder import ALL_COLUMNS, BatchResultRecorder

if TYPE_CHECKING:
    from sim.model.draws import RandomDraws
    from sim.model.inputs import ScenarioArrays, ValuesByName
    from sim.model.numerics import Floats
    from sim.model.parameters import ParameterValues
    from sim.model.world_policies import WorldPolicies


def may_read_columns(rule: type[Country]) -> bool:
    """Return whether a rule's code names a column that only the record has, or computes the names that it reads."""
    return not inspect_rule(rule).read.isdisjoint({*RECORDED_ATTRIBUTES, *RECORDED_MODEL_ATTRIBUTES, "getattr"})


class CompleteRecord:
    """Every column of a model's steps, even before its first step or if its own record leaves some out."""

    def __init__(
        self,
        inputs: ScenarioArrays,
        draws: RandomDraws,
        parameters: ParameterValues,
        overrides: ValuesByName | None,
        policies: WorldPolicies | None,
    ) -> None:
        """Keep the arguments of the model."""
        self._arguments = inputs, draws, parameters
        self._overrides = overrides
        self._policies = policies
        self._record: BatchResultRecorder | None = None

    def start(self, model: BatchModel, *, may_be_read: bool) -> None:
        """Share the model's record if it is complete. A second one takes time, so it is kept only if it may be read."""
        if model.record.columns == ALL_COLUMNS:
            self._record = model.record
        elif may_be_read:
            self._record = BatchResultRecorder(model, model.record.rule_columns)

    def write(self, model: BatchModel, rule_values: Mapping[str, Floats]) -> None:
        """Store the current step, unless the model has done so."""
        if self._record is not None and self._record is not model.record:
            self._record.write(model, rule_values)

    def find_latest_step(self, model: Any) -> tuple[BatchResultRecorder, int]:
        """Return the record and the index of the last completed step of a model or view."""
        if model.t == 0:
            return self._builtin_base_year, 0
        if self._record is None:
            model.rule_context.refuse("the rule reads a column that its code does not name")
        assert self._record is not None
        return self._record, model.t - 1

    @cached_property
    def _builtin_base_year(self) -> BatchResultRecorder:
        """The base year under the built-in rule, for a rule that is called while its own base year is computed."""
        model = BatchModel(*self._arguments)
        calibrate_base_year(model)
        model.initialise_scenario(model.compute_scenario_parameters(self._overrides), self._policies, ALL_COLUMNS)
        model.step()
        return model.record
