"""The site's references are complete. The stage `site` of `.ci/run` builds it."""

import re
from pathlib import Path

import sim
import sim.policy
from sim.common.schema.commands import QUESTION_COMMANDS

ROOT = Path(__file__).parents[2]


def test_reference_lists_every_public_name():
    listed = re.findall(r"\.\. auto\w+:: ([\w.]+)", (ROOT / "sim/docs/api.rst").read_text(encoding="utf-8"))
    assert {*sim.__all__, *(f"sim.policy.{name}" for name in sim.policy.__all__)} <= set(listed)


def test_ask_lists_its_commands():
    assert set(QUESTION_COMMANDS) <= set(re.findall(r"[\w-]+", sim.ask.__doc__))
