"""Say how often and when the policies with a condition acted."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from sim.common.schema.stored_policies import is_stored_as_announced
from sim.common.utils.messages import Message, translatable
from sim.common.utils.statistics import MIN_RUNS_FOR_SHARE
from sim.model.mechanisms.threats import ONLY_THREATS_FORESEEN, UNFORESEEN_REACTIONS
from sim.output.compare.answer.shares import format_share_of_runs
from sim.scenario.wording.reaction_phrases import label_reaction
from sim.studies.analysis.results import Row, StudyResults

_STARTS = translatable(
    (
        "{policy}: never starts, as its condition never held in time.",
        "{policy}: starts in {runs}.",
        "{policy}: starts in {runs} (median year {year}).",
    )
)
"""Templates for a policy that acts in no run, in a few, and in enough to give a year."""

_ANNOUNCED_STARTS = translatable(
    (
        "{policy}: announced, and never carried out.",
        "{policy}: announced, and carried out in {runs}.",
        "{policy}: announced, and carried out in {runs} (median year {year}).",
    )
)
"""The same for an announced policy, which can work without being carried out."""


def describe_reactions(results: StudyResults, scenario: str) -> tuple[str, ...]:
    """Return a line for each such policy of a scenario and then of the baseline, and a note. Empty if there is none."""
    baseline = results.scenarios[0]
    lines = list(_iter_lines(results, scenario))
    if scenario != baseline:
        lines += [Message("Baseline: {sentence}", sentence=line) for line in _iter_lines(results, baseline)]
    return (*lines, _describe_foresight(results, (scenario, baseline))) if lines else ()


def describe_all_reactions(results: StudyResults, max_lines: int | None = None) -> list[str]:
    """Return the lines of all scenarios of a ranking or sweep, and a note. Empty if there is none.

    If there are more than `max_lines`, only those of policies that never had an effect are kept, up to that number.
    """
    lines = []
    idle = []
    for scenario in results.scenarios:
        rows = results.scenario_rows("reactions", scenario)
        for row, line in zip(rows, _iter_lines(results, scenario), strict=True):
            lines.append(f"{results.manifest.title(scenario)}: {line}" if len(results.scenarios) > 1 else line)
            if not row["acted"] and row["policy"] not in _find_announced_policies(results, scenario):
                idle.append(lines[-1])
    if not lines:
        return []
    if max_lines is not None and len(lines) > max_lines:
        lines = [*idle[:max_lines], "When each policy with a condition starts: see --details."]
    elif results.manifest.kind == "sweep":
        lines.append("These shares and years pool the runs of all points.")
    return [*lines, _describe_foresight(results, results.scenarios)]


def _varies_announcements(results: StudyResults) -> bool:
    manifest = results.manifest
    return manifest.kind == "sweep" and any(path.endswith(".announced") for path in manifest.options["dimensions"])


def _find_announced_policies(results: StudyResults, scenario: str) -> list[int]:
    """Return the positions of the policies of a scenario that are announced in every run."""
    if _varies_announcements(results):
        return []
    policies = results.manifest.scenarios.get(scenario, {}).get("policies") or ()
    return [index for index, policy in enumerate(policies) if is_stored_as_announced(policy)]


def _describe_foresight(results: StudyResults, scenarios: Sequence[str]) -> str:
    has_announced_policy = any(_find_announced_policies(results, scenario) for scenario in scenarios)
    omission = ONLY_THREATS_FORESEEN if has_announced_policy or _varies_announcements(results) else UNFORESEEN_REACTIONS
    return Message(omission.sentence)


def _iter_lines(results: StudyResults, scenario: str) -> Iterator[str]:
    """Yield a line for each policy with a condition. Those that read the same are told apart by their position."""
    rows = results.scenario_rows("reactions", scenario)
    announced = _find_announced_policies(results, scenario)
    labels = [label_reaction(row["name"], row["keyword"], row["condition"]) for row in rows]
    for row, label in zip(rows, labels, strict=True):
        name = row["name"] if labels.count(label) == 1 else f"{row['name']} (policies.{row['policy']})"
        templates = _ANNOUNCED_STARTS if row["policy"] in announced else _STARTS
        yield _describe_starts(label_reaction(name, row["keyword"], row["condition"]), row, templates)


def _describe_starts(policy: str, row: Row, templates: Sequence[str]) -> str:
    in_none, in_few, in_many = templates
    if not row["acted"]:
        return Message(in_none, policy=policy)
    runs = format_share_of_runs(row["acted"], row["worlds"])
    if round(row["acted"] * row["worlds"]) < MIN_RUNS_FOR_SHARE:
        return Message(in_few, policy=policy, runs=runs)
    return Message(in_many, policy=policy, runs=runs, year=int(row["median_year"]))
