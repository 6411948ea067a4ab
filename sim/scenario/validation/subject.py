"""Check the outcome that a scenario names as its `subject`."""

from __future__ import annotations

from dataclasses import replace

from sim.common.parsing.yaml_tree import YamlNode
from sim.common.schema.outcomes.catalogue import build_outcome_catalogue
from sim.common.schema.outcomes.label_reader import OutcomeLabelReader
from sim.common.schema.outcomes.resolver import OutcomeResolver
from sim.errors import InputError
from sim.scenario.models import Scenario
from sim.scenario.names.country_resolvers import build_evidence_resolver, build_scenario_resolver
from sim.scenario.names.power_metadata import build_great_power_metadata


def check_subject(scenario: Scenario, tree: YamlNode) -> list[str]:
    """Return a warning if the subject's country or year is not simulated, as after `--set drop` or `--until`.

    Raises:
        InputError: If the subject is no outcome.
    """
    entry = tree.child("subject")
    if entry is None or scenario.subject is None:
        return []
    evidence = scenario.evidence
    catalogue = build_outcome_catalogue(evidence.postures)
    countries = build_evidence_resolver(evidence)
    flashpoints = {key: flashpoint.name for key, flashpoint in evidence.flashpoints.items()}
    labels = OutcomeLabelReader(catalogue, build_great_power_metadata(evidence), countries, None)
    known = OutcomeResolver(catalogue, countries, flashpoints, labels)
    try:
        known.resolve(scenario.subject, entry.value_location)
    except InputError as error:
        raise InputError(replace(problem, path="subject") for problem in error.problems) from None

    simulated = replace(known, countries=build_scenario_resolver(scenario), years=(scenario.start, scenario.end))
    try:
        simulated.resolve(scenario.subject, entry.value_location)
    except InputError as error:
        return [f"the subject {scenario.subject} is ignored: {error.problems[0].sentence}"]
    return []
