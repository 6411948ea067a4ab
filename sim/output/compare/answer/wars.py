"""Summarise the wars that a scenario scripts: whether the country attacked holds out, and what the war costs it."""

from __future__ import annotations

import math
from collections.abc import Iterable, Mapping

from sim.common.schema.outcomes import ALL
from sim.common.schema.outcomes.builtin import ATTACKED, CONQUERED_AT_END
from sim.common.schema.tables import HUB_COMES, HUB_STAYS_OUT
from sim.common.utils.formatting import format_percent
from sim.common.utils.messages import Message, capitalize_first, join_list, make_sentence, translatable
from sim.model.mechanisms.blockade import BLOCKADE_AS_CRISIS, UNDECIDED_BLOCKADE
from sim.output.compare.answer.parts import ScriptedWar
from sim.output.compare.answer.shares import format_share, format_share_of_runs
from sim.output.shared.phrases import format_country_name, get_great_power_names, is_significant_row, round_half_up
from sim.output.shared.wars import find_scripted_response, group_war_rows_by_year_and_target, has_enough_runs
from sim.scenario.wording.description import classify_blockaded_places, list_countries_attacked_on_condition
from sim.studies.analysis.results import Row, StudyResults

_CONDITIONAL_RESULTS = translatable(
    {
        "alone": "{country} is unconquered in {year} in {runs}.",
        "clear": "{country} is unconquered in {year} in {runs}, instead of {before}.",
        "unclear": "{country} is unconquered in {year} in {runs}, against {before}: no clear change.",
    }
)


def build_wars(results: StudyResults, scenario: str) -> tuple[ScriptedWar, ...]:
    """Summarise each war that a scenario scripts."""
    wars = []
    for (year, code), rows in group_war_rows_by_year_and_target(results, scenario).items():
        country = format_country_name(results, code)
        sentences = [_describe_result(int(year), country, rows[ALL]), _describe_hubs_part(results, country, rows)]
        if code in rows:
            loss = round_half_up(rows[code]["loss"])
            sentences.append(
                Message("The war costs {country} {share}% of its GDP in the first year.", country=country, share=loss)
            )
        wars.append(ScriptedWar(int(year), code, float(rows[ALL]["holds"]), tuple(sentences)))
    on_condition = list_countries_attacked_on_condition(results.manifest.scenarios[scenario])
    return (*wars, *(_build_conditional_war(results, scenario, code) for code in on_condition))


def list_blockade_caveats(results: StudyResults, scenarios: Iterable[str]) -> list[str]:
    """Say what the blockades of some scenarios leave out, and where one is only a serious crisis."""
    caveats: list[str] = []
    for scenario in scenarios:
        blockaded, others = classify_blockaded_places(results.manifest.scenarios[scenario])
        if blockaded:
            caveats.append(Message(UNDECIDED_BLOCKADE.sentence))
        if others:
            caveats.append(Message(BLOCKADE_AS_CRISIS.sentence, places=join_list(others)))
    return list(dict.fromkeys(caveats))


def _build_conditional_war(results: StudyResults, scenario: str, code: str) -> ScriptedWar:
    """Summarise a war that has another year in each run, by its result in the last year and over all runs."""

    def read_level(outcome: str) -> float:
        return float(results.level_rows(scenario, outcome, "country")[code]["mean"])

    runs = results.world_count
    country = format_country_name(results, code)
    holds = round(1 - read_level(CONQUERED_AT_END.name), 9)
    template, before = _CONDITIONAL_RESULTS["alone"], ""
    if results.is_comparison and (change := results.effect_rows(CONQUERED_AT_END.name, scenario, "country").get(code)):
        template = _CONDITIONAL_RESULTS["clear" if is_significant_row(change) else "unclear"]
        before = format_share(round(1 - change["level_a"], 9), runs)
    result = Message(
        template, country=country, year=results.last_year, runs=format_share_of_runs(holds, runs), before=before
    )

    attacked = read_level(ATTACKED.name)
    sentences = [
        capitalize_first(result),
        Message("It is attacked in {runs}.", runs=format_share_of_runs(attacked, runs)),
    ]
    return ScriptedWar(results.last_year, code, holds, tuple(sentences))


def _describe_result(year: int, country: str, row: Row) -> str:
    runs = format_share_of_runs(row["holds"], row["worlds"])
    if math.isnan(row["difference"]):  # the baseline does not have this war
        return Message("Attacked in {year}, {country} holds out in {runs}.", year=year, country=country, runs=runs)
    return Message(
        "Attacked in {year}, {country} holds out in {runs}, instead of {before}."
        if is_significant_row(row)
        else "Attacked in {year}, {country} holds out in {runs}, against {before}: no clear change.",
        year=year,
        country=country,
        runs=runs,
        before=format_share(row["holds"] - row["difference"], row["worlds"]),
    )


def _describe_hubs_part(results: StudyResults, country: str, rows: Mapping[str, Row]) -> str:
    """Say how often the hub fights and, if both cases have enough runs, what difference that makes."""
    powers = get_great_power_names(results)
    if response := find_scripted_response(results, rows):
        return Message(
            "The scenario has {hub} fight." if response == "fights" else "The scenario has {hub} stay out.", **powers
        )
    runs = format_share_of_runs(rows[HUB_COMES]["comes"] if HUB_COMES in rows else 0, rows[ALL]["worlds"])
    if not has_enough_runs(rows, HUB_COMES, HUB_STAYS_OUT):
        return make_sentence(Message("{hub} fights in {runs}", runs=runs, **powers))
    clause = Message(
        "{hub} fights in {runs}; {country} holds out in {helped} of those, and in {alone} of the others",
        runs=runs,
        country=country,
        helped=format_percent(rows[HUB_COMES]["holds"]),
        alone=format_percent(rows[HUB_STAYS_OUT]["holds"]),
        **powers,
    )
    return make_sentence(clause)
