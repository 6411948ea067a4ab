"""Every range in the evidence is sampled, or `pactsim evidence` marks it as fixed.

The ranges are found in the YAML files, the marks in the command's entries, and the behaviour in the model.
"""

from __future__ import annotations

import re
import shutil
from itertools import combinations
from pathlib import Path

import numpy as np
import pytest
import yaml
from archives import extract_archive

from sim.cli.app import run_cli_app
from sim.evidence.loader import load_evidence
from sim.output.inputs.evidence_lookup import look_up_evidence
from sim.scenario.loader import load_scenario
from sim.studies.simulation.factory import ModelFactory

ROOT = Path(__file__).parents[2]
INPUTS = ("countries/*.yaml", "powers/*.yaml", "law/*.yaml", "dyads.yaml", "flashpoints.yaml")
INPUTS += ("postures.yaml", "institutions.yaml")
RUNS = range(12)


def find_ranges(node):
    """Yield the nodes `low`, `value` and `high` of each range in a YAML tree, with the place of its entry."""
    if isinstance(node, yaml.MappingNode):
        fields = {key.value: value for key, value in node.value}
        if {"low", "value", "high"} <= fields.keys() and float(fields["low"].value) < float(fields["high"].value):
            yield fields, node.start_mark
        children = fields.values()
    else:
        children = node.value if isinstance(node, yaml.SequenceNode) else ()
    for child in children:
        yield from find_ranges(child)


def list_shown_values(evidence):
    """Return the command's entry of each value, with the kind and the name of its owner, by address."""
    pairs = ["-".join(pair) for pair in combinations(evidence.countries, 2)]
    owners = [*evidence.countries, *evidence.powers, *evidence.flashpoints, *evidence.postures, *evidence.institutions]
    shown = {}
    for name in (*owners, *pairs, *evidence.law):
        for entry in look_up_evidence(evidence, name):
            if entry["kind"] not in ("mechanism", "parameter", "term"):
                for value in (
                    entry,
                    *(one for key in ("parameters", "weights", "exposure") for one in entry.get(key, ())),
                ):
                    if "low" in value and value["low"] < value["high"]:
                        shown[value["address"]] = (entry["kind"], entry["id"], value)
    return shown


def locate(address):
    file, line, _ = address.rsplit(":", 2)
    return Path(file).resolve(), int(line)


def build_model(folder, edition):
    """Return a model of all countries in which a pact is on offer, so that it has every posture."""
    evidence = load_evidence(folder)
    start = edition or 2026
    pact = {"type": "formal_pact", "start": start + 1, "invited": ["AUS", "JPN", "KOR", "PHL"]}
    source = {"name": "all", "include": list(load_evidence(folder, edition).countries), "policies": [pact]}
    source |= {"horizon": {"start": start, "end": start + 5}} | ({"edition": edition} if edition else {})
    scenario = load_scenario(source, [], evidence)
    (model,) = ModelFactory(scenario.evidence, (scenario,)).build_models(RUNS)
    return model


def read_values_of_runs(model, kind, owner, name):
    evidence = model.inputs.evidence
    values = model.base_parameters
    match kind:
        case "coefficient":
            return getattr(values.coefficients, name)
        case "country":
            return values.countries[name][evidence.countries.index(owner)]
        case "power":
            return values.powers[evidence.roles[owner]][name]
        case "flashpoint":
            return values.flashpoints[name][evidence.flashpoints.index(owner)]
        case "posture":
            return getattr(model.posture_table, name)[evidence.postures.index(owner)]
    raise AssertionError(f"runs have no values of their own for {owner} {name}")


def simulate(folder, edition):
    model = build_model(folder, edition)
    record = model.run()
    return [record.countries, record.theatre, record.flashpoints]


def narrow_ranges(places):
    """Move both ends of the ranges that start in some lines of some files halfway to their central values."""
    for file in {file for file, _ in places}:
        text = file.read_text(encoding="utf-8")
        edits = []
        for fields, mark in find_ranges(yaml.compose(text)):
            if (file, mark.line + 1) in places:
                edits += [
                    (fields[end], (float(fields[end].value) + float(fields["value"].value)) / 2)
                    for end in ("low", "high")
                ]
        for node, number in sorted(edits, key=lambda edit: -edit[0].start_mark.index):
            text = f"{text[: node.start_mark.index]}{number:.9f}{text[node.end_mark.index :]}"
        file.write_text(text, encoding="utf-8")


