"""The outcomes of each screen and stored table, in order. `builtin` and `on_request` declare them."""

from __future__ import annotations

from collections.abc import Iterable

from sim.common.schema.outcomes import Outcome, builtin, on_request


def names_of(outcomes: Iterable[Outcome]) -> tuple[str, ...]:
    """Return the names under which tables store some outcomes."""
    return tuple(outcome.name for outcome in outcomes)


# --- Kinds of outcome ---

PACT_CHANCES = (builtin.PACT_IN_TEN_YEARS, builtin.PACT_EVER)
PACT_OUTCOMES = (*PACT_CHANCES, builtin.PACT_AT_END)
SIDES = (builtin.HUB_COUNTRIES, builtin.CHALLENGER_COUNTRIES)
POSITIONS = (builtin.ALIGNMENT, builtin.SIDE)
CONQUESTS = (builtin.CONQUERED_AT_END, builtin.EXPECTED_CONQUESTS)
SECURITY_OUTCOMES = (builtin.CRISES, builtin.DEFENDERS_WIN)
SEVERITIES = (builtin.MINOR_CRISES, builtin.SERIOUS_CRISES, builtin.COUNTED_WARS)
INVASION_RISKS = (builtin.ATTACK_RISK, builtin.CONQUEST_RISK, builtin.EXPECTED_CONQUESTS)

HUB_OUTCOMES = (builtin.HUB_WARS, builtin.ALLIED_FORCES, builtin.USABLE_BASES)
"""What the alliances cost the hub and what they give it."""

MAIN_HUB_OUTCOMES = (builtin.HUB_UTILITY, *HUB_OUTCOMES)
"""What `--country` selects for the hub. The first is the subject of its answer."""

# --- Runs and comparisons ---

FIXED_OUTCOMES = (
    builtin.DEFENDERS_WIN,
    builtin.CRISES,
    builtin.EXPECTED_WARS,
    builtin.EFFORT,
    builtin.NUCLEAR,
    builtin.ECONOMIC_LOSS,
)
"""The outcomes of the region that every summary has."""

COST_OUTCOMES = (builtin.EFFORT, builtin.ECONOMIC_LOSS)
"""The outcomes that a summary has for each country too."""

SUMMARY_OUTCOMES = (*SIDES, builtin.MEMBERS, *FIXED_OUTCOMES, builtin.COUNTED_WARS, builtin.TRADE_LOSS)
"""The outcomes that have the label of a summary on every screen. A sweep measures them for its overview."""

OPTION_OUTCOMES = (
    builtin.PACT_AT_END,
    builtin.ALIGNMENT,
    builtin.TRUST,
    builtin.EXPORT_SHARE,
    on_request.GDP,
    on_request.HUB_GDP,
    on_request.CAPABILITY,
    on_request.HUB_CAPABILITY,
    builtin.EFFORT,
    builtin.ALLIED_FORCES,
    builtin.USABLE_BASES,
    builtin.HOLDS_OUT,
    builtin.HUB_WARS,
    on_request.TARIFF_REVENUE,
    builtin.ECONOMIC_LOSS,
    builtin.NUCLEAR,
)
"""The rows of `--country`. A country gets those that have a `country_row`, and the hub those with a `hub_row`."""

INDEXED = (on_request.GDP, on_request.CAPABILITY, on_request.HUB_GDP)
"""The rows of a country that are shown relative to the baseline."""

OUTCOME_GROUPS: dict[str, tuple[Outcome, ...]] = {
    "The pact": (builtin.PACT_IN_TEN_YEARS, builtin.PACT_AT_END, builtin.MEMBERS),
    "Sides": (
        builtin.HUB_SHARE,
        builtin.CHALLENGER_SHARE,
        builtin.UNALIGNED_SHARE,
        builtin.SIDE,
        builtin.ALIGNMENT,
        builtin.MARGIN,
        builtin.POLARISATION,
    ),
    "War and peace": (
        builtin.DEFENDERS_WIN,
        builtin.HOLDS_OUT,
        builtin.HAZARD,
        builtin.MINOR_CRISES,
        builtin.SERIOUS_CRISES,
        builtin.EXPECTED_WARS,
        builtin.ATTACK_RISK,
        builtin.CONQUEST_RISK,
        builtin.NUCLEAR,
    ),
    "Trust and cost": (builtin.MEAN_TRUST, builtin.TRADE_LOSS, builtin.EFFORT),
}
"""The headline outcomes of `--details`, under their headings."""

