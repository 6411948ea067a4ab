"""Exceptions, exit codes and helpers for reporting invalid input."""

from __future__ import annotations

import logging
import re
import sys
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from importlib.util import find_spec
from pathlib import Path
lazy from difflib import get_close_matches
lazy from shutil import which

EXIT_OK = 0
EXIT_FAILED = 1
EXIT_BAD_INPUT = 2
EXIT_INTERRUPTED = 130

KeyPath = tuple[str | int, ...]
"""The keys and list indices that lead to an entry of a YAML document."""


def display_path(path: Path) -> str:
    """Return a path for use in messages: relative if it is below the current folder, otherwise unchanged."""
    try:
        return str(path.absolute().relative_to(Path.cwd()))
    except ValueError, FileNotFoundError:  # it is elsewhere, or the current folder has been removed
        return str(path)


@dataclass(frozen=True, slots=True, order=True)
class SourceLocation:
    """A position in an input file, or a command-line option.

    Attributes:
        file: File name as shown to the user, or an option such as `--set a.b=1`.
        line: Line number, starting at 1; 0 refers to the whole file or option.
        column: Column number, starting at 1; 0 refers to the whole file or option.
    """

    file: str
    line: int = 0
    column: int = 0

    def __str__(self) -> str:
        return f"{self.file}:{self.line}:{self.column}" if self.line else self.file


@dataclass(frozen=True, slots=True)
class InputProblem:
    """A single validation error in the user's input.

    Attributes:
        address: Location of the error.
        path: The invalid entry, such as `policies[0].strength`; empty if the error concerns the whole file.
        sentence: The error message.
        nearest: A valid name to suggest instead of the one that was written.
        examples: Valid sections of a scenario file, as YAML, if the error concerns the structure of one.
        hints: Lines that follow the error, such as the unit of a policy's field and an example of its type.
    """

    address: SourceLocation
    path: str
    sentence: str
    nearest: str | None = None
    examples: tuple[str, ...] = field(default=(), compare=False)
    hints: tuple[str, ...] = field(default=(), compare=False)

    def __str__(self) -> str:
        prefix = f"{self.address}: {self.path}" if self.path else str(self.address)
        hint = f"; did you mean '{self.nearest}'?" if self.nearest else ""
        return f"{prefix}: {self.sentence}{hint}"


class PactsimError(Exception):
    """Base class of the errors that Pactsim raises deliberately.

    Attributes:
        exit_code: Exit status of the command line for this error.
    """

    exit_code = EXIT_FAILED


class RunFailed(PactsimError):  # noqa: N818 - public name
    """Raised when a simulation fails although its input is valid."""


class Interrupted(RunFailed):
    """Raised when the user stops a simulation. Finished work is saved, and the message says how to resume."""

    exit_code = EXIT_INTERRUPTED


class InputError(PactsimError):
    """Raised when the user's input is invalid.

    Attributes:
        problems: All validation errors, sorted by location.
    """

    exit_code = EXIT_BAD_INPUT

    def __init__(self, problems: Iterable[InputProblem]) -> None:
        self.problems: tuple[InputProblem, ...] = sort_input_problems(problems)
        super().__init__("\n".join(self.format_lines()))

    def format_problems(self) -> list[str]:
        """Return one line for each problem, with its hints."""
        return [" \N{EM DASH} ".join([str(problem), *hints]) for problem, hints in self._assign_hints()]

    def _assign_hints(self) -> Iterator[tuple[InputProblem, list[str]]]:
        """Yield each problem with its hints. A hint that several problems share goes to the last of them."""
        last_problems = {hint: problem for problem in self.problems for hint in problem.hints}
        for problem in self.problems:
            yield problem, [hint for hint in problem.hints if last_problems[hint] is problem]

    def format_lines(self) -> list[str]:
        """Return the problems and their hints, followed by one example of each section that a file got wrong."""
        lines: list[str] = []
        for problem, hints in self._assign_hints():
            lines += [str(problem), *(f"  {hint}" for hint in hints)]
        sections: dict[str, str] = {}
        for problem in self.problems:
            if problem.address.line:  # an option or a Python mapping is no file
                for example in problem.examples:
                    sections.setdefault(example.partition(":")[0], example)
        if sections:
            lines += ["A valid example:", "", *"\n".join(sections.values()).splitlines(), ""]
            lines.append("For a complete file to edit: pactsim new mine.yaml")
        return lines

    @classmethod
    def at(cls, place: str | Path, sentence: str, close: str | None = None) -> InputError:
        """Create an error with a single problem that concerns a whole option, command or file.

        Args:
            place: The option, command or file.
            sentence: The error message.
            close: A valid name to suggest.
        """
        name = display_path(place) if isinstance(place, Path) else str(place)
        return cls([InputProblem(SourceLocation(name), "", sentence, close)])

    def __reduce__(self) -> tuple[type[InputError], tuple[tuple[InputProblem, ...]]]:
        # Worker processes pickle the error; the default would pass the message to the constructor.
        return type(self), (self.problems,)


@contextmanager
def collect_input_errors(problems: list[InputProblem]) -> Iterator[None]:
    """Catch an `InputError` and append its problems to a list, so that validation can continue."""
    try:
        yield
    except InputError as error:
        known = set(problems)
        problems += [problem for problem in error.problems if problem not in known]


