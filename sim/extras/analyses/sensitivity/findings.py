"""Read the sensitivity tables outcome by outcome, for the text and the figures."""

from __future__ import annotations

import math
from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property
from operator import itemgetter
from typing import NamedTuple

from sim.common.schema.outcomes import ALL, YEAR_SEPARATOR, Outcome
from sim.common.schema.outcomes.resolver import ScopedOutcome
from sim.common.schema.outcomes.undefended import NO_DEFENDERS, lacks_defenders
from sim.common.utils.formatting import (
    append_unit_to_label,
    format_fixed_decimals,
    format_percent,
    join_first_words,
)
from sim.common.utils.messages import capitalize_first
from sim.extras.analyses.sensitivity.analysis import TARGET_HALF_WIDTH, list_named_outcomes
from sim.scenario.wording.setting_labels import label_parameter_with_unit
from sim.studies.analysis.results import Row, StudyResults


class Method(NamedTuple):
    """How a method's results are named and explained."""

    label: str
    indices: tuple[str, ...]  # the first decides whether a dimension matters
    sample: str  # what it takes more of to narrow the intervals
    definition: str
    explanation: str


METHODS = {
    "sobol": Method(
        "Total Sobol' index",
        ("total", "first"),
        "base points (--points)",
        "share of the variance over points that depends on the dimension, alone or in interaction with others",
        "First: the share that depends on it alone. A dimension does not matter if the upper end of its total is below "
        "0.05. Totals include Monte Carlo noise.",
    ),
    "morris": Method(
        "Mean change",
        ("mu_star", "mu", "sigma"),
        "trajectories (--points)",
        "mean size of the change over the whole range of the dimension, in the unit of the outcome",
        "Mu: the same with its sign; sigma: how much the change varies, because of interactions or non-linearity. A "
        "dimension does not matter if the upper end of its mu_star is below 5% of the largest.",
    ),
    "pawn": Method(
        "PAWN distance",
        ("median", "maximum"),
        "points",
        "how far the distribution of the outcome shifts when the dimension is limited to a slice of its values, 0 to 1",
        "It is the Kolmogorov-Smirnov distance. Sampling noise alone gives values above zero. A dimension matters if "
        "its median over slices exceeds what noise gives in 19 samples out of 20. It does not if its interval ends "
        "less than 0.05 above the mean of noise and no slice stands out; small samples rarely show that.",
    ),
    "swing": Method(
        "Difference",
        ("swing",),
        "runs (--runs)",
        "between the two ends of the dimension, with all others at the centre, in the unit of the outcome",
        "A dimension does not matter if the difference is significantly below 5% of the largest. This design cannot "
        "show interactions.",
    ),
}


@dataclass(frozen=True)
class Finding:
    """One outcome of one scenario, with its rows of `sufficiency` and `indices` for the design's main method."""

    outcome: Outcome
    label: str  # the name of the outcome, with its country or flashpoint
    row: Row
    indices: Sequence[Row]
    is_undefended: bool

    @property
    def method(self) -> Method:
        """The design's main method."""
        return METHODS[self.row["method"]]

    @property
    def scale(self) -> tuple[float, int, str]:
        """The factor, the decimals and the unit with which the indices are shown."""
        if self.row["method"] in ("sobol", "pawn"):
            return 1, 2, ""
        if self.outcome.display == "percent":
            return 100, self.outcome.decimals + 1, "points"
        return 1, self.outcome.decimals + 1, self.outcome.unit

    @cached_property
    def ranked(self) -> dict[str, Row]:
        """The main index of each dimension, largest first. Empty if there are no indices."""
        rows = sorted(self.indices, key=lambda row: -abs(row["value"]))
        return {row["dimension"]: row for row in rows if row["index"] == self.method.indices[0]}

    def select(self, matters: str) -> list[str]:
        """Return the dimensions that matter (`yes`), or that do not (`no`), largest first."""
        return [path for path, row in self.ranked.items() if row["matters"] == matters]

    def format_index(self, row: Row) -> str:
        """Format an index with its interval, if it has one."""
        factor, decimals, _ = self.scale
        value = format_fixed_decimals(factor * row["value"], decimals)
        margin = factor * (row["high"] - row["value"])
        return value if math.isnan(margin) else f"{value} ±{margin:.{decimals}f}"

    @property
    def heading(self) -> str:
        """The label with the unit of the indices."""
        _, _, unit = self.scale
        return append_unit_to_label(self.label, unit)

    @property
    def is_noisy(self) -> bool:
        """Whether there is so much noise that it can look like the effect of a dimension."""
        return bool(round(self.row["chance"], 2) >= 0.5)  # as it is printed

    @property
    def verdict(self) -> str:
        """How far the sample can be trusted; see `report.LEGEND`."""
        if self.is_undefended:
            return "no value"
        if self.row["spread"] == 0:
            return "does not vary"
        if self.is_noisy:
            return "unreliable"
        if math.isnan(self.row["half"]):
            return "too small"
        if self.row["half"] <= TARGET_HALF_WIDTH:
            return "enough"
        if self.row["steady"]:
            return "ranking only"
        return f"needs {self.row['needed']:,.0f}"

    @property
    def noise(self) -> str:
        """The share of noise, which one run at each point cannot show."""
        return "unknown" if math.isnan(self.row["chance"]) else format_percent(self.row["chance"])

    @property
    def is_untested(self) -> bool:
        """Whether the outcome varies, but the sweep has too few points for any index."""
        return not self.ranked and self.row["spread"] > 0

    @property
    def sentence(self) -> str:
        """The finding in words."""
        if self.is_undefended:
            return f"{self.label} {NO_DEFENDERS}."
        if self.is_untested:
            return f"{self.label} has too few points."
        causes = join_first_words(self.select("yes"), 4) or "no dimension detectably"
        return f"{self.label} depends on {causes}. Noise: {self.noise}. Sample: {self.verdict}."


