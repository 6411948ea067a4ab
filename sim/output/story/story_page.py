"""The story of a selected run: its title, how it was chosen, its dated list, and how it differs from the baseline."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import cached_property
from itertools import groupby
from typing import TYPE_CHECKING, Any

from sim.common.schema.events import RunEvent
from sim.common.schema.labels import fill_power_name_placeholders, label_posture
from sim.common.schema.tables import CONQUERED
from sim.common.utils.formatting import add_article_to_country_name, format_count, format_year, join_words
from sim.common.utils.page import Section, format_markdown_list
from sim.output.compare.answer.context import build_context
from sim.output.shared.terminal_layout import wrap_lines
from sim.output.story.reaction_story import list_reaction_notes
from sim.output.story.story_events import StoryLine, describe_how_to_read_reasons, tell_events
from sim.scenario.wording.description import find_reacting_policies
from sim.studies.analysis.results import StudyResults
lazy from sim.studies.analysis.runs.selection import TYPICAL_RULE

if TYPE_CHECKING:
    from sim.common.schema.manifest import Manifest
    from sim.studies.analysis.runs.history import RunHistory
    from sim.studies.analysis.runs.selection import SelectedRun

_OWN_MARK = "*"
_MAX_TITLE_CLAUSES = 2
_FIRST_YEAR_OF_FUTURES = 2020
"""Scenarios that start earlier replay the past."""

_MINOR_NOUNS = {
    "government": ("change of government", "changes of government"),
    "leaning": ("shift of a government's leaning", "shifts of a government's leaning"),
    "sanction": ("sanction", "sanctions"),
    "crisis": ("minor crisis", "minor crises"),
}
_OTHER_NOUNS = ("other event", "other events")
_CONSEQUENCES = ("posture", "crisis", "war", "nuclear")


@dataclass(frozen=True)
class RunStory:
    """The texts about one run of a study."""

    manifest: Manifest
    run: SelectedRun

    @property
    def number(self) -> int:
        """The run's number, counted from 1."""
        return self.run.replicate + 1

    @cached_property
    def lines(self) -> list[StoryLine]:
        """All sentences, including the minor ones."""
        return self._tell(self.run.history)

    @cached_property
    def baseline_lines(self) -> list[StoryLine]:
        """The sentences of the same run in the baseline; none if there is no baseline."""
        return self._tell(self.run.baseline) if self.run.baseline else []

    def _tell(self, history: RunHistory) -> list[StoryLine]:
        scenario = self.manifest.scenarios.get(history.scenario)
        return tell_events(history.events, self.manifest.facts, scenario)

    def _quote(self, history: RunHistory) -> str:
        return f"“{self.manifest.title(history.scenario)}”"

    def _name(self, code: str) -> str:
        return add_article_to_country_name(self.manifest.country(code))

    # --- Heading ---

    @cached_property
    def title(self) -> str:
        """The main events of the run, in the order in which they happen."""
        clauses = sorted(list(self._iter_title_clauses())[:_MAX_TITLE_CLAUSES], key=lambda clause: clause[0])
        return f"One possible {self._noun}: {'; '.join(text for _, text in clauses)}"

    @property
    def _noun(self) -> str:
        return "history" if self.run.history.postures.index[0] < _FIRST_YEAR_OF_FUTURES else "future"

    def _iter_title_clauses(self) -> Iterator[tuple[float, str]]:
        """Yield the year and a clause for what matters in the run, most important first."""
        history = self.run.history
        last_year = history.postures.index[-1]

        def find(kind: str, after: str | None = None) -> list[RunEvent]:
            return [event for event in history.events if event.event == kind and after in (None, event.after)]

        if conquests := find("posture", CONQUERED):
            yield conquests[0].year, f"{self._name(conquests[0].country)} is conquered in {int(conquests[0].year)}"
        elif invasions := find("invasion"):
            yield invasions[0].year, f"{self._name(invasions[0].country)} holds out in {int(invasions[0].year)}"
        elif wars := find("war"):
            yield wars[0].year, f"war breaks out in {int(wars[0].year)}"
        if starts := find("pact_start"):
            ending = "" if history.region["pact_in_force"].iloc[-1] else " but does not last"
            yield starts[0].year, f"the pact forms in {int(starts[0].year)}{ending}"
        elif offers := find("pact_offer"):
            yield offers[0].year, "the pact never forms"
        if bombs := [event for event in find("nuclear") if event.value]:
            yield bombs[0].year, f"{self._name(bombs[0].country)} goes nuclear in {int(bombs[0].year)}"
        yield last_year, self._count_sides()

    def _count_sides(self) -> str:
        """Count the countries on each power's side at the end. A move would seem to be the scenario's effect."""
        history = self.run.history
        final = history.final_sides
        with_hub = format_count(sum(side > 0 for side in final), "country sides", "countries side")
        with_challenger = sum(side < 0 for side in final)
        text = (
            f"in {int(history.postures.index[-1])}, {with_hub} with {{hub}} and {with_challenger} with {{challenger}}"
        )
        return fill_power_name_placeholders(text, self.manifest.facts)

    @property
    def subject(self) -> str:
        """Which run this is, such as `run 7 of “Asian NATO”`."""
        return f"run {self.number} of {self._quote(self.run.history)}"

    @property
    def selection(self) -> str:
        """How the run was chosen. Empty if it was chosen by its number, or is the only one."""
        run = self.run
        if not run.n_candidates or self.manifest.replicates == 1:
            return ""
        is_part = run.n_kept < self.manifest.replicates - self.manifest.failures
        runs = format_count(run.n_kept, "run") + (" kept year by year" if is_part else "")
        rule = f"{TYPICAL_RULE}. Only these totals are typical: a single move in it may be rare."
        if not run.condition:
            return f"It is the most typical of {runs}: {rule}"
        if run.n_candidates == 1:
            return f"Of {runs}, it is the only one with {run.condition}."
        return f"{run.n_candidates:,} of {runs} have {run.condition}. It is the most typical of these: {rule}"

    # --- Comparison ---

    def is_own(self, line: StoryLine) -> bool:
        """Return whether a sentence of the story is not also one of the baseline's."""
        return self.run.baseline is not None and (line.year, line.text) not in self._baseline_sentences

    @cached_property
    def _baseline_sentences(self) -> set[tuple[float, str]]:
        return {(line.year, line.text) for line in self.baseline_lines}

    @cached_property
    def only_in_baseline(self) -> list[StoryLine]:
        """The baseline's sentences that the story lacks."""
        own = {(line.year, line.text) for line in self.lines}
        return [line for line in self.baseline_lines if (line.year, line.text) not in own]

    def find_parting_year(self, kinds: Sequence[str] = ()) -> float | None:
        """Return the first year in which the two scenarios differ in any event, or in one of some kinds."""
        differences = [*filter(self.is_own, self.lines), *self.only_in_baseline]
        return min((line.year for line in differences if not kinds or line.event in kinds), default=None)

    def describe_parting(self) -> str:
        """Say when the run departs from the same run of the baseline. Empty if there is no baseline."""
        if self.run.baseline is None:
            return ""
        twin = f"the same run of {self._quote(self.run.baseline)}"
        year, later = self.find_parting_year(), self.find_parting_year(_CONSEQUENCES)
        if year is None:
            return f"Its events are those of {twin}."
        text = f"It parts from {twin} in {format_year(year)}"
        if later is None:
            return f"{text}, but postures, crises and wars stay the same."
        return (
            f"{text}." if later == year else f"{text}; postures, crises and wars first differ in {format_year(later)}."
        )

    def _describe_different_ends(self) -> str:
        if self.run.baseline is None:
            return ""
        own, other = self.run.history.postures.iloc[-1], self.run.baseline.postures.iloc[-1]
        facts = self.manifest.facts
        ends = [
            f"{self.manifest.country(str(code))}: {label_posture(own[code], facts)} "
            f"instead of {label_posture(other[code], facts)}"
            for code in own.index
            if own[code] != other[code]
        ]
        return f"At the end: {'; '.join(ends)}." if ends else ""

    # --- Output ---

    def wrap_title(self) -> list[str]:
        """Return the first lines of `format_text`."""
        return wrap_lines(self.title)

    def format_text(self, *, details: bool = False) -> list[str]:
        """Return the lines for a terminal, starting with the title. With `details`, include the minor events."""
        output = self.wrap_title()
        for paragraph in self._list_introduction():
            output += wrap_lines(paragraph)
        for heading, lines in self._list_parts(details=details):
            output += ["", *wrap_lines(heading), *self._lay_out(lines, has_marks=not heading)]
        output.append("")
        for note in self._list_notes(details=details):
            output += wrap_lines(note)
        return output

    def build_section(self) -> Section:
        """Return the story as a section of a study's summary."""
        blocks = self._list_introduction()
        for heading, lines in self._list_parts(details=False):
            items = [
                f"{format_year(line.year)}{_OWN_MARK * (not heading and self.is_own(line))}: {line.text} {line.reason}"
                for line in lines
            ]
            blocks += [heading, format_markdown_list(item.rstrip() for item in items)]
        return Section(self.title, [*blocks, *self._list_notes(details=False)], figures=("story",))

    def to_dict(self) -> dict[str, Any]:
        """Return the story as plain data, with all events."""
        baseline = self.run.baseline

        def serialise(line: StoryLine) -> dict[str, Any]:
            return line._asdict() | {"text": str(line.text), "reason": str(line.reason), "countries": [*line.countries]}

        return {
            "scenario": self.run.history.scenario,
            "run": self.number,
            "replicate": self.run.replicate,
            "title": self.title,
            "selection": self.selection,
            "lines": [serialise(line) | {"differs": self.is_own(line)} for line in self.lines],
            "events": [event._asdict() | {"gains": dict(event.gains)} for event in self.run.history.events],
            "baseline": baseline.scenario if baseline else None,
            "parting_year": self.find_parting_year(),
            "only_in_baseline": [serialise(line) for line in self.only_in_baseline],
        }

    def _list_introduction(self) -> list[str]:
        identity = f"This is {self.subject} (seed {self.manifest.seed}, replicate {self.run.replicate} in the tables)."
        parting = self.describe_parting()
        if any(map(self.is_own, self.lines)):
            parting += f" {_OWN_MARK} marks what does not happen there."
        names = (self.manifest.names[0], self.run.history.scenario)
        scenarios = {name: self.manifest.scenarios[name] for name in names}
        overrides = {name: self.manifest.overrides.get(name, ()) for name in names}
        pair = StudyResults(self.manifest.model_copy(update={"scenarios": scenarios, "overrides": overrides}), {})
        changes = build_context(pair).list_details(each_country=False)
        return [f"{identity} {self.selection}".strip(), *changes, *filter(None, [parting])]

    def _list_parts(self, *, details: bool) -> list[tuple[str, list[StoryLine]]]:
        """Return the story's lines, and then those that only the baseline has, each with a heading."""
        parts = [("", [line for line in self.lines if details or not line.is_minor])]
        others = [
            line._replace(reason="")
            for line in self.only_in_baseline
            if details or not line.is_minor or line.event == "crisis"
        ]
        if others and self.run.baseline:
            parts.append((f"Only under {self._quote(self.run.baseline)}:", others))
        return parts

    def _lay_out(self, lines: Sequence[StoryLine], *, has_marks: bool) -> Iterator[str]:
        if not lines:
            yield "No major event happens."
        width = max((len(format_year(line.year)) for line in lines), default=0)
        for year, group in groupby(lines, key=lambda line: line.year):
            for index, line in enumerate(group):
                mark = _OWN_MARK if has_marks and self.is_own(line) else " "
                prefix = f"{'' if index else format_year(year):<{width}} {mark}"
                prefix += " " * (self.run.baseline is not None)
                yield from wrap_lines(line.text, prefix)
                yield from wrap_lines(line.reason, " " * (len(prefix) + 2))

    def _list_notes(self, *, details: bool) -> list[str]:
        notes = [self._describe_different_ends()]
        scenario = self.manifest.scenarios.get(self.run.history.scenario, {})
        if find_reacting_policies(scenario):
            notes += list_reaction_notes(scenario, self.run.history.events)
        omitted = Counter(_MINOR_NOUNS.get(line.event, _OTHER_NOUNS) for line in self.lines if line.is_minor)
        if omitted and not details:
            counts = [
                format_count(omitted[nouns], *nouns)
                for nouns in (*_MINOR_NOUNS.values(), _OTHER_NOUNS)
                if nouns in omitted
            ]
            notes.append(f"Not listed: {join_words(counts)}.")
        if "agent" in self.manifest.options:
            notes.append(
                "Where the custom rule chose as the built-in rule would have, the built-in rule's reason is given."
            )
        notes.append(describe_how_to_read_reasons())
        return [*filter(None, notes), "One run is an illustration, not a forecast."]
