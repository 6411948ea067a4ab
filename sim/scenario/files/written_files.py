"""Tell the files and scenarios that Pactsim has written from those that a user has typed."""

from __future__ import annotations

import zlib
from pathlib import Path

from sim.common.parsing.files import decode_text, display_path, read_bytes
from sim.common.parsing.yaml_reader import parse_yaml
from sim.common.parsing.yaml_tree import YamlNode, replace_in_tree
from sim.common.schema.migrations.scenarios import open_written_file
from sim.errors import InputProblem

_KEYS_IN_FULL = ("title", "description", "horizon", "step", "replicates", "seed", "draws", "include", "policies")
_VARIED_SECTIONS = ("levers", "uncertainties")
_CHECKSUM_PREFIX = "# Checksum "


def read_scenario_yaml(path: Path, problems: list[InputProblem]) -> YamlNode:
    """Read a file that is or contains a scenario, as `read_yaml` does."""
    file = display_path(path)
    text = decode_text(read_bytes(path, file), file)
    tree = mark_if_in_full(open_written_file(parse_yaml(text, file, problems), text))
    if _CHECKSUM_PREFIX in text and format_checksum_comment(tree) not in text:
        for key in filter(tree.child, _VARIED_SECTIONS):
            tree = tree.with_child(key, replace_in_tree(tree.get_mapping()[key], is_resolved=False))
    return tree


def format_checksum_comment(sweep: YamlNode) -> str:
    """Return the comment by which a saved sweep shows whether a user has edited what it varies."""
    varied = [sweep.get_mapping()[key].data for key in filter(sweep.child, _VARIED_SECTIONS)]
    return f"{_CHECKSUM_PREFIX}{zlib.crc32(str(varied).encode()):08x}"


def mark_if_in_full(tree: YamlNode) -> YamlNode:
    """Mark a scenario as resolved if it has the form of `Scenario.resolved`, in which a report prints it."""
    is_in_full = tree.child("extends") is None and all(map(tree.child, _KEYS_IN_FULL))
    return replace_in_tree(tree, is_resolved=True) if is_in_full else tree
