"""scenarios/README.md lists the built-in scenarios as their files describe them."""

from __future__ import annotations

import pytest
import yaml
from scenario_list import DOCUMENT, FOLDER, regenerate_list

PAGE = DOCUMENT.read_text(encoding="utf-8")


def test_list_is_current():
    assert regenerate_list(PAGE) == PAGE, "run python tests/project/scenario_list.py"


@pytest.mark.slow
def test_every_scenario_is_listed_under_its_group_with_its_question():
    sections = dict(section.split("\n", 1) for section in PAGE.split("\n## ")[1:])
    paths = sorted(FOLDER.glob("*.yaml"))
    assert FOLDER / "status_quo.yaml" in paths
    for path in paths:
        scenario = yaml.safe_load(path.read_text(encoding="utf-8"))
        assert f"| [`{path.stem}`]({path.name}) | {scenario['question']} |" in sections[scenario["group"]]
