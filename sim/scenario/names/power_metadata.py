"""The metadata from which labels take the names of the two great powers."""

from __future__ import annotations

from sim.common.schema.metadata import GreatPowerMetadata, StudyReferenceData
from sim.evidence.loader import Evidence


def build_great_power_metadata(evidence: Evidence) -> StudyReferenceData:
    """Build metadata that holds only the hub and the challenger, for texts that name them."""
    hub, challenger = (
        GreatPowerMetadata(
            code=power.iso3, name=power.name, latitude=power.latitude.value, longitude=power.longitude.value
        )
        for power in (evidence.hub, evidence.challenger)
    )
    return StudyReferenceData(hub=hub, challenger=challenger)
