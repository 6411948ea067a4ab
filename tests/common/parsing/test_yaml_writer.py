"""What the YAML writer writes, the reader reads back with the same types."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from sim.common.parsing.yaml_reader import parse_yaml
from sim.common.parsing.yaml_writer import dump_yaml


@pytest.mark.parametrize("text", ["08", "1e3", "-.5", "0o17", "0x1f", "12e456789012", "2027-01-01", "null", "NO"])
def test_text_that_looks_like_another_type_is_quoted(text):
    assert dump_yaml({"name": text}) == f"name: '{text}'\n"


def test_numbers_and_plain_text_are_not_quoted():
    data = {"runs": 8, "rate": 1e-5, "title": "8 ways", "country": "日本"}
    assert dump_yaml(data) == "runs: 8\nrate: 1.0e-05\ntitle: 8 ways\ncountry: 日本\n"


@given(st.text("0189+-.eEox_", max_size=6) | st.integers() | st.floats(allow_nan=False))
def test_scalar_is_read_back(value):
    read = parse_yaml(dump_yaml({"key": value}), "f").data["key"]
    assert (type(read), read) == (type(value), value)
