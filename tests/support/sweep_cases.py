"""The outcomes of a small sweep and of a single run, in a form that can be compared."""

from __future__ import annotations

from io import BytesIO
from pathlib import Path
from typing import Any

import numpy as np
import pyarrow.parquet as pq
import yaml

from sim.common.schema.outcomes.catalogue import build_outcome_catalogue
from sim.common.schema.outcomes.measurement import measure_outcome
from sim.evidence.loader import load_evidence
from sim.scenario.models import Scenario
from sim.studies.simulation.batches import simulate_world_batch
from sim.studies.simulation.factory import ModelFactory
from sim.studies.simulation.output import get_result_tables_of_scenario
from sim.studies.sweeps.execution.runner import SweepUnitRunner
from sim.studies.sweeps.plan import SweepCommandLineOverrides
from sim.studies.sweeps.reading.loader import load_sweep_file

OUTCOMES = (
    "margin.mean",
    "deterrence.mean",
    "effort.mean",
    "trade_loss.mean",
    "hazard.mean",
    "crises.sum",
    "members.end",
    "alignment.mean",
    "cooperation.end",
    "export_share.end",
)


def measure_sweep_outcomes(
    folder: Path, base: dict[str, Any], values: dict[str, list[Any]], runs: int, section: str = "levers"
) -> np.ndarray:
    """Run a grid; the result has shape (points, runs, outcomes)."""
    content = {"base": base, section: values, "design": {"type": "grid"}, "replicates": runs, "outcomes": [*OUTCOMES]}
    file = folder / "sweep.yaml"
    file.write_text(yaml.safe_dump(content, sort_keys=False))
    evidence = load_evidence()
    sweep = load_sweep_file(file, evidence, SweepCommandLineOverrides())
    runner = SweepUnitRunner(sweep.plan, sweep.points, evidence.for_scenarios(*sweep.plan.bases.values()))
    table = pq.read_table(BytesIO(runner.run_unit(0)), use_threads=False)
    assert table["error"].null_count == len(table), table["error"]
    return np.stack([table[name].to_numpy() for name in OUTCOMES], axis=-1).reshape(-1, runs, len(OUTCOMES))


def measure_run_outcomes(scenario: Scenario, runs: int) -> np.ndarray:
    """Run one scenario; the result has shape (runs, outcomes)."""
    factory = ModelFactory(scenario.evidence, (scenario,))
    tables = get_result_tables_of_scenario(factory, simulate_world_batch(factory, np.arange(runs))[0], 0)
    known = build_outcome_catalogue(scenario.evidence.postures)
    return np.stack([measure_outcome(known[name], tables[known[name].table]).total for name in OUTCOMES], axis=-1)
