"""Test the tables of a sweep against manual calculations and against its worlds."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import numpy as np
import pandas as pd
import pytest

from sim.common.storage.studies import open_study
from sim.studies.sweeps.design import (
    DimensionColumn,
    SweepDesign,
    SweepDesignPoints,
    SweepDimension,
    generate_design_points,
)
from sim.studies.sweeps.plan import PreparedSweep
from sim.studies.sweeps.results import tables
from sim.studies.sweeps.results.levels import (
    MAX_BINS,
    UNCHANGED_LABEL,
    SweepDimensionLevels,
    assign_sweep_dimension_levels,
)
from sim.studies.sweeps.results.responses import SweepResponseAccumulator

Read = Callable[..., PreparedSweep]
T95, T975 = 6.313751514675044, 12.706204736174707
"""Quantiles of Student's distribution with one degree of freedom."""


def numeric_levels(*of: int) -> SweepDimensionLevels:
    values = np.arange(max(of) + 1, dtype=float)
    return SweepDimensionLevels(np.array(of), [""] * len(values), values, values, values)


def categorical_levels(words: int) -> SweepDimensionLevels:
    nothing = np.full(words, np.nan)
    return SweepDimensionLevels(np.arange(words), [f"word {k}" for k in range(words)], nothing, nothing, nothing)


def responses(
    values: Any,
    *levels: SweepDimensionLevels,
    sampled: int | None = None,
    bounds: tuple[float, float] = (-np.inf, np.inf),
) -> SweepResponseAccumulator:
    """Accumulate outcomes of shape (points, replicates) or (points, replicates, columns)."""
    cells = np.asarray(values, dtype=float)
    cells = cells[:, :, None] if cells.ndim == 2 else cells
    names = [(f"x{k}", "all") for k in range(cells.shape[2])]
    accumulator = SweepResponseAccumulator(levels, cells.shape[1], names, sampled, [bounds] * len(names))
    accumulator.add(0, cells)
    return accumulator


def test_means_and_effects_match_manual_calculation() -> None:
    """Three points at two levels, two replicates: means 2 and 8 in one, 4 and 14 in the other."""
    accumulator = responses([[2, 4], [6, 10], [10, 18]], numeric_levels(0, 1, 1))
    low, high = accumulator.list_response_rows("s")
    assert (low["mean"], high["mean"], high["points"]) == (3, 11, 2)
    (effect,) = accumulator.list_effect_rows("s")
    assert (effect["from"], effect["to"], effect["difference"], effect["clear"]) == ("0", "1", 8, False)
    assert effect["ci_high"] - 8 == pytest.approx(T95 * np.sqrt(8 / 2))  # differences 6 and 10: variance 8 over 2
    assert effect["spread"] == pytest.approx(np.std([2, 4, 6, 10, 10, 18]))
    identical_replicates = responses([[0, 0], [1, 1], [3, 3]], numeric_levels(0, 1, 1))
    assert identical_replicates.list_effect_rows("s")[0]["clear"]


def test_largest_categorical_contrast_has_corrected_interval() -> None:
    """The larger of two contrasts is chosen, so each has a significance level of 0.05 instead of 0.1."""
    effect = responses([[0, 0], [1, 2], [3, 5]], categorical_levels(3), numeric_levels(0, 1, 1)).list_effect_rows("s")[
        0
    ]
    assert (effect["from"], effect["to"], effect["difference"], effect["clear"]) == ("word 0", "word 2", 4, False)
    assert effect["ci_high"] - 4 == pytest.approx(T975 * np.sqrt(2 / 2))


@pytest.mark.release
def test_largest_categorical_contrast_keeps_its_significance_level() -> None:
    rng = np.random.default_rng(6)  # with 2000 outcomes and no true effect, at most 10% may be significant
    noise = rng.normal(size=(1, 30, 2000)) + rng.normal(size=(9, 30, 2000))
    clear = pd.DataFrame(responses(noise, categorical_levels(9)).list_effect_rows("s"))["clear"]
    assert 0.03 < clear.mean() < 0.1


def test_intervals_are_clipped_to_outcome_bounds() -> None:
    """The outcome is a fraction, with values 0 and 1 in one replicate and 0 and 0 in the other."""
    share, free = (responses([[0, 0], [1, 0]], numeric_levels(0, 1), bounds=b) for b in ((0, 1), (-np.inf, np.inf)))
    assert [
        (row["ci_low"], row["ci_high"]) for row in (share.list_response_rows("s")[1], share.list_effect_rows("s")[0])
    ] == [(0, 1), (-1, 1)]
    assert free.list_response_rows("s")[1]["ci_low"] == pytest.approx(0.5 - T95 * 0.5)


