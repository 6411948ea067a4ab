"""A command or an option in a message or on a screen does what the text says when it is pasted."""

from __future__ import annotations

import html
import json
import multiprocessing
import re
import shlex
import shutil
import signal
from pathlib import Path

import pandas as pd
import pytest
import yaml
from archives import extract_archive

import sim
from sim.api.reporter import LoggingProgressReporter
from sim.cli.app import load_cli_command
from sim.common.schema.manifest import MODEL_VERSION
from sim.common.utils.parallel import DAEMONIC_PROCESS_MESSAGE, WORKER_KILLED_MESSAGE
from sim.errors import InputError
from sim.extras.analyses.advice.lever_files import read_lever_file
from sim.extras.analyses.advice.objectives import parse_goals_and_costs
from sim.extras.analyses.networks.io.loader import NetworkFileLoader
from sim.extras.analyses.tipping.experiment import build_experiment
from sim.output.sweep.page import render_sweep_summary
from sim.pipeline.commands.selection import select_scenarios
from sim.pipeline.question import QuestionSession
from sim.pipeline.stages.save import write_summary_markdown
from sim.policy.builtin import BUILTIN_TYPES
from sim.scenario.loader import load_scenario
from sim.studies.analysis.loader import load_stored_study_results
from sim.studies.analysis.outcome_resolvers import build_scenario_outcome_resolver
from sim.studies.sweeps.execution.checkpoint import SweepCheckpoint

QUICK = "--runs 2 --until 2028 --workers 1 --no-figures"
SERIAL = "--workers 1 --no-figures"
RELEASED = Path(__file__).parents[2] / "released"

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

    def run_line(line, code=0, **options):
        result = run_cli(*shlex.split(line.removeprefix("pactsim ")), **options)
        assert result.code == code, f"{line}\n{result.err}"
        return result

    return run_line


def read_manifest(result):
    return json.loads(Path(json.loads(result.out)["path"], "manifest.json").read_text("utf-8"))


def open_study(result):
    return sim.open_study(json.loads(result.out)["path"])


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


@pytest.mark.slow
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


@pytest.mark.slow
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


@pytest.mark.sample(3)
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
@pytest.mark.sample(3)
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


