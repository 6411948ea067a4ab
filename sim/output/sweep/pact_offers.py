"""What the scenarios and the dimensions of a sweep mean for the chance of a pact."""

from __future__ import annotations

from collections.abc import Collection

from sim.common.schema.manifest import find_measured_years
from sim.common.schema.outcomes import FIRST_YEARS
from sim.common.schema.outcomes.builtin import PACT_AT_END, PACT_EVER, PACT_IN_TEN_YEARS
from sim.common.schema.outcomes.lists import PACT_OUTCOMES, names_of
from sim.common.schema.stored_policies import is_conditional, read_start_year
from sim.studies.analysis.results import Row, StudyResults
from sim.studies.analysis.scenario_facts import find_year_of_offer, list_pact_policies

_LATE_OFFER = "A later offer has fewer years to succeed"
_TIMING_FIELDS = ("", ".start", ".when", ".while")


def choose_pact_chance(results: StudyResults, measured: Collection[str]) -> str | None:
    """Return the outcome that counts as the pact's chance. It covers all years if an offer may come late."""
    pacts = _list_pacts(results)
    years = find_measured_years(results.manifest)
    starts = set(map(read_start_year, pacts))
    is_late = years is None or any(map(is_conditional, pacts)) or max(starts, default=0) >= years[0] + FIRST_YEARS
    is_unequal = len(starts) > 1 or bool(_list_varied_terms(results, *_TIMING_FIELDS))
    candidates = PACT_OUTCOMES[1:] if is_late or is_unequal else PACT_OUTCOMES
    return next((name for name in names_of(candidates) if name in measured), None)


def choose_first_pact_column(results: StudyResults) -> str:
    """Return the measured outcome of the pact that leads a workbook, whatever the date of the offer."""
    names = [PACT_IN_TEN_YEARS.name, PACT_AT_END.name, PACT_EVER.name]
    if any(map(is_conditional, _list_pacts(results))):
        names.reverse()
    return next(name for name in names if name in results.manifest.options["outcomes"])


def describe_late_offers(results: StudyResults) -> list[str]:
    """Return a sentence if the date of an offer is varied, unless all offers stay open for equally long."""
    numbers = _list_varied_terms(results, *_TIMING_FIELDS)
    offers = [pact for pact in _list_pacts(results) if not pact.get("in_force")]
    if not numbers or not offers:
        return []
    durations = _list_values(results, ".duration") or [offer.get("duration") or 0 for offer in offers]
    if not all(durations):
        return [f"{_LATE_OFFER}; for equal time, set pact.duration."]
    years = find_measured_years(results.manifest)
    starts = _list_values(results, ".start")
    if years and starts and max(starts) + max(durations) <= years[1] + 1:
        return []
    return [f"{_LATE_OFFER} before the runs end."]


def find_fixed_year_of_offer(results: StudyResults) -> int | None:
    """Return the year of the first offer, if it is the same at every point and in every scenario with a pact."""
    years = {find_year_of_offer(results, scenario) for scenario in list_scenarios_with_pact(results)}
    return years.pop() if len(years) == 1 and not _list_varied_terms(results, *_TIMING_FIELDS) else None


def is_pact_offered(results: StudyResults, scenarios: Collection[str] = ()) -> bool:
    """Return whether any scenario, or any given one, has a pact that the countries can refuse at some point."""
    is_varied = bool(_list_varied_terms(results, ".in_force"))
    return any(is_varied or not pact.get("in_force") for pact in _list_pacts(results, scenarios))


def is_offer_varied(results: StudyResults) -> bool:
    """Return whether the sweep varies a scenario whose pact the countries can refuse."""
    varied = list(filter(results.manifest.is_varied, results.scenarios))
    return is_pact_offered(results, varied)


def list_scenarios_with_pact(results: StudyResults) -> list[str]:
    """Return the scenarios that have a pact, which is all of them if a dimension adds one to those that lack it."""
    if any(path.startswith("policies.formal_pact.") for path in results.manifest.options["dimensions"]):
        return list(results.scenarios)
    return [name for name in results.scenarios if list_pact_policies(results, name)]


def _list_pacts(results: StudyResults, scenarios: Collection[str] = ()) -> list[Row]:
    return [pact for scenario in scenarios or results.scenarios for pact in list_pact_policies(results, scenario)]


def _list_varied_terms(results: StudyResults, *fields: str) -> list[int]:
    """Return the numbers of the dimensions that vary some fields of a pact."""
    manifest = results.manifest
    pacts = _list_pacts(results)
    names = {"formal_pact", "minilateral"}
    for scenario in manifest.scenarios.values():
        for position, policy in enumerate(scenario.get("policies", ())):
            if policy in pacts:
                names.add(policy.get("id") or str(position))
    terms = {"policies", *(f"policies.{name}{field}" for name in names for field in fields)}
    numbers = []
    for number, path in enumerate(manifest.options["dimensions"], start=1):
        paths = [path, *manifest.locate_dimension(path).values()]
        if any(text.rpartition(":")[2] in terms for text in paths):  # without a scenario's prefix
            numbers.append(number)
    return numbers


def _list_values(results: StudyResults, field: str) -> list[float]:
    """Return the highest value of each dimension that sets a field of a pact."""
    options = results.manifest.options
    values = []
    for number in _list_varied_terms(results, field):
        if options["dimensions"][number - 1] not in options.get("operators", {}):
            levels = results.frame("responses")
            values.append(float(levels.loc[levels["number"] == number, "end"].max()))
    return values
