"""Say that a treaty or a partnership is mostly refused, so that its small effect is not read as its worth."""

from __future__ import annotations

from sim.common.schema.outcomes.builtin import MINILATERALS
from sim.common.schema.stored_policies import Settings, is_conditional, list_builtin_policies
from sim.common.schema.tables import CONQUERED
from sim.common.utils.formatting import format_percent
from sim.common.utils.messages import Message, join_list, translatable
from sim.output.compare.answer.standings import count_allies_and_members, may_end_treaty, read_final_posture_shares
from sim.output.shared.phrases import format_country_name
from sim.studies.analysis.results import StudyResults

_REFUSALS = translatable(
    {
        "treaty_offer": "The treaty for {countries} is mostly refused: it exists in {share} of runs in {year}.",
        "minilateral": "The partnership for {countries} is mostly refused: it exists in {share} of runs in {year}.",
    }
)


def list_new_offers(results: StudyResults, scenario: str) -> list[tuple[Settings, list[str]]]:
    """List the offers of a treaty or a partnership that the baseline lacks, each with those who can accept it."""
    countries = results.manifest.facts.countries
    without_treaty = [code for code in results.countries if countries[code].treaty != "in_force"]
    old = _list_policies(results, results.scenarios[0], *_REFUSALS)
    offers = []
    for policy in _list_policies(results, scenario, *_REFUSALS):
        if policy not in old and not policy.get("ended") and policy.get("depth", 1) > 0:
            invited = policy.get("members") or policy["countries"]
            eligible = without_treaty if policy["type"] == "treaty_offer" else results.countries
            offers.append((policy, [code for code in eligible if code in invited]))
    return offers


def describe_refusal(results: StudyResults, scenario: str) -> str:
    """Describe the first offer that half of its invitees or more refuse in most runs. Empty if there is none."""
    for policy, invited in list_new_offers(results, scenario):
        if is_conditional(policy) or policy.get("duty"):  # it may never be made, or it is summarised as a pact
            continue
        measure = _measure_treaty if policy["type"] == "treaty_offer" else _measure_partnership
        postures = read_final_posture_shares(results, scenario)
        refused = {}
        for code in invited:
            share = measure(results, scenario, code)
            if share is not None and share + postures[code][CONQUERED] < 0.5:
                refused[code] = share
        if refused and len(refused) >= len(invited) / 2:
            text = format_percent(max(refused.values()))
            is_sum = measure is _measure_partnership and any(
                len(_list_ties(results, scenario, code)) > 1 for code in refused
            )
            if is_sum or text != format_percent(min(refused.values())):
                text = Message("at most {share}", share=text)
            countries = join_list([format_country_name(results, code) for code in refused])
            return Message(_REFUSALS[policy["type"]], countries=countries, share=text, year=results.last_year)
    return ""


def _measure_treaty(results: StudyResults, scenario: str, code: str) -> float | None:
    """Return the share of runs in which a country ends as an ally. None if a policy may have ended its treaty."""
    if may_end_treaty(results, scenario, code):
        return None
    return count_allies_and_members(read_final_posture_shares(results, scenario)[code])


def _measure_partnership(results: StudyResults, scenario: str, code: str) -> float | None:
    """Return the share of runs in which a country accepts in the last year, summed over its offers.

    It is None if its memberships cannot tell.
    """
    row = results.effect_rows(MINILATERALS.name, scenario, "country").get(code)
    if row is None or _list_ties(results, results.scenarios[0], code):
        return None
    for policy in _list_ties(results, scenario, code):
        if policy["type"] == "institution" or policy["depth"] <= 0 or policy.get("end") or is_conditional(policy):
            return None
    return max(0.0, float(row["difference"]))


def _list_ties(results: StudyResults, scenario: str, code: str) -> list[Settings]:
    policies = _list_policies(results, scenario, "minilateral", "institution")
    return [policy for policy in policies if policy["type"] == "institution" or code in policy["members"]]


def _list_policies(results: StudyResults, scenario: str, *types: str) -> list[Settings]:
    return list_builtin_policies(results.manifest.scenarios[scenario], *types)
