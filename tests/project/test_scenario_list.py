"""scenarios/README.md lists the built-in scenarios as their files describe them."""

from __future__ import annotations

import pytest
import yaml
from manual import read_page
from renewal.scenario_list import FOLDER

PAGE = read_page("scenarios/README.md")


@pytest.mark.slow
def test_every_scenario_is_listed_under_its_group_with_its_question():
    sections = dict(section.split("\n", 1) for section in PAGE.split("\n## ")[1:])
    paths = sorted(FOLDER.glob("*.yaml"))
    assert FOLDER / "status_quo.yaml" in paths
    for path in paths:
        scenario = yaml.safe_load(path.read_text(encoding="utf-8"))
        assert f"| [`{path.stem}`]({path.name}) | {scenario['question']} |" in sections[scenario["group"]]
