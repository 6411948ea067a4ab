"""Leave out the policies that start after a shortened horizon, so that no text describes them as simulated."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from sim.common.parsing.yaml_tree import YamlNode
from sim.common.utils.formatting import join_first_words
from sim.common.utils.notes import InputNote, NoteKind
from sim.errors import InputError, InputProblem
from sim.policy.base import find_policy_index
from sim.scenario.models import LatePolicy, Scenario

_MAX_NAMED_POLICIES = 8


def reject_longer_horizon(scenario: Scenario, tree: YamlNode) -> None:
    """Raise `InputError` if the horizon of a stored scenario now reaches a policy that it has lost."""
    if lost := [policy for policy in scenario.late_policies if policy.start <= scenario.end]:
        message = f"{scenario.name} was shortened, and so lacks {_name_policies(lost)}; start again from its file"
        location = (tree.get(("horizon", "end")) or tree).value_location
        raise InputError([InputProblem(location, "horizon.end", message)])


def remove_late_policies(scenario: Scenario, tree: YamlNode) -> tuple[Scenario, YamlNode]:
    """Return a scenario and its tree without the policies that start after its last year, and with a note on them."""
    entries = tree.child("policies")
    kept, late = [], []
    for position, policy in enumerate(scenario.policies):
        if policy.span[0] < scenario.end + 1:
            kept.append(position)
        else:
            late.append(LatePolicy(position=position, name=policy.id or policy.type, start=int(policy.span[0])))
    if entries is None or not late:
        return scenario, tree

    text = explain_late_policies(late, scenario.end)
    update = {
        "policies": tuple(scenario.policies[position] for position in kept),
        "late_policies": (*scenario.late_policies, *late),
        "description": "",
        "notes": (*scenario.notes, InputNote(NoteKind.NOT_SIMULATED, "horizon.end", text, scenario=scenario.name)),
    }
    nodes = entries.child_nodes()
    entries = entries.with_items([nodes[position] for position in kept])
    return scenario.model_copy(update=update), tree.with_child("policies", entries)


def find_path_among_kept_policies(path: str, late: Iterable[LatePolicy], written: Sequence[object]) -> str | None:
    """Return the path that a setting has once the late policies are removed, or None if it is removed with them."""
    section, *parts = path.split(".")
    index = find_policy_index(parts[0], written) if section == "policies" and parts else None
    if index is None:
        return path
    positions = [policy.position for policy in late]
    if index in positions:
        return None
    if parts[0] == str(index):
        parts[0] = str(index - sum(position < index for position in positions))
    return ".".join([section, *parts])


def explain_unreachable_policy(name: str, scenario: Scenario) -> str:
    """Say why a shortened scenario has no policy under a name or an index that its file has. Otherwise empty."""
    for policy in scenario.late_policies:
        if name == policy.name and scenario.find_policy(name) is None:
            return explain_late_policies([policy], scenario.end)
        if name.isdecimal() and int(name) >= policy.position:
            return f"the shorter horizon leaves out {_name_policies([policy])}, so name this policy by an 'id'"
    return ""


def explain_late_policies(policies: Sequence[LatePolicy], last_year: int) -> str:
    """Say that some policies start after the last year."""
    return f"the runs end in {last_year}, too early for {_name_policies(policies)} to act"


def _name_policies(policies: Sequence[LatePolicy]) -> str:
    names = dict.fromkeys(f"{policy.name} ({policy.start})" for policy in policies)
    return f"the {'policy' if len(names) == 1 else 'policies'} {join_first_words(names, _MAX_NAMED_POLICIES)}"
