"""Pickled differences and stories outlast an upgrade, and a model of other equations is refused.

pickles.tar.xz has a folder for each release, with what this file writes when it is run with that release installed.
"""

from __future__ import annotations

import copy
import io
import json
import pickle
import subprocess
import sys
from pathlib import Path
from typing import Any

import mesa
import pandas as pd
import pytest

import sim

RELEASES = ("2d100e2", "d241ccd")
REFUSAL = "^this model was pickled under another version of Pactsim's equations, so create it again to continue$"


class Counting(sim.PactModel):
    """A subclass that leaves part of its state out of a pickle."""

    def __getstate__(self) -> dict[str, Any]:
        return {**vars(self), "log": None}


class Restoring(mesa.Model):
    """A mixin that takes part in unpickling."""

    def __setstate__(self, state):
        vars(self).update(state, is_restored=True)


class WithMixin(sim.PactModel, Restoring):
    def __new__(cls, *args, **kwargs):
        cls.instances = getattr(cls, "instances", 0) + 1
        return super().__new__(cls)


class WithSlots(sim.PactModel):
    __slots__ = ("label",)


class WithOwnRestore(sim.PactModel):
    def __setstate__(self, state):
        vars(self).update(state)


class Sceptic(sim.Country):
    def see(self):
        view = super().see()
        return view.replace(credibility=view.credibility / 2)


def list_pickled_classes(value: object) -> set[str]:
    """Return the names of Pactsim's classes and functions that the pickle of a value needs."""
    names = set()

    class Recorder(pickle.Unpickler):
        def find_class(self, module: str, name: str) -> Any:
            if module.startswith("sim."):
                names.add(name)
            return super().find_class(module, name)

    Recorder(io.BytesIO(pickle.dumps(value))).load()
    return names


@pytest.fixture(scope="module")
def pickles(tmp_path_factory: pytest.TempPathFactory) -> Path:
    from archives import extract_archive

    folder = tmp_path_factory.mktemp("pickles")
    extract_archive(Path(__file__).with_name("pickles.tar.xz"), folder)
    return folder


def load(folder: Path, name: str) -> tuple[Any, Any]:
    """Return a pickled object, and what its own release said about it."""
    expected = json.loads((folder / "expected.json").read_text(encoding="utf-8"))
    if name == "story" and int(pd.__version__.partition(".")[0]) < expected["pandas"]:
        pytest.skip("pandas does not read the DataFrames of a later version")
    return pickle.loads((folder / f"{name}.pickle").read_bytes()), expected.get(name)


@pytest.mark.parametrize("release", RELEASES)
def test_difference_of_a_release_loads_and_is_pickled_as_plain_data(pickles: Path, release: str) -> None:
    difference, expected = load(pickles / release, "difference")
    assert list_pickled_classes(difference) == {"Difference"}
    for loaded in (difference, pickle.loads(pickle.dumps(difference))):
        assert loaded.as_dict() == expected
        assert "under Status quo" in str(loaded)


@pytest.mark.parametrize("release", RELEASES)
def test_story_of_a_release_loads_and_is_pickled_as_plain_data(pickles: Path, release: str) -> None:
    story, expected = load(pickles / release, "story")
    assert list_pickled_classes(story) == {"Story"}
    assert expected["events"]
    for loaded in (story, pickle.loads(pickle.dumps(story))):
        data = loaded.to_dict()
        assert {key: data[key] for key in expected} == expected
        assert f"This is run {expected['run']} of “Asian NATO”" in repr(loaded)


@pytest.mark.end_to_end
def test_difference_loads_before_anything_is_imported(pickles: Path) -> None:
    program = "import pickle, sys; print(pickle.load(open(sys.argv[1], 'rb')).of)"
    file = pickles / RELEASES[0] / "difference.pickle"
    done = subprocess.run([sys.executable, "-c", program, file], capture_output=True, text=True, check=False)
    assert done.stdout.strip() == "Japan", done.stderr


