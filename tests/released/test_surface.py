"""Nothing that was released may be missing: commands and options, the names of `import sim`, what files may hold,
the columns of tables and the keys of `--json`.

surface-COMMIT.txt holds what main of that commit offered, a line each, but for what an older list has already.
`python tests/released/test_surface.py` prints the surface of today.
"""

from __future__ import annotations

import inspect
import io
import json
import re
import shlex
import shutil
import tempfile
from collections.abc import Iterable, Iterator
from contextlib import chdir, redirect_stdout
from importlib import import_module
from pathlib import Path
from typing import Any

import pyarrow.parquet as pq
import pytest
import yaml
from pydantic import BaseModel

import sim
from sim.cli import main
from sim.cli.app import _build_root_cli_command, load_cli_command
from sim.common.schema.commands import COMMANDS

pytestmark = pytest.mark.usefixtures("with_other_terms")

HERE = Path(__file__).parent
OVERRIDDEN = ("choose", "declared", "records", "see", "weigh")
"""Of `sim.Country` what a subclass may write anew or use; its other attributes are free to change."""
NAMED = {
    "sim.engine.ensemble.simulate": ("simulate",),
    "sim.policy": ("Policy",),
    "sim.policy.base": ("unit",),
    "sim.policy.levers": ("Levers", "TimeGrid"),
}
"""Names below `sim` that its pages tell people to use."""
HANDLED = ("neutral", "settle")
"""Of `Levers` what makes them and puts them in order: no policy calls it."""
READ_FROM_SNAPSHOTS = ("explore", "forced-choice", "validate", "report")
NAMES = {*sim.scenarios().index, "accommodate", "hedge", "network", "ally", "pact"}
"""What `--json` may have as keys without being keys."""


def capture_command_output(*words: str) -> str:
    """What a command prints."""
    page = io.StringIO()
    with redirect_stdout(page):
        assert main(words) == 0, words
    return page.getvalue()


# --- the command line -------------------------------------------------------------------------------------------------
def iter_commands_and_options() -> Iterator[str]:
    """Every command and every spelling of its options, including those that the help hides."""
    yield from (f"option pactsim {option}" for option in iter_help_options(capture_command_output("--help")))
    yield from (
        f"option pactsim {option}" for parameter in _build_root_cli_command().params for option in parameter.opts
    )
    for name in COMMANDS:
        yield f"command {name}"
        hidden = [option for parameter in load_cli_command(name).params for option in parameter.opts]
        for option in {*hidden, *iter_help_options(capture_command_output(name, "--help"))}:
            yield f"option {name} {option}"


def iter_help_options(page: str) -> Iterator[str]:
    """The options that a page of help lists, without what it says of them."""
    listed = page.partition("ptions:\n")[2].partition("Examples:")[0]  # from the first group of options on
    for heads in re.findall(r"^  (-.*?)(?:  |$)", listed, re.MULTILINE):
        yield from re.findall(r"(?<![\w-])--?[a-z][a-z-]*", heads)


# --- Python -----------------------------------------------------------------------------------------------------------
def iter_python_api() -> Iterator[str]:
    """Every public name, what it offers, and the arguments it takes."""
    for name in sim.__all__:
        yield from iter_members_and_arguments(name, getattr(sim, name), OVERRIDDEN if name == "Country" else None)
    for place, names in NAMED.items():
        for name in names:
            yield from iter_members_and_arguments(f"{place}.{name}", getattr(import_module(place), name))


def iter_members_and_arguments(name: str, thing: Any, only: tuple[str, ...] | None = None) -> Iterator[str]:
    """What a function takes, or a class has; of an exception its name alone."""
    yield f"name {name}"
    if not inspect.isclass(thing):
        yield from iter_function_arguments(name, thing)
    elif not issubclass(thing, Exception):
        if issubclass(thing, BaseModel):
            yield f"model {name}"  # with all that pydantic gives one
        for member in only or sorted(list_public_attributes(thing)):
            yield f"member {name}.{member}"
            if callable(found := getattr(thing, member, None)):
                yield from iter_function_arguments(f"{name}.{member}", found)


def list_public_attributes(kind: type) -> set[str]:
    """Public names of a class and of those of ours that it extends."""
    ours = [base for base in kind.__mro__ if base.__module__.partition(".")[0] == "sim"]
    names = {name for base in ours for name in (*vars(base), *inspect.get_annotations(base))}
    return {name for name in names if not name.startswith(("_", "model_")) and name not in HANDLED}


def iter_function_arguments(name: str, function: Any) -> Iterator[str]:
    """What a function takes: by name alone, or at a place as well."""
    for place, given in enumerate(inspect.signature(function).parameters.values()):
        if given.kind is given.VAR_KEYWORD:  # moves back whenever a keyword argument is added, which breaks no call
            yield from (f"argument {name}: {earlier} {given.name}" for earlier in range(place + 1))
        elif given.name != "self":
            yield f"argument {name}: {given.name if given.kind is given.KEYWORD_ONLY else f'{place} {given.name}'}"


