"""Choose the outcomes that a sweep's tables and figures show."""

from __future__ import annotations

import math
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass

from sim.common.parsing.country_names import to_country_code
from sim.common.schema.expressions import list_outcome_names_without_suffix, match_outcome_names
from sim.common.schema.outcomes import ALL, Outcome
from sim.common.utils.formatting import append_unit_to_label, format_outcome_value, format_unit
from sim.errors import InputError, InputProblem, SourceLocation, suggest_similar_name
from sim.studies.analysis.conditions import normalise_outcome_scope_syntax
from sim.studies.analysis.results import Row, StudyResults, dataframe_to_dicts
from sim.studies.sweeps.effects import SweepDimensionEffect, rank_effect_rows

PACT_OUTCOMES = ("pact_in_force.ten_years", "pact_in_force.end", "pact_in_force.ever")
"""The chance of the pact. The first of these that a sweep measures is its main outcome."""

KEY_OUTCOMES = ("flashpoint_deterrence.mean", "alignment.end", "crises.sum", "effort.mean")
"""The outcomes that are shown beside the chance of the pact, unless a sweep lists its own."""

MAX_DEFAULT_OUTCOMES = 6

_PACT_COLUMNS = ("pact_in_force", "member")
_EVERYDAY_NAMES = {"pact": "pact_in_force", "defenders_prevail": "flashpoint_deterrence", "defence_spending": "effort"}
_UNITS_IN_LABEL = ("countries", "crises over the horizon", "wars over the horizon")
"""Units that would repeat the outcome's label."""


@dataclass(frozen=True)
class SweptOutcome:
    """An outcome that a sweep measures, for the whole region or for one country.

    Attributes:
        outcome: Its definition.
        scope: `all` or a country code.
        country: The name of that country; empty for the whole region.
    """

    outcome: Outcome
    scope: str = ALL
    country: str = ""

    @classmethod
    def create(cls, results: StudyResults, name: str, scope: str = ALL) -> SweptOutcome:
        """Look up the definition of an outcome of a study, and the name of its country."""
        return cls(results.outcomes[name], scope, "" if scope == ALL else results.manifest.country(scope))

    @property
    def label(self) -> str:
        """The outcome's name for readers, including that of the country."""
        return f"{self.outcome.label} ({self.country})" if self.country else self.outcome.label

    @property
    def key(self) -> str:
        """The outcome's column in the `worlds` table, such as `alignment.end.JPN`."""
        return self.outcome.name if self.scope == ALL else f"{self.outcome.name}.{self.scope}"

    @property
    def label_with_unit(self) -> str:
        """The label for a column, an axis or a colour bar."""
        return append_unit_to_label(self.label, self.unit)

    @property
    def unit(self) -> str:
        """The unit in which values are shown; empty if the label needs none."""
        unit = self.outcome.unit
        if self.outcome.display == "percent":
            unit = {"share of runs": "% of runs", "per year": "% per year"}.get(unit, "%")
        elif unit.startswith("index"):
            unit = "\N{MINUS SIGN}1 to +1" if "-1" in unit else "0 to 1"
        elif unit in _UNITS_IN_LABEL:
            unit = ""
        return format_unit(unit)

    def format_number(self, value: float, finer: int = 0) -> str:
        """Format a value without its unit, with `finer` additional decimals."""
        return format_outcome_value(self.outcome, value, finer).removesuffix("%")

    def choose_extra_decimals(self, values: Sequence[float]) -> int:
        """Return the additional decimals that show how values vary: 0, or 1 if they would all look almost equal."""
        finite = [value for value in values if not math.isnan(value)]
        factor = 100 if self.outcome.display == "percent" else 1
        spread = factor * (max(finite, default=0.0) - min(finite, default=0.0))
        return int(0 < spread < 3 * 10**-self.outcome.decimals)

    def select_rows(self, results: StudyResults, table: str) -> Sequence[Row]:
        """Return its rows in `summary`, `responses`, `effects` or `differences`, if there is that table."""
        if table not in results.tables:
            return []
        frame = results.frame(table)
        return dataframe_to_dicts(frame[(frame["outcome"] == self.outcome.name) & (frame["scope"] == self.scope)])

    def rank_effects(self, results: StudyResults) -> list[SweepDimensionEffect]:
        """Return the effects of all dimensions in all scenarios: significant ones first, and then by size."""
        return rank_effect_rows(results, self.select_rows(results, "effects"))

    def list_scenarios(self, results: StudyResults) -> Sequence[str]:
        """Return the scenarios to show. An outcome of the pact omits those without a pact, unless all are."""
        if self.outcome.column in _PACT_COLUMNS:
            return _list_scenarios_with_pact(results) or results.scenarios
        return results.scenarios


