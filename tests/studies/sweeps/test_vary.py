"""Test how `--vary` and the shorthands of sweep files become dimensions."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from sim.errors import InputError
from sim.evidence.loader import Evidence
from sim.scenario.files.search import find_scenario_files
from sim.studies.sweeps.plan import PreparedSweep, SweepCommandLineOverrides
from sim.studies.sweeps.reading.loader import load_scenario_sweep, load_sweep_file
from sim.studies.sweeps.reading.saved_file import SWEEP_FILE, render_sweep_files
from sim.studies.sweeps.reading.vary import ValueRange

Read = Callable[..., PreparedSweep]


def prepare(evidence: Evidence, *vary: str, scenario: str = "asian_nato", **options: Any) -> PreparedSweep:
    return load_scenario_sweep(evidence, SweepCommandLineOverrides(scenarios=(scenario,), vary=vary, **options))


@pytest.mark.parametrize(
    ("text", "values"),
    [
        ("0:50", [0, 10, 20, 30, 40, 50]),
        ("0:40", [0, 10, 20, 30, 40]),
        ("0.2:0.8", [0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8]),
        ("-0.4:0.4", [-0.4, -0.2, 0, 0.2, 0.4]),
        ("0.13:0.97", [0.13, 0.2, 0.4, 0.6, 0.8, 0.97]),
        ("0:50:25", [0, 25, 50]),
        ("0:50:20", [0, 20, 40, 50]),
        ("0.1:0.4:0.1", [0.1, 0.2, 0.3, 0.4]),
    ],
)
def test_range_has_round_values_and_both_ends(text: str, values: list[float]) -> None:
    assert ValueRange.parse(text).list_values() == values


@pytest.mark.parametrize(
    ("argument", "path", "values"),
    [
        ("tariff", "policies.tariff.rate", (0, 10, 20, 30, 40, 50)),
        ("tariff=0%:20%:10%", "policies.tariff.rate", (0, 10, 20)),
        ("Japan.trust_in_us=20%, 50%", "countries.JPN.hub_trust", (0.2, 0.5)),
        ("pact.quorum", "policies.pact.quorum", (2, 3)),
        ("pact.start=2027:2029", "policies.pact.start", (2027, 2028, 2029)),
        ("pact.in_force", "policies.pact.in_force", (False, True)),
        ("pact.duty=consult,article 5", "policies.pact.duty", ("consult", "article 5")),
        ("pact.defends=[],[TWN]", "policies.pact.defends", ((), ("TWN",))),
    ],
)
def test_argument_becomes_a_dimension(argument: str, path: str, values: tuple[Any, ...], evidence: Evidence) -> None:
    (dimension,) = prepare(evidence, argument).plan.dimensions
    assert (dimension.path, dimension.values) == (path, values)


def test_parameter_alone_spans_its_range_in_the_evidence(evidence: Evidence) -> None:
    trust = evidence.countries["JPN"].parameters["hub_trust"]
    plan = prepare(evidence, "Japan.trust_in_us").plan
    assert (plan.dimensions[0].values[0], plan.dimensions[0].values[-1]) == (trust.low, trust.high)
    assert plan.countries == ("JPN",)


@pytest.mark.slow
def test_default_number_of_runs_falls_with_the_number_of_points(evidence: Evidence) -> None:
    grids = (["tariff=0:50"], ["tariff=0:50", "all.trust_in_us=0.2,0.5,0.8"], ["all.trust_in_us=0:1:0.01"])
    assert [prepare(evidence, *vary).plan.replicates for vary in grids] == [1000, 500, 100]


@pytest.mark.parametrize(
    ("argument", "fragment"),
    [
        ("tariff=25", "at least two values"),
        ("tariff=50:0", "LOW less than HIGH"),
        ("tariff=0:50:60", "the third number is the step"),
        ("tariff=0:50:0.001", "use a larger step"),
        ("tariff=0:x", "expected LOW:HIGH"),
        ("tariff=0,[5", "expected LOW:HIGH"),
        ("pact.start=2027-01-01:2033-01-01", "a range takes numbers"),
        ("pact.start=2027-01-01:2033-01-01", "to sweep dates or words, list them"),
        ("pact.start=2027-01-01,2027-02-30", "'2027-02-30' is not a valid date"),
        ("pact.quorum=2:1e308", "out of range"),
        pytest.param(f"tariff=0,{10**329}", "330 digits is too large", id="huge in a list"),
        pytest.param(f"tariff=0:{10**329:_}", "must be finite", id="huge in a range"),
        pytest.param(f"tariff=0,{10**329:_}", "number", id="huge with separators"),
        ("all.trust_in_us=0,2:0,8", "write decimals with a point"),
        ("all.trust_in_us=20:80", "20 is out of range"),
        ("KOR.gdp*", "give the changes after *="),
        ("KOR.gdp=*1,2", "did you mean 'KOR.gdp*=1,2'"),
        ("KOR.gdp/=0,1", "cannot divide by zero"),
        ("Japan.trust_in_us-=0,0.9", "out of range"),
        ("pact.invited", "has no default range"),
        ("Japan.trust_in_ys", "did you mean"),
        ("=0:1", "must start with a parameter"),
    ],
)
def test_invalid_argument_is_quoted_in_the_error(argument: str, fragment: str, evidence: Evidence) -> None:
    with pytest.raises(InputError) as caught:
        prepare(evidence, argument)
    assert str(caught.value).startswith(f"--vary {argument}: ")
    assert fragment in str(caught.value)


@pytest.mark.slow
def test_file_needs_no_design_and_accepts_short_forms(read: Read) -> None:
    long_form = read("levers: {policies.tariff.rate: [0, 25, 50]}\ndesign: {type: grid}").plan
    for design in ("", "design: grid"):
        assert read(f"levers:\n  tariff: 0:50:25\n{design}").plan.fingerprint == long_form.fingerprint


def test_argument_adds_or_replaces_a_dimension_of_a_file(read: Read) -> None:
    text = "uncertainties: {parameters.heed: evidence}\ndesign: {type: latin_hypercube, points: 4}"
    tariff, heed = read(text, vary=("heed=1:2", "tariff=0:50")).plan.dimensions
    assert (tariff.role, tariff.low, tariff.high) == ("lever", 0, 50)
    assert (heed.role, heed.low, heed.high) == ("uncertainty", 1, 2)


def assert_saved_file_repeats(sweep: PreparedSweep, folder: Path, evidence: Evidence) -> None:
    for name, text in render_sweep_files(sweep).items():
        (folder / name).write_text(text, encoding="utf-8")
    plan = load_sweep_file(folder / SWEEP_FILE, evidence, SweepCommandLineOverrides()).plan
    for field in ("bases", "dimensions", "digest", "outcomes", "countries", "years", "show", "replicates", "seed"):
        assert getattr(plan, field) == getattr(sweep.plan, field), field


@pytest.mark.slow
@pytest.mark.parametrize("name", ["pact_or_network", "disputed_numbers"])
def test_saved_file_repeats_a_built_in_sweep(name: str, evidence: Evidence, tmp_path: Path) -> None:
    changes = SweepCommandLineOverrides(sets=("KOR.trade_dependence*=0.5",), show=("alignment.Korea",), seed=7)
    assert_saved_file_repeats(
        load_sweep_file(find_scenario_files("sweeps")[name], evidence, changes), tmp_path, evidence
    )


def test_saved_file_repeats_a_table_design(read: Read, evidence: Evidence, tmp_path: Path) -> None:
    (tmp_path / "points.csv").write_text("tariff,JPN.trust_in_us\n10,0.3\n,\n12.5,\n", encoding="utf-8")
    sweep = read("levers: {tariff: , JPN.trust_in_us: }\ndesign: {type: table, file: points.csv}")
    (tmp_path / "points.csv").unlink()
    assert_saved_file_repeats(sweep, tmp_path, evidence)


@pytest.mark.slow
def test_saved_file_repeats_a_historical_scenario(evidence: Evidence, tmp_path: Path) -> None:
    assert_saved_file_repeats(prepare(evidence, "heed=1,2", scenario="eastern_flank_2014"), tmp_path, evidence)
