"""Refuse what a user has typed if it is valid, but ambiguous or partly ignored.

These checks skip resolved values: those that a study has stored, and those that Pactsim has generated.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from itertools import combinations
from typing import NamedTuple

from sim.common.parsing.yaml_tree import YamlNode
from sim.errors import InputError, InputProblem
from sim.evidence.loader import Evidence
from sim.evidence.unread import explain_unread_parameter
from sim.evidence.what_if import WHAT_IF, defines_new_actor_or_flashpoint
from sim.policy.base import Policy, get_condition
from sim.policy.builtin import FormalPact, Minilateral, SetParameter, Tariff
from sim.policy.builtin.trade import identify_sector
from sim.scenario.ineffective.conditions import find_ambiguous_conditions
from sim.scenario.models import Scenario
from sim.scenario.names.lookup import get_numeric_scenario_setting
from sim.scenario.validation.contradictions import name_common_payers
from sim.scenario.validation.defaults import complete_scenario_tree, expand_group_entries
from sim.scenario.validation.units import find_ambiguous_numbers

Check = Callable[[YamlNode, Scenario], Iterator[InputProblem]]


class AmbiguousInputError(InputError):
    """Raised when a valid scenario may not mean what its author does."""


class _Entry(NamedTuple):
    """A policy with its position and its node."""

    position: int
    node: YamlNode
    policy: Policy

    @property
    def is_typed(self) -> bool:
        return not all(node.is_resolved for node in (self.node, *self.node.child_nodes()))

    def build_problem(self, key: str, message: str) -> InputProblem:
        node = self.node.child(key) or self.node
        return InputProblem(node.value_location, f"policies[{self.position}].{key}", message)


def reject_ambiguous_input(tree: YamlNode, scenario: Scenario, evidence: Evidence) -> None:
    """Raise an `AmbiguousInputError` if the tree from which a scenario was validated has an ambiguous entry."""
    tree, _ = complete_scenario_tree(expand_group_entries(tree, evidence), evidence, [])
    problems: dict[object, InputProblem] = {}
    for check in _active_checks.get():
        for problem in check(tree, scenario):
            problems.setdefault((problem.address, problem.sentence), problem)  # a group's value is reported once
    if problems:
        raise AmbiguousInputError(problems.values())


@contextmanager
def accept_resolved_input(*, check_policies: bool = False) -> Iterator[None]:
    """Take all input for resolved, while scenarios are loaded with overrides or mappings that nobody has typed.

    The page's controls show their units, but can combine any policies. It therefore sets `check_policies`.
    """
    token = _active_checks.set((_check_policies,) if check_policies else ())
    try:
        yield
    finally:
        _active_checks.reset(token)


def is_input_typed() -> bool:
    """Return whether the numbers being loaded are checked, as they are outside `accept_resolved_input`."""
    return _check_values in _active_checks.get()


def _check_values(tree: YamlNode, scenario: Scenario) -> Iterator[InputProblem]:
    yield from find_ambiguous_numbers(tree, scenario.evidence)

    start = tree.get(("horizon", "start"))
    if start and not start.is_resolved and scenario.start != scenario.data_year:
        editions = ", ".join(map(str, sorted(scenario.evidence.editions)))
        message = (
            f"must be {scenario.data_year}, the year of the data; for earlier data write 'edition' ({editions}), "
            "and for a later change give its policy a 'start'"
        )
        yield InputProblem(start.value_location, "horizon.start", message)

    for section in ("countries", "powers"):
        for code, entry in tree.get_mapping(section).items():
            yield from _check_unread_parameters(section, code, entry)
    for dated in _list_entries(tree, scenario):
        is_dated_value = dated.is_typed and isinstance(dated.policy, SetParameter)
        if is_dated_value and (reason := explain_unread_parameter(vars(dated.policy)["parameter"])):
            yield dated.build_problem("parameter", reason)

    for code, entry in tree.get_mapping("countries").items():
        for relation in ("mistrust", "tie", "distance_km"):
            for other, node in entry.get_mapping(relation).items():
                mirror = tree.get(("countries", other, relation, code))
                if mirror is None or code < other or (node.is_resolved and mirror.is_resolved):
                    continue
                paths = [f"countries.{code}.{relation}.{other}", f"countries.{other}.{relation}.{code}"]
                if len({get_numeric_scenario_setting(scenario, path) for path in paths}) > 1:
                    message = f"differs from {paths[1]}, but a pair has one value; keep one of them"
                    yield InputProblem(node.value_location, paths[0], message)


def _check_unread_parameters(section: str, code: str, entry: YamlNode) -> Iterator[InputProblem]:
    """Reject a change to a value that the evidence holds only for reference."""
    changes = {} if defines_new_actor_or_flashpoint(section, entry.get_mapping()) else entry.get_mapping()
    for name, node in (changes | entry.get_mapping(WHAT_IF)).items():
        path = f"{section}.{code}.{name}"
        if not node.is_resolved and (reason := explain_unread_parameter(path)):
            yield InputProblem(node.value_location, path, reason)


def _list_entries(tree: YamlNode, scenario: Scenario) -> list[_Entry]:
    policies = tree.child("policies")
    late = {policy.position for policy in scenario.late_policies}
    nodes = list(enumerate(policies.child_nodes() if policies else []))
    if len(nodes) > len(scenario.policies):
        nodes = [(position, node) for position, node in nodes if position not in late]
    return [_Entry(*item, policy) for item, policy in zip(nodes, scenario.policies, strict=False)]


def _check_policies(tree: YamlNode, scenario: Scenario) -> Iterator[InputProblem]:
    entries = _list_entries(tree, scenario)
    for reaction, doubt in find_ambiguous_conditions(scenario):
        entry = entries[reaction.index]
        if not entry.node.get_mapping()[reaction.keyword].is_resolved:
            yield entry.build_problem(reaction.keyword, str(doubt))
    for entry in entries:
        if isinstance(entry.policy, FormalPact):
            yield from _check_pact(entry, entry.policy, entries)
    rivals = [entry for entry in entries if _is_sectoral(entry.policy)]
    for first, second in combinations(rivals, 2):
        (start, end), (other_start, other_end) = first.policy.span, second.policy.span
        if (first.is_typed or second.is_typed) and start < other_end and other_start < end:
            yield from _check_sectors(first, second)


def _check_pact(entry: _Entry, pact: FormalPact, entries: list[_Entry]) -> Iterator[InputProblem]:
    """Reject the end of an imposed pact, and a second alliance beside a pact."""
    field = "duration" if pact.duration else "end"
    if entry.is_typed and pact.in_force and not pact.open_to and getattr(pact, field) and not get_condition(pact):
        message = "ends only an offer, and a pact with 'in_force' has none; remove it, or remove 'in_force'"
        yield entry.build_problem(field, message)
    for other in entries:
        if isinstance(other.policy, Minilateral) and other.policy.is_alliance and (entry.is_typed or other.is_typed):
            message = f"a scenario can have one alliance, and policies[{entry.position}] is one; remove it or 'duty'"
            yield other.build_problem("duty", message)


def _is_sectoral(policy: Policy) -> bool:
    return isinstance(policy, Tariff) and 0 < policy.coverage < 1 and bool(policy.change)


def _check_sectors(first: _Entry, second: _Entry) -> Iterator[InputProblem]:
    """Reject two tariffs of one size in one country, unless it is clear whether they fall on the same goods."""
    earlier, later = first.policy, second.policy
    if not (isinstance(earlier, Tariff) and isinstance(later, Tariff)):
        return
    (size, name), (other_size, other_name) = identify_sector(earlier), identify_sector(later)
    if size != other_size or not (payers := name_common_payers(earlier, later)):
        return
    if name and other_name:
        is_clear = name == other_name or _simplify_name(name) != _simplify_name(other_name)
    else:  # a cut takes back a rise
        is_clear = name == other_name and (earlier.change or 0) * (later.change or 0) < 0
    if not is_clear:
        named = f" ('{earlier.sector}')" if name else ""
        message = (
            f"policies[{first.position}]{named} also covers {100 * size:.10g}% of the exports of {payers}; "
            "give both one 'sector' for the same goods, or two for different goods"
        )
        yield second.build_problem("sector", message)


def _simplify_name(name: str) -> str:
    """Remove what may differ by accident: punctuation, leading zeros and the plural."""
    return re.sub(r"[\W_]|^0+|s$", "", name)


_active_checks: ContextVar[tuple[Check, ...]] = ContextVar("checks", default=(_check_values, _check_policies))
