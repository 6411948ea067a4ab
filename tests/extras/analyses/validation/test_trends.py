"""Tests of the comparisons with defence spending and export shares."""

from __future__ import annotations

import shutil
from pathlib import Path

import pytest
import yaml

from sim.evidence.loader import Evidence, load_evidence
from sim.extras.analyses.validation.hindcast import load_historical_scenario
from sim.extras.analyses.validation.trends import describe_missing_historical_series, score_trends_against_no_change
from sim.studies.simulation.factory import ModelFactory


@pytest.mark.slow
def test_no_change_has_the_mean_observed_change_as_its_error(evidence: Evidence) -> None:
    spending, exports, earlier_spending = score_trends_against_no_change(evidence, 4, 1)
    assert spending.rivals == {"no change": pytest.approx(5.44 / 13)}
    assert exports.rivals == {"no change": pytest.approx(31.84 / 10)}
    assert earlier_spending.rivals == {"no change": pytest.approx(5.91 / 12)}
    assert ["in sample" in row.measure for row in (spending, exports, earlier_spending)] == [False, True, True]
    assert describe_missing_historical_series(evidence) == []


@pytest.mark.slow
def test_missing_series_is_skipped_and_the_other_is_scored_by_its_change(evidence: Evidence, tmp_path: Path) -> None:
    folder = Path(shutil.copytree(evidence.root, tmp_path / "mine"))
    targets = yaml.safe_load((folder / "targets.yaml").read_text(encoding="utf-8"))
    del targets["export_share_2024"], targets["defence_spending_2014"]
    targets["defence_spending_2024"].update(given={"JPN": 10}, values={"JPN": 30, "KOR": 3})
    (folder / "targets.yaml").write_text(yaml.safe_dump(targets), encoding="utf-8")
    copy = load_evidence(folder)

    exports, earlier_spending = describe_missing_historical_series(copy)
    assert "export_share_2024" in exports
    assert "defence_spending_2014" in earlier_spending
    (spending,) = score_trends_against_no_change(copy, 4, 1)

    scenario = load_historical_scenario(copy, 2015, events=True).model_copy(update={"seed": 1})
    (model,) = ModelFactory(scenario.evidence, (scenario,)).build_models(range(4))
    japan = model.inputs.evidence.countries.index("JPN")
    efforts = []
    for _ in range(2015, 2025):
        model.step()
        efforts.append(model.state.effort[japan].mean())
    assert spending.model == pytest.approx(20 - (efforts[-1] - efforts[0]), abs=1e-4)


def test_random_sanctions_are_off_only_where_coercion_is_scripted(evidence: Evidence) -> None:
    assert load_historical_scenario(evidence, 2015, events=True).parameters == {"sanction_rate": 0}
    assert load_historical_scenario(evidence, 2015).parameters == {}
