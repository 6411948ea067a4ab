"""A saved study is explained with the levels and effects that it stored, or refused with a command that repeats it.

A plugin stands for any code outside `sim/model/`, which the model's fingerprint does not cover.
"""

import json
import shlex
import shutil
from pathlib import Path

import pytest
from portable import with_slashes

import sim
from sim.common.storage.studies import open_study
from sim.common.storage.table_comparison import describe_reproduction
from sim.evidence.paths import find_evidence_folder

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("isolated_plugins")]

PLUGIN = '''
from typing import Literal

import sim
from sim.policy import Policy

class Levy(Policy):
    """A tariff."""

    example = "{{type: levy, start: 2027}}"
    type: Literal["levy"]
    size: float = 1

    def apply(self, levers, grid):
        levers.tariff += {points} * self.size * grid.cover(self.span)[:, None]

def measure(countries):
    return countries["trust"] + {level}

faith = sim.Outcome("faith.end", "Faith", "index", "countries", "trust", "end", "mean", formula=measure)
'''
OPTIONS = ["--levers", "levy.py", "--no-figures"]
STUDIES = {
    "compare": "compare status_quo mine.yaml",
    "tipping": "tipping mine.yaml --vary levy.size=0:3 --points 3 --until 'MEAN(faith.end) < 0.35'",
}


def write_plugin(points=30, level=0):
    Path("levy.py").write_text(PLUGIN.format(points=points, level=level), encoding="utf-8")


@pytest.mark.sample(3)
@pytest.mark.parametrize(
    ("kind", "edit", "question"),
    [
        ("compare", {"level": 0.1}, "--outcome faith.end"),
        ("compare", {"level": 0.1}, "--outcome faith.end --year 2028"),
        ("compare", {"level": 0.1}, "--outcome faith.end.asean"),
        ("tipping", {"level": 0.1}, "--year 2028"),
        ("tipping", {"points": 25}, ""),
    ],
)
def test_study_with_other_results_is_refused_until_it_is_repeated(run_cli, kind, edit, question):
    write_plugin()
    scenario = "extends: status_quo\nhorizon: {end: 2029}\npolicies: [{type: levy, start: 2027}]"
    Path("mine.yaml").write_text(scenario, encoding="utf-8")

    def save(*command):
        return json.loads(run_cli(*command, "--json").out)["path"]

    def explain(path):
        return run_cli("explain", path, *question.split(), *OPTIONS)

    path = save(*shlex.split(STUDIES[kind]), "--runs", "4", *OPTIONS)
    assert explain(path).code == 0

    write_plugin(**edit)
    refusal = explain(path)
    assert (refusal.code, refusal.out) == (2, "")
    reason, _, command = with_slashes(refusal.err).rpartition(": pactsim ")
    assert reason.endswith("its runs now give other results; repeat it first")
    assert explain(save(*shlex.split(command), "--no-figures")).code == 0


@pytest.mark.release
def test_sweep_with_another_level_is_refused(run_cli, tmp_path):
    """A disarmed India changes the number of nuclear states, but not the effect of a tariff on it."""
    file = shutil.copytree(find_evidence_folder(), tmp_path / "mine") / "countries" / "IND.yaml"
    options = ["--outcome", "nuclear.end", "--evidence", "mine", "--no-figures"]
    run_cli("sweep", "status_quo", "--vary", "Vietnam.tariff=0,30", "--runs", "4", "--until", "2029", *options)
    path = str(sim.open_study("latest").path)
    assert run_cli("explain", path, "--year", "2028", *options).code == 0

    text = file.read_text(encoding="utf-8")
    armed = "nuclear_armed: {value: 1, low: 1, high: 1"
    file.write_text(text.replace(armed, armed.replace("1", "0")), encoding="utf-8")
    for year in ([], ["--year", "2028"]):
        refusal = run_cli("explain", path, *year, *options)
        assert refusal.code == 2
        assert "sweep.yaml --evidence mine" in refusal.err.replace('"', "")


def test_reworded_meaning_is_no_other_result(tmp_path):
    file = shutil.copytree(find_evidence_folder(), tmp_path / "seeds") / "parameters.yaml"
    text = file.read_text(encoding="utf-8")
    file.write_text(text.replace("median age", "the age of the middle person"), encoding="utf-8")
    studies = []
    for name, seeds in {"original": None, "repeat": file.parent}.items():
        study = sim.run("status_quo", runs=3, until=2027, evidence=seeds)
        studies.append(open_study(study.to_folder(tmp_path / name, figures=False)))
    assert not studies[0].table("numbers")["meaning"].equals(studies[1].table("numbers")["meaning"])
    (note,) = describe_reproduction(*studies)
    assert "agree with the original study" in note
