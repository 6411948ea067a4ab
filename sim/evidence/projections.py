"""Read `projections.yaml`: yearly demographic paths and announced defence spending targets."""

from __future__ import annotations

from pathlib import Path
from typing import Annotated

from pydantic import Field

from sim.common.parsing.field_types import NameList, Nested, Number, Text
from sim.common.parsing.validation import StrictYamlModel, YamlMappingValidator, read_yaml_mapping
from sim.errors import InputProblem
from sim.evidence.records import WORKFORCE_HORIZON, Projections, SpendingPlan
from sim.evidence.schemas import ProvenanceField

PROJECTIONS_FILE = "projections.yaml"

YearlySeries = Annotated[list[Annotated[Number, Field(gt=0)]], Field(min_length=WORKFORCE_HORIZON + 1)]


class ProjectionsFile(StrictYamlModel):
    """The file `projections.yaml`."""

    demography: Nested
    spending_plans: dict[str, Nested]


class DemographicProjectionEntry(StrictYamlModel):
    """The section `demography`. Each series has one value a year, from `first_year` on."""

    first_year: int
    workforce: dict[str, YearlySeries]
    median_age: dict[str, YearlySeries]
    source: NameList = ()
    note: Text = ""


class SpendingPlanEvidenceSchema(StrictYamlModel):
    """An entry of the section `spending_plans`."""

    target: Annotated[Number, Field(ge=0, le=100)]
    year: int
    source: NameList = ()
    provenance: ProvenanceField = ""
    note: Text = ""


def read_evidence_projections(root: Path, problems: list[InputProblem]) -> Projections:
    """Read the projections of an evidence folder. Invalid entries are added to `problems` and left out."""
    file = read_yaml_mapping(root / PROJECTIONS_FILE, problems)
    if file is None:
        return Projections()
    file.validate(ProjectionsFile)
    plans = {entry.name: _read_spending_plan(entry) for entry in file.get_named_entries("spending_plans")}
    section = file.get_entry("demography")
    if section is None:
        return Projections(spending_plans=plans)
    fields = section.validate(DemographicProjectionEntry)
    return Projections(
        first_year=fields.first_year,
        workforce=fields.workforce,
        median_age=fields.median_age,
        spending_plans=plans,
        source=fields.source,
        address=section.location,
    )


def _read_spending_plan(entry: YamlMappingValidator) -> SpendingPlan:
    return SpendingPlan(address=entry.location, **dict(entry.validate(SpendingPlanEvidenceSchema)))