def test_sampled_points_widen_the_interval() -> None:
    """Two samples of two points have the differences 8 and 12 in both replicates."""
    (effect,) = responses([[0, 0], [8, 8], [2, 2], [14, 14]], numeric_levels(0, 1, 0, 1), sampled=2).list_effect_rows(
        "s"
    )
    assert effect["difference"] == 10
    assert effect["ci_high"] - 10 == pytest.approx(T95 * np.sqrt(8 / 2))


def test_failed_worlds_are_excluded() -> None:
    accumulator = responses([[1, np.nan, 3], [2, 5, 6]], numeric_levels(0, 1))
    assert [row["mean"] for row in accumulator.list_response_rows("s")] == [2, pytest.approx(13 / 3)]
    assert accumulator.list_effect_rows("s")[0]["difference"] == 2  # over the replicates that both have


def make_levels(
    design: str, columns: Sequence[DimensionColumn], *dimensions: SweepDimension
) -> list[SweepDimensionLevels]:
    default = SweepDimension(path="p", role="uncertainty", distribution="uniform", low=0, high=1, central=0.5)
    plan: Any = SimpleNamespace(design=SimpleNamespace(type=design), dimensions=dimensions or [default] * len(columns))
    return assign_sweep_dimension_levels(plan, SweepDesignPoints(columns))


def test_only_dimensions_with_many_values_are_binned() -> None:
    (many,) = make_levels("latin_hypercube", [np.linspace(0, 1, 90)[::-1]])
    assert (np.bincount(many.level_of_point).tolist(), many.level_of_point[0], many.outer) == (
        [10] * MAX_BINS,
        MAX_BINS - 1,
        (slice(0, 3), slice(6, 9)),
    )
    (few,) = make_levels("latin_hypercube", [np.array([3.0, 1.0, 3.0])])
    assert (few.begin.tolist(), few.level_of_point.tolist(), few.outer) == (
        [1, 3],
        [1, 0, 1],
        (slice(0, 1), slice(1, 2)),
    )
    (unequal,) = make_levels("grid", [np.array([0.0] * 1000 + [float(k) for k in range(1, 14)])])
    assert (unequal.begin.tolist(), unequal.end.tolist()) == ([0, 1], [0, 13])


def test_empty_cell_without_a_central_value_leaves_many_numbers_numeric() -> None:
    (levels,) = make_levels("table", [np.array([np.nan, *range(18)])])
    assert [levels.format_span(end) for end in levels.outer] == ["0 to 5", "12 to 17"]
    assert levels.level_of_point[0] == -1


def test_interval_of_a_table_includes_what_another_column_causes() -> None:
    """The outcome is the first column. The second is 0 where that is 0, 0, 0, 1, and 1 where it is 0, 1, 1, 1."""
    cause = [0, 0, 0, 1, 0, 1, 1, 1] * 6
    idle = [0, 0, 0, 0, 1, 1, 1, 1] * 6
    levels = [numeric_levels(*cause), numeric_levels(*idle)]
    accumulator = SweepResponseAccumulator(levels, 2, [("x", "all")], 1, [(-9, 9)], is_unbalanced=True)
    accumulator.add(0, np.repeat(np.array(cause, dtype=float), 2).reshape(-1, 2, 1))
    first, second = accumulator.list_effect_rows("s")
    assert (first["difference"], first["ci_low"], first["clear"]) == (1, 0.75, True)  # 1 - 0.5 * 0.5
    assert (second["difference"], second["clear"]) == (0.5, False)
    assert second["ci_low"] < 0


def test_rounding_is_no_effect() -> None:
    (row,) = responses(np.full((4, 2), 0.1), numeric_levels(0, 1, 1, 1)).list_effect_rows("s")
    assert not row["clear"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("rows", "clear"), [("0,3 10,2 20,6 30,4 40,8 50,7", [False, False]), ("0,2 0,8 50,2 50,8", [True, False])]
)
def test_idle_column_of_a_table_has_no_clear_effect(
    read: Read, study: Callable[..., Path], tmp_path: Path, rows: str, clear: list[bool]
) -> None:
    """Imports matter only under export controls. A complete grid still shows the tariff's effect."""
    (tmp_path / "own.csv").write_text("\n".join(["tariff,Japan.import_dependence", *rows.split()]), encoding="utf-8")
    text = "levers: {tariff: , Japan.import_dependence: }\ndesign: {type: table, file: own.csv}\noutcomes: [trust.mean]"
    assert open_study(study(read(text, replicates=6))).table("effects")["clear"].tolist() == clear


def test_categorical_levels_keep_listed_order() -> None:
    posture = SweepDimension(
        path="countries.JPN.posture", role="lever", distribution="listed", values=("pact", "hedge")
    )
    other = SweepDimension(path="p", role="lever", distribution="listed", values=(1, 2), central=1)
    columns = [np.array([None, "pact", "hedge", None, None], dtype=object), np.array([1.0, 1.0, 1.0, 1.0, 2.0])]
    first, second = make_levels("one_at_a_time", columns, posture, other)
    assert list(first.labels) == [UNCHANGED_LABEL, "pact", "hedge"]
    assert first.level_of_point.tolist() == [0, 1, 2, 0, -1]  # at the last point the other one moves
    assert second.level_of_point.tolist() == [0, -1, -1, 0, 1]
    (numbers,) = make_levels("one_at_a_time", [np.array([np.nan, 0.3, *np.linspace(0.3, 0.6, 4)[1:]])])
    assert list(numbers.labels) == [UNCHANGED_LABEL, "0.3", "0.4", "0.5", "0.6"]


