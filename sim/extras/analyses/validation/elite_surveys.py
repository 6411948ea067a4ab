"""Test the model against the ISEAS surveys, which ask ASEAN's elites to choose between the US and China."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from statistics import fmean

import numpy as np

from sim.evidence.loader import Evidence
from sim.extras.analyses.validation.hindcast import load_historical_scenario
from sim.extras.analyses.validation.preferences import (
    SURVEY_TARGETS,
    percent_of_worlds_preferring_hub,
    read_forced_choice_surveys,
    regress_survey_log_odds_on_preference,
    shift_survey_share_by_log_odds,
    simulate_preferences_for_hub,
)
from sim.extras.analyses.validation.scoring import (
    ValidationTestStatistic,
    bootstrap_model_validation_lead,
    compare_ranking_with_benchmarks,
    get_validation_target,
    judge_model_against_benchmarks,
)
from sim.model.inputs import list_country_parameter_names
from sim.model.numerics import Floats, Ints
from sim.scenario.loader import load_scenario
from sim.studies.simulation.factory import ModelFactory

TEST_NAME = "forced choice of ASEAN's elites"


def score_model_against_surveys(evidence: Evidence, worlds: int, seed: int) -> Iterator[ValidationTestStatistic]:
    """Score the forecast of the latest survey, and the ranking of countries with and without survey-based inputs."""
    yield score_latest_survey_forecast(evidence, worlds, seed)
    yield from score_country_rankings(evidence, worlds, seed, use_surveys=True)
    yield from score_country_rankings(evidence, worlds, seed, use_surveys=False)


def score_latest_survey_forecast(evidence: Evidence, worlds: int, seed: int) -> ValidationTestStatistic:
    """Predict the latest survey from the previous one, and compare the error with that of assuming no change."""
    surveys = read_forced_choice_surveys(evidence)
    *earlier_years, latest = sorted(surveys)
    previous = earlier_years[-1]
    edition = max(year for year in evidence.editions if year < previous)
    scenario = load_historical_scenario(evidence, edition, events=True)
    factory = ModelFactory(scenario.evidence, (scenario.model_copy(update={"seed": seed}),))
    preferences = simulate_preferences_for_hub(factory, sorted(surveys), worlds)
    slope = regress_survey_log_odds_on_preference(
        [preferences[year] for year in earlier_years], [surveys[year] for year in earlier_years]
    )

    countries = [code for code in surveys[latest] if code in preferences[latest]]
    model_errors = []
    no_change_errors = []
    for code in countries:
        change = preferences[latest][code] - preferences[previous][code]
        predicted = shift_survey_share_by_log_odds(surveys[previous][code], change, slope)
        model_errors.append(abs(predicted - surveys[latest][code]))
        no_change_errors.append(abs(surveys[previous][code] - surveys[latest][code]))

    return judge_model_against_benchmarks(
        TEST_NAME,
        f"elites in {latest} predicted from {previous}",
        "points",
        fmean(model_errors),
        {f"{previous} repeated": fmean(no_change_errors)},
        "lower",
        lead=bootstrap_model_validation_lead(np.array(countries), np.array(no_change_errors) - model_errors),
        note=(
            f"mean error; {len(countries)} countries of the edition of "
            f"{scenario.edition}, given the events that followed"
        ),
        targets=tuple(SURVEY_TARGETS.values()),
    )


def score_country_rankings(
    evidence: Evidence, worlds: int, seed: int, *, use_surveys: bool
) -> Iterator[ValidationTestStatistic]:
    """Compare the ranking of countries in the first and latest surveys with the model's and with single predictors.

    Args:
        evidence: The evidence.
        worlds: Number of worlds to simulate.
        seed: The random seed.
        use_surveys: Whether the model and its rivals may use parameters that are based on the surveys.
    """
    postures = list(evidence.postures)
    countries = evidence.countries.items()
    rivals = {"posture held": {code: float(postures.index(country.posture.value)) for code, country in countries}}
    if use_surveys:
        trust = {code: country.parameters["hub_trust"].value for code, country in countries}
        rivals["trust in the United States"] = trust

    overrides = () if use_surveys else replace_survey_inputs_with_means(evidence)
    scenario = load_scenario("whole_theatre", overrides, evidence)
    factory = ModelFactory(evidence, (scenario.model_copy(update={"seed": seed}),))
    preferences = simulate_preferences_for_hub(factory, (scenario.start,), worlds)
    model = percent_of_worlds_preferring_hub(preferences[scenario.start])

    suffix = "" if use_surveys else ", no surveys"
    for year in (min(SURVEY_TARGETS), max(SURVEY_TARGETS)):
        yield _score_ranking_against_survey(evidence, year, f"order of elites in {year}{suffix}", model, rivals)


def _score_ranking_against_survey(
    evidence: Evidence, year: int, measure: str, model: Mapping[str, float], rivals: Mapping[str, Mapping[str, float]]
) -> ValidationTestStatistic:
    """Compare the model with its rivals by rank correlation with one year's survey. Values are by country."""
    survey = get_validation_target(evidence, SURVEY_TARGETS[year]).values

    def in_survey_order(values: Mapping[str, float]) -> Floats:
        return np.array([values[code] for code in survey])

    observed = in_survey_order(survey)

    def correlate_with_survey(forecast: Floats, items: Ints) -> float:
        return rank_correlation(forecast[items], observed[items])

    return compare_ranking_with_benchmarks(
        TEST_NAME,
        measure,
        correlate_with_survey,
        in_survey_order(model),
        {name: in_survey_order(values) for name, values in rivals.items()},
        np.array(list(survey)),
        "rank correlation, 10 countries; no surveys: parameters based on them are replaced by the mean of others",
        (SURVEY_TARGETS[year],),
    )


def replace_survey_inputs_with_means(evidence: Evidence) -> tuple[str, ...]:
    """Return overrides that replace each survey-based country parameter with the mean of the other countries."""
    survey_sources: set[str] = set()
    for target_name in SURVEY_TARGETS.values():
        survey_sources.update(evidence.targets[target_name].source)

    overrides = []
    for name in list_country_parameter_names(evidence):
        survey_based = []
        other_values = []
        for code, country in evidence.countries.items():
            parameter = country.parameters[name]
            if survey_sources.isdisjoint(parameter.source):
                other_values.append(parameter.value)
            else:
                survey_based.append(code)
        mean = fmean(other_values)
        overrides += [f"countries.{code}.{name}={mean:.4f}" for code in survey_based]
    return tuple(overrides)


def rank_correlation(x: Floats, y: Floats) -> float:
    """Return Spearman's rank correlation, or NaN if either variable is constant."""
    x_ranks = _rank_with_averaged_ties(x)
    y_ranks = _rank_with_averaged_ties(y)
    if x_ranks.std() == 0 or y_ranks.std() == 0:
        return np.nan
    return float(np.corrcoef(x_ranks, y_ranks)[0, 1])


def _rank_with_averaged_ties(values: Floats) -> Floats:
    """Rank values from 0.5 upwards, giving ties their average rank."""
    n_smaller = (values[:, None] > values).sum(axis=1)
    n_equal = (values[:, None] == values).sum(axis=1)
    return np.asarray(n_smaller + 0.5 * n_equal)
