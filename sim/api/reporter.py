"""Progress bars and warnings for callers of the Python API."""

from __future__ import annotations

from collections.abc import Iterable
from importlib.util import find_spec

lazy from rich.console import Console

from sim.errors import log_warning
from sim.pipeline.reporter import ProgressReporter
lazy from sim.common.utils.progress import ProgressBar

_PROGRESS_DELAY_SECONDS = 2.0
"""How long work must take before a progress bar appears that the caller did not request."""


class LoggingProgressReporter(ProgressReporter):
    """Logs warnings, and shows progress on stderr or in a notebook. It does not print results."""

    def __init__(self, progress: bool | None) -> None:
        """Create a reporter. If `progress` is None, bars appear only for long runs in a terminal or notebook."""
        self._progress = progress

    def progress_bar(self, total: int, description: str) -> ProgressBar:
        """Return a progress bar."""
        console = Console(stderr=True)
        is_interactive = console.is_terminal or console.is_jupyter
        silent = self._progress is False or (self._progress is None and not is_interactive)
        if console.is_jupyter and find_spec("ipywidgets") is None:  # Rich would warn at every update
            silent = True
            if self._progress:
                log_warning("a progress bar in a notebook needs the package ipywidgets")
        delay = 0.0 if self._progress else _PROGRESS_DELAY_SECONDS
        return ProgressBar(total, description, console, silent=silent, delay=delay)

    def warn(self, lines: Iterable[str]) -> None:
        """Log each line as a warning."""
        for line in lines:
            log_warning(line)
