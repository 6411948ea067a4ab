"""`StudyAnswer`, which a command makes once and passes to the screen, `summary.md`, the figures and the footer."""

from __future__ import annotations

from copy import copy
from dataclasses import replace
from functools import cached_property

from sim.output.compare.answer.build import build_summary
from sim.output.compare.answer.context import build_context
from sim.output.compare.answer.designs import DesignTable, build_design_table
from sim.output.compare.answer.parts import ScenarioSummary
from sim.studies.analysis.results import StudyResults

_UNSUMMARISED_TABLES = {"flips", "pact_changes", "pact_chances"}
"""The slow tables on a pact that no summary reads."""


class StudyAnswer:
    """A study's results, its context and the summaries of its scenarios. A summary is built when it is first read.

    Attributes:
        results: The study's results.
        context: Its changed values and its caveats.
        context_after_sentences: The same for a page whose sentences have stated the policies.
    """

    def __init__(self, results: StudyResults) -> None:
        self.results = results
        self.context = build_context(results)
        self.context_after_sentences = replace(self.context, after_sentences=True)
        self._summaries: dict[str, ScenarioSummary] = {}

    @property
    def summary(self) -> ScenarioSummary:
        """The summary of the last scenario."""
        return self.summarise(self.results.scenarios[-1])

    @cached_property
    def designs(self) -> DesignTable | None:
        """The table of designs, if the study compares several designs of a pact."""
        return build_design_table(self.results)

    def summarise(self, scenario: str) -> ScenarioSummary:
        """Return the summary of a scenario of a run or comparison."""
        if scenario not in self._summaries:
            self._summaries[scenario] = build_summary(self.results, scenario, self.context_after_sentences)
        return self._summaries[scenario]

    def with_added_tables(self, results: StudyResults) -> StudyAnswer:
        """Return the answer of the same study with more tables. It keeps the summaries unless they read a new table."""
        if results.tables.keys() - self.results.tables.keys() - _UNSUMMARISED_TABLES:
            return StudyAnswer(results)
        answer = copy(self)
        answer.results = results
        return answer
