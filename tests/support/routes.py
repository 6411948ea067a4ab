"""Every way in which a user can say a change, each through its real entry point.

A route returns the recorded values of its runs, or None if it cannot say the change. It raises `InputError` to refuse.
Entry points are stopped before they analyse and save a study. Those that share the plain simulation are stopped when
they ask for their models, and equal inputs are simulated once.
"""

from __future__ import annotations

import hashlib
import io
import json
import pickle
from collections.abc import Callable, Mapping
from contextlib import redirect_stderr
from functools import cache
from pathlib import Path
from typing import Any, NoReturn
from unittest.mock import patch

import numpy as np
import pandas as pd
from route_cases import Change, Entry, list_members, nest

import sim
from sim.cli import app, main
from sim.common.schema.parameter_names import to_display_parameter_name
from sim.errors import EXIT_BAD_INPUT, InputError
from sim.evidence.loader import load_evidence
from sim.extras.web import endpoint, live_runs
from sim.model.recorder import ALL_COLUMNS, BatchResultRecorder
from sim.scenario.models import Scenario, ScenarioFileSchema
from sim.studies.simulation.factory import ModelFactory
from sim.studies.sweeps.execution import runner
from sim.studies.sweeps.execution.checkpoint import SweepCheckpoint

RUNS = 2

Runs = dict[str, np.ndarray]
"""Recorded values by `table.column`, each of shape (steps, units, runs). A Mesa model has only the last run."""

Route = Callable[[Change], Runs | None]


class Stopped(BaseException):
    """Leaves an entry point, past its handlers of errors."""


def stop(*arguments: Any, **_: Any) -> NoReturn:
    raise Stopped(*arguments)


def run_until_stopped(target: object, name: str, start: Callable[[], object]) -> tuple[Any, ...]:
    """Start an entry point, and return the arguments with which it calls a function."""
    with patch.object(target, name, stop):
        try:
            start()
        except Stopped as stopped:
            return stopped.args
    raise AssertionError(f"{name} was not called")


# --- Runs -------------------------------------------------------------------------------------------------------------
_simulated: dict[bytes, Runs] = {}


def simulate(scenario: Scenario) -> Runs:
    """Return the runs of a scenario. Those of the latest few are kept, by all that the model reads."""
    factory = ModelFactory(scenario.evidence, (scenario,))
    inputs = io.BytesIO()
    pickler = _ValuePickler(inputs)
    pickler.fast = True  # equal values give equal bytes, whether or not they are one object
    pickler.dump((factory.scenario_arrays, scenario.seed, scenario.draws))
    key = hashlib.sha256(inputs.getvalue()).digest()
    if key not in _simulated:
        if len(_simulated) > 20:
            del _simulated[next(iter(_simulated))]
        (model,) = factory.build_models(range(RUNS))
        _simulated[key] = read_record(model.run())
    return _simulated[key]


class _ValuePickler(pickle.Pickler):
    def reducer_override(self, value: object) -> Any:
        return (dict, (dict(value),)) if isinstance(value, Mapping) else NotImplemented


def read_record(record: BatchResultRecorder) -> Runs:
    tables = {"countries": record.countries, "theatre": record.theatre[:, None], "flashpoints": record.flashpoints}
    return {
        f"{table}.{column}": values[:, :, index]
        for table, values in tables.items()
        for index, column in enumerate(getattr(ALL_COLUMNS, table))
    }


def read_tables(tables: Mapping[str, Any], worlds: np.ndarray | slice = slice(None)) -> Runs:
    return {
        f"{table}.{column}": tables[table].get_column(column)[..., worlds]
        for table, columns in ALL_COLUMNS._asdict().items()
        for column in columns
    }


def find_difference(found: Runs, expected: Runs, tolerance: float = 0) -> str:
    """Name the first column in which runs differ; empty if they are identical."""
    for column, values in found.items():
        other = expected[column][..., -values.shape[-1] :]
        if values.shape != other.shape:
            return f"{column} has the shape {values.shape}, not {other.shape}"
        if not np.allclose(values, other, rtol=tolerance, atol=tolerance, equal_nan=True):
            return f"{column} differs by {np.nanmax(np.abs(values - other)):.3g}"
    return ""