@pytest.mark.parametrize("release", RELEASES)
def test_model_without_a_version_is_refused(pickles: Path, release: str) -> None:
    with pytest.raises(pickle.UnpicklingError, match=REFUSAL):
        load(pickles / release, "model")


@pytest.mark.slow
def test_scenario_without_later_fields_can_be_compared():
    scenario = sim.load_scenario("tariffs_rise").model_copy()
    del vars(scenario)["added"], vars(scenario)["dropped"]  # as in 0.9.0
    loaded = pickle.loads(pickle.dumps(scenario))
    assert loaded == sim.load_scenario("tariffs_rise")
    assert sim.compare("status_quo", loaded, replicates=2, until=2028).difference("trust").value < 0


def test_model_of_an_old_or_unknown_version_is_refused(monkeypatch: pytest.MonkeyPatch) -> None:
    model = Counting("asian_nato", world=0, sets={"horizon.end": 2028})
    model.log = sys.stdout
    content = pickle.dumps(model)
    loaded = pickle.loads(content)
    loaded.step()
    assert (type(loaded), loaded.year, loaded.log) == (Counting, 2027, None)

    for version in (10, 1000):
        monkeypatch.setattr("sim.api.model.MODEL_VERSION", version)
        with pytest.raises(pickle.UnpicklingError, match=REFUSAL):
            pickle.loads(pickle.dumps(model))


@pytest.mark.parametrize("duplicate", [copy.deepcopy, lambda model: pickle.loads(pickle.dumps(model))])
def test_subclass_keeps_the_usual_ways_to_customise_a_copy(duplicate):
    with_slots = WithSlots("status_quo", world=0, sets={"horizon.end": 2027})
    with_slots.label = "mine"
    assert duplicate(with_slots).label == "mine"

    with_mixin = WithMixin("status_quo", world=0, sets={"horizon.end": 2027})
    instances = WithMixin.instances
    assert duplicate(with_mixin).is_restored
    assert WithMixin.instances == instances + 1


@pytest.mark.parametrize("model_class", [sim.PactModel, WithOwnRestore])
def test_model_that_kept_its_working_values_on_itself_continues(model_class):
    """Up to 0.12.0 they were attributes of the model. A real pickle would load only with its own version of Mesa."""
    model = model_class("us_punishes_drift", world=0, country=Sceptic, sets={"horizon.end": 2030})
    model.step()
    released = copy.deepcopy(model)
    for name in (
        "base_hub_output", "base_security", "base_threat_per_cost", "current_security", "defeat", "hub_growth",
        "perceived_prices", "reactions", "records_conquests", "unproven_gain", "usual_prices",
    ):  # fmt: skip
        vars(released)[f"_sim_{name}"] = vars(released.state).pop(name)

    loaded = pickle.loads(pickle.dumps(released))
    loaded.run_model()
    model.run_model()
    assert loaded.datacollector.get_agent_vars_dataframe().equals(model.datacollector.get_agent_vars_dataframe())


def write_pickles(folder: Path) -> None:
    """Write the files of one release."""
    study = sim.compare("status_quo", "asian_nato", replicates=2, until=2028)
    difference = study.difference("alignment", of="Japan")
    story = study.story()
    story_dict = story.to_dict()  # the story now holds its sentences too
    model = sim.PactModel("asian_nato", world=0, sets={"horizon.end": 2028})
    model.step()

    folder.mkdir(parents=True)
    for name, value in {"difference": difference, "story": story, "model": model}.items():
        (folder / f"{name}.pickle").write_bytes(pickle.dumps(value))
    expected = {
        "pandas": int(pd.__version__.partition(".")[0]),
        "difference": difference.as_dict(),
        "story": {key: story_dict[key] for key in ("scenario", "run", "baseline", "events")},
    }
    (folder / "expected.json").write_text(json.dumps(expected), encoding="utf-8")


if __name__ == "__main__":
    write_pickles(Path(sys.argv[1]))
