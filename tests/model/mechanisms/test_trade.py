"""China's share of each country's exports over time."""

from __future__ import annotations

import math

import numpy as np
import pytest
from model_runs import build_model, get_column, get_parameter, run_model

from sim.model.mechanisms.trade import tariff_diversion, trade_share_random_odds_factor

SHARES = {"AUS": {"export_share_challenger": 30, "export_share_hub": 20}}
RATES = {"adjustment": 0.5, "recovery": 0.1, "lost_exports": 0.25, "tariff_elasticity": 3}
TARIFF = {"type": "tariff", "start": 2027, "change": 25, "countries": ["AUS"]}
EMBARGO = {"type": "embargo", "start": 2027, "end": 2028, "countries": ["AUS"], "share": 0.4}


def compute_export_shares(*policies, end=2030, **parameters):
    """Return China's share of Australia's exports in each year."""
    model = run_model(*policies, end=end, countries=SHARES, parameters=RATES | parameters)
    return get_column(model, "export_share", "AUS")[:, 0]


@pytest.mark.parametrize(
    ("function", "arguments", "expected"),
    [
        (trade_share_random_odds_factor, (0.04, -1.5, 4), math.exp(-0.36)),  # 0.04 x 1.5 x sqrt 36
        (tariff_diversion, (0.2, 0.6, 0.75), 0.075),  # 0.75 x 0.2 x 0.4 / 0.8
        (tariff_diversion, (1, 8, 0.75), -1),  # other markets cannot lose more than everything
    ],
)
def test_formula(function, arguments, expected):
    assert function(*map(np.float64, arguments)) == pytest.approx(expected)


def test_share_stays_constant_if_china_grows_as_expected():
    assert compute_export_shares() == pytest.approx(30)


def test_share_rises_if_china_grows_faster_than_expected():
    surge = {"type": "growth", "start": 2027, "power": "challenger", "change": 10}
    odds = 30 / 70 * 1.1**4
    assert compute_export_shares(surge)[-1] == pytest.approx(100 * odds / (1 + odds))


def test_tariff_diverts_exports_to_china():
    """The US market takes 1.25 ** -3 = 0.512 as much, and 0.75 of the rest is spread over the other markets."""
    diverted = 0.75 * 20 * 0.488 / 80
    expected = [30 * (1 + diverted * (1 - math.exp(-0.5 * years))) for years in range(5)]
    assert compute_export_shares(TARIFF) == pytest.approx(expected)


def test_exporters_leave_under_an_embargo_and_return_slowly():
    """They react a year later: in 2028 and 2029 to the embargo, and afterwards to its end."""
    moved = 0.75 * 0.4 * (1 - math.exp(-0.5 * 2))
    shares = compute_export_shares(EMBARGO, end=2032)
    assert shares[3:] == pytest.approx([30 * (1 - moved * math.exp(-0.1 * years)) for years in range(4)])


def test_sanction_lowers_the_share_of_its_target():
    model = build_model(end=2028, parameters=RATES)
    model.draws.yearly["sanction"][1] = 0
    model.run()
    shares = get_column(model, "export_share")[..., 0]
    sanction = get_column(model, "sanction")[1, :, 0]
    assert sanction.any()
    assert shares[2] == pytest.approx(shares[0] * (1 - 0.75 * sanction * (1 - math.exp(-0.5))))


def test_share_follows_only_relative_output_without_dynamic_trade():
    model = run_model(TARIFF, EMBARGO, countries=SHARES, parameters={"dynamic_trade": 0})
    odds = 30 / 70 * model.state.growth
    assert get_column(model, "export_share", "AUS")[-1] == pytest.approx(100 * odds / (1 + odds))


@pytest.mark.parametrize("trend_sd", [0, 0.04])
def test_trends_have_the_measured_spread_after_nine_years(trend_sd):
    model = run_model(end=2035, worlds=200, calm=False, parameters={"trade_trend_sd": trend_sd, "sanction_rate": 0})
    shares = get_column(model, "export_share", "JPN")[-1]
    base_share = get_parameter(model, "export_share_challenger", "JPN")
    yearly_change = np.log(shares / (100 - shares) * (100 - base_share) / base_share) / 9
    assert yearly_change.std() == pytest.approx(trend_sd, rel=0.15, abs=1e-9)
    assert yearly_change.mean() == pytest.approx(0, abs=0.01)


def test_half_of_the_variance_of_trends_is_common():
    trends = build_model(worlds=1000, end=2027, calm=False).draws.standard_trade_trends
    assert np.corrcoef(trends)[np.triu_indices(len(trends), 1)].mean() == pytest.approx(0.5, abs=0.05)


def test_worlds_that_share_their_draws_have_the_same_history():
    model = build_model(worlds=4, calm=False)
    model.draws = model.draws.share_first_steps(3)
    model.run()
    for name in ("export_share", "alignment", "sanction"):
        assert not np.ptp(get_column(model, name)[:3], axis=-1).any(), name


def test_closed_us_market_diverts_exports_as_an_equivalent_tariff_does():
    closed = {"type": "trade_access", "start": 2027, "change": 1.25**-3 - 1, "countries": ["AUS"]}
    assert compute_export_shares(closed) == pytest.approx(compute_export_shares(TARIFF))


# --- The cost of blocked exports
CLOSED_MARKET = {"type": "trade_access", "start": 2027, "power": "challenger", "countries": ["AUS"], "change": -1}


def lasting_embargo(share):
    return {"type": "embargo", "start": 2027, "countries": ["AUS"], "share": share}


def compute_losses(*policies, **parameters):
    """Return the yearly losses from 2027 of an Australia that stays allied, and sells 6% of its GDP to China."""
    stays_allied = {"type": "decision", "start": 2027, "country": "AUS", "posture": "ally"}
    countries = {"AUS": {"exports_gdp": 20, "export_share_challenger": 30}}
    model = run_model(stays_allied, *policies, end=2045, countries=countries, parameters=parameters)
    return get_column(model, "coercion_loss", "AUS")[1:, 0]


def test_embargo_costs_the_same_after_exports_have_moved_to_other_buyers():
    """Exports of 6 x the share 0.4 x lost_exports 0.25 x an ally's side 0.8."""
    assert compute_losses(lasting_embargo(0.4), goodwill=0) == pytest.approx(0.48)


@pytest.mark.slow
def test_wider_embargo_costs_more_in_every_year():
    losses = [compute_losses(lasting_embargo(share)) for share in (0, 0.4, 0.9, 1)]
    assert (np.diff(losses, axis=0) > 0).all()


@pytest.mark.slow
def test_total_embargo_costs_nearly_as_much_as_a_closed_market():
    assert (compute_losses(lasting_embargo(1)) >= 0.7 * compute_losses(CLOSED_MARKET)).all()


def test_embargo_does_not_lower_the_cost_of_a_closed_market():
    """Exports of 6 x lost_exports 0.25."""
    assert compute_losses(CLOSED_MARKET, lasting_embargo(1)) == pytest.approx(1.5)
