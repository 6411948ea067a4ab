"""Worlds are independent of their batch, start from the observed state and stay within valid ranges."""

from __future__ import annotations

from collections.abc import Callable

import numpy as np
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from sim.model.recorder import COUNTRY_COLUMNS, FLASHPOINT_COLUMNS, THEATRE_COLUMNS
from sim.scenario.models import Scenario
from sim.scenario.validation.ambiguity import accept_resolved_input
from sim.studies.simulation.batches import simulate_world_batch
from sim.studies.simulation.factory import ModelFactory
from sim.studies.simulation.output import BatchResult, concat_batches

MakeFactory = Callable[..., ModelFactory]
ReadScenario = Callable[..., Scenario]
IDS = np.arange(24)


def run(factory: ModelFactory, ids: np.ndarray = IDS, **given: np.ndarray) -> BatchResult:
    batch, failures = simulate_world_batch(factory, ids, given or None)
    assert not failures, failures[0]
    return batch


def column(batch: BatchResult, name: str, scenario: int = 0) -> np.ndarray:
    """Return a column of any run table, with worlds and years as the first two axes."""
    for columns, part in (
        (COUNTRY_COLUMNS, batch.countries), (THEATRE_COLUMNS, batch.theatre), (FLASHPOINT_COLUMNS, batch.flashpoints),
    ):  # fmt: skip
        if name in columns:
            return part[scenario][..., columns.index(name)]
    raise KeyError(name)


def row_of(factory: ModelFactory, name: str) -> int:
    return factory.scenario_arrays[0].evidence.countries.index(name)


@pytest.mark.slow
def test_world_is_bit_identical_in_any_batch(factory: MakeFactory) -> None:
    """Deeper ties, a pact without the hub and a pact on offer each take a different code path."""
    names = ("asian_nato", "deepen_the_network", "spokes_ally_among_themselves", "hub_exit")
    model_factory = factory(*names)
    whole = run(model_factory)
    parts = concat_batches([run(model_factory, ids) for ids in np.split(IDS, [5])])
    alone = run(model_factory, IDS[7:8])
    for index in range(len(names)):
        for part in ("countries", "theatre", "flashpoints"):
            assert np.array_equal(getattr(whole, part)[index], getattr(parts, part)[index]), (names[index], part)
            assert np.array_equal(getattr(whole, part)[index][7:8], getattr(alone, part)[index]), (names[index], part)


@pytest.mark.slow
def test_overridden_parameters_are_not_listed_as_sampled(factory: MakeFactory, read_scenario: ReadScenario) -> None:
    set_for_a_time = "{type: set_parameter, start: 2030, end: 2032, parameter: parameters.heed, value: 3.9}"
    changed = read_scenario(
        "status_quo", "parameters.deterrence=4.5", "countries.JPN.hub_trust=0.9", f"policies=[{set_for_a_time}]"
    )
    model_factory = factory("status_quo", changed)
    names = model_factory.uncertain_parameters
    assert {"law.deterrence", "law.heed", "countries.JPN.hub_trust"}.isdisjoint(names)
    assert {"law.provocation", "countries.KOR.hub_trust"} <= set(names)
    drawn = dict(zip(names, model_factory.draw_parameters(IDS, names).T, strict=True))
    for model in model_factory.build_models(IDS):
        for _ in range(model.inputs.steps - 1):
            model.step()
            assert np.array_equal(model.coefficients.provocation, drawn["law.provocation"])
            korea = model.parameters.countries["hub_trust"][row_of(model_factory, "KOR")]
            assert np.array_equal(korea, drawn["countries.KOR.hub_trust"])


@pytest.mark.slow
def test_draws_do_not_depend_on_the_horizon_or_other_countries(
    factory: MakeFactory, read_scenario: ReadScenario
) -> None:
    longer, shorter = (
        run(factory(read_scenario("status_quo", *overrides))) for overrides in ((), ("horizon.end=2033",))
    )
    assert np.array_equal(column(longer, "posture")[:, :8], column(shorter, "posture"))
    few = factory(read_scenario("status_quo", "drop=[NZL, SGP]"))
    governments = column(longer, "government")[..., row_of(factory("status_quo"), "JPN")]
    assert np.array_equal(governments, column(run(few), "government")[..., row_of(few, "JPN")])


@pytest.mark.parametrize("name", ["status_quo", "whole_theatre", "history_1951", "history_1990"])
def test_the_base_year_is_as_observed(factory: MakeFactory, name: str) -> None:
    model_factory = factory(name)
    batch = run(model_factory)
    assert (column(batch, "posture")[:, 0] == model_factory.scenario_arrays[0].evidence.posture).all()
    changes = column(batch, "changed")[:, 1:].mean()
    assert 0.005 < changes < 0.06  # the record of 1951 to 2025 has 0.025 a country and year


@pytest.mark.slow
def test_overridden_parameter_counts_as_a_change_from_the_base_year(
    factory: MakeFactory, read_scenario: ReadScenario
) -> None:
    """Japan raises its effort if its trust is halved, but not if the base year is calibrated with that trust."""
    overrides = "countries.JPN.hub_trust=0.2"
    model_factory = factory("status_quo", read_scenario("status_quo", overrides).model_copy(update={"name": "wary"}))
    batch, japan = run(model_factory), row_of(model_factory, "JPN")
    efforts = [column(batch, "effort", index)[:, -1, japan].mean() for index in (0, 1)]
    assert efforts[1] > efforts[0] + 0.1
    always = run(factory("status_quo"), **{"countries.JPN.hub_trust": np.full(len(IDS), 0.2)})
    assert column(always, "effort")[:, 1, japan] == pytest.approx(column(batch, "effort")[:, 1, japan], rel=0.05)


