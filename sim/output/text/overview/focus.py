"""Choose the country whose choice a reader of the overview will most likely want explained."""

from __future__ import annotations

from sim.output.text.country_tables import read_final_posture_shares
from sim.output.text.overview.countries import find_most_common_posture, list_moving_countries
from sim.output.text.overview.heading import list_changed_countries
from sim.output.text.overview.pact import find_year_of_offer, list_pact_votes
from sim.output.text.targets import list_targeted_countries
from sim.studies.analysis.results import StudyResults


def choose_country_to_explain(results: StudyResults) -> tuple[str, int | None]:
    """Return a country's code for the last scenario and, if it is invited to a pact, the year of the offer."""
    scenario = results.scenarios[-1]
    invited = [vote["country"] for vote in list_pact_votes(results, scenario)]
    attacked = [row["attacked"] for row in results.scenario_rows("wars", scenario)]
    changed = list_changed_countries(results)
    moving = list_moving_countries(results) if results.is_comparison else list_targeted_countries(results, scenario)
    shares = read_final_posture_shares(results, scenario)
    least_certain = min(shares, key=lambda code: shares[code][find_most_common_posture(results, shares[code])])
    candidates = [*changed, *invited, *attacked, *moving, least_certain]
    code = candidates[0]
    return code, find_year_of_offer(results, scenario) if code in invited else None