EXPLAINED_OUTCOMES = (*SIDES, builtin.DEFENDERS_WIN, builtin.CRISES, builtin.EXPECTED_WARS, builtin.NUCLEAR)
"""The outcomes of the region whose effect `explain` splits by default."""

REPORT_MEANS = (builtin.ALIGNMENT, builtin.MEAN_TRUST, builtin.EFFORT)
REPORT_EVENTS = (builtin.MEMBERS, builtin.NUCLEAR)
"""The rows of a country in a report. An event has a row only if it occurs."""

PAGE_OUTCOMES = (*PACT_CHANCES, builtin.DEFENDERS_WIN)
"""The outcomes that the page compares between its answers."""

# --- A pact in force ---


def _add_fixed_outcomes(*outcomes: Outcome) -> tuple[Outcome, ...]:
    """Append the fixed outcomes that are missing, so that each row of a summary has its value if all join."""
    return tuple(dict.fromkeys((*outcomes, *FIXED_OUTCOMES)))


PACT_CHANGE_OUTCOMES = (builtin.DEFENDERS_WIN, builtin.CRISES)
"""The outcomes of the table `pact_changes`."""

PACT_EFFECT_OUTCOMES = _add_fixed_outcomes(
    builtin.DEFENDERS_WIN,
    builtin.HOLDS_OUT,
    builtin.HAZARD,
    builtin.CRISES,
    builtin.COUNTED_WARS,
    builtin.EXPECTED_WARS,
    builtin.ALIGNMENT,
    *SIDES,
    builtin.UNALIGNED_COUNTRIES,
    builtin.CONQUERED_AT_END,
    builtin.SIDE,
    builtin.MARGIN,
    builtin.MEAN_TRUST,
    builtin.EFFORT,
    builtin.COERCION_LOSS,
    builtin.TRADE_LOSS,
    builtin.ECONOMIC_LOSS,
    builtin.NUCLEAR,
    builtin.ATTACK_RISK,
    builtin.CONQUEST_RISK,
    builtin.UTILITY,
    *HUB_OUTCOMES,
    builtin.EXPECTED_CONQUESTS,
)
"""The outcomes of the table `pact_effects`."""

PACT_REVERSAL_OUTCOMES = _add_fixed_outcomes(
    *PACT_CHANGE_OUTCOMES,
    builtin.COUNTED_WARS,
    builtin.EXPECTED_WARS,
    builtin.EFFORT,
    builtin.MEAN_TRUST,
    builtin.TRADE_LOSS,
    builtin.ECONOMIC_LOSS,
    builtin.NUCLEAR,
    builtin.ALIGNMENT,
    *SIDES,
)
"""The regional outcomes of the table `pact_reversals`."""

# --- Rankings and sweeps ---

MATRIX_OUTCOMES = (
    builtin.ALIGNMENT,
    builtin.HUB_COUNTRIES,
    builtin.DEFENDERS_WIN,
    builtin.CRISES,
    builtin.EXPECTED_WARS,
)
"""The columns of the matrix of scenarios."""

RANKING_COUNTRY_OUTCOMES = (
    builtin.ALIGNMENT,
    builtin.ATTACK_RISK,
    builtin.ATTACKED,
    builtin.CONQUERED_AT_END,
    builtin.MEMBERS_EVER,
    builtin.SIDE,
)
"""The outcomes that a ranking reads for each country."""

KEY_OUTCOMES = (builtin.DEFENDERS_WIN, builtin.ALIGNMENT, builtin.CRISES, builtin.EFFORT)
"""The outcomes that the tables of a sweep show by default."""

LEADING_OUTCOMES = (*PACT_CHANCES, builtin.HUB_COUNTRIES, *SECURITY_OUTCOMES)
"""The outcomes that a sweep's screen keeps where there is no room for all."""

SWEEP_COUNTRY_OUTCOMES = (
    on_request.CAPABILITY,
    builtin.CONQUERED_AT_END,
    builtin.HOLDS_OUT,
    builtin.ECONOMIC_LOSS,
    builtin.EFFORT,
    builtin.EXPECTED_CONQUESTS,
    builtin.EXPORT_SHARE,
    on_request.GDP,
    builtin.NUCLEAR,
    builtin.TRUST,
    builtin.MEAN_TRUST,
)
"""The outcomes that a small grid measures for each country."""

SWEEP_POWER_OUTCOMES = (
    on_request.CHALLENGER_GDP,
    *(outcome for outcome in OPTION_OUTCOMES if outcome.wording.hub_row and not outcome.wording.hub_row.scope),
    builtin.HUB_UTILITY,
    *on_request.HUB_UTILITY_TERMS.values(),
)
"""The outcomes that it measures for the two powers."""