def collect_findings(results: StudyResults, scenario: str) -> list[Finding]:
    """Return the findings for one scenario, in the order of the outcomes."""
    get_key = itemgetter("outcome", "scope", "method")
    indices = defaultdict(list)
    for row in results.scenario_rows("indices", scenario):
        indices[get_key(row)].append(row)
    rows = results.scenario_rows("sufficiency", scenario)
    rows = [row for row in rows if row["method"] != "pawn"] or rows  # prefer the design's own method
    rows.sort(key=lambda row: (results.outcomes.sort_key(row["outcome"]), row["scope"] != ALL))
    findings = []
    for row in rows:
        outcome = results.outcomes[row["outcome"]]
        label = outcome.label if row["scope"] == ALL else f"{outcome.label}, {name_scope(results, row['scope'])}"
        is_undefended = lacks_defenders(results.manifest.facts, outcome, row["scope"])
        findings.append(Finding(outcome, label, row, indices[get_key(row)], is_undefended))
    return findings


def name_scope(results: StudyResults, scope: str) -> str:
    """Return the name of a flashpoint, a country or a group."""
    manifest = results.manifest
    return manifest.flashpoint(scope) if scope in manifest.facts.flashpoints else manifest.country(scope)


def group_by_year(findings: Sequence[Finding]) -> dict[tuple[str, str], list[Finding]]:
    """Group the findings that differ only in their last year, by outcome and scope. The whole horizon comes last."""
    groups: dict[tuple[str, str], list[Finding]] = {}
    for finding in findings:
        name = finding.outcome.name.partition(YEAR_SEPARATOR)[0]
        groups.setdefault((name, finding.row["scope"]), []).append(finding)
    for group in groups.values():
        group.sort(key=lambda finding: finding.outcome.until or math.inf)
    return groups


def find_idle_dimensions(findings: Sequence[Finding]) -> list[str]:
    """Return the dimensions that clearly influence none of the outcomes."""
    idle = [set(finding.select("no")) for finding in findings if finding.ranked]
    return sorted(set.intersection(*idle)) if idle else []


def label_dimensions(results: StudyResults) -> dict[str, str]:
    """Return the label of each dimension, by path."""
    labels = {}
    for row in results.rows("dimensions"):
        labels[row["path"]] = capitalize_first(label_parameter_with_unit(results.manifest, row))
    return labels


def select_named_findings(results: StudyResults, findings: Sequence[Finding]) -> list[Finding]:
    """Keep the outcomes that the sweep names, in its order."""
    by_key = {ScopedOutcome(finding.outcome, finding.row["scope"]).key: finding for finding in findings}
    return [by_key[key] for key in list_named_outcomes(results.manifest) if key in by_key]


def select_main_findings(findings: Sequence[Finding]) -> list[Finding]:
    """Keep each outcome's last year, and only the headline outcomes if there are any."""
    latest = [group[-1] for group in group_by_year(findings).values()]
    return [finding for finding in latest if finding.outcome.headline] or latest