def simulate_study(start: Callable[[], object]) -> Runs:
    """Return the runs of the last scenario for which an entry point builds models."""
    factory, *_ = run_until_stopped(ModelFactory, "build_models", start)
    return simulate(factory.scenarios[-1])


_load_command_once = cache(app.load_cli_command)


def run_command(*words: str) -> None:
    with redirect_stderr(io.StringIO()) as errors, patch.object(app, "load_cli_command", _load_command_once):
        status = main([*words, "--runs", str(RUNS), "--workers", "1"])
    assert status == EXIT_BAD_INPUT, errors.getvalue()
    raise InputError.at("pactsim", errors.getvalue())


def simulate_command(*words: str) -> Runs:
    return simulate_study(lambda: run_command(*words))


def simulate_call(scenario: str | Entry, **options: Any) -> Runs:
    return simulate_study(lambda: sim.run(scenario, runs=RUNS, workers=1, **options))


def simulate_file(content: Entry) -> Runs:
    return simulate_call(write("changed", content))


def ask(function: Callable[[Entry], Entry], **request: Any) -> NoReturn:
    answer = function({"against": "parent", "worlds": RUNS, "explain": False, **request})
    raise InputError.at("request", str(answer["problems"]))


def ask_page(**request: Any) -> NoReturn:
    ask(endpoint.answer_explorer_request, **request)


def simulate_request(start: Callable[[], object]) -> Runs:
    _, scenario, _ = run_until_stopped(endpoint, "simulate_against_baseline", start)
    return simulate(scenario)


# --- Notation ---------------------------------------------------------------------------------------------------------
def spell(value: Any) -> str:
    """Return a value as a user types it in YAML, without quotes around text."""
    if isinstance(value, dict):
        return "{" + ", ".join(f"{key}: {spell(item)}" for key, item in value.items()) + "}"
    if isinstance(value, list):
        return "[" + ", ".join(map(spell, value)) + "]"
    return value if isinstance(value, str) else json.dumps(value)


def to_text(content: Entry) -> str:
    return "".join(f"{key}: {spell(value)}\n" for key, value in content.items())


def write(name: str, content: Entry) -> str:
    """Write a scenario into the working directory, and return its name."""
    Path("scenarios").mkdir(exist_ok=True)
    Path("scenarios", f"{name}.yaml").write_text(to_text(content), encoding="utf-8")
    return name


def write_parent(change: Change) -> str:
    return write("parent", change.parent)


def as_child(change: Change) -> Entry:
    return {"extends": write_parent(change), **nest(change.path, change.value)}


def to_everyday_keys(change: Change) -> list[str]:
    """Return a path with the names of countries and the everyday names of their parameters."""
    names = {code: country.name for code, country in load_evidence().countries.items()} | {"CHN": "China"}
    keys = [names.get(key, key) for key in change.keys]
    if keys[0] == "countries":
        keys[2] = to_display_parameter_name(keys[2])
    return keys


def as_table(change: Change) -> list[list[Any]] | None:
    """Return a change as a country table, with a row for each member of a group."""
    section, _, *names = change.keys
    if section != "countries" or len(names) > 1 or names[0] not in load_evidence().definitions:
        return None
    if isinstance(change.value, list):
        return None
    cell = "{low}..{high}".format(**change.value) if isinstance(change.value, dict) else change.value
    return [["country", *names], *([path.split(".")[1], cell] for path in list_members(change.path))]


def write_table(rows: list[list[Any]]) -> str:
    Path("table.csv").write_text("".join(",".join(map(spell, row)) + "\n" for row in rows), encoding="utf-8")
    return str(Path("table.csv").absolute())


# --- Routes -----------------------------------------------------------------------------------------------------------
def by_one_file(change: Change) -> Runs | None:
    return change.result and simulate_file(change.result)


def by_child_file(change: Change) -> Runs:
    return simulate_command("run", write("child", as_child(change)))


def by_everyday_names_in_file(change: Change) -> Runs | None:
    keys = to_everyday_keys(change)
    if keys == change.keys:
        return None
    return simulate_file({"extends": write_parent(change), **nest(".".join(keys), change.value)})


def by_parent_file(change: Change) -> Runs:
    return simulate_file({"extends": write("child", as_child(change))})


