"""The two kinds of text that a script writes into a page: a block, and the figures of a sentence."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Sequence
from string import Formatter
from typing import NamedTuple

_FIGURE = r"([-+\N{MINUS SIGN}]?\d(?:[\d,]*\d)?(?:\.\d+)?%?)"


class Block(NamedTuple):
    """The lines between `<!-- generated: NAME -->` and `<!-- end of NAME -->`.

    Attributes:
        page: The path of the page in the repository.
        name: The name in the two comments.
        build: A function that returns the lines.
    """

    page: str
    name: str
    build: Callable[[], str]

    def locate(self, text: str) -> re.Match[str]:
        """Return the place of the block in its page."""
        return _find_once(rf"(?s)(?<=<!-- generated: {self.name} -->\n).*?(?=<!-- end of {self.name} -->)", text, self)

    def renew(self, text: str) -> str:
        """Return the page with the block rebuilt."""
        start, end = self.locate(text).span()
        return f"{text[:start]}{self.build()}\n{text[end:]}"


class Quote(NamedTuple):
    """A phrase with figures of the model, such as "forms in {:.0%} of runs".

    Attributes:
        page: The path of the page in the repository.
        template: The phrase, with a format field for each figure. A space also matches a line break.
        measure: A function that returns a value for each field.
    """

    page: str
    template: str
    measure: Callable[[], Sequence[object]]

    def locate(self, text: str) -> re.Match[str]:
        """Return the place of the phrase in its page, with a group for each figure."""
        pattern = ""
        for words, field, _, _ in Formatter().parse(self.template):
            pattern += re.escape(words).replace(r"\ ", r"\s+")
            if field is not None:
                pattern += _FIGURE
        return _find_once(pattern, text, self)

    def renew(self, text: str) -> str:
        """Return the page with the measured figures in the phrase."""
        match = self.locate(text)
        formats = [spec for _, field, spec, _ in Formatter().parse(self.template) if field is not None]
        figures = [format(value, spec) for value, spec in zip(self.measure(), formats, strict=True)]
        for group in range(len(figures), 0, -1):
            figure = figures[group - 1].replace("-", "\N{MINUS SIGN}")
            text = text[: match.start(group)] + figure + text[match.end(group) :]
        return text


def _find_once(pattern: str, text: str, part: Block | Quote) -> re.Match[str]:
    matches = list(re.finditer(pattern, text))
    if len(matches) != 1:
        raise LookupError(f"{part.page} has {len(matches)} places for {part[1]!r}, instead of one")
    return matches[0]


def format_table(header: Sequence[str], rows: Iterable[Sequence[str]]) -> str:
    """Format a Markdown table."""
    lines = []
    for row in (header, ["---"] * len(header), *rows):
        cells = [cell.replace("|", "\\|") for cell in row]
        lines.append("| " + " | ".join(cells) + " |")
    return "\n".join(lines)
