"""The tables of the ODD that list the evidence."""

from __future__ import annotations

from renewal.parts import Block, format_table
from sim.common.utils.formatting import format_unit
from sim.evidence.loader import load_evidence
from sim.evidence.records import SourcedParameter
from sim.model.inputs import POSTURE_ATTRIBUTES

PAGE = "sim/model/ODD.md"


def format_range(parameter: SourcedParameter) -> str:
    """Format a value, followed by its range if it has one."""
    if parameter.low < parameter.high:
        return f"{parameter.value:g} ({parameter.low:g} to {parameter.high:g})"
    return f"{parameter.value:g}"


def _format_coefficients() -> str:
    evidence = load_evidence()
    sampled = []
    fixed = []
    for name, coefficient in sorted(evidence.law.items()):
        is_sampled = coefficient.draw != "held" and coefficient.low < coefficient.high
        value = f"{format_range(coefficient)} {format_unit(coefficient.unit)}".rstrip()
        row = (f"`{name}`", value, coefficient.meaning)
        (sampled if is_sampled else fixed).append(row)
    headings = ("value (range)", "meaning")
    tables = (
        format_table(("drawn coefficient", *headings), sampled),
        format_table(("fixed coefficient", *headings), fixed),
    )
    return "\n\n".join(tables)


def _format_postures() -> str:
    evidence = load_evidence()
    rows = []
    for name, posture in evidence.postures.items():
        values = [f"{posture.attributes[attribute].value:g}" for attribute in POSTURE_ATTRIBUTES]
        rows.append((name, posture.meaning, posture.needs, *values))
    return format_table(("posture", "meaning", "needs", *POSTURE_ATTRIBUTES), rows)


PARTS = (
    Block(PAGE, "coefficients", _format_coefficients),
    Block(PAGE, "postures", _format_postures),
)
