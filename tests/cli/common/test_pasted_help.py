"""The examples at the end of each command's help work when they are pasted. The manual's tests run those it shares."""

from __future__ import annotations

import re
import shlex
import shutil
from pathlib import Path

import pytest

import sim
from sim.cli import main
from sim.cli.app import load_cli_command
from sim.common.schema.commands import COMMANDS

PACKAGE = Path(sim.__file__).parent

ONLY_PARSED = re.compile(
    r"pactsim (dashboard|play|class(?! --print)|validate|calibrate|sweep (coefficients|tariff_and_commitment))"
    r"|--(author|debate|resume|scheduler)"
)
"""These start a server, take long, or need a cluster or an interrupted sweep."""

SIMULATE = "--workers 1 --no-figures --runs 2"
SMALL_OPTIONS = {
    "advise": f"{SIMULATE} --evaluations 4 --verify 2 --until 2028",
    "claims": SIMULATE,
    "compare": f"{SIMULATE} --quick --until 2028",
    "explain (?!latest|.*2035)": f"{SIMULATE} --until 2028",
    "explain .*2035": SIMULATE,
    "forced-choice": "--runs 2",
    "plot (?!.*--(figure|outcome))": "--figure paths",
    "run (?!--from)": f"{SIMULATE} --quick --until 2028",
    "sweep": f"{SIMULATE} --until 2030",
    "tipping": f"{SIMULATE} --points 3 --set horizon=2028",
    "balance|coalitions|discover|explain|landscape|run|sensitivity|stability|story": "--no-figures",
}
"""The first entry that matches an example gives the options that keep it quick."""

FILES = {
    "my_idea.yaml": "extends: asian_nato",
    "my_scenarios/higher.yaml": "extends: asian_nato\npolicies: [{type: tariff, change: 25}]",
    "my_sweep.yaml": "extends: status_quo",
    "my_levers.py": '''
from typing import ClassVar, Literal
from sim.policy import Policy

class Blockade(Policy):
    """A blockade."""
    example: ClassVar[str] = "{type: blockade, start: 2027}"
    type: Literal["blockade"]

    def apply(self, levers, grid):
        levers.coercion *= 2
''',
    "actors.csv": "actor,strength,spoils\nUSA,1,2\nJPN,2,2\nCHN,3,2",
    "propensities.csv": "a,b,propensity\nUSA,JPN,4\nUSA,CHN,2\nJPN,CHN,1",
    "alliances.csv": "a,b\nUSA,JPN",
    "rivalries.csv": "a,b,start,end\nUSA,CHN,1900,1920",
    "votes.csv": "state,other,agreement\nUSA,JPN,1\nUSA,CHN,-1\nJPN,CHN,-1",
    "worths.csv": "a,b,worth\nUSA,JPN,3\nUSA,CHN,3\nJPN,CHN,3",
}
STUDIES = {
    "run": "run us_retreat --runs 2",
    "sweep": "sweep status_quo asian_nato --vary tariff=0:50 --runs 4",
    "compare": "compare status_quo asian_nato --runs 8 --set pact.in_force=true",
}
STUDY_NAME = re.compile(r"\b(run|sweep|compare|claims)-\S*[0-9a-f]{8}|STUDY")


def list_examples(name):
    """Return the commands in a help text, as a shell joins their lines."""
    return re.findall(r"pactsim .*", re.sub(r"\\\n +", "", load_cli_command(name).epilog))


@pytest.mark.parametrize("name", COMMANDS)
def test_every_example_is_a_whole_command(name):
    examples = list_examples(name)
    assert examples
    for example in examples:
        words = shlex.split(example)[1:]
        load_cli_command(words[0]).make_context(words[0], words[1:])  # raises for a wrong option or value
    continued = re.findall(r"(?m)^.*[^\\\n]\n +[-\"].*", load_cli_command(name).epilog)
    assert continued == [], "a line that continues a command must follow a backslash"


@pytest.fixture(scope="module")
def prepared(tmp_path_factory):
    """A folder with the files and the kinds of study that the examples name."""
    folder = tmp_path_factory.mktemp("examples")
    for name, text in FILES.items():
        (folder / name).parent.mkdir(exist_ok=True)
        (folder / name).write_text(f"{text}\n", encoding="utf-8")
    with pytest.MonkeyPatch.context() as patch:
        patch.chdir(folder)
        for line in STUDIES.values():
            assert main([*line.split(), "--until", "2028", "--workers", "1", "--no-figures"]) == 0
    shutil.copytree(next(folder.glob("results/run-*")), folder / "colleague")
    return folder


@pytest.mark.release
@pytest.mark.parametrize("name", COMMANDS)
def test_every_example_runs(run_cli, prepared, tmp_path, name):
    manual = {line for page in PACKAGE.glob("docs/*.md") for line in page.read_text("utf-8").splitlines()}
    shutil.copytree(prepared, tmp_path, dirs_exist_ok=True)
    if name == "new":
        for file in tmp_path.glob("my_*.yaml"):
            file.unlink()
    studies = {kind: next(tmp_path.glob(f"results/{kind}-*")).name for kind in STUDIES}
    studies |= {None: studies["sweep"], "claims": studies["run"]}

    for example in list_examples(name):
        if example in manual or ONLY_PARSED.search(example):
            continue
        line = STUDY_NAME.sub(lambda match: studies[match[1]], example.removeprefix("pactsim "))
        options = next((text for start, text in SMALL_OPTIONS.items() if re.match(start, line)), "")
        result = run_cli(*shlex.split(line), *options.split())
        assert result.code == 0, f"{example}\n{result.err}"
        if line == "countries -o mine.csv":  # the next example needs an edit
            (tmp_path / "mine.csv").write_text("country,trust_in_us\nJapan,0.2\n", encoding="utf-8")
