"""Text that users read avoids retired phrases. Docstrings and comments are not checked."""

from __future__ import annotations

import ast
import csv
import re
from collections.abc import Iterator
from pathlib import Path

import pytest
from page_texts import find_script_literals

import sim
from sim.extras.web.explorer.translations import TRANSLATIONS_FILE

PACKAGE = Path(sim.__file__).parent

RETIRED_PHRASES = re.compile(
    r"(?:worlds?|cases) (?:in|of) 100|(?:in|of) 100 worlds|% of (?:the )?worlds|[\d}] in 100\b"
    r"|beyond chance|(?:own|same|may be) luck|[\d}]\s%(?![}sd])",
    re.IGNORECASE,
)

INPUT_SYNTAX = {"sim/common/parsing/csv_reader.py", "sim/extras/web/explorer/translations.py"}
"""Modules whose literals describe input, which may have a space before the per cent sign."""


def iter_python_strings(source: str) -> Iterator[str]:
    """Yield the string literals of a module other than docstrings, with `{}` for each field of an f-string."""
    pending: list[ast.AST] = [ast.parse(source)]
    while pending:
        match node := pending.pop():
            case ast.Expr(value=ast.Constant()):
                continue
            case ast.Constant(value=str(text)):
                yield text
            case ast.JoinedStr(values=parts):
                yield "".join(str(part.value) if isinstance(part, ast.Constant) else "{}" for part in parts)
                pending += [part for part in parts if not isinstance(part, ast.Constant)]
            case _:
                pending += ast.iter_child_nodes(node)


def iter_user_texts() -> Iterator[tuple[str, str]]:
    """Yield the location and content of every text that the program can show."""
    for path in PACKAGE.rglob("*.py"):
        name = path.relative_to(PACKAGE.parent).as_posix()
        source = path.read_text(encoding="utf-8")
        # Parsing every module would be slow.
        if name not in INPUT_SYNTAX and re.search(r"100|worlds|chance|luck|\s%", source):
            yield from ((name, text) for text in iter_python_strings(source))
    for path in (*PACKAGE.rglob("*.j2"), *(PACKAGE.parent / "scenarios").rglob("*.yaml")):
        yield from ((path.name, line) for line in path.read_text(encoding="utf-8").splitlines())
    yield from (("JavaScript", text) for text in find_script_literals(PACKAGE))
    with TRANSLATIONS_FILE.open(newline="", encoding="utf-8") as file:
        yield from ((TRANSLATIONS_FILE.name, cell) for row in csv.reader(file) for cell in row)


@pytest.mark.parametrize(
    "source", ['"in 28 worlds in 100".title()', 'text = f"{share} % of GDP"', 'text = "nothing changes beyond chance"']
)
def test_retired_phrase_is_found(source: str) -> None:
    assert any(map(RETIRED_PHRASES.search, iter_python_strings(source)))


@pytest.mark.slow
def test_no_text_has_a_retired_phrase() -> None:
    assert [f"{location}: {text}" for location, text in iter_user_texts() if RETIRED_PHRASES.search(text)] == []
