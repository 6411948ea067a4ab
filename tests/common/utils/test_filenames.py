"""Tests of turning text into file names."""

from __future__ import annotations

import re

import pytest
from hypothesis import given
from hypothesis import strategies as st

from sim.common.utils.filenames import make_safe_file_names


@pytest.mark.parametrize(
    ("text", "name"),
    [
        ("votes-a: what? <b>", "votes-a_ what_ _b_"),
        ("a/b\\c", "a_b_c"),
        ("ends. .", "ends"),
        ("CON", "CON_"),
        ("nul.backup", "nul_.backup"),
        ("falcon", "falcon"),
        ("한국", "한국"),
        ("...", "_"),
    ],
)
def test_name_is_valid_on_windows(text: str, name: str) -> None:
    assert make_safe_file_names([text]) == {text: name}


def test_names_that_differ_only_in_case_are_numbered() -> None:
    assert [*make_safe_file_names(["Mine", "mine", "MINE", "yours"]).values()] == ["Mine", "mine-2", "MINE-3", "yours"]


@given(st.lists(st.text(max_size=300), unique=True, max_size=5))
def test_any_texts_get_unique_valid_names(texts: list[str]) -> None:
    names = [*make_safe_file_names(texts).values()]
    assert len({name.casefold() for name in names}) == len(texts)
    assert all(0 < len(name.encode()) <= 200 and not re.search(r'[<>:"/\\|?*\x00-\x1f]|[ .]$', name) for name in names)
