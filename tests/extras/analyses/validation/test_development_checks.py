"""Tests of the experiments and their expected effects."""

from __future__ import annotations

import csv
import hashlib

import pytest

from sim.evidence.loader import Evidence
from sim.evidence.paths import find_evidence_folder
from sim.extras.analyses.validation.development_checks import (
    build_development_check_scenario,
    read_behaviour_check_expectations,
    read_development_check_experiments,
    simulate_experiment_means,
)


def test_expected_ranges_are_unchanged() -> None:
    """The ranges were stated before the model was run, so a miss must be explained and not edited away."""
    with (find_evidence_folder() / "expectations.csv").open(encoding="utf-8", newline="") as file:
        stated = [[experiment, *numbers] for experiment, _, *numbers in csv.reader(file)]  # descriptions may change
    assert (
        hashlib.sha256(repr(stated).encode()).hexdigest()
        == "b1cb02c00ebd611dda25bd551ad523b279934b955f805a52ba842cf229c59464"
    )


@pytest.mark.slow
def test_expectations_and_experiments_are_consistent(evidence: Evidence) -> None:
    expectations = read_behaviour_check_expectations()
    experiments = read_development_check_experiments()
    assert {expectation.experiment for expectation in expectations} == set(experiments)
    known = {(expectation.experiment, expectation.label) for expectation in expectations}
    assert {(key, label) for key, experiment in experiments.items() for label in experiment.get("why", {})} <= known
    assert all(expectation.low < expectation.high for expectation in expectations)
    scenarios = {
        number: build_development_check_scenario(experiment, evidence) for number, experiment in experiments.items()
    }
    distrust = scenarios["10"]
    assert {code: parameters["hub_trust"] for code, parameters in distrust.countries.items()} == dict.fromkeys(
        distrust.include, 0.05
    )


@pytest.mark.slow
def test_experiment_is_measured_against_its_baseline(evidence: Evidence) -> None:
    tariff_expectations = [
        expectation
        for expectation in read_behaviour_check_expectations()
        if expectation.experiment == "2" and expectation.scope == "JPN"
    ]
    means = {
        expectation.outcome: pair
        for expectation, pair in zip(
            tariff_expectations, simulate_experiment_means(evidence, tariff_expectations, 20, 3), strict=True
        )
    }
    assert means["tariff_loss.mean"][0] == pytest.approx(0, abs=1e-6)
    assert means["tariff_loss.mean"][1] > 0.1
    assert means["trust.end"][1] < means["trust.end"][0]
