"""Find the policies of one type that act together, although a reader may take them for steps."""

from __future__ import annotations

import math
from collections.abc import Iterator

from sim.common.utils.formatting import format_year
from sim.common.utils.notes import NoteKind
from sim.policy.base import Policy
from sim.scenario.context import ScenarioContext
from sim.scenario.ineffective.findings import IneffectiveSetting
from sim.scenario.names.setting_paths import get_policy_path_in_scenario
from sim.scenario.overlaps import REGION, PolicyOverlaps, Stack, format_totals


def find_combined_policies(context: ScenarioContext) -> Iterator[IneffectiveSetting]:
    """Yield a finding for the first combination of each type of change."""
    overlaps = PolicyOverlaps(context.scenario.policies, context.grid)
    reported_types = set()
    for stack in overlaps.iter_stacks():
        policy_type = stack.policies[0].type
        if policy_type not in reported_types and (finding := _find_first_combination(stack, context)):
            reported_types.add(policy_type)
            yield finding


def _find_first_combination(stack: Stack, context: ScenarioContext) -> IneffectiveSetting | None:
    """Return a finding about the first time at which the total of a stack differs from one of its values."""
    scenario = context.scenario
    if scenario.edition or "combines" in vars(stack.policies[0]):
        return None  # a replay of history lists the changes that were made, and levels combine only on request
    for date in stack.list_dates():
        in_force = stack.list_in_force(date)
        if len(in_force) < 2:
            continue
        first, last = in_force[0], in_force[-1]
        total = stack.find_total(date)
        if set(stack.list_values(date)) == {total} or first.span[0] == last.span[0]:
            continue  # changes that start together cannot be meant as steps
        places = [] if stack.places == (REGION,) or len(stack.places) == len(context.grid.countries) else stack.places
        where = f" for {context.name(*places)}" if places else ""
        message = (
            f"does not replace that of {_get_path(first, context)} but combines with it, to "
            f"{format_totals([total], last, stack.field)} in all{where} from {format_year(max(date, scenario.start))}; "
            f"to write steps, {_advise_on_end(first, last)}"
        )
        return IneffectiveSetting(f"{_get_path(last, context)}.{stack.field}", message, kind=NoteKind.POLICIES_COMBINE)
    return None


def _advise_on_end(earlier: Policy, later: Policy) -> str:
    """Say how to end a policy before a later one starts."""
    if math.isinf(earlier.span[1]):
        return "give the earlier policy an 'end'"
    if isinstance(later.start, int) and earlier.end == later.start and earlier.span[0] < later.start:
        return f"let the earlier policy end in {later.start - 1}, because 'end' includes its year"
    return "let the earlier policy end before the later one starts"


def _get_path(policy: Policy, context: ScenarioContext) -> str:
    index = next(index for index, other in enumerate(context.scenario.policies) if other is policy)
    return get_policy_path_in_scenario(context.scenario, index)
