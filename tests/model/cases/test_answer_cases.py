"""How the US answers a lesser duty (c) and refused bases (v), and how China answers added US presence (p).

The ranges and the coding of the record are model-labelled. They were fixed before the rules were run, but the rules
were written with the cases in mind. So a case is no evidence of skill. A miss stays a miss.

- v: six allies refused or evicted US forces. New Zealand lost its guarantee (1985-86). The Philippines (1991) and
  Thailand (1976) kept their treaties, and are coded as losing a half and a quarter. France (1966), Spain (1988) and
  Turkey (2003) lost nothing. The mean of 0.3 bounds a size, and does not estimate one.
- p: of eleven steps towards the US in `coercion_cases.csv`, only THAAD was punished. It cost 0.026 to 0.13 of a year's
  exports to China, so a step costs about 0.006 on average.
- t: a country's own cut in its exports to China has the price of a closed market.

Policies start in 2028. Levels are those of 2035. Losses are totals to 2045, in years of exports to China.
`test_hub_options.py` has the cases on verdicts (t3, t4), and `mechanisms/test_consent.py` the cost of a full duty (c6).
"""

from functools import cache, partial

import numpy as np
import paired_runs
import pytest
from paired_runs import ALLIES, BASE_YEAR, FOUNDERS, TWELVE, Runs, assert_within, build_factory
from protocol_cases import list_cases, make_simulator

from sim.model.mechanisms.consent import find_hub_consent
from sim.model.recorder import NO_COLUMNS, RecordedColumns

pytestmark = pytest.mark.slow

RUNS = 300
START = 2028
COLUMNS = RecordedColumns(
    countries=("trust", "alignment", "utility", "trade_loss", "export_share", "accepts_ties"), flashpoints=("hazard",)
)

policy = partial(paired_runs.policy, start=START)
simulate = make_simulator(COLUMNS, RUNS, default_base="status_quo")


def read_level(runs, column, code, year=2035):
    return runs.path(column, code)[year - BASE_YEAR].mean()


def measure_change(changed, column, code, year=2035):
    return read_level(simulate(changed), column, code, year) - read_level(simulate(), column, code, year)


def measure_gain(changed, code):
    return (simulate(changed).path("utility", code) - simulate().path("utility", code)).mean()


# --- US consent ---


@cache
def measure_consent(*invited, duty="full", internationalist=False):
    """Return the consent of an administration at the first offer, in %."""
    terms = {"id": "pact", "invited": list(invited), "duty": duty}
    (model,) = build_factory([terms], "asian_nato", 2030, columns=NO_COLUMNS).build_models(np.arange(RUNS))
    while model.signing_terms is None:
        model.step()
    model.state.internationalist = np.full(RUNS, float(internationalist))
    return 100 * find_hub_consent(model).mean()


def measure_gain_from_consulting(*invited):
    return measure_consent(*invited, duty="consult") - measure_consent(*invited)


def measure_largest_rise_with_duty():
    return np.diff([measure_consent(*ALLIES, duty=duty) for duty in (0.1, 0.3, 0.6, 1)]).max()


def measure_cost_of_taiwan():
    return measure_consent(*FOUNDERS, "TWN", duty="consult") / measure_consent(*FOUNDERS, duty="consult")


# --- Refused bases ---


def refuse(code, share=1.0, **fields):
    return policy("base_veto", countries=[code], share=share, **fields)


def measure_help_to_philippines(*policies):
    (model,) = build_factory(policies, "status_quo", 2035, columns=NO_COLUMNS).build_models(np.arange(RUNS))
    model.run()
    return model.intervention[model.inputs.evidence.countries.index("PHL")].mean()


def measure_lost_trust(code, year=2035, **fields):
    return -measure_change(refuse(code, **fields), "trust", code, year)


def measure_onlookers_loss():
    largest = max(-measure_change(refuse("KOR"), "trust", code) for code in TWELVE if code != "KOR")
    return largest / measure_lost_trust("KOR")


def measure_lasting_loss():
    return measure_lost_trust("AUS", 2045, duration=3) / measure_lost_trust("AUS", 2030, duration=3)


def test_v8_veto_under_us_command_costs_no_trust():
    pact = policy("formal_pact", start=2027, invited=FOUNDERS, in_force=True, command="us")
    bound, refusing = (Runs(pact, *veto, runs=20).path("trust", "JPN") for veto in ([], [refuse("JPN")]))
    assert_within((refusing - bound).mean(1), -0.002, 0.002)


# --- Added presence ---


def station(code, thousands):
    return policy("set_parameter", parameter=f"countries.{code}.hub_troops", value=thousands)


def invite(code, institution):
    return policy("institution", institution=institution, invite=[code])


@cache
def read_exports(code):
    """Return a country's exports in each run, in % of GDP."""
    (model,) = build_factory([], "status_quo", 2045).build_models(np.arange(RUNS))
    return model.parameters.countries["exports_gdp"][model.inputs.evidence.countries.index(code)]


def measure_added_loss(changed, code, *background):
    """Return the added trade loss to 2045, in % of a year's GDP."""
    before, after = (simulate(*background, *added).path("trade_loss", code) for added in ([], [changed]))
    return (after - before).sum(0).mean()


def measure_loss(changed, code, *background):
    exports = read_level(simulate(), "export_share", code, START) / 100 * read_exports(code).mean()
    return measure_added_loss(changed, code, *background) / exports


