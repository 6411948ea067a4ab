"""Draw and save the figures of a study, optionally in several processes.

Matplotlib is slow to import, so this module loads it only when a figure is drawn.
"""

from __future__ import annotations

import atexit
import gc
import logging
import os
import pickle
from collections.abc import Callable, Collection, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import lru_cache
from importlib import import_module
from pathlib import Path
from pkgutil import resolve_name
from shutil import rmtree
from typing import TYPE_CHECKING, Self

from sim.common.schema.registry import get_figure_spec
from sim.common.utils.filenames import make_safe_file_names
from sim.common.utils.parallel import WorkerPool, can_start_processes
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

    def __init__(self, names: Sequence[str], workers: int | None = None, borrowed: WorkerPool | None = None) -> None:
        """Start the worker processes, unless some are `borrowed`. `workers` includes the current process.

        By default there are no others, because starting one takes about as long as drawing all figures of a study.
        The pipeline asks for one if it can start during a simulation. A borrowed worker first finishes its present job.
        """
        from concurrent.futures import ThreadPoolExecutor

        self.names = tuple(names)
        self.stopped = False
        self._jobs: dict[str, Future[list[Path]]] = {}
        self._is_borrowed = borrowed is not None
        self._pool = borrowed
        n_processes = min(workers or 1, len(self.names))
        if borrowed is None and n_processes > 1 and can_start_processes():
            self._pool = WorkerPool(n_processes - 1, _initialize_worker, self.names)

        # A process pool commits to jobs ahead of time. Threads pass on one figure at a time, so that `finish` can take
        # back all that no worker has begun.
        self._dispatcher = ThreadPoolExecutor(self._pool.size if self._pool else 1)
        if borrowed is not None:
            self._dispatcher.submit(borrowed.executor.submit(_initialize_worker, self.names).result)

    def __enter__(self) -> Self:
        return self

    def __exit__(self, exc_type: type[BaseException] | None, *exc_info: object) -> None:
        self._dispatcher.shutdown(wait=False, cancel_futures=True)
        if self._pool is None:
            return
        if exc_type is not None:
            self._pool.kill()  # report the error without waiting for figures in progress
        if not self._is_borrowed:
            self._pool.executor.shutdown(wait=True, cancel_futures=True)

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
        if self._pool is None or not names:
            return
        executor = self._pool.executor
        pickled = pickle.dumps(replace(results))  # a copy has no cached properties
        folder, options = self._folder, self._options

        def draw_in_worker(name: str) -> list[Path]:
            return executor.submit(_render_in_worker, folder, name, pickled, options).result()

        self._jobs |= {name: self._dispatcher.submit(draw_in_worker, name) for name in names}
        if self._is_borrowed:
            self._pool.is_free.clear()
            self._dispatcher.submit(self._return_worker_if_done)

    def _return_worker_if_done(self) -> None:
        if self._pool is not None and all(job.done() for job in self._jobs.copy().values()):
            self._pool.is_free.set()

    def finish(self, progress: RenderProgress | None = None) -> list[Path]:
        """Draw the figures that no worker has started, wait for the rest, and return the paths of all files."""
        return [path for paths in self.finish_by_figure(progress).values() for path in paths]

    def finish_by_figure(self, progress: RenderProgress | None = None) -> dict[str, list[Path]]:
        """Finish like `finish`, and return the paths by figure name. A figure that does not apply has none."""
        from concurrent.futures.process import BrokenProcessPool

        n_waiting = sum(not (job.running() or job.done()) for job in self._jobs.values())
        takes_back = not self._is_borrowed or n_waiting > _FIGURES_PER_IMPORT

        # The workers take figures from the front of the list, so this process takes them from the back.
        paths = {}
        for n_done, (name, results) in enumerate(reversed(self._results.items())):
            if progress is not None:
                progress(f"figure {name}", n_done, len(self.names))
            job = self._jobs.get(name)
            with suppress(BrokenProcessPool):  # a worker was killed, so draw its figure here
                if job is not None and not (takes_back and job.cancel()):
                    paths[name] = job.result()
            if name not in paths:
                paths[name] = render_figure_to_folder(self._folder, name, results, self._options)
        return {name: paths.get(name, []) for name in self.names}

    def stop(self) -> None:
        """Kill the workers and delete the figure folder, which may contain incomplete files."""
        self.stopped = True
        if self._pool is not None:
            self._pool.kill()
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
    atexit.register(os._exit, 0)  # skip interpreter clean-up, which takes as long as drawing a figure
    for name in names:
        _load_draw_function(name)
    import_module("sim.output.plotting.files")
    gc.freeze()  # the modules never become garbage
