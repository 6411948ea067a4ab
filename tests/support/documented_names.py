"""List the names that the program offers to users, in the form of a release's `surface.txt`.

Each line is a kind and a name, such as `option compare --until`, `key scenario.horizon` or `python sim.run(seed)`.
"""

from __future__ import annotations

import inspect
import json
import re
from collections.abc import Callable, Iterable, Iterator
from typing import Any

import pytest

import sim
import sim.policy
from sim.policy.levers import Levers

Program = Callable[..., str]
Schema = dict[str, Any]

COMPARISON = "compare status_quo asian_nato --until 2028 --outcome member"
STUDIES = (
    COMPARISON,
    COMPARISON,  # a repeated command has the key `reused`
    "compare status_quo asian_nato tariffs_rise --until 2028 --rank crises --quick",
    "explain pact_with_korea --against asian_nato --set B:pact.quorum=2 --set B:ASEAN.trust_in_us=0.3 --until 2028",
    "sweep status_quo asian_nato --vary tariff=0,50 --until 2028",
)
SECTIONS = {
    "countries": "JPN",
    "powers": "CHN",
    "flashpoints": "taiwan_strait",
    "institutions": "aukus",
    "postures": "ally",
}
"""In each section of a scenario, one entry stands for all."""

MAX_CHOICES = 7
"""Longer lists of choices are data, such as countries."""


def find_missing_names(documented: Iterable[str], pactsim: Program) -> list[str]:
    """Return the lines whose name the program lacks. This saves a few small studies in the working folder."""
    offered = {*list_commands(pactsim), *list_file_keys(pactsim), *list_built_ins(pactsim), *list_outputs(pactsim)}
    objects = build_objects()
    return [line for line in documented if line not in offered and not has_python_name(line, objects)]


def drop_announced(missing: list[str], changelog: str, version: str) -> list[str]:
    """Return the lines whose name is not in backticks in an entry of the changelog that is newer than a version."""
    newer_entries = changelog[changelog.index("\n## ") : changelog.index(f"\n## {version} ")]
    quoted = set(re.findall(r"[\w-]+", " ".join(re.findall(r"`([^`]+)`", newer_entries))))
    names = {line: re.findall(r"[\w-]+", line)[1:] for line in missing}
    # The options of an announced command, or the fields of an announced policy, go with it.
    announced = {words[-1] for words in names.values()} & quoted
    return [line for line in missing if announced.isdisjoint(names[line])]


def list_commands(pactsim: Program) -> Iterator[str]:
    """Yield the commands and options that the help shows."""
    pages = {"pactsim": pactsim("--help")}
    for name in re.findall(r"(?m)^  ([a-z][a-z-]+)  +[A-Z]", pages["pactsim"]):
        pages[name] = pactsim(name, "--help")
        yield f"command {name}"
    for name, page in pages.items():
        options = re.split(r"(?m)^[A-Z][a-z ]+:\n(?=  -)", page, maxsplit=1)[1]
        for spellings in re.findall(r"(?m)^  (-.*?)(?:  |$)", options):
            for option in re.findall(r"(?<![\w-])--?[a-z][a-z-]*", spellings):
                yield f"option {name} {option}"


def list_file_keys(pactsim: Program) -> Iterator[str]:
    """Yield the keys of scenario and sweep files and the fields of policies, with their choices."""
    for kind, options in (("scenario", []), ("sweep", ["--sweep"])):
        schema = json.loads(pactsim("schema", *options))
        yield from _walk_schema(schema, schema["$defs"], kind, depth=3)


def _walk_schema(node: Schema, definitions: Schema, path: str, depth: int) -> Iterator[str]:
    for part in _list_alternatives(node, definitions):
        choices = part.get("enum", [])
        if len(choices) <= MAX_CHOICES:
            yield from (f"value {path} = {choice}" for choice in choices)
        if depth == 0:
            continue
        fields = part.get("properties", {})
        for key, field in fields.items():
            if SECTIONS.get(path.removeprefix("scenario."), key) != key:
                continue
            if path != "scenario.policies":
                yield f"key {path}.{key}"
                inner_depth = depth - 1 if key in SECTIONS or depth < 3 else 1
                yield from _walk_schema(field, definitions, f"{path}.{key}", inner_depth)
            elif policy := fields.get("type", {}).get("const"):
                yield f"key policy.{policy}.{key}"
                yield from _walk_schema(field, definitions, f"policy.{policy}.{key}", 0)


