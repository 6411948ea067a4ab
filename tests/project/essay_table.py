"""Regenerate the table of values and essays in sim/docs/evidence.md: `python tests/project/essay_table.py`."""

from __future__ import annotations

import sys

from odd import BLOCK, ROOT, format_table

from sim.common.schema.parameter_names import to_display_parameter_name
from sim.evidence.loader import Evidence, load_evidence
from sim.evidence.provenance import ESTIMATED
from sim.evidence.records import ALLIES, EssayClaim, SourcedParameter
from sim.output.text.evidence_lookup import find_claims_about_value
from sim.scenario.loader import load_scenario

DOCUMENT = ROOT / "sim" / "docs" / "evidence.md"
PARAMETERS = ("hub_trust", "export_share_challenger", "working_age_change", "median_age")
HEADER = ("country", "trust", "trade dependence", "workforce; age", "the essays")
ESSAYS = {
    "rust": "Rust",
    "walt": "Walt",
    "economist": "Economist",
    "doc004": "unsigned",
    "jimbo-ratner": "Jimbo/Ratner",
}


def _format_source(*parameters: SourcedParameter) -> str:
    """Name the sources of values. Those of an estimate are only background, so they are left out."""
    sources: list[str] = []
    for parameter in parameters:
        sources += ["estimate"] if parameter.provenance == ESTIMATED else parameter.source
    return f"({', '.join(dict.fromkeys(sources))})"


def _format_values(evidence: Evidence, code: str) -> list[str]:
    trust, trade, workforce, age = (evidence.countries[code].parameters[name] for name in PARAMETERS)
    return [
        f"{trust.value:.2f} {_format_source(trust)}",
        f"{trade.value:.1f}% {_format_source(trade)}",
        f"{workforce.value:+.1f}%; {age.value:.1f} {_format_source(workforce, age)}",
    ]


def _format_claims(claims: dict[str, EssayClaim], shown: set[str]) -> str:
    """Give each claim's text, or only its number if an earlier row has the text."""
    parts = []
    for name, claim in sorted(claims.items()):
        parts.append(f"{name}." if name in shown else f"{name} ({ESSAYS[claim.document]}): {claim.text}")
        shown.add(name)
    return " ".join(parts) or "nothing"


def format_essay_table(evidence: Evidence) -> str:
    """Format a row for each country of the status quo, and one for the claims about all allies."""
    rows = []
    shown: set[str] = set()
    about_allies: dict[str, EssayClaim] = {}
    codes = load_scenario("status_quo", (), evidence).include
    for code in sorted(codes, key=lambda code: evidence.countries[code].name):
        own: dict[str, EssayClaim] = {}
        shared: dict[str, EssayClaim] = {}
        for name in PARAMETERS:
            for claim in find_claims_about_value(evidence, code, name):
                (shared if ALLIES in claim.actor else own)[claim.id] = claim
        about_allies |= shared
        label = evidence.countries[code].name + ("\\*" if shared else "")
        rows.append((label, *_format_values(evidence, code), _format_claims(own, shown)))
    rows.append(("\\*US allies", "", "", "", _format_claims(about_allies, shown)))
    return format_table(HEADER, rows)


def format_figure_table(evidence: Evidence) -> str:
    """Format a row for each figure of the essays that concerns a parameter."""
    owners = {**evidence.countries, **evidence.powers}
    rows = []
    for claim in evidence.claims.values():
        if claim.kind != "figure":
            continue
        values = [
            f"`{code}.{to_display_parameter_name(name)}` {owner.parameters[name].value:g}"
            for code, owner in owners.items()
            for name in claim.bears_on
            if name in owner.parameters and claim in find_claims_about_value(evidence, code, name)
        ]
        if values:
            rows.append((f"{claim.id} ({ESSAYS[claim.document]}): {claim.text}", ", ".join(values)))
    return format_table(("the essay's figure", "the model's value"), rows)


def regenerate_table(text: str, evidence: Evidence) -> str:
    """Return the document with its generated tables rebuilt from the evidence."""
    tables = {"essays": format_essay_table(evidence), "figures": format_figure_table(evidence)}
    blocks = {name: f"<!-- generated: {name} -->\n{table}\n<!-- end of {name} -->" for name, table in tables.items()}
    return BLOCK.sub(lambda match: blocks[match["name"]], text)


if __name__ == "__main__":
    page = regenerate_table(DOCUMENT.read_text(encoding="utf-8"), load_evidence(ROOT / "seeds"))
    DOCUMENT.write_text(page, encoding="utf-8")
    sys.stdout.write(f"{DOCUMENT.relative_to(ROOT)} written\n")
