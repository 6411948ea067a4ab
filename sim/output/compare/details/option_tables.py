"""Find the table of options of a country or the hub. Every view of `--country` starts here.

The page imports this module, so the tables need no pandas, and read runs in memory as well as stored ones.
"""

from __future__ import annotations

from sim.common.schema.outcomes.builtin import ALIGNMENT
from sim.output.compare.answer.focus import find_advised_actor, is_hub
from sim.output.compare.details.hub_options import HubOptions
from sim.output.compare.details.options import CountryOptions
from sim.studies.analysis.results import StudyResults


def build_options(results: StudyResults, code: str) -> CountryOptions:
    """Return the options of a country or the hub, with the rows that the study can give."""
    return HubOptions(results, code) if is_hub(results, code) else CountryOptions(results, code)


def find_options(results: StudyResults, code: str) -> CountryOptions | None:
    """Return the options of a country or the hub, if a study compares its yearly results in more than one run."""
    has_years = "postures" in results.tables or results.source is not None
    if not results.is_comparison or not has_years or results.run is not None:
        return None
    is_measured = is_hub(results, code) or code in results.level_rows(results.scenarios[0], ALIGNMENT.name, "country")
    return build_options(results, code) if is_measured else None


def find_selected_options(results: StudyResults) -> CountryOptions | None:
    """Return the options of the country or the hub that the study's command asked about, if there is one."""
    code = find_advised_actor(results.manifest)
    return find_options(results, code) if code else None
