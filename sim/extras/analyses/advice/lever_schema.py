"""Pydantic models of a lever file, such as `scenarios/levers/us.yaml`."""

from __future__ import annotations

from typing import Annotated, Any

from pydantic import AfterValidator, BeforeValidator, Field

from sim.common.parsing.field_types import Nested, NumberOrNone, Text, raise_list_item_errors
from sim.common.parsing.validation import StrictYamlModel

MAX_LEVER_VALUES = 1000


def _check_lever_value_count(values: Any) -> Any:
    if not isinstance(values, list) or not 2 <= len(values) <= MAX_LEVER_VALUES:
        raise ValueError(f"must list two to {MAX_LEVER_VALUES:,} values, or be {{low: ..., high: ..., step: ...}}")
    return values


def _check_lever_value_items(values: list[Any]) -> list[Any]:
    messages = {}
    for index, value in enumerate(values):
        parts = value if isinstance(value, list) else [value]
        if value is None or any(isinstance(part, dict | list) for part in parts):
            messages[index] = "must be a number, a string or a list of these"
        elif value in values[:index]:
            messages[index] = f"'{value}' is listed twice"
    raise_list_item_errors(messages)
    return values


def _check_has_levers(levers: Nested) -> Nested:
    if not levers:
        raise ValueError("must have at least one lever")
    return levers


LeverValues = Annotated[list[Any], BeforeValidator(_check_lever_value_count), AfterValidator(_check_lever_value_items)]
"""The distinct values that a lever can take."""


class LeverFileSchema(StrictYamlModel):
    """The top level of a lever file. Each lever is `LeverValues`, a `ListedLeverEntry` or a `RangeLeverEntry`."""

    title: Text = ""
    description: Text = ""
    policies: list[Any] = Field(default_factory=list)
    levers: Annotated[Nested, AfterValidator(_check_has_levers)]


class ListedLeverEntry(StrictYamlModel):
    """A lever with a list of values and a label."""

    values: LeverValues
    label: Text = ""


class RangeLeverEntry(StrictYamlModel):
    """A lever that can take any value from `low` to `high`, or only the multiples of `step` above `low`."""

    low: NumberOrNone
    high: NumberOrNone
    step: NumberOrNone = None
    label: Text = ""
