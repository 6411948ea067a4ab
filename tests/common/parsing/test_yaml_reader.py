"""The YAML reader: accepted input, rejected input and error locations."""

from __future__ import annotations

import contextlib
import datetime
import inspect
import json
import math
from pathlib import Path
from typing import Any

import pytest
import yaml
from hypothesis import given
from hypothesis import strategies as st

from sim.common.parsing.yaml_reader import LOADERS, MAX_DEPTH, MAX_NODES, parse_yaml, read_yaml
from sim.errors import InputError, SourceLocation


def get_error_message(text: str) -> str:
    with pytest.raises(InputError) as caught:
        parse_yaml(text, "f")
    return str(caught.value)


@pytest.mark.parametrize(
    ("written", "value"),
    [
        ("NO", "NO"),
        ("yes", "yes"),
        ("off", "off"),
        ("true", True),
        ("FALSE", False),
        ("~", None),
        ("null", None),
        ("12:30", "12:30"),
        ("1_000", "1_000"),
        ("1e3", 1000.0),
        ("-.5", -0.5),
        ("1.", 1.0),
        ("010", 10),
        ("+7", 7),
        ("0o17", 15),
        ("0x1F", 31),
        ("0b1", "0b1"),
        ("2026-03-01", datetime.date(2026, 3, 1)),
        ("2026-3-1", "2026-3-1"),
        ("-.inf", -math.inf),
        ("'1'", "1"),
        ('"true"', "true"),
        ("=", "="),
        ("1.2.3", "1.2.3"),
    ],
)
def test_scalars_follow_yaml_1_2(written: str, value: object) -> None:
    found = parse_yaml(f"key: {written}", "f").data["key"]
    assert found == value
    assert type(found) is type(value)


def test_keys_are_always_text_and_aliases_are_expanded() -> None:
    data = parse_yaml("{NO: &x [1, .nan], 2026: *x, true: 3, 2026-01-01: 4}", "f").data
    assert [*data] == ["NO", "2026", "true", "2026-01-01"]
    assert data["2026"][0] == 1
    assert math.isnan(data["NO"][1])


def test_positions_of_keys_values_and_items() -> None:
    tree = parse_yaml("a: 1\nb:\n  - x\n  - {é: 2,   c: three}\n", "f")
    places = {
        path: (entry.key_location, entry.value_location)
        for path in [("b",), ("b", 1), ("b", 1, "c")]
        if (entry := tree.get(path))
    }
    assert places == {
        ("b",): (SourceLocation("f", 2, 1), SourceLocation("f", 3, 3)),
        ("b", 1): (SourceLocation("f", 4, 5), SourceLocation("f", 4, 5)),
        ("b", 1, "c"): (SourceLocation("f", 4, 14), SourceLocation("f", 4, 17)),  # columns count characters, not bytes
    }


@pytest.mark.parametrize(
    ("text", "place", "names"),
    [
        ("# only a comment\n", "f", "empty"),
        ("a: 1\n---\nb: 2\n", "f:2:1", "second YAML document"),
        ("a:\n\tb: 1\n", "f:2:1", "tab"),
        ("a: &x 1\nb: &x 2\n", "f:2:4", "anchor"),
        ("a: 2026-02-30\n", "f:1:4: a", "2026-02-30"),
        ("a: !!python/object:os.system 1\n", "f:1:4: a", "tag"),
        ("a: !x {b: 1}\n", "f:1:4: a", "!x"),
        ("a: !handle!tag 1\n", "f:1:4", "not valid YAML"),
        ("? [a]\n: 1\n", "f:1:3", "key"),
        ("é: é\x07\n", "f:1:5", "control character"),
        ("a: " + "9" * 5000, "f:1:4: a", "too long"),
        ("a: &x [*x]", "f:1:4", "alias"),
        ("a: 1\nb: {c: 1, c: 2}\na: 3\n", "f:2:11: b.c", "line 2\nf:3:1: a"),
    ],
)
def test_errors_have_a_location_and_a_reason(text: str, place: str, names: str) -> None:
    problem = get_error_message(text)
    assert problem.startswith(f"{place}: ")
    assert names in problem


@pytest.mark.parametrize(
    ("text", "place", "names"),
    [
        ("a: [1, 2\nb: 3\n", "2:2", "']', found ':'; '[' is in line 1"),
        ("a: {b: 1]\n", "1:9", "'}', found ']'"),
        ("a: [\n", "2:1", "the end"),
        ("a: [1,,]\n", "1:7", "a value, found ','"),
        ("{a: 1}}\n", "1:7", "the end, found '}'"),
        ("a: 'it's'\n", "1:8", "the end of the line"),
        ("a:\n  b: 1\n c: 2\n", "3:2", "a key in column 1, as in line 1"),
        ("a:\n  - 1\n  b: 2\n", "3:3", "'-' in column 3, as in line 2"),
        ("a: 1\nother words\nb: 2\n", "2:1", "':' after 'other words'"),
        ("a: 'x\nb: 1\n", "1:4", "never closed"),
        ('a: "\\Users"\n', "1:", "single quotes"),
        ("a: b: c\n", "1:5", "':' is not allowed here"),
        ("a: - 1\n", "1:4", "'-' is not allowed here"),
        ("a: @x\n", "1:4", "'@'; put it in quotes"),
        ("a: *.csv\n", "1:4", "'*'; put it in quotes"),
        ("a: 1\nb: *none\n", "2:4", "'none'"),
    ],
)
@pytest.mark.parametrize("loader", LOADERS)
def test_both_parsers_give_the_same_syntax_errors(text: str, place: str, names: str, loader: type[Any]) -> None:
    with pytest.raises(InputError) as caught:
        parse_yaml(text, "f", loader=loader)
    assert str(caught.value).startswith(f"f:{place}")
    assert names in str(caught.value)


