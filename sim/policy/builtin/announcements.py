"""The `announced` field, which makes a policy with a condition a threat.

It is not a field of `Policy`, because a custom type may have its own field of that name.
"""

from __future__ import annotations

from typing import Annotated

from pydantic import AfterValidator, Field, ValidationInfo


def _check_has_condition(announced: bool | None, info: ValidationInfo) -> bool | None:
    # An invalid condition is absent from the data, and has its own error.
    lacks_condition = all(keyword in info.data and not info.data[keyword] for keyword in ("when", "while"))
    if announced and lacks_condition:
        raise ValueError("needs a condition, such as 'when: member' or 'while: not member'")
    return announced


Announced = Annotated[
    bool | None,
    AfterValidator(_check_has_condition),
    Field(description="whether countries know beforehand that their own posture or membership triggers the policy"),
]
