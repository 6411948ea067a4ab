"""The `Policy` base class, and the field types that built-in and custom policies use."""

from __future__ import annotations

import datetime
import re
from abc import ABC, abstractmethod
from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import Annotated, Any, ClassVar, Literal

from pydantic import (
    AfterValidator,
    BaseModel,
    BeforeValidator,
    ConfigDict,
    Field,
    ValidationInfo,
    field_validator,
    model_validator,
)
from pydantic.fields import FieldInfo

from sim.common.parsing.country_names import suggest_country, to_country_code
from sim.common.parsing.scalars import to_decimal_year
from sim.errors import suggest_similar_name
from sim.evidence.canonical_names import canonicalize_setting_path
from sim.evidence.records import COUNTRY_GROUPS
from sim.evidence.retired import describe_deprecated_parameter
from sim.policy.levers import Levers, TimeGrid

DEFAULT_YEARS = 20
"""Length of the horizon unless a scenario sets it."""

ALL = "countries affected; all by default"
"""Standard description of a field of type `Countries`."""

COEFFICIENT_PATH_PREFIX = "parameters."
"""Prefix of a coefficient's path in a scenario file."""

COEFFICIENT_NAME_PREFIX = "law."
"""Prefix of a coefficient's name in the model and in result tables."""


def make_known_name_validator(kind: str) -> Any:
    """Create a pydantic validator that accepts only the names listed under `kind` in the validation context.

    Args:
        kind: Key of the context, such as `countries` or `postures`. Country names are converted to their codes.
    """

    def check_name(name: str, info: ValidationInfo) -> str:
        valid_names = (info.context or {}).get(kind)
        if valid_names is None:
            return name
        if kind == "countries" and to_country_code(name) in valid_names:
            return to_country_code(name)
        if name in valid_names or describe_deprecated_parameter(name):
            return name

        if kind == "countries":
            noun = "country"
            suggestion = suggest_country(name, valid_names)
        else:
            noun = kind[:-1]
            suggestion = suggest_similar_name(name, valid_names)
        hint = f"; did you mean '{suggestion}'?" if suggestion else ""
        raise ValueError(f"unknown {noun} '{name}'{hint}")

    return AfterValidator(check_name)


def _power_name_to_role(name: Any, info: ValidationInfo) -> Any:
    """Convert the name or code of a great power to its role."""
    roles = (info.context or {}).get("powers", {})
    # Return roles early: a failed lookup of a country name takes about a second.
    if not isinstance(name, str) or name in roles.values():
        return name
    return roles.get(to_country_code(name), name)


IMPLIED_TARIFF_ID = re.compile(rf"tariff_([A-Z]{{3}}|{'|'.join(COUNTRY_GROUPS)})")
"""The id of the tariff that `Japan.tariff=25` adds: `tariff_JPN`."""

Year = Annotated[int, Field(ge=1800, le=2200)]
When = Annotated[Year | datetime.date, Field(description="a calendar year, or a date as YYYY-MM-DD")]
PowerRole = Annotated[Literal["hub", "challenger"], BeforeValidator(_power_name_to_role)]
CountryName = Annotated[str, make_known_name_validator("countries")]
PostureName = Annotated[str, make_known_name_validator("postures")]
FlashpointName = Annotated[str, make_known_name_validator("flashpoints")]
BodyName = Annotated[str, make_known_name_validator("institutions")]

Members = Annotated[tuple[CountryName, ...], AfterValidator(lambda names: tuple(dict.fromkeys(names)))]
"""Country codes without duplicates."""

Countries = Members | None
"""The countries that a policy applies to; None means all."""

Fixed = Mapping[str, tuple[str, ...] | None]
"""The quantities that a policy sets exclusively, each with the countries concerned."""

DisplayNames = Mapping[str, str]
"""Display names of countries (by code), flashpoints and institutions (by id), parameters (by path) and roles."""


def unit(name: str) -> dict[str, Any]:
    """Declare the unit of a policy field, as in `Field(json_schema_extra=unit("share"))`."""
    return {"unit": name}


