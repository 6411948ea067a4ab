"""The figures in the prose of the pages on results and their validation."""

from __future__ import annotations

from collections.abc import Sequence
from functools import cache

import numpy as np

from renewal.findings import CRISES, ODDS, measure_added_crises, read_scores
from renewal.parts import Quote
from renewal.runs import measure_pact_chance, measure_paired_runs, read_figures
from sim.studies.simulation.measurement import OutcomeToMeasure

CLAIMS = "sim/docs/claims.md"
SCORECARD = "sim/docs/scorecard.md"
VALIDATION = "results/validation.md"


# --- Each author's argument ---


@cache
def measure_levels(baseline: str, scenario: str, outcome: OutcomeToMeasure, *overrides: str) -> tuple[float, float]:
    """Return an outcome's mean in the baseline and in the scenario."""
    before, after = measure_paired_runs([baseline, scenario], [outcome], *overrides)[0].mean(1)
    return before, after


def measure_rise(scenario: str, outcome: OutcomeToMeasure = CRISES) -> float:
    """Return an outcome's relative change from the status quo."""
    before, after = measure_levels("status_quo", scenario, outcome)
    return after / before - 1


def measure_added_odds(baseline: str, scenario: str, *overrides: str) -> float:
    """Return the change in the defenders' chance of winning, in points."""
    before, after = measure_levels(baseline, scenario, ODDS, *overrides)
    return 100 * (after - before)


def find_threshold(
    baseline: str, scenario: str, outcome: OutcomeToMeasure, path: str, values: Sequence[float]
) -> float:
    """Interpolate the value of a setting at which an effect turns from negative to positive."""
    levels = np.array([measure_levels(baseline, scenario, outcome, f"{path}={value}") for value in values])
    effects = levels[:, 1] - levels[:, 0]
    assert effects[0] < 0 < effects[-1], f"the effect does not turn within these values of {path}"
    return float(np.interp(0, effects, values))


def measure_ratner() -> tuple[float, float]:
    hazard = OutcomeToMeasure("hazard.mean")
    threshold = find_threshold("status_quo", "ratner_view", hazard, "emboldening", (0, 0.1, 0.2))
    return -measure_rise("ratner_view"), threshold


def measure_rust() -> tuple[float, float]:
    crises, hazard = (OutcomeToMeasure(name, ("south_china_sea",)) for name in ("crises.sum", "hazard.mean"))
    threshold = find_threshold("status_quo", "philippine_staging", hazard, "presence_anger", (0.1, 0.3, 0.5))
    return measure_rise("philippine_staging", crises), threshold


def measure_failed_test() -> tuple[float, float]:
    pair = ("treaty_fails_test", "pact_fails_test")
    return measure_added_odds(*pair), find_threshold(*pair, ODDS, "blow.size", (-2, -1.5, -1))


def measure_disruption() -> tuple[float, float]:
    pair = ("ties_keep_growing", "pact_disrupts_network")
    return measure_added_odds(*pair), measure_added_odds(*pair, "disruption.depth=-1")


def measure_lost_odds(scenario: str, *overrides: str) -> tuple[float, float]:
    """Return the points of odds that a scenario costs, without and with the overrides."""
    return -measure_added_odds("status_quo", scenario), -measure_added_odds("status_quo", scenario, *overrides)


PARTS = (
    Quote(
        CLAIMS,
        "{:.0%} fewer crises, if the pact itself does not anger China | `emboldening` above {:.1f}",
        measure_ratner,
    ),
    Quote(
        CLAIMS,
        "A pact adds {:.0%} to crises instead of {:.0%}",
        lambda: (measure_rise("cha_view"), measure_added_crises()),
    ),
    Quote(
        CLAIMS,
        "{:.0%} more crises there, if the sites are worth 20,000 troops | `presence_anger` below {:.1f}",
        measure_rust,
    ),
    Quote(CLAIMS, "adds {:.1f} points of odds | `blow.size` below {:.1f}", measure_failed_test),
    Quote(
        CLAIMS,
        "adds {:.1f} points of odds | Nothing found. Even if all informal ties end, the pact adds {:.1f} points",
        measure_disruption,
    ),
    Quote(
        CLAIMS,
        "the pact's chance by 2035 from {:.0%} to {:.0%}",
        lambda: (measure_pact_chance(), measure_pact_chance(scenario="pact_unready")),
    ),
    Quote(
        CLAIMS,
        "fall by {:.1f} points | Nothing found. At `tariff_trust` 0, they fall by {:.1f}",
        lambda: measure_lost_odds("tariffs_rise", "tariff_trust=0"),
    ),
    Quote(
        CLAIMS,
        "fall by {:.1f} points | Nothing found. With `self_reliance` and `alliance.depth` at 1, they fall by {:.1f}",
        lambda: measure_lost_odds("spokes_ally_among_themselves", "self_reliance=1", "alliance.depth=1"),
    ),
    Quote(SCORECARD, "| Better | {} |", lambda: read_scores("better")),
    Quote(SCORECARD, "| Unclear: ahead, within noise | {} |", lambda: read_scores("doubtful")),
    Quote(SCORECARD, "| Worse, by any margin | {} |", lambda: read_scores("lost")),
    Quote(SCORECARD, "NATO forms in {}% of runs", lambda: read_scores("nato")),
    Quote(SCORECARD, "a Pacific pact forms in {}%", lambda: read_scores("pacific_forms")),
    Quote(
        SCORECARD,
        "signatures is {:.3f}, and {:.3f} out of sample",
        lambda: read_figures(VALIDATION, r"\| the model \| ([\d.]+) \| ([\d.]+) \|"),
    ),
    Quote(
        SCORECARD,
        "a 90% interval of {:.1f} to {:.1f}, with a median of {:.1f}",
        lambda: read_figures("results/calibration.md", r"\| heed \| ([\d.]+) to ([\d.]+) \| ([\d.]+) \|"),
    ),
)
