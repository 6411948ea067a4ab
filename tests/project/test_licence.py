"""The licence, citation and version are consistent across the project's files, and the data's terms are stated."""

from __future__ import annotations

import re
import tomllib
from collections import Counter
from datetime import date
from pathlib import Path

import pytest
import yaml

from sim.evidence.citations import iter_parameters
from sim.evidence.loader import Evidence

ROOT = Path(__file__).parents[2]
LICENCE = "Apache-2.0"
DATA_TERMS = "seeds/README.md"
FEW_VALUES = 10
"""A source of at most this many published or derived values is only cited, and needs no terms."""
CITATION_KEYS = {
    "cff-version", "message", "title", "abstract", "type", "version", "date-released", "license", "authors", "keywords",
}  # fmt: skip


def read_project_metadata() -> dict[str, object]:
    """Return the `project` table of pyproject.toml."""
    return tomllib.loads((ROOT / "pyproject.toml").read_text(encoding="utf-8"))["project"]


def test_all_files_state_the_same_licence() -> None:
    text = (ROOT / "LICENSE").read_text(encoding="utf-8")
    assert "Apache License" in text.splitlines()[1]
    assert "Version 2.0, January 2004" in text
    assert "END OF TERMS AND CONDITIONS" in text
    assert "Copyright 2026 The Pactsim developers" in text
    assert "[yyyy]" not in text
    assert read_project_metadata()["license"] == f"{LICENCE} AND LicenseRef-Pactsim-Data"
    assert f"{LICENCE} licence" in (ROOT / "README.md").read_text(encoding="utf-8")


@pytest.mark.slow
def test_data_terms_name_every_source_of_many_values(evidence: Evidence) -> None:
    editions = [evidence, *map(evidence.for_edition, evidence.editions)]
    values = {id(value): value for edition in editions for value in iter_parameters(edition)}
    uses = Counter(key for value in values.values() if value.provenance != "estimated" for key in value.source)
    assert uses["sipri-milex"] > FEW_VALUES
    text = (ROOT / DATA_TERMS).read_text(encoding="utf-8")
    assert [key for key, count in uses.items() if count > FEW_VALUES and f"`{key}`" not in text] == []


def test_data_terms_are_a_licence_file() -> None:
    assert read_project_metadata()["license-files"] == ["LICENSE", DATA_TERMS, "sim/PACTSIM_NOTICE.txt"]


def test_data_terms_have_no_link_that_breaks_in_a_copy() -> None:
    assert "](../" not in (ROOT / DATA_TERMS).read_text(encoding="utf-8")


def test_citation_is_complete_and_has_the_current_version() -> None:
    citation = yaml.safe_load((ROOT / "CITATION.cff").read_text(encoding="utf-8"))
    assert set(citation) == CITATION_KEYS
    assert (citation["cff-version"], citation["type"], citation["license"]) == ("1.2.0", "software", LICENCE)
    assert str(citation["version"]) == read_project_metadata()["version"]
    assert isinstance(citation["date-released"], date)
    assert all(author["name"] for author in citation["authors"])
    assert len(citation["abstract"]) > 100
    assert len(set(citation["keywords"])) == len(citation["keywords"]) >= 3


def test_the_version_has_an_entry_in_the_changelog() -> None:
    text = (ROOT / "CHANGELOG.md").read_text(encoding="utf-8")
    assert re.search(rf"^## {re.escape(str(read_project_metadata()['version']))} \(", text, re.MULTILINE)
