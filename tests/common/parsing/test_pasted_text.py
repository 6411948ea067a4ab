"""YAML with invisible or look-alike characters is read as it looks, or the message names the character."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from sim.common.parsing.yaml_reader import LOADERS, parse_yaml, read_yaml
from sim.errors import InputError

pytestmark = pytest.mark.parametrize("loader", LOADERS)

SCENARIO = """\
title: Pasted
extends: status_quo  # a comment
add: [BRN, KHM]
policies:
  - type: tariff
    change: 25
  - {type: dialogue, start: "2028"}
question: >-
  Why?
"""


@pytest.mark.parametrize("space", ["\u00a0", "\u202f", "\u3000"])
def test_unicode_space_reads_like_a_space(loader: Any, space: str) -> None:
    text = SCENARIO.replace("a comment", "comment")
    expected = parse_yaml(text, "f").data
    assert parse_yaml(text.replace(" ", space), "f", loader=loader).data == expected
    assert parse_yaml(text.replace("\n", f"{space}\n").replace(f"?{space}", "?"), "f", loader=loader).data == expected
    for position in (k for k, character in enumerate(text) if character == " "):
        pasted = text[:position] + space + text[position + 1 :]
        assert parse_yaml(pasted, "f", loader=loader).data == expected


@pytest.mark.slow
@pytest.mark.parametrize("invisible", ["\u200b", "\u202a", "\ufeff"])
def test_zero_width_character_is_ignored_outside_quotes(loader: Any, invisible: str) -> None:
    text = SCENARIO.replace('"', "")
    expected = parse_yaml(text, "f").data
    assert parse_yaml(f'a:{invisible} "b{invisible}"', "f", loader=loader).data == {"a": f"b{invisible}"}
    for position in range(len(text)):
        pasted = text[:position] + invisible + text[position:]
        assert parse_yaml(pasted, "f", loader=loader).data == expected


@pytest.mark.parametrize(
    "title", ["Et si\u00a0?", "Note:\u00a0this", "Plan\u00a0#3", "日本\u3000韓国", "\U0001f468\u200d\U0001f4bb"]
)
def test_text_stays_as_written(loader: Any, title: str) -> None:
    text = f'a: {title}\nb: "{title}"\nc: |-\n  {title}\n'
    assert parse_yaml(text, "f", loader=loader).data == {"a": title, "b": title, "c": title}


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("title\uff1aPasted\nextends: x\n", "f:1:6: found U+FF1A (fullwidth colon); type ':'"),
        ("title: x\nreplicates\uff1a20\n", "f:2:11: found U+FF1A"),
        ("title: \u201cAsia: a pact\u201d\n", "f:1:8: found U+201C (left double quotation mark); type a straight"),
        ("policies:\n  \u2013 type: tariff\n    change: 25\n", "f:2:3: found U+2013 (en dash); type '-'"),
        ("policies:\n  \u2022 type: tariff\n    change: 25\n", "f:2:3: found U+2022 (bullet)"),
        ("a: {type: tariff\uff0cchange: 25}\n", "f:1:17: found U+FF0C"),
        ("title: One\u2028two\nextends: x\n", "f:1:11: found U+2028 (line separator)"),
        ("title: One\x0btwo\n", "f:1:11: contains the control character U+000B"),
        ("title:\u00a0x\nadd: [a, b\n", "expected ',' or ']'"),
    ],
)
def test_message_names_the_cause_and_its_place(loader: Any, text: str, message: str) -> None:
    with pytest.raises(InputError) as caught:
        parse_yaml(text, "f", loader=loader)
    assert message in str(caught.value)


def test_utf16_file_is_read(loader: Any, tmp_path: Path) -> None:
    (tmp_path / "f.yaml").write_text(SCENARIO, encoding="utf-16", newline="\r\n")
    assert read_yaml(tmp_path / "f.yaml").data == parse_yaml(SCENARIO, "f", loader=loader).data
