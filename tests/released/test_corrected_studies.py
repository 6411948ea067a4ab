"""A study of 0.15.0 is explained with its stored numbers, or refused with a command that repeats it.

f025742/corrections.tar.xz has studies that meet a correction without a switch. The commands in its
files/commands.txt wrote them, with that release installed.
"""

import json
import shlex
from pathlib import Path

import pandas as pd
import pytest
from archives import assert_table_is_complete, extract_archive
from sampling import release_except

import sim
from sim.cli import main

pytestmark = pytest.mark.slow

RELEASE = Path(__file__).parent / "f025742"
CORRECTED = {
    "two tariffs on a sector": "compare-cars-deal-b3ac02d7",
    "threat that ends": "compare-status_quo-ending_threat-499f05b6",
    "pact without the US": "compare-status_quo-unled-f98ff375",
    "two withdrawals": "compare-status_quo-two_exits-2446dc2a",
    "tariff for part of a step": "compare-status_quo-ninety_days-4502f032",
    "threat to a distant posture": "compare-status_quo-distant_threat-ecf1716f",
    "sweep of sectors": "sweep-sectors-6a8957cc",
    "threshold of sectors": "tipping-sectors-c50b8e4a",
}
SWITCHED_OFF = {
    "threat": "compare-asian_nato-threat-a69a04a4",
    "ultimatum": "compare-status_quo-ultimatum-08e690e0",
    "bomb": "compare-status_quo-bomb-8f7179f1",
    "deserted member": "compare-treaty_fails_test-pact_fails_test-f75c2228",
}


@pytest.mark.parametrize("case", release_except(CORRECTED, *list(CORRECTED)[:3], "sweep of sectors"))
def test_corrected_study_is_kept_and_refused_with_a_command_that_works(case, tmp_path, pactsim, capsys):
    extract_archive(RELEASE / "corrections.tar.xz", tmp_path)
    folder = Path("results", CORRECTED[case])
    stored = {file: file.read_bytes() for file in folder.glob("tables/*")}
    assert stored

    assert main(["explain", str(folder), "--no-figures"]) == 2
    out, err = capsys.readouterr()
    _, _, command = " ".join(err.split()).partition("now give other results; repeat it first: pactsim ")
    assert command, err
    assert not out

    repeated = json.loads(pactsim(*shlex.split(command.replace("\\", "/")), "--no-figures", "--json"))["path"]
    assert Path(repeated).name != folder.name
    assert "Left out" not in pactsim("explain", repeated, "--no-figures")

    study = sim.open_study(folder)
    for file, content in stored.items():
        assert file.read_bytes() == content
        assert_table_is_complete(study, file)


@pytest.mark.parametrize("case", SWITCHED_OFF)
def test_study_is_explained_with_its_stored_numbers_if_the_later_rules_have_switches(case, tmp_path, pactsim):
    extract_archive(RELEASE / "studies.tar.xz", tmp_path)
    folder = Path("results", SWITCHED_OFF[case])
    stored = pd.read_parquet(folder / "tables" / "comparison.parquet").set_index(["outcome", "scope"])

    explanation = sim.open_study(json.loads(pactsim("explain", str(folder), "--no-figures", "--json"))["path"])
    totals = explanation.table("effect_parts").query("split == 'total'")
    assert {"alignment.end", "crises.sum", "nuclear.end"} <= set(totals["outcome"])
    for row in totals.itertuples():
        expected = stored.loc[(row.outcome, row.scope), ["level_a", "difference"]].to_list()
        assert [row.level_a, row.difference] == pytest.approx(expected, abs=1e-6)
