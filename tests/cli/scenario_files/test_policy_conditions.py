"""Commands either follow the condition of a policy, or refuse it before they run."""

import pandas as pd
import pytest

import sim

ALWAYS = "policies.t={type: tariff, change: 20, when: year >= 2029, duration: 2}"


@pytest.mark.slow
@pytest.mark.release
def test_vary_reaches_the_duration_and_the_condition(run_cli, tmp_path):
    varied = ("--vary", "t.duration=1,3", "--vary", "t.when=year >= 2029,year >= 2099")
    options = ("--outcome", "tariff_loss", "--runs", "3", "--no-figures")
    assert run_cli("sweep", "status_quo", "--set", ALWAYS, *varied, *options).code == 0

    (folder,) = (tmp_path / "results").glob("sweep-*")
    worlds, points = (pd.read_parquet(folder / "tables" / f"{name}.parquet") for name in ("worlds", "points"))
    losses = worlds.merge(points).groupby(["policies.t.when", "policies.t.duration"])["tariff_loss.mean"].mean()
    assert losses["year >= 2099"].tolist() == [0, 0]
    brief, long = losses["year >= 2029"]
    assert long / brief == pytest.approx(3, rel=0.1)


def test_a_sweep_checks_at_every_point_that_a_policy_can_follow_its_condition(run_cli):
    policy = "policies.g={type: government, countries: [JPN], orientation: 0, while: crisis}"
    result = run_cli("sweep", "status_quo", "--set", policy, "--vary", "g.to=0,0.5", "--runs", "2", "--no-figures")
    assert (result.code, "depends on its end" in result.err) == (2, True)


@pytest.mark.slow
def test_a_changed_tariff_is_described_with_its_duration(run_cli, tmp_path):
    (tmp_path / "mine.yaml").write_text("extends: status_quo\npolicies: [{type: tariff, rate: 30, duration: 3}]")
    result = run_cli("run", "mine.yaml", "--set", "tariff.rate=40", "--runs", "2", "--no-figures")
    assert "From 2027 for 3 years the United States sets its tariffs on the region at 40%" in result.out


@pytest.mark.slow
@pytest.mark.release
def test_a_sweep_does_not_call_a_pact_with_a_condition_impossible(run_cli):
    result = run_cli("sweep", "pact_after_crisis", "--vary", "pact.quorum=2,3", "--runs", "2", "--no-figures")
    assert (result.code, "can never" in result.err + result.out) == (0, False)


@pytest.mark.parametrize("command", [("coalitions",), ("play", "--no-browser")])
def test_an_analysis_that_needs_dates_says_so(run_cli, tmp_path, command):
    result = run_cli(*command, "pact_after_crisis")
    assert (result.code, "when is a condition" in result.err, list(tmp_path.iterdir())) == (2, True, [])


@pytest.mark.slow
@pytest.mark.release
def test_explain_says_in_how_many_runs_the_pact_is_on_offer(run_cli):
    result = run_cli("explain", "pact_after_crisis", "Japan", "--year", "2027", "--runs", "4", "--no-figures")
    assert (result.code, "willing to sign" in result.out) == (0, False)  # the base year has no crisis

    result = run_cli("explain", "pact_after_crisis", "Japan", "--year", "2036", "--runs", "10", "--no-figures")
    assert "of the runs, too few to say whether it signs" in " ".join(result.out.split())
    assert "intervention" not in result.out.lower()


@pytest.mark.slow
def test_a_mesa_model_reacts_to_a_value_that_was_assigned():
    policy = {"type": "tariff", "change": 20, "while": "trust < 0.02"}
    model = sim.PactModel({"extends": "status_quo", "policies": [policy]}, seed=1)
    japan = next(agent for agent in model.agents if agent.name == "JPN")
    model.step()
    japan.trust = 0.0001
    model.step()
    assert japan.tariff_loss == 0
    model.step()
    assert [agent.name for agent in model.agents if agent.tariff_loss > 0] == ["JPN"]
