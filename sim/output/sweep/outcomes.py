"""Choose the outcomes that a sweep's tables and figures show."""

from __future__ import annotations

import math
from collections.abc import Collection, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace

lazy import pandas as pd

from sim.common.schema.outcomes import ALL
from sim.common.schema.outcomes.builtin import ALIGNMENT, HUB_UTILITY, PACT_IN_TEN_YEARS
from sim.common.schema.outcomes.lists import KEY_OUTCOMES, PACT_OUTCOMES, names_of
from sim.common.schema.outcomes.resolver import ScopedOutcome
from sim.common.utils.formatting import append_unit_to_label, format_outcome_value
from sim.errors import InputError, SourceLocation
from sim.output.compare.answer.shown_outcomes import abbreviate_unit
from sim.output.sweep.effects import SweepDimensionEffect, rank_effect_rows
from sim.output.sweep.labels import relabel_outcome
from sim.output.sweep.pact_offers import (
    choose_first_pact_column,
    choose_pact_chance,
    is_pact_offered,
    list_scenarios_with_pact,
)
from sim.studies.analysis.caveats import is_void
from sim.studies.analysis.results import SELECTION_OPTION, Row, StudyResults, dataframe_to_dicts
from sim.studies.sweeps.overview import OVERVIEW_TABLES

MAX_DEFAULT_OUTCOMES = 6

_PACT_COLUMNS = ("pact_in_force", "member")


@dataclass(frozen=True)
class SweptOutcome(ScopedOutcome):
    """An outcome that a sweep measures, with its formatting and its rows of the sweep's tables."""

    @classmethod
    def from_scoped(cls, selected: ScopedOutcome) -> SweptOutcome:
        """Add the methods of this class to a resolved outcome."""
        return cls(selected.outcome, selected.scope, selected.scope_name, selected.members)

    @property
    def label_with_unit(self) -> str:
        """The label for a column, an axis or a colour bar."""
        return append_unit_to_label(self.label, self.unit)

    @property
    def unit(self) -> str:
        """The unit in which values are shown; empty if the label needs none."""
        return abbreviate_unit(self)

    def is_void(self, results: StudyResults, scenario: str) -> bool:
        """Return whether a scripted conquest leaves its effects in a scenario without meaning."""
        return is_void(results.manifest, self, scenario)

    def format_number(self, value: float, finer: int = 0) -> str:
        """Format a value without its unit, with `finer` additional decimals."""
        return format_outcome_value(self.outcome, value, finer).removesuffix("%")

    def choose_extra_decimals(self, values: Sequence[float]) -> int:
        """Return the additional decimals that show how values vary: 0, or 1 if they would all look almost equal."""
        finite = [value for value in values if not math.isnan(value)]
        factor = 100 if self.outcome.display == "percent" else 1
        spread = factor * (max(finite, default=0.0) - min(finite, default=0.0))
        return int(0 < spread < 3 * 10**-self.outcome.decimals)

    def select_frame(self, results: StudyResults, table: str) -> pd.DataFrame:
        """Return its rows in a table of the sweep, or else in the overview's version of that table. May be empty."""
        for name in (table, OVERVIEW_TABLES.get(table)):
            if name is not None and name in results.tables:
                frame = results.frame(name)
                is_own = (frame["outcome"] == self.outcome.name) & (frame["scope"] == self.scope)
                if is_own.any():
                    return frame[is_own]
        return pd.DataFrame(columns=["scenario", "point", "number", "mean"])

    def select_rows(self, results: StudyResults, table: str) -> Sequence[Row]:
        """Return the rows of `select_frame` as dictionaries."""
        return dataframe_to_dicts(self.select_frame(results, table))

    def rank_effects(self, results: StudyResults) -> list[SweepDimensionEffect]:
        """Return the effects of all dimensions that have a meaning: significant ones first, and then by size."""
        rows = [row for row in self.select_rows(results, "effects") if not self.is_void(results, row["scenario"])]
        # A count of countries is a percentage of runs for one country.
        return [replace(effect, outcome=self.outcome) for effect in rank_effect_rows(results, rows)]

    def list_scenarios(self, results: StudyResults) -> Sequence[str]:
        """Return the scenarios to show. An outcome of the pact omits those without a pact, unless all are."""
        if self.outcome.column in _PACT_COLUMNS:
            return list_scenarios_with_pact(results) or results.scenarios
        return results.scenarios


def find_swept_outcome(results: StudyResults, text: str) -> SweptOutcome:
    """Return the outcome of a finished sweep that a user names. Raise `InputError` if it was not measured."""
    try:
        return _label_as_in_comparison(results, results.outcome_resolver.resolve(text, SourceLocation("outcome")))
    except InputError:
        if selected := find_overview_outcome(results, text):
            return selected
        raise


def find_overview_outcome(results: StudyResults, text: str) -> SweptOutcome | None:
    """Return the outcome of the overview that a user names, if there is one."""
    keys = _list_keys(results, "overview") or _list_keys(results, "overview_responses")
    measured = [name if scope == ALL else f"{name}.{scope}" for name, scope in keys]
    try:
        selected = replace(results.outcome_resolver, measured=measured).resolve(text, SourceLocation("outcome"))
    except InputError:
        return None
    return _label_as_in_comparison(results, selected)


def _label_as_in_comparison(results: StudyResults, selected: ScopedOutcome) -> SweptOutcome:
    """Give an outcome of the region, or a country's alignment, its label in a comparison."""
    if selected.scope == ALL or selected.outcome.name == ALIGNMENT.name:
        selected = replace(selected, outcome=relabel_outcome(results.manifest, selected.outcome))
    return SweptOutcome.from_scoped(selected)


