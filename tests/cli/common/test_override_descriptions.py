"""Test what the commands say about overridden values."""

from __future__ import annotations

import json

import pytest

import sim

QUICK = ("--runs", "3", "--until", "2029", "--no-figures")


def read_text(output) -> str:
    assert output.code == 0, output.err
    return " ".join(output.out.split())


@pytest.mark.slow
@pytest.mark.sample(3)
@pytest.mark.parametrize(
    ("scenario", "override", "line"),
    [
        ("status_quo", "Japan.tariff=10", "sets its tariffs on Japan at 10% (13.1% in 2026)."),
        (
            "status_quo",
            "tariff-=30",
            "lowers its tariffs on the region by 30 points (rate in 2026: 5.5\N{EN DASH}15.3%)",
        ),
        (
            "status_quo",
            "Japan.trust_in_us=0.3",
            "Japan, trust in the US: 0.48 → 0.30 (usually drawn from 0.15 to 0.65)",
        ),
        ("status_quo", "Japan.trust_in_us+=0.1", "Japan, trust in the US: 0.48 → 0.58 (range 0.25 to 0.75)"),
        ("status_quo", "allies.defence_effort=3.5", "The allies, defence spending: 1.3 to 2.6 → 3.5% of GDP"),
    ],
)
def test_opening_gives_the_old_and_the_new_value(run_cli, scenario: str, override: str, line: str) -> None:
    assert line in read_text(run_cli("run", scenario, "--set", override, *QUICK))


@pytest.mark.slow
def test_exception_to_a_scenarios_tariff_is_stated_once_beside_it(run_cli) -> None:
    screen = read_text(run_cli("run", "tariffs_rise", "--set", "Japan.tariff=0", *QUICK))
    assert "by 15 points" in screen
    assert "sets its tariffs on Japan at 0%" in screen
    assert "Changed:" not in screen


@pytest.mark.slow
@pytest.mark.sample(4)
@pytest.mark.parametrize(
    ("override", "lines"),
    [
        ("Japan.trust_in_us=0.3", ["Japan, trust in the US: 0.48 → 0.30 (usually drawn from 0.15 to 0.65)"]),
        (
            "all.trust_in_us=0.3",
            ["All countries, trust in the US: 0.22 to 0.64 → 0.30", "Vietnam, trust in the US: 0.38 → 0.30"],
        ),
        (
            "all.trust_in_us*=0.5",
            ["Australia, trust in the US: 0.56 → 0.28", "Vietnam, trust in the US: 0.38 → 0.19"],
        ),
        ("tariff=10", ["Japan, US tariff: 13.1% → 10% from 2027", "Vietnam, US tariff: 13.8% → 10% from 2027"]),
    ],
)
def test_every_output_lists_each_country_in_the_same_words(run_cli, tmp_path, override: str, lines: list[str]) -> None:
    details = read_text(run_cli("run", "status_quo", "--set", override, *QUICK, "--details"))
    (summary,) = tmp_path.glob("results/*/summary.md")
    checked = read_text(run_cli("check", "status_quo", "--set", override))
    for text in (details, " ".join(summary.read_text(encoding="utf-8").split()), checked):
        assert [line for line in lines if f"Changed: {line}" not in text] == []


@pytest.mark.slow
def test_summary_and_manifest_have_the_rate_paid(run_cli, tmp_path) -> None:
    output = run_cli("run", "car_tariffs", "--set", "Japan.tariff=25", *QUICK, "--json")
    folder = tmp_path / json.loads(output.out)["path"]
    assert "Changed: Japan, US tariff: 17.35% → 29.25% from 2027" in (folder / "summary.md").read_text(encoding="utf-8")
    overrides = json.loads((folder / "manifest.json").read_text(encoding="utf-8"))["overrides"]["car_tariffs"]
    assert overrides[0]["effect"]["values"] == {"JPN": {"before": [17.35] * 3, "after": [29.25] * 3}}


@pytest.mark.slow
@pytest.mark.release
def test_run_and_sweep_report_the_mode_and_the_replaced_range(run_cli, tmp_path) -> None:
    (tmp_path / "mine.yaml").write_text("extends: asian_nato\ncountries: {Japan: {trust_in_us: 0.4}}\n", "utf-8")
    for command in (("run", "mine.yaml"), ("sweep", "asian_nato", "--vary", "Japan.trust_in_us=0.2,0.5")):
        text = read_text(run_cli(*command, *QUICK, "--details"))
        assert "Treated as a what-if" in text
        assert "Japan, trust in the US: the same in every run" in text


@pytest.mark.slow
def test_repeat_with_another_value_keeps_before_and_after_apart(run_cli) -> None:
    read_text(run_cli("compare", "status_quo", "--set", "Japan.trust_in_us=0.3", *QUICK))
    output = run_cli("run", "--from", "latest", "--set", "Japan.trust_in_us=0.1", "--no-figures")
    assert "changes only the second scenario" in output.err
    assert "before and after: 12 countries" in read_text(output)
    assert "Japan, trust in the US: 0.48 → 0.10" in read_text(output)


@pytest.mark.slow
def test_countries_shows_todays_tariff(run_cli) -> None:
    assert " tariff 13.1 fixed % " in read_text(run_cli("countries", "Japan"))
    assert "US tariffs in 2027: Japan 13.1% → 10%" in read_text(run_cli("countries", "--set", "Japan.tariff=10"))
    (japan,) = json.loads(run_cli("countries", "Japan", "--json").out)["countries"]
    assert japan["tariff"] == 13.1


@pytest.mark.slow
def test_tidy_table_has_each_runs_clipped_value(caplog) -> None:
    study = sim.compare("status_quo", sets=["Japan.trust_in_us-=0.3", "heed*=0.5"], replicates=30, until=2028)
    assert "clipped to the limit of 0 in some runs for Japan" in caplog.text
    tidy = study.table("tidy")
    before, after = (tidy[tidy["scenario"] == name].reset_index() for name in study.scenarios)
    expected = (before["countries.JPN.hub_trust"] - 0.3).clip(0)
    assert after["countries.JPN.hub_trust"].to_list() == pytest.approx(expected.to_list())
    assert 0 < (expected == 0).sum() < 30
    assert after["parameters.heed"].to_list() == pytest.approx((before["parameters.heed"] / 2).to_list())
