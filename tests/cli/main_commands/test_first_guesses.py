"""What a newcomer types works, or names what does."""

import json
import subprocess
import sys
from datetime import date
from pathlib import Path

import pytest

import sim

SMALL = ("--runs", "2", "--until", "2028", "--no-figures", "--json")


@pytest.mark.sample(3)
@pytest.mark.slow
@pytest.mark.parametrize(
    "words",
    [
        "sweep status_quo us_retreat tariffs_rise",
        "run status_quo us_retreat tariffs_rise --quick",
        "sweep mine",
        "sweep mine/*.yaml",
        "run mine",
    ],
)
def test_several_scenarios_are_compared(run_cli, words):
    Path("mine").mkdir()
    for name in ("us_retreat", "tariffs_rise"):
        Path(f"mine/my_{name}.yaml").write_text(f"extends: {name}\n", encoding="utf-8")
    result = run_cli(*words.split(), *SMALL)
    assert result.code == 0, result.err
    assert result.err.count("this is 'pactsim compare'") == 1
    study = sim.open_study(json.loads(result.out)["path"])
    assert {name.removeprefix("my_") for name in study.scenarios} == {"status_quo", "us_retreat", "tariffs_rise"}
    assert "comparison" in study.tables


@pytest.mark.parametrize(
    ("words", "advice"),
    [
        ("sweep status_quo", "say what to vary"),
        ("sweep status_quo coefficients", "give it alone"),
        ("plot asian_nato", "pactsim run asian_nato"),
        ("plot mine.yaml", "pactsim run mine.yaml"),
        ("results asian_nato", "pactsim run asian_nato"),
        ("export asian_nato", "pactsim run asian_nato"),
        ("run mine.yaml", "\npolicies:\n  - {type: tariff"),
    ],
)
def test_refusal_names_what_works(run_cli, words, advice):
    Path("mine.yaml").write_text("policies: {tariff: 25}\n", encoding="utf-8")
    result = run_cli(*words.split())
    assert result.code == 2
    assert advice in result.err
    assert "note:" not in result.err


@pytest.mark.parametrize("scenarios", [["status_quo", "asian_nato"], "pact_*", [{"seed": 1}, "asian_nato"]])
def test_python_is_pointed_to_its_own_function(scenarios):
    with pytest.raises(sim.InputError, match=r"sim\.compare") as error:
        sim.sweep(scenarios)
    assert "pactsim" not in str(error.value)


@pytest.mark.slow
@pytest.mark.parametrize("module", ["sim", "pactsim"])
def test_package_is_the_command(module, tmp_path):
    command = [sys.executable, "-m", module, "--version"]
    done = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=True)
    assert done.stdout.startswith("pactsim 0.")


@pytest.mark.sample(3)
@pytest.mark.slow
@pytest.mark.parametrize("values", ["2027-07-01,2028-01-01", "2028,2027-07-01", [date(2027, 7, 1), date(2028, 1, 1)]])
def test_dates_are_swept_as_they_are_set(values, tmp_path):
    options = {"replicates": 2, "until": 2029}
    sweep = sim.sweep("tariffs_rise", vary={"tariffs.start": values}, **options)
    frame = sim.open_study(sweep.to_folder(tmp_path, format="csv", figures=False)).to_frame()
    trust = frame.set_index("tariffs.start")["trust.end"]
    run = sim.run("tariffs_rise", sets=["tariffs.start=2027-07-01"], **options)
    assert trust["2027-07-01"] == pytest.approx(run.levels("trust.end")["mean"].iloc[0])
    assert trust.nunique() == 2
