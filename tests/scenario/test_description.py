"""A scenario in plain words: its own, or made from what its policies do."""

from __future__ import annotations

import json
from collections.abc import Callable
from pathlib import Path

import pytest

from sim.common.parsing.yaml_reader import parse_yaml
from sim.evidence.loader import Evidence
from sim.policy.builtin import registry
from sim.scenario.loader import load_scenario, scenario_from_resolved_dict
from sim.scenario.wording.description import ScenarioDescription, describe_policies, get_or_generate_scenario_texts

Write = Callable[[str, str], Path]
Refusal = Callable[..., list[str]]

OWN = """\
question: What if Asia were offered its own NATO?
label: An Asian NATO
sentence: A pact is offered.
events: {2030: it is debated, 2027: the pact is offered}
policies:
  - {id: pact, type: formal_pact, start: 2027, invited: [AUS, JPN]}
"""


@pytest.fixture
def told(write: Write, evidence: Evidence) -> Callable[..., ScenarioDescription]:
    """A scenario in words, from the text of its file and overrides."""

    def tell(text: str, *sets: str) -> ScenarioDescription:
        scenario = load_scenario(write("mine.yaml", text), sets, evidence)
        stored = json.loads(json.dumps(scenario.resolved()))
        assert scenario_from_resolved_dict(stored, evidence) == scenario
        return get_or_generate_scenario_texts(stored)

    return tell


def test_a_scenario_speaks_for_itself(told: Callable[..., ScenarioDescription]) -> None:
    assert told(OWN) == ScenarioDescription(
        "What if Asia were offered its own NATO?",
        "An Asian NATO",
        "A pact is offered.",
        ((2027, "the pact is offered"), (2030, "it is debated")),
    )


def test_what_it_says_of_itself_is_not_inherited(told: Callable[..., ScenarioDescription], write: Write) -> None:
    write("parent.yaml", OWN)
    child = told("title: Child\nextends: parent\n")
    assert child.label == "Child"
    assert "Asia" not in child.question
    assert "Australia and Japan" in child.sentence


def test_an_override_shows_and_what_it_made_untrue_is_gone(told: Callable[..., ScenarioDescription]) -> None:
    changed = told(OWN, "policies.pact.invited=[KOR, PHL]")
    assert "Australia" not in " ".join([changed.question, changed.sentence, changed.events[0][1]])
    assert all("South Korea and the Philippines" in text for text in (changed.question, changed.sentence))
    doubted = told(OWN, "countries.JPN.hub_trust=0.3")
    assert doubted.question == "What if Asia were offered its own NATO?"
    assert "Japan, trust in the US: 0.30" in doubted.sentence
    assert told(OWN, "replicates=7", "seed=1") == told(OWN)
    assert told(OWN, "horizon.end=2028").events[0][0] == 2027
    assert told(OWN, "policies.pact.start=2029", "label=Later").label == "Later"


def test_countries_that_take_no_part_are_not_told_of(told: Callable[..., ScenarioDescription]) -> None:
    pact = "{type: formal_pact, start: 2027, invited: [AUS, JPN, PHL], quorum: 2}"
    troops = "{type: troop_change, start: 2028, change: -0.5, countries: [PHL]}"
    made = told(f"drop: [PHL]\npolicies: [{pact}, {troops}]\n")
    assert [year for year, _ in made.events] == [2027]
    assert "Australia and Japan" in made.sentence
    assert "Philippines" not in made.sentence


def test_nothing_changes_where_no_policy_begins(told: Callable[..., ScenarioDescription]) -> None:
    still = told("title: Mine\n")
    assert (still.question, still.label, still.events) == ("What if nothing changes?", "Nothing changes", ())


def test_policies_give_words_and_years(told: Callable[..., ScenarioDescription]) -> None:
    made = told(
        "title: Duties that come and go, and a title that is long\n"
        "policies:\n"
        "  - {type: tariff, start: 2028, end: 2030, change: 15}\n"
        "  - {type: troop_change, start: 2027-07-01, change: -0.5, countries: [JPN, KOR]}\n"
        "  - {type: administration, start: 2020, end: 2028, holder: america_first}\n"
        "  - {type: administration, start: 2029, holder: internationalist}\n"
    )
    assert made.events == (
        (2026, "America First administrations govern the United States"),
        (2027, "the United States withdraws half its troops from Japan and South Korea"),
        (2028, "the United States raises its tariffs on the region by 15 points"),
        (2029, "internationalist administrations govern the United States"),
        (2031, "the United States lowers its tariffs on the region again"),
    )
    assert made.label == "Duties that come and…"
    assert made.question.startswith("Duties that come and go")
    assert made.sentence.endswith("in 2029 internationalist administrations govern the United States.")


