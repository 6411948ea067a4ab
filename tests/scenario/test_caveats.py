"""A setting that does something other than it suggests gets a note, and one that acts as written gets none."""

from __future__ import annotations

from dataclasses import fields

import numpy as np
import pytest
import yaml

import sim
from sim.errors import InputError
from sim.policy.builtin import registry
from sim.scenario.comparison.input_warnings import describe_scenario_warnings
from sim.scenario.loader import load_scenario
from sim.scenario.schedule import apply_policies_to_neutral_levers, build_time_grid

EXIT = "{type: hub_exit, start: 2028}"
CONQUEST = "{type: conquest, start: 2028, countries: [TWN]}"
PACT = "type: formal_pact, start: 2030, invited: [AUS, JPN, PHL]"
IMPOSED_AT_ONCE = "{type: formal_pact, start: 2027, invited: [AUS, JPN, PHL], led: false, in_force: true}"


def load(text: str, *sets: str):
    return load_scenario({"extends": "status_quo", **yaml.safe_load(text)}, sets)


def notes(text: str, *sets: str) -> list[str]:
    scenario = load(text, *sets)
    return list(describe_scenario_warnings([scenario], scenario.evidence))


def policies(*entries: str) -> str:
    return f"policies: [{', '.join(entries)}]"


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (policies("{type: tariff, rate: 10, exempt: {ally: 1}, countries: [JPN]}"), "the rate raises no tariff"),
        (policies("{type: tariff, change: 10, exempt: {ally: 1}, exempt_from_cut: true}"), "needs a 'rate'"),
        (policies(f"{{{PACT}, end: 2032}}"), "formal_pact.end ends only the offer"),
        (policies(f"{{{PACT}, end: 2032, in_force: true, open_to: [KOR]}}"), "formal_pact.end ends only the offer"),
        (policies("{type: minilateral, end: 2032, members: [JPN, AUS], depth: 0.5, duty: true}"), "only the offer"),
        (policies("{type: treaty_offer, end: 2032, countries: [TWN]}"), "a treaty that is signed by then continues"),
        (policies("{type: hub_exit, start: 2028, end: 2032}"), "does not restore the treaties"),
        (policies("{type: government, start: 2030-12-20, countries: [KOR], orientation: 1}"), "the start of 2030;"),
        (policies(EXIT, f"{{{PACT}}}"), "has left the region by 2030, so a pact with it cannot exist"),
        (policies("{type: commitment, start: 2028, change: -1}", f"{{{PACT}, in_force: true}}"), "led: false"),
        (policies("{type: commitment, end: 2032, change: -1}", f"{{{PACT}}}"), "start takes effect only in 2033"),
        (policies(CONQUEST, f"{{{PACT.replace('PHL', 'TWN')}}}"), "China has conquered too many"),
        (policies(f"{{{PACT}}}", "{type: decision, country: JPN, posture: hedge}"), "can never enter into force"),
        (policies(f"{{{PACT}}}") + "\ncountries: {JPN: {ratification_rate: 0}}", "a ratification_rate above 0"),
        (
            policies(f"{{{PACT}}}", "{type: administration, holder: america_first}")
            + "\nparameters: {america_first_consent: 0}",
            "America First administrations govern throughout",
        ),
        (policies(CONQUEST, "{type: war, start: 2030, flashpoints: [taiwan_strait]}"), "war has no effect: China"),
        (policies(CONQUEST, "{type: tariff, start: 2030, change: 5, countries: [JPN, TWN]}"), "conquered Taiwan by"),
        (policies(EXIT, "{type: burden_demand, start: 2030, target: 5}"), "has left the region by 2030"),
        (policies("{type: treaty_offer, countries: [JPN, IND]}"), "there is a treaty with Japan already"),
        (policies("{type: decision, country: IND, posture: ally}"), "'ally' needs a treaty, and India has none"),
        ("countries: {KOR: {like: JPN}}", "replaces the built-in South Korea"),
    ],
)
def test_one_note_says_what_a_setting_does_instead(text: str, expected: str) -> None:
    (note,) = notes(text)
    assert expected in note


