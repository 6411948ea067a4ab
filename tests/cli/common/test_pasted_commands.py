"""A command or an option in a message or on a screen does what the text says when it is pasted."""

from __future__ import annotations

import json
import re
import shlex
from pathlib import Path

import pandas as pd
import pytest
import yaml

from sim.cli.app import load_cli_command
from sim.errors import InputError
from sim.extras.analyses.advice.lever_files import read_lever_file
from sim.extras.analyses.advice.objectives import parse_goals_and_costs
from sim.extras.analyses.networks.io.loader import NetworkFileLoader
from sim.extras.analyses.tipping.experiment import build_experiment
from sim.policy.builtin import BUILTIN_TYPES
from sim.scenario.loader import load_scenario
from sim.studies.analysis.outcome_resolvers import build_scenario_outcome_resolver

QUICK = "--runs 2 --until 2028 --workers 1 --no-figures"

pytestmark = pytest.mark.usefixtures("run_cli", "without_summaries")


def find(pattern, text):
    """Return what a pattern captures in a text, whose lines may be wrapped."""
    match = re.search(pattern, " ".join(text.split()))
    assert match, text
    return match[1]


def read_error(function, *arguments):
    with pytest.raises(InputError) as caught:
        function(*arguments)
    return str(caught.value)


def write(name, *lines):
    Path(name).write_text("\n".join(lines), encoding="utf-8")
    return Path(name)


@pytest.fixture
def run(run_cli):
    """A function that runs a line as a shell splits it, and checks its exit code."""

    def run_line(line, code=0):
        result = run_cli(*shlex.split(line.removeprefix("pactsim ")))
        assert result.code == code, f"{line}\n{result.err}"
        return result

    return run_line


def read_manifest(result):
    return json.loads(Path(json.loads(result.out)["path"], "manifest.json").read_text("utf-8"))


# --- Networks ---


def make_loader(options):
    """Return the reader of files that the options of a network command give."""
    given = load_cli_command("balance").make_context("balance", shlex.split(options)).params
    return NetworkFileLoader.from_options(None, given["columns"], given["name"], given["rows"])


def list_friends(options, *lines):
    names, signs = make_loader(options).read_ties(write("ties.csv", *lines), signed=False)
    return {f"{names[a]}-{names[b]}" for a, b in zip(*signs.nonzero(), strict=True) if a < b}


@pytest.mark.parametrize("command", ["balance", "landscape", "stability"])
@pytest.mark.parametrize(
    ("option", "example", "lines", "friends"),
    [
        ("--columns", "a=exporter,b=importer", ["via,exporter,importer", "India,Japan,USA"], {"Japan-USA"}),
        ("--name", "Korea=KOR", ["a,b", "Korea,USA", "North Korea,China"], {"KOR-USA", "China-North Korea"}),
        ("--rows", "flowCode=X", ["a,b,flowCode", "Japan,USA,X", "Japan,China,M"], {"Japan-USA"}),
    ],
)
def test_option_in_the_help_selects_the_ties(run, command, option, example, lines, friends):
    assert find(rf"{option} \S+ .*? such as (\S+)", run(f"{command} --help").out) == example
    assert list_friends(f"{option} {example}", *lines) == friends


def test_option_gives_the_other_reading_of_a_name():
    loader = make_loader("")
    loader.read_ties(write("ties.csv", "a,b", "Korea,China"), signed=False)
    option = find(r'to change this: (--name ".*?")', " ".join(loader.collect_notes()))
    assert list_friends(option, "a,b", "Korea,China") == {"China-North Korea"}


def test_option_decides_a_name_that_another_file_makes_ambiguous():
    def read_signs(options):
        rivals = write("rivals.csv", "a,b", "South Korea,North Korea")
        names, signs = make_loader(options).read_ties(write("allies.csv", "a,b", "USA,Korea"), rivals=rivals)
        return dict(zip(names, signs[names.index("USA")], strict=True))

    option = find(r"choose one, for example with (.*)", read_error(read_signs, ""))
    chosen = find(r"=(.*)\"", option)
    assert [name for name, sign in read_signs(option).items() if sign == 1] == [chosen]


@pytest.mark.parametrize(
    ("lines", "pattern", "propensity"),
    [
        (["a,b,propensity,trade flow", "A,B,3,gross exports", "A,B,5,imports"], r"select one with (.*)", 3),
        (["a,b,ideal point distance", "A,B,3"], r"further apart, use (--columns .*)", -3),
    ],
)
def test_option_selects_the_values_of_pairs(lines, pattern, propensity):
    file = write("pairs.csv", *lines)
    loader = NetworkFileLoader(None, columns={"propensity": lines[0].split(",")[2]})
    try:
        loader.read_propensities(file, ["A", "B"])
        message = " ".join(loader.collect_notes())
    except InputError as error:
        message = str(error)
    assert make_loader(find(pattern, message)).read_propensities(file, ["A", "B"])[0, 1] == propensity


