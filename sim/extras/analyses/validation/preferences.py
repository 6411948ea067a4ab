"""Predict which side a country's elites would take, from its utilities and from the ISEAS surveys.

A country's *preference* is the utility of its best posture on the hub's side minus that of its best posture on the
challenger's side, in per cent of GDP per year.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

import numpy as np

from sim.evidence.loader import Evidence
from sim.extras.analyses.validation.scoring import get_validation_target
from sim.model.batch_model import BatchModel
from sim.model.numerics import Floats, expit, logit
from sim.scenario.loader import load_scenario
from sim.studies.simulation.batches import BATCH_SIZE
from sim.studies.simulation.factory import ModelFactory

SURVEY_TARGETS = {2020: "forced_choice_2020", 2021: "forced_choice_2021", 2024: "forced_choice_2024"}
"""Names of the surveys in `seeds/targets.yaml`, by year."""

BASE_YEAR = -np.inf
"""Stands in for a year to mean the observed initial state, before the scenario changes anything."""

Survey = Mapping[str, float]
"""Per cent of respondents who chose the hub, by country."""


@dataclass(frozen=True)
class PredictedEliteChoice:
    """The predicted choice of a country's elites. The fields are the columns of the table `forced_choice`.

    Attributes:
        country: Country code.
        law: Per cent of worlds in which the model alone prefers the hub.
        asked: Year of the latest survey, or None if the country was never surveyed.
        survey: Per cent who chose the hub in that survey.
        share: The survey result, adjusted for what has changed since the base year.
    """

    country: str
    law: float
    asked: int | None = None
    survey: float | None = None
    share: float | None = None


def read_forced_choice_surveys(evidence: Evidence) -> dict[int, Survey]:
    """Return the forced-choice surveys by year."""
    return {year: get_validation_target(evidence, name).values for year, name in SURVEY_TARGETS.items()}


def compute_preference_for_hub(model: BatchModel) -> Floats:
    """Return each country's current preference for the hub, shape (countries, worlds).

    The choice is hypothetical, so a partnership is valued even after the hub has left the theatre.
    """
    n_postures = len(model.utility)
    requirements = np.array(model.inputs.evidence.needs[:n_postures]).reshape(-1, 1, 1)
    available = (requirements == "none") | ((requirements == "treaty") & model.state.treaty)
    side = model.posture_table.side[:n_postures]
    best_with_hub = np.where(available & (side > 0), model.utility, -np.inf).max(axis=0)
    best_with_challenger = np.where(available & (side < 0), model.utility, -np.inf).max(axis=0)
    return np.asarray(best_with_hub - best_with_challenger)


def simulate_preferences_for_hub(
    factory: ModelFactory, years: Sequence[float], worlds: int
) -> dict[float, dict[str, Floats]]:
    """Return the preferences by year and country, each of shape (worlds,). `BASE_YEAR` is always included."""
    batches: dict[float, list[Floats]] = {year: [] for year in (BASE_YEAR, *years)}
    last_year = max(years, default=BASE_YEAR)
    for start in range(0, worlds, BATCH_SIZE):
        for model in factory.build_models(range(start, min(start + BATCH_SIZE, worlds))):
            batches[BASE_YEAR].append(compute_preference_for_hub(model))
            while model.t < model.inputs.steps and model.year <= last_year:
                step_start = model.year
                model.step()
                for year in years:
                    if step_start <= year < step_start + model.dt:
                        batches[year].append(compute_preference_for_hub(model))
            model.release()

    countries = factory.scenario_arrays[0].grid.countries
    return {year: dict(zip(countries, np.concatenate(parts, axis=1), strict=True)) for year, parts in batches.items()}


def percent_of_worlds_preferring_hub(preferences: Mapping[str, Floats]) -> dict[str, float]:
    """Return the per cent of worlds in which each country prefers the hub."""
    return {code: 100 * float((values > 0).mean()) for code, values in preferences.items()}


def regress_survey_log_odds_on_preference(
    preferences: Sequence[Mapping[str, Floats]], surveys: Sequence[Survey]
) -> float:
    """Regress the surveyed log odds of choosing the hub on the mean preference, and return the slope.

    Args:
        preferences: For each survey, the preferences by country. Countries without one are skipped.
        surveys: The survey results.
    """
    mean_preferences = []
    log_odds = []
    for by_country, survey in zip(preferences, surveys, strict=True):
        for code, percent in survey.items():
            if code in by_country:
                mean_preferences.append(float(by_country[code].mean()))
                log_odds.append(float(logit(np.asarray(percent / 100))))
    slope, _ = np.polyfit(mean_preferences, log_odds, 1)
    return float(slope)


def shift_survey_share_by_log_odds(percent: float, preference_change: Floats, slope: float) -> float:
    """Shift a survey result by `slope` log odds per unit of the mean change in preference."""
    log_odds = logit(np.asarray(percent / 100)) + slope * preference_change.mean()
    return 100 * float(expit(log_odds))


def predict_elite_choices(factory: ModelFactory, year: float, worlds: int) -> list[PredictedEliteChoice]:
    """Predict every country's choice in one year of a scenario.

    Surveyed countries come first. Both groups are sorted by descending support for the hub.
    """
    evidence = factory.evidence
    preferences = simulate_preferences_for_hub(factory, (year,), worlds)
    surveys: dict[int, Survey] = {}
    slope = 0.0
    if not evidence.year:  # past editions predate the surveys
        surveys = read_forced_choice_surveys(evidence)
        slope = _fit_base_year_log_odds_slope(evidence, list(surveys.values()), worlds)

    choices = []
    for code, model_percent in percent_of_worlds_preferring_hub(preferences[year]).items():
        survey_years = [survey_year for survey_year, survey in surveys.items() if code in survey]
        if not survey_years:
            choices.append(PredictedEliteChoice(code, model_percent))
            continue
        latest = max(survey_years)
        surveyed_percent = surveys[latest][code]
        change = preferences[year][code] - preferences[BASE_YEAR][code]
        adjusted_percent = shift_survey_share_by_log_odds(surveyed_percent, change, slope)
        choices.append(PredictedEliteChoice(code, model_percent, latest, surveyed_percent, adjusted_percent))
    return sorted(choices, key=_elite_choice_sort_key)


def _fit_base_year_log_odds_slope(evidence: Evidence, surveys: Sequence[Survey], worlds: int) -> float:
    """Fit the log odds slope to all countries, so that it does not depend on which ones a scenario includes."""
    factory = ModelFactory(evidence, (load_scenario("whole_theatre", (), evidence),))
    preferences = simulate_preferences_for_hub(factory, (), worlds)[BASE_YEAR]
    return regress_survey_log_odds_on_preference([preferences] * len(surveys), surveys)


def _elite_choice_sort_key(choice: PredictedEliteChoice) -> tuple[int, float]:
    if choice.share is None:
        return 1, -choice.law
    return 0, -choice.share
