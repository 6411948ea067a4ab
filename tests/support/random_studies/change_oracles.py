"""Check the lines "Changed:" of two scenarios against the values that their models hold in each step."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import replace

import numpy as np

import sim
from sim.evidence.loader import load_evidence
from sim.output.shared.changes import describe_changes
from sim.pipeline.stages.simulate import build_simulation_manifest
from sim.scenario.comparison.study import load_and_harmonise_scenarios
from sim.studies.analysis.changes import list_changes
from sim.studies.analysis.results import StudyResults
from sim.studies.simulation.factory import ModelFactory
from sim.studies.simulation.request import RunRequest

from .cases import NAMES, Entry, draw_case, draw_override
from .screen_oracles import MINUS, NUMBER, expect_number
from .trial import Trial

VALUES = re.compile(rf"({NUMBER})%? → ({NUMBER})")
PERIOD = re.compile(r" (from|in) (\d{4}(?:\.\d+)?)(-07-01)?(?: to (\d{4}(?:\.\d+)?)| for (\d) year)?")


def check_changes(trial: Trial) -> None:
    """Compare a case with its tweak, with its base in both orders, and with an unrelated case."""
    case = trial.case
    own = case.to_file()
    base = replace(case, policies=[], values={}).to_file()
    unrelated = replace(draw_case(case.seed + 1), last_year=case.last_year, keys=case.keys).to_file()
    tweak = [draw_override(case)]
    for first, second, sets in [
        (own, own, tweak),
        (base, base, case.to_overrides()),
        (own, base, []),
        (unrelated, own, tweak),
    ]:
        trial.command = f"compare {first} {second} with {sets}"
        if pair := load_pair(first, second, sets):
            trial.checks["accepted"] += 1
            _check_stated_values(trial, pair)
            if sets:
                written = load_pair(pair[0].resolved(), pair[1].resolved(), [])
                lines, others = (list_differences(one, with_added_policies=False) for one in (pair, written))
                trial.expect("changes: files and --set give the same lines", lines == others, f"{lines}\n{others}")


def load_pair(first: Entry, second: Entry, sets: Sequence[str]) -> Sequence[sim.Scenario]:
    """Load two scenarios, and apply the overrides to the second. Empty if they are refused."""
    sources = [first | {"name": "a", "title": "A"}, second | {"name": "b", "title": "B"}]
    try:
        return load_and_harmonise_scenarios(sources, [f"B:{text}" for text in sets], load_evidence())
    except sim.InputError:
        return ()


def _describe_pair(pair: Sequence[sim.Scenario]) -> StudyResults:
    evidence = load_evidence().for_scenarios(*pair)
    return StudyResults(build_simulation_manifest(RunRequest("compare", tuple(pair)), evidence, 2), {})


def list_differences(pair: Sequence[sim.Scenario], *, with_added_policies: bool = True) -> list[str]:
    """Return the lines of a comparison, without the names of its scenarios.

    A file's sentence describes the policies that it adds, so only `--set` has lines on them. Only `--set` can also
    set a value without changing it.
    """
    results = _describe_pair(pair)
    changes = [change for change in list_changes(results.manifest) if change.is_difference]
    if not with_added_policies:
        overrides = results.manifest.overrides.get(pair[1].name, ())
        types = {policy.type for policy in pair[0].policies}
        for change in list(changes):
            section, name, *fields = change.record.path.split(".")
            is_policy = section == "policies" and not change.record.is_tariff
            is_added = is_policy and (not fields or pair[1].find_policy(name).type not in types)
            if is_added or (change.record in overrides and not any(results.manifest.changes.values())):
                changes.remove(change)
    return [line.partition(" (only in ")[0] for line in describe_changes(results, changes)]


def _read_simulated_values(scenario: sim.Scenario) -> dict[str, np.ndarray]:
    """Return each country's central parameters and its dated tariff in every step, by path."""
    dated = [
        policy
        for policy in scenario.policies
        if not {"when", "while"} & policy.model_dump(exclude_none=True, by_alias=True).keys()
    ]
    central = scenario.model_copy(update={"draws": "central", "policies": tuple(dated)})
    (model,) = ModelFactory(scenario.evidence, (central,)).build_models(range(1))
    values: dict[str, list[float]] = {}
    for added_tariffs in model.levers.tariff:
        model.step()
        for row, code in enumerate(scenario.include):
            for name, array in model.parameters.countries.items():
                if name in scenario.evidence.definitions:
                    values.setdefault(f"countries.{code}.{name}", []).append(array[row].item())
            duty = scenario.evidence.countries[code].parameters["hub_tariff"].value
            values.setdefault(f"countries.{code}.tariff", []).append(duty + added_tariffs[row].item())
    return {path: np.array(series) for path, series in values.items()}


