"""Tests of `pactsim discover --debate`, on synthetic worlds and on a small simulation."""

from __future__ import annotations

import json
from dataclasses import replace
from pathlib import Path

import numpy as np
import pandas as pd
import pytest

from sim.cli import main
from sim.evidence.loader import Evidence
from sim.extras.analyses.discovery.debate import MAP_BINS, TwoClaimComparison
from sim.extras.essays.loader import ClaimExperiment, load_claim_experiments

pytestmark = pytest.mark.slow

PARAMETERS = ("law.deterrence", "law.goodwill", "law.provocation")


@pytest.fixture(scope="module")
def debate(evidence: Evidence) -> TwoClaimComparison:
    """A debate in which one claim is right if the first parameter is high, and the other if the third is low."""
    claims = load_claim_experiments(evidence)
    first = claims["C049"]
    second = claims["C033"]
    assert isinstance(first, ClaimExperiment)
    assert isinstance(second, ClaimExperiment)
    draws = np.random.default_rng(4).random((900, 3))
    supported = np.stack([draws[:, 0] > 0.6, draws[:, 2] < 0.3])
    return TwoClaimComparison((first, second), evidence, PARAMETERS, draws, supported, ~supported, np.arange(900))


def test_decisive_parameters_are_found(debate: TwoClaimComparison) -> None:
    assert (sorted(debate.relevant_parameters), debate.map_axes) == ([0, 2], [0, 2])
    first, second = debate.find_supporting_boxes(1, 0.05, 3)
    assert [discovery.question for discovery in (first, second)] == ["C049", "C033"]
    assert first.boxes[0].box.limits[debate.relevant_parameters.index(0)].low == pytest.approx(0.6, abs=0.01)
    assert second.boxes[0].box.limits[debate.relevant_parameters.index(2)].high == pytest.approx(0.3, abs=0.01)
    wide = debate.find_supporting_boxes(1, 0.5, 3)[0].boxes[0]
    assert first.boxes[0].counts.cases < 450 <= wide.counts.cases


def test_map_counts_every_world_once(debate: TwoClaimComparison) -> None:
    cells = pd.DataFrame(debate.build_map_rows())
    verdicts = ["first", "second", "both", "neither"]
    assert len(cells) == MAP_BINS**2
    assert cells[verdicts].sum().to_dict() == debate.count_verdicts()
    assert sum(debate.count_verdicts().values()) == 900
    corner = cells[(cells["column"] == MAP_BINS) & (cells["row"] == 1)].iloc[0]
    assert corner["both"] > 0.8 * corner[verdicts].sum()


def test_no_boxes_for_random_or_always_true_claims(debate: TwoClaimComparison) -> None:
    noise = replace(debate, supported=np.random.default_rng(9).random((2, 900)) < 0.4)
    assert (
        noise.relevant_parameters,
        noise.map_axes,
        noise.find_supporting_boxes(1, 0.05, 3),
        noise.build_map_rows(),
    ) == (
        [],
        [],
        [],
        [],
    )
    always = replace(debate, supported=np.stack([np.ones(900, dtype=bool), debate.supported[1]]))
    assert [discovery.question for discovery in always.find_supporting_boxes(1, 0.05, 3)] == ["C033"]


def test_debate_is_saved_as_a_study(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    args = ["discover", "--debate", "c049", "C033", "--replicates", "100", "--results", str(tmp_path), "--json"]
    assert main(args) == 0
    output = json.loads(capsys.readouterr().out)
    assert (output["claims"], output["worlds"]) == (["C049", "C033"], 100)
    assert sum(output[name] for name in ("first", "second", "both", "neither")) == 100
    folder = Path(output["path"])
    assert (folder / "figures" / "debate.png").is_file()
    assert "Ratner (C049) is right in" in (folder / "discovery.md").read_text(encoding="utf-8")
    assert main([*args[:-1], "--mass", "0.4", "--no-figures"]) == 0
    text = capsys.readouterr().out
    assert "  discovery.md " in text
    assert folder.name not in text


@pytest.mark.sample(6)
@pytest.mark.parametrize(
    ("args", "expected"),
    [
        (("--debate", "C049", "X999"), "'X999'"),
        (("--debate", "C049", "C049"), "two different"),
        (("--debate", "C034", "C049"), "C034 is not tested"),
        (("--debate", "C049", "C033", "--worlds"), "--worlds"),
        (("somewhere", "--debate", "C049", "C033"), "--where"),
        (("somewhere", "--where", "trust < 1", "--replicates", "60"), "--replicates"),
    ],
)
def test_invalid_debate_is_reported(args: tuple[str, ...], expected: str, capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["discover", *args]) == 2
    assert expected in capsys.readouterr().err
