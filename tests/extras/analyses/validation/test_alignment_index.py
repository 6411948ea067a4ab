"""Tests of the observed alignment index and of the model's scores against it."""

from __future__ import annotations

import shutil
from dataclasses import replace
from pathlib import Path

import numpy as np
import pytest

from sim.evidence.history_loader import load_alignment_history, validate_history_files
from sim.evidence.loader import Evidence, load_evidence
from sim.extras.analyses.validation import alignment_index as module
from sim.extras.analyses.validation.alignment_index import PERIODS, ObservedIndex
from sim.extras.analyses.validation.report import format_model_vs_benchmark_table
from sim.extras.analyses.validation.tables import count_scorecard_verdicts


@pytest.fixture
def index(evidence: Evidence) -> ObservedIndex:
    return ObservedIndex.from_history(load_alignment_history(evidence))


def test_index_covers_every_country_and_ranks_them_plausibly(index: ObservedIndex, evidence: Evidence) -> None:
    assert index.years == tuple(range(1990, 2025))
    assert set(index.countries) == set(evidence.countries)
    japan, singapore, cambodia = index.select(2024, 2024, ["JPN", "SGP", "KHM"])[0]
    assert japan > singapore > 0 > cambodia


def test_crps_has_its_known_values() -> None:
    assert module.crps(np.array([[2.0, 2.0]]), np.array([5.0])) == pytest.approx([3])
    assert module.crps(np.array([[1.0, 0.0]]), np.array([0.0])) == pytest.approx([0.25])


def test_path_is_averaged_over_three_years() -> None:
    assert module.average_recent_years(np.array([3.0, 3.0, 6.0, 6.0])) == pytest.approx([1, 2, 4, 5])


def test_simple_rules_continue_a_trend_and_undo_noise() -> None:
    noise = np.random.default_rng(1).normal(size=(25, 400))
    rules = module.forecast_with_simple_rules(0.1 * np.arange(10.0)[:, None], noise, 2)
    assert rules["no change"][:, 0] == pytest.approx([0, 0])
    assert rules["linear trend"][:, 0] == pytest.approx([0.1, 0.2])
    assert rules["reversion to the mean"][:, 0] == pytest.approx([-0.45, -0.45], abs=0.02)


def test_lasting_variance_ignores_passing_noise() -> None:
    rng = np.random.default_rng(1)
    walk = rng.normal(0, 0.1, (35, 2000)).cumsum(axis=0)
    noise = rng.normal(0, 0.3, walk.shape)
    assert module.estimate_lasting_variance(walk + noise).mean() == pytest.approx(0.01, abs=0.001)
    assert module.estimate_lasting_variance(noise).mean() == pytest.approx(0, abs=0.001)


def test_a_model_that_knows_the_path_wins_and_its_opposite_loses(index: ObservedIndex) -> None:
    period = PERIODS[1]
    path = index.select(period.origin, period.end, index.countries)
    truth = (path[1:] - path[0])[..., None]
    assert module.score_changes(index, period, index.countries, truth).verdict == "ahead"
    assert module.score_changes(index, period, index.countries, -truth).verdict == "behind"


def test_simple_rules_do_not_learn_from_the_test_years(index: ObservedIndex) -> None:
    """Japan's score does not depend on what happened to the other countries after 2014."""
    values = index.values.copy()
    values[index.years.index(2015) :, [code != "JPN" for code in index.countries]] = 9
    still = np.zeros((9, 1, 1))
    first, second = (
        module.score_changes(variant, PERIODS[1], ["JPN"], still) for variant in (index, replace(index, values=values))
    )
    assert (first.model, first.rivals) == (second.model, second.rivals)


@pytest.mark.parametrize(("change", "verdict"), [(0.0, "too small"), (0.2, "met"), (0.6, "too large")])
def test_movement_is_compared_with_the_observed_interval(index: ObservedIndex, change: float, verdict: str) -> None:
    row = module.score_movement(index, index.countries, np.full((14, 18, 2), change))
    assert row.observed == pytest.approx(0.19, abs=0.005)
    assert row.verdict == verdict


@pytest.mark.slow
def test_all_rows_are_shown_and_only_comparisons_are_counted(evidence: Evidence) -> None:
    rows = list(module.score_alignment_against_index(load_alignment_history(evidence), 4, 1))
    measures = [row.measure for row in rows]
    assert measures == ["alignment, 2000-14, in sample", "lasting movement in 10 years", "alignment, 2015-24"]
    assert all(0 < row.model < 1 for row in rows)
    assert len(format_model_vs_benchmark_table(rows).rows) == 3
    counts = count_scorecard_verdicts(rows)
    assert (counts["comparisons"], counts["met"]) == (2, 0)


@pytest.mark.slow
def test_copy_may_lack_a_row_or_the_file_but_not_a_year(evidence: Evidence, tmp_path: Path) -> None:
    root = Path(shutil.copytree(evidence.root, tmp_path / "mine"))
    path = root / "history" / "alignment.yaml"
    text = path.read_text(encoding="utf-8").replace("  PNG: [", "  # PNG: [")
    path.write_text(text.replace("years: [1990,", "years: [1989,"), encoding="utf-8")
    (problem,) = validate_history_files(root)
    assert str(problem).endswith("years: must be consecutive")

    path.unlink()
    assert validate_history_files(root) == []
    history = load_alignment_history(load_evidence(root))
    (warning,) = module.describe_untested_periods(history)
    assert "2000-14 and 2015-24 is not tested" in warning
    assert list(module.score_alignment_against_index(history, 4, 1)) == []
