"""A story tells of a policy only what happened in its run, once, and in the order of the dates."""

from __future__ import annotations

import pytest
import yaml

import sim

pytestmark = pytest.mark.slow

CONQUEST = "{type: conquest, start: 2028, countries: [TWN]}"
IMPOSED = "{type: formal_pact, start: 2029, invited: [AUS, JPN], in_force: true}"


def simulate(*policies: str, **settings) -> sim.Study:
    scenario = {"extends": "status_quo", "policies": [yaml.safe_load(policy) for policy in policies], **settings}
    return sim.run(scenario, replicates=1, until=2033, workers=1)


def list_headlines(study: sim.Study) -> list[str]:
    lines = study.story().to_frame().query("event == 'policy'")
    return [
        f"{year:g} {text}".replace("he United States", "he US")
        for year, text in zip(lines["year"], lines["text"], strict=True)
    ]


@pytest.mark.sample(13)
@pytest.mark.parametrize(
    ("policies", "expected"),
    [
        (["{type: hub_exit, start: 2028}", IMPOSED], ["2028 The US leaves the region."]),
        (
            ["{type: hub_exit, start: 2028, end: 2030}", IMPOSED],
            [
                "2028 The US leaves the region.",
                "2031 The US returns to the region.",
                "2031 A defence pact of the US with Australia and Japan comes into force.",
            ],
        ),
        (
            [CONQUEST, "{type: war, start: 2030, flashpoints: [taiwan_strait, korea]}"],
            ["2028 China takes Taiwan.", "2030 War breaks out around the Korean Peninsula."],
        ),
        (
            [
                "{type: troop_change, start: 2027, end: 2030, countries: [KOR], change: -0.5}",
                "{type: hub_exit, start: 2029}",
            ],
            ["2027 The US withdraws half its troops from South Korea.", "2029 The US leaves the region."],
        ),
        (
            [
                "{type: embargo, start: 2027, end: 2029, countries: [AUS, JPN], share: 0.5}",
                "{type: embargo, start: 2030, countries: [JPN], share: 0.2}",
            ],
            [
                "2027 China blocks half its imports from Australia and Japan while they side with the US.",
                "2030 China lifts its embargo on Australia.",
                "2030 China blocks a fifth of its imports from Japan while it sides with the US.",
            ],
        ),
        (
            [
                "{type: tariff, start: 2028-02-24, end: 2028-07-23, change: 10, countries: [JPN]}",
                "{type: tariff, start: 2027, end: 2028-02-20, change: 15, countries: [JPN]}",
            ],
            [
                "2027 The US raises its tariffs on Japan by 15 points.",
                "2028 The US lowers its tariffs on Japan again.",
                "2028 The US raises its tariffs on Japan by 10 points.",
                "2028 The US lowers its tariffs on Japan again.",
            ],
        ),
        (
            ["{type: commitment, start: 2027, end: 2028, change: 0.5}", "{type: commitment, start: 2029, change: 0.1}"],
            [
                "2027 The US raises its forces for the region by 50%.",
                "2029 Forces of the US for the region return to their previous level.",
                "2029 The US raises its forces for the region by 10%.",
            ],
        ),
        (
            ["{type: burden_demand, start: 2029-12-20, end: 2030-01-10, target: 5}"],
            ["2029 The US asks its partners to spend 5% of GDP on defence.", "2031 That demand is dropped."],
        ),
        (["{type: credibility_shock, start: 2026, size: -1}"], ["2027 Trust in the US falls in the region."]),
        (["{type: treaty_offer, countries: [JPN, IND]}"], ["2027 The US offers India a defence treaty."]),
        (["{type: set_parameter, start: 2030, parameter: India.nuclear_armed, value: 1}"], []),
        (
            ["{type: decision, country: IND, posture: ally, effort: 3}"],
            ["2027 India decides to spend 3% of GDP on defence."],
        ),
        (
            [
                "{type: decision, country: IDN, posture: hedge}",
                "{type: embargo, start: 2028, end: 2030, countries: [IDN], share: 0.5}",
            ],
            ["2027 Indonesia takes neither side between the US and China."],
        ),
    ],
)
def test_policies_are_told_as_they_act(policies: list[str], expected: list[str]) -> None:
    assert list_headlines(simulate(*policies)) == expected


def test_a_country_that_a_war_conquers_takes_no_part_in_later_policies() -> None:
    study = simulate(
        "{type: security_guarantee, countries: [TWN], change: -1}",
        "{type: war, start: 2028, flashpoints: [taiwan_strait]}",
        "{type: war, start: 2031, flashpoints: [taiwan_strait]}",
        "{type: government, start: 2031, countries: [TWN], orientation: 1}",
        "{type: formal_pact, start: 2031, invited: [JPN, TWN], in_force: true}",
        powers={"CHN": {"defence_effort": 15}},
    )
    assert study.table("countries").query("country == 'TWN' and year == 2028")["fallen"].item()
    assert [line[:4] for line in list_headlines(study)] == ["2027", "2028"]
    assert not study.story().to_frame().query("year > 2028")["text"].str.contains("Taiwan").any()


def test_a_drift_is_no_change_of_government() -> None:
    study = simulate(
        "{type: government, start: 2027, end: 2033, countries: [THA], orientation: 0, to: -0.7}",
        "{type: government, start: 2027, end: 2029, countries: [KOR], orientation: -0.7}",
        "{type: government, start: 2030, countries: [KOR], orientation: -0.6}",
    )
    governments = study.table("events").query("event == 'government' and country in ('KOR', 'THA')")
    assert governments[["country", "year"]].to_numpy().tolist() == [["KOR", 2027], ["KOR", 2030]]
    assert "Thailand has a new government" not in str(study.story())


def test_a_member_loses_its_treaty_once() -> None:
    study = simulate(IMPOSED, "{type: treaty_offer, start: 2030, countries: [JPN], ended: true}")
    assert study.table("events").query("event == 'treaty_end'")["year"].tolist() == [2030]
