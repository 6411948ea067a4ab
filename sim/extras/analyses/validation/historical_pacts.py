"""Backtest the model on the pacts of 1949 to 1955: which states sign, and whether a pact such as NATO forms."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass

import numpy as np

from sim.common.parsing.yaml_reader import read_yaml
from sim.common.schema.outcomes.builtin import MEMBERS_EVER, PACT_IN_TEN_YEARS
from sim.evidence.loader import Evidence
from sim.evidence.paths import find_evidence_folder
from sim.extras.analyses.validation.scoring import Progress, ValidationTestStatistic, compare_loss_with_benchmarks
from sim.model.inputs import ScenarioArrays
from sim.model.numerics import Flags, Floats, select_by_posture
from sim.policy.builtin import FormalPact
from sim.scenario.loader import load_scenario
from sim.scenario.models import Scenario
from sim.studies.explanation.pact_terms import find_would_be_signers
from sim.studies.simulation.factory import ModelFactory
from sim.studies.simulation.measurement import OutcomeToMeasure, simulate_and_measure_outcomes

SIGNATURE_TEST = "who signed from 1949 to 1955"
FORMATION_TEST = "whether a pact forms"
MODEL_FORECASTER = "the model"

PROBABILITY_MARGIN = 0.02
"""Probabilities are kept this far from 0 and 1, so that no single response dominates the log score."""

# Thresholds of the simple rules.
DEMOCRACY_THRESHOLD = 0.5
DISPUTE_THRESHOLD = 0.1
NONALIGNMENT_THRESHOLD = 0.5
GARRISON_THRESHOLD = 1.0  # thousands of US troops

FORMATION_SCENARIOS = {
    "Europe in 1949": "nato_1949",
    "the Pacific in 1951": "pacific_pact_1951",
    "Asia today": "asian_nato",
}
"""Settings in which NATO's treaty is offered, each with the scenario that lists the invited states."""

INITIAL_RELATIONS = {
    "no treaties yet": {"posture": "network", "treaty": "none"},
    "beside treaties": {"posture": "ally", "treaty": "in_force"},
}
"""Variants of the invited states' relations with the hub at the time of the offer."""

QUORUM_RULES: Mapping[str, Callable[[int], int]] = {
    "a majority ratifies": lambda invited: invited // 2 + 1,
    "all ratify": lambda invited: invited,
}
"""Variants of the number of ratifications needed, as functions of the number of states invited."""

NATO_TERMS = "no treaties yet, a majority ratifies"
"""The variant that corresponds to NATO in 1949."""

N_FORMATION_VARIANTS = len(FORMATION_SCENARIOS) * len(INITIAL_RELATIONS) * len(QUORUM_RULES)
FORMATION_YEARS = 10
PACT_IN_FORCE = OutcomeToMeasure(PACT_IN_TEN_YEARS.name)
JAPAN_JOINS = OutcomeToMeasure(MEMBERS_EVER.name, ("JPN",))


# --- Which states sign ---


@dataclass(frozen=True)
class HistoricalOfferResponse:
    """A state's historical response to the offer of a pact or treaty, with the predictions of it.

    Attributes:
        offer: Title of the pact or treaty.
        country: Country code.
        name: Country name.
        signed: Whether the state signed.
        model_probability: Share of worlds in which it has signed in the year of the offer, which for a pact requires
            that enough others are willing too.
        in_sample: Whether the country is in the main evidence, so that the parameters were set knowing its response.
        rule_predictions: Whether each simple rule predicts that it signs.
        willing_share: Share of worlds in which it is willing to sign, whether or not enough others are.
    """

    offer: str
    country: str
    name: str
    signed: bool
    model_probability: float
    in_sample: bool
    rule_predictions: Mapping[str, bool]
    willing_share: float


def simulate_historical_pact_offers(
    evidence: Evidence, worlds: int, seed: int
) -> tuple[list[HistoricalOfferResponse], list[HistoricalOfferResponse]]:
    """Simulate the offers in `seeds/offers.yaml`, and return the responses to pacts and to bilateral treaties."""
    offers = read_yaml(find_evidence_folder() / "offers.yaml", []).data
    pacts: list[HistoricalOfferResponse] = []
    for name, responses in offers["pacts"].items():
        scenario = load_scenario(name, (), evidence).model_copy(update={"seed": seed})
        pacts += _simulate_pact_or_treaty_offer(evidence, scenario, scenario.title, responses, worlds)

    scenario = load_scenario({"edition": 1951, "seed": seed}, (), evidence)
    treaties = _simulate_pact_or_treaty_offer(
        evidence, scenario, "treaty with the United States", offers["treaties"], worlds
    )
    return pacts, treaties


