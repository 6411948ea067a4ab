"""Distances between countries, computed from the coordinates of their capitals."""

from __future__ import annotations

import math

from sim.evidence.provenance import DERIVED
from sim.evidence.records import DYAD_PARAMETERS, CountryRecord, SourcedParameter, Units

EARTH_RADIUS_KM = 6371.0


def compute_great_circle_km(first: CountryRecord, second: CountryRecord) -> float:
    """Return the great-circle distance between two capitals."""
    lat1 = math.radians(first.latitude.value)
    lat2 = math.radians(second.latitude.value)
    lon_difference = math.radians(first.longitude.value - second.longitude.value)
    cosine = math.sin(lat1) * math.sin(lat2) + math.cos(lat1) * math.cos(lat2) * math.cos(lon_difference)
    return EARTH_RADIUS_KM * math.acos(max(-1.0, min(1.0, cosine)))


def derive_distance(first: CountryRecord, second: CountryRecord, units: Units) -> SourcedParameter:
    """Return the distance of a pair in whole kilometres, citing the sources of the coordinates."""
    definition = DYAD_PARAMETERS["distance_km"]
    unit = units[definition.unit]
    km = float(round(compute_great_circle_km(first, second)))
    sources = tuple(dict.fromkeys(first.latitude.source + second.latitude.source))
    return SourcedParameter(
        name=f"{definition.name} {first.iso3}-{second.iso3}",
        value=km,
        low=km,
        high=km,
        unit=unit.name,
        minimum=unit.minimum,
        maximum=unit.maximum,
        source=sources,
        provenance=DERIVED,
        note="The great circle between the coordinates of the two countries.",
        mechanism=definition.mechanism,
        address=first.latitude.address,
    )
