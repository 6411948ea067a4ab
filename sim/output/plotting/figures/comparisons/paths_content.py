"""What the `paths` figure shows: the heading, the lines and the effects of each panel."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, field, replace

import pandas as pd

from sim.common.schema.outcomes import ALL
from sim.common.schema.outcomes.builtin import ALIGNMENT, CONQUERED_AT_END
from sim.common.schema.tables import ALL_RUNS, IF_IMPOSED
from sim.common.utils.statistics import paired_difference
from sim.output.compare.answer.moves import LARGE_MOVE, MIN_RELIABLE_RUNS
from sim.output.compare.answer.parts import Change, ScenarioSummary
from sim.output.compare.answer.rows import build_change
from sim.output.compare.answer.shares import format_share_of_runs
from sim.output.compare.answer.study import StudyAnswer
from sim.output.compare.answer.title import find_moves, find_new_conquests
from sim.output.plotting.quantities import YearlyQuantity
from sim.output.shared.changes import is_before_after
from sim.output.shared.wars import group_war_rows_by_year_and_target
from sim.scenario.wording.description import list_countries_attacked_on_condition, list_policy_changes
from sim.studies.analysis.caveats import list_imposed_conquests
from sim.studies.analysis.results import StudyResults
from sim.studies.analysis.scenario_facts import (
    get_pact_formation_outcome,
    is_pact_the_only_change,
    list_scenarios_needing_own_answer,
    offers_pact,
)

_MAX_HEADING_LENGTH = 80


@dataclass(frozen=True)
class PathsPanel:
    """A scenario, as written or with all invited countries in its pact.

    Attributes:
        heading: Its name.
        caption: Sentences on the chance of its pact, or on how to read its effects.
        means: The mean alignment by year (rows) and country code (columns).
        starts: The years in which its dated policies start.
        conquered: The countries whose conquest is scripted, or explains their move.
        moves: The clear effects in the last year, by country code.
        is_over_time: Whether `moves` are instead the clear changes since the first year, as in a single scenario.
    """

    heading: str
    caption: list[str]
    means: pd.DataFrame
    starts: list[float]
    conquered: set[str]
    moves: dict[str, Change] = field(default_factory=dict)
    is_over_time: bool = False


def iter_paths_panels(answer: StudyAnswer, quantity: YearlyQuantity) -> Iterator[PathsPanel]:
    """Yield a panel for each scenario, and a second one if it offers a pact that the baseline lacks."""
    results = answer.results
    for scenario, starts in _find_policy_starts(results).items():
        is_after = is_before_after(results) and scenario != results.scenarios[0]
        name = "After the change" if is_after else results.scenario_title(scenario, _MAX_HEADING_LENGTH)
        victims = _find_victims(results, scenario)
        means = _read_means(results, "paths", scenario, quantity)
        chance = read_chance(results, scenario)
        caption = ["As offered: countries may refuse.", f"The pact forms {chance}."] if chance else []
        panel = PathsPanel(name, caption, means, starts, victims)
        if scenario not in list_scenarios_needing_own_answer(results):
            yield panel
            continue
        summary = answer.summarise(scenario)
        if chance and summary.pact and summary.pact.change and not summary.pact.change.is_clear:
            panel = replace(panel, caption=[*caption, "That is no clear change."])
        if results.is_comparison:
            yield _add_effects(panel, results, summary, ALL_RUNS)
        else:
            yield replace(panel, moves=_find_moves_over_time(results, scenario), is_over_time=True)

        if summary.has_all_join and "pact_paths" in results.tables:
            means = _read_means(results, "pact_paths", scenario, quantity)
            heading = "If all join" if len(results.scenarios) <= 2 else f"If all join: {name}"
            panel = PathsPanel(heading, _describe_all_join(results, summary), means, starts, victims)
            if not means.empty:
                yield _add_effects(panel, results, summary, IF_IMPOSED)


def _read_means(results: StudyResults, table: str, scenario: str, quantity: YearlyQuantity) -> pd.DataFrame:
    frame = results.frame(table)
    rows = frame[(frame["scenario"] == scenario) & (frame["quantity"] == quantity.path)]
    return rows.pivot(index="year", columns="scope", values="mean")


def _add_effects(panel: PathsPanel, results: StudyResults, summary: ScenarioSummary, basis: str) -> PathsPanel:
    if summary.runs < MIN_RELIABLE_RUNS:
        return panel
    conquered = panel.conquered.union(find_new_conquests(results, summary, basis))
    return replace(panel, moves=find_moves(summary, basis), conquered=conquered)


def _find_moves_over_time(results: StudyResults, scenario: str) -> dict[str, Change]:
    """Return the clear and large changes in alignment from the first year to the last, by country code."""
    runs = results.alignment_runs
    if runs is None or len(runs.replicates) < MIN_RELIABLE_RUNS:
        return {}
    moves = {}
    for index, code in enumerate(runs.countries):
        values = runs.values[results.scenarios.index(scenario), :, :, index]
        change = build_change(ALIGNMENT, paired_difference(values[:, 0], values[:, -1])._asdict())
        if change.is_clear and round(abs(change.difference), 2) >= LARGE_MOVE:
            moves[code] = change
    return moves


def read_chance(results: StudyResults, scenario: str) -> str:
    """Say how often a scenario's offered pact forms, as in "by 2035 in 19% of runs". Empty if it offers none."""
    outcome, deadline = get_pact_formation_outcome(results, scenario)
    level = results.level_rows(scenario, outcome).get(ALL)
    if level is None or not offers_pact(results, scenario):
        return ""
    return f"by {deadline} in {format_share_of_runs(level['mean'], results.world_count)}"


def _describe_all_join(results: StudyResults, summary: ScenarioSummary) -> list[str]:
    sentences = ["Every invited country is a member."]
    if summary.pact and summary.pact.is_led and len(summary.pact.invited) < len(results.countries):
        sentences.append("The effect on outsiders is assumed.")
    if results.is_comparison and not is_pact_the_only_change(results, summary.scenario):
        sentences.append("Here, differences are from the same scenario without a pact.")
    runs = int(results.scenario_rows("pact_effects", summary.scenario)[0]["worlds"])
    if runs < results.world_count:
        sentences.append(f"Means of the first {runs:,} runs.")
    return sentences


def _find_policy_starts(results: StudyResults) -> dict[str, list[float]]:
    """Return the years in which each scenario's dated policies start. If some differ, the shared ones are left out."""
    starts = {}
    for scenario in results.scenarios:
        changes = list_policy_changes(results.manifest.scenarios[scenario])
        starts[scenario] = [change for change, _ in changes if change.is_start]
    unshared = {}
    for scenario, own in starts.items():
        unshared[scenario] = [start for start in own if any(start not in others for others in starts.values())]
    marked = unshared if any(unshared.values()) else starts
    return {scenario: sorted({start.year for start in own}) for scenario, own in marked.items()}


def _find_victims(results: StudyResults, scenario: str) -> set[str]:
    """Return the countries that a scenario has attacked or conquered, and that fall in some runs."""
    resolved = results.manifest.scenarios[scenario]
    targets = {code for _, code in group_war_rows_by_year_and_target(results, scenario)}
    targets.update(list_countries_attacked_on_condition(resolved), list_imposed_conquests(resolved))
    shares = results.level_rows(scenario, CONQUERED_AT_END.name, "country")
    return {code for code, row in shares.items() if code in targets and row["mean"] > 0}
