"""Present the causes of a country's drift, which is its alignment minus its posture's side."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from sim.common.schema.drift import DRIFT_CAUSES, OTHER_CAUSE, TOTAL_DRIFT
from sim.common.schema.labels import fill_power_name_placeholders
from sim.common.utils.formatting import MINUS, format_fixed_decimals, format_signed, format_year
from sim.common.utils.page import Block
from sim.common.utils.text_table import RowStyle, TextTable
from sim.output.shared.phrases import format_country_name
from sim.studies.analysis.results import Row, StudyResults

DriftKey = tuple[str, str, float]
"""The scenario, country code and year that identify an explained country."""

DRIFT_DECIMALS = 3

MIN_SHOWN_DRIFT = 0.0005
"""Smaller parts round to zero and are left out of tables and figures."""

MIN_NAMED_DRIFT = 0.005
"""Smaller parts are not named in sentences."""

_SMALL_TRADE_DRIFT = 0.1
"""If trade causes less drift than this, a note says why."""

_MAX_NAMED_CAUSES = 2

_INDICATOR_FORMATS: Mapping[str, tuple[str, float, int]] = {
    "alignment": (f"alignment, {MINUS}1 ({{challenger}}) to +1 ({{hub}})", 1, 2),
    "cooperation": ("cooperation with {hub}, %", 100, 0),
    "trust": ("trust in {hub}, %", 100, 0),
    "reputation": ("{hubs} reputation, %", 100, 0),
    "export_share": ("trade dependence on {challenger}, % of exports", 1, 1),
    "sanction": ("share of these exports under sanctions, %", 100, 1),
    "median_age": ("median age, years", 1, 1),
}
"""The label, scale factor and number of decimals of each indicator that is shown."""

_METHOD_NOTE = (
    "The total is the gap from the posture's usual value, not the change over time. Causes are changes in conditions "
    "since the base year, except that the government's leaning counts in full. Effects through trust count as trust."
)
_OWN_FORCES_NOTE = (
    "Ageing makes defence more expensive, so an ally relies more on {hub} and a hedging country avoids the cost of a "
    "partnership. Stronger national forces lower alignment."
)
_TRADE_NOTE = (
    "Trade matters little because the recorded sanctions cost their targets only a small share of their exports."
)
_OTHER_NOTE = "Other causes are other threats, a custom rule, and coefficients that change during a run."


def read_drift_causes(results: StudyResults, choice: DriftKey) -> dict[str, Row]:
    """Return a choice's rows of `drift_causes` by cause, with the total last. Empty if not recorded."""
    rows = {
        row["cause"]: row
        for row in results.rows("drift_causes")
        if (row["scenario"], row["country"], row["year"]) == choice
    }
    return {cause: rows[cause] for cause in (*DRIFT_CAUSES, TOTAL_DRIFT) if cause in rows}


def read_drift_indicators(results: StudyResults, choice: DriftKey) -> list[Row]:
    """Return a choice's rows of `drift_indicators`: the base year, and then the explained year if it is another."""
    scenario, country, _ = choice
    rows = [row for row in results.scenario_rows("drift_indicators", scenario) if row["country"] == country]
    return sorted(rows, key=lambda row: float(row["year"]))


def read_mean_drift(results: StudyResults, choice: DriftKey) -> dict[str, float]:
    """Return the mean drift by cause, with the total last. Empty if not recorded."""
    return {cause: float(row["mean"]) for cause, row in read_drift_causes(results, choice).items()}


def label_drift_cause(results: StudyResults, cause: str) -> str:
    """Return the display name of a cause, or of the total."""
    return fill_power_name_placeholders(DRIFT_CAUSES.get(cause, cause), results.manifest.facts)


def rank_drift_causes(drift: Mapping[str, float], minimum: float) -> list[str]:
    """Return the causes whose size is at least `minimum`, the largest first."""
    causes = [cause for cause, value in drift.items() if cause != TOTAL_DRIFT and abs(value) >= minimum]
    return sorted(causes, key=lambda cause: -abs(drift[cause]))


def find_main_drift_cause(drift: Mapping[str, float]) -> str | None:
    """Return the largest cause in the direction of the total drift, or None if the drift is negligible."""
    total = drift[TOTAL_DRIFT]
    if abs(total) < MIN_NAMED_DRIFT:
        return None
    return next(cause for cause in rank_drift_causes(drift, 0) if drift[cause] * total > 0)


# --- Sentences -------------------------------------------------------------------------------------------------------


def describe_alignment_change(results: StudyResults, choice: DriftKey) -> str:
    """Say how a country's mean alignment has changed since the base year, as a predicate."""
    rows = read_drift_indicators(results, choice)
    before, after = (format_fixed_decimals(row["alignment"]) for row in (rows[0], rows[-1]))
    base_year, year = (format_year(row["year"]) for row in (rows[0], rows[-1]))
    if len(rows) == 1:
        return f"is {after} in {year}"
    if before == after:
        return f"is {after} in {year}, as in {base_year}"
    verb = "rises" if rows[-1]["alignment"] > rows[0]["alignment"] else "falls"
    return f"{verb} from {before} in {base_year} to {after} in {year}"


def describe_gap_from_usual_alignment(drift: Mapping[str, float]) -> str:
    """Place an alignment relative to its posture's usual value. This is a position, not a movement over time."""
    total = drift[TOTAL_DRIFT]
    if abs(total) < MIN_NAMED_DRIFT:
        return "the usual value for its posture"
    return f"{format_fixed_decimals(abs(total))} {'above' if total > 0 else 'below'} the usual value for its posture"


