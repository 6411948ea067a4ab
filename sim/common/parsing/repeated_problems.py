"""Shorten the list of errors in a long table, where one mistake is repeated in many rows."""

from __future__ import annotations

import re
from collections.abc import Callable, Hashable, Iterable
from dataclasses import replace

from sim.common.utils.formatting import format_count
from sim.errors import InputProblem, sort_input_problems

MAX_LISTED_PROBLEMS = 12

_QUOTATION_OR_NUMBER = re.compile(r"'.*'|[-+]?\d[\d.,e+-]*", re.DOTALL)


def group_repeated_problems(
    problems: Iterable[InputProblem], get_column: Callable[[InputProblem], Hashable]
) -> list[InputProblem]:
    """Return a few problems unchanged. Of many, return the first of each kind in each column, with a count.

    Two problems are of one kind if their last clauses, which give the remedy, differ only in quotations and numbers.
    """
    ordered = sort_input_problems(problems)
    if len(ordered) <= MAX_LISTED_PROBLEMS:
        return list(ordered)

    groups: dict[Hashable, list[InputProblem]] = {}
    for problem in ordered:
        kind = _QUOTATION_OR_NUMBER.sub("", problem.sentence).rpartition("; ")[2]
        groups.setdefault((problem.address.file, get_column(problem), kind), []).append(problem)

    kinds = list(groups.values())
    listed = [_summarise_group(group) for group in kinds[:MAX_LISTED_PROBLEMS]]
    if unlisted := kinds[MAX_LISTED_PROBLEMS:]:
        location = unlisted[0][0].address
        listed.append(
            InputProblem(location, "", f"and {format_count(sum(map(len, unlisted)), 'more error')} from here on")
        )
    return listed


def _summarise_group(group: list[InputProblem]) -> InputProblem:
    first, *others = group
    if not others:
        return first
    return replace(
        first, sentence=f"{first.sentence} (and {len(others):,} more like it, up to row {others[-1].address.line})"
    )
