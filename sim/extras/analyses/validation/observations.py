"""Compare the model with Australian opinion polls, and the essays' numbers with public statistics."""

from __future__ import annotations

import math
from collections.abc import Iterator

from sim.common.schema.outcomes.builtin import TRUST
from sim.evidence.loader import Evidence
from sim.evidence.records import ALL_COUNTRIES
from sim.extras.analyses.validation.scoring import (
    ValidationTestStatistic,
    get_validation_target,
    judge_model_against_benchmarks,
)
from sim.scenario.loader import load_scenario
from sim.studies.simulation.factory import ModelFactory
from sim.studies.simulation.measurement import OutcomeToMeasure, simulate_and_measure_outcomes

TRUST_TEST = "trust in the year of the tariffs"
ESSAY_TEST = "figures of the essays"

TREATY_ALLIES = ("AUS", "JPN", "KOR", "PHL", "THA")


def score_australian_trust_vs_polls(evidence: Evidence, worlds: int, seed: int) -> ValidationTestStatistic:
    """Compare the effect of a new administration and its tariff on Australia's trust with the polls of 2025."""
    polls = get_validation_target(evidence, "australian_trust")
    definition = {
        "extends": "status_quo",
        "seed": seed,
        "parameters": {"base_administration": 1},
        "countries": {"AUS": {"hub_trust": polls.given["trust"] / 100}},
        "policies": [
            {"type": "administration", "start": 2027, "holder": "america_first"},
            {"type": "tariff", "start": 2027, "change": polls.given["duty"]},
        ],
    }
    factory = ModelFactory(evidence, (load_scenario(definition, (), evidence),))
    trust_before = OutcomeToMeasure(TRUST.by(2026).name, ("AUS",))
    trust_after = OutcomeToMeasure(TRUST.by(2027).name, ("AUS",))
    values, _ = simulate_and_measure_outcomes(factory, [{trust_before, trust_after}], range(worlds), 1)

    model_change = 100 * float((values[0, trust_after] - values[0, trust_before]).mean())
    observed_change = polls.values["AUS"]
    return judge_model_against_benchmarks(
        TRUST_TEST,
        "Australia's trust in 2025",
        "points",
        abs(model_change - observed_change),
        {"no change": abs(observed_change)},
        "lower",
        note=(
            f"error; it fell by {-observed_change:.0f}, in the model by {-model_change:.0f}; "
            "how fast trust falls was set knowing the polls"
        ),
        targets=(polls.id,),
    )


def check_essay_statistics(evidence: Evidence) -> Iterator[ValidationTestStatistic]:
    """Compare numbers quoted in the essays with the public statistics in the evidence."""
    parameters = {actor.iso3: actor.parameters for actor in evidence.actors}

    def get_value(code: str, name: str) -> float:
        return parameters[code][name].value

    allied_gdp = sum(get_value(code, "gdp") for code in TREATY_ALLIES)
    japan_gap = get_value("JPN", "export_share_challenger") - get_value("JPN", "export_share_hub")
    philippine_gap = get_value("PHL", "export_share_hub") - get_value("PHL", "export_share_challenger")
    statistics = (
        ("allied_output", "%", 100 * allied_gdp / get_value("CHN", "gdp")),
        ("japan_exports", "points", japan_gap),
        ("philippine_exports", "points", philippine_gap),
        ("young_partners", "years", max(get_value("IND", "median_age"), get_value("IDN", "median_age"))),
    )
    for name, unit, value in statistics:
        target = get_validation_target(evidence, name)
        yield ValidationTestStatistic(
            ESSAY_TEST,
            target.title,
            unit,
            value,
            verdict="met" if target.low < value < target.high else "missed",
            observed=target.values.get(ALL_COUNTRIES, math.nan),
            expected_low=target.low,
            expected_high=target.high,
            note=target.note,
            targets=(name,),
        )
