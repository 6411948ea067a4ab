"""Explain YAML syntax errors in the same words for PyYAML's C and Python parsers, whose own messages differ."""

from __future__ import annotations

import re
from collections.abc import Iterable

import yaml
from yaml.parser import ParserError
from yaml.reader import Reader
from yaml.scanner import ScannerError

from sim.common.parsing import pasted_text
from sim.errors import InputProblem, SourceLocation

_CLOSING_BRACKETS = {"[": "]", "{": "}"}
_INDICATORS = frozenset("*&!|>%@`")  # an unquoted scalar cannot begin with one of these
_QUOTED = re.compile(r""" "(?:[^"\\]|\\.)*+" | '(?:[^']|'')*+' """, re.DOTALL | re.VERBOSE)
_TOKEN = re.compile(r"\w+|\S")
_MISSING_SPACE = re.compile(r"(?P<key>[^\W\d][\w.-]*):(?P<value>[^\s:/]\S*)(?P<rest>\s.*)?", re.DOTALL)
_MAX_EXCERPT_LENGTH = 40
_SPREADSHEET_ROW = re.compile(r"[^:#\[{\t]+\t[^:#]*[^:#\s]")


def describe_yaml_syntax_error(text: str, file: str, error: yaml.MarkedYAMLError) -> InputProblem:
    """Explain a syntax error, naming a pasted character nearby if one looks like the cause."""
    mark, message = locate_and_explain_yaml_error(text, error)
    if mark is None:
        return InputProblem(SourceLocation(file), "", message)
    offsets = [reported.index for reported in (error.context_mark, error.problem_mark) if reported is not None]
    if look_alike := pasted_text.find_look_alike_character(text, offsets):
        offset, advice = look_alike
        return InputProblem(
            _offset_to_line_and_column(text, file, offset), "", f"{advice} (in line {mark.line + 1}, {message})"
        )
    return InputProblem(SourceLocation(file, mark.line + 1, mark.column + 1), "", message)


def describe_control_character(text: str, file: str, offset: int) -> InputProblem:
    """Report a character that YAML does not allow. `offset` is the position that the parser gave."""
    # Search again, because the C parser counts bytes and the Python parser counts characters.
    match = Reader.NON_PRINTABLE.search(text)
    if match is None:
        return InputProblem(
            _offset_to_line_and_column(text, file, offset), "", "contains a control character; is this a text file?"
        )
    character = pasted_text.describe_unicode_character(match[0])
    message = f"contains the control character {character}; remove it, or check that this is a text file"
    return InputProblem(_offset_to_line_and_column(text, file, match.start()), "", message)


def advise_space_after_colon(text: str) -> str:
    """Return advice for an entry without a space after its colon, such as `replicates:20`; empty for other text."""
    match = _MISSING_SPACE.fullmatch(text)
    if match is None:
        return ""
    ellipsis = " ..." if match["rest"] else ""
    return f"a space is missing after the colon; write {match['key']}: {match['value']}{ellipsis}"


def locate_and_explain_yaml_error(text: str, error: yaml.MarkedYAMLError) -> tuple[yaml.Mark | None, str]:
    """Return the position that the user should look at, and a message."""
    mark = error.problem_mark
    start = error.context_mark  # of the token or collection that was being read
    message = None
    if pasted_row := _find_spreadsheet_row(text, (start, mark)):
        return pasted_row
    if mark is not None and isinstance(error, ParserError):
        message = _explain_unexpected_token(text, mark, start)
    elif mark is not None and isinstance(error, ScannerError):
        character = text[mark.index : mark.index + 1]
        if character == "\t":
            return mark, "a tab is used for indentation; YAML allows only spaces"
        if missing_space := _find_colon_without_space(text, mark, start):
            return missing_space
        if start is not None and start.index < mark.index:
            mark, message = _explain_malformed_token(text, mark, start)
        else:
            message = _explain_misplaced_character(character)

    if message is None:
        message = error.problem or "cannot be read"
        if error.context:
            message += f" ({error.context})"
    return mark or start, f"not valid YAML: {message}"


