"""Announced policies are checked and described as threats, and one that no country can act on is reported."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
import yaml

import sim
from sim.common.schema.stored_policies import ANNOUNCEABLE_TYPES
from sim.errors import InputError
from sim.model.mechanisms.threats import ONLY_THREATS_FORESEEN
from sim.output.compare.answer.reactions import describe_all_reactions, describe_reactions
from sim.policy.builtin import BUILTIN_TYPES, get_policy_type_name
from sim.scenario.ineffective import find_ineffective_settings
from sim.scenario.loader import load_scenario
from sim.scenario.wording.description import get_or_generate_scenario_texts

BOYCOTT = "{id: boycott, type: embargo, share: 100%, when: member, announced: true}"
NOTE = ONLY_THREATS_FORESEEN.sentence
SHORT: dict[str, Any] = {"until": 2029, "workers": 1, "replicates": 10}


def define(policy: str) -> dict[str, Any]:
    return {"extends": "asian_nato", "name": "mine", "policies": [yaml.safe_load(policy)]}


def find_warnings(policy: str, *sets: str) -> list[str]:
    return [str(finding) for finding in find_ineffective_settings(load_scenario(define(policy), sets))]


def test_stored_policies_know_which_types_can_be_announced() -> None:
    types = {get_policy_type_name(each) for each in BUILTIN_TYPES if "announced" in each.model_fields}
    assert types == set(ANNOUNCEABLE_TYPES)


@pytest.mark.parametrize(
    ("policy", "error"),
    [
        ("{type: embargo, share: 0.3, announced: true}", "announced: needs a condition"),
        ("{type: embargo, share: 0.3, announced: true, when: trust < 0.3}", "when: an announced policy can depend"),
        ("{type: embargo, share: 0.3, announced: true, when: member.Japan}", "each country's own 'member'"),
        ("{type: coercion, strength: 2, announced: true, when: pact}", "announced: only tariff, embargo and export"),
        ("{type: embargo, share: 0.3, threat: true, when: member}", "did you mean 'announced'"),
    ],
)
def test_invalid_announcement_is_refused_at_its_line(policy: str, error: str, tmp_path: Path) -> None:
    path = tmp_path / "mine.yaml"
    path.write_text(f"extends: asian_nato\npolicies:\n  - {policy}\n", encoding="utf-8")
    with pytest.raises(InputError, match=rf"mine.yaml:3:\d+.*{error}"):
        load_scenario(path)


@pytest.mark.parametrize(
    ("policy", "text"),
    [
        (BOYCOTT, "China announces a threat: when “member” holds for any country, China blocks"),
        ("{type: tariff, change: 25, while: posture == hedge, announced: true}", "States announces a threat: while"),
        ("{type: tariff, change: -5, while: member, announced: true}", "States announces an offer: while"),
    ],
)
def test_description_names_the_threat(policy: str, text: str) -> None:
    assert text in get_or_generate_scenario_texts(load_scenario(define(policy)).resolved()).sentence


def test_other_reactions_do_not_read_as_part_of_a_threat() -> None:
    scenario = define(BOYCOTT)
    scenario["policies"].append({"type": "coercion", "strength": 2, "when": "crisis"})
    sentence = get_or_generate_scenario_texts(load_scenario(scenario).resolved()).sentence
    assert sentence.index("“crisis”") < sentence.index("announces a threat")


@pytest.mark.parametrize(
    ("policy", "sets", "warning"),
    [
        (BOYCOTT, ["pact.in_force=true"], "announced has no effect: no posture that any country can choose"),
        (BOYCOTT, ["boycott.countries=[KOR]"], "announced has no effect: no posture that South Korea can choose"),
        (BOYCOTT, ["boycott.when=posture != conquered"], "announced has no effect: no posture that any country"),
        (BOYCOTT, ["boycott.while=posture == hedge"], "announced deters nobody: an embargo applies only"),
        (BOYCOTT, ["boycott.when=posture == ally"], "has no effect on Australia, Japan, South Korea and the Phil"),
        (BOYCOTT, ["threat_horizon=5"], "threat_horizon has no effect: it weighs only"),
        (BOYCOTT, ["threat_horizon=5", "boycott.announced=false"], "has no effect: no policy is announced"),
    ],
)
def test_idle_announcement_is_reported(policy: str, sets: list[str], warning: str) -> None:
    assert any(warning in text for text in find_warnings(policy, *sets))


@pytest.mark.parametrize(
    ("policy", "sets"),
    [
        (BOYCOTT, ["boycott.duration=3", "threat_horizon=5"]),
        ("{type: export_controls, share: 0.3, while: posture == hedge, announced: true}", ["threat_horizon=5"]),
        ("{type: export_controls, share: 0.3}", ["sanction_rate=0", "lost_exports=0.5", "import_damage=2"]),
    ],
)
def test_effective_settings_get_no_warning(policy: str, sets: list[str]) -> None:
    assert find_warnings(policy, *sets) == []


@pytest.mark.slow
def test_threat_that_deters_everyone_is_not_called_idle() -> None:
    study = sim.run(define(BOYCOTT), **SHORT)
    lines = describe_reactions(study.material, "mine")
    assert lines == ("Boycott when “member”: announced, and never carried out.", NOTE)
    assert describe_all_reactions(study.material, 0) == [
        "When each policy with a condition starts: see --details.",
        NOTE,
    ]
    story = str(study.story())
    assert "announced, and not carried out" in story
    assert "do not foresee" not in story


@pytest.mark.slow
def test_sweep_of_the_announcement_does_not_call_every_point_announced() -> None:
    study = sim.sweep(define(BOYCOTT), vary=["boycott.announced=true,false", "boycott.share=0,0.3"], **SHORT)
    starts, _, note = describe_all_reactions(study.material)
    assert starts.startswith("Boycott when “member”: starts in")
    assert note == NOTE
