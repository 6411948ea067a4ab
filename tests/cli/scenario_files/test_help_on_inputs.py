"""`levers` and `scenarios` lead to valid inputs."""

import shlex

import pytest
import yaml

import sim
from sim.policy.builtin import registry


@pytest.mark.slow
@pytest.mark.parametrize("name", sorted(registry()))
def test_command_without_a_file_gives_the_example(run_cli, name):
    lines = run_cli("levers", name).out.splitlines()
    example = yaml.safe_load(next(line for line in lines if line.startswith("  - {")))
    compare, *sweeps = (shlex.split(line) for line in lines if line.startswith("  pactsim "))
    (written,) = sim.load_scenario({"extends": "status_quo", "policies": example}).policies
    (typed,) = sim.load_scenario("status_quo", sets=compare[4::2]).policies
    assert typed.model_dump(exclude={"id"}) == written.model_dump(exclude={"id"})
    for *_, varied in sweeps:
        assert sim.load_scenario("status_quo", sets=[varied.partition(",")[0]]).policies


def test_search_matches_the_start_of_a_word(run_cli):
    assert "taiwan_clarity" not in run_cli("scenarios", "aid").out  # its description has "said"
    assert "taiwan_clarity" in run_cli("scenarios", "clar").out


def test_search_for_scripts_also_matches_within_a_word(run_cli):
    assert '"taiwan_clarity"' in run_cli("scenarios", "larity", "--json").out