def resolve_swept_outcome_name(
    text: str, outcomes: Mapping[str, Outcome], countries: Collection[str], location: SourceLocation
) -> tuple[str, str]:
    """Return the outcome and the scope that a user means by a name such as `trust` or `alignment of Japan`.

    A name without its suffix means the headline outcome of that stem, or else the first.

    Raises:
        InputError: If the outcome or the country is not among those given.
    """

    def find_name(written: str) -> str | None:
        written = written.lower().replace(" ", "_")
        names = match_outcome_names(_EVERYDAY_NAMES.get(written, written), outcomes)
        headlines = [name for name in names if outcomes[name].headline]
        return next(iter(headlines or names), None)

    if name := text if text in outcomes else find_name(text):
        return name, ALL
    stem, _, place = normalise_outcome_scope_syntax(text).rpartition(".")
    name = find_name(stem)
    if name is None:
        suggestion = suggest_similar_name(text, [*outcomes, *list_outcome_names_without_suffix(outcomes)])
        raise InputError([InputProblem(location, "", "is not an outcome of this sweep", suggestion)])
    code = place.upper() if place.upper() in countries else to_country_code(place.replace("_", " "))
    if outcomes[name].table != "countries":
        message = f"a sweep measures {name} only for the whole region"
    elif not (code.isupper() or code in countries):
        message = f"unknown country '{place}'"
    elif code not in countries:
        message = f"the sweep did not measure {code} separately; run it again with --outcome {name}.{code}"
    else:
        return name, code
    raise InputError([InputProblem(location, "", message)])


def find_swept_outcome(results: StudyResults, text: str) -> SweptOutcome:
    """Return the outcome of a finished sweep that a user names. Raise `InputError` if it was not measured."""
    options = results.manifest.options
    measured = {name: results.outcomes[name] for name in options["outcomes"]}
    resolved = resolve_swept_outcome_name(text, measured, options["countries"], SourceLocation(f"outcome {text}"))
    return SweptOutcome.create(results, *resolved)


def select_outcomes_to_draw(results: StudyResults, text: str | None, countries: Sequence[str]) -> list[SweptOutcome]:
    """Return the outcome that a user names, once for each of the given countries, or else the main outcome."""
    if countries:
        return [find_swept_outcome(results, f"{text or 'alignment'}.{code}") for code in countries]
    if text:
        return [find_swept_outcome(results, text)]
    outcomes, _ = select_shown_outcomes(results)
    return outcomes[:1]


def select_shown_outcomes(results: StudyResults) -> tuple[list[SweptOutcome], bool]:
    """Return the outcomes to show, starting with the main one, and whether that was chosen for responding most.

    These are the outcomes that the user asked for. Otherwise the main outcome is the chance of the pact, if a scenario
    offers one instead of imposing it, or else the key outcome that responds most.
    """
    options = results.manifest.options
    if requested := options.get("show"):
        return [find_swept_outcome(results, key) for key in requested], False

    measured = options["outcomes"]
    others = _list_key_outcomes(results)
    pact_name = next((name for name in PACT_OUTCOMES if name in measured), None)
    if pact_name is not None:
        pact = SweptOutcome.create(results, pact_name)
        if not others or _is_pact_offered(results):
            return [pact, *others], False

    def measure_response(outcome: SweptOutcome) -> float:
        return max((effect.size for effect in outcome.rank_effects(results) if effect.is_significant), default=0.0)

    main = max(others, key=measure_response)
    responds_most = len(others) > 1 and measure_response(main) > 0
    return [main, *(outcome for outcome in others if outcome != main)], responds_most


def _list_key_outcomes(results: StudyResults) -> list[SweptOutcome]:
    """Return the measured key outcomes, filled up with other headline outcomes if the sweep lacks some of them."""
    options = results.manifest.options
    measured = [name for name in options["outcomes"] if name not in PACT_OUTCOMES]
    names = [name for name in KEY_OUTCOMES if name in measured]
    if len(names) < len(KEY_OUTCOMES):
        headlines = results.select_headline_outcomes(measured)
        names += [name for name in measured if name in headlines and name not in names]
    outcomes = [SweptOutcome.create(results, name) for name in names]
    if "alignment.end" in measured:
        # A country that is measured separately is the one of interest.
        outcomes[:0] = [SweptOutcome.create(results, "alignment.end", code) for code in options["countries"][:2]]
    return outcomes[:MAX_DEFAULT_OUTCOMES]


def _is_pact_offered(results: StudyResults) -> bool:
    """Return whether some scenario has a pact that the countries can refuse, at least at some points."""
    manifest = results.manifest
    policies = [policy for scenario in manifest.scenarios.values() for policy in scenario.get("policies") or ()]
    pacts = [policy for policy in policies if policy["type"] == "formal_pact"]
    if any(path.endswith(".in_force") for path in manifest.options["dimensions"]):
        return bool(pacts)
    return any(not pact.get("in_force") for pact in pacts)


def _list_scenarios_with_pact(results: StudyResults) -> list[str]:
    """Return the scenarios that have a pact, which is all of them if a dimension adds one to those that lack it."""
    if any(path.startswith("policies.formal_pact.") for path in results.manifest.options["dimensions"]):
        return list(results.scenarios)
    return [
        name
        for name, scenario in results.manifest.scenarios.items()
        if any(policy["type"] == "formal_pact" for policy in scenario.get("policies") or ())
    ]
