"""Custom rules, written either for arrays of worlds or for a single world."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import Any, ClassVar

import numpy as np
import pytest

import sim
from sim.agents.country import Country
from sim.errors import PactsimError
from sim.model.recorder import COUNTRY_COLUMNS
from sim.studies.simulation.batches import simulate_world_batch
from sim.studies.simulation.factory import ModelFactory

pytestmark = pytest.mark.usefixtures("without_summaries")

MakeFactory = Callable[..., ModelFactory]
IDS = np.arange(12)


def run(factory: ModelFactory, rule: type[Country] | None, ids: np.ndarray = IDS) -> np.ndarray:
    """Return the country rows of the first scenario; shape (worlds, years, countries, columns)."""
    batch, failures = simulate_world_batch(ModelFactory(factory.evidence, factory.scenarios, rule), ids)
    assert not failures, failures[0].error
    return batch.countries[0]


class Plain(sim.Country):
    """Overrides everything and changes nothing."""

    def see(self) -> Any:
        return super().see()

    def weigh(self, view: Any) -> Any:
        return super().weigh(view)

    def choose(self) -> Any:
        return super().choose()


class Wary(sim.Country):
    """Never joins the pact. Written for a single world."""

    def choose(self) -> Any:
        chosen = super().choose()
        return self.declared if self.model.postures[chosen].is_pact else chosen


class VectorisedWary(sim.Country):
    """The same rule, written for arrays of worlds."""

    def choose(self) -> Any:
        chosen = super().choose()
        return np.where(self.model.postures[chosen].is_pact, self.declared, chosen)


class Calm(sim.Country):
    """Perceives half of the actual pressure."""

    def see(self) -> Any:
        view = super().see()
        return view.replace(pressure=0.5 * view.pressure)


class Stubborn(sim.Country):
    """Never moves."""

    def choose(self) -> Any:
        return self.declared


@pytest.mark.slow
def test_rule_that_calls_super_changes_nothing(factory: MakeFactory) -> None:
    model_factory = factory("asian_nato")
    assert np.array_equal(run(model_factory, Plain)[..., : len(COUNTRY_COLUMNS)], run(model_factory, None))


@pytest.mark.slow
def test_scalar_and_vectorised_rules_agree(factory: MakeFactory) -> None:
    model_factory, ids = factory("asian_nato"), np.arange(6, 30, 4)
    assert np.array_equal(run(model_factory, Wary, ids), run(model_factory, VectorisedWary, ids))


@pytest.mark.slow
def test_a_country_may_refuse_the_pact(factory: MakeFactory, read_scenario: Callable[..., Any]) -> None:
    ids, member = np.arange(150), COUNTRY_COLUMNS.index("member")
    offer = factory(read_scenario("asian_nato", "horizon.end=2032"))
    assert run(offer, None, ids)[..., member].any()
    assert not run(offer, VectorisedWary, ids)[..., member].any()


@pytest.mark.slow
def test_a_country_may_refuse_a_treaty_that_it_would_gain_by(factory: MakeFactory) -> None:
    model_factory, posture = factory("treaty_for_taiwan"), COUNTRY_COLUMNS.index("posture")
    taiwan = model_factory.scenario_arrays[0].evidence.countries.index("TWN")
    ally = model_factory.scenario_arrays[0].evidence.ally
    assert (run(model_factory, None)[..., taiwan, posture] == ally).any()
    assert not (run(model_factory, Stubborn)[..., taiwan, posture] == ally).any()


@pytest.mark.slow
def test_overriding_see_changes_utilities(factory: MakeFactory) -> None:
    model_factory, margin = factory("status_quo"), COUNTRY_COLUMNS.index("margin")
    assert not np.array_equal(run(model_factory, Calm)[..., margin], run(model_factory, None)[..., margin])


class Broken(sim.Country):
    """Fails in every world."""

    def choose(self) -> Any:
        raise ZeroDivisionError("nobody knows")


@pytest.mark.slow
def test_failing_rule_is_reported_for_each_world(factory: MakeFactory) -> None:
    model_factory = factory("status_quo")
    batch, failures = simulate_world_batch(
        ModelFactory(model_factory.evidence, model_factory.scenarios, Broken), IDS[:3]
    )
    assert not len(batch)
    assert [failure.replicate for failure in failures] == [0, 1, 2]
    assert "nobody knows" in failures[0].error
    assert "choose" in failures[0].traceback


@pytest.mark.sample(2)
@pytest.mark.slow
@pytest.mark.parametrize("rule", [None, Calm])
def test_compare_accepts_a_rule(rule: type[Country] | None) -> None:
    comparison = sim.compare("status_quo", "asian_nato", country=rule, replicates=5, until=2029)
    difference = comparison.difference("pact_members")
    assert difference.low <= difference.value <= difference.high


class Worried(sim.Country):
    """Records a value that it computes for all worlds at once, and a state variable."""

    records: ClassVar = {"worry": "chance that pressure on it would succeed", "alarm": "alarm after crises"}
    worry: Any = 0.0

    def choose(self) -> Any:
        self.worry = 1 - self.model.deterrence[self.index]
        return super().choose()


class ScalarWorried(Worried):
    """The same rule, written for a single world."""

    def choose(self) -> Any:
        self.worry = 1 - self.model.deterrence[self.index].item()
        return super().choose()


@pytest.mark.slow
@pytest.mark.parametrize("rule", [Worried, ScalarWorried])
def test_recorded_attribute_is_in_the_tables_and_the_codebook(rule: Any, tmp_path: Path) -> None:
    study = sim.run("status_quo", country=rule, replicates=3, sets={"horizon.end": 2029})
    frame = study.table("countries")
    later = frame[frame["year"] > 2026]
    assert later["worry"].to_numpy() == pytest.approx(1 - later["deterrence"].to_numpy())
    assert (frame.loc[frame["year"] == 2026, "worry"] == 0).all()
    assert frame["alarm"].gt(0).all()
    assert frame.attrs["labels"]["worry"] == rule.records["worry"]
    study.export(tmp_path / "out", "csv")
    assert "chance that pressure on it would succeed" in (tmp_path / "out" / "codebook.md").read_text("utf-8")
    kept = sim.open_study(study.to_folder(tmp_path / "kept", figures=False))
    assert kept.table("countries").equals(frame)


@pytest.mark.parametrize(
    ("records", "names"),
    [({"trust": "taken"}, "trust"), (["worry"], "worry"), ({"woe": "never set"}, "woe = 0.0"), ({"a b": ""}, "a b")],
)
def test_invalid_records_are_reported(records: Any, names: str) -> None:
    rule = type("Odd", (sim.Country,), {"records": records})
    with pytest.raises(PactsimError, match=names):
        sim.run("status_quo", country=rule, replicates=2)
