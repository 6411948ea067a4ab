"""Read the table `effect_parts`, and name and round its rows for the screen and the figure."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, replace
from itertools import groupby
from operator import itemgetter
from typing import NamedTuple

from sim.common.schema.outcomes import ALL, Outcome
from sim.common.schema.outcomes.builtin import ALIGNMENT
from sim.common.schema.outcomes.lists import PACT_CHANCES, names_of
from sim.common.schema.outcomes.resolver import ScopedOutcome
from sim.common.schema.risk_causes import is_risk
from sim.common.utils.formatting import MINUS, ZERO_MARK, format_outcome_difference
from sim.common.utils.messages import Message
from sim.errors import SourceLocation
from sim.output.compare.answer.focus import choose_focus
from sim.output.compare.answer.parts import UNCLEAR_MARK
from sim.output.compare.answer.rows import is_clear_effect, rounds_to_zero
from sim.output.compare.answer.shown_outcomes import show_outcome
from sim.output.shared.outcome_headings import find_outcome_years
from sim.output.shared.phrases import is_significant_row
from sim.studies.analysis.outcome_resolvers import build_study_outcome_resolver
from sim.studies.analysis.results import Row, StudyResults
from sim.studies.analysis.scenario_facts import get_pact_formation_outcome, list_pact_policies
from sim.studies.simulation.factory import ModelFactory


class ShownPart(NamedTuple):
    """A part of an effect, or its total, with its exact size, its rounded text and any cause in words."""

    name: str
    label: str
    size: float
    is_clear: bool
    text: str
    phrase: str = ""
    rounded: float = 0.0


@dataclass(frozen=True)
class SplitEffect:
    """The effect on one outcome.

    Attributes:
        selected: The outcome, with the decimals that `compare` prints.
        rows: Its rows of `effect_parts`, starting with the total. Those of `group_parts` replace its changes.
        total: The whole effect.
        is_changed: Whether the answer of `compare` calls it a change.
        changes: Its parts by change, in the order in which they were added.
        causes: Its parts by cause, and then the sum of the tiny ones. Empty if the outcome has none.
        decisions: Its parts by whose decision changed. Empty except for the chance of a pact that both scenarios have.
    """

    selected: ScopedOutcome
    rows: Sequence[Row]
    total: ShownPart
    is_changed: bool
    changes: Sequence[ShownPart]
    causes: Sequence[ShownPart]
    decisions: Sequence[ShownPart]

    @property
    def outcome(self) -> Outcome:
        """The definition of the outcome."""
        return self.selected.outcome


def has_split_effects(results: StudyResults) -> bool:
    """Return whether a study says why a comparison came out as it did."""
    return results.manifest.kind == "explain" and "effect_parts" in results.tables


def is_alignment(results: StudyResults, selected: ScopedOutcome) -> bool:
    """Return whether an outcome is the alignment in one year."""
    return results.get_builtin_name(selected.outcome.name) == ALIGNMENT.name


def is_pact_chance(results: StudyResults, selected: ScopedOutcome) -> bool:
    """Return whether an outcome is the chance that a pact forms by some year."""
    return results.get_builtin_name(selected.outcome.name) in names_of(PACT_CHANCES)


def find_last_year(results: StudyResults, selected: ScopedOutcome) -> int:
    """Return the last year that an outcome covers."""
    years = find_outcome_years(results, selected.outcome)
    assert years is not None
    return years[1]


def list_decision_rows(results: StudyResults, outcome: str) -> list[Row]:
    """Return an outcome's rows of `pact_parts`, without the total."""
    rows = results.rows("pact_parts") if "pact_parts" in results.tables else []
    return [row for row in rows if row["outcome"] == outcome and row["part"] != "total"]


def read_split_effects(results: StudyResults) -> list[SplitEffect]:
    """Return the split outcomes of a study, in the order of its table."""
    resolver = build_study_outcome_resolver(results.manifest)
    effects = []
    for (name, scope), group in groupby(results.rows("effect_parts"), itemgetter("outcome", "scope")):
        selected = resolver.add_scope(ScopedOutcome(resolver.outcomes[name]), scope, SourceLocation("effect_parts"))
        outcome = show_outcome(results, selected).outcome
        rows = list(group)
        if "group_parts" in results.tables:
            grouped = [row for row in results.rows("group_parts") if (row["outcome"], row["scope"]) == (name, scope)]
            rows = [rows[0], *grouped, *(row for row in rows if row["split"] == "cause")]
        total = rows[0]["difference"]
        is_changed = is_clear_effect(outcome, rows[0])
        if is_risk(outcome):  # opposed causes may be small, and still be the answer
            largest = max((abs(row["difference"]) for row in rows if row["split"] == "cause"), default=0)
            outcome = replace(outcome, decimals=outcome.decimals + (0 < largest < 10 * get_last_digit(outcome)))
        changes = [row for row in rows if row["split"] == "change"]
        causes = _merge_small_causes(outcome, [row for row in rows if row["split"] == "cause"])
        effects.append(
            SplitEffect(
                selected=replace(selected, outcome=outcome),
                rows=rows,
                total=round_parts(outcome, rows[:1], total)[0],
                is_changed=is_changed,
                changes=round_parts(outcome, changes, total),
                causes=_drop_zeros(round_parts(outcome, causes, total)),
                decisions=_drop_zeros(round_parts(outcome, list_decision_rows(results, name), total)),
            )
        )
    return effects


