"""A model that a release pickled continues without the newer rules, and so with the numbers that its release gave.

COMMIT/models.tar.xz has what `python test_pickled_models.py COMMIT FOLDER` writes with that release installed.
"""

import json
import pickle
import sys
from pathlib import Path

import mesa
import pytest

import sim
from sim.common.schema.manifest import MODEL_VERSION

HERE = Path(__file__).parent
MODEL_VERSIONS = {"7ed0aa5": 12, "f025742": 13}
CARS = {"type": "tariff", "change": 50, "coverage": 0.34, "countries": ["JPN"]}
CHIPS = {"type": "tariff", "change": 10, "coverage": 0.2, "countries": ["JPN"]}
THREAT = {"type": "tariff", "change": 40, "end": 2029, "while": "posture == hedge", "announced": True}
OWN_SCENARIOS = {
    "later_sector": {"extends": "status_quo", "policies": [{**CARS, "when": "year >= 2029"}]},
    "two_sectors": {"extends": "status_quo", "policies": [CARS, CHIPS]},
    "ending_threat": {"extends": "status_quo", "policies": [THREAT]},
    "unled_pact": {"extends": "asian_nato", "policies": [{"id": "pact", "led": False}]},
}

REPEATED = [
    ("7ed0aa5", "asian_nato"),
    ("7ed0aa5", "treaty_fails_test"),
    ("7ed0aa5", "us_punishes_drift"),
    ("f025742", "pact_under_threat"),
    ("f025742", "pact_fails_test"),
    ("f025742", "later_sector"),
]
"""Models whose results a new model repeats, if the later rules are switched off."""
POOLED = [("f025742", "two_sectors")]
"""A new model sums the loss over the sectors, but the pickled one keeps its pooled sector."""
CORRECTED = [("f025742", "ending_threat"), ("f025742", "unled_pact")]
"""Models that continue under a correction which has no switch."""


def create_model(name, parameters=None):
    scenario = OWN_SCENARIOS.get(name, {"extends": name})
    return sim.PactModel({**scenario, "parameters": parameters or {}}, world=0, sets={"horizon.end": 2036})


def finish(model):
    model.run_model()
    return [[float(agent.alignment), float(agent.trust), float(agent.effort)] for agent in model.agents]


def extract_models(commit, folder):
    """Extract the pickles of a release, and return the results that it gave."""
    from archives import extract_archive

    extract_archive(HERE / commit / "models.tar.xz", folder)
    return json.loads((folder / "expected.json").read_text(encoding="utf-8"))


def load_model(commit, scenario, folder):
    """Return a pickled model, and the results with which it finished in its release."""
    expected = extract_models(commit, folder)
    if mesa.__version__.split(".")[:2] != expected["mesa"].split(".")[:2]:
        pytest.skip("Mesa does not read the models of another version")
    model = pickle.loads((folder / f"{scenario}.pickle").read_bytes())
    assert model.year == 2027
    model.country("Japan").weigh(model.country("Japan").see())
    return model, expected[scenario]


@pytest.mark.parametrize(("commit", "scenario"), REPEATED + POOLED)
def test_model_continues_as_in_its_release(commit, scenario, tmp_path):
    model, expected = load_model(commit, scenario, tmp_path)
    for values, released in zip(finish(model), expected, strict=True):
        assert values == pytest.approx(released, abs=1e-9)


@pytest.mark.parametrize(("commit", "scenario"), CORRECTED)
def test_corrected_model_keeps_its_past_and_continues(commit, scenario, tmp_path):
    model, _ = load_model(commit, scenario, tmp_path)
    past = model.datacollector.get_agent_vars_dataframe()
    results = finish(model)
    assert model.year == 2036
    assert model.datacollector.get_agent_vars_dataframe().head(len(past)).equals(past)
    for alignment, trust, effort in results:
        assert -1 <= alignment <= 1
        assert 0 <= trust <= 1
        assert effort > 0


@pytest.mark.parametrize(("commit", "scenario"), REPEATED)
def test_later_rules_can_be_switched_off(commit, scenario, tmp_path):
    from archives import extract_archive

    from sim.evidence.loader import get_builtin_evidence, switch_off_later_rules

    expected = extract_models(commit, tmp_path)[scenario]
    extract_archive(HERE / commit / "seeds.tar.xz", tmp_path)
    released = "".join(file.read_text(encoding="utf-8") for file in tmp_path.glob("my_seeds/law/*.yaml"))
    switched_off = switch_off_later_rules(MODEL_VERSIONS[commit])
    unmarked = [
        name for name in get_builtin_evidence().law if f"\n{name}:" not in released and name not in switched_off
    ]
    advice = (
        f"default results have changed, so give {' or '.join(unmarked) or 'the new rule a coefficient with'} "
        f"`since: {MODEL_VERSION}, before: VALUE` in seeds/law/, where that value switches the rule off"
    )

    assert not switch_off_later_rules(MODEL_VERSION), "raise MODEL_VERSION to the largest `since` in seeds/law/"
    for values, released_values in zip(finish(create_model(scenario, switched_off)), expected, strict=True):
        assert values == pytest.approx(released_values, abs=1e-9), advice


def write_models(commit, folder):
    expected = {"mesa": mesa.__version__}
    for release, scenario in REPEATED + POOLED + CORRECTED:
        if release == commit:
            model = create_model(scenario)
            model.step()
            (folder / f"{scenario}.pickle").write_bytes(pickle.dumps(model))
            expected[scenario] = finish(model)
    (folder / "expected.json").write_text(json.dumps(expected), encoding="utf-8")


if __name__ == "__main__":
    write_models(sys.argv[1], Path(sys.argv[2]))
