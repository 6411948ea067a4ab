"""Every point of a sweep of several scenarios equals `compare` with that value as `--set`, or both are refused."""

from __future__ import annotations

import json
import random
from pathlib import Path
from typing import Any, NamedTuple

import pandas as pd
import pytest
import yaml

import sim
from sim.cli import main
from sim.common.utils.notes import InputNote, NoteKind
from sim.evidence.loader import get_builtin_evidence
from sim.policy.builtin import BUILTIN_TYPES
from sim.scenario.comparison.input_warnings import describe_scenario_warnings
from sim.scenario.comparison.study import load_and_harmonise_scenarios
from sim.studies.sweeps.plan import SweepCommandLineOverrides
from sim.studies.sweeps.reading.loader import load_scenario_sweep

pytestmark = pytest.mark.usefixtures("without_summaries")

RUNS = 2
OUTCOMES = ["alignment.end", "trust.mean", "effort.mean", "trade_loss.mean", "hazard.mean", "margin.mean"]
SHORT = {"extends": "status_quo", "horizon": {"end": 2031}}

EXAMPLES = [yaml.safe_load(policy_class.example) for policy_class in BUILTIN_TYPES]
NUMERIC_FIELDS = [
    (example, field)
    for policy_class, example in zip(BUILTIN_TYPES, EXAMPLES, strict=True)
    for field in ("start", *policy_class.numbers)
    if field in example
]
SUCCESSIVE_CUTS = [{"type": "commitment", "start": year, "change": -0.2} for year in (2027, 2028)]
TARIFFS = [
    [],
    [{"type": "tariff", "start": 2027, "rate": 25}],
    [{"type": "tariff", "start": 2028, "change": 15, "countries": ["JPN"]}],
    [{"id": "steel", "type": "tariff", "start": 2027, "change": 50, "coverage": 0.2}],
    [{"id": "cars", "type": "tariff", "change": 20, "coverage": 0.3}, {"id": "general", "type": "tariff", "rate": 5}],
]
DIFFERENCES_OF_SCOPE = [{}, {}, {"horizon": {"end": 2029}}, {"drop": ["IND"]}, {}, {"draws": "central"}]


class Case(NamedTuple):
    scenarios: list[dict[str, Any]]
    path: str
    values: list[float | str]


def generate_policy_case(generator: random.Random, example: dict[str, Any], field: str) -> Case:
    """Give a policy to the later scenarios, to the first, to all or to none."""
    owners = generator.choice([(0, 1), (0, 1), (0, 1, 1), (1, 0), (1, 1), (0, 0)])
    scenarios = []
    for index, has_policy in enumerate(owners):
        policy = {key: value for key, value in example.items() if key != "end"} | {"start": 2027}
        if "parameter" in policy and field == "start":  # a drawn one is held from the earliest start
            policy["parameter"] = "countries.JPN.duty_ceiling"
        if generator.random() < 0.5:
            policy["id"] = f"policy_{index}"
        scenarios.append({"policies": [policy] if has_policy else []})
    written = str(example[field])
    value, unit = float(written.removesuffix("%")), "%" if written.endswith("%") else ""
    values = [2028, 2030] if field == "start" else [f"{value / 2}{unit}", written]
    path = generator.choice([f"{example['type']}.{field}", f"policies.{example['type']}.{field}", field])
    return Case(scenarios, path, values)


def generate_tariff_case(generator: random.Random) -> Case:
    scenarios = [{"policies": policies} for policies in generator.choices(TARIFFS, k=2)]
    path = generator.choice(["tariff", "tariff", "all.tariff", "Japan.tariff", "allies.tariff", "B:tariff", "tariff+"])
    return Case(scenarios, path, [10, 40])


def generate_parameter_case(generator: random.Random) -> Case:
    """Vary a parameter of Japan, in scenarios that may differ in their years, countries or draws."""
    parameters = get_builtin_evidence().countries["JPN"].parameters
    name = generator.choice(sorted(name for name, item in parameters.items() if item.low < item.high))
    scenarios = [{}, {"policies": generator.choice(TARIFFS), **generator.choice(DIFFERENCES_OF_SCOPE)}]
    path = generator.choice([f"Japan.{name}", f"B:Japan.{name}", f"all.{name}"])
    return Case(scenarios, path, [parameters[name].low, parameters[name].high])


