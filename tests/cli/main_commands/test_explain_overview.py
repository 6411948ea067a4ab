"""Test that `explain` answers on one screen, and gives the rest with `--details`."""

from __future__ import annotations

import pytest

import sim
from sim.output.shared.terminal_layout import SCREEN_WIDTH

SCREEN_LINES = 45
QUICK = ("--runs", "4", "--until", "2028", "--no-figures")
MANY_CHANGES = ("--set", "add=[BRN,KHM,LAO,MMR,MNG,PNG]", "--set", "all.trust_in_us=0.4", "--set", "tariff=20")
RELEASE = pytest.mark.release


@pytest.mark.slow
@pytest.mark.parametrize(
    ("arguments", "answer", "detail"),
    [
        (("Japan", "--against", "status_quo"), "Japan's alignment in 2028", "choice probability"),
        pytest.param(("Indonesia",), "Indonesia hedges", "Alignment and its drivers", marks=RELEASE),
        pytest.param(
            ("Japan", "--against", "asian_nato_with_tariffs", *MANY_CHANGES),
            "Japan's alignment in 2028",
            "Mongolia, trust in the US",
            marks=RELEASE,
        ),
        pytest.param(
            ("all", "--against", "status_quo", *MANY_CHANGES), "alignment in 2028", "Base year", marks=RELEASE
        ),
        pytest.param(("all", *MANY_CHANGES), "The most common", "Base year", marks=RELEASE),
    ],
)
def test_overview_fits_one_screen_and_leads_with_the_answer(run_cli, arguments, answer: str, detail: str) -> None:
    output = run_cli("explain", "asian_nato", *arguments, *QUICK)
    assert output.code == 0, output.err
    lines = output.out.splitlines()
    assert len(lines) <= SCREEN_LINES + 2 * ("identical" in lines[0])  # two lines say why runs can be identical
    assert max(len(line) for line in lines if not line.startswith("Saved:")) <= SCREEN_WIDTH
    assert answer in lines[0 if "--against" in arguments or "all" not in arguments else lines.index("") + 1]
    assert detail not in output.out
    assert run_cli("results", "latest").out == output.out

    details = run_cli("results", "latest", "--details").out
    heading, _, tables = output.out.partition("Saved:")[0].partition("\n\n")
    assert details.startswith(heading.partition("Changed:")[0])  # the details list every change
    assert tables in details
    assert detail in details


@pytest.mark.slow
def test_posture_that_is_not_the_best_is_explained_by_slow_change(run_cli) -> None:
    output = run_cli("explain", "status_quo", "Thailand", "--runs", "20", "--no-figures", "--details")
    text = " ".join(output.out.split())
    assert "below the best alternative" in text
    assert "It starts in this posture, and postures change slowly." in text

    screen = output.out.partition("not a forecast")[0]
    assert screen.startswith("Thailand hedges in ")
    assert "Thailand hedges in 2026, so the model assumes" in screen
    terms = sim.open_study("latest").terms()
    (row,) = [line for line in screen.splitlines() if line.startswith("Security")]
    assert row.split() == ["Security", f"{terms.loc['security', 'network'] - terms.loc['security', 'hedge']:+.2f}"]


@pytest.mark.slow
def test_runs_with_a_conquest_are_counted(run_cli) -> None:
    output = run_cli("explain", "taiwan_attacked", "Taiwan", "--runs", "10", "--until", "2030", "--no-figures").out
    assert "is conquered in" in output
    assert "under Taiwan is attacked: 10 runs" in output
