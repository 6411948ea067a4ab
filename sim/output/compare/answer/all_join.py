"""Say what a pact would change for security if every invited country joined it."""

from __future__ import annotations

from sim.common.schema.outcomes import ALL
from sim.common.schema.outcomes.builtin import CRISES
from sim.common.schema.outcomes.lists import PACT_CHANGE_OUTCOMES, names_of
from sim.common.schema.outcomes.wording import Directions
from sim.common.schema.tables import IF_IMPOSED
from sim.common.utils.formatting import format_percent
from sim.common.utils.messages import Message, join_list, make_possessive, translatable
from sim.output.compare.answer.moves import MIN_RELIABLE_RUNS
from sim.output.compare.answer.parts import ScenarioSummary
from sim.output.compare.answer.reversal_phrases import Conclusion, find_effect_rows, round_down
from sim.output.compare.answer.reversals import find_exception, state_reversals
from sim.output.compare.answer.rows import find_clear_change
from sim.output.shared.phrases import format_country_name, get_great_power_names
from sim.studies.analysis.results import StudyResults
from sim.studies.analysis.scenario_facts import is_pact_the_only_change

_CONQUEST = translatable(
    Directions("{owner} conquest is likelier ({levels})", "{owner} conquest is less likely ({levels})")
)


def state_all_join(results: StudyResults, summary: ScenarioSummary) -> str:
    """Name the clear gains and then the clear losses. They need further runs, so the headline cannot have them."""
    # With other changes, the level without the pact is not the baseline's, so the table would not show it.
    if not is_pact_the_only_change(results, summary.scenario) or summary.runs < MIN_RELIABLE_RUNS:
        return ""
    gains, losses = [], []
    for row in filter(None, [*map(summary.find_row, names_of(PACT_CHANGE_OUTCOMES)), *summary.conquests]):
        change = find_clear_change(row, IF_IMPOSED)
        if change is None:
            continue
        before, after = row.format_level(change.before), row.format_level(change.after)
        if before == after:
            continue
        rises = change.difference > 0
        clauses = row.outcome.wording.clauses or _CONQUEST
        owner = "" if row.scope == ALL else make_possessive(format_country_name(results, row.scope))
        levels = Message("{before} → {after}", before=before, after=after)
        clause = Message(clauses.rise if rises else clauses.fall, levels=levels, year=summary.last_year, owner=owner)
        if rises == (row.outcome.better == "higher"):
            gains.append(clause)
        else:
            losses.append(clause)

    effects = join_list(gains or losses)
    if not effects:
        return ""
    if gains and losses:
        effects = Message("{gains}, but {losses}", gains=effects, losses=join_list(losses))
    return Message("If all join, {effects}.", effects=effects)


def state_reversal_of_crises(results: StudyResults, summary: ScenarioSummary) -> str:
    """Say under which assumption the study's runs reverse the effect on crises. Empty if they show none."""
    row = summary.find_row(CRISES.name)
    if row is None:
        return ""
    reversal = find_exception(results, summary.scenario, IF_IMPOSED, row)
    if reversal is None:
        return ""

    conclusion = Conclusion(results, find_effect_rows(results, summary.scenario, IF_IMPOSED)[CRISES.name, ALL])
    share = round_down(conclusion.threshold / conclusion.central_value, 1) if conclusion.central_value else 0
    if (reversal.assumption.name, reversal.side) != ("provocation", "below") or not 0 < share < 1:
        return state_reversals([reversal])
    condition = Message(
        "{challenger} were less than half as easily provoked"
        if share == 0.5
        else "{challenger} were less than {share} as easily provoked",
        share=format_percent(share),
        **get_great_power_names(results),
    )
    if conclusion.row["sign"] > 0:
        return Message("Crises would be fewer instead if {condition}.", condition=condition)
    return Message("Crises would be more frequent instead if {condition}.", condition=condition)
