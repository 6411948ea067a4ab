"""Policy types from plugin files are validated like built-in ones, and their errors are reported by line."""

from __future__ import annotations

import hashlib
import textwrap
from collections.abc import Callable
from pathlib import Path

import numpy as np
import pytest

from sim.cli import main
from sim.errors import InputError
from sim.evidence.loader import Evidence
from sim.model.inputs import ScenarioArrays
from sim.policy.builtin import registry
from sim.policy.plugins import get_loaded_plugins, load_plugins
from sim.scenario.loader import load_scenario, scenario_from_resolved_dict

ROOT = Path(__file__).parents[2]
Write = Callable[[str, str], Path]

DOCSTRING = '    """One country is cut off, and everybody sees that nobody comes."""\n'
LEVERS = f"""\
from __future__ import annotations

from typing import ClassVar, Literal

from pydantic import Field

from sim.policy import Policy
from sim.policy.base import CountryName


class Blockade(Policy):
{DOCSTRING}
    example: ClassVar[str] = "{{type: moat, start: 2030, end: 2030, country: TWN, shock: -0.8}}"

    type: Literal["moat"]
    country: CountryName = Field(description="country that is cut off")
    shock: float = Field(ge=-5, le=0, description="blow to everybody's trust")

    def apply(self, levers, grid):
        levers.trust_shock[grid.first(self.span)] += self.shock
"""
EFFECT = "levers.trust_shock[grid.first(self.span)] += self.shock"
USE = "policies:\n  - {type: moat, start: 2030, country: TWN, shock: -0.8}\n"

pytestmark = pytest.mark.usefixtures("isolated_plugins")


def test_custom_policy_may_follow_a_new_institution(write: Write, evidence: Evidence) -> None:
    load_plugins([write("levers.py", LEVERS)])
    text = USE.replace(
        "policies:\n", "policies:\n  - {type: minilateral, start: 2027, members: [JPN, KOR], depth: 0.2}\n"
    )
    scenario = load_scenario(write("mine.yaml", text), (), evidence)
    assert ScenarioArrays.from_scenario(evidence, scenario).levers.trust_shock.min() == -0.8


def test_custom_policy_works_like_a_built_in_one(write: Write, evidence: Evidence) -> None:
    before = set(registry())
    (file,) = load_plugins([write("levers.py", LEVERS)])
    assert (file.file, file.types) == ("levers.py", ("moat",))
    assert file.sha256 == hashlib.sha256(LEVERS.encode()).hexdigest()
    assert get_loaded_plugins() == (file,)
    assert set(registry()) - before == {"moat"}
    scenario = load_scenario(write("mine.yaml", USE), ("policies.0.shock=-0.5",), evidence)
    levers = ScenarioArrays.from_scenario(evidence, scenario).levers
    assert np.flatnonzero(levers.trust_shock.any(axis=1)).tolist() == [4]
    assert (levers.trust_shock[4] == -0.5).all()
    assert scenario_from_resolved_dict(scenario.resolved(), evidence) == scenario


def test_invalid_custom_policy_entry_is_located(write: Write, refusal: Callable[..., list[str]]) -> None:
    load_plugins([write("levers.py", LEVERS)])
    for old, new, names in (
        ("-0.8", "1", "policies[0].shock"),
        ("TWN", "TWM", "'TWN'"),
        ("type: moat", "type: mout", "'moat'"),
    ):
        (problem,) = refusal(write("mine.yaml", USE.replace(old, new)))
        assert problem.startswith("mine.yaml:2:")
        assert names in problem


def test_plugin_variables_do_not_clash_with_those_of_the_loader(write: Write) -> None:
    (plugin,) = load_plugins([write("levers.py", f"{LEVERS}path = text = lines = tree = 1\n")])
    assert plugin.types == ("moat",)


def test_a_file_is_run_again_only_when_it_has_changed(write: Write) -> None:
    path = write("levers.py", LEVERS)
    first, kind = load_plugins([path]), registry()["moat"]
    assert load_plugins([path, path]) == (*first, *first)
    assert registry()["moat"] is kind
    (changed,) = load_plugins([write("levers.py", LEVERS.replace(EFFECT, "levers.coercion *= 2"))])
    assert changed.sha256 != first[0].sha256
    assert registry()["moat"] is not kind


