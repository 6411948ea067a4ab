"""The events that the model records agree with its yearly tables, and change nothing."""

from __future__ import annotations

from functools import cache
from typing import Any

import numpy as np
import pandas as pd
import pytest
from yearly_tables import build_yearly_tables

from sim import Country
from sim.common.schema.events import EVENT_CAUSES, EVENT_KINDS, GAIN_COLUMNS
from sim.common.storage.validation import conform_to_schema
from sim.common.utils.formatting import NEGLIGIBLE_UTILITY
from sim.scenario.loader import load_scenario
from sim.studies.simulation.batches import simulate_world_batch
from sim.studies.simulation.factory import ModelFactory
from sim.studies.simulation.output import concat_batches
from sim.studies.simulation.runner import run_worlds

WORLDS = np.arange(40)


class Restless(Country):
    """Japan refuses the pact, India hedges, Vietnam arms, and everyone values hedging more."""

    def step(self) -> None:
        if self.name == "VNM" and self.model.year == 2030:
            self.armed = 1
            self.government = 0.9
            self.posture = "accommodate"

    def weigh(self, view: Any) -> Any:
        utilities = list(super().weigh(view))
        utilities[1] = utilities[1] + 0.3
        return utilities

    def choose(self) -> Any:
        return {"IND": "hedge", "JPN": "ally"}.get(self.name) or super().choose()


SCRIPTS = [
    {"type": "administration", "start": 2031, "end": 2034, "holder": "internationalist"},
    {"type": "decision", "country": "THA", "start": 2030, "posture": "accommodate"},
    {"type": "coercion", "strength": 1.5, "while": "crisis"},
]
CASES: dict[str, tuple[Any, type[Country] | None]] = {
    "pact": ({"extends": "asian_nato", "parameters": {"step": 0.2, "offer": 0.2}, "policies": SCRIPTS}, None),
    "replacing pact": ("pact_instead_of_treaties", None),
    "exit": ("hub_exit", None),
    "war": ("taiwan_attacked_asian_nato", None),
    "blockade": ({"extends": "taiwan_blockaded", "horizon": {"end": 2030}}, None),
    "government": ("korea_turns", None),
    "drift": ("thailand_drifts", None),
    "short steps": ({"extends": "asian_nato", "step": 0.5, "horizon": {"end": 2034}}, None),
    "rule": ({"extends": "asian_nato", "parameters": {"step": 0.3}, "horizon": {"end": 2030}}, Restless),
}


@cache
def make_factory(case: str) -> ModelFactory:
    source, rule = CASES[case]
    scenario = load_scenario(source)
    return ModelFactory(scenario.evidence, (scenario,), rule)


@cache
def simulate(case: str) -> dict[str, pd.DataFrame]:
    factory = make_factory(case)
    batch, failures = simulate_world_batch(factory, WORLDS[:4] if factory.agent else WORLDS, events=True)
    assert not failures
    return {
        name: conform_to_schema(name, table).to_pandas() for name, table in build_yearly_tables(factory, batch).items()
    }


def keys(frame: pd.DataFrame, *columns: str) -> set[tuple[Any, ...]]:
    return set(zip(*(frame[name] for name in ("replicate", "year", *columns)), strict=True))


def replay(table: pd.DataFrame, column: str, changes: pd.DataFrame, values: Any, initial: Any = None) -> list[Any]:
    """Rebuild a column of a yearly table from its first year, or an `initial` value, and some events."""
    units = ["replicate", *(["country"] if "country" in table else [])]
    latest = changes.assign(new=values).drop_duplicates([*units, "year"], keep="last")
    rebuilt = table[[*units, "year", column]].merge(latest[[*units, "year", "new"]], how="left")
    start = rebuilt[column] if initial is None else initial
    rebuilt["new"] = (
        rebuilt["new"].astype(object).mask(rebuilt["new"].isna() & (rebuilt["year"] == table["year"].min()), start)
    )
    codes, labels = pd.factorize(rebuilt["new"])
    filled = pd.Series(codes).where(codes >= 0).groupby([rebuilt[name] for name in units]).ffill()
    return [labels[int(code)] for code in filled]


