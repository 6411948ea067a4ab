"""Put the subject of an answer, its levels and a country's posture into words."""

from __future__ import annotations

from collections.abc import Mapping

from sim.common.schema.outcomes import ALL
from sim.common.schema.outcomes.lists import PACT_CHANCES, SUMMARY_OUTCOMES, names_of
from sim.common.schema.outcomes.resolver import ScopedOutcome
from sim.common.utils.formatting import format_outcome_value, format_outcome_value_pair, format_percent
from sim.common.utils.messages import Message, join_commas, join_sentences, make_possessive, make_sentence, translatable
from sim.output.compare.answer.rows import is_clear_effect
from sim.output.compare.answer.shown_outcomes import show_outcome
from sim.output.compare.answer.standings import ALLY, MEMBER, count_allies_and_members, find_likeliest_posture
from sim.output.shared.changed_countries import list_unsimulated_changes
from sim.output.shared.outcome_headings import find_outcome_years
from sim.output.shared.phrases import format_country_name, get_great_power_names, is_identical_row
from sim.studies.analysis.results import Row, StudyResults

# A verb such as "falls" would read as a change over time, although the line in a figure may rise.
_LEVELS = translatable(
    {
        "clear": "{subject} is {after}, instead of {before}",
        "unclear": "{subject} is {after}, against {before}: no clear difference",
        "identical": "{subject} is {after}, identical in every pair of runs",
        "run": "{subject} is {level}",
    }
)
# A label is no part of a sentence, so it stands before a colon.
_LABELLED_LEVELS = translatable(
    {
        "clear": "{subject}: {after}, instead of {before}",
        "unclear": "{subject}: {after}, against {before}; no clear difference",
        "identical": "{subject}: {after}, identical in every pair of runs",
        "run": "{subject}: {level}",
    }
)
_KEPT_POSTURES = translatable(
    {
        ALLY: "It is a {posture} in {share} of runs.",
        "network": "It is a {posture} in {share} of runs.",
        "": "Its likeliest posture is “{posture}”, in {share} of runs.",
    }
)


def name_subject(results: StudyResults, selected: ScopedOutcome) -> str:
    """Name an outcome with its place and its years, for use within a sentence."""
    if name := _name_in_words(results, selected):
        return name
    label = f"“{show_outcome(results, selected).label}”"
    return f"the region's {label}" if selected.scope == ALL and selected.outcome.across != "only" else label


def _name_in_words(results: StudyResults, selected: ScopedOutcome) -> str:
    """Name the pact's chance or an outcome whose wording has a subject. Empty for any other outcome."""
    if selected.key in names_of(PACT_CHANCES):
        return f"the pact's chance {show_outcome(results, selected).period}"
    wording = selected.outcome.wording
    template = {ALL: wording.subject, "country": wording.country_subject}.get(selected.kind)
    if not template or selected.is_group:
        return ""
    years = find_outcome_years(results, selected.outcome)
    owner = "" if selected.scope == ALL else make_possessive(format_country_name(results, selected.scope))
    return Message(template, owner=owner, year=years[1] if years else "the last year", **get_great_power_names(results))


def state_levels(results: StudyResults, selected: ScopedOutcome, row: Row) -> str:
    """State an outcome, given its row of the table `comparison`, or of `levels` in a run."""
    return add_number_of_runs(results, make_sentence(describe_subject(results, selected, row)), row)


def add_number_of_runs(results: StudyResults, sentence: str, row: Row) -> str:
    """Follow a sentence with the number of runs behind its row, unless those are all."""
    if row.get("worlds", results.world_count) >= results.world_count:
        return sentence
    return join_sentences([sentence, Message("That covers {number} of the runs.", number=f"{row['worlds']:,.0f}")])


def describe_subject(results: StudyResults, selected: ScopedOutcome, row: Row) -> str:
    """Return a clause such as "Japan's alignment in 2045 is 0.75, instead of 0.78"."""
    shown = show_outcome(results, selected)
    if not results.is_comparison:
        kind, levels = "run", {"level": format_outcome_value(shown.outcome, row["mean"])}
    else:
        kind = "identical" if is_identical_row(row) else "unclear"
        before, after = (format_outcome_value(shown.outcome, row[level]) for level in ("level_a", "level_b"))
        if is_clear_effect(shown.outcome, row):
            kind = "clear"
            before, after = format_outcome_value_pair(shown.outcome, row["level_a"], row["level_b"])
        levels = {"before": before, "after": after}

    if subject := _name_in_words(results, selected):
        return Message(_LEVELS[kind], subject=subject, **levels)
    name = results.get_builtin_name(selected.outcome.name)
    is_regional = selected.scope == ALL and selected.outcome.across != "only"
    place = Message("the region") if is_regional and name not in names_of(SUMMARY_OUTCOMES) else ""
    details = join_commas(list(filter(None, [place, shown.unit])))
    label = Message("{label} ({details})", label=shown.dated_name, details=details) if details else shown.dated_name
    return Message(_LABELLED_LEVELS[kind], subject=label, **levels)


def find_usual_posture(results: StudyResults, shares: Mapping[str, float]) -> tuple[str, float]:
    """Return a country's likeliest posture and its share of runs. Members of the hub's pact count as allies."""
    shares = {name: shares.get(name, 0.0) for name in results.postures}  # their order decides a tie
    if not any(map(results.manifest.has_hubless_pact, results.scenarios)):
        shares = {**shares, ALLY: count_allies_and_members(shares), MEMBER: 0.0}
    return find_likeliest_posture(shares, members_are_allies=False)


def state_posture(results: StudyResults, before: Mapping[str, float], after: Mapping[str, float]) -> str:
    """Name a country's likeliest posture, and the baseline's if that is another, given its share of runs in each."""
    (old, _), (new, share) = find_usual_posture(results, before), find_usual_posture(results, after)
    words = {"posture": results.posture_label(new), "share": format_percent(share)}
    if old == new:
        if after.get(MEMBER) and any(map(results.manifest.has_hubless_pact, results.scenarios)):
            return Message(_KEPT_POSTURES[""], **words)  # members may stay allies too, but are not counted
        return Message(_KEPT_POSTURES.get(new, _KEPT_POSTURES[""]), **words)
    return Message(
        "Its likeliest posture is “{posture}” ({share} of runs), instead of “{old}”.",
        old=results.posture_label(old),
        **words,
    )


def state_unsimulated_changes(results: StudyResults, scenario: str) -> list[str]:
    """Return a headline that says how to add a country, if no change reaches one that is simulated."""
    codes = list_unsimulated_changes(results.manifest, scenario)
    if not codes:
        return []
    advice = Message("To simulate {code}, add --set add+={code}.", code=codes[0])
    return [Message("No change reaches a simulated country."), advice]
