"""Find the scenario from which another was derived."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from pathlib import Path

from sim.scenario.loader import ScenarioSource, read_unvalidated_scenario


def combine_ancestors(files: Sequence[Path]) -> ScenarioSource:
    """Return the scenario that some files make together, given the remotest first. Usually that is the last."""
    parents = _select_parents(files)
    if len(parents) == 1:
        return parents[0]
    name = "_and_".join(file.stem for file in parents)
    return {"name": name, "title": " + ".join(map(_read_title, parents)), "extends": list(map(str, parents))}


def iter_ancestor_scenarios(files: Sequence[Path]) -> Iterator[ScenarioSource]:
    """Yield the scenario that a child's ancestors make together, then the one that its parents share, and so on."""
    while files:
        yield combine_ancestors(files)
        lineages = [read_unvalidated_scenario(parent).files[:-1] for parent in _select_parents(files)]
        files = [file for file in files if all(file in lineage for lineage in lineages)]


def _select_parents(files: Sequence[Path]) -> list[Path]:
    """Return the files that none of the others extends."""
    inherited = {ancestor for file in files for ancestor in read_unvalidated_scenario(file).files[:-1]}
    return [file for file in files if file not in inherited]


def _read_title(file: Path) -> str:
    tree = read_unvalidated_scenario(file).tree
    return (tree and tree.get_text("title")) or file.stem
