"""Test the formatting of input errors and the suggestion of valid names."""

from __future__ import annotations

import pytest

from sim.errors import InputError, InputProblem, SourceLocation, format_key_path, suggest_similar_name


def test_problems_are_sorted_and_deduplicated() -> None:
    late, early = (InputProblem(SourceLocation("a", line, 1), "p", "wrong") for line in (10, 9))
    error = InputError([late, early, late])
    assert error.problems == (early, late)
    assert str(error) == "a:9:1: p: wrong\na:10:1: p: wrong"
    assert (
        str(InputProblem(SourceLocation("x.yaml"), "", "is empty", "full")) == "x.yaml: is empty; did you mean 'full'?"
    )


@pytest.mark.parametrize(
    ("path", "text"),
    [((), ""), (("a",), "a"), (("policies", 0, "rate"), "policies[0].rate"), (("a", 1, 2), "a[1][2]")],
)
def test_format_key_path(path: tuple[str | int, ...], text: str) -> None:
    assert format_key_path(path) == text


@pytest.mark.parametrize(
    ("written", "meant"),
    [("us_trust", "hub_trust"), ("JPNN", "JPN"), ("jpn", "JPN"), ("TARIFF", "tariff"), ("zebra", None), ("", None)],
)
def test_suggest_name_ignores_case(written: str, meant: str | None) -> None:
    assert suggest_similar_name(written, ["hub_trust", "JPN", "KOR", "tariff"]) == meant


@pytest.mark.parametrize(
    ("written", "name"),
    [
        ("agents", "events"),
        ("US", "AUS"),
        ("revisionist", "economist"),
        ("countries.JPN.foo", "countries.JPN.gdp"),
        ("us_bases", "hub_tariff"),
        ("population", "polarisation"),
    ],
)
def test_loose_resemblance_gives_no_suggestion(written: str, name: str) -> None:
    assert suggest_similar_name(written, [name]) is None


@pytest.mark.parametrize(
    ("written", "name"),
    [("JNP", "JPN"), ("allied", "ally"), ("Phillipines", "Philippines"), ("median_age_years", "median_age")],
)
def test_typing_errors_and_other_endings_give_a_suggestion(written: str, name: str) -> None:
    assert suggest_similar_name(written, [name, "other"]) == name
