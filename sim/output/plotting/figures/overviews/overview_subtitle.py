"""The subtitle of the `overview` figure, which says what was simulated."""

from __future__ import annotations

from collections.abc import Sequence

from sim.output.compare.answer.parts import ScenarioSummary
from sim.output.plotting.style import CHAR_WIDTH
from sim.output.shared.changes import is_before_after
from sim.output.shared.terminal_layout import wrap_lines
from sim.studies.analysis.results import StudyResults


def name_compared_scenarios(results: StudyResults) -> str:
    """Name the scenario of an overview, and what it is compared with."""
    first = results.manifest.title(results.scenarios[0])
    if not results.is_comparison:
        return f"“{first}”."
    if is_before_after(results):
        return f"“{first}”, before and after."
    return f"“{results.manifest.title(results.scenarios[-1])}” compared with “{first}”."


def describe_simulation(results: StudyResults, summary: ScenarioSummary, width: float, closing: Sequence[str]) -> str:
    """Say what happens in the scenarios. The `closing` sentences start a new line."""
    opening = [name_compared_scenarios(results), *summary.simulated]
    lines = []
    for sentences in (opening, closing):
        # A user's own sentence may be in wide characters, without spaces.
        lines += wrap_lines(" ".join(filter(None, sentences)), width=int(width / CHAR_WIDTH))
    return "\n".join(lines)
