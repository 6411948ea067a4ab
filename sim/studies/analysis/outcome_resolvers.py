"""Build the resolver of outcome names for scenarios or for a stored study."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from sim.common.schema.manifest import Manifest, find_common_year_range
from sim.common.schema.outcomes.catalogue import build_outcome_catalogue
from sim.common.schema.outcomes.label_reader import OutcomeLabelReader
from sim.common.schema.outcomes.resolver import OutcomeResolver
from sim.scenario.names.country_resolvers import build_scenario_resolver, build_study_resolver
from sim.studies.simulation.provenance import extract_evidence_for_analysis

if TYPE_CHECKING:
    from sim.scenario.models import Scenario


def build_scenario_outcome_resolver(*scenarios: Scenario) -> OutcomeResolver:
    """Return the resolver for the outcomes that can be measured in all the scenarios."""
    first = scenarios[0]
    evidence = first.evidence.for_scenarios(*scenarios)
    years = (max(scenario.start for scenario in scenarios), min(scenario.end for scenario in scenarios))
    facts = extract_evidence_for_analysis(evidence, first.include)
    flashpoints = {
        key: evidence.flashpoints[key].name
        for key in sorted(evidence.flashpoints)
        if all(key in scenario.evidence.flashpoints for scenario in scenarios)
    }
    catalogue = build_outcome_catalogue(evidence.postures, facts, years)
    countries = build_scenario_resolver(*scenarios)
    labels = OutcomeLabelReader(catalogue, facts, countries, years)
    return OutcomeResolver(catalogue, countries, flashpoints, labels, years)


def build_study_outcome_resolver(manifest: Manifest) -> OutcomeResolver:
    """Return the resolver for the outcomes of a study. That of a sweep accepts only what the sweep measured."""
    facts = manifest.facts
    years = find_common_year_range(manifest)
    catalogue = build_outcome_catalogue([posture.name for posture in facts.postures], facts, years)
    flashpoints = {key: facts.flashpoints[key].name for key in sorted(facts.flashpoints)}
    countries = build_study_resolver(manifest)
    labels = OutcomeLabelReader(catalogue, facts, countries, years)
    resolver = OutcomeResolver(catalogue, countries, flashpoints, labels, years)
    if manifest.kind != "sweep":
        return resolver

    options = manifest.options
    measured = [*options["outcomes"], *options.get("scoped_outcomes", ())]
    for name in options["outcomes"]:
        if name in catalogue and catalogue[name].table == "countries":
            measured += [f"{name}.{code}" for code in options["countries"]]
    if period := options.get("years"):
        labels = replace(labels, years=(period[0], period[1]))
    elif any(path.partition(".")[0] == "horizon" for path in options["dimensions"]):
        labels = replace(labels, years=None)
    # A sweep can vary the horizon, so what it measured decides which years are valid.
    return replace(resolver, labels=labels, years=None, measured=measured)