def _find_spreadsheet_row(text: str, marks: Iterable[yaml.Mark | None]) -> tuple[yaml.Mark, str] | None:
    """Look for cells that are separated by tabs in the lines of some positions."""
    lines = text.splitlines()
    for mark in marks:
        if mark is not None and mark.line < len(lines) and _SPREADSHEET_ROW.fullmatch(lines[mark.line].strip()):
            row = ", ".join(cell.strip() or "n/a" for cell in lines[mark.line].strip().removeprefix("- ").split("\t"))
            if len(row) > _MAX_EXCERPT_LENGTH:
                row = f"{row[:_MAX_EXCERPT_LENGTH].rpartition(',')[0]}, ..."
            advice = f"write it as - [{row}], or save the table as a file and name that under countries_file"
            return mark, f"not valid YAML: a row from a spreadsheet needs commas and brackets; {advice}"
    return None


def _find_colon_without_space(text: str, mark: yaml.Mark, start: yaml.Mark | None) -> tuple[yaml.Mark, str] | None:
    """Look for `key:value` where the failing token starts, and in the last non-blank line above the error."""
    lines = text.splitlines()
    candidates = [] if start is None else [start.line]
    candidates += [number for number in range(mark.line) if lines[number].strip()][-1:]
    for number in candidates:
        if number >= len(lines):
            continue
        entry = lines[number].strip().removeprefix("- ").lstrip()
        if advice := advise_space_after_colon(entry):
            return yaml.Mark(mark.name, 0, number, lines[number].index(entry), None, 0), advice
    return None


def _explain_unexpected_token(text: str, mark: yaml.Mark, start: yaml.Mark | None) -> str | None:
    """Say what the parser expected instead of the token at `mark`. Return None to use the parser's own message."""
    token = _TOKEN.match(text, mark.index)
    if token and token[0] in ("%", "!"):  # directives and tags have their own rules
        return None
    actual = f"found {token[0]!r}" if token else "found the end"
    if start is None:
        return f"expected the end, {actual}" if token else None
    if start.index == mark.index:
        expected = "a value" if token else "a value or a closing bracket"
        is_table_row = text[mark.index - mark.column : mark.index].lstrip().startswith("- [")
        advice = "; write n/a for an empty cell" if token and token[0] == "," and is_table_row else ""
        return f"expected {expected}, {actual}{advice}"

    opening = text[start.index]
    if opening in _CLOSING_BRACKETS:
        message = f"expected ',' or {_CLOSING_BRACKETS[opening]!r}, {actual}"
        if "\n" in text[start.index : mark.index]:
            message += f"; {opening!r} is in line {start.line + 1}"
        return message
    if text[mark.index - mark.column : mark.index].strip():
        return f"expected the end of the line, {actual}"
    is_list = re.match(r"-\s", text[start.index : start.index + 2])
    expected = "'-'" if is_list else "a key"
    return f"expected {expected} in column {start.column + 1}, as in line {start.line + 1}, {actual}"


def _explain_malformed_token(text: str, mark: yaml.Mark, start: yaml.Mark) -> tuple[yaml.Mark, str | None]:
    """Explain a token that begins at `start` and becomes invalid at `mark`."""
    first = text[start.index]
    quoted = _QUOTED.match(text, start.index)
    if first in _INDICATORS:
        return start, _explain_misplaced_character(first)
    if first in "\"'" and not quoted:
        return start, f"the quotation mark {first} is never closed"
    if quoted and mark.index < quoted.end():
        return mark, r"'\' starts an escape sequence in double quotes; write '\\', or use single quotes"
    if start.line < mark.line:
        excerpt = text[start.index :].splitlines()[0].strip()
        if len(excerpt) > _MAX_EXCERPT_LENGTH:
            excerpt = f"{excerpt[: _MAX_EXCERPT_LENGTH - 1]}…"
        return start, f"expected ':' after {excerpt!r}"
    return mark, None


def _explain_misplaced_character(character: str) -> str | None:
    if character == ":":
        return "':' is not allowed here; put text that contains it in quotes, and align the keys of a mapping"
    if character == "-":
        return "'-' is not allowed here; a list begins on a line of its own"
    if character in _INDICATORS:
        return f"text cannot begin with {character!r}; put it in quotes"
    return None


def _offset_to_line_and_column(text: str, file: str, offset: int) -> SourceLocation:
    """Return the line and column of an offset in a text."""
    before = text[:offset]
    return SourceLocation(file, before.count("\n") + 1, len(before) - before.rfind("\n"))
