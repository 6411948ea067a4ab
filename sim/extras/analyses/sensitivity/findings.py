"""Interpret the sensitivity tables: which dimensions influence each outcome, and how reliable that result is."""

from __future__ import annotations

import math
from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property

from sim.common.schema.outcomes import ALL, Outcome
from sim.common.utils.formatting import (
    MISSING_VALUE,
    PERCENT,
    format_count,
    format_fixed_decimals,
    format_percent,
    format_signed,
    format_with_thousands_separator,
    join_words,
)
from sim.common.utils.messages import capitalize_first
from sim.extras.analyses.sensitivity.analysis import TARGET_HALF_WIDTH
from sim.extras.analyses.sensitivity.methods import METHODS, SensitivityMethodLabels
from sim.studies.analysis.results import Row, StudyResults

_MAX_NAMED_DIMENSIONS = 3
"""Maximum number of influential dimensions that a sentence names."""

_OutcomeKey = tuple[str, str, str]
"""Scenario, outcome and scope."""


@dataclass(frozen=True)
class OutcomeSensitivity:
    """The sensitivity of one outcome in one scenario.

    Attributes:
        outcome: The outcome's definition.
        sufficiency_row: The outcome's row of the `sufficiency` table for the design's main method.
        index_rows: All of the outcome's rows of the `indices` table.
        worlds_per_point: Number of worlds simulated at each point.
        design_type: Type of the sweep's design.
    """

    outcome: Outcome
    sufficiency_row: Row
    index_rows: Sequence[Row]
    worlds_per_point: int
    design_type: str

    @property
    def scenario(self) -> str:
        """Name of the scenario."""
        return str(self.sufficiency_row["scenario"])

    @property
    def scope(self) -> str:
        """The country or flashpoint that the outcome refers to, or `all` for the region."""
        return str(self.sufficiency_row["scope"])

    @property
    def label(self) -> str:
        """Display name of the outcome, followed by its country or flashpoint if it has one."""
        if self.scope == ALL:
            return self.outcome.label
        return f"{self.outcome.label}, {self.scope}"

    @property
    def method_name(self) -> str:
        """Name of the design's main method."""
        return str(self.sufficiency_row["method"])

    @property
    def method(self) -> SensitivityMethodLabels:
        """Description of the design's main method."""
        return METHODS[self.method_name]

    @property
    def noise_share(self) -> float:
        """Share of the variance over points that is Monte Carlo noise; NaN if it cannot be estimated."""
        return float(self.sufficiency_row["chance"])

    @cached_property
    def ranked_rows(self) -> list[Row]:
        """Row of the main index for each dimension, largest first. Empty if no indices could be computed."""
        rows = [
            row
            for row in self.index_rows
            if row["method"] == self.method_name and row["index"] == self.method.main_index
        ]
        return sorted(rows, key=lambda row: (-abs(row["value"]), row["dimension"]))

    @property
    def influential_rows(self) -> list[Row]:
        """The ranked rows of the dimensions that clearly influence the outcome."""
        return [row for row in self.ranked_rows if row["matters"] == "yes"]

    @property
    def non_influential_rows(self) -> list[Row]:
        """The ranked rows of the dimensions that clearly do not influence the outcome."""
        return [row for row in self.ranked_rows if row["matters"] == "no"]

    @property
    def sufficiency(self) -> str:
        """Whether the sample is large enough: `yes`, `no` or `order` (for the ranking only). Empty without indices."""
        if not self.ranked_rows:
            return ""
        if self.sufficiency_row["half"] <= TARGET_HALF_WIDTH:
            return "yes"
        return "order" if self.sufficiency_row["steady"] else "no"

    @property
    def sentence(self) -> str:
        """Summary of the influential dimensions, the adequacy of the sample and the noise."""
        parts = (f"{self.label} {self._describe_dependence()}", self._describe_sample_size(), self._describe_noise())
        return ". ".join(capitalize_first(part) for part in parts if part) + "."

    def format_index(self, row: Row, *, with_interval: bool = False) -> str:
        """Format the index in a row of the `indices` table with its unit, and optionally its confidence interval."""
        text = self._format_number(row["value"])
        if text == MISSING_VALUE:
            return MISSING_VALUE
        if self.method_name == "sobol":
            text += PERCENT
        if with_interval:
            text += f" ({self._format_number(row['low'])} to {self._format_number(row['high'])})"
        if self.method.has_outcome_unit and self.outcome.display == "percent":
            text += " points"
        return text

    def _format_number(self, value: float) -> str:
        """Format an index value without its unit."""
        if self.method_name == "sobol":
            return format_fixed_decimals(100 * max(0.0, value), 0)
        if self.method_name == "pawn":
            return format_fixed_decimals(value)
        factor = 100 if self.outcome.display == "percent" else 1
        format_number = format_signed if self.method_name == "swing" else format_fixed_decimals
        return format_number(factor * value, self.outcome.decimals + 1)

    def _describe_dependence(self) -> str:
        """Name the most influential dimensions and count the non-influential ones, as a predicate."""
        if not self.ranked_rows:
            return "has too few points" if self.sufficiency_row["spread"] > 0 else "does not vary over the points"

        influential = self.influential_rows
        names = [f"{row['dimension']} ({self.format_index(row)})" for row in influential[:_MAX_NAMED_DIMENSIONS]]
        if len(influential) > _MAX_NAMED_DIMENSIONS:
            names.append(f"{len(influential) - _MAX_NAMED_DIMENSIONS} more")
        causes = join_words(names) if names else "no dimension detectably"

        dimensions = format_count(len(self.ranked_rows), "dimension")
        caveat = ", as far as this sample shows" if self.sufficiency == "no" else ""
        return f"depends on {causes}; {len(self.non_influential_rows)} of {dimensions} do not matter{caveat}"

    def _describe_sample_size(self) -> str:
        """State whether the sample is large enough and, if not, what size is needed."""
        if not self.ranked_rows:
            return ""
        if self.method_name == "swing":
            size = f"{format_count(self.worlds_per_point, 'run')} at each point"
            option = " (--replicates)"
        else:
            size = format_count(int(self.sufficiency_row["samples"]), *self.method.sample_nouns)
            option = "" if self.design_type in ("grid", "table") else " (--points)"

        half_width = float(self.sufficiency_row["half"])
        if math.isnan(half_width):
            return f"{size} do not show how precise this is"
        precision = f"widest interval \N{PLUS-MINUS SIGN}{format_fixed_decimals(half_width)}"
        if self.sufficiency == "yes":
            return f"{size} were enough: {precision}"
        if self.sufficiency == "order":
            return f"{size} were enough for the ranking, which half of them also give; {precision}"

        needed = float(self.sufficiency_row["needed"])
        if self.method_name != "sobol" and needed > 0:  # the size of a Sobol' design must remain a power of two
            needed = float(f"{needed:.2g}")
        return (
            f"{size} were not enough ({precision}); about "
            f"{format_with_thousands_separator(needed)}{option} would be needed"
        )

    def _describe_noise(self) -> str:
        """State how much of the variance is Monte Carlo noise, with advice if it is a lot."""
        if math.isnan(self.noise_share):
            return (
                "Monte Carlo noise cannot be estimated from one run at each point" if self.worlds_per_point == 1 else ""
            )
        text = f"{format_percent(self.noise_share)} of the variance over points is Monte Carlo noise"
        if self.noise_share >= 0.5:
            # Noise between points that differ in only one dimension can look like an effect of that dimension.
            text += ", so these results are unreliable"
        if self.noise_share >= 0.1:
            text += "; more runs at each point would reduce that"
        return text


