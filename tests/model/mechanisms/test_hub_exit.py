"""Nobody works with a hub that has left the theatre."""

from __future__ import annotations

import pytest
from model_runs import IMPOSED_PACT, get_column, run_model

EXIT = {"type": "hub_exit", "start": 2029}
AFTER = slice(3, None)
INSISTS = {"type": "decision", "start": 2027, "country": "JPN", "posture": "network"}


@pytest.mark.parametrize("policies", [[], [IMPOSED_PACT], [INSISTS]], ids=["alone", "pact", "decision"])
def test_nobody_sides_or_cooperates_with_the_us_after_a_full_exit(policies):
    model = run_model(EXIT, *policies, end=2035, worlds=40, calm=False, draws="prior")
    assert get_column(model, "side")[2].max() > 0
    assert get_column(model, "side")[AFTER].max() == 0
    assert get_column(model, "alignment")[AFTER].max() <= 0
    assert not get_column(model, "cooperation")[AFTER].any()


def test_partial_exit_leaves_allies_and_partners():
    model = run_model(EXIT | {"share": 0.9}, end=2029)
    assert (get_column(model, "side", "JPN") == 0.8).all()
    assert (get_column(model, "side", "IND") == 0.45).all()


def test_partnership_is_available_again_when_the_us_returns():
    model = run_model(EXIT | {"end": 2030}, INSISTS, end=2032)
    assert get_column(model, "side", "JPN")[:, 0].tolist() == [0.8, 0.45, 0.45, 0, 0, 0.45, 0.45]


def test_hedging_is_one_step_from_an_alliance_once_the_us_has_left():
    """Without regard to utility, the odds of leaving for the nearest posture are `step x treaty_exit`."""
    coefficients = {"heed": 0, "step": 0.02, "treaty_exit": 0.5}
    for theatre_share, nearest in ((0.4, "network"), (0, "hedge")):
        model = run_model(end=2027, parameters=coefficients, powers={"USA": {"theatre_share": theatre_share}})
        japan = dict(
            zip(model.posture_names, model.probabilities[:, model.inputs.evidence.countries.index("JPN")], strict=True)
        )
        assert japan[nearest] / japan["ally"] == pytest.approx(0.01)