# --- Other analyses ---


def test_candidates_of_a_coalition_are_examined(run):
    assert "such as AUS,JPN,PHL." in " ".join(run("coalitions --help").out.split())
    option = find(r"such as (--among AUS,JPN,PHL)", run("coalitions status_quo", code=2).err)
    answer = json.loads(run(f"coalitions status_quo {option} --no-figures --json").out)
    assert answer["membership"] == ["AUS", "JPN", "PHL"]


def test_missing_goal_and_cost_can_be_pasted_into_any_shell():
    resolver, levers = build_scenario_outcome_resolver(load_scenario("asian_nato")), read_lever_file("us")
    options = re.findall(r"costs; for example (--.*)", read_error(parse_goals_and_costs, [], [], resolver, levers))
    assert "'" not in "".join(options)  # cmd.exe has only double quotes
    costs, goals = (shlex.split(option)[1:] for option in options)
    objectives = parse_goals_and_costs(goals, costs, resolver, levers)
    assert [objective.text for objective in objectives] == ["lower wars.sum", "lower trade_loss.mean"]


def test_conditions_of_a_threshold_are_accepted():
    def build(until, baseline=None):
        baseline = baseline and load_scenario(baseline)
        return build_experiment(until, ["pact.preparedness"], load_scenario("asian_nato"), baseline)

    change = "MEAN(CHANGE(side.end)) > 0.05"
    assert build(change, find(r"such as --against (status_quo)", read_error(build, change))).condition.is_change
    example = find(r"compare it, as in (P\(.*)", read_error(build, "P(alignment.Japan) >= 0.5"))
    assert str(build(example).condition) == "P(alignment.end.JPN > 0.4) >= 0.5"
    suffix = find(r"add (@2030) to the outcome", read_error(build, "2030"))
    assert build(f"MEAN(crises{suffix}) > 1").condition.outcome.until == 2030


# --- Commands ---


@pytest.mark.parametrize(
    ("screen", "count"),
    [
        ("countries", 4),
        ("countries Korea", 3),
        ("countries --all", 2),
        ("evidence", 3),
        ("evidence JPN", 1),
        ("evidence 'domestic politics'", 1),
        ("history", 1),
        ("levers", 1),
        ("levers institution", 1),
    ],
)
@pytest.mark.slow
def test_commands_on_a_screen_of_inputs_run(run, screen, count):
    commands = re.findall(r"pactsim [a-z]+(?: [^\s;`)]+)*", run(screen).out)
    assert len(commands) >= count
    for command in commands:
        is_simulation = command.split()[1] in ("compare", "sweep")
        assert "no effect" not in run(f"{command} {QUICK * is_simulation}").err


@pytest.mark.slow
@pytest.mark.parametrize(
    ("mistake", "pattern", "kind", "scenarios"),
    [
        ("compare status_quo", r"a change, such as: (.*);", "compare", 2),
        ("compare status_quo", r"to simulate one: (.*)", "run", 1),
        ("sweep", r"or --resume; for example: (.*)", "sweep", 1),
        ("sweep hub_exit", r"what to vary; for example: (.*)", "sweep", 1),
        ("plot hub_exit", r"plot a scenario: (.*)", "run", 1),
        ("story hub_exit", r"one run of it, use: (.*)", "run", 1),
    ],
)
def test_command_in_a_refusal_makes_its_study(run, mistake, pattern, kind, scenarios):
    command = find(pattern, run(mistake, code=2).err)
    manifest = read_manifest(run(f"{command} {QUICK} --json"))
    assert (manifest["kind"], len(manifest["scenarios"])) == (kind, scenarios)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("first", "second", "pattern", "setting", "value"),
    [
        ("horizon: 2027", "horizon: 2028", r"use (--until \d+) to lengthen", "horizon", {"start": 2026, "end": 2028}),
        ("horizon: 2027", "horizon: 2028", r"or (--until \d+) to shorten", "horizon", {"start": 2026, "end": 2027}),
        ("step: 1", "step: 1/3", r"use (--set step=\S+) to give", "step", pytest.approx(1 / 3)),
        ("seed: 1", "seed: 2", r"same value, or use \S+ \S+ or (.*)", "seed", 2),
        ("draws: central", "draws: prior", r"same value, or use (\S+ \S+)", "draws", "central"),
    ],
)
def test_option_makes_two_scenarios_comparable(run, first, second, pattern, setting, value):
    for name, line in (("a.yaml", first), ("b.yaml", second)):
        write(name, "extends: status_quo", line, "" if setting == "horizon" else "horizon: 2027")
    command = "compare a.yaml b.yaml --runs 2 --workers 1 --no-figures --json"
    manifest = read_manifest(run(f"{command} {find(pattern, run(command, code=2).err)}"))
    assert [scenario[setting] for scenario in manifest["scenarios"].values()] == [value, value]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("line", "pattern"),
    [
        ("add: [MNG]", r"other countries: add (--set add\+=\w+)"),
        ("horizon: 2028", r"not 2027: add (--until \d+)"),
        ("step: 1/3", r"another time step: add (--set step=[\d./]*\d)"),
    ],
)
def test_option_brings_a_skipped_scenario_into_a_ranking(run, line, pattern):
    Path("ideas").mkdir()
    write("base.yaml", "extends: status_quo", "horizon: 2027")
    write("ideas/usual.yaml", "extends: ../base.yaml", "policies: [{type: tariff, change: 10}]")
    write("ideas/odd.yaml", "extends: ../base.yaml", "policies: [{type: tariff, change: 20}]", line)
    command = "compare ideas --baseline base.yaml --runs 2 --workers 1 --no-figures"
    first = run(command)
    manifest = read_manifest(run(f"{command} {find(pattern, first.err + first.out)} --json"))
    assert sorted(manifest["scenarios"]) == ["base", "odd", "usual"]


