"""Project coastlines onto a map that fits the countries of a study.

Geographic points are (longitude, latitude) in degrees. Map points are (x, y) in map units, with y pointing down.
"""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cache, lru_cache
from importlib.resources import files
from itertools import pairwise
from math import atan2, cos, degrees, hypot, radians, sin

import numpy as np
from numpy.typing import NDArray

from sim.common.schema.metadata import MapLocation, StudyReferenceData

Point = tuple[float, float]
Ring = Sequence[Point]
"""The vertices of a closed polygon."""
Array = NDArray[np.float64]

MAP_WIDTH = 2000
MAP_HEIGHT = 1720

BORDERS_NOTE = "Borders (Natural Earth) take no position on any claim."
"""Stands under every map, because several borders are disputed."""

_MARGIN = 0.07
"""Fraction of the map left free on each side for markers and labels."""
_MIN_EXTENT = 0.35
"""Smallest extent of a map in radians, about 2,200 km."""
_HORIZON = -0.2
"""Land is omitted if the cosine of its angle from the centre is below this, because it would be badly distorted."""
_BLEED = 30
"""Map units by which land extends beyond the map, so that clipped edges are not visible."""


@dataclass(frozen=True)
class Basemap:
    """A map of a region in the Lambert azimuthal equal-area projection.

    Attributes:
        centre: Longitude and latitude of the projection's centre.
        scale: Map units per radian.
        offset: Position of the centre on the map.
        outlines: The polygons of each country, by country code.
        shapes: The same polygons as SVG path data.
        width: Width in map units.
        height: Height in map units.
    """

    centre: Point
    scale: float
    offset: Point
    outlines: Mapping[str, Sequence[Ring]]
    shapes: Mapping[str, str]
    width: int = MAP_WIDTH
    height: int = MAP_HEIGHT

    def project(self, latitude: float, longitude: float) -> Point:
        """Convert a geographic position to map coordinates."""
        x, y, _ = _project_equal_area(self.centre, np.array([(longitude, latitude)]))
        return self.offset[0] + self.scale * float(x[0]), self.offset[1] - self.scale * float(y[0])

    def locate_country(self, code: str, capital: MapLocation) -> Point:
        """Return a point inside a country's largest polygon, or the position of its capital if it has no outline."""
        rings = self.outlines.get(code)
        if not rings:
            return self.project(capital.latitude, capital.longitude)
        return _find_interior_point(_find_largest_polygon(rings))


def build_basemap(metadata: StudyReferenceData) -> Basemap:
    """Build a map that shows all countries of a study and the challenger's capital."""
    countries = tuple((code, place.longitude, place.latitude) for code, place in sorted(metadata.countries.items()))
    challenger = metadata.challenger
    extra_points = () if challenger is None else ((challenger.longitude, challenger.latitude),)
    return _fit_basemap_to_countries(countries, extra_points)


@lru_cache(maxsize=8)
def _fit_basemap_to_countries(
    countries: tuple[tuple[str, float, float], ...], extra_points: tuple[Point, ...]
) -> Basemap:
    """Build the smallest map that contains each country's capital and mainland, and some extra points.

    Args:
        countries: The code, longitude and latitude of each country.
        extra_points: Further geographic points to include.
    """
    capitals = [(longitude, latitude) for _, longitude, latitude in countries] + list(extra_points)
    if not capitals:
        capitals = [(0.0, 0.0)]
    mainlands = []
    for code, _, _ in countries:
        if rings := _load_coastlines().get(code):
            mainlands.append(_find_largest_polygon([ring.tolist() for ring in rings]))

    centre = _spherical_mean(capitals)
    x, y, _ = _project_equal_area(centre, np.concatenate([capitals, *mainlands]))
    usable = 1 - 2 * _MARGIN
    x_scale = usable * MAP_WIDTH / max(np.ptp(x), _MIN_EXTENT)
    y_scale = usable * MAP_HEIGHT / max(np.ptp(y), _MIN_EXTENT)
    scale = min(x_scale, y_scale)
    offset = (MAP_WIDTH / 2 - scale * (x.min() + x.max()) / 2, MAP_HEIGHT / 2 + scale * (y.min() + y.max()) / 2)

    outlines: dict[str, list[Ring]] = {}
    for code, ring in _iter_visible_map_polygons(centre, scale, offset):
        rounded = _round_polygon_vertices(ring)
        if len(rounded) > 2:
            outlines.setdefault(code, []).append(rounded)
    shapes = {code: "".join(map(_format_svg_path, polygons)) for code, polygons in outlines.items()}
    return Basemap(centre, scale, offset, outlines, shapes)


def _iter_visible_map_polygons(centre: Point, scale: float, offset: Point) -> Iterator[tuple[str, Ring]]:
    """Yield the country code and the projected, clipped vertices of every polygon that overlaps the map."""
    codes = []
    rings: list[Array] = []
    for code, country_rings in _load_coastlines().items():
        codes += [code] * len(country_rings)
        rings += country_rings

    # Project all vertices at once, then compute each ring's bounding box.
    stops = np.cumsum([len(ring) for ring in rings])
    starts = np.concatenate([[0], stops[:-1]])
    x, y, cos_angle = _project_equal_area(centre, np.concatenate(rings))
    vertices = np.column_stack([offset[0] + scale * x, offset[1] - scale * y])
    ring_min = np.minimum.reduceat(vertices, starts)
    ring_max = np.maximum.reduceat(vertices, starts)

    map_min = np.array([-_BLEED, -_BLEED])
    map_max = np.array([MAP_WIDTH + _BLEED, MAP_HEIGHT + _BLEED])
    overlaps = np.all((ring_max >= map_min) & (ring_min <= map_max), axis=1)
    contained = np.all((ring_min >= map_min) & (ring_max <= map_max), axis=1)
    above_horizon = np.minimum.reduceat(cos_angle, starts) > _HORIZON
    for index in np.flatnonzero(overlaps & above_horizon):
        ring = [(east, south) for east, south in vertices[starts[index] : stops[index]].tolist()]
        yield codes[index], ring if contained[index] else _clip_polygon_to_map(ring)


