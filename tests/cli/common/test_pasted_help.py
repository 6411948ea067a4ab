"""The examples at the end of each command's help work when they are pasted. The manual's tests run those it shares."""

from __future__ import annotations

import json
import re
import shlex
import shutil
import socket
import warnings
from pathlib import Path
from urllib.request import urlopen

import pytest
import yaml
from explored import decode_explorer_page
from long_run import kill_process_group, start_pactsim

import sim
from sim.cli import main
from sim.cli.app import load_cli_command
from sim.common.schema.commands import COMMANDS
from sim.studies.sweeps.execution.dask_runner import start_local_dask_cluster

PACKAGE = Path(sim.__file__).parent

SERVES = re.compile(r"pactsim (dashboard|play|class(?! --print))")

RUN_ELSEWHERE = {
    "pactsim validate": "project/test_gallery.py::test_committed_gallery_is_up_to_date",
    "pactsim calibrate": "project/test_gallery.py::test_committed_gallery_is_up_to_date",
    "pactsim claims": "project/test_gallery.py::test_committed_gallery_is_up_to_date",
    "pactsim discover --debate C049 C033": "extras/analyses/discovery/test_debate.py::test_debate_is_saved_as_a_study",
    "pactsim sweep --resume results/sweep-coefficients-1a2b3c4d": (
        "cli/main_commands/test_sweep.py::test_killed_sweep_resumes_with_identical_tables"
    ),
}
"""The examples that take long, and the tests that run them."""

THEORIES = "pactsim claims --author theory"
VALIDATION = "pactsim validate --replicates 50 --json"
CALIBRATION = "pactsim calibrate --evidence my_seeds --draws 4096"
GRID = "pactsim sweep tariff_and_commitment"
SAMPLE = "pactsim sweep coefficients --points 64"
CLUSTER = "pactsim sweep coefficients --executor dask --scheduler tcp://10.0.0.1:8786"
HAVE_OWN_TESTS = (THEORIES, VALIDATION, CALIBRATION, GRID, SAMPLE, CLUSTER)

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
        if example in manual or example in RUN_ELSEWHERE or SERVES.match(example) or example in HAVE_OWN_TESTS:
            continue
        line = STUDY_NAME.sub(lambda match: studies[match[1]], example.removeprefix("pactsim "))
        options = next((text for start, text in SMALL_OPTIONS.items() if re.match(start, line)), "")
        result = run_cli(*shlex.split(line), *options.split())
        assert result.code == 0, f"{example}\n{result.err}"
        if line == "countries -o mine.csv":  # the next example needs an edit
            (tmp_path / "mine.csv").write_text("country,trust_in_us\nJapan,0.2\n", encoding="utf-8")


def test_tables_name_real_examples_and_tests():
    examples = {example for name in COMMANDS for example in list_examples(name)}
    assert {*RUN_ELSEWHERE, *HAVE_OWN_TESTS} <= examples
    assert {*PAGES, *GAMES} == set(filter(SERVES.match, examples))
    for file, test in (entry.split("::") for entry in RUN_ELSEWHERE.values()):
        assert f"def {test}(" in (Path(__file__).parents[2] / file).read_text("utf-8")


# --- Long simulations, with few runs ---


@pytest.fixture
def ask(run_cli):
    """A function that runs an example with further options, and returns its JSON."""

    def run(example, options=""):
        result = run_cli(*shlex.split(f"{example} {options} --no-figures --json")[1:])
        assert result.code == 0, result.err
        return json.loads(result.out)

    return run


@pytest.mark.release
def test_theories_are_tested_without_the_claims(ask):
    assert {row["claim"][0] for row in ask(THEORIES, "--runs 2 --workers 1")["claims"]} == {"T"}


@pytest.mark.release
def test_scorecard_has_the_given_runs(ask):
    study = sim.open_study(ask(VALIDATION, "--workers 1")["path"])
    assert (study.manifest.replicates, study.table("scorecard").empty) == (50, False)


