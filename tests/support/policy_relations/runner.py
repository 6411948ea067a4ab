"""Choose a case that really tests an option, and check every relation on it."""

from __future__ import annotations

from typing import NamedTuple

from sim.errors import InputError

from . import continuity, directions, equivalents
from .cases import Case
from .checks import Check, Relation, SameRuns, Violation
from .drawing import draw_cases
from .effects import require_declared_effects

RELATIONS = (*continuity.RELATIONS, *equivalents.RELATIONS, *directions.RELATIONS)


class Result(NamedTuple):
    """The outcome of one check of a relation. Its `violation` is None if the check holds."""

    case: Case
    relation: Relation
    check: Check
    violation: Violation | None

    def describe_violation(self) -> str:
        """Say what is wrong, and give each compared scenario as the text of a file."""
        heading = f"{self.case.kind}.{self.case.option} breaks {self.relation.__name__}: {self.violation.text}"
        return "\n    ".join([heading, *map(str, self.check.variants)])


def check_option(kind: str, option: str, seed: int) -> list[Result]:
    """Check every relation on the case that a seed gives for an option of a policy type."""
    require_declared_effects(kind)
    case = choose_case(kind, option, seed)
    return [result for relation in RELATIONS for result in check_relation(relation, case)]


def check_relation(relation: Relation, case: Case) -> list[Result]:
    """Run the checks of one relation. A scenario that is refused raises `InputError`, and never counts as a pass."""
    return [Result(case, relation, check, check.find_violation()) for check in relation(case)]


def choose_case(kind: str, option: str, seed: int) -> Case:
    """Return the first drawn case that is valid, in which a relation reaches the option, and in which it matters."""
    for case in draw_cases(kind, option, seed):
        if case.as_drawn.is_accepted() and _has_useful_checks(case) and option_has_effect(case):
            return case
    raise AssertionError(
        f"no drawn case tests {kind}.{option}: it has no effect without an entry in PREREQUISITES of drawing.py, "
        "no relation reaches it, or one always derives an invalid scenario from it"
    )


def reaches_option(case: Case, relation: Relation, check: Check) -> bool:
    """Return whether a check compares different forms of the policy while the tested option acts."""
    if relation in (equivalents.any_order, equivalents.nothing_before_start):
        return False
    own_entries = [entry for variant in check.variants for entry in variant.policies[len(case.background) :]]
    return any(case.option in entry for entry in own_entries)


def option_has_effect(case: Case) -> bool:
    """Return whether the runs change if the option is left out or, if the policy needs it, the whole policy."""
    without = case.with_value(None)
    if not without.is_accepted():
        without = case.without_policy
    return without.is_accepted() and SameRuns(without, case.as_drawn).find_violation() is not None


def _has_useful_checks(case: Case) -> bool:
    """Return whether some check reaches the option, and all compared scenarios are valid.

    A derived scenario may be invalid by accident, for example because it gives a policy the same start as a rival.
    """
    is_reached = False
    try:
        for relation in RELATIONS:
            for check in relation(case):
                for variant in check.variants:
                    variant.load()
                is_reached = is_reached or reaches_option(case, relation, check)
    except InputError:
        return False
    return is_reached