@cache
def _load_coastlines() -> Mapping[str, Sequence[Array]]:
    """Load the polygons of all countries by code, each of shape (vertices, 2) in degrees."""
    stored = json.loads(files("sim.output.plotting").joinpath("data", "coast.json").read_text("utf-8"))
    coastlines = {}
    for code, path in stored["shapes"].items():
        # Each ring is stored like an SVG path: a start point and relative steps in integer units, closed by "z".
        numbers = path.replace("M", "").replace("l", " ").replace("-", " -")
        steps_by_ring = [np.fromstring(ring, int, sep=" ").reshape(-1, 2) for ring in numbers.split("z")[:-1]]
        coastlines[code] = [stored["unit"] * steps.cumsum(axis=0) for steps in steps_by_ring]
    return coastlines


# --- Geometry ---


def _spherical_mean(points: Sequence[Point]) -> Point:
    """Return the mean of geographic points on the sphere, which is also correct across the date line."""
    x = sum(cos(radians(latitude)) * cos(radians(longitude)) for longitude, latitude in points)
    y = sum(cos(radians(latitude)) * sin(radians(longitude)) for longitude, latitude in points)
    z = sum(sin(radians(latitude)) for _, latitude in points)
    return degrees(atan2(y, x)), degrees(atan2(z, hypot(x, y)))


def _project_equal_area(centre: Point, points: Array) -> tuple[Array, Array, Array]:
    """Apply the Lambert azimuthal equal-area projection on the unit sphere.

    Returns:
        Each point's distance east and north of the centre, and the cosine of its angle from the centre.
    """
    longitude = np.radians(points[:, 0] - centre[0])
    latitude = np.radians(points[:, 1])
    centre_latitude = radians(centre[1])
    sin_centre = sin(centre_latitude)
    cos_centre = cos(centre_latitude)

    cos_angle = sin_centre * np.sin(latitude) + cos_centre * np.cos(latitude) * np.cos(longitude)
    stretch = np.sqrt(2 / np.maximum(1 + cos_angle, 1e-3))
    x = np.cos(latitude) * np.sin(longitude)
    y = cos_centre * np.sin(latitude) - sin_centre * np.cos(latitude) * np.cos(longitude)
    return stretch * x, stretch * y, cos_angle


def _clip_polygon_to_map(ring: Ring) -> Ring:
    """Clip a polygon to the map with the Sutherland-Hodgman algorithm."""
    # Each boundary is an axis, a position on it, and the direction in which the map lies.
    boundaries = ((0, -_BLEED, 1), (0, MAP_WIDTH + _BLEED, -1), (1, -_BLEED, 1), (1, MAP_HEIGHT + _BLEED, -1))
    for axis, limit, inward in boundaries:
        clipped: list[Point] = []
        for index, end in enumerate(ring):
            start = ring[index - 1]
            start_depth = inward * (start[axis] - limit)
            end_depth = inward * (end[axis] - limit)
            if start_depth * end_depth < 0:
                fraction = start_depth / (start_depth - end_depth)
                clipped.append((start[0] + fraction * (end[0] - start[0]), start[1] + fraction * (end[1] - start[1])))
            if end_depth >= 0:
                clipped.append(end)
        ring = clipped
    return ring


def _round_polygon_vertices(ring: Ring) -> Ring:
    """Round vertices to whole units and drop repeats. Neighbouring countries keep a common border."""
    points = [(round(x), round(y)) for x, y in ring]
    return [point for index, point in enumerate(points) if point != points[index - 1]]


def _format_svg_path(ring: Ring) -> str:
    """Format a polygon as compact SVG path data with relative steps."""
    steps = " ".join(f"{end[0] - start[0]} {end[1] - start[1]}" for start, end in pairwise(ring))
    return f"M{ring[0][0]} {ring[0][1]}l{steps.replace(' -', '-')}z"


def _iter_polygon_edges(ring: Ring) -> Iterator[tuple[Point, Point]]:
    """Iterate over the edges of a polygon, including the one that closes it."""
    return pairwise([*ring, ring[0]])


def _area_and_centroid(ring: Ring) -> tuple[float, Point]:
    """Compute a polygon's area and centroid with the shoelace formula."""
    area = x_moment = y_moment = 0.0
    for (x1, y1), (x2, y2) in _iter_polygon_edges(ring):
        cross = x1 * y2 - x2 * y1
        area += cross / 2
        x_moment += cross * (x1 + x2) / 6
        y_moment += cross * (y1 + y2) / 6
    if area == 0:
        return 0.0, ring[0]
    return abs(area), (x_moment / area, y_moment / area)


def _find_largest_polygon(rings: Sequence[Ring]) -> Ring:
    """Return the polygon with the largest area."""
    return max(rings, key=lambda ring: _area_and_centroid(ring)[0])


def _find_interior_point(ring: Ring) -> Point:
    """Return the middle of a polygon's widest part at the height of its centroid, which may itself lie outside."""
    _, (_, y) = _area_and_centroid(ring)
    crossings = sorted(
        x1 + (y - y1) / (y2 - y1) * (x2 - x1)
        for (x1, y1), (x2, y2) in _iter_polygon_edges(ring)
        if (y1 > y) != (y2 > y)
    )
    inside_spans = zip(crossings[::2], crossings[1::2], strict=True)
    left, right = max(inside_spans, key=lambda span: span[1] - span[0])
    return (left + right) / 2, y
