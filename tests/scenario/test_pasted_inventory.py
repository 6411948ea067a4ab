"""Every example in a message is named by a test that pastes it: one of the files `test_pasted_*.py`."""

from __future__ import annotations

import ast
import re
from pathlib import Path

import pytest

import sim

TESTS = Path(__file__).parents[1]
VALUE = "\N{HORIZONTAL ELLIPSIS}"
"""Stands for the part of an f-string that is computed."""

CUE = r"(?:such as|as in|for example(?: with)?|e\.g\.):?"
EXAMPLE = re.compile(rf"""((?:\S+ )?{CUE}) (?:--\w+ )?('.+?'|".+?"|`.+?`|{{.+?}}|\[.+?\]|[^\s;]+)""")
PROSE = {
    "a",
    "the",
    "force",
    "line",
    "paths",
    "compare",
    "that",
    "--set",
    "(repeatable)",
    "NATO",
    "Noto",
    "{scenario}",
    "2-5",
}
"""What follows a cue that introduces nothing to type."""


def iter_texts(node):
    """Yield the strings in a syntax tree, except docstrings."""
    if isinstance(node, ast.JoinedStr):
        yield "".join(part.value if isinstance(part, ast.Constant) else VALUE for part in node.values)
    elif isinstance(node, ast.Constant):
        yield str(node.value)
    elif not (isinstance(node, ast.Expr) and isinstance(node.value, ast.Constant)):
        for child in ast.iter_child_nodes(node):
            yield from iter_texts(child)


def list_examples(source):
    """Return the examples in a module. One that is computed is known by the words that lead to it."""
    examples = []
    for text in iter_texts(ast.parse(source)):
        for opening, example in EXAMPLE.findall(text):
            examples.append(opening.replace(VALUE, "") if VALUE in example else example.strip("'\"`").rstrip(".,]"))
    return [example for example in examples if example not in PROSE]


def test_examples_are_found_in_messages_alone():
    source = '''
"""A docstring, such as this."""
fixed = "give a range, such as '0 to 1'; as in NATO"
computed = f"add the sign, as in {value}%"
'''
    assert list_examples(source) == ["0 to 1", "sign, as in"]


@pytest.mark.slow
def test_every_example_is_named_by_a_test():
    tests = "".join(file.read_text("utf-8") for file in TESTS.rglob("test_pasted_*.py") if file != Path(__file__))
    tests = tests.replace("\\", "")  # as in a regular expression
    sources = {file: file.read_text("utf-8") for file in Path(sim.__file__).parent.rglob("*.py")}
    examples = [(file.name, example) for file, text in sources.items() for example in list_examples(text)]
    assert len(examples) > 50
    assert [(name, example) for name, example in examples if example not in tests] == []