def measure_crises(changed, flashpoint):
    """Return the factor on the rate of crises in the first five years."""
    years = slice(START - BASE_YEAR, START - BASE_YEAR + 5)
    before, after = (simulate(*added).path("hazard", flashpoint, "flashpoints")[years] for added in ([], [changed]))
    return after.mean() / before.mean()


def measure_acceptance(code, institution, if_free):
    """Return the share of runs that accept, relative to the share `if_free` before China answered institutions."""
    return read_level(simulate(invite(code, institution)), "accepts_ties", code) / if_free


def measure_others_gain():
    largest = max(-measure_added_loss(MANILA, code) for code in TWELVE if code != "PHL")
    return largest / measure_added_loss(MANILA, "PHL")


def measure_factor_of_coercion():
    return measure_loss(MANILA, "PHL", policy("coercion", strength=3)) / measure_loss(MANILA, "PHL")


def test_p13_troops_that_leave_win_no_exports():
    """China answers only added presence, so the price of a step plays no part."""
    cut = policy("troop_change", countries=["JPN"], change=-0.5)
    free, dear = (Runs(cut, sets=[f"pact_price={price}"]) for price in (0, 0.015))
    assert free.equals(dear)


# --- Selling less to China ---


def measure_price_of_cut():
    given_up = (simulate().path("export_share", "KOR") - simulate(CUT).path("export_share", "KOR")) / 100
    return measure_added_loss(CUT, "KOR") / (given_up * read_exports("KOR")).sum(0).mean()


MANILA, TAIPEI = station("PHL", 10), station("TWN", 10)
SEOUL = policy("troop_change", countries=["KOR"], change=0.5)
CUT = policy("trade_access", power="challenger", change=-0.3, years=5, countries=["KOR"])

CASES = {
    "c1 America First prefers to consult": (lambda: measure_gain_from_consulting("JPN", "KOR"), 5, 50),
    "c2 Camp David": (lambda: measure_consent("JPN", "KOR", duty="consult", internationalist=True), 70, 100),
    "c3 consent never rises with the duty": (measure_largest_rise_with_duty, -100, 2),
    "c4 Taiwan lowers consent": (measure_cost_of_taiwan, 0, 0.8),
    "c5 Article 5": (lambda: measure_consent(*FOUNDERS, duty="article 5"), 22, 45),
    "v1 the Philippines loses some US help": (
        lambda: 1 - measure_help_to_philippines(refuse("PHL")) / measure_help_to_philippines(),
        0.1,
        0.5,
    ),
    "v2 and alignment": (lambda: measure_change(refuse("PHL"), "alignment", "PHL"), -0.4, -0.04),
    "v3 a partial veto": (lambda: measure_lost_trust("KOR", share=0.3) / measure_lost_trust("KOR"), 0.2, 0.45),
    "v4 Korea loses by a veto": (lambda: measure_gain(refuse("KOR"), "KOR"), -np.inf, 0),
    "v5 onlookers lose little trust": (measure_onlookers_loss, -np.inf, 0.2),
    "v6 a passing veto is forgiven": (measure_lasting_loss, -np.inf, 0.3),
    "v7 a hedger loses less": (lambda: measure_lost_trust("IDN") / measure_lost_trust("PHL"), -np.inf, 0.4),
    "v9 New Zealand drifts away": (lambda: measure_change(refuse("NZL"), "alignment", "NZL"), -0.4, -0.02),
    "p1 troops in the Philippines": (lambda: measure_loss(MANILA, "PHL"), 0.006, 0.13),
    "p2 more troops in Korea": (lambda: measure_loss(SEOUL, "KOR"), 0.002, 0.065),
    "p3 Darwin": (lambda: measure_loss(station("AUS", 2.5), "AUS"), 0.001, 0.03),
    "p4 Korea in the Quad": (lambda: measure_loss(invite("KOR", "quad"), "KOR"), 0.001, 0.03),
    "p5 New Zealand in AUKUS": (lambda: measure_loss(invite("NZL", "aukus"), "NZL"), 0.001, 0.03),
    "p6 Korea still accepts": (lambda: measure_acceptance("KOR", "quad", if_free=0.93), 0.7, np.inf),
    "p6 so does New Zealand": (lambda: measure_acceptance("NZL", "aukus", if_free=0.78), 0.7, np.inf),
    "p7 troops in Taiwan bring crises": (lambda: measure_crises(TAIPEI, "taiwan_strait"), 1.1, 3),
    "p8 and cost it exports": (lambda: measure_loss(TAIPEI, "TWN"), 0.006, 0.13),
    "p9 a few troops bring few": (lambda: measure_crises(station("TWN", 0.5), "taiwan_strait"), 1, 1.2),
    "p10 crises in the South China Sea": (lambda: measure_crises(MANILA, "south_china_sea"), 1, 1.5),
    "p11 others gain little": (measure_others_gain, -np.inf, 0.5),
    "p12 coercion raises the price": (measure_factor_of_coercion, 1.5, 4),
    "t1 Korea loses by selling less": (lambda: measure_gain(CUT, "KOR"), -np.inf, 0),
    "t2 about a quarter of those exports": (measure_price_of_cut, 0.15, 0.35),
}
QUICK = ("c1 America First prefers to consult", "v4 Korea loses by a veto", "p7 troops in Taiwan bring crises")
MISSES = {
    "c3 consent never rises with the duty": "a slight duty brings little joint planning, and so gains the US little",
    "v9 New Zealand drifts away": "a partner has little US help to lose",
}


@pytest.mark.parametrize(("measure", "low", "high"), list_cases(CASES, QUICK, MISSES))
def test_case(measure, low, high):
    assert_within(measure(), low, high)