def get_field_unit(field: FieldInfo | None, key: str = "unit") -> str:
    """Return the unit of a pydantic field, or another key of its extra schema; empty if it is not declared."""
    if field is None or not isinstance(field.json_schema_extra, dict):
        return ""
    return str(field.json_schema_extra.get(key, ""))


def bounded_number_field(
    low: float,
    high: float,
    name: str,
    description: str,
    default: Any = ...,
    *,
    replacement: str = "",
    parameter: str = "",
) -> Any:
    """Declare a numeric policy field with bounds and a unit.

    Args:
        low: Smallest allowed value.
        high: Largest allowed value.
        name: Name of the unit.
        description: Description shown in help and in the JSON schema.
        default: Default value; the field is required if there is none.
        replacement: For a deprecated field, what to use instead.
        parameter: The country parameter that the field sets or changes. Its values are used to detect unit mistakes.
    """
    deprecation = f"has no effect any more; {replacement}" if replacement else None
    extra = unit(name)
    if parameter:
        extra["figure"] = parameter
    return Field(
        default,
        ge=low,
        le=high,
        json_schema_extra=extra,
        description=deprecation or description,
        deprecated=deprecation,
    )


class Policy(BaseModel, ABC):
    """Base class of all policies. A subclass declares its fields and implements `apply`, which sets the levers.

    Attributes:
        example: An example entry for `policies:`, as one line of YAML.
        claims: Ids of the claims in the evidence that the policy relates to.
        group: Heading under which `pactsim levers` lists the policy.
        either: Mutually exclusive fields, of which an entry must set exactly one.
        numbers: Display names of the numeric fields, such as `rise in the hub's tariffs`.
        one_time: Whether the policy is a single event at `start`, so that `end` has no effect.
    """

    model_config = ConfigDict(extra="forbid", frozen=True, defer_build=True)

    example: ClassVar[str]
    claims: ClassVar[tuple[str, ...]] = ()
    group: ClassVar[str] = "Your own"
    either: ClassVar[tuple[str, ...]] = ()
    numbers: ClassVar[Mapping[str, str]] = {}
    one_time: ClassVar[bool] = False

    type: str
    id: str | None = Field(None, description="name by which a child scenario or --set refers to this policy")
    start: When = Field(description="first year or day in force")
    end: When | None = Field(None, description="last year or day in force; the end of the run by default")

    @field_validator("end")
    @classmethod
    def _check_date_order(cls, end: When | None, info: ValidationInfo) -> When | None:
        start = info.data.get("start")  # missing if it failed validation
        if end is not None and start is not None and to_decimal_year(end, closing=True) <= to_decimal_year(start):
            raise ValueError(f"ends ({end}) before it starts ({start})")
        return end

    @model_validator(mode="after")
    def _check_exclusive_fields(self) -> Policy:
        if message := self.undecided(vars(self)):
            raise ValueError(message)
        return self

    @classmethod
    def undecided(cls, given: Mapping[str, Any]) -> str:
        """Return an error message unless an entry sets exactly one of the fields in `either`; else an empty string."""
        set_fields = [name for name in cls.either if given.get(name) is not None]
        if not cls.either or len(set_fields) == 1:
            return ""
        choices = " or ".join(f"'{name}' ({cls.model_fields[name].description})" for name in cls.either)
        return f"needs either {choices}, and not both"

    @property
    def span(self) -> tuple[float, float]:
        """The period in force, in decimal years. The end is exclusive, and infinite if the policy never ends."""
        end = float("inf") if self.end is None else to_decimal_year(self.end, closing=True)
        return to_decimal_year(self.start), end

    def in_words(self, names: DisplayNames) -> tuple[str, str]:
        """Describe the start and the end of the policy, each as a news headline in the present tense.

        The second string is empty if the end is not worth reporting.
        """
        title = str(getattr(self, "title", None) or self.id or self.type).replace("_", " ")
        return f"{title} begins", f"{title} ends"

    def fixes(self) -> Fixed:
        """Return the quantities that this policy sets exclusively, so that conflicting policies can be detected.

        Each name maps to the countries concerned, or to None if it concerns all countries or no particular one.
        """
        return {}

    @property
    def gives_way(self) -> bool:
        """Whether the policy applies to all countries by default, so that one which names a country overrides it."""
        return getattr(self, "countries", ()) is None

    def except_for(self, others: Collection[Policy], everyone: Collection[str]) -> Iterator[Policy]:
        """Split the policy into parts that omit the countries and periods in which another policy overrides it.

        Args:
            others: All policies of the scenario.
            everyone: Codes of all countries in the scenario.
        """
        overriding = self._find_overriding_policies(others, everyone)
        if not overriding:
            yield self
            return
        unaffected = tuple(code for code in everyone if code not in overriding)
        if unaffected:
            yield self.model_copy(update={"countries": unaffected})
        for code, policies in overriding.items():
            yield from self._split_around(policies, code)

    def _find_overriding_policies(
        self, others: Collection[Policy], everyone: Collection[str]
    ) -> dict[str, list[Policy]]:
        """Return, by country and in order of date, the policies that name it and fix the same quantity as this one."""
        quantities = self.fixes() if self.gives_way else {}
        if not quantities:
            return {}
        start, end = self.span
        overriding: dict[str, list[Policy]] = {}
        for other in sorted(others, key=lambda policy: policy.span):
            other_start, other_end = other.span
            if other_start >= end or other_end <= start:
                continue
            fixed_by_other = other.fixes()
            codes: set[str] = set()
            for quantity in quantities:
                codes.update(fixed_by_other.get(quantity) or ())
            for code in codes.intersection(everyone):
                overriding.setdefault(code, []).append(other)
        return overriding

    def _split_around(self, overriding: Sequence[Policy], code: str) -> Iterator[Policy]:
        """Yield copies of this policy for one country that cover the gaps between the overriding policies."""
        remainder = self.model_copy(update={"countries": (code,)})
        for other in overriding:
            if remainder.span[0] < other.span[0]:
                yield remainder.model_copy(update={"end": _shift_date(other.start, -1)})
            if other.end is None or other.span[1] >= self.span[1]:
                return
            if other.span[1] > remainder.span[0]:  # overriding policies may overlap
                remainder = remainder.model_copy(update={"start": _shift_date(other.end, 1)})
        yield remainder

    @abstractmethod
    def apply(self, levers: Levers, grid: TimeGrid) -> None:
        """Write this policy's effect into the levers of each step."""


