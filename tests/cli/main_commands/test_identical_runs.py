"""An outcome that no pair of runs differs in is called identical, because the model may lack the link."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Any

import pytest
from cli_results import RunCli

import sim

# Without `nuclear_domino`, nothing passes the change on to another country's bomb in two years.
BOMB = "Korea.nuclear_armed"
SMALL: dict[str, Any] = {"replicates": 30, "until": 2028, "workers": 1}
POINTER = (
    "The dates, the scenario or the model's “Known limits” (sim/model/ODD.md) rule out an effect, "
    "or the runs are too few."
)


def flatten(text: object) -> str:
    return " ".join(str(text).split())


@pytest.fixture(scope="module")
def study() -> sim.Comparison:
    return sim.compare({"extends": "status_quo", "parameters": {"nuclear_domino": 0}}, sets={BOMB: 1}, **SMALL)


@pytest.mark.slow
def test_difference_says_so_only_if_no_pair_differs(study: sim.Comparison) -> None:
    runs = study.table("countries").query("country == 'JPN'")
    before, after = (list(rows["nuclear"]) for _, rows in runs.groupby("scenario", observed=True))
    assert before == after
    assert str(study.difference("nuclear", of="Japan")).endswith(f"identical in every pair of runs. {POINTER}")
    assert "identical" not in str(study.difference("nuclear", of="Korea"))


@pytest.mark.slow
def test_screen_has_no_interval_of_zero_width(run_cli: RunCli) -> None:
    command = f"compare status_quo --set {BOMB}=1 --runs 30 --until 2028 --no-figures --outcome nuclear"
    screen = run_cli(*command.split()).out
    assert re.search(r"^Japan .*% +identical$", screen, re.MULTILINE)
    assert re.search(r"^South Korea .* \+\d+ to \+\d+$", screen, re.MULTILINE)
    assert " 0 to 0" not in screen
    assert POINTER in flatten(screen)
    assert "identical in every pair of runs." in flatten(run_cli(*f"{command}.Japan".split()).out)


@pytest.mark.slow
def test_explanation_says_so(study: sim.Comparison) -> None:
    text = flatten(sim.explain(study, "India", outcome="nuclear"))  # it has a bomb in every run
    assert "identical in every pair of runs" in text
    assert POINTER in text


@pytest.mark.slow
def test_explanation_does_not_doubt_a_link_that_it_shows() -> None:
    tied = sim.compare("status_quo", sets={"tariff": 50}, replicates=2, until=2028, workers=1)
    text = flatten(sim.explain(tied, outcome="crises"))
    assert "identical in every pair of runs: weaker deterrence adds" in text
    assert "rule out an effect" not in text


@pytest.mark.slow
@pytest.mark.parametrize(("country", "is_identical"), [("Japan", True), ("Korea", False)])
def test_sweep_says_so(run_cli: RunCli, country: str, is_identical: bool) -> None:
    command = f"sweep status_quo --vary {BOMB}=0,1 --runs 30 --until 2028 --no-figures --outcome nuclear.{country}"
    command += " --set nuclear_domino=0"
    screen = flatten(run_cli(*command.split()).out)
    assert "Nuclear-armed" in screen
    assert (POINTER in screen) == is_identical


@pytest.mark.slow
def test_imposed_pact_is_not_blamed_on_the_runs_or_the_model_alone() -> None:
    imposed = sim.compare(
        "asian_nato", "asian_nato", sets=["pact.in_force=true", "B:tariff=50"], **SMALL | {"replicates": 4}
    )
    assert "The dates, the scenario or" in str(imposed.difference("members.end", of="Japan"))


@pytest.mark.slow
@pytest.mark.release
def test_tied_sweep_measures_its_effects_at_the_value_that_differs(run_cli: RunCli) -> None:
    # The tariff starts after the ten years in which the pact's chance is measured, and 25 is the baseline's value.
    tariff = "{id: duty, type: tariff, change: 25, start: 2037}"
    Path("late.yaml").write_text(f"extends: asian_nato\nhorizon: 2039\npolicies: [{tariff}]", encoding="utf-8")
    command = "sweep late.yaml --vary duty.change=0,25 --runs 30 --workers 1 --no-figures"
    screen = run_cli(*command.split()).out
    assert POINTER in flatten(run_cli("results", "latest", "--outcome", "pact").out)
    (row,) = re.findall(r"^  Japan +(\S+) +(\S+) +(\S+) +(\S+)$", screen, re.MULTILINE)
    baseline, without, with_tariff, effect = map(float, row)
    assert baseline == with_tariff < without
    assert effect == pytest.approx(without - baseline, abs=0.011)
    assert "already" not in run_cli("explain", "latest", "--outcome", "pact", "--workers", "1", "--no-figures").out


def test_known_limits_exist() -> None:
    assert "\n## Known limits\n" in (Path(sim.__file__).parent / "model" / "ODD.md").read_text(encoding="utf-8")