@pytest.mark.slow
def test_a_policy_may_begin_in_the_base_year(factory: MakeFactory, read_scenario: ReadScenario) -> None:
    policies = (
        "{type: credibility_shock, start: 2026, size: -1}",
        "{type: government, start: 2026, countries: [JPN], orientation: -1}",
        "{type: set_parameter, start: 2026, parameter: countries.AUS.defence_effort, value: 4}",
    )
    model_factory = factory(
        "status_quo", read_scenario("status_quo", f"policies=[{', '.join(policies)}]").model_copy(update={"name": "b"})
    )
    batch = run(model_factory)
    assert (column(batch, "trust", 1)[:, 1] < column(batch, "trust", 0)[:, 1]).all()
    assert (column(batch, "government", 1)[:, 0, row_of(model_factory, "JPN")] == -1).all()
    assert (column(batch, "effort", 1)[:, 0, row_of(model_factory, "AUS")] == 4).all()


def test_pact_put_in_force_keeps_its_members(factory: MakeFactory, read_scenario: ReadScenario) -> None:
    model_factory = factory(read_scenario("asian_nato", "policies.pact.in_force=true"))
    members = column(run(model_factory), "member")
    invited = [row_of(model_factory, name) for name in ("AUS", "JPN", "PHL")]
    assert (members[:, 1:, invited] == 1).all()
    assert members.sum(-1).max() == 3


@pytest.mark.slow
def test_no_pact_without_its_quorum(factory: MakeFactory) -> None:
    batch = run(factory("asian_nato"), np.arange(200))
    members, force = column(batch, "members"), column(batch, "pact_in_force")
    assert set(np.unique(members[force == 0])) <= {0}
    assert force.any()
    assert members[force > 0].min() >= 2


def test_treaties_end_when_the_hub_leaves(factory: MakeFactory) -> None:
    model_factory = factory("hub_exit")
    batch = run(model_factory)
    posture_names = model_factory.scenario_arrays[0].evidence.postures
    with_treaty = [posture_names.index("ally"), posture_names.index("pact")]
    assert not np.isin(column(batch, "posture")[:, -1], with_treaty).any()
    assert column(batch, "trust")[:, -1].mean() < 0.5 * column(batch, "trust")[:, 0].mean()


@pytest.mark.slow
def test_more_pressure_sends_neighbours_to_the_hub(factory: MakeFactory, read_scenario: ReadScenario) -> None:
    """At the central cost of yielding, countries balance against the threat."""
    harder = read_scenario("status_quo", "draws=central").model_copy(
        update={"name": "harder", "policies": read_scenario("china_presses").policies}
    )
    model_factory = factory(read_scenario("status_quo", "draws=central"), harder)
    batch, vietnam = run(model_factory, np.arange(300)), row_of(model_factory, "VNM")
    sides = [column(batch, "side", index)[:, -1, vietnam].mean() for index in (0, 1)]
    assert sides[1] > sides[0]


def test_a_world_that_fails_is_recorded_and_the_others_go_on(factory: MakeFactory) -> None:
    trust = np.full(len(IDS), 0.5)
    trust[3] = np.nan
    batch, failures = simulate_world_batch(factory("status_quo"), IDS, {"countries.JPN.hub_trust": trust})
    assert [failure.replicate for failure in failures] == [3]
    assert len(batch) == len(IDS) - 1
    assert 3 not in batch.replicates


@pytest.mark.slow
@settings(max_examples=12)
@given(
    pressure=st.floats(0, 5), trust=st.floats(0, 1), tariff=st.floats(-50, 300), share=st.floats(0, 1),
    demand=st.floats(0, 15), coercion=st.floats(0, 20),
)  # fmt: skip
def test_results_stay_in_range_under_extreme_policies(
    factory: MakeFactory,
    read_scenario: ReadScenario,
    pressure: float,
    trust: float,
    tariff: float,
    share: float,
    demand: float,
    coercion: float,
) -> None:
    policies = [
        f"{{type: assertiveness, start: 2027, strength: {pressure}}}",
        f"{{type: tariff, start: 2028, change: {tariff}}}",
        f"{{type: hub_exit, start: 2030, share: {share}, years: 3}}",
        f"{{type: burden_demand, start: 2027, target: {demand}}}",
        f"{{type: coercion, start: 2027, strength: {coercion}}}",
        "{type: formal_pact, start: 2027, invited: [AUS, JPN, KOR, PHL, TWN], quorum: 2}",
    ]
    with accept_resolved_input():
        scenario = read_scenario("status_quo", f"countries.KOR.hub_trust={trust}", f"policies=[{', '.join(policies)}]")
    batch = run(factory(scenario), IDS[:8])
    for name in ("trust", "deterrence", "hub_side_share", "challenger_side_share", "unaligned_share", "mean_tie"):
        values = column(batch, name)
        assert values.min() >= 0, name
        assert values.max() <= 1 + 1e-12, name
    assert column(batch, "effort").min() > 0
    assert column(batch, "capability").min() > 0
