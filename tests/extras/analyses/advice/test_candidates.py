"""Test which countries a lever for a group reaches."""

from __future__ import annotations

from sim.extras.analyses.advice.candidates import AdviceScenarioFactory
from sim.extras.analyses.advice.lever_files import read_lever_file
from sim.scenario.effective import EffectiveValues
from sim.scenario.loader import load_scenario


def test_group_levers_reach_the_countries_without_a_value_of_their_own(tmp_path, evidence) -> None:
    path = tmp_path / "levers.yaml"
    path.write_text("levers: {all.trust_in_us: [0.2, 0.8], allies.defence_effort: [2, 4]}\n", encoding="utf-8")
    baseline = load_scenario("status_quo", ["Japan.trust_in_us=0.3"], evidence)
    candidates = AdviceScenarioFactory(baseline, read_lever_file(str(path)), evidence)

    values = EffectiveValues(candidates.build_scenario((0.8, 4)))
    assert [values[f"countries.{code}.hub_trust"].value for code in ("JPN", "KOR")] == [0.3, 0.8]
    assert values["countries.KOR.defence_effort"].value == 4