@pytest.mark.sample(3)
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
@pytest.mark.sample(3)
@pytest.mark.parametrize(
    ("line", "pattern"),
    [
        ("add: [MNG, LAO]", r"other countries: add (--set add\+=[\w,]+)"),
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


@pytest.mark.release
@pytest.mark.parametrize(("setting", "value"), [("seed", 5), ("draws", "central"), ("replicates", 3)])
def test_option_brings_a_file_with_other_runs_into_the_ranking_of_all(run, setting, value):
    Path("scenarios").mkdir()
    write("scenarios/mine.yaml", "extends: asian_nato", f"{setting}: {value}")
    _, skipped = select_scenarios(QuestionSession(LoggingProgressReporter(False)), [], include_all=True)
    option = find(r"other runs: add (.*)", skipped["mine"])
    scenarios = read_manifest(run(f"compare --all --runs 2 --until 2027 {SERIAL} {option} --json"))["scenarios"]
    assert [scenarios[name][setting] for name in ("status_quo", "mine")] == [value, value]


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
@pytest.mark.release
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
@pytest.mark.release
def test_option_explains_one_flashpoint(run):
    command = f"explain asian_nato Japan --against status_quo {QUICK}"
    option = find(r"for one flashpoint, use (--outcome \S+)", run(f"{command} --outcome crises").err)
    result = run(f"{command} {option}")
    assert "East China Sea" in result.out
    assert "not measured by country" not in result.err


@pytest.mark.slow
def test_quantity_in_the_codebook_is_in_its_table(compared):
    assert "theatre.pact_in_force" in set(pd.read_parquet(compared.folder / "tables" / "paths.parquet")["quantity"])


@pytest.mark.slow
@pytest.mark.sample(3)
@pytest.mark.parametrize(
    ("command", "code", "pattern"),
    [
        ("explain status_quo Laos", 2, r"add it with (--set \S+)"),
        ("sweep uncertain.yaml", 2, r"add it with (--set \S+)"),
        ("compare status_quo dropped.yaml", 0, r"to include LAO, use (--set \S+)"),
        ("run status_quo --set Laos.trust_in_us=0.9 --set drop+=Laos", 0, r"To simulate LAO, add (--set \S+)\."),
        ("sweep status_quo --vary Laos.tariff=0,50 --set drop+=Laos", 0, r"To simulate LAO, add (--set \S+)\."),
    ],
)
def test_option_adds_the_missing_country(run, command, code, pattern):
    design = "design: {type: latin_hypercube, points: 2}"
    write("uncertain.yaml", "base: status_quo", "uncertainties: {countries.LAO.hub_trust: evidence}", design)
    write("dropped.yaml", "extends: status_quo", "countries: {LAO: {trust_in_us: 0.9}}", "drop: [LAO]")
    first = run(f"{command} {QUICK}", code)
    result = run(f"{command} {QUICK} {find(pattern, first.err + first.out)} --json")
    assert {"LAO" in scenario["include"] for scenario in read_manifest(result)["scenarios"].values()} == {True}
    assert "not included" not in result.err


def test_option_adds_a_country_to_the_list(run):
    screen = run("countries").out
    assert "Brunei" not in screen
    assert "Brunei" in run(f"countries {find(r'Not in this scenario: .*? [(](--set add.=BRN)', screen)}").out


@pytest.mark.slow
def test_option_selects_countries_in_place_of_a_table(run):
    option = find(r"outcomes, use (.*)", run(f"run status_quo --countries 'Japan,South Korea' {QUICK}", code=2).err)
    screen = run(f"run status_quo {option} {QUICK}").out
    assert [name for name in ("Japan", "South Korea", "Thailand") if name in screen] == ["Japan", "South Korea"]


@pytest.mark.slow
def test_command_compares_an_edited_table(run):
    command = find(r"before and after: (.*)", run("countries -o 'my table.csv'").out)
    write("my table.csv", "country,trust_in_us", "Japan,0.9")
    before, after = read_manifest(run(f"{command} {QUICK} --json"))["scenarios"].values()
    assert ("JPN" in before["countries"], after["countries"]["JPN"]["hub_trust"]) == (False, 0.9)


def test_commands_check_a_copy_and_a_plugin(run):
    assert "Asian NATO" in run(find(r"then run: (.*)", run("new 'my copy.yaml' --copy asian_nato").out)).out
    write("my outcomes.py", "raise ValueError('it was loaded')")
    command = find(r"uses it: (.*)", run("check 'my outcomes.py'", code=2).err)
    assert "it was loaded" in run(command.replace("SCENARIO", "status_quo"), code=2).err


@pytest.mark.slow
@pytest.mark.release
def test_sweep_on_the_page_of_a_policy_runs_from_zero_to_its_example(run):
    n_sweeps = 0
    for kind in BUILTIN_TYPES:
        example = yaml.safe_load(kind.example)
        for command in re.findall(r"pactsim sweep .*", run(f"levers {example['type']}").out):
            ((path, values),) = open_study(run(f"{command} {QUICK} --json")).table("points").filter(like=".").items()
            (written,) = load_scenario({"extends": "status_quo", "policies": [example]}).policies
            assert list(values) == [0, getattr(written, path.rpartition(".")[2])], command
            n_sweeps += 1
    assert n_sweeps


@pytest.mark.slow
@pytest.mark.release
def test_intervention_gives_its_share_of_runs(run):
    command = f"explain asian_nato Japan --runs 20 --until 2028 {SERIAL}"
    rows = re.findall(r"(\d+%)\n +(--set .*)", run(command).out)
    assert rows
    for share, options in rows:
        assert find(r"willing to sign the pact in (\S+) of runs", run(f"{command} {options}").out) == share


@pytest.mark.slow
@pytest.mark.release
def test_options_make_a_sweep_measure_an_outcome(run):
    command = f"sweep status_quo --vary tariff=0,50 {QUICK}"
    run(command)
    option = find(r"run it again with (--outcome [\w.@]+)", run("results latest --outcome 'trust of India'", 2).err)
    run(f"{command} {option}")
    screen = run("results latest --outcome 'trust of India'").out
    assert "India" in screen
    option = find(r"For a single year, sweep with (--outcome \S+)", screen)
    assert "trust.end" in option
    run(f"{command} {option}")
    assert re.search(r"trust\.end.* in 2028", " ".join(run(f"results latest {option}").out.split()))


@pytest.mark.slow
@pytest.mark.release
def test_option_gives_a_ranking_its_yearly_tables(run):
    Path("ideas").mkdir()
    for change in (10, 20):
        write(f"ideas/plus_{change}.yaml", "extends: status_quo", f"policies: [{{type: tariff, change: {change}}}]")
    command = f"compare ideas {QUICK}"
    run(command)
    option = find(r"compare again with (--keep \d+)", run("results latest --country Korea").out)
    assert "paths" in open_study(run(f"{command} {option} --json")).tables
    assert "no yearly tables" not in run("results latest --country Korea").out


@pytest.mark.slow
def test_commands_under_the_list_of_scenarios_take_a_name(run):
    screen = run("scenarios").out.replace("NAME", "hub_exit")
    compare, copy = re.findall(r"(?m)^(?:Run|Edit): +(.*)", screen)
    assert list(read_manifest(run(f"{compare} {QUICK} --json"))["scenarios"]) == ["status_quo", "hub_exit"]
    run(copy)
    assert load_scenario("mine.yaml").policies == load_scenario("hub_exit").policies


@pytest.mark.slow
@pytest.mark.release
def test_commands_lead_from_a_sweep_to_a_claim_and_its_experiment(run):
    study = open_study(run("sweep tariff_and_commitment --runs 1 --until 2027 --workers 1 --no-figures --json"))
    claim = find(r"Related claims: .*? \(`(.*?)`\)", render_sweep_summary(load_stored_study_results(study.store), []))
    assert "C002" in run(claim).out.splitlines()[0]
    command = re.search(r"Test this claim: +(.*)", run("evidence C011").out)[1]
    assert [row["claim"] for row in json.loads(run(f"{command} --runs 2 {SERIAL} --json").out)["claims"]] == ["C011"]


@pytest.mark.slow
@pytest.mark.release
def test_command_reverses_a_comparison(run):
    command = re.search(r"Reverse: (.*)", run(f"compare asian_nato status_quo {QUICK} --details").out)[1]
    assert list(read_manifest(run(f"{command} {QUICK} --json"))["scenarios"]) == ["status_quo", "asian_nato"]


@pytest.mark.slow
@pytest.mark.parametrize("command", ["compare status_quo tariffs_rise", "sweep status_quo --vary tariff=0,50"])
def test_command_varies_a_study_before_it_is_explained(run, inputs, command):
    run(f"{command} {QUICK} {EVIDENCE}")
    advice = find(r"vary it first: (.*)", run(f"explain latest --seed 7 {EVIDENCE}", code=2).err)
    manifest = read_manifest(run(f"{advice} {SERIAL} --json"))
    assert_uses_inputs(manifest, has_plugin=False)
    assert (manifest["kind"], manifest["seed"]) == (command.split()[0], 7)


@pytest.mark.slow
@pytest.mark.release
def test_option_explains_the_effect_of_the_varied_values(run):
    study = open_study(run(f"sweep status_quo --vary tariff=0,50 {QUICK} --json"))
    command = f"explain {study.path.name} Japan --scenario status_quo {SERIAL}"
    option = find(r"for their effect, add (--outcome \w+)", run(command).err)
    assert "effect_parts" in open_study(run(f"{command} {option} --json")).tables


# --- Figures ---


def read_figure(result):
    """Return the texts of the SVG file that a command has written."""
    (file,) = Path().rglob("*.svg")
    assert file.name in result.out
    return html.unescape(file.read_text("utf-8"))


@pytest.mark.slow
def test_command_plots_the_assumptions_of_a_comparison(run):
    run(f"compare status_quo us_retreat --runs 60 --until 2029 {SERIAL} --results 'my results'")
    command = find(r"matter in this study, use: (.*)", run("sensitivity latest --results 'my results'", code=2).err)
    assert "crises" in read_figure(run(f"{command} --format svg")).lower()


@pytest.mark.slow
def test_command_plots_the_years_of_a_mean(run):
    outcome = 'sim.Outcome("worry.mean", "Worry", "share", "countries", "trust", "mean", "mean")'
    write("worry.py", "import sim", f"worry = {outcome}")
    run(f"run status_quo --levers worry.py {QUICK}")
    command = find(r"For single years: (pactsim plot STUDY --outcome \S+)", run("results latest --outcome worry").out)
    figure = read_figure(run(f"{command.replace('STUDY', 'latest')} --format svg"))
    assert [text for text in ("Worry", "2028") if text not in figure] == []


@pytest.mark.release
def test_command_draws_figures_in_the_format_that_tables_lack(run):
    command = find(r"For figures, run '(.*)'", run("run status_quo --format pdf", code=2).err)
    run(f"run status_quo {QUICK}")
    run(command)
    assert {file.read_bytes()[:4] for file in Path("results").rglob("*.pdf")} == {b"%PDF"}


# --- Commands that repeat a study ---

EVIDENCE = "--evidence 'my seeds'"
PLUGIN = [
    "import sim",
    "from pathlib import Path",
    "label = Path('label.txt').read_text('utf-8')",
    'worry = sim.Outcome("worry.end", label, "share", "countries", "trust", "end", "mean")',
]


@pytest.fixture
def inputs(run):
    """The options that load edited evidence, and a plugin that reads a file."""
    run("evidence --copy 'my seeds'")
    file = Path("my seeds/countries/JPN.yaml")
    write(file, file.read_text("utf-8").replace("name: Japan", "name: Nippon"))
    write("label.txt", "Worry")
    write("my outcomes.py", *PLUGIN)
    return f"{EVIDENCE} --levers 'my outcomes.py'"


def assert_uses_inputs(manifest, *, has_plugin=True):
    assert "Nippon" in json.dumps(manifest)
    assert ("my outcomes.py" in [record["file"] for record in manifest["levers"]]) == has_plugin


def interrupt(run, command):
    """Run a sweep until it has saved two runs, and return its message."""
    write_unit = SweepCheckpoint.write_unit

    def write_and_interrupt(*arguments):
        write_unit(*arguments)
        signal.raise_signal(signal.SIGINT)

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr("sim.studies.sweeps.reading.loader.choose_worlds_per_unit", lambda *_: 2)
        patch.setattr(SweepCheckpoint, "write_unit", write_and_interrupt)
        return run(f"{command} {QUICK}", code=130).err


@pytest.mark.slow
@pytest.mark.release
def test_commands_repeat_the_experiment_of_a_claim(run, inputs):
    command = f"claims C011 --why --runs 20 --seed 3 {SERIAL} {EVIDENCE}"
    screen = run(command).out
    (claimed,) = json.loads(run(f"{command} --json").out)["claims"]
    result = run(f"{find(r'To repeat it by hand: (.*?) Stated in', screen)} {SERIAL} --quick --json")
    assert_uses_inputs(read_manifest(result), has_plugin=False)
    rows = open_study(result).table("comparison").query("outcome == 'pact_in_force.ten_years' and scope == 'all'")
    assert list(rows[["level_a", "level_b"]].iloc[0]) == pytest.approx(
        [claimed["level_without"], claimed["level_with"]]
    )
    assert json.loads(run(f"{find(r'Again: (.*)', screen)} {SERIAL} --json").out)["claims"] == [claimed]
    assert len(list(Path("results").glob("claims-*"))) == 1


@pytest.mark.release
def test_commands_in_a_report_repeat_and_explain_its_study(run):
    study = open_study(run(f"compare status_quo tariffs_rise {QUICK} --seed 3 --json"))
    run("report latest -o report.html")
    page = html.unescape(Path("report.html").read_text("utf-8"))
    why = re.search(r"Why: <code>(pactsim explain \w+ Japan)</code>", page)[1]
    assert "Japan" in run(f"{why} {SERIAL}").out.splitlines()[0]
    commands = re.findall(r"pactsim (?:compare status_quo|run --from) [^<\n]*", page)
    assert {command.split()[1] for command in commands} == {"compare", "run"}
    expected = study.table("comparison")
    for command in commands:
        repeated = open_study(run(f"{command} {SERIAL} --json"))
        pd.testing.assert_frame_equal(repeated.table("comparison"), expected)


@pytest.mark.slow
def test_command_keeps_the_run_that_a_story_needs(run, inputs):
    run(f"run status_quo --keep 1 {QUICK} {inputs}")
    command = find(r"again with: (.*)", run("story latest --run 2", code=2).err)
    assert_uses_inputs(read_manifest(run(f"{command} {SERIAL} --json")))
    assert "run 2 " in run("story latest --run 2 --no-figures").out.lower()


@pytest.mark.slow
@pytest.mark.release
def test_command_follows_a_run_of_a_swept_scenario(run):
    study = open_study(run(f"sweep hub_exit --vary tariff=0,50 {QUICK} --json"))
    command = find(r"to follow one, use: (.*)", run(f"story {study.path.name}", code=2).err)
    manifest = read_manifest(run(f"{command} {SERIAL} --json"))
    assert (list(manifest["scenarios"]), manifest["replicates"]) == (["hub_exit"], 1)


@pytest.mark.slow
@pytest.mark.release
def test_command_widens_a_sweep_of_the_same_inputs(run, inputs):
    note = run(f"sweep status_quo --vary Korea.trade_dependence {QUICK} {inputs}").err
    result = run(f"{re.search(r'for larger changes, run: (.*)', note)[1]} {SERIAL} --json")
    assert_uses_inputs(read_manifest(result))
    assert open_study(result).table("points").filter(like="KOR").iloc[[0, -1], 0].tolist() == [0, 40]


@pytest.mark.slow
def test_commands_continue_and_repeat_an_interrupted_sweep(run, inputs):
    message = interrupt(run, f"sweep status_quo --vary tariff=0,50 {inputs} --results 'my results'")
    (folder,) = Path("my results").glob("sweep-*")
    screen = run(f"{find(r'continue with: (.*)', message)} {SERIAL} --details").out
    assert list(Path("my results").glob("sweep-*")) == [folder]
    expected = sim.open_study(folder).table("summary")
    shutil.rmtree(folder)
    repeated = run(f"{find(r'Again: (.*)', screen)} {SERIAL} --json")
    assert_uses_inputs(read_manifest(repeated))
    pd.testing.assert_frame_equal(open_study(repeated).table("summary"), expected)


@pytest.mark.slow
def test_sweep_is_not_resumed_without_its_evidence(run, inputs):
    interrupt(run, f"sweep status_quo --vary tariff=0,50 {EVIDENCE}")
    option = find(r"the same folder with (\S+),", run("sweep --resume latest", code=2).err)
    assert_uses_inputs(
        read_manifest(run(f"sweep --resume latest {option} 'my seeds' {SERIAL} --json")), has_plugin=False
    )


@pytest.mark.slow
def test_command_restarts_an_edited_ranking(run):
    Path("my ideas").mkdir()
    for change in (10, 20):
        write(f"my ideas/plus_{change}.yaml", "extends: status_quo", f"policies: [{{type: tariff, change: {change}}}]")
    interrupt(run, "compare 'my ideas'")
    write("my ideas/plus_20.yaml", "extends: status_quo", "policies: [{type: tariff, change: 30}]")
    command = find(r"repeat its command: (.*)", run("sweep --resume latest", code=2).err)
    assert read_manifest(run(f"{command} --json"))["scenarios"]["plus_20"]["policies"][0]["change"] == 30


@pytest.mark.slow
def test_commands_load_the_plugin_of_an_edited_sweep_and_restart_it(run, inputs):
    write("my idea.yaml", "extends: status_quo", "seed: 1")
    interrupt(run, f"sweep 'my idea.yaml' --vary tariff=0,50 {inputs}")
    write("my idea.yaml", "extends: status_quo", "seed: 2")
    resume = f"sweep --resume latest {EVIDENCE}"
    option = find(r"specify their files: (.*)", run(resume, code=2).err)
    command = find(r"restart with: (.*)", run(f"{resume} {option}", code=2).err)
    manifest = read_manifest(run(f"{command} {SERIAL} --json"))
    assert_uses_inputs(manifest)
    assert (manifest["seed"], manifest["replicates"]) == (2, 2)


@pytest.mark.slow
def test_command_exports_the_finished_runs_of_a_restarted_sweep(run, inputs):
    sweep = "sweep status_quo --vary tariff=0,50 --results 'my results'"
    interrupt(run, f"{sweep} {EVIDENCE}")
    command = re.search(r"can be read with: (.*)", run(f"{sweep} {QUICK}").err)[1]
    run(f"{command} -o kept")
    runs = pd.read_csv("kept/worlds.csv")
    assert runs[["point", "replicate"]].to_numpy().tolist() == [[0, 0], [0, 1]]


@pytest.mark.slow
def test_command_in_a_saved_sweep_repeats_it(run):
    study = open_study(run(f"sweep status_quo --vary tariff=0,50 {QUICK} --json"))
    expected, folder = study.table("worlds"), study.path.absolute()
    command = re.search(r"To repeat this sweep, run: (.*)", (folder / "sweep.yaml").read_text("utf-8"))[1]
    repeated = run(f"{command} {SERIAL} --json", cwd=folder)
    pd.testing.assert_frame_equal(sim.open_study(folder / json.loads(repeated.out)["path"]).table("worlds"), expected)


@pytest.mark.slow
@pytest.mark.release
def test_command_in_a_summary_completes_its_study(run, monkeypatch):
    monkeypatch.setattr("sim.pipeline.stages.save.write_summary_markdown", write_summary_markdown)
    run(f"compare asian_nato --set Japan.trust_in_us=0.3 {QUICK}")
    (folder,) = Path("results").glob("compare-*")
    assert not (folder / "tables" / "pact_effects.parquet").exists()
    run(re.search(r"To complete it: (.*)", (folder / "summary.md").read_text("utf-8"))[1].replace("\\", ""))
    assert (folder / "tables" / "pact_effects.parquet").exists()


@pytest.mark.release
def test_command_gives_the_study_that_a_first_story_runs(run):
    first = run("story --no-figures")
    shutil.rmtree("results")
    run(f"{find(r'this is run first: (pactsim compare .*? --runs [0-9]+)', first.err)} {SERIAL}")
    assert run("story --no-figures").out == first.out


@pytest.mark.release
def test_commands_under_the_scoreboard_give_the_reasons(run):
    screen = run("claims C011 C033 --runs 20 --workers 1").out
    (figure,) = Path("results").glob("claims-*/figures/scoreboard.svg")
    for text in (screen, html.unescape(figure.read_text("utf-8"))):
        command = find(r"(pactsim claims C\d+ --why)", text)
        assert "Stated in" in run(f"{command} --runs 2 {SERIAL}").out


@pytest.mark.slow
def test_threshold_in_per_cent_is_read_as_such(run):
    options = f"--vary Japan.trust_in_us --points 2 --runs 4 --set horizon.end=2028 {SERIAL}"
    first = run(f"tipping status_quo --until 'MEAN(trust.end.JPN) > 45' {options}")
    share = find(r"for per cent, write (\d+%)", first.err + first.out)
    pasted, plain = (
        open_study(run(f"tipping status_quo --until 'MEAN(trust.end.JPN) > {number}' {options} --json")).table(
            "thresholds"
        )
        for number in (share, 0.45)
    )
    pd.testing.assert_frame_equal(pasted, plain)


@pytest.mark.slow
@pytest.mark.release
def test_options_for_a_killed_worker_start_no_process(run, monkeypatch):
    monkeypatch.delattr(multiprocessing.process.BaseProcess, "start")
    option, keyword = re.search(r"use (--.*), or (.*) in Python", WORKER_KILLED_MESSAGE).groups()
    assert "2,000 runs" in run(f"run status_quo --runs 2000 --until 2027 --no-figures {option}").out
    assert keyword in DAEMONIC_PROCESS_MESSAGE
    assert eval(f"sim.run('status_quo', runs=2000, until=2027, {keyword})").manifest.replicates == 2000


# --- Studies of earlier releases ---


@pytest.fixture
def earlier(run):
    """Extract the stored studies of format 2 into `results/`."""
    extract_archive(RELEASED / "format_2.tar.xz", Path())


@pytest.mark.release
@pytest.mark.parametrize(
    ("command", "pattern", "kind"),
    [
        ("explain 0f94ad68", r"repeat it first: (.*)", "compare"),
        ("plot 0f94ad68 --figure assumptions --outcome crises", r"repeat it first: (.*)", "compare"),
        ("story 263beb3e", r"to follow one, use: (.*)", "run"),
    ],
)
def test_command_repeats_an_earlier_study_under_this_model(run, earlier, command, pattern, kind):
    manifest = read_manifest(run(f"{find(pattern, run(command, code=2).err)} --json"))
    assert (manifest["kind"], manifest["law"]) == (kind, MODEL_VERSION)


@pytest.mark.release
def test_command_in_the_report_of_an_earlier_study_shows_the_country(run, earlier):
    run("report 0f94ad68 -o report.html")
    page = html.unescape(Path("report.html").read_text("utf-8"))
    screen = run(re.search(r"More numbers: <code>(pactsim results \w+ --country Japan)</code>", page)[1]).out
    assert "Japan in 20" in screen


@pytest.mark.release
def test_command_restarts_a_sweep_of_an_earlier_model(run):
    extract_archive(RELEASED / "1a5aed3" / "studies.tar.xz", Path())
    command = find(r"run it again with: (.*)", run("results sweep-half-976addc2", code=2).err)
    manifest = read_manifest(run(f"{command} {SERIAL} --json"))
    assert (manifest["kind"], manifest["law"]) == ("sweep", MODEL_VERSION)
