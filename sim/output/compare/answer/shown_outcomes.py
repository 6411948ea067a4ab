"""Give an outcome the name, unit and decimals of the first screen, wherever it is one row or column among others."""

from __future__ import annotations

from dataclasses import dataclass, replace

from sim.common.schema.outcomes import ALL, YEAR_SEPARATOR, Outcome, round_for_summary
from sim.common.schema.outcomes.builtin import CRISES, EXPECTED_WARS
from sim.common.schema.outcomes.lists import POSITIONS, names_of
from sim.common.schema.outcomes.resolver import ScopedOutcome
from sim.common.utils.formatting import format_unit
from sim.common.utils.messages import capitalize_first
from sim.errors import SourceLocation
from sim.output.shared.outcome_headings import find_outcome_years, name_outcome
from sim.studies.analysis.results import StudyResults

PREPOSITIONS = {"end": "in", "mean": "mean to"}
_UNITS_IN_LABEL = ("countries", CRISES.unit, EXPECTED_WARS.unit)
"""Units that would repeat the outcome's label."""


@dataclass(frozen=True)
class ShownOutcome:
    """An outcome as it is printed.

    Attributes:
        selected: The outcome and its scope, with the decimals to show.
        name: A short name, such as `Crises`.
        unit: The unit, if the name does not imply it.
        period: The years, such as `by 2045`.
    """

    selected: ScopedOutcome
    name: str
    unit: str
    period: str

    @property
    def outcome(self) -> Outcome:
        """The definition, with the decimals to show."""
        return self.selected.outcome

    @property
    def dated_name(self) -> str:
        """The name and the period."""
        separator = ", " if self.outcome.when == "mean" else " "
        return self.name + separator + self.period

    @property
    def label(self) -> str:
        """The name, the period and the unit."""
        return f"{self.dated_name}, {self.unit}" if self.unit else self.dated_name


def show_stored_outcome(results: StudyResults, name: str, scope: str = ALL) -> ShownOutcome:
    """Return how to print the outcome of a row in a stored table."""
    regional = ScopedOutcome(results.outcomes[name])
    return show_outcome(results, results.outcome_resolver.add_scope(regional, scope, SourceLocation(name)))


def show_outcome(results: StudyResults, selected: ScopedOutcome) -> ShownOutcome:
    """Return how to print an outcome of the region, or of a country, a group or a flashpoint."""
    outcome = selected.outcome
    wording = outcome.wording
    name = name_outcome(results, selected)
    unit = _name_undated_unit(results, selected)
    preposition = PREPOSITIONS.get(outcome.when, "by")

    if selected.kind != "country" and wording.short_label:
        name = results.insert_power_names(wording.short_label)
        if wording.says_mean:
            preposition = "to"
    if selected.scope == ALL:
        outcome = round_for_summary(outcome)
        if results.get_builtin_name(outcome.name) in names_of(POSITIONS):
            unit = ""
            name += " of unconquered countries" if outcome.omits_conquered else ""
    elif wording.conquest_label and not selected.is_group:
        name = wording.conquest_label.format(country=results.manifest.country(selected.scope))
        outcome = replace(outcome, decimals=1)
        preposition = "by"
    elif selected.scope_name:
        name += f" ({selected.scope_name})"

    years = find_outcome_years(results, outcome)
    last_year = years[1] if years else outcome.until or "the last year"
    return ShownOutcome(replace(selected, outcome=outcome), name, unit, f"{preposition} {last_year}")


def show_change(results: StudyResults, selected: ScopedOutcome) -> ShownOutcome:
    """Return how to print a change in an outcome. That in a utility is a gain, such as `US gain`."""
    shown = show_outcome(results, selected)
    if not (label := selected.outcome.wording.gain_label):
        return shown
    label = capitalize_first(results.insert_power_names(label))
    gain = replace(selected, outcome=replace(selected.outcome, label=label, decimals=2))
    return replace(shown, selected=gain, name=gain.label)


def _name_undated_unit(results: StudyResults, selected: ScopedOutcome) -> str:
    """Abbreviate an outcome's unit, without the period of a total."""
    whole = results.outcomes[selected.outcome.name.partition(YEAR_SEPARATOR)[0]]
    if whole.undated_unit != whole.unit:
        unit = "" if whole.unit in _UNITS_IN_LABEL else whole.undated_unit
        selected = replace(selected, outcome=replace(selected.outcome, unit=unit))
    return abbreviate_unit(selected)


def abbreviate_unit(selected: ScopedOutcome) -> str:
    """Return the unit in which an outcome's values are shown. Empty if its label needs none."""
    outcome = selected.outcome
    unit = outcome.unit
    if outcome.display == "percent":
        is_mean_of_countries = outcome.table == "countries" and outcome.across == "mean" and len(selected.members) != 1
        share = "% of countries" if is_mean_of_countries else "% of runs"
        unit = {"share of runs": share, "per year": "% per year"}.get(unit, "%")
    elif outcome.is_index:
        lowest, _ = outcome.bounds
        unit = "\N{MINUS SIGN}1 to +1" if lowest < 0 else "0 to 1"
    elif unit in _UNITS_IN_LABEL:
        unit = ""
    return format_unit(unit)
