"""The interface through which the pipeline reports to the command line or to a Python caller."""

from __future__ import annotations

from collections.abc import Iterable
from contextlib import AbstractContextManager, nullcontext
from typing import TYPE_CHECKING, Protocol

if TYPE_CHECKING:
    from sim.common.storage.studies import StoredStudy
    from sim.output.compare.answer.study import StudyAnswer
    from sim.studies.analysis.results import StudyResults


class ProgressDisplay(Protocol):
    """A progress bar, such as `sim.common.utils.progress.ProgressBar`."""

    def advance(self, count: int, /) -> None:
        """Add `count` finished worlds."""

    def set_stage(self, description: str, done: int, total: int, /) -> None:
        """Show the progress of a stage that follows the simulation."""


class ProgressReporter(Protocol):
    """Receiver of progress, warnings and partial results while a question runs.

    A subclass must implement `progress_bar` and `warn`. The other methods do nothing by default; they are listed in
    the order in which the pipeline calls them.

    Attributes:
        shows_results: Whether the user sees results before the study is complete. If so, Ctrl-C after the runs saves
            the study with what is ready. Otherwise it discards the study.
    """

    shows_results: bool = False

    def progress_bar(self, total: int, description: str) -> AbstractContextManager[ProgressDisplay]:
        """Return a progress bar for `total` worlds."""
        ...

    def warn(self, lines: Iterable[str]) -> None:
        """Show warnings, one per line."""
        ...

    def postpone_interrupt(self) -> None:
        """Note that the runs have finished, so that Ctrl-C should wait for a point at which the study can be kept."""
        return

    def allow_interrupt(self) -> AbstractContextManager[None]:
        """Return a context for work that the study can do without. A postponed Ctrl-C is raised on entry."""
        return nullcontext()

    def show_headline(self, results: StudyResults) -> None:
        """Show the headline from in-memory results, before anything is saved. Not called for very large studies."""
        return

    def show_results(self, answer: StudyAnswer, *, is_complete: bool) -> None:
        """Show the results saved so far. Called only if `shows_results` is set."""
        return

    def show_study(self, study: StoredStudy) -> None:
        """Show what needs the stored yearly tables. The study still lacks its figures and its slow tables."""
        return

    def was_interrupted(self) -> bool:
        """Return whether the user has pressed Ctrl-C since `postpone_interrupt`."""
        return False
