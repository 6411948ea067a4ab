"""The sections on a pact: how often it forms, who is willing to sign it, and how often it would form on other terms."""

from __future__ import annotations

from collections.abc import Sequence

import numpy as np

from sim.common.schema.labels import replace_roles_with_power_names
from sim.common.schema.outcomes import ALL
from sim.common.schema.tables import AS_OFFERED, PACT_TERMS
from sim.common.utils.formatting import format_percent
from sim.common.utils.statistics import wilson_interval
from sim.common.utils.text_table import TextTable
from sim.output.text.changes import is_before_after
from sim.output.text.compact_layout import (
    SCREEN_WIDTH,
    format_change,
    format_compact_table,
    keep_together,
    pad_to_width,
    shorten_to_width,
    wrap_lines,
)
from sim.output.text.country_tables import (
    ALLY_OR_MEMBER,
    label_posture_column,
    list_shown_scenarios,
    read_final_posture_shares,
)
from sim.output.text.effects import get_scenario_policies_from_manifest
from sim.output.text.overview.heading import label_scenario_columns
from sim.output.text.overview.sections import OverviewSection, SectionPriority
from sim.output.text.pacts import (
    NEAR_CERTAIN,
    describe_domestic_obstacles,
    describe_hub_as_obstacle,
    get_pact_formation_outcome,
    is_voluntary_refusal,
    read_hub_share,
)
from sim.output.text.phrases import format_run_share, format_share_interval, is_significant_row
from sim.output.text.summary_tables import OutcomeDifference
from sim.studies.analysis.results import Row, StudyResults

_MAX_OBSTACLE_LENGTH = 28

_SETTING_SECTIONS = ("parameters", "countries", "powers", "postures", "flashpoints", "institutions")

_SHORT_TERMS = {
    "if two are enough": "two ratifications suffice",
    "if members do what they deem necessary, as in NATO": "discretionary aid, as in NATO",
    "if members only consult each other": "consultation only",
    "if it replaces the treaties": "it replaces the treaties",
    "if it replaces the treaties and two are enough": "two suffice, replacing treaties",
}
"""Short forms of the values in the `change` column of the `pact_changes` table."""


def find_offered_pact(results: StudyResults, scenario: str) -> Row | None:
    """Return the first policy of a scenario that offers a pact which countries may refuse."""
    policies = get_scenario_policies_from_manifest(results, scenario)
    return next((policy for policy in policies if policy["type"] == "formal_pact" and not policy.get("in_force")), None)


def offers_pact(results: StudyResults, scenario: str) -> bool:
    """Return whether a scenario offers a pact, by a built-in or a custom policy."""
    return find_offered_pact(results, scenario) is not None or bool(results.scenario_rows("pact_votes", scenario))


def is_pact_the_only_change(results: StudyResults, scenario: str) -> bool:
    """Return whether a scenario differs from the baseline only by offering a pact."""
    baseline = results.scenarios[0]
    if offers_pact(results, baseline) or not offers_pact(results, scenario):
        return False
    before, after = (results.manifest.scenarios[name] for name in (baseline, scenario))
    others = [policy for policy in after.get("policies") or () if policy["type"] != "formal_pact"]
    has_same_settings = all(before.get(section) == after.get(section) for section in _SETTING_SECTIONS)
    return has_same_settings and others == list(before.get("policies") or ())


# --- Formation ---


def describe_pact_formation(results: StudyResults, scenario: str) -> list[str]:
    """Return a paragraph on how often a pact on offer forms, or nothing if the scenario offers none."""
    outcome, deadline = get_pact_formation_outcome(results, scenario)
    levels = results.level_rows(scenario, outcome)
    if not levels or not offers_pact(results, scenario):
        return []
    share = float(levels[ALL]["mean"])
    low, high = wilson_interval(np.array(share * results.world_count), results.world_count)
    interval = keep_together(f"({format_share_interval(float(low), float(high))})")
    sentence = f"The pact forms by {deadline} in {format_run_share(share)} {interval}"
    obstacle = describe_hub_as_obstacle(results, scenario)

    has_baseline = results.is_comparison and offers_pact(results, results.scenarios[0])
    if has_baseline:
        difference = OutcomeDifference(results.outcomes[outcome], results.comparison_rows(outcome, scenario)[ALL])
        return [" ".join([f"{sentence}, {_compare_with_baseline(difference)}.", *obstacle])]
    at_end = results.level_rows(scenario, "pact_in_force.end")[ALL]["mean"]
    if deadline == str(results.last_year) and at_end == share:
        return [" ".join([f"{sentence}.", *obstacle])]
    in_force = keep_together(f"In {results.last_year} it is in force in {format_run_share(at_end)}.")
    return [" ".join([f"{sentence}.", *obstacle, in_force])]


