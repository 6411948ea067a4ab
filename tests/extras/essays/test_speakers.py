"""Tests of who holds a claim, and of selecting claims by author."""

from __future__ import annotations

import re
import shutil
from pathlib import Path

import pytest

from sim.evidence.loader import Evidence, load_evidence
from sim.extras.essays.speakers import get_claim_author_and_text, get_scored_author, is_selected_by_author


def list_ids(first: int, last: int) -> list[str]:
    return [f"C{number:03d}" for number in range(first, last + 1)]


@pytest.mark.parametrize(
    ("name", "expected"),
    [
        ("ratner", ["C034", "C047", "C048", "C049"]),
        ("JIM", ["C033", *list_ids(35, 46)]),
        ("jimbo-ratner", list_ids(33, 50)),
        ("Jimbo, Ratner", list_ids(33, 50)),
        ("economist", list_ids(88, 131)),
        ("doc004", list_ids(132, 155)),
    ],
)
def test_author_selects_claims(evidence: Evidence, name: str, expected: list[str]) -> None:
    assert [key for key, claim in evidence.claims.items() if is_selected_by_author(evidence, claim, name)] == expected


@pytest.mark.parametrize(
    ("claim_id", "scored", "named"),
    [
        ("C011", "Rust", "Rust"),  # he quotes Feigenbaum and agrees
        ("C049", "Ratner", "Ratner"),
        ("C114", "Reported views", "Optimists, reported by The Economist"),
        ("C133", "Reported views", "US critics, reported by Unsigned essay"),
    ],
)
def test_only_an_authors_own_view_is_scored(evidence: Evidence, claim_id: str, scored: str, named: str) -> None:
    claim = evidence.claims[claim_id]
    author, text = get_claim_author_and_text(evidence, claim)
    assert (get_scored_author(evidence, claim), author) == (scored, named)
    assert not text.startswith(author)


@pytest.mark.slow
def test_copy_without_speakers_takes_those_of_its_unchanged_claims(evidence: Evidence, tmp_path: Path) -> None:
    copy = Path(shutil.copytree(evidence.root, tmp_path / "seeds"))
    text = re.sub(r" speaker: [^,]+,", "", (copy / "claims.yaml").read_text(encoding="utf-8"))
    (copy / "claims.yaml").write_text(text.replace("A new guarantee invites", "It invites"), encoding="utf-8")
    old = load_evidence(copy)
    authors = [get_scored_author(old, old.claims[key]) for key in ("C043", "C044", "C114")]
    assert authors == ["Jimbo, Ratner", "Jimbo", "Reported views"]