def test_the_files_that_the_guide_and_the_help_show_work(write: Write, capsys: pytest.CaptureFixture[str]) -> None:
    guide = (ROOT / "sim" / "docs" / "extending.md").read_text(encoding="utf-8")
    main(["levers", "--help"])
    told = capsys.readouterr().out
    shown = textwrap.dedent(told[told.index("    from typing import") : told.index("Arguments:")])
    for text in (guide.partition("# my_levers.py\n")[2].partition("```")[0], shown):
        (file,) = load_plugins([write("my_levers.py", text)])
        assert file.types == ("summit",)


@pytest.mark.parametrize(
    ("old", "new", "place", "names"),
    [
        (LEVERS, "x = (\n", "levers.py:1:5", ""),
        (LEVERS, "x = 1\n", "levers.py", "sim.policy.Policy"),
        (LEVERS, "x = 1\ny = x / 0\n", "levers.py:2:1", "ZeroDivisionError"),
        (LEVERS, "import sys\nsys.exit(3)\n", "levers.py:2:1", "SystemExit"),
        ("moat", "tariff", "levers.py:11:1: Blockade", "'tariff'"),
        ("moat", "Big Stick", "levers.py:11:1: Blockade", "type: Literal"),
        ('Literal["moat"]', "str", "levers.py:11:1: Blockade", "type: Literal"),
        ("-0.8}", "0.8}", "levers.py:11:1: Blockade", "shock"),
        ("{type: moat", "{type: mote", "levers.py:11:1: Blockade", "type: moat"),
        ("-0.8}", "-0.8", "levers.py:11:1: Blockade", "example"),
        ("    example", "    sample", "levers.py:11:1: Blockade", "example"),
        ("country: CountryName", "country: Fort", "levers.py:11:1: Blockade", "type of a field"),
        ("def apply", "def work", "levers.py:11:1: Blockade", "apply(self, levers, grid)"),
        (DOCSTRING, "", "levers.py:11:1: Blockade", "docstring"),
    ],
)
def test_invalid_plugin_is_located(write: Write, old: str, new: str, place: str, names: str) -> None:
    before = registry()
    with pytest.raises(InputError) as refused:
        load_plugins([write("levers.py", LEVERS.replace(old, new))])
    assert str(refused.value).startswith(f"{place}: ")
    assert names in str(refused.value)
    assert registry() == before


def test_errors_of_all_plugins_are_reported(write: Write) -> None:
    write("one.py", "x = 1\n")
    with pytest.raises(InputError) as refused:
        load_plugins(["one.py", "two.txt", "three.py"])
    assert [problem.address.file for problem in refused.value.problems] == ["one.py", "three.py", "two.txt"]


@pytest.mark.parametrize(
    ("effect", "place", "names"),
    [
        ("levers.tarif += 1", "levers.py:21:1", "did you mean 'tariff'?"),
        ("levers.tarif = 1", "levers.py:11:1", "did you mean 'tariff'?"),
        ("levers.tariff += grid.cover(self.span)", "levers.py:21:1", "levers.tariff has the shape (steps, countries)"),
        ("levers.coercion *= float('nan')", "levers.py:11:1", "levers.coercion"),
        ("levers.coercion = levers.troops", "levers.py:11:1", "levers.coercion"),
        ("levers.pact = 3", "levers.py:11:1", "levers.pact"),
    ],
)
def test_policy_that_raises_or_corrupts_levers_is_reported(
    write: Write, evidence: Evidence, effect: str, place: str, names: str
) -> None:
    load_plugins([write("levers.py", LEVERS.replace(EFFECT, effect))])
    with pytest.raises(InputError) as refused:
        ScenarioArrays.from_scenario(evidence, load_scenario(write("mine.yaml", USE), (), evidence))
    assert str(refused.value).startswith(place)
    assert names in str(refused.value)


def test_line_endings_do_not_change_the_fingerprint(tmp_path: Path) -> None:
    path = tmp_path / "levers.py"
    path.write_bytes(LEVERS.encode())
    (expected,) = load_plugins([path])
    path.write_bytes(LEVERS.replace("\n", "\r\n").encode())
    (converted,) = load_plugins([path])
    assert converted.fingerprint == expected.fingerprint
