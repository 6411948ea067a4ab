"""Build the stored tables of scenario discovery."""

from __future__ import annotations

import math
from collections.abc import Collection, Sequence
from typing import Any

import numpy as np
import pyarrow as pa

from sim.common.storage.tables import TableData
from sim.common.storage.validation import make_empty_table
from sim.extras.analyses.discovery import CATEGORY_SEPARATOR
from sim.extras.analyses.discovery.boxes import DiscoveryBoxCaseCount
from sim.extras.analyses.discovery.prim import SignificantPrimBox
from sim.extras.analyses.discovery.report import describe_all_box_limits, describe_discovered_box
from sim.extras.analyses.discovery.space import DiscoverySearchSpace, ScenarioDiscoveryResult

MAX_STORED_DIMENSIONS = 20
"""The table `cases` has a column for every dimension of a search with at most this many."""


def build_discovery_tables(discoveries: Sequence[ScenarioDiscoveryResult]) -> dict[str, TableData]:
    """Build the tables of one or more discoveries. Tables of boxes have no rows if no box is significant."""
    if not discoveries:
        return {}
    rows: dict[str, list[dict[str, Any]]] = {"boxes": [], "limits": [], "peeling": [], "tree": []}
    for discovery in discoveries:
        rows["boxes"] += build_box_rows(discovery)
        rows["limits"] += build_box_limit_rows(discovery)
        rows["peeling"] += build_peeling_rows(discovery)
        rows["tree"] += build_tree_leaf_rows(discovery)
    tables: dict[str, TableData] = {name: table_rows or make_empty_table(name) for name, table_rows in rows.items()}

    # A debate has hundreds of dimensions, so only those that limit a box are stored.
    paths = {row["path"] for row in rows["limits"]}
    if len(discoveries) == 1 and len(discoveries[0].space.dimensions) <= MAX_STORED_DIMENSIONS:
        paths = {dimension.path for dimension in discoveries[0].space.dimensions}
    case_tables = [_build_case_table(discovery, paths) for discovery in discoveries]
    tables["cases"] = pa.concat_tables(case_tables, promote_options="default")
    return tables


def build_box_rows(discovery: ScenarioDiscoveryResult) -> list[dict[str, Any]]:
    """Build the rows of the table `boxes`."""
    return [
        {
            "question": discovery.question,
            "box": number,
            "noun": "point" if discovery.space.case_noun == "point" else "world",  # the stored name of a run
            "sentence": describe_discovered_box(discovery, number),
            **_build_density_coverage_cells(discovery, discovered.counts),
            "restricted": len(discovered.box.limits),
            "offered": discovered.searched.cases,
            "share": discovered.searched.density,
            "chosen": discovered.chosen_step,
            "chance": discovered.permutation_p_value,
        }
        for number, discovered in enumerate(discovery.boxes, start=1)
    ]


def build_box_limit_rows(discovery: ScenarioDiscoveryResult) -> list[dict[str, Any]]:
    """Build the rows of the table `limits`."""
    rows = []
    for number, discovered in enumerate(discovery.boxes, start=1):
        for index in discovered.box.limits:
            cells = _build_box_limit_cells(discovery.space, discovered, index)
            rows.append({"question": discovery.question, "box": number, **cells})
    return rows


def build_peeling_rows(discovery: ScenarioDiscoveryResult) -> list[dict[str, Any]]:
    """Build the rows of the table `peeling`."""
    rows = []
    for number, discovered in enumerate(discovery.boxes, start=1):
        for step, (box, counts) in enumerate(discovered.trajectory):
            keys = {"question": discovery.question, "box": number, "step": step}
            rows.append({**keys, **_build_density_coverage_cells(discovery, counts), "restricted": len(box.limits)})
    return rows


def build_tree_leaf_rows(discovery: ScenarioDiscoveryResult) -> list[dict[str, Any]]:
    """Build the rows of the table `tree`."""
    return [
        {
            "question": discovery.question,
            "leaf": number,
            "rule": describe_all_box_limits(discovery.space.dimensions, leaf.box),
            **_build_density_coverage_cells(discovery, leaf.counts),
        }
        for number, leaf in enumerate(discovery.tree.leaves, start=1)
    ]


def _build_density_coverage_cells(discovery: ScenarioDiscoveryResult, counts: DiscoveryBoxCaseCount) -> dict[str, Any]:
    """Build the cells on a region's size, density and coverage, which several tables share."""
    return {
        "cases": counts.cases,
        "found": counts.of_interest,
        "density": counts.density,
        "coverage": counts.of_interest / discovery.total_of_interest,
    }


def _build_box_limit_cells(space: DiscoverySearchSpace, discovered: SignificantPrimBox, index: int) -> dict[str, Any]:
    """Build the cells that describe a box's limit on the dimension with this index."""
    limit = discovered.box.limits[index]
    dimension = space.dimensions[index]
    values = space.cases.columns[index]
    categories = dimension.list_allowed_categories(limit)
    return {
        "path": dimension.path,
        "name": dimension.name,
        "unit": dimension.unit,
        "meaning": dimension.meaning,
        "low": limit.low if math.isfinite(limit.low) else None,
        "high": limit.high if math.isfinite(limit.high) else None,
        "words": CATEGORY_SEPARATOR.join(categories),
        "from": None if categories else float(values.min()),
        "to": None if categories else float(values.max()),
        "p": discovered.quasi_p_values[index],
        "again": float(discovered.reproducibility[index]),
    }


def _build_case_table(discovery: ScenarioDiscoveryResult, paths: Collection[str]) -> pa.Table:
    """Build the table `cases`, with a column for each dimension whose path is in `paths`."""
    space = discovery.space
    n_cases = len(space.cases)
    box_numbers = np.zeros(n_cases, dtype=np.int32)
    for number, discovered in enumerate(discovery.boxes, start=1):
        # A case in overlapping boxes belongs to the first.
        box_numbers[(box_numbers == 0) & discovered.box.contains(space.cases.columns)] = number

    def build_key_column(name: str) -> pa.Array:
        values = space.keys[name] if name in space.keys else np.zeros(n_cases)
        return pa.array(np.asarray(values, dtype=np.int32))

    columns = {
        "question": pa.array([discovery.question] * n_cases),
        "case": pa.array(np.arange(n_cases, dtype=np.int32)),
        "point": build_key_column("point"),
        "replicate": build_key_column("replicate"),
        "interest": pa.array(space.cases.of_interest),
        "held": pa.array(box_numbers),
    }
    for dimension, values in zip(space.dimensions, space.cases.columns, strict=True):
        if dimension.path not in paths:
            continue
        if dimension.categories:
            labels = np.array(dimension.categories, dtype=object)
            columns[dimension.path] = pa.array(labels[values.astype(np.int64)])
        else:
            columns[dimension.path] = pa.array(values)
    return pa.table(columns)
