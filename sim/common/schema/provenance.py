"""Format the line that says which program version and data made a study."""

from __future__ import annotations

from sim.common.schema.manifest import Manifest
from sim.common.schema.metadata import CURRENT_EDITION
from sim.common.utils.messages import Message, join_sentences


def get_study_data_year(manifest: Manifest) -> int | None:
    """Return the year that a study's evidence describes, or None if it used no evidence."""
    if not manifest.seeds_fingerprint or not manifest.scenarios:
        return None
    scenario = next(iter(manifest.scenarios.values()))
    definitions = scenario.get("countries", {})
    included = [definitions.get(code, {}) for code in scenario.get("include", ())]
    defines_all_countries = all("name" in country and "like" not in country for country in included)
    if included and defines_all_countries:
        return int(scenario["horizon"]["start"])
    return int(scenario.get("edition") or CURRENT_EDITION)


def format_study_provenance(manifest: Manifest) -> str:
    """Return one line with the program version, commit and input fingerprint of a study."""
    arguments = {"version": manifest.version, "inputs": manifest.inputs_fingerprint[:8]}
    if manifest.commit:
        return Message("pactsim {version}, commit {commit}, inputs {inputs}", commit=manifest.commit[:10], **arguments)
    return Message("pactsim {version}, inputs {inputs}", **arguments)


def format_data_year(manifest: Manifest) -> str:
    """Return "Data as of YEAR", or an empty string if the study used no evidence."""
    year = get_study_data_year(manifest)
    return Message("Data as of {year}", year=year) if year else ""


def format_provenance_with_data_year(manifest: Manifest) -> str:
    """Return one line with the program version, commit, input fingerprint and data year of a study."""
    provenance = format_study_provenance(manifest)
    data_year = format_data_year(manifest)
    if not data_year:
        return provenance
    return join_sentences([Message("{clause}.", clause=provenance), data_year])
