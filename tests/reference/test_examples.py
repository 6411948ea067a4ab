"""The examples run as the README says, and their rules take effect."""

import subprocess
import sys
from pathlib import Path

import pytest

from .adapter import load_model
from .examples.trust_equation import Impressionable
from .examples.us_chooses_tariffs import Mercantilist
from .model.maths import expit


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "printed"), [("trust_equation", "Impressionable: "), ("us_chooses_tariffs", "'JPN': ")]
)
def test_script_runs(name, printed):
    command = [sys.executable, "-m", f"tests.reference.examples.{name}"]
    assert printed in subprocess.check_output(command, cwd=Path(__file__).parents[2], text=True)


def test_trust_follows_the_new_equation():
    calm = {"policies.calm": {"type": "dialogue", "strength": 1}}
    model = load_model("tariffs_rise", sets={"all.trust_in_us": 0.5, **calm}, country=Impressionable)
    model.step()
    # The target is 0.5 x 0.85 = 0.425, and trust moves a fifth of the way.
    assert [expit(country.trust.own) for country in model.countries] == pytest.approx([0.485] * 12)


def test_us_spares_its_allies_only_if_tariffs_cost_trust():
    def choose(tariff_trust):
        sets = {"parameters.tariff_trust": tariff_trust, "parameters.tariff_elasticity": 3}
        model = load_model("status_quo", sets=sets, hub=Mercantilist)
        model.step()
        return {country.code: country.trade.tariff for country in model.countries}

    assert set(choose(0).values()) == {40}  # revenue, t / (1 + t)^3, peaks at 50%
    assert choose(1)["AUS"] == 0
