"""The provenance of input values: published, derived or estimated."""

from __future__ import annotations

from collections.abc import Iterable

PUBLISHED = "published"
DERIVED = "derived"
ESTIMATED = "estimated"
PROVENANCES = (PUBLISHED, DERIVED, ESTIMATED)

MODEL_LABELLED = "model-labelled (written by language models) and not reviewed by a subject expert"
"""The attribution of every judgement in the built-in evidence."""

PROVENANCE_LEGEND = (
    "Published: taken from the cited source. Derived: calculated from published figures. Estimated: a judgement; any "
    f"sources are background only. Built-in estimates and all built-in ranges are {MODEL_LABELLED}."
)

FIXED = "fixed"
"""The mark of a value that has a range from which runs do not draw."""

FIXED_LEGEND = (
    "Fixed: every run uses the central value, so results do not reflect this range. Other ranges are sampled."
)


def count_provenances(provenances: Iterable[str]) -> dict[str, int]:
    """Count how often each provenance occurs."""
    values = list(provenances)
    return {provenance: values.count(provenance) for provenance in PROVENANCES}


def format_provenance_counts(counts: dict[str, int]) -> str:
    """Format counts as `3 published, 1 derived, 5 estimated`."""
    return ", ".join(f"{count} {provenance}" for provenance, count in counts.items())
