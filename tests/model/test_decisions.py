"""The `decision` policy is applied wherever possible, and other countries choose as usual."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import numpy as np
import pytest

import sim
from sim.model.batch_model import BatchModel
from sim.scenario.models import Scenario
from sim.studies.simulation.batches import simulate_world_batch
from sim.studies.simulation.diagnostics import describe_unfollowed_decision_policies
from sim.studies.simulation.factory import ModelFactory
from sim.studies.simulation.output import BatchResult

MakeFactory = Callable[..., ModelFactory]
ReadScenario = Callable[..., Scenario]
Simulate = Callable[..., BatchModel]
WORLDS = 100
QUORUM_OF_TWO = "policies.pact.quorum=2"


def decision_override(country: str, what: str, start: int = 2027) -> str:
    """Return the `--set` override that adds a decision."""
    return f"policies.{country}{start}={{type: decision, start: {start}, country: {country}, {what}}}"


@pytest.fixture
def simulate(factory: MakeFactory, read_scenario: ReadScenario) -> Simulate:
    """Return a function that simulates a scenario for some years."""

    def simulate(name: str, *overrides: str, years: int = 20) -> BatchModel:
        (model,) = factory(read_scenario(name, *overrides)).build_models(range(WORLDS))
        for _ in range(years):
            model.step()
        return model

    return simulate


def row_of(model: BatchModel, code: str) -> int:
    return model.inputs.evidence.countries.index(code)


def postures(model: BatchModel, code: str) -> set[str]:
    """Return the postures that a country holds in any world."""
    return {model.inputs.evidence.postures[index] for index in model.state.posture[row_of(model, code)]}


@pytest.mark.slow
@pytest.mark.parametrize("posture", ["accommodate", "hedge", "network", "ally"])
def test_decided_posture_holds_until_the_decision_ends(simulate: Simulate, posture: str) -> None:
    decision = decision_override("JPN", f"posture: {posture}, end: 2030", 2028)
    assert postures(simulate("status_quo", decision, years=2), "JPN") == {"ally"}  # chance has moved nobody yet
    assert postures(simulate("status_quo", decision, years=5), "JPN") == {posture}
    if posture != "ally":
        assert len(postures(simulate("status_quo", decision), "JPN")) > 1  # it decides for itself again


def test_decided_effort_is_approached_at_the_adjustment_rate(simulate: Simulate) -> None:
    """Each year closes 1 - exp(-0.25) of the gap, whatever the hub demands."""
    demand = "policies.demand={type: burden_demand, start: 2027, target: 6}"
    before, after = (simulate("status_quo", demand, decision_override("JPN", "effort: 3.5"), years=n) for n in (1, 3))
    first, then = (model.state.effort[row_of(model, "JPN")] for model in (before, after))
    assert then == pytest.approx(3.5 - (3.5 - first) * np.exp(-0.5))


@pytest.mark.slow
def test_decided_signatories_sign_and_stay(simulate: Simulate) -> None:
    model = simulate(
        "asian_nato",
        QUORUM_OF_TWO,
        decision_override("JPN", "sign: true"),
        decision_override("PHL", "posture: pact"),
        "parameters.america_first_consent=1",
        years=2,
    )
    assert model.state.signed[row_of(model, "JPN")].all()
    assert model.state.signed[row_of(model, "PHL")].all()
    assert not model.state.signed[row_of(model, "AUS")].all()  # which chooses
    while model.t < model.inputs.steps:
        model.step()
    assert postures(model, "JPN") == {"pact"}


@pytest.mark.slow
def test_decided_signature_is_void_without_a_quorum(simulate: Simulate) -> None:
    """All three must sign; so where another refuses, the signature that was decided on counts for nothing."""
    model = simulate("asian_nato", decision_override("JPN", "sign: true"), decision_override("AUS", "sign: false"))
    assert not model.state.signed.any()
    assert not model.state.pact.any()


@pytest.mark.slow
@pytest.mark.parametrize("what", ["sign: false", "posture: ally", "posture: hedge"])
def test_decided_refuser_never_joins(simulate: Simulate, what: str) -> None:
    model = simulate("asian_nato", QUORUM_OF_TWO, decision_override("JPN", what))
    assert model.state.pact.any()
    assert "pact" not in postures(model, "JPN")


def test_decided_posture_holds_until_the_pact_is_ratified(simulate: Simulate) -> None:
    """Japan steps back at once, and is a member as soon as its parliament agrees."""
    model = simulate(
        "asian_nato",
        QUORUM_OF_TWO,
        decision_override("JPN", "posture: network, sign: true"),
        decision_override("PHL", "sign: true"),
        years=2,
    )
    assert postures(model, "JPN") == {"network", "pact"}


JAPAN_IF_MANILA = decision_override("JPN", "sign: true, only_if: [PHL]")


@pytest.mark.parametrize(
    ("others", "signs"),
    [
        ([decision_override("PHL", "sign: true")], True),
        ([decision_override("PHL", "sign: false")], False),
        ([decision_override("PHL", "sign: true, only_if: [JPN]")], True),  # each waits for the other: both can
        ([decision_override("PHL", "sign: true, only_if: [AUS]"), decision_override("AUS", "sign: false")], False),
    ],
)
def test_signature_can_depend_on_another_country(simulate: Simulate, others: list[str], signs: bool) -> None:
    model = simulate("asian_nato", QUORUM_OF_TWO, JAPAN_IF_MANILA, *others, years=2)
    assert (model.state.signed[row_of(model, "JPN")] == signs).all()


def test_conditional_signature_follows_a_free_country_in_each_world(simulate: Simulate) -> None:
    model = simulate(
        "asian_nato",
        QUORUM_OF_TWO,
        decision_override("JPN", "sign: true, only_if: [AUS]"),
        decision_override("PHL", "sign: true"),
        years=2,
    )
    japan, australia = model.state.signed[row_of(model, "JPN")], model.state.signed[row_of(model, "AUS")]
    assert 0 < australia.mean() < 1
    assert (japan == australia).all()


def test_country_that_others_depend_on_has_a_veto(simulate: Simulate) -> None:
    """Two are enough; but if both others sign only with Australia, it chooses as if all three had to."""
    wait = [decision_override(code, "sign: true, only_if: [AUS]") for code in ("JPN", "PHL")]
    sign = [decision_override(code, "sign: true") for code in ("JPN", "PHL")]
    veto, waited_for, neither = (
        simulate("asian_nato", "policies.pact.replaces=treaties", *overrides, years=2).state.signed
        for overrides in (sign, [QUORUM_OF_TWO, *wait], [QUORUM_OF_TWO, *sign])
    )
    assert (veto == waited_for).all()
    assert veto[0].sum() < neither[0].sum()  # Australia, which would lose its treaty


def test_decision_accepts_or_refuses_an_offered_treaty(simulate: Simulate) -> None:
    offer = "policies.offer={type: treaty_offer, start: 2030, countries: [TWN, VNM]}"
    model = simulate(
        "status_quo",
        offer,
        decision_override("VNM", "posture: ally"),
        decision_override("TWN", "posture: network"),
        years=5,
    )
    assert postures(model, "VNM") == {"ally"}
    assert postures(model, "TWN") <= {"network", "accommodate"}  # where it is conquered


def _run_with_baseline(
    factory: MakeFactory, read: ReadScenario, name: str, *overrides: str
) -> tuple[ModelFactory, BatchResult]:
    model_factory = factory(name, read(name, *overrides).model_copy(update={"name": "decided"}))
    return model_factory, simulate_world_batch(model_factory, np.arange(WORLDS))[0]


@pytest.mark.slow
def test_impossible_decision_leaves_the_world_unchanged(factory: MakeFactory, read_scenario: ReadScenario) -> None:
    """Taiwan has no treaty, and is offered one in a few worlds."""
    offers = "parameters.offer=0.002"
    decided = read_scenario("status_quo", offers, decision_override("TWN", "posture: ally"))
    model_factory = factory(read_scenario("status_quo", offers), decided.model_copy(update={"name": "decided"}))
    batch, _ = simulate_world_batch(model_factory, np.arange(WORLDS))
    taiwan, posture_names = (
        model_factory.scenario_arrays[0].grid.countries.index("TWN"),
        model_factory.scenario_arrays[0].grid.postures,
    )
    allied = (
        batch.countries[1][:, :, taiwan, model_factory.country_columns.index("posture")] == posture_names.index("ally")
    ).any(1)
    assert 0 < allied.sum() < WORLDS / 10
    assert (batch.countries[0][~allied] == batch.countries[1][~allied]).all()
    (line,) = describe_unfollowed_decision_policies(model_factory, batch)
    assert f"in {allied.sum()} of {WORLDS} runs" in line
    assert "treaty_offer" in line


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "overrides", "messages"),
    [
        ("asian_nato", [decision_override("JPN", "posture: hedge, effort: 2")], []),
        (
            "asian_nato",
            [decision_override("JPN", "sign: true"), decision_override("AUS", "sign: false")],
            ["in none of 100 runs"],
        ),
        (
            "asian_nato",
            [QUORUM_OF_TWO, decision_override("JPN", "sign: false", 2035)],
            ["member already"],
        ),
    ],
)
def test_blocked_decisions_are_reported(
    factory: MakeFactory, read_scenario: ReadScenario, name: str, overrides: list[str], messages: list[str]
) -> None:
    lines = [*describe_unfollowed_decision_policies(*_run_with_baseline(factory, read_scenario, name, *overrides))]
    assert len(lines) == len(messages)
    assert all(part in line for part, line in zip(messages, lines, strict=True))


@pytest.mark.slow
def test_decision_overrides_a_custom_rule() -> None:
    class Loyal(sim.Country):
        """Never leaves the United States."""

        def choose(self) -> Any:
            return self.declared

    overrides = {"policies.tokyo": {"type": "decision", "start": 2027, "country": "JPN", "posture": "hedge"}}
    study = sim.run("status_quo", sets=overrides, country=Loyal, replicates=5, progress=False)
    last = study.table("countries").query("year == 2045").groupby("country")["posture"]
    assert set(last.get_group("JPN")) == {"hedge"}
    assert set(last.get_group("KOR")) == {"ally"}


@pytest.mark.slow
def test_decided_choices_get_no_utility_reason() -> None:
    tokyo = {"id": "tokyo", "type": "decision", "start": 2027, "country": "JPN", "sign": False}
    taipei = {"id": "taipei", "type": "decision", "start": 2030, "country": "TWN", "posture": "ally"}
    scenario = {"extends": "asian_nato", "policies": [tokyo, taipei]}
    answer = sim.answer({"scenario": scenario, "worlds": 50})
    votes = {vote["country"]: vote for vote in answer["votes"]}
    assert (votes["JPN"]["signs"], votes["JPN"]["because"]) == (0, "the scenario sets it")
    assert any("Japan 0% (set by the scenario)" in line for line in answer["say"]["lines"])
    assert answer["why"][1][answer["countries"].index("JPN")] is None
    assert answer["why"][1][answer["countries"].index("KOR")] is not None
    assert "Taiwan" in "".join(answer["notes"])


@pytest.mark.slow
@pytest.mark.release
def test_explanation_mentions_a_decision_in_force() -> None:
    overrides = {
        "policies.tokyo": {"type": "decision", "start": 2030, "end": 2032, "country": "JPN", "posture": "hedge"}
    }
    messages = {
        (country, year): str(sim.explain("status_quo", country, year=year, sets=overrides, runs=20, progress=False))
        for country, year in (("JPN", 2031), ("JPN", 2035), ("KOR", 2031))
    }
    assert "scenario decides: Japan takes neither side" in " ".join(messages["JPN", 2031].split())
    assert "scenario imposes" not in messages["JPN", 2035] + messages["KOR", 2031]