def _shift_date(date: int | datetime.date, offset: int) -> int | datetime.date:
    """Shift a year by `offset` years, or a date by `offset` days."""
    return date + offset if isinstance(date, int) else date + datetime.timedelta(days=offset)


def find_policy_index(name: str, ids: Sequence[str | None], types: Sequence[str | None]) -> int | None:
    """Return the index of the policy that a name refers to, or None if there is none.

    Args:
        name: A policy's id, its index, or its type if no other policy has that type. Beside another tariff, those
            that overrides such as `Japan.tariff=25` have added do not count.
        ids: The ids of the scenario's policies.
        types: The types of the scenario's policies.
    """
    if name in ids:
        return ids.index(name)
    if name.isascii() and name.isdigit() and int(name) < len(ids):
        return int(name)
    indices = [index for index, policy_type in enumerate(types) if policy_type == name]
    if len(indices) > 1:
        indices = [index for index in indices if not IMPLIED_TARIFF_ID.fullmatch(str(ids[index]))]
    return indices[0] if len(indices) == 1 else None


def path_to_parameter_name(path: str) -> str:
    """Convert a scenario path to the parameter's name in the model: `parameters.heed` becomes `law.heed`."""
    path = canonicalize_setting_path(path)
    if path.startswith(COEFFICIENT_PATH_PREFIX):
        return COEFFICIENT_NAME_PREFIX + path.removeprefix(COEFFICIENT_PATH_PREFIX)
    return path


def parameter_name_to_path(name: str) -> str:
    """Convert a parameter's name in the model to its scenario path: `law.heed` becomes `parameters.heed`."""
    if name.startswith(COEFFICIENT_NAME_PREFIX):
        return COEFFICIENT_PATH_PREFIX + name.removeprefix(COEFFICIENT_NAME_PREFIX)
    return name
