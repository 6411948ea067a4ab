"""The manual's table of the essays' figures and the values used."""

from __future__ import annotations

from renewal.parts import Block, format_table
from sim.common.schema.parameter_names import to_display_parameter_name
from sim.evidence.loader import Evidence, load_evidence
from sim.evidence.records import EssayClaim
from sim.output.inputs.evidence_lookup import find_claims_about_value

PAGE = "sim/docs/evidence.md"
HEADER = ("the essay's figure", "parameter", "value used", "how they compare")
ESSAYS = {
    "rust": "Rust",
    "walt": "Walt",
    "economist": "Economist",
    "doc004": "unsigned",
    "jimbo-ratner": "Jimbo/Ratner",
}
VALUE_FORMATS = {
    "percent": "{:g}%",
    "percent_change": "{:+g}%",
    "percent_of_gdp": "{:g}% of GDP",
    "thousand_persons": "{:g} thousand",
    "billion_usd": "{:,g}bn USD",
}


def _format_values(evidence: Evidence, claim: EssayClaim, name: str) -> str:
    """Format a parameter's value for each country that a claim is about; empty if there is none."""
    values = []
    for code, owner in {**evidence.countries, **evidence.powers}.items():
        if name in owner.parameters and claim in find_claims_about_value(evidence, code, name):
            parameter = owner.parameters[name]
            number = VALUE_FORMATS.get(parameter.unit, "{:g}").format(parameter.value)
            values.append(f"{code} {number}")
    return ", ".join(values)


def format_essay_table() -> str:
    """Format a row for each figure of the essays that concerns a value."""
    evidence = load_evidence()
    rows = []
    for claim in evidence.claims.values():
        values = {}
        for name in claim.bears_on:
            if claim.kind == "figure" and (text := _format_values(evidence, claim, name)):
                values[f"`{to_display_parameter_name(name)}`"] = text
        if values:
            statement = f"{claim.id} ({ESSAYS[claim.document]}): {claim.text}"
            rows.append((statement, "; ".join(values), "; ".join(values.values()), claim.note or ""))
    return format_table(HEADER, rows)


PARTS = (Block(PAGE, "essays", format_essay_table),)
