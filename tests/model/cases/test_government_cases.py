"""What a government that leans to China should do, by the records of Duterte, Moon, Albanese and Hatoyama.

The ranges are model-labelled, and were fixed before the rules were written. A case shows that a rule works as meant,
and is no evidence of skill. A miss stays a miss, and is a limit in the ODD. Numbers in test names identify the cases.
"""

from functools import cache

import pytest
from paired_runs import BASE_YEAR, assert_within, policy, run_case
from protocol_cases import missed, step_to_first_offer

pytestmark = pytest.mark.slow

LATE_OFFER = {"base": "asian_nato", "sets": ["pact.start=2029"]}
DUTERTE, MOON, MARCOS = -0.7, -0.4, 0.5


def government(code, orientation, start=2028, end=2034):
    return policy("government", start, end=end, countries=[code], orientation=orientation)


@cache
def measure_willingness(code, orientation, assertiveness=None):
    """Return the share of runs in which a country would sign at the first offer."""
    policies = [government(code, orientation)]
    if assertiveness:
        policies.append(policy("assertiveness", strength=assertiveness))
    model = step_to_first_offer(*policies, end=2029, **LATE_OFFER)
    return (model.signing_terms.sum(0) > 0)[model.inputs.evidence.countries.index(code)].mean()


@cache
def run_late_offers():
    """Return the runs with Duterte, and those with random governments."""
    return run_case(government("PHL", DUTERTE), end=2034, **LATE_OFFER), run_case(end=2034, **LATE_OFFER)


@cache
def run_term(orientation):
    return run_case(government("PHL", orientation), end=2036)


def measure_gap_to_marcos(year):
    return (
        run_term(DUTERTE).read("alignment", year, ["PHL"]) - run_term(MARCOS).read("alignment", year, ["PHL"])
    ).mean()


def test_1_duterte_is_seldom_willing():
    assert_within(measure_willingness("PHL", DUTERTE), 0, 0.15)


@pytest.mark.release
def test_2_pact_seldom_forms_during_his_term():
    with_duterte, usual = run_late_offers()
    assert_within(with_duterte.pact_chance() / usual.pact_chance(), 0, 0.25)


def test_3_milder_leaning_objects_less():
    willing = measure_willingness("PHL", MOON)
    assert_within(willing / measure_willingness("PHL", 0), measure_willingness("PHL", DUTERTE), 0.75)


@pytest.mark.release
def test_4_slight_leaning_hardly_objects():
    assert measure_willingness("AUS", -0.1) / measure_willingness("AUS", 0) >= 0.6


@pytest.mark.release
def test_5_marcos_is_willing():
    assert measure_willingness("PHL", MARCOS) >= 0.9


@pytest.mark.release
def test_6_threat_can_overrule_the_objection():
    assert measure_willingness("PHL", MOON, assertiveness=2) - measure_willingness("PHL", MOON) >= 0.05


def test_7_duterte_keeps_the_treaty():
    assert (run_term(DUTERTE).read("side", 2034, ["PHL"]) > 0.7).mean() >= 0.9


@pytest.mark.release
def test_8_he_keeps_an_inherited_pact():
    options = {"base": "asian_nato", "sets": ["pact.quorum=2"], "end": 2038}
    usual = run_case(**options).path("member", "PHL")
    turned = run_case(government("PHL", DUTERTE, 2032, 2038), **options).path("member", "PHL")
    signed_early = usual[2029 - BASE_YEAR] > 0
    assert turned[-1, signed_early].mean() / usual[-1, signed_early].mean() >= 0.8


@pytest.mark.release
@missed("a government lowers cooperation over several years")
def test_9_alignment_is_clearly_lower_in_his_third_year():
    assert_within(measure_gap_to_marcos(2030), -0.45, -0.1)


@pytest.mark.release
@missed("a government lowers cooperation over several years")
def test_10_half_of_the_move_shows_in_his_first_year():
    assert measure_gap_to_marcos(2028) / measure_gap_to_marcos(2033) >= 0.5


@pytest.mark.release
def test_11_brief_government_moves_japan_little():
    hatoyama, usual = run_case(government("JPN", -0.3, end=2028), end=2028), run_case(end=2028)
    assert_within((hatoyama.read("alignment", 2028, ["JPN"]) - usual.read("alignment", 2028, ["JPN"])).mean(), -0.1, 0)


@pytest.mark.release
def test_12_korea_suffers_less_coercion_if_it_turns():
    turned, usual = (run_case(base=base, end=2045) for base in ("korea_turns", "status_quo"))
    assert turned.path("coercion_loss", "KOR").mean() < usual.path("coercion_loss", "KOR").mean()


@pytest.mark.release
def test_13_duterte_is_not_sanctioned_more():
    with_duterte, usual = (runs.path("sanction", "PHL")[2028 - BASE_YEAR :].mean() for runs in run_late_offers())
    assert with_duterte <= usual


def test_14_leaning_ends_with_the_term():
    assert_within(run_term(DUTERTE).read("government", 2036, ["PHL"]).mean(), -0.15, 0.15)


@pytest.mark.release
def test_15_pact_is_no_likelier_than_without_objections():
    assert_within(round(run_case(base="asian_nato", end=2035).pact_chance(), 2), 0.11, 0.17)