@pytest.mark.parametrize(
    "text",
    [
        policies(f"{{{PACT}}}", "{type: tariff, rate: 40, exempt: {ally: 1, pact: 1}}"),
        policies("{type: tariff, rate: 40, exempt: {ally: 1}}"),
        policies("{type: tariff, rate: 10, exempt: {ally: 1}, countries: [AUS, JPN]}"),  # it raises Australia's
        policies("{type: tariff, rate: 10, exempt: {ally: 1}, countries: [JPN], exempt_from_cut: true}"),
        policies("{type: tariff, change: -5, exempt: {ally: 1}}"),  # which says that allies are left out of a cut
        policies(f"{{{PACT}, end: 2045}}"),
        policies(EXIT, f"{{{PACT}, led: false}}"),
        policies("{type: hub_exit, start: 2035}", f"{{{PACT}}}"),
        policies(f"{{{PACT}, quorum: 2}}", "{type: decision, country: JPN, sign: false}"),
        policies(CONQUEST, "{type: war, start: 2030, flashpoints: [korea]}"),
        policies("{type: burden_demand, start: 2030-01-01, end: 2031-12-31, target: 5}"),
        policies("{type: burden_demand, start: 2030, end: 2031, target: 5}") + "\nstep: 0.333333",
        "countries: {allies: {trust_in_us: 0.9}, JPN: {trust_in_us: 0.9}}",
    ],
)
def test_a_setting_that_acts_as_written_has_no_note(text: str) -> None:
    assert notes(text) == []


@pytest.mark.parametrize("name", [name for name, kind in registry().items() if not kind.one_time])
def test_a_policy_counts_by_its_days_or_says_that_it_holds_for_whole_steps(name: str) -> None:
    def schedule(dates: str):
        entry = yaml.safe_load(registry()[name].example) | yaml.safe_load(dates)
        entry |= {"institution": "quad", "depth": 2, "invite": []} if name == "institution" else {}
        scenario = load_scenario({"extends": "status_quo", "policies": [entry]})
        levers = apply_policies_to_neutral_levers(scenario.policies, build_time_grid(scenario.evidence, scenario))
        arrays = [getattr(levers, lever.name) for lever in fields(levers) if lever.metadata]
        return scenario, [*arrays, levers.offers, *(steps for *_, steps in levers.numbers)]

    short, weeks = schedule("{start: 2030-12-20, end: 2031-01-10}")
    _, years = schedule("{start: 2030, end: 2031}")
    warnings = " ".join(describe_scenario_warnings([short], short.evidence))
    assert all(map(np.array_equal, weeks, years, strict=True)) == (
        "from the start of 2030 to the end of 2031" in warnings
    )


def test_the_group_of_allies_is_refused_as_a_posture_with_the_posture_suggested() -> None:
    with pytest.raises(InputError, match=r"\{ally: 100%\}"):
        load(policies("{type: tariff, rate: 40, exempt: {allies: 1}}"))


@pytest.mark.slow
def test_gradual_trade_dependence_reaches_its_share_in_a_typical_run() -> None:
    policy = {"type": "set_parameter", "start": 2027, "years": 3, "parameter": "AUS.trade_dependence", "value": 17.3}
    study = sim.run({"extends": "status_quo", "policies": [policy]}, replicates=100, until=2030, workers=1)
    shares = study.table("countries").query("country == 'AUS' and year == 2030")["export_share"]
    assert shares.median() == pytest.approx(17.3, abs=1)


@pytest.mark.parametrize(
    ("text", "setting", "is_idle"),
    [
        (policies(IMPOSED_AT_ONCE), "member_trust=0.3", True),
        (policies(f"{{{PACT}, led: false}}"), "member_trust=0.3", False),  # an ally may leave its alliance first
        (policies(IMPOSED_AT_ONCE, "{type: hub_exit, start: 2028, share: 0.5}"), "member_trust=0.3", False),
        (policies("{type: formal_pact, invited: [IND, JPN], led: false}"), "member_trust=0.3", False),
        (policies(), "member_firmness=1", True),
        (policies(), "member_firmness=0.5", False),
        (policies(f"{{{PACT}}}"), "member_firmness=1", False),
        (
            policies("{type: tariff, change: 20, coverage: 0.125}", "{type: tariff, change: -5, coverage: 0.5}"),
            "tariff_elasticity=2",
            False,  # although the mean of the tariffs is 0
        ),
    ],
)
def test_coefficient_is_reported_only_where_it_cannot_act(text: str, setting: str, is_idle: bool) -> None:
    name = setting.partition("=")[0]
    assert any(f"{name} has no effect" in note for note in notes(text, setting)) == is_idle
