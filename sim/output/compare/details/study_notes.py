"""The changes that open `--details` of a run, comparison or explanation, and the timing that closes it."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial

from sim.common.utils.formatting import format_count
from sim.common.utils.page import Block, Section
from sim.output.compare.answer.context import StudyContext
from sim.output.shared.holds import describe_study_holds
from sim.output.shared.terminal_layout import format_compact_table
from sim.scenario.comparison.calibration_mode import describe_calibration_modes, describe_replaced_ranges
from sim.scenario.wording.setting_labels import label_path
from sim.studies.analysis.results import StudyResults


def build_changes_section(context: StudyContext, screen: Sequence[str]) -> Section:
    """List every change and how it is treated, except what the lines of the screen have said."""
    manifest = context.results.manifest
    changes = context.list_policies() + context.list_details() + describe_study_holds(manifest)
    changes += describe_calibration_modes(manifest.modes, partial(label_path, manifest))
    changes += describe_replaced_ranges(manifest.replaced_ranges, partial(label_path, manifest))
    changes += context.list_remedies()
    return Section("", ["\n".join(change for change in changes if not is_printed(change, screen))])


def describe_timing(results: StudyResults) -> str:
    """Give the number of runs and the time that they took."""
    return f"{format_count(results.world_count, 'run')} simulated in {results.manifest.wall_seconds:.0f} s."


def is_printed(block: Block, printed_lines: Sequence[str]) -> bool:
    """Return whether a whole paragraph or table occurs in some wrapped lines."""
    text = block if isinstance(block, str) else " ".join(format_compact_table(block))
    return " ".join(text.split()) in " ".join(" ".join(printed_lines).split())
