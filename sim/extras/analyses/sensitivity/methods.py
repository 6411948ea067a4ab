"""The sensitivity methods: which designs they suit, and how their results are named and explained."""

from __future__ import annotations

from collections.abc import Mapping
from typing import NamedTuple


class SensitivityMethodLabels(NamedTuple):
    """Names and explanations of a method's results, for the terminal, `sensitivity.md` and the figures.

    Attributes:
        main_index: The index that determines whether a dimension is influential.
        other_indices: Further indices that `sensitivity.md` shows beside it.
        sample_nouns: Singular and plural word for one of the method's samples.
        label: Display name of the main index.
        definition: Short definition of the main index.
        explanation: Further explanation for `sensitivity.md`.
        plotted_indices: Legend label of each plotted index, starting with the main one. Empty if none is plotted.
        threshold_legend: Explanation of the dashed threshold line in figures.
        has_outcome_unit: Whether the indices are in the unit of the outcome rather than dimensionless.
    """

    main_index: str
    other_indices: tuple[str, ...]
    sample_nouns: tuple[str, str]
    label: str
    definition: str
    explanation: str
    plotted_indices: Mapping[str, str] = {}
    threshold_legend: str = "below this a dimension does not matter"
    has_outcome_unit: bool = False


METHODS: Mapping[str, SensitivityMethodLabels] = {
    "sobol": SensitivityMethodLabels(
        main_index="total",
        other_indices=("first",),
        sample_nouns=("base point", "base points"),
        label="Total Sobol' index",
        definition=(
            "share of the variance over points that depends on the dimension, alone or in interaction with others"
        ),
        explanation=(
            "First: the first-order index, or the share that depends on it alone. A "
            "dimension does not matter if the upper end of its total is "
            "below 5%. Totals include Monte Carlo noise, which is stated for each outcome."
        ),
        plotted_indices={"total": "total index", "first": "first-order index"},
    ),
    "morris": SensitivityMethodLabels(
        main_index="mu_star",
        other_indices=("mu", "sigma"),
        sample_nouns=("trajectory", "trajectories"),
        label="Mean change",
        definition="mean size of the change over the whole range of the dimension, in the unit of the outcome",
        explanation=(
            "Mu: the same with its sign; sigma: how much the change varies from place to place, because of "
            "interactions or non-linearity. A dimension does not matter if the "
            "upper end of its mu_star is below 5% of the "
            "largest. Text values and whole numbers change by more than the step of the design, and look larger by up "
            "to its inverse."
        ),
        plotted_indices={"mu_star": "mean size of the change"},
        has_outcome_unit=True,
    ),
    "pawn": SensitivityMethodLabels(
        main_index="median",
        other_indices=("maximum",),
        sample_nouns=("point", "points"),
        label="PAWN distance",
        definition=(
            "how far the distribution of the outcome shifts when the dimension is limited to a slice of its values, "
            "0 to 1"
        ),
        explanation=(
            "It is the Kolmogorov-Smirnov distance, median over slices. Sampling "
            "noise alone gives values above zero. A "
            "dimension matters if its median is higher than all of as many dimensions without effect would be in 19 "
            "samples out of 20. It does not matter if the upper end of its interval is less than 0.05 above the "
            "average of dimensions without effect and no single slice stands out; small samples rarely allow that "
            "conclusion."
        ),
        plotted_indices={"median": "PAWN distance"},
        threshold_legend="level that sampling noise alone can reach",
    ),
    "swing": SensitivityMethodLabels(
        main_index="swing",
        other_indices=(),
        sample_nouns=("point", "points"),
        label="Difference",
        definition="between the two ends of the dimension, with all others at the centre, in the unit of the outcome",
        explanation=(
            "A dimension does not matter if the difference is significantly "
            "below 5% of the largest. This design cannot "
            "show interactions."
        ),
        has_outcome_unit=True,
    ),
}
"""The methods by name. If a study has the results of several, figures show the one that is listed first."""

_METHODS_BY_DESIGN = {"sobol": ("sobol", "pawn"), "morris": ("morris",), "one_at_a_time": ("swing",)}


def select_sensitivity_methods(design_type: str) -> tuple[str, ...]:
    """Return the names of the methods to apply to a design. PAWN is the default, because it suits any sample."""
    return _METHODS_BY_DESIGN.get(design_type, ("pawn",))
