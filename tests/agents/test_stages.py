"""The methods of `Country` are what `PactModel` runs, and they equal the arrays to the last bit."""

from __future__ import annotations

import numpy as np
import pytest

import sim
from sim.agents import activation, rule_warnings


def run_years(scenario="tariffs_rise", years=3, **arguments):
    model = sim.PactModel(scenario, world=1, **arguments)
    for _ in range(years):
        model.step()
    return model


@pytest.mark.parametrize("scenario", ["asian_nato", "tariffs_rise", "us_retreat", "taiwan_attacked_asian_nato"])
def test_agents_equal_the_arrays(factory, scenario):
    (batch,) = factory(scenario).build_models(range(2))
    model = run_years(scenario, years=0)
    batch.step()
    while batch.t < batch.inputs.steps:
        batch.step()
        model.step()
        np.testing.assert_array_equal(model.probabilities[..., 0], batch.probabilities[..., 1])
    np.testing.assert_array_equal(model.record.countries[..., 0], batch.record.countries[..., 1])


@pytest.mark.parametrize(
    ("name", "change"),
    [
        ("update_trust", lambda trust: trust / 2),
        ("see", lambda view: view.replace(credibility=0 * view.credibility)),
        ("weigh", lambda utility: 2 * utility),
        ("adjust_cooperation", lambda drift: drift - 1),
        ("choose", lambda posture: "hedge"),
    ],
)
def test_every_edit_moves_alignment_and_is_reported(monkeypatch, caplog, name, change):
    monkeypatch.setattr(rule_warnings, "_shown", {})
    before = run_years().country("Japan").alignment
    assert not caplog.text
    owner = activation if name == "adjust_cooperation" else sim.Country
    method = getattr(owner, name)
    monkeypatch.setattr(owner, name, lambda *arguments: change(method(*arguments)))
    assert run_years().country("Japan").alignment != before
    assert ("country.py differs" in caplog.text) == (name != "choose")  # only its probabilities are compared


def test_returning_the_builtin_trust_changes_no_bit():
    class Same(sim.Country):
        @sim.stage
        def update_trust(self, signals):
            return super().update_trust(signals)

    np.testing.assert_array_equal(run_years(country=Same).state.trust, run_years().state.trust)


@pytest.mark.parametrize(
    ("compute", "message"),
    [(lambda country: 90, "from 0 to 1"), (lambda country: setattr(country, "trust", 0.9), "instead of assigning")],
)
def test_mistaken_trust_is_refused(compute, message):
    class Mistaken(sim.Country):
        @sim.stage
        def update_trust(self, signals):
            return compute(self)

    with pytest.raises(ValueError, match=message):
        run_years(country=Mistaken)


def test_marked_method_replaces_the_equation():
    class Confident(sim.Country):
        @sim.stage
        def update_trust(self, signals):
            return 0.9

    assert run_years(years=1, country=Confident).conditions.credibility == pytest.approx(0.9)


def test_unmarked_method_is_not_called(caplog):
    class Forgetful(sim.Country):
        def update_trust(self, signals):
            raise AssertionError

    run_years(country=Forgetful)
    assert "mark it with @sim.stage" in caplog.text


def test_own_members_are_not_displaced(caplog):
    class Counting:
        worth = 0

        def update_trust(self):
            self.worth += 1

    class Mine(sim.Country, Counting):
        worth = 0

        def step(self):
            assert not hasattr(self, "adjust_cooperation")
            self.update_trust()

    assert run_years(country=Mine).country("Japan").worth == 3
    assert not caplog.text