def _simulate_pact_or_treaty_offer(
    evidence: Evidence, scenario: Scenario, title: str, history: Mapping[str, Sequence[str]], worlds: int
) -> list[HistoricalOfferResponse]:
    """Simulate the offer of a scenario's pact or, if it has none, of a treaty with the hub.

    Args:
        evidence: The main evidence.
        scenario: The scenario in which the offer is made.
        title: Title of the offer.
        history: Country codes by their historical response, such as "signed".
        worlds: Number of worlds to simulate.
    """
    (model,) = ModelFactory(evidence, (scenario,)).build_models(range(worlds))
    inputs = model.inputs
    offer_step = int(inputs.pact.invited.any(axis=(1, 2)).argmax()) if inputs.pact else 1
    while model.t <= offer_step:
        model.step()

    if model.signing_terms is not None:
        signs = model.state.signed
        is_willing, _ = find_would_be_signers(model, model.signing_terms, offer_step)
    else:
        # A state accepts a treaty if it prefers being an ally to the posture that it would hold without one.
        fallback = np.minimum(np.array(inputs.evidence.posture), inputs.evidence.partner)
        fallback_by_world = fallback[:, None] + np.zeros(worlds, np.intp)
        signs = model.utility[inputs.evidence.ally] > select_by_posture(model.utility, fallback_by_world)
        is_willing = signs

    responses = []
    for response, codes in history.items():
        for code in codes:
            index = inputs.evidence.countries.index(code)
            responses.append(
                HistoricalOfferResponse(
                    offer=title,
                    country=code,
                    name=scenario.evidence.countries[code].name,
                    signed=response == "signed",
                    model_probability=float(signs[index].mean()),
                    in_sample=code in evidence.countries,
                    rule_predictions=_predict_signing_by_simple_rules(inputs, index),
                    willing_share=float(is_willing[index].mean()),
                )
            )
    model.release()
    return responses


def _predict_signing_by_simple_rules(inputs: ScenarioArrays, country: int) -> dict[str, bool]:
    """Return whether each simple rule predicts that the country with this index signs."""
    evidence = inputs.evidence

    def get_parameter(name: str) -> float:
        central_value = float(evidence.parameter_ranges[name][1, country, 0])
        return inputs.overrides.get(f"countries.{evidence.countries[country]}.{name}", central_value)

    is_democracy = get_parameter("regime") >= DEMOCRACY_THRESHOLD
    is_at_risk = get_parameter("dispute") >= DISPUTE_THRESHOLD
    has_garrison = get_parameter("hub_troops") >= GARRISON_THRESHOLD
    return {
        "friends sign": bool(evidence.posture_attributes["side"][inputs.posture[country]] > 0),
        "all but the non-aligned sign": get_parameter("nonalignment") < NONALIGNMENT_THRESHOLD,
        "democracies at risk sign": is_democracy and is_at_risk,
        "those with a treaty or US troops sign": inputs.treaty[country] or has_garrison,
    }


def mask_historical_pact_signatories(responses: Sequence[HistoricalOfferResponse]) -> Flags:
    """Return whether each state signed."""
    return np.array([response.signed for response in responses], np.bool_)


def out_of_sample_pact_response_mask(responses: Sequence[HistoricalOfferResponse]) -> Flags:
    """Return whether each response comes from a state that was not used to set the parameters."""
    return np.array([not response.in_sample for response in responses], np.bool_)


def forecast_signing_probabilities(responses: Sequence[HistoricalOfferResponse]) -> dict[str, Floats]:
    """Return each forecaster's probabilities that the states sign, starting with the model's.

    A simple rule divides the states into two groups and is given the observed signing rate of each. This is the best
    forecast that the rule can make with hindsight.
    """
    signed = mask_historical_pact_signatories(responses)
    forecasts = {MODEL_FORECASTER: np.array([response.model_probability for response in responses])}
    for rule in responses[0].rule_predictions:
        predictions = np.array([response.rule_predictions[rule] for response in responses])
        forecasts[rule] = np.array([signed[predictions == prediction].mean() for prediction in predictions])
    forecasts["as many sign as did"] = np.full(len(responses), signed.mean())
    forecasts["everyone signs"] = np.ones(len(responses))
    forecasts["nobody signs"] = np.zeros(len(responses))
    return {name: np.clip(forecast, PROBABILITY_MARGIN, 1 - PROBABILITY_MARGIN) for name, forecast in forecasts.items()}


def binary_log_loss(probabilities: Floats, signed: Flags) -> Floats:
    """Return the negative log probability of each observed response. Lower is better."""
    return np.asarray(-np.log(np.where(signed, probabilities, 1 - probabilities)))