@pytest.mark.sample(2)
@pytest.mark.slow
@pytest.mark.parametrize("case", CASES)
def test_events_reproduce_the_yearly_tables(case: str) -> None:
    tables = simulate(case)
    events, countries, theatre, places = (tables[name] for name in ("events", "countries", "theatre", "flashpoints"))

    def of(*kinds: str) -> pd.DataFrame:
        return events[events["event"].isin(kinds)]

    for table, column, changes, field in [
        (countries, "posture", of("posture"), "after"),
        (countries, "government", of("government", "leaning"), "value"),
        (countries, "nuclear", of("nuclear"), "value"),
        (theatre, "administration", of("election", "administration"), "after"),
    ]:
        assert replay(table, column, changes, changes[field]) == table[column].tolist()
    for table, column, start, end in [
        (countries, "signed", "signature", "withdrawal"),
        (theatre, "pact_in_force", "pact_start", "pact_end"),
    ]:
        changes = of(start, end)
        assert replay(table, column, changes, changes["event"] == start, False) == table[column].tolist()

    for severity, crises in enumerate(
        [events[events["after"] == "minor"], events[events["after"] == "serious"], of("war")], 1
    ):
        assert keys(crises, "flashpoint") == keys(places[places["severity"] == severity], "flashpoint")
    for role, roles in enumerate(
        [events[events["after"] == "lends_bases"], events[events["after"] == "fights"], of("invasion")], 1
    ):
        assert keys(roles, "country") == keys(countries[countries["war"] == role], "country")
    defended = keys(events[events["after"] == "supports"], "country") & keys(of("invasion"), "country")
    assert {key[:2] for key in defended} == keys(theatre[theatre["hub_fights"] > 0])
    blockaded = keys(of("blockade"), "country")
    for value, response in enumerate(["stays_out", "supports"], 1):
        answered = keys(events[events["after"] == response], "country")
        assert blockaded & answered == keys(countries[countries["blockade"] == value], "country")
    assert keys(of("hub_refusal")) == keys(theatre[theatre["hub_blocks"] > 0])
    is_sanctioned = countries.groupby(["replicate", "country"])["sanction"].diff() > 0
    assert keys(of("sanction"), "country", "value") == keys(countries[is_sanctioned], "country", "sanction")

    moves = of("posture")
    previous = moves.groupby(["replicate", "country"])["after"].shift()
    assert (previous.isna() | (previous == moves["before"])).all()


@pytest.mark.slow
def test_the_cases_have_every_kind_and_cause() -> None:
    events = pd.concat(simulate(case)["events"] for case in CASES)
    assert set(events["event"]) == set(EVENT_KINDS)
    assert set(events["cause"]) == {"", *EVENT_CAUSES}


@pytest.mark.slow
@pytest.mark.parametrize("case", CASES)
def test_gains_agree_with_causes(case: str) -> None:
    events = simulate(case)["events"]
    gain = events[list(GAIN_COLUMNS)].sum(axis=1, min_count=1)
    is_move = events["event"] == "posture"
    assert (gain[events["cause"] == "utility"] > NEGLIGIBLE_UTILITY).all()
    assert (gain[is_move & (events["cause"] == "chance")] <= NEGLIGIBLE_UTILITY + 1e-12).all()
    accepts = is_move | (events["event"] == "signature") | (events["after"] == "accepted")
    assert (gain[(events["cause"] == "offer") & accepts] > 0).all()
    assert (gain[(events["cause"] == "offer") & ~accepts] <= 1e-9).all()
    assert gain[~events["cause"].isin(["utility", "chance", "offer"])].isna().all()


def test_a_move_to_the_best_posture_gains_at_least_the_recorded_margin() -> None:
    tables = simulate("government")
    moves = tables["events"].query("event == 'posture' and cause in ('utility', 'chance')")
    moves = moves.merge(tables["countries"], on=["replicate", "year", "country"])
    assert (moves["gain_unexplained"] != 0).any()
    assert (moves[list(GAIN_COLUMNS)].sum(axis=1) >= moves["margin"] - 1e-9).all()


def test_a_rule_is_named_only_where_it_decides() -> None:
    moves = simulate("rule")["events"].query("event == 'posture'")
    assert set(moves.query("cause == 'rule'")["country"]) == {"IND", "VNM"}
    assert set(moves.query("after == 'hedge' and cause != 'rule'")["gain_custom"].round(9)) == {0.3}


@pytest.mark.slow
@pytest.mark.parametrize("case", ["pact", "rule"])
def test_events_change_no_result_and_do_not_depend_on_the_batch(case: str) -> None:
    factory = make_factory(case)
    worlds = WORLDS[:3] if factory.agent else WORLDS[:20]
    whole, _ = simulate_world_batch(factory, worlds, events=True)
    parts = concat_batches([simulate_world_batch(factory, ids, events=True)[0] for ids in (worlds[:1], worlds[1:])])
    plain, _ = simulate_world_batch(factory, worlds)
    assert parts.events[0].tobytes() == whole.events[0].tobytes()
    assert np.array_equal(plain.countries[0], whole.countries[0])
    assert len(plain.events[0]) == 0


def test_only_kept_runs_have_events() -> None:
    factory = make_factory("exit")
    kept = run_worlds(factory, range(6), workers=1, keep=2, events=True).merge_batches()
    events = conform_to_schema("events", build_yearly_tables(factory, kept)["events"]).to_pandas()
    pd.testing.assert_frame_equal(events, simulate("exit")["events"].query("replicate < 2"))


@pytest.mark.parametrize(("lesson", "expected"), [(1, [("KOR", 2028)]), (0, [])])
def test_a_lasting_failure_of_a_promise_is_one_event(lesson: float, expected: list[tuple[str, int]]) -> None:
    ended = {"type": "treaty_offer", "countries": ["KOR"], "start": 2028, "ended": True}
    scenario = load_scenario(
        {"extends": "status_quo", "horizon": {"end": 2031}, "parameters": {"lesson": lesson}, "policies": [ended]}
    )
    factory = ModelFactory(scenario.evidence, (scenario,))
    batch, _ = simulate_world_batch(factory, WORLDS[:1], events=True)
    events = conform_to_schema("events", build_yearly_tables(factory, batch)["events"]).to_pandas()
    failures = events[events["event"] == "failed_promise"]
    assert list(zip(failures["country"], failures["year"], strict=True)) == expected
