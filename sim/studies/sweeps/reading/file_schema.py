"""The schema of a sweep file."""

from __future__ import annotations

from typing import Annotated, Any, get_args

from pydantic import AliasChoices, BaseModel, ConfigDict, Field, model_validator

from sim.common.parsing.yaml_reader import read_yaml
from sim.common.schema.outcomes.catalogue import build_outcome_catalogue
from sim.evidence.loader import Evidence
from sim.policy.base import CountryName, make_known_name_validator
from sim.scenario.files.search import (
    find_scenario_files,
    locate_scenario_file,
    looks_like_file_path,
    resolve_built_in_name,
)
from sim.studies.sweeps.design import DesignType, SweepDesign

EVIDENCE_RANGE = "evidence"
"""Keyword that selects a parameter's range from the evidence."""


class SweepRange(BaseModel):
    """A range of values. If both bounds are omitted, they are taken from the evidence."""

    model_config = ConfigDict(extra="forbid", frozen=True, allow_inf_nan=False)

    low: float | None = Field(None, description="smallest value")
    high: float | None = Field(None, description="largest value")
    levels: int | None = Field(
        None, ge=2, le=1001, description="number of evenly spaced values in a grid or one-at-a-time design"
    )

    @model_validator(mode="after")
    def _check_bounds(self) -> SweepRange:
        if (self.low is None) != (self.high is None):
            raise ValueError("needs both 'low' and 'high', or neither to use the range in the evidence")
        if self.low is not None and self.high is not None and self.low >= self.high:
            raise ValueError(f"'low' ({self.low:g}) must be below 'high' ({self.high:g})")
        return self


class OutcomeMeasurementPeriod(BaseModel):
    """The years over which outcomes are measured, both inclusive."""

    model_config = ConfigDict(extra="forbid", frozen=True)

    start: int
    end: int

    @model_validator(mode="after")
    def _check_order(self) -> OutcomeMeasurementPeriod:
        if self.end < self.start:
            raise ValueError(f"ends ({self.end}) before it starts ({self.start})")
        return self


class SweepFileSchema(BaseModel):
    """Schema of a sweep file. The base scenarios and the dimensions are validated separately."""

    model_config = ConfigDict(extra="forbid", frozen=True, allow_inf_nan=False)

    title: str | None = Field(None, description="one-line title")
    question: str = Field("", description="the question that the sweep asks")
    description: str = Field("", description="rationale of the design")
    claims: list[Annotated[str, make_known_name_validator("claims")]] = Field(
        default_factory=list, description="ids of related claims"
    )
    base: Any = Field(description="a scenario or a list of scenarios, each a name, a relative path or a mapping")
    levers: dict[str, Any] = Field(default_factory=dict, description="policy choices to vary: path to range")
    uncertainties: dict[str, Any] = Field(default_factory=dict, description="uncertainties to vary: path to range")
    design: SweepDesign = Field(SweepDesign(type="grid"), description="how the points are chosen; a grid by default")
    replicates: int | None = Field(
        None,
        ge=1,
        le=100_000,
        validation_alias=AliasChoices("replicates", "runs"),
        description="number of runs at each point",
    )
    seed: int | None = Field(None, ge=0, le=2**32 - 1, description="random seed; the scenario's by default")
    outcomes: list[str] | None = Field(None, min_length=1, description="outcomes to measure; all by default")
    show: list[str] = Field(default_factory=list, description="outcomes to print and draw, the main one first")
    countries: list[CountryName] = Field(
        default_factory=list, description="countries that are also measured individually"
    )
    years: OutcomeMeasurementPeriod | None = Field(
        None, description="years over which outcomes are measured; all by default"
    )
    at: list[int] = Field(default_factory=list, description="also measure the outcomes up to each of these years")


def refers_to_sweep(name: str) -> bool:
    """Return whether a name or path is that of a sweep, not a scenario. Raise `InputError` for an unreadable file."""
    name = resolve_built_in_name(name)
    if not looks_like_file_path(name):
        return name in find_scenario_files("sweeps")
    tree = read_yaml(locate_scenario_file(name, kind="sweep"), [])
    return not tree.is_mapping or any(tree.child(key) for key in ("base", "design", "levers", "uncertainties"))


def build_sweep_json_schema(evidence: Evidence) -> dict[str, Any]:
    """Build the JSON Schema (draft 2020-12) of sweep files for the given evidence."""
    schema = SweepFileSchema.model_json_schema()
    properties = schema["properties"]
    properties["runs"] = properties["replicates"]

    # The names of the definitions are public and independent of the class names.
    definitions: dict[str, type[BaseModel]] = {
        "Design": SweepDesign,
        "Years": OutcomeMeasurementPeriod,
        "Range": SweepRange,
    }
    schema["$defs"] = {name: {**model.model_json_schema(), "title": name} for name, model in definitions.items()}
    design_forms = [{"$ref": "#/$defs/Design"}, {"enum": list(get_args(DesignType))}]
    properties["design"] = {"description": properties["design"]["description"], "anyOf": design_forms}
    properties["years"]["anyOf"][0]["$ref"] = "#/$defs/Years"

    scalar = {"type": ["number", "string", "boolean"]}
    name_list = {"type": "array", "items": {"type": "string"}}
    value_list = {"type": "array", "minItems": 1, "items": {"anyOf": [scalar, name_list]}}
    range_text = {"type": "string", "pattern": "^[^:]+(:[^:]+){1,2}$"}
    range_forms = [{"$ref": "#/$defs/Range"}, value_list, range_text, {"const": EVIDENCE_RANGE}, {"type": "null"}]
    dimension = {"anyOf": range_forms}
    properties["levers"]["additionalProperties"] = dimension
    properties["uncertainties"]["additionalProperties"] = dimension

    properties["claims"]["items"]["enum"] = list(evidence.claims)
    properties["countries"]["items"]["enum"] = list(evidence.countries)
    # Editors offer the stored names. Other spellings, such as `crises@2030`, are valid too.
    stored_names = {"enum": list(build_outcome_catalogue(evidence.postures))}
    properties["outcomes"]["anyOf"][0]["items"]["anyOf"] = [stored_names, {"type": "string"}]
    return {
        "$schema": "https://json-schema.org/draft/2020-12/schema",
        **schema,
        "title": "Pactsim sweep",
        "description": "Runs scenarios at each point of an experimental design.",
    }