def generate_cases() -> list[Case]:
    generator = random.Random(78)
    cases = [generate_policy_case(generator, example, field) for example, field in NUMERIC_FIELDS]
    cases += [generate_tariff_case(generator) for _ in range(24)]
    cases += [generate_parameter_case(generator) for _ in range(16)]
    generator.shuffle(cases)
    return cases


def write_scenarios(case: Case) -> list[str]:
    files = []
    for name, settings in zip("abc", case.scenarios, strict=False):
        files.append(f"{name}.yaml")
        Path(files[-1]).write_text(yaml.safe_dump({**SHORT, **settings}), encoding="utf-8")
    return files


def simulate_sweep(*sources: str, **options: Any) -> pd.DataFrame | None:
    """Return the outcomes of every run, or None if the sweep is refused."""
    try:
        study = sim.ask("sweep", list(sources), replicates=RUNS, workers=1, results="results", **options)
    except sim.InputError:
        return None
    return study.table("worlds").sort_values(["point", "scenario", "replicate"])


def simulate_comparison(sources: list[str], *sets: str) -> pd.DataFrame | None:
    try:
        study = sim.compare(*sources, sets=list(sets), replicates=RUNS, workers=1)
    except sim.InputError:
        return None
    return study.table("tidy").sort_values(["scenario", "replicate"])


def assert_points_equal_comparisons(worlds: pd.DataFrame | None, sources: list[str], path: str, values: list[Any]):
    comparisons = [simulate_comparison(sources, f"{path}={value}") for value in values]
    assert (worlds is None) == any(comparison is None for comparison in comparisons)
    for point, comparison in enumerate(comparisons if worlds is not None else ()):
        at_point = worlds.loc[worlds["point"] == point, OUTCOMES]
        assert at_point.to_numpy() == pytest.approx(comparison[OUTCOMES].to_numpy(), rel=1e-5, abs=1e-6)


@pytest.fixture(autouse=True)
def _work_in_own_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(
        "sim.pipeline.stages.save.render_figures", lambda names, *_: dict.fromkeys(names, ())
    )  # for speed


@pytest.mark.slow
@pytest.mark.generated(48)
@pytest.mark.parametrize("case", generate_cases(), ids=lambda case: case.path)
def test_point_equals_the_comparison_or_both_are_refused(case):
    files = write_scenarios(case)
    worlds = simulate_sweep(*files, vary=[f"{case.path}={','.join(map(str, case.values))}"])
    assert_points_equal_comparisons(worlds, files, case.path, case.values)
    if worlds is not None:
        (saved_file,) = Path("results").glob("*/sweep.yaml")
        pd.testing.assert_frame_equal(simulate_sweep(str(saved_file)), worlds)


OTHER_KINDS = [
    Case([{}], "ASEAN.trust_in_us", [0.1, 0.7]),
    Case([{}], "appetite", [0.3, 0.9]),
    Case([{}], "allies.trade_dependence*", [0.5, 1.5]),
    Case([{"extends": "asian_nato"}], "pact.in_force", ["false", "true"]),
    Case([{"extends": "asian_nato"}], "pact.invited+", ["IND", "VNM"]),
    Case([{}], "Thailand.posture", ["ally", "accommodate"]),
    Case([{}], "China.growth_per_worker", [2, 5]),
    Case([{"countries": {"JPN": {"hub_trust": 0.3}}}], "all.trust_in_us", [0.2, 0.7]),
]


def list_single_scenario_cases() -> list[Case]:
    """Keep the scenario with the most policies. Another's fixed values would be held, which is a documented gap."""
    cases = []
    for scenarios, path, values in generate_cases():
        scenario = max(scenarios, key=lambda settings: len(settings.get("policies", ())))
        is_other_gap = path.endswith(("effort", "preparedness")) and "formal_pact" in str(scenario) + path
        if path.endswith("quorum"):
            values = [3, 2]
        if not is_other_gap:
            cases.append(Case([scenario], path.removeprefix("B:"), values))
    return OTHER_KINDS + cases


