"""The file of a unit of work holds its results exactly, and damage is noticed."""

from __future__ import annotations

from contextlib import suppress

import numpy as np
import pytest

from sim.studies.sweeps.execution.unit_file import UnitResults, decode_unit, encode_unit

pytestmark = pytest.mark.parametrize("transposed", [False, True])


def make_results(n_columns: int, n_worlds: int) -> UnitResults:
    random = np.random.default_rng([n_columns, n_worlds])
    values = random.normal(size=(n_worlds, n_columns)).T
    failed = random.random(n_worlds) < 0.2
    values[:, failed] = np.nan
    errors = np.where(failed, 'ValueError: "日本"\nfailed', None)
    columns = tuple(f"outcome.{index}" for index in range(n_columns))
    return UnitResults(columns, values, errors, {"unit": "3", "plan": "abc"})


@pytest.mark.slow
@pytest.mark.parametrize("shape", [(1, 1), (3, 40), (788, 1), (1100, 2048)])
def test_results_are_restored(transposed: bool, shape: tuple[int, int]) -> None:
    results = make_results(*shape)
    restored = decode_unit(encode_unit(results, transposed=transposed))
    assert (restored.columns, restored.labels) == (results.columns, results.labels)
    assert restored.errors.tolist() == results.errors.tolist()
    np.testing.assert_array_equal(restored.values, results.values)


def test_truncated_file_is_refused(transposed: bool) -> None:
    content = encode_unit(make_results(3, 40), transposed=transposed)
    for length in range(0, len(content), 50):
        with pytest.raises(ValueError, match="Parquet"):
            decode_unit(content[:length])


def test_changed_byte_never_changes_a_value(transposed: bool) -> None:
    results = make_results(3, 40)
    content = encode_unit(results, transposed=transposed)
    for position in range(0, 1000, 7):  # the pages of values
        damaged = bytearray(content)
        damaged[position] ^= 0x10
        with suppress(ValueError):
            np.testing.assert_array_equal(decode_unit(bytes(damaged)).values, results.values)
