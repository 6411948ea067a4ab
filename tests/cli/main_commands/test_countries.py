"""Tests of `pactsim countries` and `--countries`, as typed."""

from __future__ import annotations

import json
import shlex
from pathlib import Path
from typing import Any

import pytest
from cli_results import RunCli
from portable import with_slashes

import sim

QUICK = "--until 2029 --replicates 2 --workers 1 --no-figures --json"


def run(run_cli: RunCli, command: str) -> Any:
    output = run_cli(*shlex.split(command))
    assert output.code == 0, output.err
    return output


def read_manifest(output: Any, folder: Path) -> dict[str, Any]:
    return json.loads((folder / json.loads(output.out)["path"] / "manifest.json").read_text(encoding="utf-8"))


@pytest.mark.parametrize("arguments", ["", "--scenario whole_theatre", "--scenario nato_1949", "Korea", "--all"])
def test_output_fits_one_screen(run_cli: RunCli, arguments: str) -> None:
    lines = run(run_cli, f"countries {arguments}").out.splitlines()
    assert max(map(len, lines)) <= 80
    assert len(lines) <= 45 or arguments == "--all"  # the list of meanings may be longer


def test_overview_marks_estimates_and_changes(run_cli: RunCli) -> None:
    lines = run(run_cli, "countries --set Korea.trade_dependence*=0.2 --set Korea.treaty=none").out.splitlines()
    (korea,) = [line for line in lines if "South Korea" in line or line.startswith("KOR")]
    assert korea.split()[-9:-5] == ["US", "partner!", "0.50*", "3.9!"]


def test_json_has_values_ranges_and_units(run_cli: RunCli) -> None:
    data = json.loads(run(run_cli, "countries Korea mongolia --json").out)
    assert [country["country"] for country in data["countries"]] == ["KOR", "MNG"]
    trust = data["countries"][0]["parameters"]["trust_in_us"]
    assert trust == {"value": 0.5, "low": 0.36, "high": 0.64, "provenance": "estimated"}
    assert data["parameters"]["trade_dependence"]["unit"] == "% of exports"


@pytest.mark.slow
@pytest.mark.sample(2)
@pytest.mark.parametrize("file", ["mine.csv", "mine.xlsx"])
def test_unedited_round_trip_changes_no_table(run_cli: RunCli, tmp_path: Path, file: str) -> None:
    run(run_cli, f"countries -o {file}")
    assert "use --force" in run_cli("countries", "-o", file).err
    assert run(run_cli, f"check {file}").out == f"{file} is valid: 0 changed values\n"
    plain = read_manifest(run(run_cli, f"run us_retreat {QUICK}"), tmp_path)
    with_table = run(run_cli, f"run us_retreat --countries {file} --results other {QUICK}")
    assert "no values differ" in with_table.err
    assert read_manifest(with_table, tmp_path)["tables"] == plain["tables"]


@pytest.mark.slow
def test_changes_are_stored_and_repeated_without_the_file(run_cli: RunCli, tmp_path: Path) -> None:
    table = tmp_path / "mine.csv"
    table.write_text("country,trust_in_us\nJapan,0.3\nKorea,0.2..0.4\n")
    assert "Changed: Japan, trust in the US: 0.48 → 0.30" in run(run_cli, "check mine.csv").out
    output = run(run_cli, f"compare status_quo us_retreat --countries mine.csv --set JPN.trust_in_us+=0.1 {QUICK}")
    for overrides in read_manifest(output, tmp_path)["overrides"].values():
        assert overrides[0].items() >= {"path": "countries.JPN.hub_trust", "before": 0.48, "after": 0.4}.items()
    table.unlink()
    study = with_slashes(json.loads(output.out)["path"])
    again = run(run_cli, f"run --from {study} --results again --no-figures --json --workers 1")
    assert "identical to the original" in again.err


@pytest.mark.parametrize(
    ("country", "settings", "expected", "provenance"),
    [
        ("Vietnam", "--set Vietnam.gdp=952.8", 2912, "derived"),  # twice 476.4 and twice 1456
        ("Vietnam", "--set Vietnam.gdp=952.8 --set Vietnam.gdp_ppp=2000", 2000, "changed"),
        ("Vietnam", "--set Japan.gdp=3000", 1456, "published"),
        ("China", "--set China.gdp=9372", 16799, "derived"),  # half of 18744 and half of 33598
    ],
)
def test_purchasing_power_follows_a_new_gdp(
    run_cli: RunCli, country: str, settings: str, expected: float, provenance: str
) -> None:
    data = json.loads(run(run_cli, f"countries {country} {settings} --json").out)
    (shown,) = data["countries"]
    assert shown["parameters"]["gdp_ppp"]["value"] == pytest.approx(expected)
    assert shown["parameters"]["gdp_ppp"]["provenance"] == provenance


def test_added_country_keeps_a_purchasing_power_of_its_own() -> None:
    pakistan = {"name": "Pakistan", "like": "IDN", "near": "IND", "gdp": 300, "gdp_ppp": 1000}
    scenario = {"extends": "status_quo", "countries": {"PAK": pakistan}}
    assert sim.countries(scenario, sets={"PAK.gdp": 600}).loc["PAK", "gdp_ppp"] == 1000


def test_python_shows_the_purchasing_power_that_follows_a_new_gdp() -> None:
    assert sim.countries(sets={"Vietnam.gdp": 952.8}).loc["VNM", "gdp_ppp"] == pytest.approx(2912)


def test_table_that_pandas_saved_with_its_index_is_accepted(run_cli: RunCli, tmp_path: Path) -> None:
    sim.countries()[["trust_in_us"]].assign(trust_in_us=0.3).to_parquet(tmp_path / "mine.parquet")
    run(run_cli, "check mine.parquet")
    (japan,) = json.loads(run(run_cli, "countries Japan --countries mine.parquet --json").out)["countries"]
    assert japan["parameters"]["trust_in_us"]["value"] == 0.3
