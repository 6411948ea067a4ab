"""The methods of `Country` are what `PactModel` runs, and they equal the arrays to the last bit."""

from __future__ import annotations

from pathlib import Path

import numpy as np
import pytest
from sampling import release_except

import sim
from sim.agents import activation, rule_warnings, situation
from sim.model import utility

SCENARIOS = sorted(path.stem for path in (Path(__file__).parents[2] / "scenarios").glob("*.yaml"))
MAIN_SCENARIOS = ("asian_nato", "tariffs_rise", "us_retreat", "deepen_the_network", "taiwan_attacked_asian_nato")


@pytest.fixture(autouse=True)
def _forget_warnings(monkeypatch):
    monkeypatch.setattr(rule_warnings, "_shown", {})


def run_one_year(scenario="tariffs_rise", **arguments):
    model = sim.PactModel(scenario, world=1, **arguments)
    model.step()
    return model


@pytest.mark.parametrize("scenario", release_except(SCENARIOS, *MAIN_SCENARIOS))
def test_agents_equal_the_arrays(factory, caplog, scenario):
    (batch,) = factory(scenario).build_models(range(2))
    batch.step()
    model = sim.PactModel(scenario, world=1)
    model.datacollector.agent_reporters.clear()  # the record is compared instead
    for _ in range(1, batch.inputs.steps):
        batch.step()
        model.step()
        np.testing.assert_array_equal(model.utility[..., 0], batch.utility[..., 1])
        np.testing.assert_array_equal(model.probabilities[..., 0], batch.probabilities[..., 1])
    for table in ("countries", "theatre", "flashpoints"):
        np.testing.assert_array_equal(getattr(model.record, table)[..., 0], getattr(batch.record, table)[..., 1])
    assert "country.py differs" not in caplog.text


@pytest.mark.parametrize(
    ("owner", "name", "change"),
    [
        (sim.Country, "update_trust", lambda trust: trust / 2),
        (sim.Country, "see", lambda view: view.replace(credibility=0 * view.credibility)),
        (sim.Country, "weigh", lambda utilities: 2 * utilities),
        (activation, "adjust_cooperation", lambda drift: drift - 1),
        (sim.Country, "choose", lambda posture: "hedge"),
    ],
)
def test_edit_moves_alignment_and_gets_a_warning(monkeypatch, caplog, owner, name, change):
    before = run_one_year().country("Japan").alignment
    method = getattr(owner, name)
    monkeypatch.setattr(owner, name, lambda *arguments: change(method(*arguments)))
    assert run_one_year().country("Japan").alignment != before
    assert "country.py differs" in caplog.text


def test_edited_choice_cannot_take_an_unavailable_posture(monkeypatch):
    monkeypatch.setattr(sim.Country, "choose", lambda country: "ally")
    assert run_one_year().country("Vietnam").posture == "hedge"


def test_edited_choice_cannot_leave_a_fixed_posture(monkeypatch):
    monkeypatch.setattr(sim.Country, "choose", lambda country: "hedge")
    policy = {"type": "decision", "country": "JPN", "posture": "ally"}
    model = run_one_year(sets={"policies.stay": policy})
    assert (model.country("Japan").posture, model.country("Australia").posture) == ("ally", "hedge")


def test_copy_of_choose_in_a_subclass_draws_run_by_run():
    class Restless(sim.Country):
        def choose(self):
            options = situation.get_options(self)
            if options is None or self.trust > 1:
                return situation.get_proposal(self)
            return situation.draw_posture(self, np.array([[0.0], [1.0], [0.0], [0.0]]))

    study = sim.run("status_quo", country=Restless, replicates=2, until=2027)
    assert set(study.table("countries").query("year == 2027")["posture"]) == {"hedge"}


@pytest.mark.parametrize(
    ("parameter", "value", "field", "term", "sign"),
    [
        ("trust_in_us", 0.95, "credibility", utility.security_term, 1),
        ("trade_dependence", 60, "exports_challenger", utility.challenger_trade_term, -1),
        ("median_age", 65, "effort_cost", utility.alliance_burden_term, -1),
    ],
)
def test_parameter_enters_where_the_agent_says(parameter, value, field, term, sign):
    country = sim.PactModel(world=1).country("Indonesia")
    changed = sim.PactModel(world=1, sets={f"Indonesia.{parameter}": value}).country("Indonesia")
    view = country.see().replace(**{field: getattr(changed.see(), field)})
    before = term(*situation.get_utility_inputs(country, country.see()))
    after = term(*situation.get_utility_inputs(country, view))
    assert np.sign(after - before)[country.postures.index("ally")] == sign


# --- Printing -----------------------------------------------------------------------------------------------------
def test_country_prints_its_state():
    model = sim.PactModel(world=1, sets={"Japan.trust_in_us": 0.25})
    japan = model.country("Japan")
    expected = f"<Country Japan in 2026: posture ally, alignment {japan.alignment:.2f}, trust 0.25>"
    assert str(japan) == repr(japan) == expected

    japan.fallen = True
    model.step()
    assert str(japan).startswith("<Country Japan in 2027: posture conquered, alignment -1.00, ")


def test_rule_can_print_its_country_at_any_time(capsys):
    class Talkative(sim.Country):
        def __init__(self, model, index):
            print(self)
            super().__init__(model, index)

        def see(self):
            print(self)
            return super().see()

    sim.run("status_quo", country=Talkative, replicates=2, until=2027)
    assert {"<Talkative>", "<Talkative Japan>"} <= set(capsys.readouterr().out.splitlines())
    run_one_year(country=Talkative)
    assert "<Talkative Japan in 2026: posture ally" in capsys.readouterr().out


def test_mixin_keeps_its_own_way_to_print():
    class Named:
        def __repr__(self):
            return self.name

    class Mine(sim.Country, Named):
        pass

    assert str(sim.PactModel(country=Mine).country("Japan")) == "JPN"
