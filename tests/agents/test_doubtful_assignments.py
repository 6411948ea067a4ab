"""An assignment to an agent gets the remarks of `--set` on names and units."""

from __future__ import annotations

import pytest

import sim


def make_model() -> sim.PactModel:
    return sim.PactModel("status_quo", world=0, sets={"horizon.end": 2028})


@pytest.mark.parametrize(
    ("name", "value", "advice"),
    [
        ("trade_dependence", 0.3, "JPN.trade_dependence: 0.3 is ambiguous; assign 30 for 30%, or '0.3%'"),
        ("effort", 0.03, "assign 3 for 3%"),
    ],
)
def test_fraction_is_refused_unless_it_has_a_unit(name: str, value: float, advice: str) -> None:
    japan = make_model().country("Japan")
    with pytest.raises(ValueError, match=advice):
        setattr(japan, name, value)
    assert getattr(japan, name) > 1
    setattr(japan, name, f"{value}%")
    assert getattr(japan, name) == pytest.approx(value)


@pytest.mark.parametrize(
    ("name", "advice"), [("defence_spending", "defence_effort"), ("us_credibility", "trust_in_us")]
)
def test_other_name_of_a_parameter_is_refused(name: str, advice: str) -> None:
    with pytest.raises(AttributeError, match=f"`{advice}`"):
        setattr(make_model().country("Japan"), name, 0.3)


def test_harmless_assignments_get_no_warning(caplog: pytest.LogCaptureFixture) -> None:
    japan = make_model().country("Japan")
    japan.spending_history = []
    japan.trust_in_us = 0.3
    japan.defence_effort = 0.9
    for _ in range(6):
        japan.trade_dependence /= 2
    assert japan.trade_dependence < 1
    assert caplog.messages == []


def test_rule_that_computes_fractions_is_refused() -> None:
    class Decoupling(sim.Country):
        def step(self) -> None:
            self.set_parameter("trade_dependence", self.trust / 2)

    with pytest.raises(sim.RunFailed, match="is ambiguous"):
        sim.run("status_quo", country=Decoupling, replicates=3, until=2029, workers=1)


@pytest.mark.slow
def test_rule_may_scale_a_small_percentage_in_every_run() -> None:
    class Halving(sim.Country):
        def step(self) -> None:
            if self.name == "NZL" and self.trust > 0:  # the branch makes it run by run
                self.working_age_change *= 0.5

    study = sim.run("status_quo", country=Halving, replicates=3, until=2027, workers=1)
    assert (study.worlds, study.manifest.failures) == (3, 0)


def test_fraction_in_some_runs_gives_no_study() -> None:
    class Decoupling(sim.Country):
        def step(self) -> None:
            if self.name == "JPN" and self.trade_dependence > 0.2 and self.random.random() < 0.5:
                self.trade_dependence = 0.2

    with pytest.raises(sim.RunFailed, match=r"0\.2 is ambiguous.*no study was saved"):
        sim.run("status_quo", country=Decoupling, replicates=6, until=2027, workers=1)