@pytest.mark.release
def test_copy_of_the_evidence_is_calibrated(run_cli, ask):
    run_cli("evidence", "--copy", "my_seeds")
    study = sim.open_study(ask(CALIBRATION, "--runs 4")["path"])
    assert (study.manifest.options["draws"], study.table("coefficients").empty) == (4096, False)


@pytest.mark.release
@pytest.mark.parametrize(("example", "n_points"), [(GRID, 9 * 9), (SAMPLE, 64 * (2 * 25 + 2))])
def test_built_in_sweep_has_its_points(ask, example, n_points):
    study = sim.open_study(ask(example, "--runs 1 --until 2027 --workers 1")["path"])
    assert (study.table("worlds")["point"].nunique(), study.manifest.failures) == (n_points, 0)


@pytest.mark.release
@pytest.mark.end_to_end
def test_cluster_gives_the_local_results(ask):
    """A scheduler on the loopback interface takes the place of the one in the example."""
    small = "--points 2 --runs 1 --until 2027"
    with warnings.catch_warnings():
        warnings.simplefilter("ignore")  # Dask warns about briefly slow disks
        cluster = start_local_dask_cluster(1)
    with cluster:
        remote = ask(CLUSTER.replace("tcp://10.0.0.1:8786", cluster.scheduler_address), small)
    local = ask("pactsim sweep coefficients", f"{small} --workers 1 --results local")
    assert sim.open_study(remote["path"]).table("worlds").equals(sim.open_study(local["path"]).table("worlds"))


# --- Servers ---

PAGES = {
    "pactsim dashboard": ("status_quo", "asian_nato", ""),
    "pactsim dashboard us_retreat --against asian_nato": ("asian_nato", "us_retreat", ""),
    "pactsim dashboard my_idea.yaml --no-browser --port 8800": ("status_quo", "my_idea", ""),
    "pactsim play": ("status_quo", "asian_nato", "seat=JPN"),
    "pactsim play Vietnam": ("status_quo", "asian_nato", "seat=VNM"),
    "pactsim play pact_with_korea KOR": ("status_quo", "pact_with_korea", "seat=KOR"),
}
"""The baseline, the scenario and the fragment of the address."""

GAMES = {
    "pactsim class": ("class.yaml", {"phase": "lobby"}),
    "pactsim class monday.yaml --seats Japan,Vietnam,USA,China --minutes 5": (
        "monday.yaml",
        {"seats": ["JPN", "VNM", "USA", "CHN"], "minutes": 5},
    ),
    "pactsim class monday.yaml --beijing china_presses": ("monday.yaml", {"beijing": "china_presses"}),
}
"""The save file, and some of its settings."""


def serve(example, folder):
    """Start an example on a free port of the loopback interface. Return the address that it prints, and its page."""
    with socket.create_server(("127.0.0.1", 0)) as probe:
        port = probe.getsockname()[1]
    words = shlex.split(example)[1:]
    process = start_pactsim(*words, "--no-browser", "--host", "127.0.0.1", "--port", str(port), cwd=folder)
    try:
        line = process.stdout.readline().decode()
        assert f"//127.0.0.1:{port}/" in line, line or process.stderr.read()
        address = re.search(r"http\S+", line)[0]
        with urlopen(address, timeout=120) as response:
            return address, response.read().decode()
    finally:
        kill_process_group(process)


@pytest.mark.release
@pytest.mark.end_to_end
@pytest.mark.parametrize("example", PAGES)
def test_page_shows_its_scenarios(tmp_path, example):
    (tmp_path / "my_idea.yaml").write_text(FILES["my_idea.yaml"], encoding="utf-8")
    address, page = serve(example, tmp_path)
    names = [scenario["name"] for scenario in decode_explorer_page(page).data["scenarios"]]
    assert (*names, address.partition("#")[2]) == PAGES[example]


@pytest.mark.release
@pytest.mark.end_to_end
@pytest.mark.parametrize("example", GAMES)
def test_game_is_served_and_saved_with_its_settings(tmp_path, example):
    assert "<html" in serve(example, tmp_path)[1]
    file, settings = GAMES[example]
    game = yaml.safe_load((tmp_path / file).read_text("utf-8"))["game"]
    assert {name: game[name] for name in settings} == settings