def _check_stated_values(trial: Trial, pair: Sequence[sim.Scenario]) -> None:
    results = _describe_pair(pair)
    old, new = map(_read_simulated_values, pair)
    is_unstated = {path: ~np.isclose(old[path], new[path]) for path in old}
    years = pair[0].start + pair[0].step * np.arange(len(old["countries.JPN.tariff"]))
    is_gradual = any(
        getattr(policy, "years", None) for one in pair for policy in one.policies if policy.type == "set_parameter"
    )

    for change in list_changes(results.manifest):
        for line in describe_changes(results, [change], each_country=True):
            for path in _list_paths(line, change.record.path, pair[1]) & old.keys():
                steps = _read_steps(line, years)
                is_unstated[path] &= ~steps
                if "GDP at purchasing power changes in proportion" in line:
                    is_unstated[f"{path}_ppp"] &= ~steps
                    ratios = [new[one] / old[one] for one in (path, f"{path}_ppp")]
                    trial.expect("changes: purchasing power follows as stated", np.allclose(*ratios), line)
                shown = VALUES.search(line.replace(",", ""))
                if shown and steps.any() and not (is_gradual and " from " in line):
                    kind = "tariff" if path.endswith(".tariff") else "value"
                    _expect_simulated(
                        trial, f"changes: an old {kind} is the baseline's", shown[1], old[path][steps], line
                    )
                    _expect_simulated(
                        trial, f"changes: a new {kind} is the scenario's", shown[2], new[path][steps], line
                    )
    unstated = [f"{path} in {years[steps][0]:g}" for path, steps in is_unstated.items() if steps.any()]
    trial.expect("changes: every difference is stated", not unstated, f"{unstated[:4]}\n{describe_changes(results)}")


def _list_paths(line: str, path: str, scenario: sim.Scenario) -> set[str]:
    """Return the values that a line is about. One on the tariffs of several countries is followed by one for each."""
    if tariff := re.match(r"(.*), (change in )?US tariff: .* → ", line):
        names = {code: scenario.evidence.countries[code].name for code in scenario.include}
        return {f"countries.{code}.tariff" for code, name in names.items() if name == tariff[1] and "%" in line}
    if path.startswith("policies.") and path.endswith(".value"):
        path = scenario.find_policy(path.split(".")[1]).parameter
    return {path.replace(".all.", f".{code}.") for code in NAMES}


def _read_steps(line: str, years: np.ndarray) -> np.ndarray:
    """Return the steps within the dates that a line gives."""
    period = PERIOD.search(line.partition(": ")[2].partition(" (")[0])
    if period is None:
        return years > 0
    word, first, is_midyear, last, duration = period.groups()
    if duration:
        end = float(first) + int(duration) + bool(is_midyear)
    else:
        end = float(first if word == "in" else last or "inf") + 1
    return (years >= float(first)) & (years < end)


def _expect_simulated(trial: Trial, oracle: str, shown: str, series: np.ndarray, line: str) -> None:
    """Check a number against the first two steps of its period, because it may hold for only a part of the first."""
    number = float(shown.replace(MINUS, "-"))
    expect_number(trial, oracle, shown, min(series[:2], key=lambda value: abs(value - number)), line)