@pytest.mark.slow
@pytest.mark.generated(48)
@pytest.mark.parametrize("case", list_single_scenario_cases(), ids=lambda case: case.path)
def test_effect_equals_that_of_the_comparison_and_of_its_explanation(case):
    (file,) = write_scenarios(case)
    options = {"replicates": 4, "workers": 1}
    vary = [f"{case.path}={','.join(map(str, case.values))}"]
    try:
        comparison = sim.compare(file, sets=[f"{case.path}={case.values[-1]}"], **options)
    except sim.InputError:
        with pytest.raises(sim.InputError):
            sim.sweep(file, vary=vary, **options)
        return
    sweep = sim.sweep(file, vary=vary, **options)
    table = sweep.table("overview_baseline")
    both = table.query("point == 1").merge(comparison.table("comparison"), on=["outcome", "scope"])
    assert {"JPN", "all"} <= set(both["scope"])
    expected = both[["level_a", "difference_y", "ci_low_y"]].to_numpy()
    assert both[["baseline", "difference_x", "ci_low_x"]].to_numpy() == pytest.approx(
        expected, rel=1e-5, abs=1e-5, nan_ok=True
    )

    stored = table.query("outcome == 'alignment.end' and scope == 'JPN'")["difference"].tolist()
    if abs(largest := max(stored, key=abs)) >= 0.02:  # a smaller move does not choose the point
        stored = [largest]
    parts = sim.explain(sweep, "Japan", workers=1).table("effect_parts")  # few runs give no headline
    assert pytest.approx(parts["difference"].iloc[0], abs=1e-6) in stored


DOUBTFUL_CASES = [
    Case([{}, {"policies": [{"type": "tariff", "change": 15}]}], "tariff", [10, 30]),
    Case([{}, {"policies": TARIFFS[3]}], "Japan.tariff", [10, 30]),
    Case([{}, {"policies": [*TARIFFS[1], {"type": "tariff", "start": 2030, "rate": 9}]}], "B:policies.0.rate", [5, 30]),
    Case([{}, {"policies": SUCCESSIVE_CUTS}], "B:policies.0.change", [-0.2, -0.3]),
    Case([{}, {}], "Japan.trade_dependence", [20, 95]),
    Case([{}, {}], "Japan.trust_in_us+", [0.1, 0.4]),
    Case([{}, {}], "pact_anger", [0.5, 1]),
]


def list_kinds(notes):
    return {(note.kind, note.path) for note in notes if isinstance(note, InputNote)}


def list_kinds_in_comparison(files, override):
    """Return the kind and the path of each note, and of each remark on the line that states the change."""
    evidence = get_builtin_evidence()
    scenarios = load_and_harmonise_scenarios(files, [override], evidence)
    remarks = [remark for scenario in scenarios for effect in scenario.effects.values() for remark in effect.remarks]
    return list_kinds([*describe_scenario_warnings(scenarios, evidence), *remarks])


@pytest.mark.slow
@pytest.mark.generated(1)
@pytest.mark.parametrize(
    "case",
    [*DOUBTFUL_CASES, *(pytest.param(case, marks=pytest.mark.release) for case in generate_cases())],
    ids=lambda case: case.path,
)
def test_sweep_gives_the_kinds_of_note_that_its_comparisons_give(case):
    files = write_scenarios(case)
    changes = SweepCommandLineOverrides(scenarios=files, vary=[f"{case.path}={','.join(map(str, case.values))}"])
    try:
        in_sweep = list_kinds(load_scenario_sweep(get_builtin_evidence(), changes).notes)
    except sim.InputError:
        assert case not in DOUBTFUL_CASES
        return  # the test above checks the refusals
    first, last = (list_kinds_in_comparison(files, f"{case.path}={value}") for value in case.values)
    # One neutral value among others is no mistake.
    harmless = {(kind, path) for kind, path in first ^ last if kind == NoteKind.POLICY_IS_NEUTRAL}
    assert (first | last) - harmless <= in_sweep <= first | last
    assert in_sweep or case not in DOUBTFUL_CASES


