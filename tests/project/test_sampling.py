"""Every case of a sampled test has its stage, and four releases run all generated cases."""

import json

import pytest
import sampling

CASES = """
import pytest

@pytest.mark.{marker}(5)
@pytest.mark.parametrize("number", range(20))
def test_case(number): ...
"""


@pytest.fixture
def select(pytester):
    """A function that returns the cases that a version runs for each change, and those that its release adds."""

    def select_cases(marker, version):
        items = pytester.getitems(CASES.format(marker=marker))
        sampling.mark_samples(items, version)
        marks = {item.callspec.params["number"]: {mark.name for mark in item.iter_markers()} for item in items}
        usual = [number for number in marks if "release" not in marks[number]]
        return usual, [number for number in marks if number not in usual and "other_quarter" not in marks[number]]

    pytester.makeini("[pytest]\nmarkers =\n  sample\n  generated\n  release\n  other_quarter")
    return select_cases


def test_release_runs_all_listed_cases(select):
    usual, added = select("sample", "0.20.0")
    assert usual == [0, 5, 10, 15]
    assert len(added) == 16


def test_four_releases_run_each_generated_case_once(select):
    usual, added = zip(*(select("generated", f"0.{minor}.0") for minor in range(20, 24)), strict=True)
    assert usual == (usual[0],) * 4
    assert list(map(len, added)) == [4] * 4
    assert sorted(sum(added, usual[0])) == list(range(20))


def test_page_has_changed_unless_its_digest_is_recorded(tmp_path, monkeypatch):
    monkeypatch.setattr(sampling, "ROOT", tmp_path)
    monkeypatch.setattr(sampling, "CHECKED", tmp_path / "checked.json")
    sampling.CHECKED.write_text(json.dumps(dict.fromkeys(["same.md", "edited.md"], "ba7816bf8f01")))  # SHA-256 of abc
    pages = {"same.md": "abc", "edited.md": "abd", "new.md": "abc"}
    for name, text in pages.items():
        (tmp_path / name).write_text(text)
    assert list(map(sampling.has_changed, pages)) == [False, True, True]
