"""Present disputed parameters as questions that a reader can answer with a low, middle or high value."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from math import exp

import numpy as np
from numpy.typing import NDArray

from sim.common.schema.labels import build_power_name_placeholders
from sim.common.schema.metadata import StudyReferenceData
from sim.common.schema.outcomes import ALL
from sim.common.schema.outcomes.builtin import PACT_EVER
from sim.common.schema.stored_policies import may_add_presence
from sim.common.utils.formatting import (
    COEFFICIENT_LABELS,
    format_count,
    format_fixed_decimals,
    format_percent_without_symbol,
)
from sim.common.utils.messages import Message, translatable
from sim.model.equations import Coefficients
from sim.model.mechanisms.deterrence import crisis_rate
from sim.studies.analysis.results import Row, StudyResults
from sim.studies.analysis.runs.stored_worlds import StoredWorldTrajectories
from sim.studies.analysis.uncertainty.terciles import assign_terciles
from sim.studies.analysis.uncertainty.trends import read_disputed_draws

BELIEF_STEPS = 3
"""Number of groups into which each parameter splits the worlds: its terciles."""

Ints = NDArray[np.int64]


@dataclass(frozen=True)
class DisputedParameterWording:
    """The question that a disputed parameter answers.

    Attributes:
        text: Template of the question; it may mention `{hub}` and `{challenger}`.
        steps: Answers that correspond to a low, middle and high value.
        describe_value: Function that explains a value of the parameter in a sentence.
    """

    text: str
    steps: tuple[str, str, str]
    describe_value: Callable[[float, StudyReferenceData], str]


@dataclass(frozen=True)
class DisputedParameterDraws:
    """A disputed parameter as it was drawn in the worlds of a study.

    Attributes:
        parameter: Name of the parameter in the evidence.
        question: The question that it answers.
        tercile: 0 (low), 1 (middle), 2 (high) or -1 (unknown) for each world; shape (worlds,).
        step_descriptions: Explanation of the parameter's mean value in each tercile.
    """

    parameter: str
    question: DisputedParameterWording
    tercile: Ints
    step_descriptions: tuple[str, ...]


def _compute_crisis_rate_ratio(
    *, provocation: float = 0.0, provoked: float = 0.0, deterrence: float = 0.0, deterred: float = 0.0
) -> float:
    """Return the factor by which the crisis rate changes, given two coefficients and the changes they multiply."""
    ones = np.ones(1)
    coefficients = Coefficients(provocation=provocation * ones, deterrence=deterrence * ones)
    return float(crisis_rate(coefficients, ones, ones, provoked * ones, deterred * ones)[0])


def _get_treaty_alignment_range(metadata: StudyReferenceData) -> tuple[float, float]:
    """Return the alignment of the loosest and of the closest treaty posture, or 1 for both if there is none."""
    sides = [posture.side for posture in metadata.postures if posture.treaty]
    return min(sides, default=1.0), max(sides, default=1.0)


def _describe_deterrence(value: float, metadata: StudyReferenceData) -> str:
    prevented = 1 - _compute_crisis_rate_ratio(deterred=0.1, deterrence=value)
    return Message(
        "Where defenders become 10 points likelier to hold out, {share}% of crises never happen.",
        share=format_percent_without_symbol(prevented),
    )


def _describe_provocation(value: float, metadata: StudyReferenceData) -> str:
    ally_side, _ = _get_treaty_alignment_range(metadata)
    ratio = _compute_crisis_rate_ratio(provoked=ally_side, provocation=value)
    if ratio >= 2:
        return Message(
            "If all neighbours went from neutral to US ally, there would be {times} times as many crises.",
            times=format_fixed_decimals(ratio, 1),
        )
    return Message(
        "If all neighbours went from neutral to US ally, there would be {share}% more crises.",
        share=format_percent_without_symbol(ratio - 1),
    )


def _describe_choice_sensitivity(value: float, metadata: StudyReferenceData) -> str:
    # `pactsim calibrate` puts `heed` near 4, which gives 1.5 times.
    return Message(
        "A posture whose utility is higher by 0.1% of GDP a year is assumed to be {times} times as likely to be "
        "chosen. History suggests about 1.5.",
        times=format_fixed_decimals(exp(value / 10), 1),
    )


def _describe_cost_of_yielding(value: float, metadata: StudyReferenceData) -> str:
    return Message(
        "A country that accommodates {challenger} gives up {share}% of what it would lose in defeat.",
        share=format_percent_without_symbol(value),
        **build_power_name_placeholders(metadata),
    )


def _describe_informal_help(value: float, metadata: StudyReferenceData) -> str:
    return Message(
        "Partners without a treaty bring {share}% of the help that members of a pact owe each other.",
        share=format_percent_without_symbol(value),
    )


def _describe_pact_provocation(value: float, metadata: StudyReferenceData) -> str:
    ally_side, pact_side = _get_treaty_alignment_range(metadata)
    return Message(
        "A pact provokes {times} times as much as an alliance with {hub}.",
        times=format_fixed_decimals((pact_side + value) / ally_side, 1),
        **build_power_name_placeholders(metadata),
    )


def _describe_pact_cost(value: float, metadata: StudyReferenceData) -> str:
    return Message(
        "A pact costs its members {share}% of their exports to {challenger} a year.",
        share=format_percent_without_symbol(value, 1),
        **build_power_name_placeholders(metadata),
    )


def _describe_resolve(value: float, metadata: StudyReferenceData) -> str:
    return Message(
        "When a country is invaded, {hub} fights for it in {share}% of cases.",
        share=format_percent_without_symbol(value),
        **build_power_name_placeholders(metadata),
    )


def _describe_plain_value(value: float, metadata: StudyReferenceData) -> str:
    return Message("It is {value}.", value=format_fixed_decimals(value))


BELIEF_QUESTIONS: Mapping[str, DisputedParameterWording] = translatable(
    {
        "law.deterrence": DisputedParameterWording(
            "Does strength prevent crises?", ("Barely", "Somewhat", "Strongly"), _describe_deterrence
        ),
        "law.provocation": DisputedParameterWording(
            "Do alliances provoke crises?", ("Barely", "Somewhat", "Strongly"), _describe_provocation
        ),
        "law.heed": DisputedParameterWording(
            "Do governments count the costs?", ("Loosely", "Mostly", "Strictly"), _describe_choice_sensitivity
        ),
        "law.yield_price": DisputedParameterWording(
            "What is lost by giving in to {challenger}?", ("Much", "Nearly all", "All"), _describe_cost_of_yielding
        ),
        "law.informal": DisputedParameterWording(
            "Do partners help without a treaty?", ("Barely", "Partly", "Mostly"), _describe_informal_help
        ),
        "law.pact_anger": DisputedParameterWording(
            "Would a pact provoke {challenger}?", ("Barely", "Somewhat", "Greatly"), _describe_pact_provocation
        ),
        "law.pact_price": DisputedParameterWording(
            "Would {challenger} retaliate in trade?", ("Barely", "Somewhat", "Severely"), _describe_pact_cost
        ),
        "law.resolve": DisputedParameterWording(
            "Would {hub} fight for a friend?", ("Barely", "Perhaps", "Surely"), _describe_resolve
        ),
    }
)
"""Questions by parameter, in the order in which the page lists them."""


def get_disputed_parameter_question(parameter: str) -> DisputedParameterWording:
    """Return the question for a disputed parameter, or a generic one made from its label."""
    if parameter in BELIEF_QUESTIONS:
        return BELIEF_QUESTIONS[parameter]
    steps = translatable(("Low", "Middle", "High"))
    return DisputedParameterWording(f"{COEFFICIENT_LABELS[parameter]}?", steps, _describe_plain_value)


def list_disputed_parameters(
    worlds: StoredWorldTrajectories, replicates: Ints, results: StudyResults
) -> list[DisputedParameterDraws]:
    """List the disputed parameters that vary between worlds. Those that the scenarios never use are left out."""
    any_pact = any(scenario_involves_pact(results, scenario) for scenario in results.scenarios)
    any_presence = any(map(may_add_presence, results.manifest.scenarios.values()))
    is_used = {"law.pact_anger": any_pact, "law.pact_price": any_pact or any_presence}
    beliefs = []
    draws = read_disputed_draws(worlds, replicates)
    for parameter in sorted(draws, key=list(BELIEF_QUESTIONS).index):
        values = draws[parameter]
        tercile = assign_terciles(values)
        if (tercile < 0).all() or not is_used.get(parameter, True):
            continue
        question = get_disputed_parameter_question(parameter)
        means = [float(values[tercile == step].mean()) for step in range(BELIEF_STEPS) if (tercile == step).any()]
        descriptions = tuple(question.describe_value(mean, results.manifest.facts) for mean in means)
        beliefs.append(DisputedParameterDraws(parameter, question, tercile, descriptions))
    return beliefs


def scenario_involves_pact(results: StudyResults, scenario: str) -> bool:
    """Return whether a scenario offers a pact or has one in force in any world."""
    if results.scenario_rows("pact_votes", scenario):
        return True
    ever_in_force = results.level_rows(scenario, PACT_EVER.name)
    return bool(ever_in_force and ever_in_force[ALL]["mean"] > 0)


def list_significant_parameters(trends: Sequence[Row]) -> list[str]:
    """Return the parameters with a significant trend, in the order of their tests."""
    return [row["parameter"] for row in trends if row["significant"]]


def describe_missing_trend(trends: Sequence[Row], subject: str) -> str:
    """Say why no disputed parameter is shown for a result, given their tests and the result as a noun phrase."""
    if not trends:
        return "the study records no disputed parameter that varies between runs"
    tested = format_count(len(trends), "disputed parameter")
    runs = format_count(trends[0]["worlds"], "run")
    return f"none of {tested} has a significant effect on {subject} in {runs}"
