"""The example runs as the README says, and its rule takes effect."""

import subprocess
import sys
from pathlib import Path

import pytest

from .adapter import load_model
from .examples.us_chooses_tariffs import Mercantilist


@pytest.mark.slow
@pytest.mark.release
def test_script_runs():
    command = [sys.executable, "-m", "tests.reference.examples.us_chooses_tariffs"]
    assert "'JPN': " in subprocess.check_output(command, cwd=Path(__file__).parents[2], text=True)


@pytest.mark.slow
def test_us_spares_its_allies_only_if_tariffs_cost_trust():
    def choose(tariff_trust):
        sets = {"parameters.tariff_trust": tariff_trust, "parameters.tariff_elasticity": 3}
        model = load_model("status_quo", sets=sets, hub=Mercantilist)
        model.step()
        return {country.code: country.trade.tariff for country in model.countries}

    assert set(choose(0).values()) == {40}  # revenue, t / (1 + t)^3, peaks at 50%
    assert choose(1)["AUS"] == 0