def _compare_with_baseline(difference: OutcomeDifference) -> str:
    """Compare a share of runs with the baseline's, as in `down from 28%`, and give the paired difference."""
    row = difference.row
    baseline = format_percent(row["level_a"])
    if not row["ci_low"] < row["ci_high"]:  # the difference is the same in every run
        return f"unchanged from {baseline}" if row["difference"] == 0 else f"instead of {baseline}"
    unit = "point" if difference.difference_text[1:] == "1" else "points"
    size = keep_together(f"Paired difference: {difference.difference_text} {unit} (90% CI {difference.interval_text})")
    if not is_significant_row(row):
        return f"against {baseline}. {size}, not statistically significant"
    if baseline == format_percent(row["level_b"]):
        return f"hardly changed from {baseline}. {size}"
    return f"{'up' if row['difference'] > 0 else 'down'} from {baseline}. {size}"


def _describe_quorum(results: StudyResults, scenario: str) -> str:
    """Say how many invited countries must ratify a pact. Empty for a pact of a custom policy."""
    pact = find_offered_pact(results, scenario)
    if pact is None:
        return ""
    invited = len(set(pact["invited"]))
    quorum = pact.get("quorum") or invited
    sentence = f"All {invited} must ratify" if quorum == invited else f"{quorum} of {invited} must ratify"
    if not any(_starts_with_treaty(results, scenario, code) for code in pact["invited"]):
        return f"{sentence}, at once or in a later year."
    if pact.get("replaces"):
        return results.insert_power_names(f"{sentence}; the pact replaces their treaties with {{hub}}.")
    return f"{sentence}, at once or in a later year; existing treaties remain."


def _starts_with_treaty(results: StudyResults, scenario: str, code: str) -> bool:
    """Return whether a country has a treaty with the hub in a scenario's base year."""
    entries = results.manifest.scenarios[scenario].get("countries", {})
    observed = results.manifest.facts.countries.get(code)
    settings = {"treaty": observed and observed.treaty, **entries.get(ALL, {}), **entries.get(code, {})}
    return bool(settings["treaty"] == "in_force")


# --- Willingness to sign ---


def list_pact_votes(results: StudyResults, scenario: str) -> list[Row]:
    """Return a scenario's rows of the `pact_votes` table, starting with the least willing country."""
    return sorted(results.scenario_rows("pact_votes", scenario), key=lambda vote: (vote["signs"], vote["country"]))


def build_signing_section(results: StudyResults) -> OverviewSection:
    """Show how often each invited country is willing to sign the last scenario's pact, as a table or a sentence."""
    scenario = results.scenarios[-1]
    votes = list_pact_votes(results, scenario)
    if not votes:
        return OverviewSection([], SectionPriority.ESSENTIAL)
    shares = [
        keep_together(f"{results.manifest.country(vote['country'])} {_format_signing_share(results, vote)}")
        for vote in votes
    ]
    if (hub_consents := read_hub_share(results, scenario, "hub_consents")) < 1:
        shares.append(keep_together(f"{_name_hub(results)} {format_percent(hub_consents)}"))
    when = _describe_time_of_offer(results, scenario)
    sentence = f"Willing to sign {when}, % of runs: {', '.join(shares)}. {_describe_quorum(results, scenario)}"
    versions = [format_compact_table(_tabulate_signatures(results, scenario, votes)), wrap_lines(sentence, indent=2)]
    # A run also lists every country, which a long table of signatures would crowd out.
    return OverviewSection(versions, SectionPriority.ESSENTIAL, is_shortened_last=results.is_comparison)


def _name_hub(results: StudyResults) -> str:
    return results.insert_power_names("{hub}").removeprefix("the ")


def find_year_of_offer(results: StudyResults, scenario: str) -> int | None:
    """Return the year in which a scenario first offers its pact. None for a pact of a custom policy."""
    pact = find_offered_pact(results, scenario)
    if pact is None:
        return None
    start_year = int(str(pact["start"])[:4])  # a start is a year or an ISO date
    resolved = results.manifest.scenarios[scenario]
    first_choice = resolved["horizon"]["start"] + resolved.get("step", 1)  # countries make no choice in the first step
    return max(start_year, int(first_choice))


def _describe_time_of_offer(results: StudyResults, scenario: str) -> str:
    year = find_year_of_offer(results, scenario)
    return "at first" if year is None else f"in {year}"


