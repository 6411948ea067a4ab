"""The methods of `Country` are what `PactModel` runs, and they equal the arrays to the last bit."""

from __future__ import annotations

import numpy as np
import pytest

import sim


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
        ("update_trust", lambda log_odds: log_odds - 1),
        ("see", lambda view: view.replace(credibility=0 * view.credibility)),
        ("weigh", lambda utility: 2 * utility),
        ("adjust_cooperation", lambda drift: drift - 1),
        ("choose", lambda posture: "hedge"),
    ],
)
def test_every_method_moves_alignment(monkeypatch, name, change):
    before = run_years().country("Japan").alignment
    method = getattr(sim.Country, name)
    monkeypatch.setattr(sim.Country, name, lambda *arguments: change(method(*arguments)))
    assert run_years().country("Japan").alignment != before


def test_marked_method_replaces_the_equation():
    class Undecided(sim.Country):
        @sim.stage
        def update_trust(self, log_odds, signals):
            return 0.0

    assert run_years(years=1, country=Undecided).conditions.credibility == pytest.approx(0.5)


def test_unmarked_method_is_not_called(caplog):
    class Forgetful(sim.Country):
        def update_trust(self, log_odds, signals):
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