def make_recording_loader(loader: type[Any], events: list[yaml.Event]) -> type[Any]:
    """Return a subclass of a PyYAML loader that appends each event that is read from it to `events`."""

    class RecordingLoader(loader):
        def get_event(self) -> yaml.Event:
            events.append(super().get_event())
            return events[-1]

    return RecordingLoader


def test_exponential_aliases_are_rejected_as_soon_as_they_exceed_the_limit() -> None:
    lines = ["a0: &a0 [x, x, x, x, x, x, x, x, x]"]
    lines += [f"a{i}: &a{i} [{', '.join([f'*a{i - 1}'] * 9)}]" for i in range(1, 12)]
    events: list[yaml.Event] = []
    with pytest.raises(InputError, match=f"has more than {MAX_NODES} entries once aliases are expanded$"):
        parse_yaml("\n".join(lines), "f", loader=make_recording_loader(LOADERS[0], events))
    last_line_read = events[-1].start_mark.line + 1
    assert last_line_read == math.ceil(math.log(MAX_NODES, 9))  # line n expands to 9 ** n values


@pytest.mark.slow
@pytest.mark.parametrize(("opening", "column"), [("[", 40), ("{", 40), ("{a: ", 157), ("- ", 79), ("? [", 60)])
@pytest.mark.parametrize("loader", LOADERS)
def test_both_parsers_stop_at_the_nesting_limit(opening: str, column: int, loader: type[Any]) -> None:
    with pytest.raises(InputError, match=f"f:2:{column}: nested more than {MAX_DEPTH} levels deep"):
        parse_yaml("# deep\n" + opening * 500, "f", loader=loader)
    events: list[yaml.Event] = []
    with pytest.raises(InputError, match="nest"):  # the C library may reach its own limit first
        parse_yaml("# deep\n" + opening * 100_000, "f", loader=make_recording_loader(loader, events))
    assert len(events) <= 2 + 2 * MAX_DEPTH  # the starts of the stream and document, then a key and value per level


@pytest.mark.slow
@given(st.text(alphabet="ab:-{}[]&*!#'\",\n \t|>%?0.é~", max_size=40))
def test_any_text_is_read_or_refused_by_both_parsers(text: str) -> None:
    for loader in LOADERS:
        with contextlib.suppress(InputError):
            parse_yaml(text, "f", loader=loader)


@pytest.mark.slow
@given(st.binary(max_size=200))
def test_any_bytes_give_data_or_an_input_error(tmp_path_factory: pytest.TempPathFactory, content: bytes) -> None:
    path = tmp_path_factory.mktemp("bytes") / "f.yaml"
    path.write_bytes(content)
    with contextlib.suppress(InputError):
        read_yaml(path)


_TEXT = st.text(alphabet=st.characters(min_codepoint=32, max_codepoint=0x2FF, exclude_categories=["Cc"]), max_size=8)
_DATA = st.recursive(
    st.none() | st.booleans() | st.integers() | st.floats(allow_nan=False, allow_infinity=False) | _TEXT,
    lambda inner: st.lists(inner, max_size=4) | st.dictionaries(_TEXT.filter(bool), inner, max_size=4),
    max_leaves=12,
)


@pytest.mark.slow
@given(_DATA)
def test_json_is_read_as_json(data: Any) -> None:
    text = json.dumps(data, ensure_ascii=False)
    assert parse_yaml(text, "f").data == json.loads(text)


def test_unreadable_files_are_reported(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    Path("folder").mkdir()
    Path("binary.yaml").write_bytes(b"a: 1\nb: \xff\xfe\n")
    Path("big.yaml").write_bytes(b"# " + b"x" * (10 << 20))
    for name, place in (("absent.yaml", ""), ("folder", ""), ("binary.yaml", ":2:4"), ("big.yaml", ""), ("\0", "")):
        with pytest.raises(InputError) as caught:
            read_yaml(Path(name))
        assert str(caught.value).startswith(f"{name}{place}: ")


def test_byte_order_mark_is_ignored(tmp_path: Path) -> None:
    path = tmp_path / "bom.yaml"
    path.write_bytes(b"\xef\xbb\xbfa: 1\n")
    assert read_yaml(path).data == {"a": 1}


def test_valid_file_is_parsed_in_one_pass() -> None:
    line = "n{}: {{value: 0.5, low: 0.4, high: 0.7, unit: share, year: 2025, source: [x], grade: B, note: why}}\n"
    text = "".join(line.format(index) for index in range(20))
    events: list[yaml.Event] = []
    parse_yaml(text, "f", loader=make_recording_loader(LOADERS[0], events))
    assert len(events) == len(list(yaml.parse(text)))


@pytest.mark.skipif(not yaml.__with_libyaml__, reason="PyYAML was built without its C parser")
def test_c_parser_is_the_default() -> None:
    assert inspect.signature(parse_yaml).parameters["loader"].default is yaml.CSafeLoader