def describe_country_drift(results: StudyResults, choice: DriftKey) -> list[str]:
    """Say how a country's alignment has changed, and why it differs from its usual value. Empty if not recorded."""
    drift = read_mean_drift(results, choice)
    if not drift:
        return []
    country = format_country_name(results, choice[1])
    change = describe_alignment_change(results, choice)
    sentences = [f"The mean alignment of {country} {change}; that is {describe_gap_from_usual_alignment(drift)}."]

    ranked = rank_drift_causes(drift, MIN_NAMED_DRIFT)
    above = ("Pushing it above that value", [cause for cause in ranked if drift[cause] > 0])
    below = ("Holding it below that value", [cause for cause in ranked if drift[cause] < 0])
    if abs(drift[TOTAL_DRIFT]) < MIN_NAMED_DRIFT:
        groups = [("Over all runs, the causes cancel out. The largest", ranked)]
    elif drift[TOTAL_DRIFT] > 0:
        groups = [above, below]
    else:
        groups = [below, above]
    for direction, causes in groups:
        named = [
            f"{label_drift_cause(results, cause)} ({format_signed(drift[cause])})"
            for cause in causes[:_MAX_NAMED_CAUSES]
        ]
        if named:
            sentences.append(f"{direction}: {'; '.join(named)}.")
    return [*sentences, "This is not the scenario's effect, which --against BASELINE explains."]


def list_alignment_drift_notes(results: StudyResults, drift: Mapping[str, float]) -> list[str]:
    """Explain the parts of a drift that readers may not expect."""
    notes = []
    if abs(drift["own_forces"]) >= MIN_SHOWN_DRIFT:
        notes.append(_OWN_FORCES_NOTE)
    if MIN_SHOWN_DRIFT <= abs(drift["challenger_trade"]) < _SMALL_TRADE_DRIFT:
        notes.append(_TRADE_NOTE)
    if abs(drift[OTHER_CAUSE]) >= MIN_SHOWN_DRIFT:
        notes.append(_OTHER_NOTE)
    return [fill_power_name_placeholders(note, results.manifest.facts) for note in notes]


# --- Tables ----------------------------------------------------------------------------------------------------------


def tabulate_alignment_drivers_since_base(results: StudyResults, choice: DriftKey) -> TextTable:
    """Tabulate a country's alignment and its drivers in the base year and the explained year."""
    rows = read_drift_indicators(results, choice)
    body = []
    for name, (label, scale, decimals) in _INDICATOR_FORMATS.items():
        cells = [format_fixed_decimals(scale * row[name], decimals) for row in rows]
        body.append((fill_power_name_placeholders(label, results.manifest.facts), *cells))
    headers = ("Mean over runs", *(format_year(row["year"]) for row in rows))
    return TextTable(headers, body, "Alignment and its drivers")


def tabulate_drift_causes(results: StudyResults, choice: DriftKey) -> TextTable:
    """Tabulate the causes of a country's drift, the largest first, with their spread over worlds."""
    rows = read_drift_causes(results, choice)
    drift = read_mean_drift(results, choice)
    body = []
    for cause in (*rank_drift_causes(drift, MIN_SHOWN_DRIFT), TOTAL_DRIFT):
        cells = [format_signed(rows[cause][column], DRIFT_DECIMALS) for column in ("mean", "low", "high")]
        body.append((label_drift_cause(results, cause), *cells))
    note = " ".join([_METHOD_NOTE, *list_alignment_drift_notes(results, drift)])
    headers = ("Gap from the usual value", "Mean", "5th percentile", "95th percentile")
    return _build_cause_table("Why its alignment differs from what is usual for its posture", headers, body, note)


def _build_cause_table(title: str, headers: Sequence[str], body: Sequence[Sequence[str]], note: str) -> TextTable:
    styles: list[RowStyle] = ["strong" if row[0] == TOTAL_DRIFT else "" for row in body]
    return TextTable(tuple(headers), body, title, note, styles)


def build_alignment_drift_table(results: StudyResults, choices: Sequence[DriftKey]) -> list[TextTable]:
    """Return a table of each country's alignment, drift and main cause. Empty if not recorded."""
    if "drift_causes" not in results.tables:
        return []
    body = []
    for choice in choices:
        drift = read_mean_drift(results, choice)
        main_cause = find_main_drift_cause(drift)
        indicators = read_drift_indicators(results, choice)
        cells = (
            results.manifest.country(choice[1]),
            format_signed(indicators[0]["alignment"]),
            format_signed(indicators[-1]["alignment"]),
            format_signed(drift[TOTAL_DRIFT]),
            label_drift_cause(results, main_cause) if main_cause else "",
        )
        body.append(cells)
    note = f"Means over runs. The gap is alignment {MINUS} the usual value of the country's posture."
    return [TextTable(("Country", "Base year", "Alignment", "Gap", "Main cause of the gap"), body, "", note)]


# --- Complete explanations -------------------------------------------------------------------------------------------


def build_country_drift_explanation(results: StudyResults, choice: DriftKey) -> list[Block]:
    """Return the paragraph and tables on one country's drift. Empty if not recorded."""
    drift = read_mean_drift(results, choice)
    if not drift:
        return []
    blocks: list[Block] = [
        " ".join(describe_country_drift(results, choice)),
        tabulate_alignment_drivers_since_base(results, choice),
    ]
    if rank_drift_causes(drift, MIN_SHOWN_DRIFT):
        blocks.append(tabulate_drift_causes(results, choice))
    return blocks
