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
from sim.common.schema.manifest import MODEL_VERSION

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


@pytest.mark.parametrize("scenario", SCENARIOS)
def test_later_rules_can_be_switched_off(scenario, tmp_path):
    from archives import extract_archive

    from sim.evidence.loader import get_builtin_evidence, switch_off_later_rules

    extract_archive(ARCHIVE, tmp_path)
    extract_archive(ARCHIVE.with_name("seeds.tar.xz"), tmp_path)
    expected = json.loads((tmp_path / "expected.json").read_text(encoding="utf-8"))[scenario]
    released = "".join(file.read_text(encoding="utf-8") for file in tmp_path.glob("my_seeds/law/*.yaml"))
    switched_off = switch_off_later_rules(12)
    unmarked = [
        name for name in get_builtin_evidence().law if f"\n{name}:" not in released and name not in switched_off
    ]
    advice = (
        f"default results have changed, so give {' or '.join(unmarked) or 'the new rule a coefficient with'} "
        f"`since: {MODEL_VERSION}, before: VALUE` in seeds/law/, where that value switches the rule off"
    )

    assert not switch_off_later_rules(MODEL_VERSION), "raise MODEL_VERSION to the largest `since` in seeds/law/"
    model = sim.PactModel({"extends": scenario, "parameters": switched_off}, world=0, sets={"horizon.end": 2036})
    for values, released_values in zip(finish(model), expected, strict=True):
        assert values == pytest.approx(released_values, abs=1e-9), advice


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
