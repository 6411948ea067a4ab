"""Draw and save the figures of a study, optionally in several processes.

Matplotlib is slow to import, so this module loads it only when a figure is drawn.
"""

from __future__ import annotations

import gc
import logging
import pickle
from collections.abc import Callable, Collection, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import lru_cache
from importlib import import_module
from pathlib import Path
from pkgutil import resolve_name
from queue import SimpleQueue
from shutil import rmtree
from typing import TYPE_CHECKING, Self

from sim.common.schema.registry import get_figure_spec
from sim.common.utils.filenames import make_safe_file_names
from sim.common.utils.parallel import can_start_processes
from sim.common.utils.worker_process import WorkerLostError, WorkerProcess
from sim.output.plotting.options import DEFAULT_OPTIONS, FigureOptions

if TYPE_CHECKING:
    from concurrent.futures import Future

    from sim.output.plotting.captioned_figure import CaptionedFigure
    from sim.studies.analysis.results import StudyResults

RenderProgress = Callable[[str, int, int], None]
"""Called with a description of the current figure, the number of figures done and the total."""

_FIGURES_PER_IMPORT = 3
"""A worker that is ready draws this many figures in the time that another process needs to import Matplotlib."""


def draw_figure_by_name(
    name: str, results: StudyResults, options: FigureOptions = DEFAULT_OPTIONS
) -> dict[str, CaptionedFigure]:
    """Draw a registered figure. Returns zero or more Matplotlib figures, by file stem."""
    spec = get_figure_spec(name)
    figures = _load_draw_function(name)(results, **options.get_drawing_arguments(spec))
    if not options.headline:
        for figure in figures.values():
            figure.remove_headline()
    return {options.extend_file_stem(stem, spec): figure for stem, figure in figures.items()}


def _load_draw_function(name: str) -> Callable[..., dict[str, CaptionedFigure]]:
    """Import the function that draws a registered figure."""
    function: Callable[..., dict[str, CaptionedFigure]] = resolve_name(get_figure_spec(name).function)
    return function


def render_figure_to_folder(
    folder: Path, name: str, results: StudyResults, options: FigureOptions = DEFAULT_OPTIONS
) -> list[Path]:
    """Draw a registered figure, save it in each format, and return the paths of the files."""
    from sim.output.plotting.files import save_study_figure
    from sim.output.plotting.style import use_figure_style

    shows_shares_of_one_run = results.run is not None and name != "story"
    if not options.is_requested and (shows_shares_of_one_run or not get_figure_spec(name).is_worthwhile(results)):
        return []
    paths = []
    with use_figure_style():
        figures = draw_figure_by_name(name, results, options)
        file_stems = make_safe_file_names(figures)
        for stem, figure in figures.items():
            paths += save_study_figure(figure, folder, file_stems[stem], results.manifest, options)
    return paths


