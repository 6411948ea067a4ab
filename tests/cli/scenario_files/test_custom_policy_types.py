"""Tests of custom policy types loaded with `--levers`."""

from __future__ import annotations

import hashlib
import json
from pathlib import Path

import pytest
from cli_results import RunCli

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


@pytest.fixture
def own(tmp_path: Path) -> Path:
    """A folder with a scenario and the plugin file that it needs."""
    (tmp_path / "summit.py").write_text(LEVERS, encoding="utf-8")
    (tmp_path / "mine.yaml").write_text(SCENARIO, encoding="utf-8")
    return tmp_path


@pytest.mark.slow
def test_a_file_is_run_only_when_it_is_named(own: Path, run_cli: RunCli) -> None:
    result = run_cli("check", "mine.yaml")
    assert (result.code, result.out, "'summit'" in result.err) == (2, "", True)
    assert "policies: talks\n" in run_cli("check", "mine.yaml", *OWN).out
    page = run_cli("levers", "summit", *OWN).out
    assert "0 to 1, share" in page
    assert "C031" in page
    assert "Your own" in run_cli("levers", *OWN).out
    assert '"summit"' in run_cli("schema", *OWN).out


@pytest.mark.parametrize("line", ["duration: float", "when: int = 1", "def duration(self): ..."])
def test_a_type_cannot_redefine_a_timing_field(own: Path, run_cli: RunCli, line: str) -> None:
    (own / "summit.py").write_text(LEVERS.replace("    def apply", f"    {line}\n\n    def apply"), encoding="utf-8")
    result = run_cli("check", "mine.yaml", *OWN)
    assert result.code == 2
    assert "summit.py:" in result.err
    assert "duration" in result.err or "`when`" in result.err


@pytest.mark.end_to_end
@pytest.mark.release
def test_a_study_records_the_file_and_is_repeated_with_it(
    own: Path, run_cli_subprocess: RunCli, run_cli: RunCli
) -> None:
    words = ("--replicates", "4", "--no-figures", "--workers", "2", "--details")
    result = run_cli_subprocess("compare", "status_quo", "mine.yaml", "--set", "horizon.end=2030", *OWN, *words)
    assert result.code == 0, result.err
    (path,) = (own / "results").glob("*/manifest.json")
    assert f"run --from {path.relative_to(own).as_posix()} --levers summit.py" in result.out
    record = {"file": "summit.py", "sha256": hashlib.sha256(LEVERS.encode()).hexdigest(), "types": ["summit"]}
    assert json.loads(path.read_text(encoding="utf-8"))["levers"] == [record]
    repeat = ("run", "--from", str(path), "--no-figures")
    again = run_cli(*repeat, *OWN)
    assert (again.code, "identical to the original" in again.err) == (0, True)
    refused = run_cli(*repeat)
    assert (refused.code, "--levers summit.py" in refused.err) == (2, True)
    (own / "summit.py").write_text(LEVERS.replace("1 - self.calm", "1 + self.calm"), encoding="utf-8")
    changed = run_cli(*repeat, *OWN, "--results", "other")
    assert (changed.code, "'summit.py' has changed" in changed.err) == (0, True)


@pytest.mark.slow
def test_unused_plugin_file_is_not_recorded(own: Path, run_cli: RunCli) -> None:
    words = ("run", "status_quo", "--set", "horizon.end=2028", "--replicates", "2", "--no-figures")
    assert run_cli(*words).code == 0
    (path,) = (own / "results").iterdir()
    assert run_cli(*words, *OWN).code == 0
    assert [*(own / "results").iterdir()] == [path]


def test_failing_policy_type_is_reported_with_its_line(own: Path, run_cli: RunCli) -> None:
    (own / "summit.py").write_text(LEVERS.replace("grid.cover", "grid.covers"), encoding="utf-8")
    for words in (("run", "--workers", "2"), ("check",)):
        result = run_cli(*words, "mine.yaml", *OWN)
        assert (result.code, result.out, result.err.count("\n")) == (2, "", 1)
        assert result.err.startswith("summit.py:19:1: AttributeError")
        assert "did you mean 'cover'?" in result.err


def test_a_file_of_levers_is_checked_with_a_scenario(own: Path, run_cli: RunCli) -> None:
    result = run_cli("check", "summit.py")
    assert (result.code, "check SCENARIO --levers summit.py" in result.err) == (2, True)


WAIVE = '''\
from typing import ClassVar, Literal

from sim.policy import Policy


class Waive(Policy):
    """The US halves its added tariffs."""

    example: ClassVar[str] = "{type: waive, start: 2028}"
    type: Literal["waive"]

    def apply(self, levers, grid):
        levers.tariff *= 1 - 0.5 * grid.cover(self.span)[:, None]
'''


@pytest.mark.parametrize(("parent", "has_effect"), [("tariffs_rise", True), ("status_quo", False), ("hub_exit", False)])
def test_policy_that_scales_a_lever_has_an_effect_if_another_sets_it(
    tmp_path: Path, run_cli: RunCli, parent: str, has_effect: bool
) -> None:
    (tmp_path / "waive.py").write_text(WAIVE, encoding="utf-8")
    scenario = f"extends: {parent}\npolicies: [{{id: relief, type: waive, start: 2028}}]\n"
    (tmp_path / "mine.yaml").write_text(scenario, encoding="utf-8")
    result = run_cli("check", "mine.yaml", "--levers", "waive.py")
    assert result.code == 0, result.err
    assert ("policies.relief has no effect" in " ".join((result.out + result.err).split())) != has_effect
