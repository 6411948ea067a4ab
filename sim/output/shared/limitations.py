"""Standard sentences on the model's limits and its validation record."""

from __future__ import annotations

import json
from collections.abc import Mapping
from typing import Any

from sim.common.storage.layout import SCORECARD_FILE
from sim.common.utils.messages import Message, join_sentences
from sim.evidence.paths import find_repository_root, get_package_data_dir
from sim.evidence.provenance import MODEL_LABELLED

ATTRIBUTION = f"Most built-in inputs, the coded history and the development checks are {MODEL_LABELLED}."


def load_validation_scores() -> Mapping[str, Any]:
    """Load the stored validation scores, which `sim.extras.analyses.validation` computes and documents."""
    checkout = find_repository_root()
    folder = checkout / "results" if checkout else get_package_data_dir("results")
    scores: dict[str, Any] = json.loads((folder / SCORECARD_FILE).read_text(encoding="utf-8"))
    return scores


def explain_the_term_run(count: int) -> str:
    """Explain the term "run", for its first use on a page."""
    return f"Monte Carlo runs: {count:,}. Each run is one possible course of events, with its own random draws."


def format_nato_backtest_rates(nato: int, pacific_forms: int, pacific: int) -> str:
    """Describe the NATO backtest with its caveat.

    Args:
        nato: Per cent of runs in which NATO forms.
        pacific_forms: Per cent of runs in which the Pacific pact of 1951 forms.
        pacific: Per cent of runs in which Japan is a member of that pact.
    """
    result = Message(
        "In a 1949 backtest, NATO forms in {nato}% of runs; a 1951 Pacific pact, which never came about, "
        "forms in {forms}%, with Japan as a member in {pacific}%.",
        nato=nato,
        forms=pacific_forms,
        pacific=pacific,
    )
    return join_sentences([result, Message("Two rules were revised after this backtest was run.")])


def describe_nato_backtest() -> str:
    """Describe the NATO backtest with the stored scores."""
    scores = load_validation_scores()
    return format_nato_backtest_rates(scores["nato"], scores["pacific_forms"], scores["pacific"])


def format_validation_scorecard(score: Mapping[str, Any]) -> str:
    """Report in how many validation tests the model is better, unclear and worse."""
    return Message(
        "Against the best simple rule, the model is better in {better} of {all} tests, "
        "unclear in {unclear} and worse in {worse}.",
        better=score["better"],
        all=score["comparisons"],
        unclear=score["doubtful"],
        worse=score["lost"],
    )


def describe_model_limitations() -> str:
    """State the limits of every result: who made the inputs, and how the model did in validation."""
    caveat = Message("This is not a forecast.")
    return join_sentences(
        [caveat, ATTRIBUTION, format_validation_scorecard(load_validation_scores()), describe_nato_backtest()]
    )