def collect_outcome_sensitivities(results: StudyResults) -> list[OutcomeSensitivity]:
    """Build a finding for each analysed outcome of each scenario, in the sweep's order."""
    index_rows: dict[_OutcomeKey, list[Row]] = defaultdict(list)
    for row in results.rows("indices"):
        index_rows[_get_outcome_key(row)].append(row)

    manifest = results.manifest
    design_type = str(manifest.options["design"]["type"])
    findings: dict[_OutcomeKey, OutcomeSensitivity] = {}
    for row in results.rows("sufficiency"):
        key = _get_outcome_key(row)
        # PAWN suits every design, so prefer the design's own method if there is one.
        if key not in findings or row["method"] != "pawn":
            outcome = results.outcomes[row["outcome"]]
            findings[key] = OutcomeSensitivity(outcome, row, index_rows[key], manifest.replicates, design_type)

    def sort_key(key: _OutcomeKey) -> tuple[object, ...]:
        scenario, outcome, scope = key
        return results.scenarios.index(scenario), results.outcomes.sort_key(outcome), scope != ALL

    return [findings[key] for key in sorted(findings, key=sort_key)]


def find_non_influential_dimensions(findings: Sequence[OutcomeSensitivity]) -> list[str]:
    """Return the sorted paths of the dimensions that clearly influence none of the outcomes."""
    path_sets = []
    for finding in findings:
        if finding.ranked_rows:
            paths = {str(row["dimension"]) for row in finding.non_influential_rows}
            path_sets.append(paths)
    return sorted(set.intersection(*path_sets)) if path_sets else []


def _get_outcome_key(row: Row) -> _OutcomeKey:
    return row["scenario"], row["outcome"], row["scope"]
