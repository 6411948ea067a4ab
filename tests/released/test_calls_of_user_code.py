"""Within a run, a user's rule is called as often as in earlier releases. The number of reruns may change."""

from collections import Counter
from pathlib import Path

import pytest

import sim

pytestmark = pytest.mark.slow


class LogsChoices(sim.Country):
    n_choices = 0

    def choose(self):
        self.n_choices += 1
        with Path(f"{self.index}.txt").open("a", encoding="utf-8") as file:
            file.write(f"{self.model.year:.0f}:{self.n_choices}\n")
        return super().choose()


@pytest.mark.parametrize(
    ("scenario", "calls_in_0_12_0"),
    [("status_quo", ["2027:1", "2028:2"]), ("asian_nato", ["2027:1", "2027:2", "2028:3"])],
)
def test_rule_chooses_once_a_year_and_again_during_an_offer(tmp_path, monkeypatch, scenario, calls_in_0_12_0):
    monkeypatch.chdir(tmp_path)
    sim.run(scenario, country=LogsChoices, replicates=1, until=2028, workers=1)
    calls = Path("0.txt").read_text(encoding="utf-8")
    assert "\n".join(calls_in_0_12_0) in calls
    assert max(calls.split()) == calls_in_0_12_0[-1]


THREAT = {"type": "tariff", "change": 40, "end": 2029, "while": "posture == hedge", "announced": True}
CARS = {"type": "tariff", "change": 50, "coverage": 0.34}
CHIPS = {"type": "tariff", "change": 10, "coverage": 0.2}
UNLED_PACT = {"id": "pact", "led": False, "in_force": True}


def count_calls(scenario):
    """Return how often each method of Japan's rule is called in two years."""
    calls = Counter()

    class Counting(sim.Country):
        def count(self, method):
            calls[method] += self.name == "JPN"

        @sim.stage
        def update_trust(self, signals):
            self.count("update_trust")
            return super().update_trust(signals)

        def see(self):
            self.count("see")
            return super().see()

        def weigh(self, view):
            self.count("weigh")
            return super().weigh(view)

        def choose(self):
            self.count("choose")
            return super().choose()

    sim.PactModel(scenario, world=0, country=Counting, sets={"horizon.end": 2028}).run_model()
    return [calls[method] for method in ("update_trust", "see", "weigh", "choose")]


@pytest.mark.parametrize(
    ("scenario", "calls_in_0_15_0"),
    [
        ({"extends": "status_quo", "policies": [CARS, CHIPS]}, [2, 5, 5, 2]),
        ({"extends": "status_quo", "policies": [THREAT]}, [2, 5, 5, 2]),
        ({"extends": "asian_nato", "policies": [UNLED_PACT]}, [2, 7, 7, 2]),
        ({"extends": "pact_under_threat"}, [2, 7, 7, 4]),
    ],
)
def test_sectors_threats_and_doubts_about_members_add_no_call(scenario, calls_in_0_15_0):
    assert count_calls(scenario) == calls_in_0_15_0
