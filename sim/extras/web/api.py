"""The API functions that turn a comparison into a page: `sim.brief` and `sim.explore`."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import TYPE_CHECKING

from sim.api.options import to_optional_path
from sim.api.reporter import LoggingProgressReporter
from sim.api.temporary_studies import refuse_outdated_latest
from sim.common.parsing.files import to_absolute_path
from sim.common.storage.output_files import check_output_file
from sim.common.storage.studies import StoredStudy, open_study
from sim.common.utils.keywords import check_keywords
from sim.pipeline.options import DEFAULT_RESULTS_DIR
lazy from sim.evidence.loader import load_evidence
lazy from sim.extras.reports.brief import build_brief_from_study, has_brief
lazy from sim.extras.web.explorer.publish import write_explorer_page
lazy from sim.pipeline.saved.latest import find_named_study

if TYPE_CHECKING:
    from sim.api.studies import Study
    from sim.common.schema.manifest import Manifest
    from sim.extras.reports.brief import ComparisonBrief


@check_keywords
def brief(study: Study | str | Path, path: str | Path | None = None) -> ComparisonBrief:
    """Summarise a comparison on one page, in up to about 500 words.

    Args:
        study: The result of `sim.compare`, or the folder, name or ID of a comparison, or "latest".
        path: A file to write. If it ends in .md, it is Markdown with the chart in a separate file; otherwise HTML.

    Returns:
        The brief, which has `answer`, `markdown()` and `html()` and is displayed as a page in a notebook.

    Raises:
        InputError: The study is not a comparison, or the file cannot be written.

    Example:
        >>> import sim
        >>> sim.brief(sim.compare("status_quo", "hub_exit", replicates=20)).answer[0]
        'South Korea has nuclear weapons in 55% of runs, instead of 10%.'
    """
    file = None if path is None else check_output_file(to_absolute_path(path), "the brief", "brief.html")
    page = build_brief_from_study(_get_stored_study(study, has_brief))
    if file is not None:
        page.save(file)
    return page


@check_keywords
def explore(
    study: Study | str | Path,
    path: str | Path,
    *,
    address: str | None = None,
    runtime: str = "",
    words: str | Path | None = None,
    evidence: str | Path | None = None,
    progress: bool | None = None,
) -> Path:
    """Write an interactive HTML page for a comparison.

    Args:
        study: The result of `sim.compare`, or the folder, name or ID of a comparison, or "latest".
        path: The HTML file to write.
        address: The page's public URL. If given, an image for link previews is written next to the page.
        runtime: URL of the folder from which browsers load Python when a reader edits a scenario. By default,
            Pyodide's CDN.
        words: A CSV file with your own translations.
        evidence: Evidence folder. By default, the built-in evidence.
        progress: Whether to show a progress bar. By default, only for long runs in a terminal or notebook.

    Returns:
        The path of the page.

    Raises:
        InputError: The study is not a comparison of two to five scenarios, or the file cannot be written.

    Example:
        >>> import sim
        >>> page = sim.explore(sim.compare("status_quo", "us_retreat", replicates=20), "retreat.html")
        >>> page.read_text(encoding="utf-8").startswith("<!DOCTYPE html>")
        True
    """
    stored_study = _get_stored_study(study, lambda manifest: manifest.kind == "compare")
    output = to_absolute_path(path)
    reporter = LoggingProgressReporter(progress)
    with reporter.progress_bar(1, "reading the study") as bar:
        loaded = load_evidence(to_optional_path(evidence))
        files = write_explorer_page(
            stored_study, output, loaded, reporter.warn, bar.set_stage, address, runtime, to_optional_path(words)
        )
    return files[0]


def _get_stored_study(study: Study | str | Path, is_suitable: Callable[[Manifest], bool]) -> StoredStudy:
    """Return the stored form of a study that is given as an object, a path or a name. `latest` must be suitable."""
    if isinstance(study, str | Path):
        refuse_outdated_latest(study, DEFAULT_RESULTS_DIR)
        return open_study(find_named_study(str(study), DEFAULT_RESULTS_DIR, is_suitable))
    return study.store
