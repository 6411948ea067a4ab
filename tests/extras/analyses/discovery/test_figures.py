"""Tests of the figure that shows the limits and the density of each box."""

from __future__ import annotations

import numpy as np
import pandas as pd
from matplotlib.figure import Figure

from sim.common.schema.manifest import Manifest
from sim.extras.analyses.discovery import figures
from sim.extras.analyses.discovery.boxes import BoxDimensionLimit, BoxWithCaseCount, DiscoveryCases, ParameterBox
from sim.extras.analyses.discovery.prim import SignificantPrimBox
from sim.extras.analyses.discovery.space import DiscoveryInputDimension, DiscoverySearchSpace, ScenarioDiscoveryResult
from sim.extras.analyses.discovery.sweep_cases import SCENARIO_COLUMN
from sim.extras.analyses.discovery.tables import build_box_limit_rows, build_box_rows
from sim.extras.analyses.discovery.tree import ClassificationTree
from sim.studies.analysis.results import StudyResults

TITLES = ("Asian NATO, members spared the tariffs", "Dialogue first", "Status quo", "US retreat")
TARIFFS = DiscoveryInputDimension("policies.tariffs.change", "the rise in US tariffs", "points")
SCENARIOS = DiscoveryInputDimension(SCENARIO_COLUMN, "scenario", categories=TITLES)


def draw_box(dimensions: list[DiscoveryInputDimension], limits: dict[int, BoxDimensionLimit]) -> Figure:
    """Draw one box over 200 cases, of which exactly those inside it are of interest."""
    rng = np.random.default_rng(1)
    columns = [
        (np.arange(200) % len(dimension.categories) if dimension.categories else rng.uniform(0, 30, 200)).astype(
            np.float64
        )
        for dimension in dimensions
    ]
    box = ParameterBox(limits)
    cases = DiscoveryCases(
        columns, [len(dimension.categories) for dimension in dimensions], box.contains(columns), np.arange(200)
    )
    count = cases.count_in(box)
    p_values = dict.fromkeys(limits, 0.001)
    reproducibility = np.ones(len(dimensions))
    discovered = SignificantPrimBox(
        box,
        [BoxWithCaseCount(box, count)],
        0,
        count,
        cases.count_in(ParameterBox({})),
        count.of_interest,
        p_values,
        reproducibility,
        0.025,
    )
    space = DiscoverySearchSpace(dimensions, cases, pd.DataFrame({"point": range(200)}), "point", 0, [])
    discovery = ScenarioDiscoveryResult(
        "x > 1", '"X" is above 1', space, [discovered], ClassificationTree([], 1.0, 0.5)
    )
    options = {"title": "A sweep", "points": 200, "design": {"type": "latin_hypercube"}, "dimensions": []}
    manifest = Manifest(
        study="sweep-a-12345678",
        kind="sweep",
        version="1",
        python="3",
        created="2026",
        wall_seconds=0,
        scenarios={"s": {"title": "S"}},
        seed=1,
        replicates=3,
        seeds_fingerprint="",
        inputs_fingerprint="0" * 64,
        options=options,
    )
    tables = {"boxes": pd.DataFrame(build_box_rows(discovery)), "limits": pd.DataFrame(build_box_limit_rows(discovery))}
    tables["limits"] = tables["limits"].astype(dict.fromkeys(("low", "high", "from", "to"), float))
    (figure,) = figures.draw_discovered_boxes(StudyResults(manifest, tables)).values()
    return figure


def test_bars_show_limits_and_densities() -> None:
    figure = draw_box(
        [SCENARIOS, TARIFFS], {0: BoxDimensionLimit(excluded=frozenset({1, 2, 3})), 1: BoxDimensionLimit(low=12.0)}
    )
    (axes,) = figure.axes
    inside, outside = (text.get_text() for text in axes.get_yticklabels())
    assert f"Scenario: {TITLES[0]}" in " ".join(inside.split())
    assert inside.endswith("12 points or more")
    assert outside == "All other points"
    texts = [text.get_text().replace("\N{NO-BREAK SPACE}", " ") for text in axes.texts]
    cases = int(texts[0].split()[2])
    assert texts == [f"100% of {cases} points", f"0% of {200 - cases} points"]
    assert not figure.texts[0].get_text().endswith(".")


def test_label_lists_several_categories_and_a_range() -> None:
    figure = draw_box(
        [SCENARIOS, TARIFFS],
        {0: BoxDimensionLimit(excluded=frozenset({0, 2})), 1: BoxDimensionLimit(low=3.0, high=12.0)},
    )
    inside = " ".join(figure.axes[0].get_yticklabels()[0].get_text().split())
    assert "Dialogue first or US retreat" in inside
    assert "3 points to 12 points" in inside
