"""The fixed rows about one country or the hub, which comparisons, sweeps and `--country` share."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace
from typing import NamedTuple

from sim.common.schema.outcomes import ALL
from sim.common.schema.outcomes.builtin import ECONOMIC_LOSS, EXPECTED_CONQUESTS, TRUST
from sim.common.schema.outcomes.lists import INDEXED, OPTION_OUTCOMES, names_of
from sim.common.schema.outcomes.resolver import ScopedOutcome
from sim.common.schema.outcomes.wording import Caption
from sim.common.schema.tables import CONQUERED
from sim.common.utils.formatting import MINUS, MISSING_VALUE, PERCENT, format_outcome_difference, format_outcome_value
from sim.common.utils.messages import Message, translatable
from sim.errors import InputError, SourceLocation
from sim.output.compare.answer.focus import is_hub, scope_outcome
from sim.output.compare.answer.futures import find_faded_peak, list_yearly_effects
from sim.output.compare.answer.parts import MEANS_NOTE, PEAK_MARK
from sim.output.compare.answer.rows import build_change, format_effect
from sim.output.compare.answer.standings import ALLY
from sim.output.shared.phrases import format_country_name, get_great_power_names
from sim.studies.analysis.results import Row, StudyResults

MIN_POSTURE_SHARE = 0.05
"""A headline says that a country goes either way if each side gains this share of runs."""

PERIODS_NOTE = "Spending and holding out are means. Losses are a total, in % of one year's GDP."


class CountryRow(NamedTuple):
    """An outcome with the decimals to show, its label, and its posture if it is the share of runs in one."""

    selected: ScopedOutcome
    label: str
    posture: str = ""


class CountryCells(NamedTuple):
    """A country's level in the baseline and in the scenario, the effect, and the peak of an effect that has faded."""

    before: str = MISSING_VALUE
    after: str = MISSING_VALUE
    effect: str = MISSING_VALUE
    peak: str = ""
    peak_year: int | None = None


def list_country_rows(results: StudyResults, code: str, conquests: str, *, has_members: bool) -> list[CountryRow]:
    """List a country's measures, its postures from the hub's side down, and the outcome `conquests`."""
    if is_hub(results, code):
        return _list_hub_rows(results, conquests)
    captions = [(outcome.name, outcome.wording.country_row) for outcome in OPTION_OUTCOMES]
    powers = get_great_power_names(results)
    listed = [(name, Message(caption.label, **powers), caption.decimals, "") for name, caption in captions if caption]
    for posture in [name for name in reversed(results.postures) if name != CONQUERED]:
        label = results.posture_label(posture)
        if has_members and posture == ALLY:
            label = Message("{posture}, no pact", posture=label)
        listed.append((f"posture.{posture}.end", Message("{label}, % of runs", label=label), 0, posture))
    label = Message("Expected conquest") if conquests == EXPECTED_CONQUESTS.name else results.posture_label(CONQUERED)
    listed.append((conquests, Message("{label}, % of runs", label=label), 1, CONQUERED))

    rows = []
    for name, label, decimals, posture in listed:
        if name in results.outcomes and name not in results.custom_outcomes:  # a user's outcome may displace it
            selected = scope_outcome(results, name, code)
            selected = replace(selected, outcome=replace(selected.outcome, decimals=decimals))
            rows.append(CountryRow(selected, label, posture))
    return rows


def _list_hub_rows(results: StudyResults, conquests: str) -> list[CountryRow]:
    """List the hub's measures, and the outcome `conquests` for each country."""
    listed = [(outcome.name, outcome.wording.hub_row, "") for outcome in OPTION_OUTCOMES if outcome.wording.hub_row]
    for code in sorted(results.manifest.facts.countries):
        caption = Caption(translatable("Conquest of {country}, %"), 1, code)
        listed.append((conquests, caption, CONQUERED))

    resolver = replace(results.outcome_resolver, measured=None)  # a sweep has rows that it does not list
    rows = []
    for name, (label, decimals, scope), posture in listed:
        with suppress(InputError):  # a user's outcome may displace it, and a group may be empty
            selected = resolver.resolve(f"{name}.{scope or ALL}", SourceLocation(name))
            selected = replace(selected, outcome=replace(selected.outcome, decimals=decimals))
            country = format_country_name(results, selected.scope) if posture else ""
            rows.append(
                CountryRow(selected, Message(label, country=country, **get_great_power_names(results)), posture)
            )
    return rows


def read_country_effect(
    results: StudyResults, scenario: str, selected: ScopedOutcome
) -> tuple[Row | None, Sequence[Row]]:
    """Return a country's row of the table `comparison`, and its yearly effects if it is a final value.

    The row is None if the study lacks it, or if a scripted conquest voids it.
    """
    outcome, code = selected.outcome, selected.scope
    path = list_yearly_effects(results, scenario, outcome.column, code) if outcome.when == "end" else []
    if outcome.name not in names_of(INDEXED):
        return results.effect_rows(outcome.name, scenario, "country").get(code), path
    path = [  # only `paths` has these
        {**row, **{key: 100 * row[key] / size for key in ("mean", "difference", "ci_low", "ci_high")}}
        for row in path
        if (size := row["mean"] - row["difference"]) > 0
    ]
    return ({**path[-1], "level_a": 100, "level_b": path[-1]["mean"]} if path else None), path


def read_country_cells(results: StudyResults, scenario: str, selected: ScopedOutcome) -> CountryCells:
    """Format a country's outcome in a comparison."""
    outcome = selected.outcome
    row, path = read_country_effect(results, scenario, selected)
    if row is None:
        return CountryCells()

    before, after = (format_outcome_value(outcome, row[key]).removesuffix(PERCENT) for key in ("level_a", "level_b"))
    if outcome.name == ECONOMIC_LOSS.name:  # the base year's tariffs count as no loss, so a level would mislead
        before = after = ""
    cells = CountryCells(before, after, format_effect(outcome, build_change(outcome, row)))
    if peak := find_faded_peak(results, outcome, path, row["difference"]):
        return cells._replace(peak=format_outcome_difference(outcome, peak["difference"]), peak_year=int(peak["year"]))
    return cells


def format_trust(results: StudyResults, scenario: str, code: str) -> str:
    """Format a country's final trust in a run. A comparison gives the effect on it, or the peak of one that passes."""
    level = results.level_rows(scenario, TRUST.name, "country").get(code)
    if level is None:
        return MISSING_VALUE
    selected = scope_outcome(results, TRUST.name, code)
    if not results.is_comparison:
        return format_outcome_value(selected.outcome, level["mean"])
    cells = read_country_cells(results, scenario, selected)
    return cells.peak + PEAK_MARK if cells.peak else cells.effect


def write_legend(results: StudyResults) -> list[str]:
    """Explain the rows."""
    scale = f"Alignment runs from {MINUS}1 ({{challenger}}, or conquered) to +1 ({{hub}})."
    return [results.insert_power_names(scale), PERIODS_NOTE, MEANS_NOTE]


def state_assumed_price(results: StudyResults) -> str:
    """Say what the hub's gain assumes."""
    hub = get_great_power_names(results)["hub"]
    return Message("Assumed: security is worth what {hub} now pays for the last of its forces.", hub=hub)


def label_willingness(year: int | str | None) -> str:
    """Label the share of runs in which a country accepts the first offer, with its year if that is known."""
    return f"Willing to sign in {year}, % of runs" if year else "Willing at first offer, % of runs"
