"""Inputs that are easily misread get a note or an error with a remedy, and their harmless neighbours get none."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

import sim
from sim.cli import main
from sim.errors import InputError
from sim.scenario.comparison.input_warnings import describe_scenario_warnings
from sim.studies.sweeps.plan import SweepCommandLineOverrides
from sim.studies.sweeps.reading.loader import load_scenario_sweep

THREAT = {"type": "tariff", "change": 25, "announced": True}
TABLE = "extends: status_quo\ncountry_table:\n- [country, trust_in_us, working_age_change]\n"


@pytest.fixture(autouse=True)
def _work_in_own_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def list_notes(scenario, *sets):
    loaded = sim.load_scenario(scenario, list(sets))
    return list(describe_scenario_warnings([loaded], loaded.evidence))


def write_file(text):
    Path("mine.yaml").write_text(text, encoding="utf-8")
    return "mine.yaml"


@pytest.mark.parametrize(
    ("fields", "expected"),
    [
        ({"start": 2030, "when": "not member", "countries": ["JPN"]}, "counts only from its start in 2030"),
        ({"start": 2030, "while": "not member", "countries": ["JPN"]}, None),
        ({"start": 2030, "when": "member"}, None),
        ({"while": "posture == hedge"}, "add 'or posture == accommodate'"),
        ({"while": "posture == hedge or posture == accommodate"}, None),
        ({"while": "posture == hedge", "change": -5}, None),
    ],
)
def test_threat_that_does_something_else_than_it_says(fields, expected):
    notes = list_notes({"extends": "asian_nato", "policies": [THREAT | fields]})
    assert [expected in note for note in notes] == ([True] if expected else [])


@pytest.mark.slow
@pytest.mark.parametrize(
    ("path", "values", "expected"),
    [
        ("all.trade_dependence+", "0.1,0.2", "is ambiguous; write +="),
        ("Japan.defence_effort+", "10%,50%", "or *=1.5"),
        ("all.trade_dependence+", "0.5,2", None),
        ("all.trade_dependence", "0.5,5,10", None),
        ("all.trade_dependence+", "0.1%,0.2%", None),
        ("Japan.defence_effort+", "0.5,0.9", None),
        ("Japan.defence_effort+", "1%,2%", None),
        ("Japan.trust_in_us+", "0.1,0.2", None),
    ],
)
def test_shift_in_another_unit_is_refused_alike_in_set_and_vary(evidence, path, values, expected):
    sweep = SweepCommandLineOverrides(scenarios=("status_quo",), vary=(f"{path}={values}",))
    largest = values.rpartition(",")[2]
    for load in (
        lambda: list_notes("status_quo", f"{path}={largest}"),
        lambda: load_scenario_sweep(evidence, sweep).notes,
    ):
        if expected:
            with pytest.raises(InputError, match=re.escape(expected)):
                load()
        else:
            assert not load()


def test_row_of_a_country_that_is_not_simulated_names_the_remedy(capsys):
    file = write_file(TABLE + "- [Cambodia, 0.2, n/a]\n")
    assert main(["check", file]) == 0
    printed = capsys.readouterr()
    assert "--set add+=KHM" in printed.err
    assert "Changed" not in printed.out

    file = write_file(TABLE + "- [Cambodia, 0.2, n/a]\nadd: [Cambodia]\n")
    assert list_notes(file, "add+=Cambodia") == []


@pytest.mark.parametrize(
    ("rows", "expected"),
    [
        ("- [Japan,  , -15.9]\n", "write n/a for an empty cell"),
        ("Japan\t0.30\t-15.9\nTaiwan\t0.25\t\n", r"- \[Japan, 0.30, -15.9\], or save .* countries_file"),
        ("Japan\t0.30\t-15.9", r"- \[Japan, 0.30, -15.9\]"),
        ("- [Japan, +0.1, -15.9]\n", "'\\+0.1' looks like an increase"),
    ],
)
def test_mistake_in_a_table_is_refused_with_a_remedy(rows, expected):
    with pytest.raises(sim.InputError, match=expected) as refused:
        sim.load_scenario(write_file(TABLE + rows))
    assert refused.value.problems[0].address.line == 4


@pytest.mark.parametrize(
    ("settings", "expected"),
    [
        (
            {"policies": [{"id": "b", "type": "formal_pact", "invited": ["AUS", "JPN"]}]},
            r"change it with \{id: pact, \.\.\.\}",
        ),
        ({"add": ["Palau"]}, "gdp: 10"),
    ],
)
def test_error_has_a_hint(settings, expected):
    with pytest.raises(sim.InputError, match=expected):
        sim.load_scenario({"extends": "asian_nato", **settings})