def score_pact_signing_forecasts(
    pacts: Sequence[HistoricalOfferResponse], treaties: Sequence[HistoricalOfferResponse]
) -> Iterator[ValidationTestStatistic]:
    """Compare the model with the simple rules on the pacts, then yield the prediction of every single response."""
    signed = mask_historical_pact_signatories(pacts)
    countries = np.array([response.country for response in pacts])
    losses = {
        name: binary_log_loss(forecast, signed) for name, forecast in forecast_signing_probabilities(pacts).items()
    }
    model_losses = losses.pop(MODEL_FORECASTER)
    note = (
        "log score; new states: those that the model's parameters were set without; friends side with the United States"
    )
    subsets = {"answers": np.ones(len(pacts), np.bool_), "new states": out_of_sample_pact_response_mask(pacts)}
    for label, mask in subsets.items():
        rivals = {name: rival_losses[mask] for name, rival_losses in losses.items()}
        measure = f"who signed a pact, {mask.sum()} {label}"
        yield compare_loss_with_benchmarks(
            SIGNATURE_TEST, measure, "nats", model_losses[mask], rivals, countries[mask], note
        )

    for response in (*pacts, *treaties):
        measure = f"{response.offer}: {response.country}"
        observed = float(response.signed)
        yield ValidationTestStatistic(
            SIGNATURE_TEST, measure, "share", response.model_probability, "shown", observed=observed
        )


# --- Whether a pact forms ---


def simulate_nato_formation_rates(
    evidence: Evidence, worlds: int, seed: int, workers: int | None = None, progress: Progress = lambda _: None
) -> Iterator[ValidationTestStatistic]:
    """Yield how often NATO's 1949 treaty is in force within ten years, for each setting and variant."""
    for setting, scenario_name in FORMATION_SCENARIOS.items():
        variants = _build_nato_scenario_variants(evidence, scenario_name, seed)
        outcomes = {"": PACT_IN_FORCE}  # by the suffix of their label
        if scenario_name == "pacific_pact_1951":
            outcomes[", with Japan"] = JAPAN_JOINS

        factory = ModelFactory(evidence, tuple(variants.values()))
        selections = [set(outcomes.values())] * len(variants)
        values, _ = simulate_and_measure_outcomes(factory, selections, range(worlds), workers or 1, progress)
        for index, terms in enumerate(variants):
            for suffix, outcome in outcomes.items():
                share = float(values[index, outcome].mean())
                yield ValidationTestStatistic(FORMATION_TEST, f"{setting}, {terms}{suffix}", "share", share, "shown")


def _build_nato_scenario_variants(evidence: Evidence, scenario_name: str, seed: int) -> dict[str, Scenario]:
    """Give a scenario's pact NATO's obligations, under each combination of initial relations and quorum rule."""
    (nato,) = load_scenario("nato_1949", (), evidence).policies
    obligations = nato.model_dump(include={"preparedness", "duty", "effort"}, exclude_none=True)
    scenario = load_scenario(scenario_name, (), evidence)
    (pact,) = (policy for policy in scenario.policies if isinstance(policy, FormalPact))

    variants = {}
    for relations_label, relations in INITIAL_RELATIONS.items():
        for quorum_label, compute_quorum in QUORUM_RULES.items():
            definition = {
                "extends": scenario_name,
                "seed": seed,
                "horizon": {"end": scenario.start + FORMATION_YEARS},
                "countries": dict.fromkeys(pact.invited, relations),
                "policies": [{**obligations, "id": pact.id, "quorum": compute_quorum(len(pact.invited))}],
            }
            variants[f"{relations_label}, {quorum_label}"] = load_scenario(definition, (), evidence)
    return variants


def get_simulated_pact_formation_shares(findings: Sequence[ValidationTestStatistic]) -> dict[str, float]:
    """Return the share of worlds in which a pact forms, by the label of the setting and variant."""
    return {finding.measure: finding.model for finding in findings if finding.test == FORMATION_TEST}


def summarise_nato_and_pacific_pact_rates(findings: Sequence[ValidationTestStatistic]) -> dict[str, int]:
    """Return the per cent of worlds in which NATO forms, the Pacific pact forms, and Japan joins it ("pacific")."""
    shares = get_simulated_pact_formation_shares(findings)
    measures = {
        "nato": f"Europe in 1949, {NATO_TERMS}",
        "pacific_forms": f"the Pacific in 1951, {NATO_TERMS}",
        "pacific": f"the Pacific in 1951, {NATO_TERMS}, with Japan",
    }
    return {key: _round_to_percent(shares[measure]) for key, measure in measures.items() if measure in shares}


def _round_to_percent(share: float) -> int:
    """Round a share to whole per cent. Only a share of exactly 1 becomes 100."""
    return min(round(100 * share), 100 if share == 1 else 99)