def _drop_zeros(parts: Sequence[ShownPart]) -> list[ShownPart]:
    return [part for part in parts if part.text != ZERO_MARK]


def find_leading_effect(results: StudyResults, effects: Sequence[SplitEffect]) -> SplitEffect:
    """Return the effect on the focus. That of a saved comparison has been chosen already."""
    options = results.manifest.options
    by_key = {effect.selected.key: effect for effect in effects}
    if (subject := options["split"].get("subject")) in by_key:
        return by_key[subject]

    movers = [
        effect for effect in effects if effect.outcome.name == effects[0].outcome.name and effect.selected.members
    ]
    largest = max(movers or effects[:1], key=lambda effect: (effect.is_changed, abs(effect.total.size)))
    is_named = options["split"]["outcomes"] or options["country"] != ALL
    named = [effect.selected for effect in effects] if is_named else []
    chance = next((key for key, effect in by_key.items() if effect.decisions and not effects[0].outcome.until), None)
    old_pact, new_pact = (list_pact_policies(results, name) for name in (results.scenarios[0], results.scenarios[-1]))
    if chance and not by_key[chance].is_changed and largest.is_changed and old_pact == new_pact:
        chance = None
    focus = choose_focus(results, results.scenarios[-1], named, chance)
    return by_key.get(focus.selected.key, largest) if focus else largest


def _merge_small_causes(outcome: Outcome, rows: Sequence[Row]) -> list[Row]:
    """Return the causes by size, followed by the sum of those that round to zero, with a cautious interval."""
    if not rows:
        return []
    shown = [row for row in rows if not rounds_to_zero(outcome, row["difference"])]
    sums: Counter[str] = Counter()  # the parts of one cause, such as `deterrence.planning`, stay together
    for row in shown:
        sums[row["part"].partition(".")[0]] += row["difference"]
    shown.sort(key=lambda row: (-abs(sums[row["part"].partition(".")[0]]), -abs(row["difference"])))
    rest: dict[str, object] = {"part": "", "label": Message("Smaller causes")}
    for column in ("difference", "ci_low", "ci_high"):
        rest[column] = sum(row[column] for row in rows if row not in shown)
    return [*shown, rest]


def get_last_digit(outcome: Outcome) -> float:
    """Return the value of the last digit that is printed of an outcome."""
    return 10.0**-outcome.decimals / (100 if outcome.display == "percent" else 1)


def round_parts(outcome: Outcome, rows: Sequence[Row], total: float) -> list[ShownPart]:
    """Round rows so that they add up to their total as `compare` prints it, by the method of largest remainders."""
    unit = get_last_digit(outcome)
    sizes = [row["difference"] / unit for row in rows]
    counts = [_count_last_digits(outcome, row["difference"]) for row in rows]
    missing = _count_last_digits(outcome, total) - sum(counts)
    direction = 1 if missing > 0 else -1
    by_remainder = sorted(range(len(rows)), key=lambda index: direction * (counts[index] - sizes[index]))
    for index in by_remainder[: abs(missing)]:
        counts[index] += direction

    parts = []
    for row, count in zip(rows, counts, strict=True):
        is_clear = is_significant_row(row) and row["part"] != "chance"  # luck is noise, whatever its interval
        text = format_outcome_difference(outcome, count * unit) + ("" if is_clear else UNCLEAR_MARK)
        text = text if count else ZERO_MARK
        phrase = row.get("phrase", "")
        parts.append(ShownPart(row["part"], row["label"], row["difference"], is_clear, text, phrase, count * unit))
    return parts


def _count_last_digits(outcome: Outcome, difference: float) -> int:
    """Return a difference in units of its last printed digit, so that halves are rounded as everywhere else."""
    return int(format_outcome_difference(outcome, difference).replace(MINUS, "-").replace(".", ""))


def find_pact_chance(results: StudyResults, factory: ModelFactory) -> str | None:
    """Return the outcome that says whether the scenario's pact forms, or else the baseline's, if either has one."""
    for scenario, arrays in reversed(list(zip(factory.scenarios, factory.scenario_arrays, strict=True))):
        if arrays.pact is not None:
            return get_pact_formation_outcome(results, scenario.name)[0]
    return None
