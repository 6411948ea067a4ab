"""What the output says of a blockade: its limits, and the split of its runs."""

from __future__ import annotations

import re
from typing import Any

import numpy as np
import pytest
from figure_values import read_words

import sim
from sim.model.mechanisms.blockade import BLOCKADE_AS_CRISIS, UNDECIDED_BLOCKADE
from sim.output.compare.answer.build import build_summary
from sim.output.compare.answer.futures import find_futures

pytestmark = pytest.mark.slow

RUNS = 80
OPTIONS = {"replicates": RUNS, "until": 2031, "workers": 1}
LIMIT = UNDECIDED_BLOCKADE.sentence


def blockade(**terms: Any) -> dict[str, Any]:
    policy = {"type": "war", "start": 2029, "flashpoints": ["taiwan_strait"], "severity": "blockade"}
    return {"name": "mine", "extends": "status_quo", "policies": [policy | terms]}


@pytest.fixture(scope="module")
def study() -> sim.Comparison:
    return sim.compare("status_quo", "taiwan_blockaded", **OPTIONS)


def list_runs_with_help(study: sim.Comparison) -> list[int]:
    """Read from the log of events the runs in which the US supports Taiwan in the year of the blockade."""
    events = study.table("events").query("scenario == 'taiwan_blockaded' and year == 2029 and country == 'TWN'")
    return sorted(events.query("event == 'hub_response' and after == 'supports'")["replicate"])


def test_runs_are_split_by_whether_the_us_steps_in(study: sim.Comparison) -> None:
    runs = study.material.alignment_runs
    steps_in, stays_out = find_futures(study.material, runs)
    assert runs.replicates[steps_in.mask].tolist() == list_runs_with_help(study)
    assert (stays_out.mask == ~steps_in.mask).all()
    assert runs.select(np.arange(10)).blockade.hub_steps_in.tolist() == steps_in.mask[:10].tolist()


def test_summary_gives_the_limit_and_both_futures(study: sim.Comparison) -> None:
    text = " ".join(str(study).split())
    assert LIMIT in text
    share = re.search(r"The US steps in against the blockade in (\d+)% of runs\.", text)
    assert int(share[1]) == pytest.approx(100 * len(list_runs_with_help(study)) / RUNS, abs=0.5)
    assert re.search(r"where the US steps in, ([^.]|\.\d)* closer to the US", text)
    assert re.search(r"where the US does not step in, ([^.]|\.\d)* further from the US", text)


def test_figure_draws_both_futures(study: sim.Comparison) -> None:
    text = read_words(study.figure("alignment"))
    helped = len(list_runs_with_help(study))
    assert f"where the US steps in ({helped} runs)" in text
    assert f"where the US does not step in ({RUNS - helped} runs)" in text


@pytest.mark.parametrize("terms", [{"us_response": "fights"}, {"when": "year >= 2028"}], ids=["scripted", "condition"])
def test_a_scripted_response_or_a_condition_leaves_the_runs_unsplit(terms: dict[str, Any]) -> None:
    summary = build_summary(sim.compare("status_quo", blockade(**terms), **OPTIONS).material)
    assert summary.futures == ()
    assert LIMIT in summary.caveats


def test_user_is_told_where_a_blockade_is_only_a_serious_crisis(caplog: pytest.LogCaptureFixture) -> None:
    scenario = blockade(flashpoints=["south_china_sea"])
    study = sim.compare("status_quo", scenario, replicates=4, until=2030, workers=1)
    assert "a blockade around the South China Sea only a serious crisis" in caplog.text
    caveats = build_summary(study.material).caveats
    assert BLOCKADE_AS_CRISIS.sentence.format(places="the South China Sea") in caveats
    assert LIMIT not in caveats
