"""A summary states the effect of a demographic change on military capability."""

from __future__ import annotations

import pytest

import sim
from sim.output.summary.build import build_summary
from sim.output.text.screen import lay_out_findings


@pytest.mark.slow
@pytest.mark.parametrize(("parameter", "value"), [("median_age", 30), ("working_age_change", 10), ("hub_trust", 0.3)])
def test_capability_is_stated_after_a_demographic_change_only(parameter: str, value: float) -> None:
    horizon = {"horizon": {"end": 2030}}
    baseline = {"name": "before", "extends": "status_quo", **horizon}
    changed = {**baseline, "name": "after", "countries": {"JPN": {parameter: value}}}
    study = sim.compare(baseline, changed, replicates=10)
    lines = [line.text for line in lay_out_findings(study.material, build_summary(study.material))]

    final = study.table("countries").query("country == 'JPN' and year == 2030")
    means = final.groupby("scenario", observed=True)["capability"].mean()
    sentence = f"Effect on military capability in 2030: Japan {means['after'] / means['before'] - 1:+.1%}."
    assert [line for line in lines if "capability" in line] == ([] if parameter == "hub_trust" else [sentence])
