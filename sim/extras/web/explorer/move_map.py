"""Lay out the page's map of changes in alignment, as the figure `overview` does its own."""

from __future__ import annotations

from typing import Any

import numpy as np

from sim.common.schema.metadata import MapLocation
from sim.extras.web.first_screen import MAP_COLOURS
from sim.output.plotting.basemap import build_basemap
from sim.output.plotting.colours import MOVE_LIMITS
from sim.output.plotting.map_labels import crop_margins, place_labels
from sim.studies.analysis.results import StudyResults

# Sizes in pixels, on a map of `_MAP_WIDTH`. The page scales the labels with the map.
_MAP_WIDTH = 360
_LETTER_WIDTH = 5.6
_BADGE_WIDTH = 36
_LINE_HEIGHT = 12.5


def build_move_map(results: StudyResults) -> dict[str, Any]:
    """Return the visible area, the places of the labels and the colours; see `MoveMap` in `types.d.ts`."""
    facts = results.manifest.facts
    basemap = build_basemap(facts)
    left, top = crop_margins(basemap)
    unit = (basemap.width - 2 * left) / _MAP_WIDTH

    codes = [code for code in results.countries if code in facts.countries]
    places: dict[str, MapLocation] = {code: facts.countries[code] for code in codes}
    sizes = {}
    for code in codes:
        width = max(_BADGE_WIDTH, _LETTER_WIDTH * len(results.manifest.country(code)))
        sizes[code] = (unit * width, unit * 2 * _LINE_HEIGHT)
    if facts.challenger:
        places[facts.challenger.code] = facts.challenger
        sizes[facts.challenger.code] = (unit * 1.5 * _LETTER_WIDTH * len(facts.challenger.name), unit * _LINE_HEIGHT)

    labels = {}
    for code, label in place_labels(basemap, places, sizes, codes).items():
        labels[code] = {"centre": np.round(label.centre).tolist(), "line": np.round(label.line or []).tolist()}
    return {
        "box": [left, top, basemap.width - 2 * left, basemap.height - 2 * top],
        "unit": unit,
        "labels": labels,
        "challenger": facts.challenger and {"code": facts.challenger.code, "name": facts.challenger.name},
        "colours": MAP_COLOURS,
        "limits": MOVE_LIMITS,
    }
