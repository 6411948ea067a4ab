"""Report the entries of a scenario's ancestors that are overridden or dropped without the user having asked for it."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from itertools import pairwise
from pathlib import Path
from typing import NamedTuple

from sim.common.parsing.yaml_tree import YamlNode
from sim.evidence.what_if import WHAT_IF
from sim.policy.base import CONDITION_KEYWORDS
from sim.scenario.files.table_references import TABLE_KEYS
from sim.scenario.models import DESCRIPTIVE_KEYS, MEMBERSHIP_KEYS


class MergeStep(NamedTuple):
    """A file, the files in its own lineage, and the result of merging it into all earlier ones."""

    file: Path
    lineage: Collection[Path]
    merged: YamlNode


def describe_lost_entries(steps: Sequence[MergeStep]) -> Iterator[str]:
    """Yield a warning for each entry that a file loses to another branch, and for each condition that is dropped.

    A file may change what it inherits. There is no warning if a later file decides the entry again.
    """
    if len(steps) < 3:
        return
    leaves = [dict(_iter_leaves(step.merged)) for step in steps]
    final = leaves[-1]
    origins = dict.fromkeys(leaves[0], steps[0].file)
    for step, (before, after) in zip(steps[1:-1], pairwise(leaves), strict=False):
        for path, old in sorted(before.items(), key=lambda item: item[0]):
            new = after.get(path)
            is_inherited = origins[path] in step.lineage
            if new is None and not _is_given(path, final):
                owner, _, field = path.rpartition(".")
                replacement = after.get(f"{owner}.id")
                if replacement and f"{owner}.id" in final and (field in CONDITION_KEYWORDS or not is_inherited):
                    yield (
                        f"{path} ({old.data}) of {old.value_location} is dropped, because {replacement.value_location} "
                        f"replaces that policy; to keep it, set it again"
                    )
            elif new and not is_inherited and new.data != old.data and _is_same_entry(new, final.get(path)):
                yield f"{path} is taken from {new.value_location}, overriding {old.value_location}"
        origins |= {path: step.file for path, new in after.items() if not _is_same_entry(new, before.get(path))}


def _is_given(path: str, leaves: Collection[str]) -> bool:
    """Return whether a scenario has an entry. One kind of condition takes the place of the other."""
    owner, _, field = path.rpartition(".")
    fields = CONDITION_KEYWORDS if field in CONDITION_KEYWORDS else (field,)
    return any(f"{owner}.{name}" in leaves for name in fields)


def _is_same_entry(entry: YamlNode, other: YamlNode | None) -> bool:
    return other is not None and other.value_location == entry.value_location


def _iter_leaves(tree: YamlNode, path: str = "") -> Iterator[tuple[str, YamlNode]]:
    """Yield the path and node of each scalar or list that affects the simulation. Policies are keyed by id."""
    if not path:
        children = tree.without_keys(*DESCRIPTIVE_KEYS, *MEMBERSHIP_KEYS, *TABLE_KEYS).get_mapping()
    elif path == "policies":
        children = {policy_id: policy for policy in tree.child_nodes() if (policy_id := policy.get_text("id"))}
    else:
        children = tree.get_mapping()

    if path and not children and path != "policies":
        yield path, tree
    for name, child in children.items():
        child_path = path if name == WHAT_IF else f"{path}.{name}".lstrip(".")
        yield from _iter_leaves(child, child_path)
