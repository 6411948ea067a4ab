"""Test sweeps of factors and shifts, and the note on default ranges that are too narrow to show an effect."""

from __future__ import annotations

import io
import shlex
from pathlib import Path

import numpy as np
import pyarrow.parquet as pq
import pytest
from swept import run_and_save_sweep

import sim
from sim.common.schema.outcomes.catalogue import build_outcome_catalogue
from sim.common.schema.outcomes.measurement import measure_outcome
from sim.common.storage.studies import open_study
from sim.errors import InputError
from sim.evidence.loader import Evidence, load_evidence
from sim.scenario.loader import load_scenario
from sim.scenario.wording.setting_labels import label_parameter_with_unit
from sim.studies.analysis.tables.tidy import add_tidy_table
from sim.studies.simulation.batches import simulate_world_batch
from sim.studies.simulation.factory import ModelFactory
from sim.studies.simulation.output import get_result_tables_of_scenario
from sim.studies.sweeps.execution.checkpoint import SweepCheckpoint
from sim.studies.sweeps.execution.runner import SweepUnitRunner
from sim.studies.sweeps.job import resume_sweep
from sim.studies.sweeps.plan import PreparedSweep, SweepCommandLineOverrides
from sim.studies.sweeps.reading.dimensions import SweepDimensionReader
from sim.studies.sweeps.reading.loader import load_scenario_sweep, load_sweep_file
from sim.studies.sweeps.reading.saved_file import SWEEP_FILE, render_sweep_files
from sim.studies.sweeps.reading.vary import VaryArgument

RUNS = 4
SHORT = "horizon.end=2029"
OUTCOMES = ("trust.mean", "side.end", "trade_loss.mean")


def prepare(evidence: Evidence, *vary: str, sets: tuple[str, ...] = ()) -> PreparedSweep:
    changes = SweepCommandLineOverrides(scenarios=("asian_nato",), vary=vary, sets=(SHORT, *sets), replicates=RUNS)
    return load_scenario_sweep(evidence, changes)


def simulate_with_sets(evidence: Evidence, *sets: str) -> dict[str, list[float]]:
    """Return some outcomes of each run of the scenario, outside any sweep."""
    factory = ModelFactory(evidence, (load_scenario("asian_nato", [SHORT, *sets], evidence),))
    batch, _ = simulate_world_batch(factory, np.arange(RUNS))
    tables = get_result_tables_of_scenario(factory, batch, 0)
    outcomes = [build_outcome_catalogue(())[name] for name in OUTCOMES]
    return {outcome.name: measure_outcome(outcome, tables[outcome.table]).total.tolist() for outcome in outcomes}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("earlier", "vary", "last_point"),
    [
        ((), ["all.trade_dependence*=1,50%"], ["all.trade_dependence*=0.5"]),
        ((), ["Japan.trust_in_us-=0:0.3:0.3"], ["Japan.trust_in_us-=0.3"]),
        ((), ["allies.trust_in_us+=0,0.4"], ["allies.trust_in_us+=0.4"]),
        ((), ["tariff+=0,20", "heed/=1,2"], ["tariff+=20", "heed/=2"]),
        (("Japan.trust_in_us=0.3",), ["all.trust_in_us*=1,0.5"], ["all.trust_in_us*=0.5"]),
    ],
)
def test_point_equals_the_run_with_set(
    earlier: tuple[str, ...], vary: list[str], last_point: list[str], evidence: Evidence
) -> None:
    sweep = prepare(evidence, *vary, sets=earlier)
    unit = SweepUnitRunner(sweep.plan, sweep.points, evidence).run_unit(0)
    worlds = pq.read_table(io.BytesIO(unit), columns=list(OUTCOMES))
    first, last = worlds[:RUNS].to_pydict(), worlds[-RUNS:].to_pydict()
    assert first == simulate_with_sets(evidence, *earlier)
    assert last == simulate_with_sets(evidence, *earlier, *last_point)
    assert first != last


