"""Handle the characters that get into YAML when text is pasted from a web page, an e-mail or a word processor."""

from __future__ import annotations

import re
import unicodedata

import yaml

_SPACES = "\u00a0\u1680\u2000-\u200a\u202f\u205f\u3000"
_ZERO_WIDTH = "\u00ad\u061c\u180e\u200b-\u200f\u202a-\u202e\u2060-\u2064\u2066-\u2069\ufeff"

# In running text, a no-break space ties a word to "#3". It does not start a comment.
_SPACE = re.compile(rf"[{_SPACES}](?!#\w)")
_INDENTATION = re.compile(r"(?<=[\r\n]) +")
_ZERO_WIDTH_RUN = re.compile(f"[{_ZERO_WIDTH}]+")

_LOOK_ALIKES = (
    (re.compile("[\u2028\u2029\u0085]"), "an ordinary line break or a space"),
    (re.compile(r"^[^:]*?[\uff1a\ufe55\u2236]"), "':' and a space"),
    (re.compile(r"^\s*[\u2010-\u2015\u2212\uff0d\u2022\u00b7\u30fb]"), "'-'"),
    (re.compile(r"(?:^|[:\[{,-])\s*[\u201c\u201d\u201e\u2018\u2019\u00ab]"), "a straight quotation mark"),
    (re.compile(r"^[^\[{]*[\[{].*?[\uff0c\u3001]"), "','"),
    (re.compile(r"^[^\[{]*[\[{].*?[\uff1a\uff3d\uff5d]"), "its ASCII form"),
)
"""Patterns that end in a character which looks like YAML syntax, and what to type instead."""


def normalize_invisible_characters(text: str) -> str:
    """Remove stray zero-width characters, and replace no-break and other Unicode spaces with ordinary ones."""
    if text.isascii():
        return text
    stray = _find_zero_width_characters(text)
    if stray:
        text = "".join(character for position, character in enumerate(text) if position not in stray)
    return _SPACE.sub(" ", text)


def _find_zero_width_characters(text: str) -> set[int]:
    """Return the offsets of zero-width spaces, soft hyphens, direction marks and byte order marks to be removed."""
    positions: set[int] = set()
    for match in _ZERO_WIDTH_RUN.finditer(text):
        before = text[max(match.start() - 1, 0) : match.start()]
        after = text[match.end() : match.end() + 1]
        # Between two non-ASCII characters they may be meant, as the joiners in emoji and in Persian are.
        if before.isascii() or after.isascii():
            positions.update(range(*match.span()))
    return positions


def normalize_spaces_in_yaml_syntax(text: str, loader: type) -> str:
    """Apply `normalize_invisible_characters` to the syntax of a document only.

    Quoted text stays exactly as written, and other text keeps the spaces between its words.
    """
    normalized = normalize_invisible_characters(text)
    stray = _find_zero_width_characters(text)
    offsets = [position for position in range(len(text)) if position not in stray]  # from `normalized` to `text`
    pieces = list(normalized)
    for token in yaml.scan(normalized, Loader=loader):
        if not isinstance(token, yaml.ScalarToken):
            continue
        assert token.start_mark is not None
        assert token.end_mark is not None
        start = token.start_mark.index
        end = token.end_mark.index
        if token.style in ("'", '"'):
            quoted = text[offsets[start] : offsets[end - 1] + 1]
            pieces[start:end] = [quoted] + [""] * (end - start - 1)
            continue
        if token.style in ("|", ">"):  # its first line holds the indicator, which is syntax
            start += len(normalized[start:end].splitlines()[0])
        pieces[start:end] = [text[offset] for offset in offsets[start:end]]
        for indentation in _INDENTATION.finditer(normalized, start, end):
            pieces[indentation.start() : indentation.end()] = indentation[0]
    return "".join(pieces)


def describe_unicode_character(character: str) -> str:
    """Return the code point and name of a character, such as `U+00A0 (no-break space)`."""
    name = unicodedata.name(character, "").lower()
    code = f"U+{ord(character):04X}"
    return f"{code} ({name})" if name else code


def find_look_alike_character(text: str, positions: list[int]) -> tuple[int, str] | None:
    """Find a character that looks like YAML syntax near a syntax error.

    Args:
        text: The document.
        positions: Offsets that the parser reported. Their lines are searched, and the line above each.

    Returns:
        The offset of the character and a message, or None.
    """
    lines = [line for line in re.finditer(r"[^\r\n]+", text) if not line[0].lstrip().startswith("#")]
    for position in positions:
        nearby = [line for line in lines if line.start() <= position][-2:]
        for line in nearby:
            for pattern, replacement in _LOOK_ALIKES:
                if match := pattern.search(line[0]):
                    message = f"found {describe_unicode_character(match[0][-1])}; type {replacement} instead"
                    return line.start() + match.end() - 1, message
    return None