def _list_alternatives(node: Any, definitions: Schema) -> Iterator[Schema]:
    """Yield a node of a JSON schema, and those that it refers to, allows or lists."""
    if not isinstance(node, dict):
        return
    yield node
    referenced = definitions.get(node.get("$ref", "").rpartition("/")[2])
    for part in (referenced, *node.get("anyOf", ()), *node.get("oneOf", ()), node.get("items")):
        yield from _list_alternatives(part, definitions)


def list_built_ins(pactsim: Program) -> Iterator[str]:
    """Yield the built-in scenarios, sweeps, policy types and outcomes."""
    sweeps = re.search(r"(?ms)^\s*Sweeps\b[^\n]*?(?::|\n)(.*?)(?:\n\n|\Z)", pactsim("scenarios"))[1]
    yield from (f"sweep {name}" for name in re.findall(r"\w+", sweeps))
    yield from (f"scenario {name}" for name in sim.scenarios().index)
    yield from (f"policy {name}" for name in sim.levers().index)
    yield from (f"outcome {name}" for name in sim.outcomes(on_request=True).index)


def list_outputs(pactsim: Program) -> Iterator[str]:
    """Yield the tables, columns, figures and top-level keys of a few small studies."""
    for command in STUDIES:
        kind, *arguments = command.split()
        answer = json.loads(pactsim(kind, *arguments, "--runs=3", "--workers=1", "--no-figures", "--json"))
        study = sim.open_study(answer["path"])
        manifest = json.loads((study.path / "manifest.json").read_text(encoding="utf-8"))
        yield from (f"json {kind} {key}" for key in answer)
        yield from (f"manifest {key}" for key in manifest)
        yield from (f"figure {kind} {name}" for name in study.figures)
        for table in study.tables if kind == "explain" else (*study.tables, "tidy"):
            yield f"table {kind} {table}"
            yield from (f"column {kind} {table}.{column}" for column in study.table(table))


def build_objects() -> dict[str, object]:
    """Return an example of each kind of object that a program receives."""
    received = {}

    class Witness(sim.Country):
        def update_trust(self, signals):
            received["signals"] = signals
            return super().update_trust(signals)

        def see(self):
            received["Conditions"] = super().see()
            return received["Conditions"]

    model = sim.PactModel("asian_nato", seed=1, country=Witness)
    model.step()
    with pytest.raises(sim.InputError) as caught:
        sim.load_scenario("no_such_scenario")
    small = {"replicates": 3, "until": 2028, "workers": 1}
    study = sim.compare("status_quo", "tariffs_rise", **small)
    return {
        **received,
        "sim": sim,
        "sim.policy": sim.policy,
        "Policy": sim.policy.Policy,
        "Levers": type("Fields", (), dict.fromkeys(Levers.__dataclass_fields__)),
        "InputError": caught.value,
        "PactModel": model,
        "Country": model.country("Japan"),
        "posture": model.postures[0],
        "Study": study,
        "Comparison": study,
        "Difference": study.difference("trust"),
        "Story": study.story(run=1),
        "ComparisonBrief": sim.brief(study),
        "Explanation": sim.explain("status_quo", "Japan", **small),
        "Sweep": sim.sweep("status_quo", vary={"tariff": [0, 50]}, **small),
        "Scenario": sim.load_scenario("status_quo"),
        "Outcome": sim.Outcome("effort.end", "Effort", "% of GDP", "countries", "effort", "end", "mean"),
    }


def has_python_name(line: str, objects: dict[str, object]) -> bool:
    """Return whether `python OWNER.NAME` exists, or `python OWNER.NAME(ARGUMENT)` takes that argument."""
    match = re.fullmatch(r"python ([\w.]+)\.(\w+)(?:\((\w+)\))?", line)
    if match is None:
        return False
    owner, name, argument = objects[match[1]], match[2], match[3]
    if argument:
        return hasattr(owner, name) and argument in inspect.signature(getattr(owner, name)).parameters
    return name in dir(owner) or hasattr(owner, name)
