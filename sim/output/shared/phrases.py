"""Building blocks of headlines: country names, postures, shares of runs and the thresholds for reporting them."""

from __future__ import annotations

import math

from sim.common.schema.labels import build_power_name_placeholders
from sim.common.schema.outcomes import FIRST_YEARS
from sim.common.utils.formatting import add_article_to_country_name, format_percent, format_percent_pair
from sim.common.utils.messages import Message, translatable
from sim.studies.analysis.results import Row, StudyResults

MIN_REPORTED_EFFECT = 0.02
"""Smallest change that is reported at all, as a share of runs or a relative change."""

MIN_HEADLINE_EFFECT = 0.05
"""Smallest change that gets a sentence of its own. Below it, the headline says that effects are small."""

_POSTURE_PREDICATES = translatable(
    {
        "conquered": ("is conquered", "are conquered"),
        "accommodate": ("accommodates {challenger}", "accommodate {challenger}"),
        "hedge": ("hedges", "hedge"),
        "network": ("is {a_hubs} partner", "are {hubs} partners"),
        "ally": ("is {a_hubs} ally", "are {hubs} allies"),
        "pact": ("is a pact member", "are pact members"),
    }
)
"""Singular and plural predicate of each built-in posture."""

_CUSTOM_POSTURE_PREDICATES = translatable(("chooses {posture}", "choose {posture}"))

NO_LINK_NOTE = Message(
    "The dates, the scenario or the model's “Known limits” (sim/model/ODD.md) rule out an effect, "
    "or the runs are too few."
)
IDENTICAL_NOTE = f"Identical: the same in every pair of runs. {NO_LINK_NOTE}"


def is_significant_row(row: Row) -> bool:
    """Return whether the 90% interval of a difference excludes zero."""
    return bool(row["ci_low"] > 0 or row["ci_high"] < 0)


def is_identical_row(row: Row) -> bool:
    """Return whether an outcome is identical in every pair of runs. Nothing else gives an interval from 0 to 0."""
    return bool(row["ci_low"] == row["ci_high"] == 0)


def pact_effect_to_comparison_row(pact_effect: Row) -> Row:
    """Give a row of the `pact_effects` table the level columns of the `comparison` table."""
    return {**pact_effect, "level_a": pact_effect["without"], "level_b": pact_effect["in_force"]}


def get_great_power_names(results: StudyResults) -> dict[str, str]:
    """Return the names of a study's hub and challenger as template arguments."""
    return build_power_name_placeholders(results.manifest.facts)


def format_country_name(results: StudyResults, code: str) -> str:
    """Return a country's name as used within a sentence, for example `the Philippines`."""
    return add_article_to_country_name(results.manifest.country(code))


def format_posture_as_verb_phrase(results: StudyResults, posture: str, *, several: bool = False) -> str:
    """Describe a posture as the predicate of a sentence about one or several countries."""
    singular, plural = _POSTURE_PREDICATES.get(posture, _CUSTOM_POSTURE_PREDICATES)
    return Message(plural if several else singular, posture=posture.replace("_", " "), **get_great_power_names(results))


def format_first_decade_end(results: StudyResults) -> str:
    """Return the last year of a study's first decade, or its final year if it is shorter."""
    return str(min(int(results.years[0]) + FIRST_YEARS - 1, results.last_year))


def round_half_up(value: float) -> int:
    """Round to the nearest integer, with halves rounded up as in a browser."""
    return math.floor(value + 0.5)


def share_to_whole_percent(share: float) -> int:
    """Convert a fraction to a whole percentage."""
    return round_half_up(100 * share)


def format_run_share(share: float) -> Message:
    """Format a share of runs as `28% of runs`. The phrase is the highlight of a sentence that contains it."""
    phrase = Message("{share} of runs", share=format_percent(share))
    return phrase.with_highlight(phrase)


def format_share_interval(low: float, high: float) -> Message:
    """Format the confidence interval of a share as `90% CI 26-30%`."""
    return Message("90% CI {low}-{high}%", low=share_to_whole_percent(low), high=share_to_whole_percent(high))


def format_run_share_vs_baseline(share: float, baseline: float) -> str:
    """Format a share of runs and its baseline in English only: `in 7% of runs, instead of 6%`."""
    return "in {} of runs, instead of {}".format(*format_percent_pair(share, baseline))


def format_compared_with_suffix(results: StudyResults) -> str:
    """Return ", compared with ..." to follow a scenario's name, or an empty string for the status quo."""
    baseline = results.scenarios[0]
    if baseline == "status_quo":
        return ""
    return f", compared with “{results.scenario_title(baseline)}”"