@pytest.mark.slow
def test_earlier_value_is_kept_in_the_records_and_in_the_saved_file(evidence: Evidence, tmp_path: Path) -> None:
    sweep = prepare(evidence, "all.trust_in_us*=0.5,1", "Korea.gdp-=0:200", sets=("Japan.trust_in_us=0.3",))
    assert sweep.notes == ()
    assert "countries.JPN.hub_trust" in [override.path for override in sweep.plan.overrides["asian_nato"]]
    assert sweep.plan.replaced_ranges == ()

    (tmp_path / SWEEP_FILE).write_text(render_sweep_files(sweep)[SWEEP_FILE], encoding="utf-8")
    plan = load_sweep_file(tmp_path / SWEEP_FILE, evidence, SweepCommandLineOverrides()).plan
    assert [dimension.operator for dimension in plan.dimensions] == ["*", "-"]
    assert (plan.dimensions, plan.bases) == (sweep.plan.dimensions, sweep.plan.bases)


@pytest.mark.slow
@pytest.mark.release
def test_python_and_a_resumed_sweep_give_the_same_labelled_study(evidence: Evidence, tmp_path: Path) -> None:
    vary = {"Korea.trade_dependence-": [0, 10], "heed*": "1:2:1"}
    whole = sim.sweep("asian_nato", vary=vary, sets=[SHORT], replicates=RUNS, workers=1)
    checkpoint = SweepCheckpoint.create(tmp_path, prepare(evidence, "Korea.trade_dependence-=0,10", "heed*=1,2"))
    study = open_study(run_and_save_sweep(resume_sweep(checkpoint.folder, evidence), evidence, workers=1))
    assert study.table("worlds").equals(whole.table("worlds"))

    shift, factor = study.table("dimensions").to_dict("records")
    assert label_parameter_with_unit(study.manifest, shift) == "South Korea, exports to China (taken away), points"
    assert label_parameter_with_unit(study.manifest, factor).endswith(" (factor)")
    assert (shift["central"], factor["central"]) == (0, 1)
    assert add_tidy_table(study)[0].dynamic_columns[shift["path"]].unit == "points"


@pytest.mark.slow
def test_operator_changes_the_name_of_the_study_only_if_there_is_one(evidence: Evidence) -> None:
    plans = [prepare(evidence, f"Japan.trust_in_us{operator}=0.1,0.2").plan for operator in ("", "+", "-")]
    assert len({plan.study for plan in plans}) == 3
    assert "operator" not in plans[0].dimensions[0].model_dump()


def test_clipping_is_reported(evidence: Evidence) -> None:
    (note,) = prepare(evidence, "Japan.trust_in_us-=0,0.3").notes
    assert note.startswith("JPN.trust_in_us-=0.3 is clipped to the limit of 0 in some runs")


def test_one_parameter_cannot_be_both_replaced_and_shifted(evidence: Evidence) -> None:
    with pytest.raises(InputError, match=r"is varied twice, also as countries\.all\.trust_in_us"):
        prepare(evidence, "all.trust_in_us=0.2,0.4", "Japan.trust_in_us-=0,0.1")


def test_uncertainty_cannot_be_relative(read) -> None:
    with pytest.raises(InputError, match="list it under 'levers'"):
        read("uncertainties: {Japan.trust_in_us*=: [0.5, 1]}")


def test_search_for_a_threshold_refuses_an_operator(evidence: Evidence) -> None:
    scenario = load_scenario("status_quo", [], evidence)
    argument = VaryArgument.parse("Japan.trust_in_us*=0:1", [scenario])
    with pytest.raises(InputError, match="takes the values themselves"):
        SweepDimensionReader(evidence, [scenario], "latin_hypercube").read_argument(argument)


@pytest.mark.parametrize(
    ("path", "ends"),
    [("Korea.trade_dependence", (0, 40)), ("Japan.working_age_change", (-40, 0)), ("Japan.gdp", (1000, 9000))],
)
def test_narrow_default_range_comes_with_a_command_that_widens_it(path: str, ends: tuple[int, int]) -> None:
    evidence = load_evidence()  # the command would name any other folder, such as the checkout's beside an installation
    (note,) = prepare(evidence, path).notes
    assert "only the uncertainty of today's value" in note
    command = shlex.split(note.partition("run: ")[2])
    assert command[:4] == ["pactsim", "sweep", "asian_nato", "--vary"]
    assert command[5:] == ["--set", SHORT, "--replicates", str(RUNS)]
    wider = prepare(evidence, command[4])
    values = wider.plan.dimensions[0].values
    assert ((values[0], values[-1]), wider.notes) == (ends, ())


@pytest.mark.parametrize("argument", ["heed", "all.trust_in_us", "tariff"])
def test_other_default_ranges_have_no_note(argument: str, evidence: Evidence) -> None:
    assert prepare(evidence, argument).notes == ()
