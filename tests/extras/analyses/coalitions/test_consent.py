"""`coalitions` asks the US by the rule of the model."""

import pytest
from paired_runs import FOUNDERS, Runs

from sim.extras.analyses.coalitions.consent import compute_chances_of_consent
from sim.extras.analyses.coalitions.context import build_pact_negotiation_context
from sim.extras.analyses.coalitions.payoffs import posture_without_pact
from sim.scenario.loader import load_scenario

RUNS = 400


def prepare(*sets, **options):
    scenario = load_scenario("asian_nato", list(sets))
    return build_pact_negotiation_context(scenario.evidence, scenario, among=[*FOUNDERS, "TWN"], **options)


@pytest.mark.slow
@pytest.mark.parametrize("members", [FOUNDERS, [*FOUNDERS, "TWN"]])
def test_chance_is_the_share_of_runs_in_which_the_us_is_willing(members):
    context = prepare(stochastic=True)
    membership = context.encode_membership(members)
    terms = [f"pact.invited=[{','.join(members)}]", f"pact.quorum={len(members)}"]
    willing = Runs(base="asian_nato", sets=terms, runs=RUNS, end=2027).tables["theatre"].get_column("hub_willing")
    chances = compute_chances_of_consent(context, range(RUNS), [membership, 0])
    assert chances == {membership: pytest.approx(willing[-1].mean(), abs=0.04)}


def test_us_is_not_asked_about_a_pact_that_exists_or_lacks_it():
    for context in (prepare(in_force=True), prepare("pact.led=false")):
        assert compute_chances_of_consent(context, [0], [context.encode_membership(FOUNDERS)]) == {}


@pytest.mark.parametrize(("duty", "posture"), [("consult", "network"), ("ally", "ally")])
def test_only_a_defence_pact_leaves_a_former_member_a_treaty(duty, posture):
    context = prepare(f"pact.duty={duty}", in_force=True)
    evidence = context.arrays.evidence
    outside = posture_without_pact(context, context.run_until_negotiation([0]))
    assert evidence.postures[outside[evidence.countries.index("TWN"), 0]] == posture
