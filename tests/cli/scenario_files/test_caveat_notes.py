"""Every command says what a setting does instead of what it suggests."""

from __future__ import annotations

import pytest

QUICK = ("--runs", "2", "--no-figures", "--workers", "1", "--until", "2031")


def read(result) -> str:
    assert result.code == 0, result.err
    return " ".join(f"{result.out} {result.err}".split())


@pytest.mark.slow
def test_a_sweep_reports_the_caveats_of_its_points(run_cli) -> None:
    both = ("--set", "Japan.median_age=35", "--vary", "Japan.working_age_change=0,5")
    text = read(run_cli("sweep", "asian_nato", *both, "--vary", "pact.end=2029,2031", *QUICK))
    assert "policies.pact.end ends only the offer" in text
    assert "and pact.end=2029)" in text


def test_check_shows_the_tariff_that_an_exempt_country_pays(run_cli) -> None:
    tariff = "policies.duty={type: tariff, change: 25, exempt: {ally: 1}}"
    text = read(run_cli("check", "status_quo", "--set", tariff))
    assert "Japan 13.1% → 13.1% (exempt as ally, otherwise 38.1%)" in text
    assert "India 12% → 37%," in text
    assert "Japan 13.1% → 28.1% (13.1% in the pact)" in read(run_cli("check", "asian_nato_members_exempt"))


@pytest.mark.slow
@pytest.mark.sample(4)
@pytest.mark.parametrize(
    ("country", "setting", "expected"),
    [
        ("Korea", "pact.quorum=2", "South Korea is not invited to the pact, so it cannot join."),
        ("Korea", "pact.open_to=[KOR]", "may join only once it is in force."),
        ("Japan", "pact.start=2029", "Japan is not invited to the pact until 2029."),
        ("Japan", "pact.quorum=2", ""),
    ],
)
def test_explain_says_that_a_country_is_not_invited(run_cli, country, setting, expected) -> None:
    text = read(run_cli("explain", "asian_nato", country, "--year", "2027", "--set", setting, *QUICK))
    assert expected in text
    assert ("not invited" in text) == bool(expected)
