"""Test that a copied scenario file keeps its comments and its meaning in any folder."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

import pytest

from sim.evidence.loader import Evidence
from sim.scenario.files.search import find_scenario_files
from sim.scenario.loader import load_scenario
from sim.scenario.templates import render_copied_scenario_file

Write = Callable[[str, str], Path]
SHIPPED = sorted(path.stem for path in (Path(__file__).parents[2] / "scenarios").glob("*.yaml"))


@pytest.mark.slow
@pytest.mark.generated(6)
@pytest.mark.parametrize("name", SHIPPED)
def test_copy_equals_original_except_for_name(write: Write, evidence: Evidence, name: str) -> None:
    source = find_scenario_files()[name]
    text = render_copied_scenario_file(source, Path("mine.yaml"))
    lines = source.read_text(encoding="utf-8").splitlines()
    assert all(copied in (line, f"#{line}") for line, copied in zip(lines, text.splitlines(), strict=True))
    copy, original = load_scenario(write("mine.yaml", text), (), evidence), load_scenario(name, (), evidence)
    assert copy.name == "mine"
    assert (copy.question, copy.label, copy.sentence, copy.events, copy.description) == (None, None, None, None, "")
    assert copy.model_copy(update={"name": name, "description": original.description}) == original


@pytest.mark.parametrize("extends", ["'%s'", "[asian_nato, '%s']"])
@pytest.mark.parametrize(
    ("parent", "target"),
    [
        ("base", "mine.yaml"),  # which is found beside the original only
        ("base", "base.yaml"),  # which is the copy's own name
        ("./base.yaml", "mine.yaml"),
        ("status_quo", "own/mine.yaml"),  # where another file has that name
    ],
)
def test_copy_in_another_folder_keeps_its_parents(
    write: Write, evidence: Evidence, parent: str, target: str, extends: str
) -> None:
    write("there/base.yaml", "seed: 7\ncountries: {JPN: {hub_trust: 0.3}}\n")
    write("own/status_quo.yaml", "seed: 8\n")
    text = f"# \N{GRINNING FACE} Größe\nname: old\ntitle: T\nextends: {extends % parent} # why\nreplicates: 3\n"
    source = write("there/old.yaml", text)
    before = load_scenario(source, (), evidence)
    copy = load_scenario(write(target, render_copied_scenario_file(source, Path(target))), (), evidence)
    assert copy.name == Path(target).stem
    assert copy.model_copy(update={"name": "old"}) == before
    assert Path(target).read_text(encoding="utf-8").count("# why\n") == 1
