"""Describe the result of scenario discovery in sentences and text tables."""

from __future__ import annotations

import math
from collections.abc import Sequence
from dataclasses import replace

from sim.common.utils.formatting import format_count, format_percent, format_quantity, join_words
from sim.common.utils.markdown import Markdown
from sim.common.utils.messages import capitalize_first
from sim.common.utils.text_table import TextTable
from sim.extras.analyses.discovery import DISCOVERY_PAGE
from sim.extras.analyses.discovery.boxes import MAX_RESTRICTED_DIMENSIONS, BoxDimensionLimit, ParameterBox
from sim.extras.analyses.discovery.prim import MIN_COVERAGE, N_PERMUTATIONS, SIGNIFICANCE_LEVEL, SignificantPrimBox
from sim.extras.analyses.discovery.space import DiscoveryInputDimension, ScenarioDiscoveryResult
from sim.pipeline.question import Answer

WHEREVER_DENSITY = 0.95
"""Density from which a condition is said to hold "wherever" a box's limits are met."""

MOSTLY_DENSITY = 0.6
"""Density from which a condition is said to hold "mostly where" a box's limits are met."""

NO_BOXES_TEXT = (
    "No pattern found: randomly shuffled results give boxes that are just as good. More points, more runs at each "
    "point or other dimensions may show one."
)

READING_GUIDE = Markdown(
    "Density is the share of cases in a box that meet the condition; coverage is "
    "the share of all such cases that lie in it. A "
    f"box limits at most {MAX_RESTRICTED_DIMENSIONS} dimensions, and limits that "
    "are not statistically significant (quasi-p above "
    f"{SIGNIFICANCE_LEVEL:g}) are dropped. A box is reported only if at most {format_percent(SIGNIFICANCE_LEVEL)} of "
    "randomly shuffled results give one as good. Each further box is sought among the cases outside the earlier ones, "
    f"and must cover at least {format_percent(MIN_COVERAGE)} of all such cases. `again` is how often a dimension is "
    "also limited in bootstrap resamples of the cases. Boxes describe the runs of this design; they do not "
    "say how likely such conditions are."
)


def describe_box_limit(dimension: DiscoveryInputDimension, limit: BoxDimensionLimit) -> str:
    """Return a limit in words, such as "US tariff: at least 12%"."""
    if dimension.categories:
        return f"{dimension.name}: {' or '.join(dimension.list_allowed_categories(limit))}"

    def format_bound(bound: float) -> str:
        return format_quantity(bound, dimension.unit)

    if math.isinf(limit.high):
        return f"{dimension.name}: at least {format_bound(limit.low)}"
    if math.isinf(limit.low):
        return f"{dimension.name}: at most {format_bound(limit.high)}"
    return f"{dimension.name}: between {format_bound(limit.low)} and {format_bound(limit.high)}"


def describe_all_box_limits(dimensions: Sequence[DiscoveryInputDimension], box: ParameterBox) -> str:
    """Return all limits of a box in words, or "always" if it has none."""
    if not box.limits:
        return "always"
    return "; ".join(describe_box_limit(dimensions[index], limit) for index, limit in sorted(box.limits.items()))


def describe_discovered_box(discovery: ScenarioDiscoveryResult, number: int) -> str:
    """Describe the box with this number, counted from 1."""
    discovered = discovery.boxes[number - 1]
    density = discovered.counts.density
    if density >= WHEREVER_DENSITY:
        connective = "wherever"
    elif density >= MOSTLY_DENSITY:
        connective = "mostly where"
    else:
        connective = "more often where"

    noun = discovery.space.case_noun
    limits = describe_all_box_limits(discovery.space.dimensions, discovered.box)
    cases = format_count(discovered.counts.cases, noun if number == 1 else f"further {noun}")
    searched = "all" if number == 1 else "the rest"
    return (
        f"{capitalize_first(discovery.condition)} {connective} the following holds. "
        f"{capitalize_first(limits)} (in {format_percent(density)} of {cases}, "
        f"against {format_percent(discovered.searched.density)} of {searched}; "
        f"{format_percent(discovered.coverage)} of all such {noun}s lie there)."
    )


