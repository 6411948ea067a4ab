"""A comparison's title counts the values that its question does not name."""

import pytest

import sim
from sim.extras.reports.question import compose_scenario_question
from sim.output.compare.answer.context import build_context

TARIFF = {"extends": "status_quo", "policies": [{"type": "tariff", "start": 2027, "rate": 25}]}
QUESTION = "What if the United States sets its tariffs on the region at 25%"


@pytest.mark.slow
@pytest.mark.sample(4)
@pytest.mark.parametrize(
    ("scenario", "sets", "question", "subject"),
    [
        ({**TARIFF, "countries": {"JPN": {"hub_trust": 0.3}}}, [], f"{QUESTION}, with 1 other change?", "scenario"),
        (TARIFF, ["B:Japan.trust_in_us=0.3", "B:ASEAN.median_age=40"], f"{QUESTION}, with other changes?", "scenario"),
        (TARIFF, ["Japan.trust_in_us=0.3"], f"{QUESTION}?", "study"),
        (
            "us_retreat",
            ["B:Japan.trust_in_us=0.3"],
            "What if America pulled back from Asia? (with 1 other change)",
            "scenario",
        ),
    ],
)
def test_title_counts_only_the_values_that_differ(scenario, sets, question, subject):
    study = sim.compare("status_quo", scenario, sets=sets, replicates=4, until=2030)
    results = study.material
    assert sim.brief(study).question == compose_scenario_question(results, results.scenarios[1]) == question
    (sentence,) = build_context(results).state_changes()
    assert "Japan, trust in the US: 0.48 → 0.30" in sentence
    assert ("(in both scenarios)" in sentence) == (subject == "study")
