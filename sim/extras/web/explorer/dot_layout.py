"""Place each country's cluster of dots on the map: close to the country, and never on another country's land.

This is a label placement problem. Each marker has a set of candidate positions. A position has a cost of its own
(distance from home, covering foreign land) and a cost with each position of every other marker (overlap, crossing
leader lines). The total is minimised by greedy placement in many random orders, followed by pairwise improvement.

Lengths are in map units unless they are said to be in pixels.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, NamedTuple

import numpy as np
from numpy.typing import NDArray

from sim.output.plotting.basemap import MAP_HEIGHT, MAP_WIDTH, Basemap, Point

FloatArray = NDArray[np.float32]
IntArray = NDArray[np.int64]

LAYOUT_WIDTHS = (320, 360, 700)
"""Map widths in pixels for which a layout is computed. Labels take up less of a wider map."""

_NARROW_WIDTH = 700
"""Width in pixels below which the map is cropped to the countries."""
_CROP_MARGIN = 110
_MANY_COUNTRIES = 14
"""With more countries than this, a narrow map uses a smaller font."""
_CLUSTER_RADIUS = 62
_YEAR_BOX = 122.0, 58.0
"""Width and height in pixels of the box in the upper right corner that shows the year."""

# The search.
_RASTER_STEP = 10
"""Spacing of the raster that records which country owns the land."""
_GRID_STEP = 20
"""Spacing of the candidate positions, which are grouped into squares of four."""
_SQUARES_PER_MARKER = 380
_COARSE_CANDIDATES = 100
_FINE_CANDIDATES = 49
_GREEDY_ORDERS = 512
_GREEDY_RESULTS_KEPT = 16
_MIN_IMPROVEMENT = 0.001
"""Fraction by which the cost of two markers must fall for them to move."""
_LINE_SAMPLES = np.linspace(0, 1, 25)[:, None, None]
"""Points along a leader line, as fractions of its length."""

# The costs.
_DISTANCE_SCALE = 70.0
"""Distance from home that costs 1. The cost grows with the square of the distance."""
_MAX_DISTANCE = 300
"""Going further costs as much as foreign land. This keeps Mongolia's cluster at home, although it does not fit."""
_COST_ON_FOREIGN_LAND = 300.0
_COST_LINE_OVER_FOREIGN_LAND = 60.0
_COST_CLOSER_TO_ANOTHER_HOME = 4.0
_COST_OVERLAP = 200.0
_COST_LINES_CROSS = 8.0
_COST_LINE_UNDER_CLUSTER = 40.0
_COST_CLIPPED = 1e4


class MapLayoutItem(NamedTuple):
    """An item to place: a country's cluster with its label, or the label of a great power.

    Attributes:
        code: Country code.
        name: Text of the label.
        home: Centre of the country's land.
    """

    code: str
    name: str
    home: Point


class ExplorerMapLayout(NamedTuple):
    """Positions for maps of a given width. The page reads these fields by name.

    Attributes:
        width: Smallest map width in pixels for which this layout is used.
        left: Left edge of the visible part of the map.
        span: Width of the visible part.
        radius: Radius of a cluster.
        letters: Font size of the labels in pixels.
        spots: Centre of each country's cluster.
        names: Position of each great power's label.
    """

    width: int
    left: int
    span: int
    radius: int
    letters: float
    spots: Sequence[tuple[int, int]]
    names: Sequence[tuple[int, int]]