# --- files ------------------------------------------------------------------------------------------------------------
def iter_file_schema_keys() -> Iterator[str]:
    """Every entry that files of scenarios and sweeps may hold, and the words that may stand there."""
    for kind, words in (("scenario", ()), ("sweep", ("--sweep",))):
        schema = json.loads(capture_command_output("schema", *words))
        yield from iter_schema_entries(schema, kind, schema.get("$defs", {}))


def iter_schema_entries(part: Any, path: str, shared: dict[str, Any]) -> Iterator[str]:
    """The entries below a part of a schema."""
    if not isinstance(part, dict):
        return
    if "$ref" in part:
        part = shared[part["$ref"].rpartition("/")[2]]
    if policy := part.get("properties", {}).get("type", {}).get("const"):
        path = f"{path}({policy})"
    for name, below in part.get("properties", {}).items():
        yield f"entry {path}.{name}"
        yield from iter_schema_entries(below, f"{path}.{name}", shared)
    for within in ("items", "additionalProperties"):
        yield from iter_schema_entries(part.get(within), f"{path}[]", shared)
    for either in ("anyOf", "oneOf", "allOf"):
        for one in part.get(either, ()):
            yield from iter_schema_entries(one, path, shared)
    yield from (f"word {path}: {word}" for word in part.get("enum", ()))


# --- answers ----------------------------------------------------------------------------------------------------------
def iter_json_keys_and_columns() -> Iterator[str]:
    """Every key of `--json`, and every column of a study's tables, from a small study of each question."""
    yield from iter_snapshot_keys_and_columns()
    with tempfile.TemporaryDirectory() as folder, chdir(folder):
        shutil.copytree(HERE / "inputs", folder, dirs_exist_ok=True)
        for line in Path("answers.txt").read_text(encoding="utf-8").splitlines():
            command, *words = (str(word) for part in shlex.split(line) for word in sorted(Path().glob(part)) or [part])
            yield from iter_json_keys(json.loads(capture_command_output(command, *words, "--json")), f"key {command}")
        for path in Path("results").glob("*/tables/*.parquet"):
            yield from iter_table_columns(f"{path.parts[1].partition('-')[0]} {path.stem}", pq.read_schema(path).names)
        (run,) = Path("results").glob("run-*")
        yield from iter_table_columns("run tidy", sim.open_study(run).table("tidy"))


def iter_snapshot_keys_and_columns() -> Iterator[str]:
    """The same from the snapshots of the commands that `answers.txt` lacks. `test_reference.py` keeps them true."""
    for command in READ_FROM_SNAPSHOTS:
        calls = yaml.safe_load((HERE.parent / f"cli/reference/{command}.yaml").read_text(encoding="utf-8"))
        for line, call in calls.items():
            if not line.startswith(f"pactsim {command}"):
                continue
            if isinstance(call.get("json"), dict):
                for place, keys in call["json"].items():
                    yield from (f"key {command}{place.removeprefix('answer')}.{key.split()[0]}" for key in keys)
            if isinstance(call.get("tables"), dict):
                for name, table in call["tables"].items():
                    yield from iter_table_columns(f"{command} {name}", table["columns"])


def iter_json_keys(answer: Any, path: str) -> Iterator[str]:
    """The keys below a part of an answer, with * for names of countries, scenarios and the like."""
    if isinstance(answer, dict):
        named = any(name in NAMES or not re.fullmatch("[a-z][a-z0-9_]*", name) for name in answer)
        for name, below in answer.items():
            yield f"{path}.{'*' if named else name}"
            yield from iter_json_keys(below, f"{path}.{'*' if named else name}")
    elif isinstance(answer, list):
        for part in answer:
            yield from iter_json_keys(part, f"{path}[]")


def iter_table_columns(table: str, names: Iterable[str]) -> Iterator[str]:
    """The columns of a table; of those of each country only Japan's, and none of the law's own numbers."""
    yield from (f"column {table}.{name}" for name in names if not re.search(r"^parameters\.|\b(?!JPN)[A-Z]{3}\b", name))


def collect_input_interface() -> set[str]:
    """Everything that the installed program accepts, a line each."""
    lists = {"scenario": sim.scenarios(), "lever": sim.levers(), "outcome": sim.outcomes(on_request=True)}
    listed = {f"{kind} {name}" for kind, frame in lists.items() for name in frame.index}
    return {*iter_commands_and_options(), *iter_python_api(), *iter_file_schema_keys(), *listed}


def read_released_interface(*, outputs: bool) -> set[str]:
    """The released lines on JSON keys and table columns, or all the other lines."""
    lines = {line for path in HERE.glob("surface-*.txt") for line in path.read_text(encoding="utf-8").splitlines()}
    selected = {line for line in lines if line.startswith(("key ", "column ")) == outputs}
    assert selected
    return selected


@pytest.mark.slow
def test_no_released_input_is_missing(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("COLUMNS", "80")  # in a narrow terminal the help is cut otherwise
    assert sorted(read_released_interface(outputs=False) - collect_input_interface()) == []


@pytest.mark.slow
def test_no_released_output_is_missing() -> None:
    assert sorted(read_released_interface(outputs=True) - set(iter_json_keys_and_columns())) == []


if __name__ == "__main__":
    print("\n".join(sorted({*collect_input_interface(), *iter_json_keys_and_columns()})))