def test_a_figure_that_is_set_is_told_with_its_value_and_whose_it_is(told: Callable[..., ScenarioDescription]) -> None:
    made = told("title: Doubts\ncountries: {JPN: {hub_trust: 0.3, posture: hedge}}\nparameters: {heed: 3}\n")
    assert made.question == "Doubts: what would happen?"
    assert "Japan, trust in the US: 0.30; " in made.sentence
    assert "posture: hedge" in made.sentence
    assert made.sentence.endswith("choices to utility: 3 per % of GDP.")


@pytest.mark.parametrize("name", registry())
def test_every_policy_has_words_of_its_own(told: Callable[..., ScenarioDescription], name: str) -> None:
    example = registry()[name].example
    entry = parse_yaml(example, "example").data
    made = told(f"policies: [{example}]\n")
    assert made.events[0][0] == entry["start"]
    begins = made.events[0][1]
    assert name.replace("_", " ") + " begins" not in begins
    assert not {"hub", "challenger", "spoke", "None"} & set(begins.split())
    assert begins in made.sentence


@pytest.mark.slow
def test_other_powers_are_called_by_their_names(evidence: Evidence) -> None:
    sets = ["policies=[{type: coercion, start: 2016, strength: 2}]"]
    made = get_or_generate_scenario_texts(load_scenario("eastern_flank_2014", sets, evidence).resolved())
    assert made.events == ((2016, "Russia punishes those who side with the United States twice as hard"),)


def test_numbers_of_policies_that_have_names_exist() -> None:
    for name, kind in registry().items():
        assert kind.numbers.keys() <= kind.model_fields.keys(), name


def test_a_policy_that_is_not_known_goes_by_its_name(told: Callable[..., ScenarioDescription]) -> None:
    stored = {"name": "summer", "horizon": {"start": 2026, "end": 2045}}
    policies = [
        {"type": "summit", "start": "2028-03-01", "end": 2029, "calm": 0.3},
        {"type": "tariff", "id": "old_duty", "start": 2030, "of_an_older_version": 4},
    ]
    assert get_or_generate_scenario_texts({**stored, "policies": policies}).events == (
        (2028, "summit begins"),
        (2030, "summit ends"),
        (2030, "old duty begins"),
    )


@pytest.mark.parametrize(
    ("text", "place", "names"),
    [
        ("label: A label that no button holds", "1:8: label", "24"),
        ("label: ''", "1:8: label", "leave it out"),
        ("events: [2027]", "1:9: events", "{2027: the pact is offered}"),
        ("events: {soon: the pact is offered}", "1:10: events.soon", "{2027: the pact is offered}"),
        ("events: {2050: the pact is offered}", "1:10: events.2050", "2026-2045"),
        ("events: {2027: 3}", "1:16: events.2027", "text"),
    ],
)
def test_a_mistake_is_answered_with_the_right_form(
    write: Write, refusal: Refusal, text: str, place: str, names: str
) -> None:
    (problem,) = refusal(write("bad.yaml", f"{text}\n"))
    assert problem.startswith(f"bad.yaml:{place}: ")
    assert names in problem


def test_sentence_says_when_a_temporary_policy_ends():
    tariff = {"type": "tariff", "start": 2027, "end": 2029, "change": 15}
    sentence = get_or_generate_scenario_texts(load_scenario({"policies": [tariff]}).resolved()).sentence
    assert sentence == "From 2027 to 2029 the United States raises its tariffs on the region by 15 points."


@pytest.mark.parametrize(("count", "sentences"), [(12, 1), (13, 13)])
def test_each_period_of_a_long_scenario_has_its_own_sentence(count: int, sentences: int) -> None:
    policies = [{"type": "tariff", "start": 2027 + index, "rate": 20 + index} for index in range(count)]
    scenario = load_scenario({"name": "long", "extends": "status_quo", "policies": policies})
    assert describe_policies(scenario.resolved()).count("In 20") == sentences
