"""Tests of custom policy types loaded with `--levers`."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

LEVERS = '''\
from typing import ClassVar, Literal

from pydantic import Field

from sim.policy import Policy
from sim.policy.base import unit


class Summit(Policy):
    """A summit that calms Beijing for a while."""

    example: ClassVar[str] = "{type: summit, start: 2028, end: 2029, calm: 0.3}"
    claims: ClassVar[tuple[str, ...]] = ("C031",)

    type: Literal["summit"]
    calm: float = Field(ge=0, le=1, json_schema_extra=unit("share"), description="of the challenger's pressure")

    def apply(self, levers, grid):
        levers.coercion *= 1 - self.calm * grid.cover(self.span)
'''
SCENARIO = "extends: status_quo\nhorizon: {end: 2030}\npolicies: [{id: talks, type: summit, start: 2027, calm: 0.5}]\n"
OWN = ("--levers", "summit.py")
Call = Callable[..., Any]


@pytest.fixture
def own(tmp_path: Path) -> Path:
    """A folder with a scenario and the plugin file that it needs."""
    (tmp_path / "summit.py").write_text(LEVERS, encoding="utf-8")
    (tmp_path / "mine.yaml").write_text(SCENARIO, encoding="utf-8")
    return tmp_path


def test_a_file_is_run_only_when_it_is_named(own: Path, inside: Call) -> None:
    said = inside("check", "mine.yaml")
    assert (said.code, said.out, "'summit'" in said.err) == (2, "", True)
    assert "policies: talks\n" in inside("check", "mine.yaml", *OWN).out
    page = inside("levers", "summit", *OWN).out
    assert "0 to 1, share" in page
    assert "C031" in page
    assert "Your own" in inside("levers", *OWN).out
    assert '"summit"' in inside("schema", *OWN).out


@pytest.mark.end_to_end
def test_a_study_records_the_file_and_is_repeated_with_it(own: Path, pactsim: Call, inside: Call) -> None:
    words = ("--replicates", "4", "--no-figures", "--workers", "2", "--details")
    said = pactsim("compare", "status_quo", "mine.yaml", "--set", "horizon.end=2030", *OWN, *words)
    assert said.code == 0, said.err
    (path,) = (own / "results").glob("*/manifest.json")
    assert f"run --from {path.relative_to(own).as_posix()} --levers summit.py" in said.out
    record = {"file": "summit.py", "sha256": hashlib.sha256(LEVERS.encode()).hexdigest(), "types": ["summit"]}
    assert json.loads(path.read_text(encoding="utf-8"))["levers"] == [record]
    repeat = ("run", "--from", str(path), "--no-figures")
    again = inside(*repeat, *OWN)
    assert (again.code, "identical to the original" in again.err) == (0, True)
    refused = inside(*repeat)
    assert (refused.code, "--levers summit.py" in refused.err) == (2, True)
    (own / "summit.py").write_text(LEVERS.replace("1 - self.calm", "1 + self.calm"), encoding="utf-8")
    changed = inside(*repeat, *OWN, "--results", "other")
    assert (changed.code, "'summit.py' has changed" in changed.err) == (0, True)


@pytest.mark.slow
def test_unused_plugin_file_is_not_recorded(own: Path, inside: Call) -> None:
    words = ("run", "status_quo", "--set", "horizon.end=2028", "--replicates", "2", "--no-figures")
    assert inside(*words).code == 0
    (path,) = (own / "results").iterdir()
    assert inside(*words, *OWN).code == 0
    assert [*(own / "results").iterdir()] == [path]


def test_failing_policy_type_is_reported_with_its_line(own: Path, inside: Call) -> None:
    (own / "summit.py").write_text(LEVERS.replace("grid.cover", "grid.covers"), encoding="utf-8")
    for words in (("run", "--workers", "2"), ("check",)):
        said = inside(*words, "mine.yaml", *OWN)
        assert (said.code, said.out, said.err.count("\n")) == (2, "", 1)
        assert said.err.startswith("summit.py:19:1: AttributeError")
        assert "did you mean 'cover'?" in said.err


def test_a_file_of_levers_is_checked_with_a_scenario(own: Path, inside: Call) -> None:
    said = inside("check", "summit.py")
    assert (said.code, "check SCENARIO --levers summit.py" in said.err) == (2, True)
