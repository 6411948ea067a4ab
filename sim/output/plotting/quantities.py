"""The yearly quantities that can be drawn over time, and the names by which users select them."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass

from sim.common.schema.measurement import counts_events, is_cumulative, name_outcome_path
from sim.common.schema.tables import list_custom_country_columns
from sim.errors import InputError, suggest_similar_name
from sim.studies.analysis.results import StudyResults


@dataclass(frozen=True, slots=True)
class YearlyQuantity:
    """A column of a yearly table, or an outcome year by year.

    Attributes:
        name: The name that users type, which is also the stem of the figure's file.
        path: Table and column, as in the `paths` table.
        label: Display name. It can contain placeholders for the great powers.
        unit: Displayed unit. Stored fractions are multiplied by `factor` to obtain it.
        factor: Converts stored values to the displayed unit.
        decimals: Number of decimals to display.
        aliases: Other names that users can type, besides the column and the label.
        outcome: Name of the outcome that is traced year by year, if the quantity is not simply a column.
        is_count: Whether it counts events, so that its band is the confidence interval of the mean.
    """

    name: str
    path: str
    label: str
    unit: str
    factor: float = 1.0
    decimals: int = 2
    aliases: tuple[str, ...] = ()
    outcome: str = ""
    is_count: bool = False

    @property
    def table(self) -> str:
        """`countries`, `flashpoints` or `theatre`."""
        return self.path.partition(".")[0]

    @property
    def column(self) -> str:
        """Name of the column in `table`."""
        return self.path.partition(".")[2]

    @property
    def is_share_of_runs(self) -> bool:
        """Whether the value in a single run is yes or no, so that its mean is a share of runs."""
        return self.unit == _SHARE_OF_RUNS


_SHARE_OF_RUNS = "% of runs"
_ALIGNMENT_SCALE = "\N{MINUS SIGN}1 = with {challenger}, +1 = with {hub}"

ALIGNMENT = YearlyQuantity("alignment", "countries.alignment", "Alignment", _ALIGNMENT_SCALE)
SIDE = YearlyQuantity("side", "countries.side", "Side taken", _ALIGNMENT_SCALE)

_QUANTITIES = (
    ALIGNMENT,
    SIDE,
    YearlyQuantity("trust", "countries.trust", "Trust in {hub}", "probability", aliases=("trust_in_us", "hub_trust")),
    YearlyQuantity("cooperation", "countries.cooperation", "Cooperation with {hub}", "index, 0 to 1"),
    YearlyQuantity("effort", "countries.effort", "Defence spending", "% of GDP", aliases=("defence_effort", "defence")),
    YearlyQuantity("trade_dependence", "countries.export_share", "Exports to {challenger}", "% of exports", decimals=1),
    YearlyQuantity("trade_loss", "countries.trade_loss", "Trade loss", "% of GDP a year"),
    YearlyQuantity("coercion_loss", "countries.coercion_loss", "Loss from coercion", "% of GDP a year"),
    YearlyQuantity("tariff_loss", "countries.tariff_loss", "Loss from tariffs", "% of GDP a year"),
    YearlyQuantity("sanction", "countries.sanction", "Sanctioned exports", "% of exports to {challenger}", 100, 1),
    YearlyQuantity("reputation", "countries.reputation", "Reputation of {hub}", "probability"),
    YearlyQuantity("reliability", "countries.reliability", "Reliability of {hub}", "probability"),
    YearlyQuantity("member", "countries.member", "Pact membership", _SHARE_OF_RUNS, 100, 0, ("members", "membership")),
    YearlyQuantity("signed", "countries.signed", "Pact signed", _SHARE_OF_RUNS, 100, 0),
    YearlyQuantity("deterrence", "countries.deterrence", "Chance to prevail against {challenger}", "%", 100, 0),
    YearlyQuantity("attack_risk", "countries.attack_risk", "Risk of invasion", "% a year", 100),
    YearlyQuantity("conquest_risk", "countries.conquest_risk", "Risk of conquest", "% a year", 100),
    YearlyQuantity("conquered", "countries.fallen", "Conquered", _SHARE_OF_RUNS, 100, 0),
    YearlyQuantity("nuclear", "countries.nuclear", "Nuclear deterrent", "0 = none, 1 = armed"),
    YearlyQuantity("margin", "countries.margin", "Utility margin of the posture held", "% of GDP a year"),
    YearlyQuantity("government", "countries.government", "Leaning of the government", _ALIGNMENT_SCALE),
    YearlyQuantity("capability", "countries.capability", "Military capability", "billion US dollars a year", 1, 0),
    YearlyQuantity("gdp", "countries.gdp", "GDP", "billion US dollars", decimals=0),
    YearlyQuantity("median_age", "countries.median_age", "Median age", "years", decimals=1),
    YearlyQuantity("flashpoint_deterrence", "flashpoints.deterrence", "Defenders prevail", "%", 100, 0),
    YearlyQuantity("hazard", "flashpoints.hazard", "Crisis hazard", "crises a year", 1, 3, ("crises",)),
    YearlyQuantity("pact_in_force", "theatre.pact_in_force", "Pact in force", _SHARE_OF_RUNS, 100, 0, ("pact",)),
    YearlyQuantity("hub_side", "theatre.hub_side_share", "Capability with {hub}", "% of the region's", 100, 0),
    YearlyQuantity(
        "challenger_side", "theatre.challenger_side_share", "Capability with {challenger}", "% of the region's", 100, 0
    ),
    YearlyQuantity("unaligned", "theatre.unaligned_share", "Capability with neither", "% of the region's", 100, 0),
    YearlyQuantity("polarisation", "theatre.polarisation", "Polarisation", "index, 0 to 1"),
)

_AGGREGATION_SUFFIX = re.compile(r"\.(mean|end|sum|ever|any|ten_years)$")
"""The part of an outcome's name that says how the years are combined, which a figure over time ignores."""


