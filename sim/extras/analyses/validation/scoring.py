"""Score a test statistic against an expected range or against simple rules (the model's rivals)."""

from __future__ import annotations

import math
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import Literal, NamedTuple

import numpy as np
from numpy.typing import NDArray

from sim.common.parsing.files import display_path
from sim.errors import InputError
from sim.evidence.loader import Evidence
from sim.evidence.records import ValidationTarget
from sim.model.numerics import Floats, Ints

Verdict = Literal["ahead", "unproved", "behind", "met", "missed", "too small", "too large", "wrong sign", "shown"]

Progress = Callable[[int], object]
"""Callback that receives the number of worlds just simulated."""

NEGLIGIBLE_CHANGE = 0.005
"""Changes up to this size count as no change."""

BOOTSTRAP_SAMPLES = 1000
BOOTSTRAP_SEED = 2026


class LeadOverBenchmark(NamedTuple):
    """The model's lead over the best rival, with its 90% interval. Negative if the model is behind."""

    value: float
    low: float
    high: float


@dataclass(frozen=True)
class ValidationTestStatistic:
    """One statistic of a validation test, with its verdict.

    Attributes:
        test: Name of the test.
        measure: Description of the statistic.
        unit: Unit of all values.
        model: The model's value.
        verdict: Result of the comparison. "unproved" is a lead that is not statistically significant, and "shown"
            means that the value is reported without a comparison.
        observed: The observed value. NaN if the statistic is itself a comparison with observations.
        expected_low: Lower end of the expected range.
        expected_high: Upper end of the expected range.
        rivals: Values of the simple rules by name, starting with the best.
        lead: The model's lead over the best rival.
        note: Remark for readers.
        targets: IDs of the observations in `seeds/targets.yaml` that the statistic uses.
        on_alignment: For a development check of `side`, the same check scored on continuous alignment.
    """

    test: str
    measure: str
    unit: str
    model: float
    verdict: Verdict
    observed: float = math.nan
    expected_low: float = -math.inf
    expected_high: float = math.inf
    rivals: Mapping[str, float] = field(default_factory=dict)
    lead: LeadOverBenchmark | None = None
    note: str = ""
    targets: tuple[str, ...] = ()
    on_alignment: ValidationTestStatistic | None = None


def judge_model_against_benchmarks(
    test: str,
    measure: str,
    unit: str,
    model: float,
    rivals: Mapping[str, float],
    better: Literal["higher", "lower"],
    *,
    lead: LeadOverBenchmark | None = None,
    note: str = "",
    targets: tuple[str, ...] = (),
) -> ValidationTestStatistic:
    """Rank the rivals and judge the model against the best of them.

    The arguments are described in `ValidationTestStatistic`.
    """
    sign = 1 if better == "higher" else -1
    ranked = dict(sorted(rivals.items(), key=lambda rival: -sign * rival[1]))
    best_value = next(iter(ranked.values()))
    margin = sign * (model - best_value)

    verdict: Verdict
    if margin < 0:
        verdict = "behind"
    elif margin == 0 or (lead is not None and lead.low <= 0):
        verdict = "unproved"
    else:
        verdict = "ahead"
    return ValidationTestStatistic(
        test, measure, unit, model, verdict, rivals=ranked, lead=lead, note=note, targets=targets
    )


def compare_loss_with_benchmarks(
    test: str,
    measure: str,
    unit: str,
    model: Floats,
    rivals: Mapping[str, Floats],
    groups: NDArray[np.str_],
    note: str,
    targets: tuple[str, ...] = (),
) -> ValidationTestStatistic:
    """Compare the model's mean loss with its rivals' on the same items. Lower is better.

    Args:
        test: Name of the test.
        measure: Description of the statistic.
        unit: Unit of the losses.
        model: The model's losses, shape (items,).
        rivals: Losses of each rival, shape (items,).
        groups: The country of each item, for the bootstrap.
        note: Remark for readers.
        targets: IDs of the observations used.
    """
    mean_losses = {name: float(losses.mean()) for name, losses in rivals.items()}
    best_rival = min(mean_losses, key=lambda name: mean_losses[name])
    lead = bootstrap_model_validation_lead(groups, rivals[best_rival] - model)
    return judge_model_against_benchmarks(
        test, measure, unit, float(model.mean()), mean_losses, "lower", lead=lead, note=note, targets=targets
    )


def compare_ranking_with_benchmarks(
    test: str,
    measure: str,
    score: Callable[[Floats, Ints], float],
    model: Floats,
    rivals: Mapping[str, Floats],
    groups: NDArray[np.str_],
    note: str,
    targets: tuple[str, ...] = (),
) -> ValidationTestStatistic:
    """Compare how well the model and its rivals rank the same items. Higher is better.

    Args:
        test: Name of the test.
        measure: Description of the statistic.
        score: Function that scores a forecast on the items with the given indices.
        model: The model's forecast, with items on the first axis.
        rivals: Forecast of each rival.
        groups: The country of each item, for the bootstrap.
        note: Remark for readers.
        targets: IDs of the observations used.
    """
    all_items = np.arange(len(groups))
    rival_scores = {name: score(forecast, all_items) for name, forecast in rivals.items()}
    best_rival = max(rival_scores, key=lambda name: rival_scores[name])
    lead = bootstrap_lead_over_benchmark(groups, lambda items: score(model, items) - score(rivals[best_rival], items))
    model_score = score(model, all_items)
    return judge_model_against_benchmarks(
        test, measure, "", model_score, rival_scores, "higher", lead=lead, note=note, targets=targets
    )


def classify_change_vs_expected_range(change: float, low: float, high: float) -> Verdict:
    """Classify a change by where it lies relative to the expected range from `low` to `high`."""
    if low <= change <= high:
        return "met"
    has_opposite_sign = (low + high) * change < 0
    if has_opposite_sign and abs(change) > NEGLIGIBLE_CHANGE:
        return "wrong sign"
    exceeds_range = change > high > 0 or change < low < 0
    return "too large" if exceeds_range else "too small"


def bootstrap_lead_over_benchmark(groups: NDArray[np.str_], compute_lead: Callable[[Ints], float]) -> LeadOverBenchmark:
    """Estimate the model's lead with a cluster bootstrap, which resamples whole groups of items.

    Args:
        groups: The group of each item, shape (items,).
        compute_lead: Function that returns the lead on the items with the given indices.
    """
    members = [np.flatnonzero(groups == name) for name in np.unique(groups)]
    rng = np.random.default_rng(BOOTSTRAP_SEED)
    leads = []
    for _ in range(BOOTSTRAP_SAMPLES):
        drawn_groups = rng.integers(len(members), size=len(members))
        items = np.concatenate([members[group] for group in drawn_groups])
        leads.append(compute_lead(items))
    low, high = np.nanquantile(leads, (0.05, 0.95))
    return LeadOverBenchmark(float(compute_lead(np.arange(len(groups)))), float(low), float(high))


def bootstrap_model_validation_lead(groups: NDArray[np.str_], item_leads: Floats) -> LeadOverBenchmark:
    """Estimate the mean of the model's leads on single items, with a cluster bootstrap over `groups`."""
    return bootstrap_lead_over_benchmark(groups, lambda items: float(item_leads[items].mean()))


def get_validation_target(evidence: Evidence, name: str) -> ValidationTarget:
    """Return an observation from `seeds/targets.yaml`.

    Raises:
        InputError: If the evidence has no target with that name.
    """
    if name not in evidence.targets:
        raise InputError.at(display_path(evidence.root / "targets.yaml"), f"'{name}' is missing")
    return evidence.targets[name]