@pytest.mark.parametrize("design", [SweepDesign(type="grid", levels=13), SweepDesign(type="one_at_a_time", levels=21)])
def test_binning_creates_no_spurious_effect(design: SweepDesign) -> None:
    """Equal values share a bin, so every bin of one dimension has the same mix of the other."""
    dimension = SweepDimension(path="a", role="uncertainty", distribution="uniform", low=0, high=1, central=0.5)
    columns = generate_design_points(design, [dimension, dimension], 1).columns
    noise = np.random.default_rng(0).normal(scale=0.01, size=(1, 20))
    first, second = responses(columns[0][:, None] + noise, *make_levels(design.type, columns)).list_effect_rows("s")
    assert (first["clear"], second["clear"]) == (True, False)
    assert abs(second["difference"]) < 1e-12


TEXT = """
levers: {policies.pact.quorum: [2, 3]}
uncertainties: {parameters.deterrence: {low: 0, high: 5, levels: 3}, parameters.lesson: evidence}
design: {type: grid}
replicates: 6
countries: [KOR]
outcomes: [trust.mean, hazard.mean]
"""


@pytest.mark.slow
def test_summary_tables_match_worlds_table(read: Read, study: Callable[..., Path]) -> None:
    stored = open_study(study(read(TEXT, base="base: asian_nato")))
    assert (stored.manifest.kind, stored.manifest.options["points"], stored.manifest.failures) == ("sweep", 30, 0)
    worlds = stored.table("worlds")
    assert len(worlds) == 2 * 3 * 5 * 6
    summary = stored.table("summary").set_index(["point", "outcome", "scope"])["mean"]
    means = worlds.groupby("point")[["trust.mean", "trust.mean.KOR"]].mean()
    assert np.allclose(summary.xs(("trust.mean", "all"), level=(1, 2)), means["trust.mean"])
    assert np.allclose(summary.xs(("trust.mean", "KOR"), level=(1, 2)), means["trust.mean.KOR"])
    expected = worlds.merge(stored.table("points"), on="point").groupby("parameters.deterrence")["hazard.mean"].mean()
    rows = stored.table("responses").query("number == 2 and outcome == 'hazard.mean' and scope == 'all'")
    assert rows["middle"].tolist() == [0, 2.5, 5]
    assert np.allclose(rows["mean"], expected)
    effect = stored.table("effects").query("number == 2 and outcome == 'hazard.mean'").iloc[0]
    assert effect["difference"] == pytest.approx(expected[5] - expected[0])
    dimensions = stored.table("dimensions").set_index("path")[["given", "distribution", "values"]]
    assert dimensions.loc["parameters.lesson"].tolist() == ["law.lesson", "even", ""]
    assert dimensions.loc["policies.pact.quorum"].tolist() == ["", "listed", "2, 3"]


@pytest.mark.slow
def test_failed_worlds_are_counted_and_named(read: Read, study: Callable[..., Path]) -> None:
    sweep = read("uncertainties: {countries.JPN.hub_trust: [0.3, 0.6]}\ndesign: {type: grid}\nreplicates: 3")
    broken = SweepDesignPoints([np.array([0.3, np.nan])])
    sweep = replace(sweep, points=broken, plan=sweep.plan.model_copy(update={"digest": broken.digest}))
    stored = open_study(study(sweep))
    assert stored.manifest.failures == 3
    assert stored.table("failed")["point"].tolist() == [1, 1, 1]
    summary = stored.table("summary").set_index("point")
    assert summary.loc[1, "mean"].isna().all()
    assert (summary["failures"] == 3 * summary.index).all()
    assert summary.loc[0, "mean"].notna().all()


@pytest.mark.release
def test_tables_do_not_depend_on_unit_size_or_format(
    read: Read, study: Callable[..., Path], monkeypatch: pytest.MonkeyPatch, digests: Callable[[Path], dict[str, str]]
) -> None:
    monkeypatch.setattr(tables, "WORLDS_PER_CHUNK", 13)  # two points at a time
    sweep = read(TEXT, base="base: asian_nato")
    first = study(sweep, "a")
    assert digests(study(replace(sweep, plan=sweep.plan.model_copy(update={"unit": 7})), "b")) == digests(first)
    parquet, text = open_study(first), open_study(study(sweep, "c", table_format="csv"))
    for name in parquet.manifest.tables:
        pd.testing.assert_frame_equal(text.table(name), parquet.table(name), check_exact=True)
