"""Put the subject of an answer, its levels and a country's posture into words."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from sim.common.schema.outcomes import ALL
from sim.common.schema.outcomes.lists import PACT_CHANCES, SUMMARY_OUTCOMES, names_of
from sim.common.schema.outcomes.resolver import ScopedOutcome
from sim.common.utils.formatting import format_outcome_value, format_outcome_value_pair, format_percent
from sim.common.utils.messages import (
    Message,
    join_commas,
    join_list,
    join_sentences,
    make_possessive,
    make_sentence,
    translatable,
)
from sim.output.compare.answer.rows import is_clear_effect
from sim.output.compare.answer.shown_outcomes import show_change, show_outcome
from sim.output.compare.answer.standings import ALLY, MEMBER, find_likeliest_posture
from sim.output.shared.changed_countries import list_unsimulated_changes
from sim.output.shared.outcome_headings import find_outcome_years
from sim.output.shared.phrases import format_country_name, get_great_power_names, is_identical_row
from sim.studies.analysis.results import Row, StudyResults

_MIN_SPLIT_SHARE = 0.25  # of runs, on the side opposite to the likeliest posture
_MIN_NAMED_SHARE = 0.1
_MIN_LEANING = 0.25  # of the mean alignment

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
    if results.is_comparison and selected.outcome.wording.gain_label:
        shown, row = show_change(results, selected), {**row, "level_a": 0.0, "level_b": row["difference"]}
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
    """Return a country's likeliest posture and its share of runs. The order of the postures decides a tie."""
    return find_likeliest_posture({name: shares.get(name, 0.0) for name in results.postures}, members_are_allies=False)


def list_split_postures(results: StudyResults, shares: Mapping[str, float], alignment: float) -> str:
    """List a country's postures with their shares of runs, if the likeliest alone would mislead. Otherwise empty.

    It would if its side is not that of the mean alignment, or if many runs end on the other side. For a neutral
    posture, that is the side on which the mean alignment clearly is.
    """
    usual, _ = find_usual_posture(results, shares)
    sides = {name: results.posture_sides.get(name, 0) for name in (usual, *shares)}
    other_side = -sides[usual] or alignment * (abs(alignment) >= _MIN_LEANING)
    opposed = sum(share for name, share in shares.items() if sides[name] * other_side > 0)
    if sides[usual] * round(alignment, 2) >= 0 and opposed < _MIN_SPLIT_SHARE:
        return ""
    held = [name for name in sorted(shares, key=lambda name: -shares[name]) if shares[name] > 0]
    rivals = [name for name in held if name != usual and sides[name] * sides[usual] <= 0]
    if not rivals:  # the members of a pact without the hub can be on either side
        return ""
    named = [usual, *rivals[:1], *(name for name in rivals[1:] if shares[name] >= _MIN_NAMED_SHARE)]
    return join_list([_name_share(results, name, shares[name]) for name in named])


def _name_share(results: StudyResults, posture: str, share: float) -> str:
    return Message("“{posture}” in {share}", posture=results.posture_label(posture), share=format_percent(share))


def state_posture(results: StudyResults, shares: Sequence[Mapping[str, float]], alignments: Sequence[float]) -> str:
    """Name a country's likeliest posture, and any other of the baseline, whose shares and alignment come first."""
    old_split, split = (list_split_postures(results, *pair) for pair in zip(shares, alignments, strict=True))
    if split:
        return Message("Its runs split: {postures}.", postures=split)
    (old, _), (new, share) = (find_usual_posture(results, one) for one in shares)
    words = {"posture": results.posture_label(new), "share": format_percent(share)}
    if old == new or old_split:
        is_complete = not shares[-1].get(MEMBER)  # otherwise some members may be allies too
        return Message(_KEPT_POSTURES[new if is_complete and new in _KEPT_POSTURES else ""], **words)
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