def sort_input_problems(problems: Iterable[InputProblem]) -> tuple[InputProblem, ...]:
    """Sort validation errors by location and remove duplicates."""
    return tuple(sorted(dict.fromkeys(problems), key=lambda problem: problem.address))


def format_key_path(path: Sequence[str | int]) -> str:
    """Format a key path for messages: `("policies", 0, "rate")` becomes `policies[0].rate`."""
    text = ""
    for part in path:
        if isinstance(part, int):
            text += f"[{part}]"
        elif text:
            text += f".{part}"
        else:
            text = part
    return text


_POWER_SYNONYMS = {
    **dict.fromkeys(("us", "usa", "america", "american", "washington"), "hub"),
    **dict.fromkeys(("china", "chinese", "prc", "beijing"), "challenger"),
}
"""Everyday names of the two great powers, mapped to the roles that parameter names use."""

_STOP_WORDS = ("in", "of", "on", "to", "the", "from", "with")
"""Words that are ignored when names are compared."""


def suggest_similar_name(name: str, names: Iterable[str]) -> str | None:
    """Return the valid name that the user most likely meant, or None if none is similar.

    A name made of the same words is preferred (`hub_trust` for `trust_in_us`), then one that differs by a slip
    of the pen or in its ending. A looser resemblance, as between `agents` and `events`, gives no suggestion.
    """
    by_spelling = {valid.casefold(): valid for valid in sorted(names, reverse=True)}
    by_words = {_normalise_words(valid): valid for valid in by_spelling.values()}
    words = _normalise_words(name)
    if words in by_words:
        return by_words[words]

    if words:
        word_set = set(words.split())
        containing = [valid for valid_words, valid in by_words.items() if word_set <= set(valid_words.split())]
        if len(containing) == 1:
            return containing[0]

    mentions_power = any(word in _POWER_SYNONYMS for word in _split_words(name))
    if mentions_power and " " in words:
        matches = get_close_matches(words, sorted(by_words), n=1, cutoff=0.8)
        if matches and _is_variant_spelling(words, matches[0]):
            return by_words[matches[0]]

    written = name.casefold()
    matches = get_close_matches(written, sorted(by_spelling), n=10, cutoff=0.6)
    return next((by_spelling[match] for match in matches if _is_variant_spelling(written, match)), None)


def _is_variant_spelling(first: str, second: str) -> bool:
    """Return whether two names differ only in their endings, or by as few letters as typing errors explain."""
    # Words that both names have, as in `countries.JPN.`, do not make the other words more alike.
    first_words, second_words = _split_words(first), _split_words(second)
    first_rest = "".join(word for word in first_words if word not in second_words)
    second_rest = "".join(word for word in second_words if word not in first_words)
    shorter, longer = sorted((first_rest, second_rest), key=len)
    if not shorter:
        return True

    stem = shorter[: max(len(shorter) - 1, 3)]
    if len(stem) >= 3 and longer.startswith(stem) and len(longer) <= 2 * len(shorter):
        return True
    if min(len(first), len(second)) <= 3 and first[0] != second[0] and sorted(first) != sorted(second):
        return False  # `US` is not a misspelling of `AUS`
    return _count_typing_errors(shorter, longer) <= 1 + (len(longer) >= 7) + (len(longer) >= 12)


def _count_typing_errors(first: str, second: str) -> int:
    """Count the letters to insert, delete, replace or swap with a neighbour to turn one text into another."""
    distances = [list(range(len(second) + 1))]
    for i, letter in enumerate(first, start=1):
        row = [i]
        for j, other in enumerate(second, start=1):
            distance = min(distances[-1][j] + 1, row[-1] + 1, distances[-1][j - 1] + (letter != other))
            if i > 1 and j > 1 and (letter, other) == (second[j - 2], first[i - 2]):
                distance = min(distance, distances[-2][j - 2] + 1)
            row.append(distance)
        distances.append(row)
    return distances[-1][-1]


def _split_words(name: str) -> list[str]:
    """Split a name into lower-case words at underscores and punctuation."""
    return re.findall(r"[^\W_]+", name.casefold())


def _normalise_words(name: str) -> str:
    """Return the sorted words of a name, without stop words and with the great powers replaced by their roles."""
    words = [_POWER_SYNONYMS.get(word, word) for word in _split_words(name) if word not in _STOP_WORDS]
    return " ".join(sorted(words))


def log_warning(line: str) -> None:
    """Write a warning to the `pactsim` logger."""
    logging.getLogger("pactsim").warning(line)


def require_optional_package(command: str, module: str, packages: str) -> None:
    """Check that an optional dependency is installed.

    Args:
        command: The command or option that needs the dependency.
        module: Import name of the dependency.
        packages: Arguments of the `pip install` command to suggest.

    Raises:
        InputError: If the module is not installed.
    """
    if find_spec(module) is None:
        raise InputError.at(command, f"requires additional packages; run: {_find_pip_command()} install {packages}")


def _find_pip_command() -> str:
    """Return the pip command for the running interpreter, which may differ from the `pip` on the search path."""
    pip = which("pip")
    if pip and Path(pip).parent == Path(sys.executable).parent:
        return "pip"
    return f'"{sys.executable}" -m pip' if " " in sys.executable else f"{sys.executable} -m pip"