def list_stored_keys(results: StudyResults) -> list[tuple[str, str]]:
    """Return the outcome and the scope of everything that a grid has at each point."""
    return sorted({*_list_keys(results, "summary"), *_list_keys(results, "overview")})


def _list_keys(results: StudyResults, table: str) -> list[tuple[str, str]]:
    if table not in results.tables:
        return []
    keys = results.frame(table)[["outcome", "scope"]].drop_duplicates()
    return list(zip(keys["outcome"], keys["scope"], strict=True))


def is_country_alignment(selected: ScopedOutcome) -> bool:
    """Return whether an outcome is one country's final alignment."""
    return selected.outcome.name == ALIGNMENT.name and selected.scope in selected.members


def list_selected_outcomes(results: StudyResults) -> list[SweptOutcome]:
    """Return what `--country` printed when the sweep was made, as far as it has been measured."""
    outcomes = []
    for key in results.manifest.options.get(SELECTION_OPTION, ()):
        with suppress(InputError):
            outcomes.append(find_swept_outcome(results, key))
    return outcomes


def list_requested_outcomes(results: StudyResults) -> list[SweptOutcome]:
    """Return the outcomes of `--outcome`: first for the countries of `--country`, and then as they were named."""
    named = [find_swept_outcome(results, key) for key in results.manifest.options.get("show") or ()]
    selected = list_selected_outcomes(results)
    if not named:
        return [outcome for outcome in selected if is_country_alignment(outcome)]
    return list({outcome.key: outcome for outcome in (*selected, *named)}.values())


def list_scoped_outcomes(results: StudyResults) -> list[SweptOutcome]:
    """Return the outcomes that a sweep's file lists for a place, after the hub's utility if `--country` named it."""
    listed = [find_swept_outcome(results, key) for key in results.manifest.options.get("listed", ())]
    of_hub = [outcome for outcome in list_selected_outcomes(results) if outcome.key == HUB_UTILITY.name]
    return [*of_hub, *(outcome for outcome in listed if outcome.scope != ALL)]


def select_shown_outcomes(results: StudyResults) -> tuple[list[SweptOutcome], bool]:
    """Return the outcomes to show, starting with the main one, and whether that was chosen for responding most.

    These are the outcomes that the user asked for. Otherwise the main outcome is the chance of the pact, if a scenario
    offers one instead of imposing it, or else the one that responds most: of the scoped outcomes, if the file lists
    any, and otherwise of the key outcomes.
    """
    options = results.manifest.options
    if options.get("show"):
        return list_requested_outcomes(results), False

    scoped = list_scoped_outcomes(results)
    others = list({outcome.key: outcome for outcome in (*scoped, *_list_key_outcomes(results))}.values())
    listed = [name for name in names_of(PACT_OUTCOMES) if name in options["outcomes"]]
    if listed and (not others or is_pact_offered(results)):
        names = [choose_pact_chance(results, listed) or listed[0]]
        if PACT_IN_TEN_YEARS.name not in listed:  # within a period, a pact may also be in force only for a while
            names = listed
        pacts = [SweptOutcome(relabel_outcome(results.manifest, results.outcomes[name])) for name in names]
        return [*pacts, *others], False

    def measure_response(outcome: SweptOutcome) -> float:
        return max((effect.size for effect in outcome.rank_effects(results) if effect.is_significant), default=0.0)

    main = max(scoped or others, key=measure_response)
    responds_most = len(scoped or others) > 1 and measure_response(main) > 0
    return [main, *(outcome for outcome in others if outcome != main)], responds_most


def list_outcomes_in_table_order(results: StudyResults, tabulated: Collection[str] = ()) -> list[SweptOutcome]:
    """Return the shown outcomes in the fixed order of a workbook, which `--country` and a late offer only extend.

    Args:
        results: The sweep.
        tabulated: The keys of outcomes that have a row already, and so need not be appended.
    """
    shown, _ = select_shown_outcomes(results)
    if requested := results.manifest.options.get("show"):
        positions = {key: position for position, key in enumerate(requested)}
        return sorted(shown, key=lambda outcome: positions.get(outcome.key, len(positions)))

    pacts = [outcome for outcome in shown if outcome.key in names_of(PACT_OUTCOMES)]
    if not pacts:
        return shown
    first = SweptOutcome(relabel_outcome(results.manifest, results.outcomes[choose_first_pact_column(results)]))
    return [first, *shown[len(pacts) :], *(pact for pact in pacts if pact.key not in (first.key, *tabulated))]


def _list_key_outcomes(results: StudyResults) -> list[SweptOutcome]:
    """Return the measured key outcomes, filled up with other headline outcomes if the sweep lacks some of them."""
    options = results.manifest.options
    measured = [name for name in options["outcomes"] if name not in names_of(PACT_OUTCOMES)]
    names = [name for name in names_of(KEY_OUTCOMES) if name in measured]
    if len(names) < len(names_of(KEY_OUTCOMES)):
        headlines = results.select_headline_outcomes(measured)
        names += [name for name in measured if name in headlines and name not in names]
    outcomes = [SweptOutcome(relabel_outcome(results.manifest, results.outcomes[name])) for name in names]
    if ALIGNMENT.name in measured:
        # A country that is measured separately is the one of interest.
        outcomes[:0] = [find_swept_outcome(results, f"{ALIGNMENT.name}.{code}") for code in options["countries"][:2]]
    return outcomes[:MAX_DEFAULT_OUTCOMES]
