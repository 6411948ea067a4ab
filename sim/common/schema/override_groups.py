"""Find the overrides that belong together: those that define a variant, or change a parameter in many countries."""

from __future__ import annotations

import math
from collections.abc import Iterable, Sequence
from typing import Any, Protocol

from sim.common.utils.formatting import strip_setting_path_section

MIN_GROUPED_COUNTRIES = 4
"""A parameter that changes in the same way in at least this many countries is described once, not for each."""

MIN_GROUPED_UNLIKE_COUNTRIES = 8
"""The number of countries from which a parameter is described once although each changes in its own way."""


class OverrideRecord(Protocol):
    """The path of an override with its old and new value, from a scenario or a manifest."""

    @property
    def path(self) -> str: ...  # noqa: D102

    @property
    def before(self) -> Any: ...  # noqa: D102

    @property
    def after(self) -> Any: ...  # noqa: D102


def path_to_name_part(path: str) -> str:
    """Return the part that an override adds to the name of a variant: `JPN_gdp` for `countries.JPN.gdp`."""
    return strip_setting_path_section(path).replace(".", "_")


def list_overrides_not_in[RecordT: OverrideRecord](
    overrides: Iterable[RecordT], others: Iterable[RecordT]
) -> list[RecordT]:
    """Return the overrides for which another scenario has none with the same path and values."""
    known = [(other.path, other.before, other.after) for other in others]
    return [override for override in overrides if (override.path, override.before, override.after) not in known]


def list_variant_overrides[RecordT: OverrideRecord](
    baseline_name: str, baseline_overrides: Sequence[RecordT], name: str, overrides: Sequence[RecordT]
) -> list[RecordT]:
    """Return the overrides that turn the baseline into a scenario; none unless it is a variant named after them."""
    own = list_overrides_not_in(overrides, baseline_overrides)
    if not own or not name.startswith(f"{baseline_name}_"):
        return []
    suffix = name.removeprefix(f"{baseline_name}_")
    first_part = path_to_name_part(own[0].path)[: len(suffix)]  # long names are truncated
    return own if suffix.startswith((first_part, f"{len(own)}_changes")) else []


def group_overrides_by_parameter[RecordT: OverrideRecord](overrides: Iterable[RecordT]) -> list[list[RecordT]]:
    """Return a group for each parameter that changes in many countries, and a group of one for any other override."""
    by_parameter: dict[str, list[RecordT]] = {}
    for override in overrides:
        parts = override.path.split(".")
        is_country_value = len(parts) == 3 and parts[0] == "countries" and parts[1].isupper()
        by_parameter.setdefault(f"countries..{parts[2]}" if is_country_value else override.path, []).append(override)

    groups = []
    for records in by_parameter.values():
        minimum = MIN_GROUPED_COUNTRIES if find_common_operation(records) else MIN_GROUPED_UNLIKE_COUNTRIES
        groups += [records] if len(records) >= minimum else [[record] for record in records]
    return groups


def find_common_operation(group: Sequence[OverrideRecord]) -> tuple[str, float] | None:
    """Return the operator (`=`, `*` or `+`) and the operand that turn every old value into the new one, or None."""
    pairs = [(record.before, record.after) for record in group]
    if not all(isinstance(value, int | float) for pair in pairs for value in pair):
        return None
    operands = {
        "=": [after for _, after in pairs],
        "*": [after / before if before else math.nan for before, after in pairs],
        "+": [after - before for before, after in pairs],
    }
    for operator, values in operands.items():
        if all(math.isclose(value, values[0], rel_tol=1e-6) for value in values):
            return operator, values[0]
    return None


def format_operation(operator: str, operand: float) -> str:
    """Format the result of `find_common_operation`, as in `0.3`, `x0.5` or `+0.1`."""
    return {"=": f"{operand:.4g}", "*": f"x{operand:.4g}", "+": f"{operand:+.4g}"}[operator]
