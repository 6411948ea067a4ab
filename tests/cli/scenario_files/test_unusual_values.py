"""Remote dates, huge numbers and mistaken fields give a result or an error that leads somewhere."""

from datetime import date

import pytest

import sim

TINY = ("--runs", "2", "--until", "2029", "--workers", "1", "--no-figures")
TARIFF = {"type": "tariff", "countries": ["Japan"], "rate": 40, "start": 2027}


def with_policy(policy):
    return {"extends": "status_quo", "horizon": 2029, "policies": [policy]}


def list_problems(policy):
    with pytest.raises(sim.InputError) as caught:
        sim.load_scenario(with_policy(policy))
    return caught.value.problems


@pytest.mark.parametrize(("end", "time"), [(date(9999, 12, 31), 10000), (date(2028, 7, 1), 2028.5)])
def test_policy_lasts_to_the_end_of_its_last_day(end, time):
    assert sim.load_scenario(with_policy({**TARIFF, "end": end})).policies[-1].span == (2027, time)


@pytest.mark.slow
def test_year_9999_works_on_every_route(run_cli):
    assert run_cli("run", "tariffs_rise", "--set", "tariff.end=9999-12-31", *TINY).code == 0
    assert run_cli("sweep", "tariffs_rise", "--vary", "tariff.end=2027-12-31,9999-12-31", *TINY).code == 0
    assert "after the horizon" in run_cli("run", "tariffs_rise", "--set", "tariff.start=9999-12-31", *TINY).err
    assert "say" in sim.answer({"scenario": with_policy({**TARIFF, "end": "9999-12-31"}), "worlds": 2})


@pytest.mark.parametrize("operator", ["*=", "/=", "+="])
@pytest.mark.parametrize("notation", ["d", "_", "#x"])
def test_huge_integer_is_refused(operator, notation):
    with pytest.raises(sim.InputError, match=r"too large|must be followed by a number"):
        sim.load_scenario("status_quo", [f"Japan.gdp{operator}{10**329:{notation}}"])


@pytest.mark.parametrize(
    ("arguments", "reason"),
    [
        (("nato_1949", "status_quo"), "must cover the same years"),
        (("nato_1949", "status_quo", "--set", "B:horizon={start: 1948, end: 1958}"), "the year of the data"),
    ],
)
def test_scenarios_of_two_eras_share_no_countries(run_cli, arguments, reason):
    message = " ".join(run_cli("compare", *arguments).err.split())
    assert reason in message
    assert "also included" not in message
    assert "drawn from a range" not in message


@pytest.mark.parametrize("key", ["name", "colour"])
def test_only_one_unknown_key_stands_for_a_missing_one(key):
    problems = list_problems({"type": "formal_pact", key: "Squad", "invitees": ["JPN", "AUS"]})
    assert {problem.path.rpartition(".")[2]: problem.nearest for problem in problems} == {
        key: None,
        "invitees": "invited",
    }


@pytest.mark.parametrize("policy_type", sim.levers().index)
def test_name_is_not_taken_for_another_field(policy_type):
    (problem,) = [item for item in list_problems({"type": policy_type, "name": "Squad"}) if item.path.endswith(".name")]
    assert problem.nearest is None


@pytest.mark.parametrize("exempt", [["allies"], "ally", {"Japan": 1}, {"aly": 1}, {"ally": 100}, {"ally": True}])
def test_any_error_in_an_exemption_shows_a_valid_one(exempt):
    (problem,) = list_problems({**TARIFF, "exempt": exempt})
    assert "{ally: 100%}" in problem.sentence