def find_yearly_quantity(results: StudyResults, name: str) -> YearlyQuantity:
    """Return the quantity that a user named by its name, column or label. Raise `InputError` if there is none."""
    quantities = [*_QUANTITIES, *_iter_custom_quantities(results), *_iter_outcome_quantities(results)]
    wanted = _normalise_name(_AGGREGATION_SUFFIX.sub("", name))
    for quantity in quantities:
        label = results.insert_power_names(quantity.label)
        if wanted in map(_normalise_name, (quantity.name, quantity.path, quantity.column, label, *quantity.aliases)):
            return quantity

    names = list(dict.fromkeys(quantity.name for quantity in quantities))
    message = f"'{name}' is not a yearly quantity"
    if re.fullmatch(r"(?=.*(war|invasion))(?=.*(risk|chance|probability)).*", name.casefold()):
        raise InputError.at("outcome", f"{message}; 'wars' counts the wars that break out", "attack_risk")
    if suggestion := suggest_similar_name(name, names):
        raise InputError.at("outcome", message, suggestion)
    raise InputError.at("outcome", f"{message}; choose from {', '.join(names)}")


def _iter_custom_quantities(results: StudyResults) -> Iterator[YearlyQuantity]:
    """Yield the variables that the study's custom `Country` class records."""
    for column in list_custom_country_columns(results.manifest.options):
        yield YearlyQuantity(column.name, f"countries.{column.name}", _escape_braces(column.name), "")


def _iter_outcome_quantities(results: StudyResults) -> Iterator[YearlyQuantity]:
    """Yield a quantity for each outcome, starting with the user's own, so that every outcome's name can be drawn."""
    custom = {outcome["name"] for outcome in results.manifest.facts.outcomes}
    for outcome in sorted(results.outcomes.values(), key=lambda outcome: outcome.name not in custom):
        is_indicator = (outcome.equals, outcome.sign) != (None, None) and outcome.when != "sum"
        unit, factor, decimals = outcome.unit.removesuffix(" over the horizon"), 1, outcome.decimals
        if is_indicator or outcome.unit == "share of runs":
            unit, factor, decimals = _SHARE_OF_RUNS, 100, 0
        elif outcome.display == "percent":
            unit, factor = "%", 100
        elif outcome.when == "sum" and unit != outcome.unit:
            unit = "mean number"
        name = _AGGREGATION_SUFFIX.sub("", outcome.name)
        label = _escape_braces(outcome.base_label.removeprefix("Posture: ")) + (
            " so far" if is_cumulative(outcome) else ""
        )
        yield YearlyQuantity(
            name,
            name_outcome_path(outcome),
            label,
            _escape_braces(unit),
            factor,
            decimals,
            outcome=outcome.name,
            is_count=counts_events(outcome),
        )


def _escape_braces(text: str) -> str:
    """Protect a user's text from being read as placeholders."""
    return text.replace("{", "{{").replace("}", "}}")


def _normalise_name(name: str) -> str:
    """Reduce a name to lower-case words in British spelling."""
    words = " ".join(name.casefold().replace("_", " ").replace("-", " ").split())
    return words.replace("defense", "defence").replace("polarization", "polarisation")
