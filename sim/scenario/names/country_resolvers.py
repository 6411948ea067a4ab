"""Build the resolver of country names for some evidence, for scenarios or for a stored study."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, Any

from sim.common.parsing.country_groups import INSTITUTION_GROUPS
from sim.common.parsing.country_resolver import CountryResolver
from sim.evidence.custom_actors import resolve_country_overrides
from sim.evidence.loader import Evidence
from sim.evidence.records import ALL_COUNTRIES, ALLIES
from sim.scenario.effective import select_allies

if TYPE_CHECKING:
    from sim.common.schema.manifest import Manifest
    from sim.common.schema.metadata import StudyReferenceData
    from sim.scenario.models import Scenario


def select_groups(
    codes: Collection[str], entries: Mapping[str, Mapping[str, Any]], evidence: Evidence
) -> dict[str, list[str]]:
    """Return the members of each group among some countries, given what a scenario sets for them."""
    institutions = select_institution_groups(codes, evidence, evidence.year)
    return {ALL_COUNTRIES: list(codes), **institutions, ALLIES: select_allies(codes, entries, evidence)}


def select_institution_groups(codes: Collection[str], evidence: Evidence, year: int | None) -> dict[str, list[str]]:
    """Return the members of each group that is an institution among some countries, in a past year or today."""
    groups = {}
    for key in INSTITUTION_GROUPS:
        members = evidence.institutions[key].list_members(year) if key in evidence.institutions else []
        groups[key] = [code for code in codes if code in members]
    return groups


def build_evidence_resolver(evidence: Evidence, groups: Mapping[str, Sequence[str]] | None = None) -> CountryResolver:
    """Return the resolver for all countries of the evidence. Unless `groups` is given, the groups span them all."""
    if groups is None:
        groups = select_groups(evidence.countries, {}, evidence)
    absent = evidence.edition.absent if evidence.edition else {}
    return CountryResolver(
        countries={code: country.name for code, country in evidence.countries.items()},
        groups=groups,
        powers={code: power.name for code, power in evidence.powers.items()},
        roles={power.role: code for code, power in evidence.powers.items() if power.role != "other"},
        excluded={code: code for code in absent if code not in evidence.countries},
        reasons={code: f"{code} is not in the edition of {evidence.year}: {reason}" for code, reason in absent.items()},
    )


def build_scenario_resolver(*scenarios: Scenario) -> CountryResolver:
    """Return the resolver for the countries that all the scenarios simulate. The allies are those of the first."""
    known = build_evidence_resolver(scenarios[0].evidence.for_scenarios(*scenarios))
    countries, excluded, reasons = {}, dict(known.excluded), dict(known.reasons)
    for code, name in known.countries.items():
        if missing_from := [scenario.name for scenario in scenarios if code not in scenario.include]:
            excluded[code] = name
            reasons[code] = f"{code} is not included in {', '.join(missing_from)}; add it with --set add+={code}"
        else:
            countries[code] = name
    groups = select_groups(countries, scenarios[0].by_country, scenarios[0].evidence)
    return replace(known, countries=countries, groups=groups, excluded=excluded, reasons=reasons)


def build_study_resolver(manifest: Manifest) -> CountryResolver:
    """Return the resolver for the countries of a study. The allies are those of its first scenario."""
    facts = manifest.facts
    powers = {role: power for role, power in (("hub", facts.hub), ("challenger", facts.challenger)) if power}
    return CountryResolver(
        countries={code: country.name for code, country in facts.countries.items()},
        groups={
            ALL_COUNTRIES: list(facts.countries),
            **manifest.facts.groups,
            ALLIES: list_stored_allies(facts, next(iter(manifest.scenarios.values()), {})),
        },
        powers={power.code: power.name for power in powers.values()},
        roles={role: power.code for role, power in powers.items()},
        unknown="the study has no country",
    )


def list_stored_allies(facts: StudyReferenceData, scenario: Mapping[str, Any]) -> list[str]:
    """Return what `select_allies` would for a stored scenario, without the evidence, which may have changed."""
    entries = resolve_country_overrides(scenario.get("countries", {}), list(facts.countries))
    allied_postures = [posture.name for posture in facts.postures if posture.treaty]
    allies = []
    for code, country in facts.countries.items():
        entry = entries.get(code, {})
        posture = entry.get("posture", country.posture)
        has_treaty = posture == "pact" or entry.get("treaty", "in_force") == "in_force"
        if posture in allied_postures and has_treaty:
            allies.append(code)
    return allies
