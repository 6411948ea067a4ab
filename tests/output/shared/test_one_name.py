"""The details name an outcome as the first screen does, and leave out what it leaves out."""

from pathlib import Path

import pytest

import sim
from sim.output.compare.answer.build import build_summary
from sim.output.compare.details.reversal_tables import build_conclusions_frame, tabulate_conclusions

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def results():
    policies = [{"type": "conquest", "start": 2028, "countries": ["TWN"]}]
    scenario = {"name": "fall", "extends": "us_retreat", "policies": policies}
    return sim.compare("status_quo", scenario, replicates=100, until=2031, workers=1).material


def test_conclusions_use_the_names_of_the_summary(results):
    labels = [row[0] for row in tabulate_conclusions(results, "fall").rows]
    summary = build_summary(results)
    for name in ("alignment.end", "flashpoint_deterrence.mean", "crises.sum", "effort.mean"):
        assert any(label.startswith(summary.find_row(name).label) for label in labels), name


def test_conclusions_omit_the_loss_that_a_conquest_voids(results):
    assert "economic_loss.sum" in {row["outcome"] for row in results.rows("reversals")}
    assert not any(row[0].startswith("Economic loss") for row in tabulate_conclusions(results, "fall").rows)
    assert not results.effect_rows("economic_loss.sum", "fall", "country")
    assert "TWN" not in results.effect_rows("attack_risk.mean", "fall", "country")
    assert "JPN" in results.effect_rows("trust.mean", "fall", "country")
    conclusions = build_conclusions_frame(results, "fall")["conclusion"]
    assert conclusions["all", "economic_loss.sum", "all"].startswith("cannot be compared")


def test_output_reads_effects_only_through_the_reader_for_display():
    sources = {path: path.read_text(encoding="utf-8") for path in (Path(sim.__file__).parent / "output").rglob("*.py")}
    assert sources
    assert [path.name for path, text in sources.items() if ".comparison_rows(" in text] == []
