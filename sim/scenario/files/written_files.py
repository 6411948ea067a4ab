"""Tell the files and scenarios that Pactsim has written from those that a user has typed."""

from __future__ import annotations

import re
import zlib
from collections.abc import Iterable, Iterator
from pathlib import Path

from sim.common.parsing.files import decode_text, display_path, read_bytes
from sim.common.parsing.yaml_reader import parse_yaml
from sim.common.parsing.yaml_tree import YamlNode, insert_yaml_node, replace_in_tree
from sim.common.schema.migrations.scenarios import open_written_file
from sim.errors import InputProblem, KeyPath

_KEYS_IN_FULL = ("title", "description", "horizon", "step", "replicates", "seed", "draws", "include", "policies")
_VARIED_SECTIONS = ("levers", "uncertainties")
_SECTIONS_OF_ENTRIES = ("policies", "countries", "powers", "parameters", "flashpoints")
_CHECKSUM_PREFIX = "# Checksum "
_ENTRIES_PREFIX = "# Checksums of the entries:"


def read_scenario_yaml(path: Path, problems: list[InputProblem]) -> YamlNode:
    """Read a file that is or contains a scenario, as `read_yaml` does."""
    file = display_path(path)
    return parse_scenario_text(decode_text(read_bytes(path, file), file), file, problems)


def parse_scenario_text(text: str, file: str, problems: list[InputProblem]) -> YamlNode:
    """Parse the text of such a file. If Pactsim wrote it, all but the edited entries are marked as resolved."""
    written = parse_yaml(text, file, problems)
    tree = mark_if_in_full(open_written_file(written, text))
    edited = [entry.data for _, entry in _iter_entries(written) if _is_edited(entry.data, text)]
    typed = [(keys, entry) for keys, entry in _iter_entries(tree) if entry.data in edited]
    if _CHECKSUM_PREFIX in text and format_checksum_comment(tree) not in text:
        typed += [((key,), section) for key, section in tree.get_mapping().items() if key in _VARIED_SECTIONS]
    for keys, entry in typed:
        tree = insert_yaml_node(tree, keys, replace_in_tree(entry, is_resolved=False))
    return tree


def is_edited_column(cells: list[str], sweep_file: Path) -> bool:
    """Return whether a column of a design table differs from the one that was saved with a sweep file."""
    file = display_path(sweep_file)
    return _is_edited(cells, decode_text(read_bytes(sweep_file, file), file))


def format_entry_checksums(text: str, columns: Iterable[list[str]] = ()) -> str:
    """Return the line that shows which policies and values of a file a user has edited, and which of its `columns`."""
    entries = [entry.data for _, entry in _iter_entries(parse_yaml(text, "scenario"))]
    return " ".join([_ENTRIES_PREFIX, *dict.fromkeys(map(_compute_checksum, [*entries, *columns]))]) + "\n"


def _is_edited(data: object, text: str) -> bool:
    checksums = re.search(f"{_ENTRIES_PREFIX}.*", text)
    return checksums is not None and _compute_checksum(data) not in checksums[0]


def _iter_entries(tree: YamlNode, keys: KeyPath = ()) -> Iterator[tuple[KeyPath, YamlNode]]:
    """Yield the policies and the entries with values of a scenario, or of the scenarios in a sweep."""
    for key, section in tree.get_mapping().items():
        for part, entry in (section.children or {}).items():
            if key == "base":
                yield from _iter_entries(entry, (key, part))
            elif key in _SECTIONS_OF_ENTRIES:
                yield (*keys, key, part), entry


def _compute_checksum(data: object) -> str:
    return f"{zlib.crc32(str(data).encode()):08x}"


def format_checksum_comment(sweep: YamlNode) -> str:
    """Return the comment by which a saved sweep shows whether a user has edited what it varies."""
    varied = [sweep.get_mapping()[key].data for key in filter(sweep.child, _VARIED_SECTIONS)]
    return f"{_CHECKSUM_PREFIX}{_compute_checksum(varied)}"


def mark_if_in_full(tree: YamlNode) -> YamlNode:
    """Mark a scenario as resolved if it has the form of `Scenario.resolved`, in which a report prints it."""
    is_in_full = tree.child("extends") is None and all(map(tree.child, _KEYS_IN_FULL))
    return replace_in_tree(tree, is_resolved=True) if is_in_full and not tree.is_resolved else tree
