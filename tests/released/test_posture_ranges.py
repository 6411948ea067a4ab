"""Copies of the evidence from before the postures were sampled still run, with the postures in their order."""

from __future__ import annotations

import numpy as np
import pytest
import yaml
from archives import extract_archive

from sim.evidence.loader import load_evidence
from sim.scenario.loader import load_scenario
from sim.studies.simulation.factory import ModelFactory

ARCHIVES = ["my_seeds", "13f709c/seeds"]


def set_promise(posture, low, value, high):
    return posture | {"promise": posture["promise"] | {"low": low, "value": value, "high": high, "note": "edited"}}


def widen(postures):
    return postures | {"ally": set_promise(postures["ally"], 0.6, 0.9, 1)}


def cross(postures):
    """An ally's promise would be below a partner's, which can reach 0.55."""
    return postures | {"ally": set_promise(postures["ally"], 0.5, 0.5, 0.5)}


def add(postures):
    """The new promise lies within the range of hedging, 0 to 0.2."""
    quiet = set_promise(postures["network"], 0.15, 0.15, 0.15)
    quiet["side"] = quiet["side"] | {"low": 0.2, "value": 0.2, "high": 0.2}
    entries = list(postures.items())
    return dict([*entries[:2], ("quiet", quiet), *entries[2:]])


def remove(postures):
    return {name: posture for name, posture in postures.items() if name != "network"}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("archive", "edit", "ally", "crossing"),
    [
        *((archive, dict, (0.8, 0.9, 1), None) for archive in ARCHIVES),
        ("13f709c/seeds", widen, (0.6, 0.9, 1), None),
        ("13f709c/seeds", remove, (0.8, 0.9, 1), None),
        ("13f709c/seeds", cross, (0.5, 0.5, 0.5), "network and ally"),
        ("13f709c/seeds", add, (0.9, 0.9, 0.9), "hedge and quiet"),
    ],
)
def test_copy_samples_its_ranges_unless_they_cross(archive, edit, ally, crossing, request, tmp_path):
    extract_archive(request.path.parent / f"{archive}.tar.xz", tmp_path)
    (file,) = tmp_path.rglob("postures.yaml")
    file.write_text(yaml.safe_dump(edit(yaml.safe_load(file.read_text())), sort_keys=False))

    if edit is remove:
        for country in tmp_path.rglob("countries/*.yaml"):
            country.write_text(country.read_text().replace("posture: {value: network", "posture: {value: hedge"))

    evidence = load_evidence(file.parent)
    scenario = load_scenario("asian_nato", ["horizon.end=2028"], evidence)
    (model,) = ModelFactory(evidence, (scenario,)).build_models(range(50))
    model.run()

    promises = model.posture_table.promise[:, 0]
    assert (np.diff(promises, axis=0) >= 0).all()
    np.testing.assert_allclose(promises[-2], np.interp(model.coefficients.promise_level, [0, 0.5, 1], ally))
    notes = [note for note in evidence.notes if "is not sampled for any posture" in note]
    assert [f"the ranges of {crossing} " in note for note in notes] == ([True] if crossing else [])
