"""Read the wars that a scenario starts, and published estimates to compare them with."""

from __future__ import annotations

from collections.abc import Mapping

from sim.common.schema.outcomes import ALL
from sim.common.schema.stored_policies import list_dated_wars
from sim.common.schema.tables import HUB_COMES, HUB_STAYS_OUT
from sim.common.utils.statistics import MIN_RUNS_FOR_SHARE
from sim.evidence.loader import load_evidence
from sim.evidence.records import ValidationTarget
from sim.studies.analysis.results import Row, StudyResults

MIN_ALLY_SHARE = 0.1
"""Share of runs in which a country must open its bases or fight in order to be named."""


def group_war_rows_by_year_and_target(
    results: StudyResults, scenario: str
) -> Mapping[tuple[float, str], Mapping[str, Row]]:
    """Group a scenario's rows of the `wars` table by year and attacked country, and then by the `who` column."""
    wars: dict[tuple[float, str], dict[str, Row]] = {}
    for row in results.scenario_rows("wars", scenario):
        wars.setdefault((row["year"], row["attacked"]), {})[row["who"]] = row
    return wars


def has_enough_runs(war: Mapping[str, Row], *cases: str) -> bool:
    """Return whether each of some cases of a war, such as that the hub fights, has enough runs to give a share."""
    return all(case in war and war[case]["worlds"] >= MIN_RUNS_FOR_SHARE for case in cases)


def find_scripted_response(results: StudyResults, war: Mapping[str, Row]) -> str | None:
    """Return `fights` or `stays_out` if the scenario sets the hub's response to a war, which is then no finding."""
    row = war[ALL]
    policies = list_dated_wars(results.manifest.scenarios[row["scenario"]], row["year"])
    for response, other_case in (("fights", HUB_STAYS_OUT), ("stays_out", HUB_COMES)):
        if other_case not in war and any(policy.get("us_response") == response for policy in policies):
            return response
    return None


def get_published_taiwan_war_estimates(results: StudyResults, attacked: str) -> Mapping[str, ValidationTarget]:
    """Return published estimates for a war. They exist only for a war between the US and China over Taiwan."""
    hub = results.manifest.facts.hub
    challenger = results.manifest.facts.challenger
    if hub and challenger and (attacked, hub.code, challenger.code) == ("TWN", "USA", "CHN"):
        return load_evidence().targets
    return {}
