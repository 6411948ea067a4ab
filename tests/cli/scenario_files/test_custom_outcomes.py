"""Tests of custom outcomes loaded with `--levers`."""

from __future__ import annotations

from pathlib import Path

import pandas as pd
import pytest
from cli_results import RunCli

import sim

OUTCOMES = '''\
import sim


def strain(countries):
    """Effort made without trusting the United States."""
    return countries["effort"] * (1 - countries["trust"])


alone = sim.Outcome("strain.mean", "Strain", "% of GDP", "countries", "effort", "mean", "mean", formula=strain)
peak = sim.Outcome("peak.any", "Highest effort", "% of GDP", "countries", "effort", "any", "mean")
'''
SWEEP = """\
title: Strain and trust
base: status_quo
levers: {countries.JPN.hub_trust: [0.3, 0.6]}
design: {type: grid}
replicates: 3
outcomes: [strain.mean]
countries: [JPN]
"""
OWN = ("--levers", "mine.py")


@pytest.fixture
def home(tmp_path: Path) -> Path:
    """A folder with a file of outcomes and a sweep that measures one."""
    (tmp_path / "mine.py").write_text(OUTCOMES, encoding="utf-8")
    (tmp_path / "sweep.yaml").write_text(SWEEP, encoding="utf-8")
    return tmp_path


@pytest.mark.slow
def test_custom_outcome_is_compared_and_saved(home: Path, run_cli: RunCli) -> None:
    few = ("--replicates", "4", "--no-figures", "--set", "horizon.end=2029")
    result = run_cli("compare", "status_quo", "us_retreat", *OWN, *few)
    assert result.code == 0, result.err
    assert "\nStrain, mean to 2029, % of GDP " in result.out
    study = sim.open_study(next((home / "results").iterdir()))
    rows = study.table("countries").query("scenario == 'us_retreat'")
    strain = (rows["effort"] * (1 - rows["trust"])).mean()
    assert study.levels("strain")["mean"]["us_retreat"] == pytest.approx(strain)
    highest = rows.groupby(["replicate", "country"])["effort"].max().mean()
    assert study.levels("peak")["mean"]["us_retreat"] == pytest.approx(highest)
    tidy = ("export", study.name, "--table", "tidy", "-o", "out")
    assert "--levers mine.py" in run_cli(*tidy).err
    assert "--levers" not in run_cli(*tidy[:-1], "with_levers", *OWN).err
    book = pd.read_csv(home / "with_levers" / "codebook.csv").set_index("variable")
    assert "without trusting the United States" in book["definition"]["strain.mean"]
    assert "--levers mine.py" in run_cli("run", "--from", str(study.path)).err


@pytest.mark.slow
def test_formula_that_modifies_a_column_leaves_the_study_unchanged(home: Path, run_cli: RunCli) -> None:
    in_place = 'trust = countries["trust"]\n    trust -= 1\n    return -countries["effort"] * trust'
    source = OUTCOMES.replace('return countries["effort"] * (1 - countries["trust"])', in_place)
    (home / "mine.py").write_text(source, encoding="utf-8")
    result = run_cli("run", "status_quo", *OWN, "--replicates", "4", "--keep", "3", "--until", "2027", "--no-figures")
    assert result.code == 0, result.err
    study = sim.open_study(next((home / "results").iterdir()))
    assert study.table("countries")["trust"].min() >= 0


@pytest.mark.end_to_end
@pytest.mark.release
def test_sweep_measures_a_custom_outcome(home: Path, run_cli_subprocess: RunCli, run_cli: RunCli) -> None:
    refused = run_cli("check", "sweep.yaml")
    assert (refused.code, "strain.mean" in refused.err) == (2, True)
    result = run_cli_subprocess("sweep", "sweep.yaml", *OWN, "--no-figures", "--workers", "2")
    assert result.code == 0, result.err
    effects = sim.open_study(next((home / "results").iterdir())).effects("strain.mean", of="JPN")
    assert effects["difference"].iloc[0] < 0  # who trusts strains less


@pytest.mark.parametrize(
    ("old", "new", "names"),
    [
        ('"trust"', '"trst"', ("mine.py:6:1", "trst")),
        ('"effort", "any"', '"efort", "any"', ("mine.py:10:1", "'effort'")),
        ('"effort", "any"', '"effort", "ever"', ("mine.py:10:1", "'ever'", "first_ten_years")),
        ('"peak.any"', '"trust.mean"', ("mine.py:10:1", "already")),
        ('"peak.any"', '"peak"', ("mine.py:10:1", "worry.mean")),
    ],
)
def test_invalid_outcome_is_reported_with_its_line(
    home: Path, run_cli: RunCli, old: str, new: str, names: tuple[str, ...]
) -> None:
    (home / "mine.py").write_text(OUTCOMES.replace(old, new), encoding="utf-8")
    result = run_cli("run", "status_quo", "--replicates", "2", "--until", "2028", "--no-figures", *OWN)
    assert result.code == 2
    assert "Saved:" not in result.out  # a formula is first evaluated after the headline has been printed
    assert [name for name in names if name not in result.err] == []


UNBOUNDED = """\
import sim

gap = sim.Outcome("gap.mean", "Gap", "% of GDP", "countries", "effort", "mean", "mean", formula=lambda r: -r["effort"])
years = sim.Outcome("pact_years.sum", "Years with a pact", "years", "theatre", "pact_in_force", "sum", "only")
"""


@pytest.mark.slow
def test_interval_of_a_sweep_contains_its_mean(run_cli: RunCli, tmp_path: Path) -> None:
    (tmp_path / "mine.py").write_text(UNBOUNDED, encoding="utf-8")
    options = ("--outcome", "gap", "--outcome", "pact_years", "--runs", "20", "--no-figures", "--workers", "1")
    assert run_cli("sweep", "asian_nato", "--vary", "tariff=0,25", *OWN, *options).code == 0
    (study,) = (tmp_path / "results").iterdir()
    rows = sim.open_study(study).table("summary").query("outcome in ['gap.mean', 'pact_years.sum']")
    assert rows["outcome"].nunique() == 2
    assert rows["mean"].between(rows["ci_low"], rows["ci_high"]).all()
