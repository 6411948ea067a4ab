"""Tables of the effect of each dimension of a sweep."""

from __future__ import annotations

import math
from collections.abc import Iterator, Sequence

from sim.common.utils.formatting import format_number
from sim.common.utils.markdown import Markdown
from sim.common.utils.messages import capitalize_first
from sim.common.utils.text_table import TextTable
from sim.output.compare.answer.parts import UNCLEAR_MARK
from sim.output.shared.phrases import IDENTICAL_NOTE, is_identical_row
from sim.output.sweep.effects import SweepDimensionEffect, rank_sweep_effects
from sim.output.sweep.outcomes import SweptOutcome
from sim.studies.analysis.results import Row, StudyResults
from sim.studies.sweeps.overview import BASELINE_TABLE

INTERVAL_HEADER = "90% CI"


def format_widest_margin(outcome: SweptOutcome, rows: Sequence[Row]) -> str:
    """Format the largest distance from a mean to an end of its interval; empty if there are no intervals."""
    margins = [abs(end - row["mean"]) for row in rows for end in (row["ci_low"], row["ci_high"]) if not math.isnan(end)]
    if not any(margins):
        return ""
    is_percent = outcome.outcome.display == "percent"
    margin = format_number(max(margins) * (100 if is_percent else 1), 2)
    return f"\N{PLUS-MINUS SIGN}{margin}{' points' if is_percent else ''}"


def describe_averaging(results: StudyResults) -> str:
    """Say what the means behind a dimension's effect average over."""
    options = results.manifest.options
    n_others = len(options["dimensions"]) - 1
    if n_others < 1:
        return "Means are over runs."
    others = "the other parameter" if n_others == 1 else f"the other {n_others} parameters"
    if options["design"]["type"] == "one_at_a_time":
        return f"Means are over runs, at the central value of {others}."
    if options["design"]["type"] == "table":
        return f"Means are over runs and over the table's rows, in which {others} may differ too."
    return f"Means are over runs and over all values of {others}."


def tabulate_main_effects(results: StudyResults, outcome: SweptOutcome, max_rows: int) -> Iterator[TextTable]:
    """Yield a table for each scenario with the effect of each dimension on one outcome, the largest first."""
    ranked = outcome.rank_effects(results)
    for scenario in outcome.list_scenarios(results):
        effects = [effect for effect in ranked if effect.row["scenario"] == scenario]
        if not effects:
            continue
        rows = []
        for effect in effects[:max_rows]:
            means = [effect.format_mean(end).removesuffix("%") for end in ("from", "to")]
            ends = [effect.levels[end].replace(" to ", "..") for end in ("from", "to")]
            change = effect.format_difference(with_unit=False)
            rows.append([f"{capitalize_first(effect.name)}: {ends[0]} vs. {ends[1]}", *means, change])

        notes = []
        if not all(effect.row["clear"] for effect in effects[:max_rows]):
            notes.append(f"{UNCLEAR_MARK} may be noise, given the number of parameters.")
        if any(math.isnan(effect.row["ci_low"]) for effect in effects[:max_rows]):
            notes.append("An interval needs several points and runs at both A and B.")
        if any(is_identical_row(effect.row) for effect in effects[:max_rows]):
            notes.append(IDENTICAL_NOTE)
        if len(effects) > max_rows:
            notes.append(f"Showing {max_rows} of {len(effects)} parameters.")
        subject = f" in {results.manifest.title(scenario)}" if len(results.scenarios) > 1 else ""
        headers = ("Parameter: A vs. B", "Mean\nat A", "Mean\nat B", f"Difference\n({INTERVAL_HEADER})")
        yield TextTable(headers, rows, f"Main effects{subject}: {outcome.label_with_unit}", " ".join(notes))


def tabulate_strongest_effects(results: StudyResults, code: str = "") -> list[TextTable]:
    """Build a table for each scenario that gives the largest effect on each headline outcome.

    Args:
        results: The results of a sweep.
        code: A delimiter such as a backtick. If given, dimensions are shown by their path instead of their name.
    """
    if BASELINE_TABLE in results.tables:  # these effects are from the first value, unlike the others that it shows
        return []
    effects = rank_sweep_effects(results)
    tables = []
    for scenario in results.scenarios:
        measured = {outcome for name, outcome in effects if name == scenario}
        strongest = [effects[scenario, outcome][0] for outcome in results.select_headline_outcomes(measured)]
        rows = [_build_strongest_effect_row(effect, code) for effect in strongest if effect.is_significant]
        if not rows:
            continue
        omitted = "; ".join(effect.outcome.label for effect in strongest if not effect.is_significant)
        note = describe_averaging(results)
        if omitted:
            note += f" Negligible or not statistically significant: {omitted}."
        title = "Largest effect on each outcome"
        if len(results.scenarios) > 1:
            title += f": {results.manifest.title(scenario)}"
        table = TextTable(("Outcome", "Parameter", "Mean", f"Difference ({INTERVAL_HEADER})"), rows, title, note)
        tables.append(table if len(results.rows("dimensions")) > 1 else table.drop_columns("Parameter"))
    return tables


def _build_strongest_effect_row(strongest: SweepDimensionEffect, delimiter: str) -> list[str]:
    """Build the table row for the largest effect on an outcome."""
    label = SweptOutcome(strongest.outcome).label_with_unit
    dimension = Markdown(f"{delimiter}{strongest.path}{delimiter}") if delimiter else strongest.name
    means = ", ".join(f"{strongest.format_mean(end)} at {strongest.levels[end]}" for end in ("from", "to"))
    return [label, dimension, means, strongest.format_difference()]
