"""Find the scenario from which another was derived."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

from sim.scenario.loader import ScenarioSource, read_unvalidated_scenario


def combine_ancestors(files: Sequence[Path]) -> ScenarioSource:
    """Return the scenario that some files make together, given the remotest first. Usually that is the last."""
    inherited = {ancestor for file in files for ancestor in read_unvalidated_scenario(file).files[:-1]}
    parents = [file for file in files if file not in inherited]
    if len(parents) == 1:
        return parents[0]
    name = "_and_".join(file.stem for file in parents)
    return {"name": name, "title": " + ".join(map(_read_title, parents)), "extends": list(map(str, parents))}


def _read_title(file: Path) -> str:
    tree = read_unvalidated_scenario(file).tree
    return (tree and tree.get_text("title")) or file.stem
