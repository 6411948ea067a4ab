"""All inputs of the model by full name, such as `law.heed`, `countries.JPN.hub_trust` or `dyads.tie.AUS-JPN`."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass

from sim.evidence.loader import Evidence
from sim.evidence.records import SourcedParameter

_SHARED_PREFIXES = (
    "law.adjustment",
    "law.inauguration_",
    "postures.",
    "institutions.",
    "dyads.",
    "countries.all.",
)


def can_vary_by_world(name: str) -> bool:
    """Return whether a parameter may have different values in the worlds of one batch."""
    return not name.startswith(_SHARED_PREFIXES)


def iter_named_parameters(evidence: Evidence) -> Iterator[tuple[str, SourcedParameter]]:
    """Yield every parameter and coefficient of the evidence with its full name."""
    for name, coefficient in evidence.law.items():
        yield f"law.{name}", coefficient
    for posture in evidence.postures.values():
        for name, parameter in posture.attributes.items():
            yield f"postures.{posture.name}.{name}", parameter
    for section, actors in (("countries", evidence.countries), ("powers", evidence.powers)):
        for code, actor in actors.items():
            for name, parameter in actor.parameters.items():
                yield f"{section}.{code}.{name}", parameter
    for key, flashpoint in evidence.flashpoints.items():
        for name, parameter in flashpoint.parameters.items():
            yield f"flashpoints.{key}.{name}", parameter
        for relation in ("claims", "exposure"):
            for code, parameter in getattr(flashpoint, relation).items():
                yield f"flashpoints.{key}.{relation}.{code}", parameter
    for name, institution in evidence.bodies.items():
        if institution.depth:
            yield f"institutions.{name}.depth", institution.depth
    for relation in ("distance_km", "mistrust", "tie"):
        for (first, second), parameter in getattr(evidence.dyads, relation).items():
            yield f"dyads.{relation}.{first}-{second}", parameter


def list_sampled_by_name(evidence: Evidence, *sections: str) -> dict[str, SourcedParameter]:
    """Return the sampled parameters of some sections, such as `powers`, by full name."""
    named = iter_named_parameters(evidence)
    return {name: parameter for name, parameter in named if parameter.is_sampled and name.split(".")[0] in sections}


@dataclass(frozen=True)
class ParameterCatalog:
    """The value and range of every parameter and coefficient, by full name."""

    parameters: Mapping[str, SourcedParameter]

    @classmethod
    def from_evidence(cls, evidence: Evidence) -> ParameterCatalog:
        """Collect all parameters of the evidence."""
        return cls(dict(iter_named_parameters(evidence)))