def describe_classification_tree(discovery: ScenarioDiscoveryResult) -> str:
    """Return two sentences on the leaves and the accuracy of the classification tree."""
    tree = discovery.tree
    noun = discovery.space.case_noun
    accuracy = (
        f"It classifies {format_percent(tree.accuracy)} of unseen {noun}s correctly; always giving the more common "
        f"answer would be correct for {format_percent(tree.baseline_accuracy)}."
    )
    dense_leaves = [leaf.counts for leaf in tree.leaves if leaf.counts.density > 0.5]
    if not dense_leaves or len(tree.leaves) == 1:
        return (
            f"As a cross-check, a classification tree finds no leaf in which most {noun}s meet the condition. "
            f"{accuracy}"
        )

    n_cases = sum(counts.cases for counts in dense_leaves)
    n_of_interest = sum(counts.of_interest for counts in dense_leaves)
    leaves = format_count(len(dense_leaves), "leaf", "leaves")
    density = format_percent(n_of_interest / n_cases)
    coverage = format_percent(n_of_interest / discovery.total_of_interest)
    return (
        f"As a cross-check, a classification tree has {leaves} in which most {noun}s meet the condition: {density} of "
        f"{format_count(n_cases, noun)}, and {coverage} of all such {noun}s lie there. {accuracy}"
    )


def format_boxes_and_tree(discovery: ScenarioDiscoveryResult) -> list[TextTable | str]:
    """Format the boxes with their limits, followed by the classification tree."""
    if not discovery.space.is_divided:
        return []
    details: list[TextTable | str] = []
    if discovery.boxes:
        numbers = range(1, len(discovery.boxes) + 1)
        details += [f"Box {number}. {describe_discovered_box(discovery, number)}" for number in numbers]
        details.append(_format_box_limit_table(discovery))
    else:
        details.append(NO_BOXES_TEXT)
    return [*details, describe_classification_tree(discovery), _format_leaf_table(discovery)]


def _format_box_limit_table(discovery: ScenarioDiscoveryResult) -> TextTable:
    """Format each limit of each box with its quasi-p value and reproducibility."""
    rows = []
    for number, discovered in enumerate(discovery.boxes, start=1):
        for index, limit in discovered.box.limits.items():
            dimension = discovery.space.dimensions[index]
            p_value = f"{discovered.quasi_p_values[index]:.2g}"
            reproducibility = format_percent(float(discovered.reproducibility[index]))
            rows.append(
                (str(number), describe_box_limit(dimension, limit), p_value, reproducibility, dimension.meaning)
            )
    as_good = join_words([str(_count_permutations_as_good(discovered)) for discovered in discovery.boxes])
    note = f"Of {N_PERMUTATIONS} randomly shuffled results, {as_good} gave a box as good."
    return TextTable(("box", "limit", "quasi-p", "again", "meaning"), rows, note=note)


def _count_permutations_as_good(discovered: SignificantPrimBox) -> int:
    """Return the number of shuffled data sets that gave at least as good a box, not counting the real data."""
    return round(discovered.permutation_p_value * (N_PERMUTATIONS + 1)) - 1


def _format_leaf_table(discovery: ScenarioDiscoveryResult) -> TextTable:
    """Format each leaf of the tree with its size, density and coverage."""
    rows = []
    for box, counts in discovery.tree.leaves:
        rule = describe_all_box_limits(discovery.space.dimensions, box)
        coverage = counts.of_interest / discovery.total_of_interest
        rows.append((rule, f"{counts.cases:,}", format_percent(counts.density), format_percent(coverage)))
    return TextTable(("leaf", f"{discovery.space.case_noun}s", "density", "coverage"), rows)


def attach_discovery_markdown_page(answer: Answer) -> Answer:
    """Return the answer with the page discovery.md, which also explains how to read the boxes."""
    page = replace(answer, details=[*answer.details, READING_GUIDE]).to_markdown()
    return replace(answer, pages={DISCOVERY_PAGE: page})
