"""Word the stored names of tests, simple rules and development checks for readers.

The names identify rows of stored tables, and some are part of the evidence's fingerprint, so they never change.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from functools import cache
from pathlib import Path

from sim.common.parsing.yaml_reader import read_yaml


@cache
def read_validation_labels() -> Mapping[str, str]:
    """Return the wording of each stored phrase, from `labels.yaml`."""
    sections = read_yaml(Path(__file__).with_name("labels.yaml"), []).data
    return {stored: label for section in sections.values() for stored, label in section.items()}


def label_validation_text(stored: str) -> str:
    """Replace the stored phrases in a name or note by their wording. The longest matching phrase is used."""
    labels = read_validation_labels()
    phrases = sorted(labels, key=len, reverse=True)
    return re.sub("|".join(map(re.escape, phrases)), lambda match: labels[match[0]], stored)