def compute_map_layouts(
    basemap: Basemap, countries: Sequence[MapLayoutItem], powers: Sequence[MapLayoutItem]
) -> list[ExplorerMapLayout]:
    """Compute a layout for each of `LAYOUT_WIDTHS`."""
    homes = np.array([marker.home for marker in (*countries, *powers)], np.float32)
    candidates, base_costs = _find_candidate_positions(basemap, countries, powers, homes)
    country_xs = [marker.home[0] for marker in countries]

    layouts = []
    for width in LAYOUT_WIDTHS:
        if width < _NARROW_WIDTH:
            font_size = min(9.5 if len(countries) > _MANY_COUNTRIES else 10.5, width / 34)
            left = max(0, round(min(country_xs)) - _CROP_MARGIN)
            right = min(MAP_WIDTH, round(max(country_xs)) + _CROP_MARGIN)
        else:
            font_size = 12.5
            left = 0
            right = MAP_WIDTH
        units_per_pixel = (right - left) / width

        extents = _measure_marker_extents(countries, powers, font_size * units_per_pixel, units_per_pixel)
        costs = base_costs + _COST_CLIPPED * _is_marker_clipped(candidates, extents, left, right, units_per_pixel)
        positions = [
            (round(x), round(y)) for x, y in _choose_marker_positions(candidates, costs, homes, extents).tolist()
        ]
        cluster_centres = positions[: len(countries)]
        power_labels = positions[len(countries) :]
        layouts.append(
            ExplorerMapLayout(width, left, right - left, _CLUSTER_RADIUS, font_size, cluster_centres, power_labels)
        )
    return layouts


def _find_candidate_positions(
    basemap: Basemap, countries: Sequence[MapLayoutItem], powers: Sequence[MapLayoutItem], homes: FloatArray
) -> tuple[FloatArray, FloatArray]:
    """Find the grid positions around each marker's home, and the part of their cost that is the same at any width.

    Returns:
        Positions, shape (markers, candidates, 2), with the four of each square next to each other; and costs, shape
        (markers, candidates).
    """
    owners = _rasterize_country_outlines(basemap)
    owner_indices = {code: index for index, code in enumerate(basemap.outlines)}

    xs = np.arange(4 * _GRID_STEP, MAP_WIDTH - 3 * _GRID_STEP, 2 * _GRID_STEP)
    ys = np.arange(4 * _GRID_STEP, MAP_HEIGHT - 3 * _GRID_STEP, 2 * _GRID_STEP)
    x, y = np.meshgrid(xs, ys)
    corner_offsets = _GRID_STEP * np.array([(0, 0), (0, 1), (1, 0), (1, 1)])
    squares = np.column_stack([x.ravel(), y.ravel()])[:, None] + corner_offsets
    # Shape (squares, 4, markers).
    all_distances = np.hypot(*(squares[:, :, None] - homes).transpose(3, 0, 1, 2)) / _DISTANCE_SCALE

    candidates = []
    costs = []
    for index, marker in enumerate([*countries, *powers]):
        nearest_squares = all_distances[:, :, index].sum(axis=1).argsort()[:_SQUARES_PER_MARKER]
        positions = squares[nearest_squares].reshape(-1, 2)
        distances = all_distances[nearest_squares].reshape(-1, len(homes)).T
        distance_home = distances[index]

        not_own_land = owners != owner_indices.get(marker.code, -1)
        foreign_land = not_own_land & (owners >= 0)
        if index < len(countries):
            misplaced = _mask_coverage_fraction(foreign_land, positions, _sample_points_in_disc(_CLUSTER_RADIUS))
        else:
            # A power's label has no leader line, so it must not lie in the sea either.
            misplaced = _mask_coverage_fraction(not_own_land, positions, _sample_points_in_disc(_CLUSTER_RADIUS / 2))
        violations = (misplaced > 0) + misplaced + (distance_home > _MAX_DISTANCE / _DISTANCE_SCALE)
        line_over_land = _mask_coverage_fraction(foreign_land, positions, _LINE_SAMPLES * (marker.home - positions))
        excess_distance = distance_home - distances.min(axis=0)

        candidates.append(positions)
        costs.append(
            distance_home**2
            + _COST_ON_FOREIGN_LAND * violations
            + _COST_LINE_OVER_FOREIGN_LAND * line_over_land
            + _COST_CLOSER_TO_ANOTHER_HOME * excess_distance
        )
    return np.array(candidates, np.float32), np.array(costs, np.float32)