def _tabulate_signatures(results: StudyResults, scenario: str, votes: Sequence[Row]) -> TextTable:
    """Tabulate how often each invitee is willing to sign, why not, and how often it ends as an ally or a member."""
    shares = [read_final_posture_shares(results, name) for name in list_shown_scenarios(results, scenario)]
    rows = []
    for vote in votes:
        code = vote["country"]
        row = [results.manifest.country(code), _format_signing_share(results, vote), _name_main_obstacle(results, vote)]
        if results.is_comparison:
            for posture in (ALLY_OR_MEMBER, "pact"):
                before, after = (format_percent(by_country[code].get(posture, 0.0)) for by_country in shares)
                is_new = posture == "pact" and not offers_pact(results, results.scenarios[0])
                row.append(after if is_new else format_change(before, after))
        rows.append(row)

    if (hub_consents := read_hub_share(results, scenario, "hub_consents")) < 1:
        hub_row = [_name_hub(results), format_percent(hub_consents), "America First"]
        rows.append(hub_row + [""] * (len(rows[0]) - len(hub_row)))

    when = _describe_time_of_offer(results, scenario)
    headers = ["% of runs", f"Willing to sign {when}", "Main obstacle"]
    if results.is_comparison:
        aligned = label_posture_column(results, ALLY_OR_MEMBER)
        member = f"{results.posture_label('pact')}\nin {results.last_year}"
        if is_before_after(results):
            aligned += f"\nin {results.last_year}"
        else:
            aligned += f", {results.last_year}\n{format_change(*label_scenario_columns(results))}"
        headers = ["% of runs", f"Willing to\nsign, {when.removeprefix('in ')}", "Main obstacle", aligned, member]
    return TextTable(headers, rows, _describe_quorum(results, scenario))


def _format_signing_share(results: StudyResults, vote: Row) -> str:
    """Format how often a country is willing at first, with its share in the baseline if that invites it too."""
    share = format_percent(vote["signs"])
    if not results.is_comparison:
        return share
    for baseline_vote in results.scenario_rows("pact_votes", results.scenarios[0]):
        before = format_percent(baseline_vote["signs"])
        if baseline_vote["country"] == vote["country"]:
            return f"{share} (was {before})" if is_before_after(results) else format_change(before, share)
    return share


def _name_main_obstacle(results: StudyResults, vote: Row) -> str:
    """Name what weighs most against signing: a utility term, or the part of domestic politics behind it."""
    if vote["signs"] >= NEAR_CERTAIN:
        return "-"
    if not is_voluntary_refusal(vote):
        return "set by the scenario"
    term = min(PACT_TERMS, key=lambda term: float(vote[term]))
    obstacle = describe_domestic_obstacles(results, vote["scenario"], vote["country"], 1) if term == "home" else ""
    return shorten_to_width(obstacle or results.term_label(term), _MAX_OBSTACLE_LENGTH)


# --- Other terms ---


def build_other_terms_section(results: StudyResults) -> OverviewSection:
    """Show how often the last scenario's pact would form on other terms. The shorter version keeps the best terms."""
    scenario = results.scenarios[-1]
    rows = [row for row in results.scenario_rows("pact_changes", scenario) if row["country"] == ALL]
    rows = [row for row in rows if row["change"] != AS_OFFERED and not np.isnan(row["joins"])]
    if not rows:
        return OverviewSection([], SectionPriority.MEDIUM)
    items = []
    for row in sorted(rows, key=lambda row: float(row["joins"])):
        terms = _SHORT_TERMS.get(row["change"]) or replace_roles_with_power_names(row["change"], results.manifest.facts)
        items.append(f"{format_percent(row['joins']):>6}  {terms}")
    _, deadline = get_pact_formation_outcome(results, scenario)
    title = f"Chance of a pact by {deadline} on other terms, % of runs:"
    versions = [[title, *_arrange_in_two_columns(items[-count:])] for count in (6, 4, 2)]
    return OverviewSection(versions, SectionPriority.MEDIUM)


def _arrange_in_two_columns(items: Sequence[str]) -> list[str]:
    """Arrange items in two columns, filling the left one first."""
    n_lines = (len(items) + 1) // 2
    left = items[:n_lines]
    right = [*items[n_lines:], ""]
    width = min(max(map(len, left)), SCREEN_WIDTH // 2)
    return [shorten_to_width(f"{pad_to_width(left[row], width)} {right[row]}".rstrip()) for row in range(n_lines)]
