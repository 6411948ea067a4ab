"""Say how often and when the policies with a condition acted."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from sim.common.utils.messages import Message
from sim.common.utils.statistics import MIN_RUNS_FOR_SHARE
from sim.output.summary.shares import format_share_of_runs
from sim.scenario.reaction_texts import label_reaction
from sim.studies.analysis.results import Row, StudyResults

UNFORESEEN_NOTE = Message("Countries do not foresee these reactions.")


def describe_reactions(results: StudyResults, scenario: str) -> tuple[str, ...]:
    """Return a line for each such policy of a scenario and then of the baseline, and a note. Empty if there is none."""
    lines = list(_iter_lines(results.scenario_rows("reactions", scenario)))
    if scenario != results.scenarios[0]:
        in_baseline = _iter_lines(results.scenario_rows("reactions", results.scenarios[0]))
        lines += [Message("Baseline: {sentence}", sentence=line) for line in in_baseline]
    return (*lines, UNFORESEEN_NOTE) if lines else ()


def describe_all_reactions(results: StudyResults, max_lines: int | None = None) -> list[str]:
    """Return the lines of all scenarios of a ranking or sweep, and a note. Empty if there is none.

    If there are more than `max_lines`, only those of policies that never acted are kept, up to that number.
    """
    lines = []
    never_acted = []
    for scenario in results.scenarios:
        rows = results.scenario_rows("reactions", scenario)
        for row, line in zip(rows, _iter_lines(rows), strict=True):
            lines.append(f"{results.manifest.title(scenario)}: {line}" if len(results.scenarios) > 1 else line)
            if not row["acted"]:
                never_acted.append(lines[-1])
    if not lines:
        return []
    if max_lines is not None and len(lines) > max_lines:
        lines = [*never_acted[:max_lines], "When each policy with a condition starts: see --details."]
    elif results.manifest.kind == "sweep":
        lines.append("These starts are counted over all points.")
    return [*lines, UNFORESEEN_NOTE]


def _iter_lines(rows: Sequence[Row]) -> Iterator[str]:
    """Yield a line for each row of one scenario. Policies that read the same are told apart by their position."""
    labels = [label_reaction(row["name"], row["keyword"], row["condition"]) for row in rows]
    for row, label in zip(rows, labels, strict=True):
        if labels.count(label) > 1:
            yield _describe_starts(
                label_reaction(f"{row['name']} (policies.{row['policy']})", row["keyword"], row["condition"]), row
            )
        else:
            yield _describe_starts(label, row)


def _describe_starts(policy: str, row: Row) -> str:
    if not row["acted"]:
        return Message("{policy}: never starts, as its condition never held in time.", policy=policy)
    runs = format_share_of_runs(row["acted"], row["worlds"])
    if round(row["acted"] * row["worlds"]) < MIN_RUNS_FOR_SHARE:
        return Message("{policy}: starts in {runs}.", policy=policy, runs=runs)
    return Message(
        "{policy}: starts in {runs} (median year {year}).", policy=policy, runs=runs, year=int(row["median_year"])
    )
