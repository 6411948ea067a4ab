"""Within a run, a user's rule is called as often as in earlier releases. The number of reruns may change."""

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