def by_later_parent(change: Change) -> Runs | None:
    if change.keys[0] == "policies" or change.keys[1] == "PAK":  # such a file is not valid by itself
        return None
    second = {"extends": "status_quo", **nest(change.path, change.value)}
    return simulate_file({"extends": [write_parent(change), write("second", second)]})


def by_table_option(change: Change) -> Runs | None:
    rows = as_table(change)
    return rows and simulate_command("run", write_parent(change), "--countries", write_table(rows))


def by_table_file(change: Change) -> Runs | None:
    rows = as_table(change)
    return rows and simulate_file({"extends": write_parent(change), "countries_file": write_table(rows)})


def by_table_in_parent(change: Change) -> Runs | None:
    rows = as_table(change)
    return rows and simulate_file({"extends": write("child", {"extends": write_parent(change), "country_table": rows})})


def by_data_frame(change: Change) -> Runs | None:
    rows = as_table(change)
    return rows and simulate_call(write_parent(change), countries=pd.DataFrame(rows[1:], columns=rows[0]))


def by_set(change: Change) -> Runs:
    return simulate_command("run", write_parent(change), "--set", f"{change.path}={spell(change.value)}")


def by_short_set_in_comparison(change: Change) -> Runs:
    keys = to_everyday_keys(change)
    is_short = keys[0] != "postures" and change.kind != "new_policy" and keys[1] not in ScenarioFileSchema.model_fields
    path = ".".join(keys[1:] if is_short else keys)
    parent = write_parent(change)
    twin = write("twin", {"extends": parent})
    return simulate_command("compare", parent, twin, "--set", f"B:{path}={spell(change.value)}")


def by_vary(change: Change) -> Runs | None:
    """Run a sweep's own batches. The change is its last point, which would inherit whatever the first one leaves."""
    if change.other is None or isinstance(change.value, list | dict):
        return None
    batches = []
    simulate_batch = runner.SweepUnitRunner._run_batch

    def keep_batch(self: runner.SweepUnitRunner, factory: ModelFactory, variants: Any, points: Any, ids: Any) -> Any:
        with patch.object(runner.SweepUnitRunner, "_measure_outcomes", side_effect=self._measure_outcomes) as measure:
            values, errors, reactions = simulate_batch(self, factory, variants, points, ids)
        assert not any(errors), errors
        if points.any():
            batches.append(read_tables(measure.call_args.args[0], points == 1))
        return values, errors, reactions

    words = ("sweep", write_parent(change), "--vary", f"{change.path}={spell([change.other, change.value])}")
    with (
        patch.object(runner, "choose_columns_to_record", lambda *_: ALL_COLUMNS),
        patch.object(runner.SweepUnitRunner, "_run_batch", keep_batch),
    ):
        run_until_stopped(SweepCheckpoint, "write_unit", lambda: run_command(*words))
    (runs,) = batches
    return runs


def by_python_sets(change: Change) -> Runs:
    return simulate_call(change.parent, sets={change.path: change.value})


def by_python_dict(change: Change) -> Runs:
    return simulate_call(as_child(change))


def by_mesa_keyword(change: Change) -> Runs:
    model = sim.PactModel(change.parent, world=RUNS - 1, **{change.path: change.value})
    model.run_model()
    return read_record(model.record)


def by_python_answer(change: Change) -> Runs:
    return simulate_request(lambda: ask(sim.answer, scenario=as_child(change)))


def by_page_file(change: Change) -> Runs:
    """Run the page's own batch, which holds the baseline too if it can."""
    text = to_text(as_child(change))
    with patch.object(live_runs, "_cached_runs", {}):
        _, (_, run), _ = run_until_stopped(endpoint, "_build_comparison_results", lambda: ask_page(scenario=text))
    return read_tables(run.tables)


def by_page_controls(change: Change) -> Runs:
    return simulate_request(lambda: ask_page(scenario=as_child(change)))


def by_page_assumption(change: Change) -> Runs | None:
    if change.keys[0] == "policies" or isinstance(change.value, str):
        return None
    return simulate_request(lambda: ask_page(scenario=write_parent(change), assume={change.path: change.value}))


ROUTES: dict[str, Route] = {name.removeprefix("by_"): route for name, route in globals().items() if name[:3] == "by_"}
