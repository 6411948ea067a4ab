"""An attribute that a study lacks suggests the right one."""

import copy

import pytest

import sim


@pytest.fixture(scope="module")
def store():
    return sim.run("status_quo", runs=2, until=2027).store


@pytest.mark.parametrize(
    ("kind", "name", "advice"),
    [
        ("Study", "summary", "print(study) shows its summary"),
        ("Study", "to_dataframe", "did you mean 'table'?"),
        ("Study", "level", "did you mean 'levels'?"),
        ("Study", "save", "did you mean 'to_folder'?"),
        ("Comparison", "summary", "did you mean 'in_short'?"),
        ("Comparison", "to_dataframe", "did you mean 'differences'?"),
        ("Sweep", "to_dataframe", "did you mean 'to_frame'?"),
        ("Sweep", "summary", "print(study) shows its summary"),
        ("Explanation", "summary", "did you mean 'answer'?"),
    ],
)
def test_error_suggests_an_attribute(store, kind, name, advice):
    with pytest.raises(AttributeError) as error:
        getattr(getattr(sim, kind)(store), name)
    assert str(error.value).startswith(f"'{kind}' object has no attribute '{name}'; {advice}")


def test_python_protocols_keep_working(store):
    study = sim.Study(store)
    assert not any(hasattr(study, name) for name in ("summary", "_repr_png_", "__array__"))
    assert copy.copy(study).scenarios == ("status_quo",)


def test_error_within_a_property_is_not_hidden():
    with pytest.raises(AttributeError, match="no attribute 'store'"):
        _ = sim.Study.__new__(sim.Study).manifest