@pytest.mark.slow
@pytest.mark.release
def test_built_in_base_of_a_sweep_file_takes_the_last_year_and_no_policy():
    write_scenarios(Case([{"policies": TARIFFS[1]}], "", []))
    content = {"base": ["status_quo", "a.yaml"], "levers": {"tariff": [10, 40]}}
    Path("mine.yaml").write_text(yaml.safe_dump(content), encoding="utf-8")
    worlds = simulate_sweep("mine.yaml")
    baseline = worlds.loc[worlds["scenario"] == "status_quo", OUTCOMES].to_numpy()
    assert (baseline[:RUNS] == baseline[RUNS:]).all()
    assert_points_equal_comparisons(worlds, ["status_quo", "a.yaml"], "tariff", [10, 40])


@pytest.mark.slow
def test_answer_gives_the_baseline_the_last_year_of_the_scenario():
    answer = sim.answer({"scenario": "extends: status_quo\nhorizon: 2031\n", "worlds": 2, "explain": False})
    assert not answer.get("problems")
    assert answer["years"][-1] == 2031


def run_sweep_command(capsys, *words):
    assert main(["sweep", *words, "--until", "2029", "--workers", "1"]) == 0
    printed = capsys.readouterr()
    return " ".join(printed.out.split()), printed.err


@pytest.mark.slow
@pytest.mark.release
def test_sweep_names_the_policies_of_a_scenario_and_says_if_it_varies_them(capsys):
    policies = [*TARIFFS[1], {"type": "dialogue", "start": 2028, "strength": 0.2}]
    write_scenarios(Case([{"policies": policies}], "", []))
    screen, _ = run_sweep_command(
        capsys, "status_quo", "a.yaml", "--vary", "China.growth_per_worker=2,4", "--runs", "2"
    )
    assert "sets its tariffs on the region at 25% (5.5\N{EN DASH}15.3% in 2026); in 2028" in screen

    screen, notes = run_sweep_command(capsys, "status_quo", "a.yaml", "--vary", "tariff=10,40", "--runs", "2")
    assert "Varied: US tariff in “a”: 10% to 40% (baseline 25%;" in screen
    assert "a, before varying: In 2027" in screen
    assert "status_quo has no such policy" in notes


@pytest.mark.slow
@pytest.mark.release
def test_note_on_a_replaced_value_blames_set_only_if_it_was_used(capsys):
    write_scenarios(Case([{"country_table": [["country", "trust_in_us"], ["Japan", 0.3]]}], "", []))
    vary = ("--vary", "Japan.trust_in_us=0.2,0.4", "--runs", "1")
    _, notes = run_sweep_command(capsys, "a.yaml", *vary)
    assert "a: the value of countries.JPN.trust_in_us has no effect" in notes
    _, notes = run_sweep_command(capsys, "status_quo", *vary, "--set", "Japan.trust_in_us=0.3")
    assert "--set countries.JPN.trust_in_us has no effect" in notes


@pytest.mark.slow
@pytest.mark.release
def test_sweep_in_which_only_the_economic_loss_responds_points_to_it(capsys):
    words = ("supplies_cut", "--vary", "Japan.import_dependence=2,10", "--runs", "10")
    assert "add --outcome economic_loss" in run_sweep_command(capsys, *words)[0]
    screen, _ = run_sweep_command(capsys, *words, "--outcome", "economic_loss")
    assert "add --outcome" not in screen
    assert "Economic loss" in screen


@pytest.mark.slow
def test_tidy_table_gives_the_baseline_no_value_that_it_never_had(capsys):
    write_scenarios(Case([{"policies": TARIFFS[1]}], "", []))
    assert main(["sweep", "status_quo", "a.yaml", "--vary", "tariff=10,40", "--runs", "1", "--json"]) == 0
    tidy = sim.open_study(json.loads(capsys.readouterr().out)["path"]).table("tidy")
    assert tidy.groupby("scenario", observed=True)["policies.tariff.rate"].count().to_dict() == {
        "a": 2,
        "status_quo": 0,
    }
