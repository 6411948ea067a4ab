"""`explain` splits the gains of the countries and of the US by term, and US consent by what the US weighs."""

import pytest

import sim
from sim.cli import main

pytestmark = pytest.mark.slow

SMALL = {"replicates": 60, "workers": 1, "until": 2031}
CONSENT = "hub_willing.end@2027"
US_GAIN = "hub_utility.mean"


def explain(country, *policies, base="asian_nato", outcome=None, **sections):
    changed = {"name": "changed", "extends": base, "policies": list(policies), **sections}
    study = sim.compare(base, changed, quick=True, **SMALL)
    return study, sim.explain(study, country, outcome=outcome)


def read_causes(explanation, outcome):
    rows = explanation.table("effect_parts").query("split == 'cause' and outcome == @outcome")
    return {part: size for part, size in zip(rows["part"], rows["difference"], strict=True) if abs(size) > 1e-6}


def measure_effect(study, column, year=None):
    """Return the difference between the means of a column of the stored table `theatre`."""
    rows = study.table("theatre")
    means = rows[rows["year"].eq(year) | (year is None)].groupby("scenario", observed=True)[column].mean()
    return means["changed"] - means[study.scenarios[0]]


def test_terms_of_the_us_gain_are_those_of_the_yearly_tables():
    tariff, troops = (
        {"type": "tariff", "start": 2027, "change": 20},
        {"type": "troop_change", "start": 2028, "change": 1},
    )
    study, explanation = explain("US", tariff, troops, base="status_quo")
    causes = read_causes(explanation, US_GAIN)
    assert {"hub_utility_security", "hub_utility_forces", "hub_utility_tariffs"} <= set(causes)
    assert causes == {column: pytest.approx(measure_effect(study, column), abs=1e-5) for column in causes}
    assert sum(causes.values()) == pytest.approx(measure_effect(study, "hub_utility"), abs=1e-5)


@pytest.mark.sample(3)
@pytest.mark.parametrize(
    ("change", "cause", "innocent"),
    [
        ({"id": "pact", "defends": ["TWN"]}, "added_promises", "hub_politics"),
        ({"id": "pact", "duty": "consult"}, "hub_politics", "offer"),
        ({"type": "administration", "start": 2027, "holder": "internationalist"}, "hub_politics", "added_promises"),
    ],
)
def test_consent_is_split_by_what_the_us_weighs(change, cause, innocent):
    study, explanation = explain("US", change)
    causes = read_causes(explanation, CONSENT)
    assert sum(causes.values()) == pytest.approx(measure_effect(study, "hub_willing", 2027))
    assert max(causes, key=lambda part: abs(causes[part])) == cause
    assert not {innocent, "other"} & set(causes)


@pytest.mark.release
def test_consent_to_an_offer_that_only_one_scenario_has():
    _, explanation = explain("US", {"id": "pact", "start": 2029}, outcome=CONSENT)
    assert set(read_causes(explanation, CONSENT)) == {"offer"}


def test_scripted_conquest_is_the_cause_of_its_victims_loss():
    conquest = {"type": "conquest", "start": 2028, "countries": ["TWN"]}
    _, explanation = explain("Taiwan", conquest, base="status_quo", outcome="gain")
    causes = read_causes(explanation, "utility.mean")
    assert set(causes) == {"defeat"}
    assert causes["defeat"] < -1


def test_doubt_lowers_the_chance_of_holding_out_through_credibility():
    _, explanation = explain("Japan", base="status_quo", outcome="deterrence", countries={"JPN": {"trust_in_us": 0.2}})
    causes = read_causes(explanation, "deterrence.mean")
    assert min(causes, key=causes.get) == "credibility"
    assert sum(causes.values()) < 0
    assert not {"other", "planning"} & set(causes)


def test_one_scenario_is_explained_against_the_status_quo(capsys, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    assert main(["explain", "asian_nato", "US", "--runs", "30", "--until", "2030", "--workers", "1"]) == 0
    out, err = capsys.readouterr()
    assert "status_quo is used" in err
    assert "The US at the first offer" in out
    assert "America First" in out


@pytest.mark.release
def test_us_is_named_if_it_is_the_least_willing():
    consults = {"extends": "asian_nato", "policies": [{"id": "pact", "duty": "consult"}]}
    study = sim.compare("status_quo", consults, **SMALL)
    assert "The US is the least willing" in " ".join(str(sim.explain(study, outcome="pact")).split())


def test_utility_of_the_us_is_not_said_to_be_the_regions():
    _, explanation = explain("US", {"type": "hub_exit", "start": 2027}, base="status_quo", outcome="hub_utility.end")
    assert "Utility of the US in 2031: " in str(explanation)
