"""A copy of the evidence of each shape still runs, with its edit."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
from archives import extract_archive, read_folder
from sampling import release_except

import sim
from sim.evidence.loader import load_evidence

pytestmark = pytest.mark.slow

HERE = Path(__file__).parent
OLDEST, NEWEST = "my_seeds.tar.xz", "1a5aed3/seeds.tar.xz"
EDITED_TRUST = {OLDEST: 0.42} | {f"{path.parent.name}/{path.name}": 0.44 for path in sorted(HERE.glob("*/seeds.*"))}


@pytest.fixture
def copy(archive, tmp_path):
    extract_archive(HERE / archive, tmp_path)
    return tmp_path / "my_seeds"


@pytest.mark.parametrize("archive", EDITED_TRUST)
def test_copy_runs_with_its_edit_and_stays_unchanged(archive, copy, pactsim):
    before = read_folder(copy)

    (shown,) = json.loads(pactsim("evidence", "JPN.hub_trust", "--evidence", "my_seeds", "--json"))
    study = sim.run("status_quo", evidence=copy, replicates=1, until=2028, sets={"draws": "central"})

    assert shown["value"] == EDITED_TRUST[archive]
    assert study.paths("trust", "JPN")["mean"].iloc[0] == pytest.approx(EDITED_TRUST[archive])
    assert read_folder(copy) == before


@pytest.mark.parametrize("archive", release_except(EDITED_TRUST, OLDEST, NEWEST))
def test_copy_is_checked_and_compared(copy, pactsim):
    pactsim("evidence", "--check", "--evidence", "my_seeds")
    small = ("--runs", "3", "--until", "2028", "--no-figures", "--json")
    answer = json.loads(pactsim("compare", "status_quo", "asian_nato", "--evidence", "my_seeds", *small))
    assert sim.open_study(answer["path"]).levels("trust.mean", "JPN")["worlds"].to_list() == [3, 3]


@pytest.mark.release
@pytest.mark.parametrize("archive", [OLDEST])
def test_copy_is_recalibrated(copy, pactsim):
    small = ("--draws", "64", "--replicates", "10", "--no-figures")
    pactsim("calibrate", "--evidence", "my_seeds", *small)
    pactsim("run", "status_quo", "--evidence", "my_seeds", "--runs", "2", "--no-figures")


def test_copy_of_0_11_keeps_a_coefficient_that_it_holds_at_the_first_numbers(tmp_path: Path) -> None:
    extract_archive(Path(__file__).parent / "b692c30/seeds.tar.xz", tmp_path)
    file = tmp_path / "my_seeds/law/market.yaml"
    text = file.read_text(encoding="utf-8")
    file.write_text(text.replace("tariff_elasticity: {", "tariff_elasticity: {draw: held, "), encoding="utf-8")
    assert not load_evidence(tmp_path / "my_seeds").law["tariff_elasticity"].is_sampled
