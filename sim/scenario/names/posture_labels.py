"""Replace the printed labels of postures in a scenario, such as `US partner`, by their names."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from sim.common.parsing.yaml_tree import YamlNode
from sim.common.schema.labels import find_by_label, label_postures
from sim.errors import KeyPath
from sim.evidence.loader import Evidence
from sim.scenario.names.power_metadata import build_great_power_metadata


def label_evidence_postures(evidence: Evidence) -> dict[str, str]:
    """Return the labels of the postures of some evidence by name."""
    return label_postures(evidence.postures, build_great_power_metadata(evidence))


def replace_posture_labels(node: YamlNode, labels: Mapping[str, str], path: KeyPath = ()) -> YamlNode:
    """Return the node at a path of a scenario with names for labels. The fields of policies convert their own."""
    match path:
        case ["countries", _, "posture"] | ["countries", _, "what_if", "posture"] | ["postures", _, "after"]:
            name = find_by_label(node.value, labels) if isinstance(node.value, str) else None
            return replace(node, value=name or node.value)
    if not node.is_mapping or (path and path[0] not in ("countries", "postures")):
        return node

    children: dict[str | int, YamlNode] = {}
    for written, child in node.get_mapping().items():
        key = written
        if path == ("postures",) and child.child("after") is None:  # a new posture can have any name
            key = find_by_label(written, labels) or written
        entry = replace_posture_labels(child, labels, (*path, key))
        if key in children and entry.is_mapping:  # a parent has named the posture in another way
            entry = replace(entry, children={**(children[key].children or {}), **(entry.children or {})})
        children[key] = entry
    return replace(node, children=children)
