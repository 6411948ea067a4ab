"""A model that 0.14.0 pickled continues with the numbers that 0.14.0 gave.

7ed0aa5/models.tar.xz has what this file writes when it is run with that release installed.
"""

import json
import pickle
import sys
from pathlib import Path

import mesa
import pytest

import sim

ARCHIVE = Path(__file__).parent / "7ed0aa5" / "models.tar.xz"
SCENARIOS = ("asian_nato", "treaty_fails_test", "us_punishes_drift")


def finish(model):
    model.run_model()
    return [[float(agent.alignment), float(agent.trust), float(agent.effort)] for agent in model.agents]


@pytest.mark.parametrize("scenario", SCENARIOS)
def test_model_continues_as_in_its_release(scenario, tmp_path):
    from archives import extract_archive

    extract_archive(ARCHIVE, tmp_path)
    expected = json.loads((tmp_path / "expected.json").read_text(encoding="utf-8"))
    if mesa.__version__.split(".")[:2] != expected["mesa"].split(".")[:2]:
        pytest.skip("Mesa does not read the models of another version")
    model = pickle.loads((tmp_path / f"{scenario}.pickle").read_bytes())
    assert model.year == 2027
    model.country("Japan").weigh(model.country("Japan").see())
    for values, released in zip(finish(model), expected[scenario], strict=True):
        assert values == pytest.approx(released, abs=1e-9)


def write_models(folder):
    expected = {"mesa": mesa.__version__}
    for scenario in SCENARIOS:
        model = sim.PactModel(scenario, world=0, sets={"horizon.end": 2036})
        model.step()
        (folder / f"{scenario}.pickle").write_bytes(pickle.dumps(model))
        expected[scenario] = finish(model)
    (folder / "expected.json").write_text(json.dumps(expected), encoding="utf-8")


if __name__ == "__main__":
    write_models(Path(sys.argv[1]))
