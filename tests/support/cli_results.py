"""The types of the fixtures that run `pactsim` in tests/cli."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path


@dataclass(frozen=True)
class CommandResult:
    """The exit code, stdout and stderr of a command."""

    code: int
    out: str
    err: str


@dataclass(frozen=True)
class CommandStudy:
    """A study's folder and the output of the command that created it."""

    folder: Path
    result: CommandResult


RunCli = Callable[..., CommandResult]
