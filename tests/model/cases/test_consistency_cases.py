"""Where the model should have no jump, and where two ways to the same state should give the same result.

The relations are model-labelled, and were fixed before the rules were written. A case shows that a rule works as meant,
and is no evidence of skill. A miss stays a miss. Numbers in test names identify the cases. No record bears on them.

Other modules hold the remaining cases:

- `mechanisms/test_pact.py`: a pact that asks for less than a treaty saves an ally nothing (4).
- `mechanisms/test_hub_exit.py`: a member of a pact without the US loses its treaty as gradually as an ally (12).
- `invariants/test_policy_relations.py`: a tiny offer of ties changes little (5), a pact protects no more without the US
  (the rest of 3), each offer of ties has its own answer (6), and a threat counts conditional tariffs (9).
- `invariants/test_metamorphic.py`: its known limits are that invasions vanish below `conquest` (7), and that shorter
  steps bring more wars (8).
"""

from functools import cache
from itertools import pairwise

import numpy as np
import pytest
from model_runs import get_column, run_model
from paired_runs import ALLIES, FOUNDERS, assert_within, policy, run_case
from protocol_cases import missed, run_recording, sign_treaty, step_to_first_offer, war

from sim.model.recorder import RecordedColumns

pytestmark = pytest.mark.slow

WITHOUT_US = "pact.led=false"


def assert_no_rise(before, after):
    """Assert that the mean of paired runs does not rise beyond noise, which is the 90% interval of the difference."""
    rises = after - before
    assert_within(rises.mean(), -np.inf, 1.645 * rises.std(ddof=1) / np.sqrt(rises.size))


# --- A pact without the US ---
def test_1_its_chance_does_not_jump_at_a_complete_exit():
    nearly, wholly = (
        run_case(policy("hub_exit", share=share), base="asian_nato", sets=[WITHOUT_US], end=2035).pact_chance()
        for share in (0.99, 1)
    )
    assert_within(wholly - nearly, -0.15, 0.15)


def measure_japans_gain_from_signing(setting):
    """Return the mean gain at the first offer, which comes as the US leaves."""
    model = step_to_first_offer(policy("hub_exit"), base="asian_nato", sets=[WITHOUT_US, setting], end=2027)
    return model.signing_terms[:, model.inputs.evidence.countries.index("JPN")].sum(0).mean()


@pytest.mark.release
@pytest.mark.parametrize(
    ("name", "low", "high"),
    [("export_share_hub", 10, 40), ("challenger_unfavourable", 30, 90)],
)
def test_1_gain_from_signing_it_ignores_ties_to_the_us(name, low, high):
    """In the model, the public leans to the US as far as it dislikes China."""
    first, second = (measure_japans_gain_from_signing(f"JPN.{name}={value}") for value in (low, high))
    assert first == pytest.approx(second, abs=1e-6)


# --- A US withdrawal ---
@cache
def measure_crises_after_exit(share):
    """Return each run's crisis rate, summed over the flashpoints and the years."""
    runs = run_case(policy("hub_exit", 2028, share=share), end=2045)
    return runs.tables["flashpoints"].get_column("hazard")[1:].sum(axis=(0, 1))


@pytest.mark.release
def test_2_crises_do_not_dip_just_before_a_complete_exit():
    fewer = min(measure_crises_after_exit(0.9), measure_crises_after_exit(1), key=np.mean)
    assert_no_rise(measure_crises_after_exit(0.99), fewer)


@pytest.mark.release
@missed("crises are slightly more frequent at an exit of 99% than at 90% or 100%")
def test_2_nor_do_they_peak_there():
    more = max(measure_crises_after_exit(0.9), measure_crises_after_exit(1), key=np.mean)
    assert_no_rise(more, measure_crises_after_exit(0.99))


def list_larger_exits(*misses):
    """Return pairs of a smaller and a larger exit. Those that start from one of the `misses` are marked."""
    miss = missed("members help each other more as the US protects them less")
    pairs = pairwise((0, 0.25, 0.5, 0.8, 0.99, 1))
    return [pytest.param(smaller, larger, marks=miss if smaller in misses else ()) for smaller, larger in pairs]


@cache
def measure_members_deterrence(share):
    """Return each run's mean for the members of an imposed pact with the US, in its second year."""
    policies = policy("hub_exit", share=share), policy("formal_pact", invited=ALLIES, in_force=True)
    runs = run_recording(RecordedColumns(countries=("deterrence",)), *policies, end=2028)
    return runs.read("deterrence", 2028, ALLIES).mean(0)


@cache
def find_runs_with_pact(share):
    runs = run_case(policy("hub_exit", share=share), base="asian_nato", end=2035)
    return runs.tables["theatre"].get_column("pact_in_force").any(axis=0).ravel().astype(float)


@pytest.mark.release
@pytest.mark.parametrize(("smaller", "larger"), list_larger_exits(0.8))
def test_3_larger_withdrawal_protects_members_no_better(smaller, larger):
    assert_no_rise(measure_members_deterrence(smaller), measure_members_deterrence(larger))


@pytest.mark.release
@pytest.mark.parametrize(("smaller", "larger"), list_larger_exits(0.5, 0.8))
def test_3_it_makes_a_pact_with_the_us_no_likelier(smaller, larger):
    assert_no_rise(find_runs_with_pact(smaller), find_runs_with_pact(larger))


# --- Recorded losses and utility ---
def measure_taiwans_lost_exports_in_war(*policies, **entries):
    """Return its loss from an invasion, with the other costs of a war switched off."""
    no_other_costs = {"rupture": 0, "war_cost": 0, "war_damage": 0}
    model = run_model(war("taiwan_strait", 2029), *policies, parameters=no_other_costs, end=2029, **entries)
    return get_column(model, "war_loss", "TWN")[-1]


def test_10_war_costs_exports_to_china_only_if_there_are_some():
    assert measure_taiwans_lost_exports_in_war().min() > 0
    assert measure_taiwans_lost_exports_in_war(countries={"TWN": {"export_share_challenger": 0}}) == pytest.approx(0)


def test_10_it_costs_none_under_a_total_embargo():
    assert measure_taiwans_lost_exports_in_war(policy("embargo", share=1, countries=["TWN"])) == pytest.approx(0)


@pytest.mark.parametrize(
    "signature",
    [
        pytest.param([policy("formal_pact", 2028, invited=[*FOUNDERS, "SGP"], in_force=True)], id="pact"),
        pytest.param(sign_treaty("SGP", 2028), id="treaty"),
    ],
)
def test_11_year_of_a_signature_records_no_objection_to_it(signature):
    model = run_model(policy("government", countries=["SGP"], orientation=-1), *signature, end=2029)
    *_, year_of_signature, next_year = get_column(model, "utility_home", "SGP")
    assert year_of_signature == pytest.approx(next_year, abs=0.01)  # alarm fades a little