class ParallelFigureRenderer:
    """Renders a study's figures in the current process and in worker processes.

    The workers start when the renderer is created. Create it before the simulation, so that they have imported
    Matplotlib by the time there are results, then call `start` and `finish`. The files are identical whichever process
    draws them.

    Attributes:
        names: Names of the figures to draw.
        stopped: Whether `stop` was called.
    """

    def __init__(self, names: Sequence[str], workers: int | None = None, *, is_early: bool = False) -> None:
        """Start the worker processes.

        Args:
            names: Names of the figures to draw.
            workers: Number of processes, including the current one. By default there are no others, because starting
                one takes about as long as drawing all figures of a study.
            is_early: Whether the inputs are not loaded yet. The workers will then be ready in time, and may be forked.
        """
        from concurrent.futures import ThreadPoolExecutor

        self.names = tuple(names)
        self.stopped = False
        self._is_early = is_early
        self._jobs: dict[str, Future[list[Path]]] = {}
        self._workers: list[WorkerProcess] = []
        self._idle_workers: SimpleQueue[WorkerProcess] = SimpleQueue()
        n_workers = min(workers or 1, len(self.names)) - 1
        for _ in range(n_workers if n_workers > 0 and can_start_processes() else 0):
            self._workers.append(WorkerProcess(_initialize_worker, self.names, may_fork=is_early))
            self._idle_workers.put(self._workers[-1])
        # Each thread passes on one figure at a time, so that `finish` can take back all that no worker has begun.
        self._dispatcher = ThreadPoolExecutor(len(self._workers) or 1)

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *exc_info: object) -> None:
        self._kill_workers()

    def _kill_workers(self) -> None:
        self._dispatcher.shutdown(wait=False, cancel_futures=True)
        for worker in self._workers:
            worker.kill()

    def start(
        self,
        results: StudyResults,
        folder: Path,
        options: FigureOptions = DEFAULT_OPTIONS,
        *,
        awaited: Collection[str] = (),
    ) -> None:
        """Submit the figures to the workers and return immediately.

        Figures that read any of the `awaited` tables are held back until `start_held_figures`.
        """
        self._results: dict[str, StudyResults] = {}
        self._jobs = {}
        self._folder = folder
        self._options = options
        if self.names:
            folder.mkdir(parents=True, exist_ok=True)
        self.start_held_figures(results, awaited)

    def start_held_figures(self, results: StudyResults, awaited: Collection[str] = ()) -> None:
        """Submit the figures that have been held back, unless they read any of the tables that are still `awaited`."""
        held = [name for name in self.names if name not in self._results]
        names = [name for name in held if set(awaited).isdisjoint(get_figure_spec(name).deferred_tables)]
        self._results |= dict.fromkeys(names, results)
        if self._workers and names:
            pickled = pickle.dumps(replace(results))  # a copy has no cached properties
            for name in names:
                self._jobs[name] = self._dispatcher.submit(self._delegate, self._folder, name, pickled, self._options)

    def _delegate(self, *arguments: object) -> list[Path]:
        """Draw a figure in an idle worker, given the arguments of `_render_in_worker`."""
        worker = self._idle_workers.get()
        try:
            return worker.call(_render_in_worker, *arguments)
        finally:
            self._idle_workers.put(worker)

    def finish(self, progress: RenderProgress | None = None) -> list[Path]:
        """Draw the figures that no worker has started, wait for the rest, and return the paths of all files."""
        return [path for paths in self.finish_by_figure(progress).values() for path in paths]

    def finish_by_figure(self, progress: RenderProgress | None = None) -> dict[str, list[Path]]:
        """Finish like `finish`, and return the paths by figure name. A figure that does not apply has none."""
        n_waiting = sum(not (job.running() or job.done()) for job in self._jobs.values())
        takes_back = not self._is_early or n_waiting > _FIGURES_PER_IMPORT

        # The workers take figures from the front of the list, so this process takes them from the back.
        paths = {}
        for n_done, (name, results) in enumerate(reversed(self._results.items())):
            if progress is not None:
                progress(f"figure {name}", n_done, len(self.names))
            job = self._jobs.get(name)
            with suppress(WorkerLostError):  # a worker was killed, so draw its figure here
                if job is not None and not (takes_back and job.cancel()):
                    paths[name] = job.result()
            if name not in paths:
                paths[name] = render_figure_to_folder(self._folder, name, results, self._options)
        return {name: paths.get(name, []) for name in self.names}

    def stop(self) -> None:
        """Kill the workers and delete the figure folder, which may contain incomplete files."""
        self.stopped = True
        self._kill_workers()
        rmtree(self._folder, ignore_errors=True)


def _render_in_worker(folder: Path, name: str, pickled_results: bytes, options: FigureOptions) -> list[Path]:
    return render_figure_to_folder(folder, name, _unpickle_results(pickled_results), options)


@lru_cache(maxsize=1)  # the figures of a study share what its results have computed
def _unpickle_results(pickled: bytes) -> StudyResults:
    results: StudyResults = pickle.loads(pickled)
    return results


def _initialize_worker(names: Sequence[str]) -> None:
    """Configure a new worker process and import the modules of the figures."""
    logging.getLogger("matplotlib").setLevel(logging.ERROR)
    gc.set_threshold(500_000, 20, 20)  # figures allocate many objects but leave little garbage
    for name in names:
        _load_draw_function(name)
    import_module("sim.output.plotting.files")
    gc.freeze()  # the modules never become garbage
