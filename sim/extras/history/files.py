"""Save the observed postures as a figure and a table."""

from __future__ import annotations

from dataclasses import replace
from itertools import chain
from operator import attrgetter
from pathlib import Path

from matplotlib.figure import Figure

from sim.common.schema.environment import git_commit
from sim.common.storage.data_notice import write_data_notice
from sim.common.storage.staging import stage_output_files
from sim.common.utils.csv_writer import write_csv_rows
from sim.common.utils.formatting import format_count
from sim.evidence.history_records import AlignmentHistory
from sim.extras.history.coding import (
    END_OF_COLD_WAR,
    classify_all_historical_postures,
    compute_historical_posture_change_rate,
)
from sim.extras.history.figure import plot_historical_postures
from sim.output.plotting.files import save_figure
from sim.output.plotting.style import use_figure_style
from sim.version import program_version

_COLUMNS = ("country", "year", "posture", "rule", "firm")


def save_history(record: AlignmentHistory, code: str | None, results_dir: Path) -> list[Path]:
    """Save the postures of one country, or of all for None, and return the files."""
    stem = "history"
    if code:
        stem = f"history-{code}"
        record = replace(record, chronicles={code: record.chronicles[code]})
    codings = chain.from_iterable(classify_all_historical_postures(record).values())
    folder = results_dir / f"history-{record.evidence.fingerprint[:8]}"
    metadata = f"pactsim {program_version()}; commit {git_commit() or 'none'}; evidence {record.evidence.fingerprint}"
    with stage_output_files(folder, "the history") as staging_dir, use_figure_style():
        figure_files = save_figure(_draw_history(record), staging_dir, stem, program_version(), metadata)
        table_file = staging_dir / f"{stem}.csv"
        write_csv_rows(table_file, _COLUMNS, map(attrgetter(*_COLUMNS), codings))
    write_data_notice(folder)
    return [folder / path.name for path in (*figure_files, table_file)]


def _draw_history(record: AlignmentHistory) -> Figure:
    """Draw a strip for each country, starting with those that are now closest to the hub."""
    evidence = record.evidence
    strips = {evidence.countries[code].name: years for code, years in classify_all_historical_postures(record).items()}
    names = sorted(strips, key=lambda name: (-evidence.postures[strips[name][-1].posture].rung, name))
    sides = {name: posture.attributes["side"].value for name, posture in evidence.postures.items()}

    rate = compute_historical_posture_change_rate(record)
    title = f"{format_count(rate.changes, 'change')} of posture"
    if len(names) == 1:
        title += f" of {names[0]} since {strips[names[0]][0].year}"
    else:
        recent = compute_historical_posture_change_rate(record, END_OF_COLD_WAR).per_year
        title += f" since {record.begin}: {rate.per_year:.3f} per country-year, {recent:.3f} since {END_OF_COLD_WAR}"
    source = (
        f"pactsim {program_version()}, evidence {evidence.fingerprint[:8]}. "
        "Model-labelled; not reviewed by a subject expert."
    )
    return plot_historical_postures({name: strips[name] for name in names}, sides, title, source)
