"""Field types for pydantic models of YAML files."""

from __future__ import annotations

import datetime
from collections.abc import Collection, Mapping, Sequence
from typing import Annotated, Any

from pydantic import AfterValidator, BeforeValidator, Field, Strict, ValidationError, ValidationInfo
from pydantic_core import InitErrorDetails

from sim.common.parsing.scalars import coerce_scalar, suggest_value_notation
from sim.common.parsing.validation_errors import describe_invalid_choice, make_error_with_suggestion

_MAX_MAGNITUDE = 1e300  # larger numbers overflow in ordinary arithmetic


def get_validation_context(info: ValidationInfo) -> Mapping[str, Any]:
    """Return the context that was passed to a validation; empty if there is none."""
    return info.context or {}


def raise_list_item_errors(messages: Mapping[int, str]) -> None:
    """Make the validator of a list fail with an error at each of the given indices, if there are any."""
    errors = [
        InitErrorDetails(type="value_error", loc=(index,), input=None, ctx={"error": ValueError(message)})
        for index, message in messages.items()
    ]
    if errors:
        raise ValidationError.from_exception_data("list", errors)


def reject_duplicates[SequenceT: Sequence[Any]](items: SequenceT) -> SequenceT:
    """Check that no item of a list repeats an earlier one."""
    repeated = [index for index, item in enumerate(items) if item in items[:index]]
    raise_list_item_errors({index: f"'{items[index]}' is listed twice" for index in repeated})
    return items


def coerce_number(value: Any, unit: str) -> Any:
    """Convert notations such as `1 000` or `40%` to a number. Raise ValueError with advice for an unclear one."""
    if not isinstance(value, str):
        return value
    number = coerce_scalar(value, "float", unit)
    if isinstance(number, str) and (advice := suggest_value_notation(number, "float", unit)):
        raise ValueError(f"must be a number; {advice}")
    return number


def check_finite(number: float) -> float:
    """Reject NaN, infinity and numbers too large to calculate with."""
    if not abs(number) < _MAX_MAGNITUDE:
        raise ValueError("must be a finite number")
    return number


def make_choice_validator(choices: Collection[str]) -> AfterValidator:
    """Return a validator that accepts only the given choices."""
    return AfterValidator(lambda text: _check_choice(text, choices))


def make_context_choice_validator(key: str) -> AfterValidator:
    """Return a validator that accepts only the choices listed under `key` in the validation context."""
    return AfterValidator(lambda text, info: _check_choice(text, get_validation_context(info)[key]))


def _check_choice(text: str, choices: Collection[str]) -> str:
    # There are no choices if the file that defines them is unreadable, and that is reported already.
    if choices and text not in choices:
        raise make_error_with_suggestion(*describe_invalid_choice(text, choices))
    return text


def _reject_null(value: Any) -> Any:
    if value is None:
        raise ValueError("must not be empty")
    return value


def _coerce_text(value: Any) -> Any:
    if isinstance(value, datetime.date):
        return value.isoformat()
    if value is None or (isinstance(value, str) and not value.strip()):
        raise ValueError("must not be empty")
    return value


def _coerce_time(value: Any) -> Any:
    if isinstance(value, bool | float | list | dict):
        raise ValueError("must be a year, a date or a span of years")
    if isinstance(value, int):
        return str(value)
    return _coerce_text(value)


NOT_NULL = BeforeValidator(_reject_null)
"""Marks a field whose None means "absent or invalid", so that a file may not give it an empty value."""

Text = Annotated[str, BeforeValidator(_coerce_text)]
"""Text that is not blank."""

TimeText = Annotated[str, BeforeValidator(_coerce_time)]
"""A year, a date or a span of years such as `2020-2025`, as text."""

NameList = Annotated[tuple[Annotated[str, Field(min_length=1)], ...], Strict(False), AfterValidator(reject_duplicates)]
"""A list of distinct names."""

Number = Annotated[float, BeforeValidator(lambda value: coerce_number(value, "")), AfterValidator(check_finite)]
"""A finite number."""

NumberOrNone = Annotated[Number | None, NOT_NULL]
IntegerOrNone = Annotated[int | None, NOT_NULL]

Nested = dict[str, Any]
"""A mapping whose content is validated separately, against its own model."""