def copy_builtin(folder):
    return Path(shutil.copytree(ROOT / "seeds", folder / "copy"))


def copy_with_held_values(folder):
    """Hold one value of each kind that is sampled by default, and ask in vain for sampling of another."""
    copy = copy_builtin(folder)
    edits = {
        "powers/CHN.yaml": ("gdp", "held"),
        "flashpoints.yaml": ("hazard", "held"),
        "countries/JPN.yaml": ("hub_trust", "held"),
        "law/choice.yaml": ("duty_level", "held"),
        "powers/USA.yaml": ("theatre_share", "even"),
    }
    for file, (name, draw) in edits.items():
        text, count = re.subn(rf"\b{name}: {{", f"{name}: {{draw: {draw}, ", (copy / file).read_text("utf-8"), count=1)
        assert count == 1
        (copy / file).write_text(text, "utf-8")
    return copy


def copy_released(folder):
    extract_archive(ROOT / "tests" / "released" / "my_seeds.tar.xz", folder)
    return next(folder.iterdir())


@pytest.mark.slow
@pytest.mark.release
@pytest.mark.parametrize(
    ("make_copy", "edition"),
    [
        (copy_builtin, None),
        *(pytest.param(copy, None, marks=pytest.mark.release) for copy in (copy_with_held_values, copy_released)),
        *(pytest.param(copy_builtin, year, marks=pytest.mark.release) for year in (1951, 1970, 1990, 2000, 2015)),
    ],
)
def test_sampled_values_vary_and_fixed_ranges_change_nothing(make_copy, edition, tmp_path):
    folder = make_copy(tmp_path).resolve()
    shown = list_shown_values(load_evidence(folder, edition))
    own = {
        locate(address): value for address, (*_, value) in shown.items() if locate(address)[0].is_relative_to(folder)
    }

    if make_copy is not copy_released:  # its retired entries are not shown
        for pattern in INPUTS:
            for file in (folder / "editions" / str(edition) if edition else folder).glob(pattern):
                for _, mark in find_ranges(yaml.compose(file.read_text("utf-8"))):
                    assert (file, mark.line + 1) in own, f"{file}:{mark.line + 1} is not shown"

    model = build_model(folder, edition)
    for kind, owner, value in shown.values():
        if value["sampled"]:
            drawn = np.ravel(read_values_of_runs(model, kind, owner, value["name"]))
            assert value["low"] <= drawn.min() < drawn.max() <= value["high"], f"{owner} {value['name']}"

    before = simulate(folder, edition)
    fixed = {place for place, value in own.items() if not value["sampled"]}
    narrow_ranges(fixed)
    narrowed = list_shown_values(load_evidence(folder, edition)).values()
    for (*_, old), (*_, new) in zip(shown.values(), narrowed, strict=True):
        assert (old["high"] - old["low"] > new["high"] - new["low"]) == (locate(old["address"]) in fixed)
    np.testing.assert_equal(simulate(folder, edition), before)


@pytest.mark.slow
def test_five_groups_of_powers_and_flashpoints_are_sampled():
    sampled = {"power": set(), "flashpoint": set()}
    for kind, owner, value in list_shown_values(load_evidence()).values():
        if kind in sampled and value["sampled"]:
            sampled[kind].add(f"{owner}.{value['name']}")
    growth = {f"{code}.{name}" for code in ("CHN", "USA") for name in ("growth_per_worker", "working_age_change")}
    assert sampled["power"] == growth | {"CHN.gdp", "CHN.gdp_ppp", "CHN.defence_effort"}
    places = ("taiwan_strait", "south_china_sea", "east_china_sea", "korea")
    assert sampled["flashpoint"] == {
        f"{key}.{name}" for key in places for name in ("hazard", "serious_share", "war_share")
    }


@pytest.mark.parametrize(
    ("name", "line", "sentence"),
    [
        ("USA.theatre_share", "0.4 (0.3 to 0.6, fixed)", "Every run uses this value."),
        ("taiwan_strait.hazard", "0.08 (0.05 to 0.13)", "Every run samples a value from the range."),
        ("JPN-KOR", "0.55 (0.4 to 0.7, fixed)", "Fixed: every run uses the central value"),
    ],
)
def test_terminal_shows_the_mark(name, line, sentence, capsys):
    assert run_cli_app(["evidence", name]) == 0
    printed = " ".join(capsys.readouterr().out.split())
    assert line in printed
    assert sentence in printed
