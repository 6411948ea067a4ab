"""The project credits its judgements correctly, and the figures that the documentation quotes match the data."""

from __future__ import annotations

import re
from collections.abc import Iterator
from pathlib import Path

import pytest

from sim.evidence.citations import list_country_and_power_evidence
from sim.evidence.loader import Evidence
from sim.evidence.provenance import count_provenances
from sim.output.shared.limitations import load_validation_scores

ROOT = Path(__file__).parents[2]
FOLDERS = ("sim", "seeds", "scenarios", "tests", "results/claims", "results/example")
SUFFIXES = {".cff", ".csv", ".html", ".j2", ".js", ".md", ".py", ".toml", ".yaml"}

CREDIT = re.compile(
    r"specialists?\b|\bexperts?\b|annotators?\b|hand-(labell?ed|coded)|(judged|coded|labell?ed) by (people|hand)"
    r"|from memory|専門家|전문가|专家",
    re.IGNORECASE,
)
ALLOWED = (
    r"(not reviewed by a|no) subject expert",
    r"専門家の確認を受けていない|전문가의 검토를 받지 않았다|未经相关领域专家审核",  # the same disclaimer, translated
    r"csis-experts-2024|Surveying the Experts",  # a published survey
    r"loyalists replace experts",  # a claim in one of the essays
)


def find_credits(text: str) -> list[str]:
    """Return each passage that attributes a judgement to people."""
    text = re.sub(r"[\s#]+", " ", text)
    text = re.sub("|".join(ALLOWED), "", text)
    return [text[max(match.start() - 40, 0) : match.end() + 40] for match in CREDIT.finditer(text)]


def iterate_project_files() -> Iterator[Path]:
    """Yield the project's text files. This does not need git, so it also works in a source archive."""
    paths = [*ROOT.iterdir(), *(ROOT / "results").iterdir()]
    paths += [path for folder in FOLDERS for path in (ROOT / folder).rglob("*")]
    released = ROOT / "tests" / "released"  # files of earlier releases stay unedited
    for path in paths:
        if path.suffix in SUFFIXES and path != Path(__file__) and released not in path.parents:
            yield path


def read_page(name: str) -> str:
    """Read a documentation page as a single line."""
    return " ".join((ROOT / name).read_text(encoding="utf-8").split())


@pytest.mark.slow
def test_no_file_credits_specialists_or_experts() -> None:
    passages = {
        path.relative_to(ROOT).as_posix(): find_credits(path.read_text(encoding="utf-8-sig"))
        for path in iterate_project_files()
    }
    assert "README.md" in passages
    assert {name: found for name, found in passages.items() if found} == {}


@pytest.mark.parametrize(
    "text", ["changes that specialists expect", "Experts disagree", "judged by\n# people", "专家认为", "from memory"]
)
def test_credits_are_detected(text: str) -> None:
    assert len(find_credits(text)) == 1


@pytest.mark.parametrize(
    "name", ["README.md", "sim/model/ODD.md", "sim/docs/evidence.md", "seeds/README.md", "sim/docs/scorecard.md"]
)
def test_pages_carry_the_attribution(name: str) -> None:
    assert "model-labelled and not reviewed by a subject expert" in read_page(name)


@pytest.mark.parametrize("name", ["README.md", "sim/docs/scorecard.md", "results/validation.md"])
def test_pages_qualify_the_nato_backtest(name: str) -> None:
    assert "Two rules were revised after" in read_page(name)


def test_quoted_share_of_estimates_matches_the_evidence(evidence: Evidence) -> None:
    values = list_country_and_power_evidence(evidence)
    defaults = [definition.default for definition in evidence.definitions.values()]
    stated = {value.name for value in values if value not in defaults}  # some file has a value of these
    counts = count_provenances(value.provenance for value in values if value.name in stated)
    total = sum(counts.values())
    for name in ("README.md", "sim/model/ODD.md"):
        assert f"({counts['estimated'] / total:.0%} of present-day country values" in read_page(name)
    for provenance, count in counts.items():
        row = rf"\| `{provenance}` \|[^|]*\| {count} \({count / total:.0%}\) \|"
        assert re.search(row, read_page("sim/docs/evidence.md")), row


@pytest.mark.parametrize("name", ["README.md", "results/validation.md"])
def test_quoted_scorecard_matches_the_results(name: str) -> None:
    score = load_validation_scores()
    expected = (
        f"better in {score['better']} of {score['comparisons']} tests, "
        f"unclear in {score['doubtful']} and worse in {score['lost']}"
    )
    assert expected in read_page(name)
