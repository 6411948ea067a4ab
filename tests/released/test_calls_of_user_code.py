"""A user's rule is called as often as in earlier releases."""

from pathlib import Path

import pytest

import sim

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("with_other_terms")]


class LogsChoices(sim.Country):
    def choose(self):
        with Path("calls.txt").open("a", encoding="utf-8") as file:
            file.write("x")
        return super().choose()


@pytest.mark.parametrize(
    ("scenarios", "sets", "calls_in_0_11_0"),
    [(["status_quo", "asian_nato"], {}, 1272), (["asian_nato"], {"Japan.trust_in_us": 0.2}, 2664)],
)
def test_rule_chooses_as_often_in_a_comparison_with_a_pact(tmp_path, monkeypatch, scenarios, sets, calls_in_0_11_0):
    monkeypatch.chdir(tmp_path)
    str(sim.compare(*scenarios, sets=sets, country=LogsChoices, replicates=3, until=2028, workers=1))
    assert Path("calls.txt").stat().st_size == calls_in_0_11_0