@pytest.mark.parametrize("kind", BUILTIN_TYPES, ids=lambda kind: kind.__name__)
def test_command_on_the_page_of_a_policy_gives_its_example(run, kind):
    example = yaml.safe_load(kind.example)
    page = run(f"levers {example['type']}").out.replace("\\\n", "")
    words = shlex.split(re.search(r"pactsim compare status_quo (.*)", page)[1])
    (pasted,) = load_scenario("status_quo", words[1::2]).policies
    (written,) = load_scenario({"extends": "status_quo", "policies": [example]}).policies
    assert pasted.model_dump(exclude={"id"}) == written.model_dump(exclude={"id"})


def test_file_name_in_place_of_a_folder_is_written(run):
    name = find(r"give a file name such as (\S+)", run("countries -o .", code=2).err)
    run(f"countries -o {name}")
    assert "Japan" in Path("mine.csv").read_text("utf-8-sig")


@pytest.mark.slow
def test_command_runs_with_a_copy_of_the_evidence(run):
    command = find(r"then run: (.*)", run("evidence --copy 'my seeds'").out)
    assert shlex.split(command) == ["pactsim", "--evidence", "my seeds", "run", "status_quo"]
    run(f"{command} {QUICK}")


@pytest.mark.slow
def test_option_loads_the_file_that_a_study_used(run):
    outcome = 'sim.Outcome("worry.end", "Worry", "share", "countries", "trust", "end", "mean")'
    write("my outcomes.py", "import sim", f"worry = {outcome}")
    run(f"run status_quo --levers 'my outcomes.py' {QUICK}")
    option = find(r"; add (--levers .*)", run("run --from latest", code=2).err)
    run(f"run --from latest {option} --no-figures")
    option = find(r"to include it, add (--levers .*?py\S?)", run("export --table tidy -o first").err)
    assert "omitted" not in run(f"export --table tidy -o second {option}").err


@pytest.mark.slow
def test_outcomes_of_a_power_are_measured(run):
    command = f"sweep status_quo --vary tariff=0,50 {QUICK}"
    option = find(r"on request; use (--outcome \S+)", run(f"{command} --country China", code=2).err)
    screen = run(f"{command} {option}").out
    assert "GDP" in screen
    assert "China" in screen


@pytest.mark.slow
@pytest.mark.parametrize(
    ("outcome", "heading"),
    [("pact.ever", "at any time"), ("economic_loss", "Economic loss"), ("crises@2030", "2030")],
)
def test_outcome_in_a_hint_is_shown(run, compared, outcome, heading):
    assert heading in run(f"results {compared.folder.as_posix()} --outcome {outcome}").out


@pytest.mark.slow
def test_option_shows_a_single_year(run, compared):
    command = f"results {compared.folder.as_posix()}"
    option = find(r"For a single year: (--outcome \S+)", run(f"{command} --outcome hazard").out)
    assert "in 2036" in run(f"{command} {option}").out


@pytest.mark.slow
def test_option_explains_one_flashpoint(run):
    command = f"explain asian_nato Japan --against status_quo {QUICK}"
    option = find(r"for one flashpoint, use (--outcome \S+)", run(f"{command} --outcome crises").err)
    result = run(f"{command} {option}")
    assert "East China Sea" in result.out
    assert "not measured by country" not in result.err


@pytest.mark.slow
def test_quantity_in_the_codebook_is_in_its_table(compared):
    assert "theatre.pact_in_force" in set(pd.read_parquet(compared.folder / "tables" / "paths.parquet")["quantity"])
