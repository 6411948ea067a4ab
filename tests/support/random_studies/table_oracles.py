"""Sweep a case over a table of points, one column of which changes no run, and analyse its sensitivity."""

from __future__ import annotations

from itertools import product
from random import Random
from typing import Any

import numpy as np
import pandas as pd

import sim

from .cases import draw_tweak
from .trial import Trial

ORACLE = "a setting that changes no run never has a clear effect"
IDLE = "countries.JPN.import_dependence"
"""Imports matter only under export controls."""

IDLE_VALUES = [2, 5, 9, 14]
RUNS = 4


def draw_points(rng: Random, values: list[Any]) -> list[tuple[Any, int]]:
    """Draw rows of a setting's values and idle ones: at random, rising together, or as a grid that may lack some."""
    grid = list(product(values, IDLE_VALUES))
    scattered = rng.choices(grid, k=16)
    rising = list(zip(*map(sorted, zip(*scattered, strict=True)), strict=True))
    return rng.choice([scattered, rising, rising, rng.sample(grid, len(grid) - 2), grid])


def check_table(trial: Trial) -> None:
    """Apply the oracle to `sweep` and to `sensitivity`, unless the case is refused or the idle setting acts in it."""
    case = trial.case
    rng = case.make_random("points")
    assignment, values = draw_tweak(case.make_random("tweak"), case)
    path = assignment.rstrip("*+=")
    rows = draw_points(rng, values)
    pd.DataFrame(rows, columns=[path, IDLE]).to_csv("points.csv", index=False)
    contents = {
        "base": trial.write("mine.yaml", case.to_file()),
        "levers": {path if assignment == f"{path}=" else assignment: None, IDLE: None},
        "design": {"type": "table", "file": "points.csv"},
        "outcomes": ["alignment.end", "effort.mean", f"trust.mean of {rng.choice(case.countries)}"],
    }
    screen = trial.run("sweep", trial.write("sweep.yaml", contents), "--runs", RUNS, "--workers", 1, "--no-figures")
    if screen.code:
        return
    trial.run("sensitivity", screen.folder, "--no-figures", must="a follow-up succeeds")

    study = sim.open_study(screen.folder)
    worlds = study.table("worlds").drop(columns="scenario")
    setting = np.array([value for value, _ in rows])[worlds.pop("point")]
    if worlds.groupby([setting, "replicate"]).nunique().to_numpy().max() > 1:
        return
    trial.checks["accepted"] += 1

    effects = pd.concat([study.table("effects"), study.table("overview_effects")]).query("number == 2")
    trial.expect(ORACLE, len(effects) and not effects.clear.any(), effects[effects.clear].head(3).to_string())
    influential = study.table("indices").query("dimension == @IDLE and matters == 'yes'")
    trial.expect(ORACLE, influential.empty, influential.head(3).to_string())