def _rasterize_country_outlines(basemap: Basemap) -> IntArray:
    """Return a raster of indices into `basemap.outlines`, with -1 for the sea, using a scanline fill."""
    edge_starts: list[Point] = []
    edge_ends: list[Point] = []
    owner_list: list[int] = []
    for owner, rings in enumerate(basemap.outlines.values()):
        for ring in rings:
            edge_starts += ring
            edge_ends += [*ring[1:], ring[0]]
            owner_list += [owner] * len(ring)
    edge_owners = np.array(owner_list)
    x0, y0 = np.array(edge_starts).reshape(-1, 2).T
    x1, y1 = np.array(edge_ends).reshape(-1, 2).T

    # Find where each edge crosses each row.
    row_ys = np.arange(0, MAP_HEIGHT + 1, _RASTER_STEP)
    rows, edges = np.nonzero((y0 >= row_ys[:, None]) != (y1 >= row_ys[:, None]))
    columns = (x0[edges] + (row_ys[rows] - y0[edges]) * (x1 - x0)[edges] / (y1 - y0)[edges]) / _RASTER_STEP

    # Sorted by row, owner and column, the crossings alternate between entering and leaving the land.
    entries, exits = np.lexsort([columns, edge_owners[edges], rows]).reshape(-1, 2).T
    first_columns = np.ceil(columns[entries]).clip(0).astype(int)
    last_columns = np.floor(columns[exits]).clip(-1).astype(int)

    raster = np.full((len(row_ys), MAP_WIDTH // _RASTER_STEP + 1), -1)
    spans = zip(rows[entries], first_columns, last_columns, edge_owners[edges[entries]], strict=True)
    for row, first, last, owner in spans:
        raster[row, first : last + 1] = owner
    return raster


def _sample_points_in_disc(radius: float) -> NDArray[np.float64]:
    """Return points that cover a disc around the origin, shape (points, 1, 2)."""
    points = []
    for fraction, count in [(0.0, 1), (0.2, 8), (0.4, 14), (0.6, 22), (0.8, 30), (0.92, 48)]:
        for step in range(count):
            angle = 2 * np.pi * step / count
            points.append([(radius * fraction * np.cos(angle), radius * fraction * np.sin(angle))])
    return np.array(points)


def _mask_coverage_fraction(mask: NDArray[np.bool_], positions: IntArray, offsets: NDArray[Any]) -> NDArray[np.float64]:
    """Return, for each position, the fraction of the points at `offsets` from it where a raster mask is true."""
    strides = (1, mask.shape[1])
    indices = positions // _RASTER_STEP @ strides + np.rint(offsets / _RASTER_STEP).astype(int) @ strides
    # Clip, because a home may lie outside the map.
    fractions: NDArray[np.float64] = mask.ravel().take(indices, mode="clip").mean(axis=0)
    return fractions


def _measure_marker_extents(
    countries: Sequence[MapLayoutItem], powers: Sequence[MapLayoutItem], font_size: float, units_per_pixel: float
) -> FloatArray:
    """Estimate how far each marker extends sideways, upward and downward from its position, shape (markers, 3)."""
    # Very long labels may overlap, so that they do not push the clusters away.
    max_half_width = 0.15 * MAP_WIDTH
    extents = []
    for country in countries:
        half_width = max(_CLUSTER_RADIUS, len(country.name) * font_size * 0.28) + 2 * units_per_pixel
        above = _CLUSTER_RADIUS + 2 * units_per_pixel
        below = _CLUSTER_RADIUS + font_size * 1.35 + units_per_pixel
        extents.append((min(half_width, max_half_width), above, below))
    for power in powers:
        half_width = len(power.name) * font_size * 0.45
        extents.append((min(half_width, max_half_width), font_size, font_size * 0.6))
    return np.array(extents, np.float32)


def _is_marker_clipped(
    candidates: FloatArray, extents: FloatArray, left: int, right: int, units_per_pixel: float
) -> FloatArray:
    """Return 1 for candidates at which a marker would leave the visible map or touch the year box, and else 0."""
    x, y = np.moveaxis(candidates, -1, 0)
    half_width, above, below = extents.T[..., None]
    outside = (x < left + half_width) | (x > right - half_width) | (y < above) | (y > MAP_HEIGHT - below)
    box_left = right - _YEAR_BOX[0] * units_per_pixel
    box_bottom = _YEAR_BOX[1] * units_per_pixel
    under_year_box = (x + half_width > box_left) & (y - above < box_bottom)
    clipped: FloatArray = (outside | under_year_box).astype(np.float32)
    return clipped


def _choose_marker_positions(
    candidates: FloatArray, costs: FloatArray, homes: FloatArray, extents: FloatArray
) -> FloatArray:
    """Choose a position for each marker, shape (markers, 2), in a coarse search and then a fine one."""
    markers = np.arange(len(homes))
    rows = markers[:, None]

    # Coarse search: the best position in each of the cheapest squares.
    square_costs = costs.reshape(len(homes), -1, 4)
    best_in_square = square_costs.argmin(axis=2) + 4 * np.arange(square_costs.shape[1])
    cheapest_squares = square_costs.min(axis=2).argsort(axis=1)[:, :_COARSE_CANDIDATES]
    shortlist = np.take_along_axis(best_in_square, cheapest_squares, axis=1)
    own_costs = costs[rows, shortlist]
    pair_costs = _compute_marker_pair_costs(candidates[rows, shortlist], homes, extents)
    results = [
        _improve_layout_by_pair_moves(own_costs, pair_costs, start)
        for start in _place_markers_greedily(own_costs, pair_costs)
    ]
    _, choices = min(results, key=lambda result: result[0])
    coarse_positions = candidates[markers, shortlist[markers, choices]]

    # Fine search: the positions closest to the coarse one, which is itself first in the shortlist.
    shortlist = np.abs(candidates - coarse_positions[:, None]).max(axis=2).argsort(axis=1)[:, :_FINE_CANDIDATES]
    pair_costs = _compute_marker_pair_costs(candidates[rows, shortlist], homes, extents)
    _, choices = _improve_layout_by_pair_moves(costs[rows, shortlist], pair_costs, np.zeros_like(markers))
    positions: FloatArray = candidates[markers, shortlist[markers, choices]]
    return positions


def _compute_marker_pair_costs(candidates: FloatArray, homes: FloatArray, extents: FloatArray) -> FloatArray:
    """Return the cost of every two markers at every two positions, shape (markers, markers, candidates, candidates)."""
    marker_count, candidate_count, _ = candidates.shape
    pair_costs = np.zeros((marker_count, marker_count, candidate_count, candidate_count), np.float32)
    # From here on, the first axis of a vector is x and y.
    points = candidates.transpose(2, 0, 1).copy()
    home_points = homes.T.copy()[..., None]
    lines = home_points - points

    for marker in range(marker_count - 1):
        this = slice(marker, marker + 1)
        others = slice(marker + 1, None)
        offset = points[:, others, None] - points[:, this, :, None]
        dx, dy = offset

        # Overlap of the bounding boxes, and of the clusters themselves.
        half_width, above, below = extents[marker]
        other_half_widths, other_aboves, other_belows = extents[others].T[..., None, None]
        vertical_overlap = np.minimum(below + other_aboves - dy, above + other_belows + dy)
        box_overlap = np.minimum(half_width + other_half_widths - np.abs(dx), vertical_overlap).clip(0)
        cluster_overlap = (2 * _CLUSTER_RADIUS - np.sqrt(dx**2 + dy**2)).clip(0)

        # Two leader lines cross if the ends of each lie on different sides of the other.
        line = lines[:, this, :, None]
        other_lines = lines[:, others, None]
        side = _cross_product(line, offset)
        other_side = _cross_product(other_lines, offset)
        to_other_homes = (home_points[:, others] - points[:, this])[..., None]
        from_home = (points[:, others] - home_points[:, this])[:, :, None]
        crossing = (side > 0) != (_cross_product(line, to_other_homes) > 0)
        crossing &= (other_side > 0) != (_cross_product(other_lines, from_home) > 0)

        line_hidden = _leader_line_crosses_cluster(line, side, (line * offset).sum(axis=0))
        other_line_hidden = _leader_line_crosses_cluster(other_lines, other_side, -(other_lines * offset).sum(axis=0))

        cost = _COST_OVERLAP * ((box_overlap > 0) + (box_overlap + 4 * cluster_overlap) / _CLUSTER_RADIUS)
        hidden_lines = line_hidden + other_line_hidden
        cost += _COST_LINES_CROSS * crossing.astype(np.float32) + _COST_LINE_UNDER_CLUSTER * hidden_lines
        pair_costs[marker, others] = cost
        pair_costs[others, marker] = cost.swapaxes(1, 2)
    return pair_costs


def _cross_product(first: FloatArray, second: FloatArray) -> FloatArray:
    """Return the cross product of plane vectors, whose first axis is x and y."""
    product: FloatArray = first[0] * second[1] - first[1] * second[0]
    return product


def _leader_line_crosses_cluster(line: FloatArray, cross: FloatArray, dot: FloatArray) -> FloatArray:
    """Return 1 where a leader line passes under a cluster, and else 0.

    Args:
        line: Vector from a marker to its home.
        cross: Cross product of `line` with the vector from the marker to the cluster.
        dot: Dot product of the same two vectors.
    """
    squared_length = (line**2).sum(axis=0)
    is_close = cross**2 < _CLUSTER_RADIUS**2 * squared_length
    passes: FloatArray = (is_close & (dot > 0) & (dot < squared_length)).astype(np.float32)
    return passes


def _place_markers_greedily(own_costs: FloatArray, pair_costs: FloatArray) -> IntArray:
    """Let the markers take their cheapest candidate in turn, in many random orders.

    Returns:
        The candidates chosen in the best distinct results, shape (results, markers).
    """
    markers = np.arange(len(own_costs))
    attempts = np.arange(_GREEDY_ORDERS)
    orders = np.random.default_rng(0).permuted(np.tile(markers, (_GREEDY_ORDERS, 1)), axis=1)
    costs = np.tile(own_costs, (_GREEDY_ORDERS, 1, 1))
    choices = np.zeros_like(orders)
    for placed in orders.T:
        cheapest = costs[attempts, placed].argmin(axis=1)
        choices[attempts, placed] = cheapest
        costs += pair_costs[placed, :, cheapest]

    # Each pair is counted twice, so the own costs are too.
    totals = (costs + own_costs)[attempts[:, None], markers, choices].sum(axis=1)
    _, distinct = np.unique(totals.round(1), return_index=True)
    best: IntArray = choices[distinct[:_GREEDY_RESULTS_KEPT]]
    return best


def _improve_layout_by_pair_moves(
    own_costs: FloatArray, pair_costs: FloatArray, start: IntArray
) -> tuple[float, IntArray]:
    """Move two markers at a time until no such move lowers the cost, and return the total cost and the choices."""
    markers = np.arange(len(own_costs))
    choices = start.copy()
    while True:
        # Axis 0 is a marker at its current position; axes 1 and 2 are the candidates of all markers.
        imposed_costs = pair_costs[markers, :, choices]
        costs = own_costs + imposed_costs.sum(axis=0)
        costs_without = costs - imposed_costs

        current = costs[markers, choices]
        shared = imposed_costs[markers[:, None], markers, choices]
        thresholds = (current[:, None] + current - shared) * (1 - _MIN_IMPROVEMENT)

        # Try first the pairs that would gain most if they were not in each other's way.
        lowest = costs_without.min(axis=2)
        max_gains = np.triu(thresholds - lowest - lowest.T, 1)
        for first, second in sorted(np.argwhere(max_gains > 0).tolist(), key=lambda pair: -max_gains[*pair]):
            joint = costs_without[second, first][:, None] + costs_without[first, second] + pair_costs[first, second]
            if joint.min() < thresholds[first, second]:
                choices[first], choices[second] = np.unravel_index(joint.argmin(), joint.shape)
                break
        else:
            return float((current + own_costs[markers, choices]).sum() / 2), choices
