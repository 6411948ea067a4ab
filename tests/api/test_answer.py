"""Tests of `sim.answer`, the JSON interface that the page, the local server and Python share."""

from __future__ import annotations

import json
import subprocess
import sys
from base64 import b64decode
from pathlib import Path

import numpy as np
import pytest

import sim
from sim.extras.web.endpoint import answer_explorer_request
from sim.output.compare.answer.build import build_summary
from sim.studies.explanation.utility_breakdown import BREAKDOWN_TERMS

ROOT = Path(__file__).parents[2]


@pytest.mark.slow
@pytest.mark.release
def test_answer_matches_a_comparison_of_the_same_worlds() -> None:
    found = json.loads(json.dumps(sim.answer({"scenario": "asian_nato", "worlds": 60})))
    study = sim.compare("status_quo", "asian_nato", replicates=60)
    assert found["say"]["lines"][0] == build_summary(study.material).headline.text
    first, number = found["say"]["lines"][0], found["say"]["number"]
    assert "% of runs" in first[slice(*number)]
    countries = study.table("countries").sort_values(["scenario", "country", "replicate", "year"])
    ladder = [posture.name for posture in study.manifest.facts.postures]
    for own in found["scenarios"]:
        seen = np.frombuffer(b64decode(own["postures"]), np.uint8)
        held = countries.loc[countries["scenario"] == own["name"], "posture"]
        assert [ladder[k] for k in seen] == [*held]
    votes = study.table("pact_votes").set_index("country")["signs"]
    assert {row["country"]: row["signs"] for row in found["votes"]} == pytest.approx(votes.to_dict())


@pytest.mark.slow
@pytest.mark.release
def test_reasons_match_an_explanation() -> None:
    found = sim.answer({"scenario": "us_retreat", "worlds": 60})
    study = sim.explain("us_retreat", "JPN", 2045, runs=60)
    held, rival, gaps, _ = found["why"][1][found["countries"].index("JPN")]
    ladder = [posture.name for posture in study.manifest.facts.postures]
    choices, terms = study.table("choices"), study.table("terms")
    worlds = choices[choices["held"] & (choices["posture"] == ladder[held])]["replicate"]
    own = terms[terms["replicate"].isin(worlds)]
    worth = own.pivot(index="replicate", columns=["posture", "term"], values="value")
    for gap, term in zip(gaps, BREAKDOWN_TERMS, strict=True):
        known = (worth[ladder[held], term] - worth[ladder[rival], term]).mean()
        assert gap == pytest.approx(0 if abs(known) < 0.05 else known, abs=0.051)


@pytest.mark.slow
@pytest.mark.release
def test_one_world_can_be_asked_about_alone() -> None:
    every, alone = (sim.answer({"scenario": "asian_nato", **one}) for one in ({"worlds": 30}, {"world": 30}))
    assert alone["worlds"] == 1
    for all_, own in zip(every["scenarios"], alone["scenarios"], strict=True):
        shape = len(every["countries"]), -1, len(every["years"])
        held = np.frombuffer(b64decode(all_["postures"]), np.uint8).reshape(shape)[:, 29]
        assert (np.frombuffer(b64decode(own["postures"]), np.uint8).reshape(shape)[:, 0] == held).all()
        assert [why[0] for why in alone["why"][every["scenarios"].index(all_)] if why] == [
            last for last, why in zip(held[:, -1], alone["why"][every["scenarios"].index(all_)], strict=True) if why
        ]


@pytest.mark.parametrize(
    ("request_", "said"),
    [
        ({"scenario": "nowhere"}, "nowhere"),
        ({"scenario": "../seeds/law"}, "neither a scenario name"),
        ({"scenario": {"extends": "scenarios/asian_nato.yaml"}}, "neither a scenario name"),
        ({"scenario": {"name": "tests/inputs/any", "extends": "own"}}, "no scenario"),
        ({"worlds": 0}, "from 1 to"),
        ({"worlds": "many"}, "'many'"),
        ({"scenario": {"extends": "status_quo", "countries": {"JPN": {"hub_trst": 0.2}}}}, "trust_in_us"),
        ({"scenario": {"horizon": 2040}, "against": {"horizon": 2035}}, "same years"),
    ],
)
def test_invalid_request_is_reported(request_: dict[str, object], said: str) -> None:
    (problem,) = sim.answer(request_)["problems"]
    assert said in problem


@pytest.mark.end_to_end
def test_answer_needs_only_numpy_pydantic_and_yaml() -> None:
    """These are the packages available in the browser."""
    program = """
import sys
class Away:
    def find_spec(self, name, path=None, target=None):
        if name.split(".")[0] in "mesa pandas pyarrow scipy matplotlib networkx typer rich jinja2".split():
            raise ImportError(name)
sys.meta_path.insert(0, Away())
import sim
print(sim.answer({"scenario": "asian_nato", "worlds": 20})["say"]["lines"][0])
"""
    command = [sys.executable, "-c", program]
    done = subprocess.run(command, capture_output=True, text=True, cwd=ROOT, check=False)
    assert "% of runs" in done.stdout, done.stderr


@pytest.mark.slow
def test_only_the_page_receives_templates() -> None:
    request = {"scenario": "asian_nato", "worlds": 5, "explain": False}
    assert type(sim.answer(request)["say"]["lines"][0]) is str
    assert "{" in answer_explorer_request(request)["say"]["lines"][0]["template"]
