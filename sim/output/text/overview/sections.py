"""Sections of the overview, and the choice of how much of each fits on the screen."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from enum import IntEnum


class SectionPriority(IntEnum):
    """The order in which sections receive the available lines."""

    ESSENTIAL = 0
    HIGH = 1
    MEDIUM = 2
    LOW = 3


@dataclass(frozen=True)
class OverviewSection:
    """A block of lines that can be shortened or left out.

    Attributes:
        versions: The lines of each version, longest first. Without any versions the section does not apply.
        priority: The priority of the section's shortest version. Longer versions have the next lower priority.
        is_attached: Whether it follows the previous section without a blank line.
        is_shortened_last: Whether the longer versions have the same priority as the shortest.
    """

    versions: Sequence[Sequence[str]]
    priority: SectionPriority
    is_attached: bool = False
    is_shortened_last: bool = False


def fit_sections(sections: Sequence[OverviewSection], max_lines: int, reserved_lines: int = 0) -> list[str]:
    """Return the lines of the sections, each in the longest version for which there is room.

    Args:
        sections: The sections in display order.
        max_lines: Maximum number of lines, including a blank line at the end.
        reserved_lines: How many of these only essential content may use.
    """
    # Each step offers a section some versions. The first that fits replaces its current version.
    steps = []
    for index, section in enumerate(sections):
        steps.append((int(section.priority), False, index, section.versions[-1:]))
        extension_priority = section.priority + (0 if section.is_shortened_last else 1)
        steps.append((extension_priority, True, index, section.versions[:-1]))

    chosen: dict[int, Sequence[str]] = {}
    for priority, is_extension, index, versions in sorted(steps, key=lambda step: step[:3]):
        if is_extension and index not in chosen:
            continue
        limit = max_lines if priority == SectionPriority.ESSENTIAL else max_lines - reserved_lines
        for version in versions:
            if len(_join_sections(sections, {**chosen, index: version})) <= limit:
                chosen[index] = version
                break
    return _join_sections(sections, chosen)


def list_leading_parts(parts: Sequence[Sequence[str]], minimum: int = 1) -> list[list[str]]:
    """Return the versions of a section that can lose its last parts: all of them, all but one, and so on."""
    counts = range(len(parts), max(1, min(minimum, len(parts))) - 1, -1)
    return [[line for part in parts[:count] for line in part] for count in counts]


def _join_sections(sections: Sequence[OverviewSection], chosen: dict[int, Sequence[str]]) -> list[str]:
    """Join the chosen version of each section, ending each group of attached sections with a blank line."""
    lines: list[str] = []
    for index, section in enumerate(sections):
        if lines and lines[-1] and not section.is_attached:
            lines.append("")
        lines += chosen.get(index, ())
    return [*lines, ""] if lines and lines[-1] else lines
