"""Resolve the countries and the outcome that a user selects for figures, and load the data that they need."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from typing import TYPE_CHECKING

from sim.common.parsing.country_names import to_country_code
from sim.errors import InputError, suggest_similar_name
from sim.output.plotting.quantities import find_yearly_quantity

if TYPE_CHECKING:
    from sim.common.schema.manifest import Manifest
    from sim.common.schema.outcomes import Outcome
    from sim.common.storage.studies import StoredStudy
    from sim.output.plotting.options import FigureOptions
    from sim.studies.analysis.results import StudyResults


def resolve_study_countries(manifest: Manifest, texts: Iterable[str]) -> tuple[str, ...]:
    """Return the codes of the countries that a user named, in the order given.

    Args:
        manifest: The manifest of the study that must contain the countries.
        texts: Each is a code, a name in any spelling, or several of these separated by commas.
    """
    codes = []
    for text in texts:
        # A single name can contain a comma, as in "Korea, Rep.".
        names = [text] if _find_country(manifest, text) else text.strip(", ").split(",")
        for name in names:
            code = _find_country(manifest, name)
            if code is None:
                raise _make_unknown_country_error(manifest, name.strip())
            codes.append(code)
    return tuple(dict.fromkeys(codes))


def _find_country(manifest: Manifest, name: str) -> str | None:
    """Return the code of one of the study's countries, or None if the name refers to none of them."""
    name = name.strip()
    for code, country in manifest.facts.countries.items():
        if name.casefold() in (code.casefold(), country.name.casefold()):
            return code
    code = to_country_code(name)
    return code if code in manifest.facts.countries else None


def _make_unknown_country_error(manifest: Manifest, name: str) -> InputError:
    """Return the error for a country that the study does not have, with a suggestion or the list of its countries."""
    countries = manifest.facts.countries
    message = f"the study has no country '{name}'"
    suggestion = suggest_similar_name(name, [*countries, *(country.name for country in countries.values())])
    if countries and not suggestion:
        message += f"; it has {', '.join(countries)}"
    return InputError.at("country", message, suggestion)


def add_missing_figure_tables(study: StoredStudy, results: StudyResults) -> StudyResults:
    """Return the results with the tables that figures need, computing those that an older study was saved without."""
    from sim.studies.analysis import trajectories
    from sim.studies.analysis.stored_worlds import StoredWorldTrajectories

    if "paths" not in results.tables or not study.has_table("countries"):
        return results
    worlds = StoredWorldTrajectories(study)
    tables = dict(results.tables)
    paths = results.frame("paths")
    if results.is_comparison and ("difference" not in paths or paths["difference"].isna().all()):
        tables["paths"] = trajectories.build_time_series_table(worlds)
        tables["pact_runs"] = trajectories.build_pact_runs_table(worlds)
    if "pact_postures" not in tables and any(row["kind"] == "pact" for row in results.rows("links")):
        tables["pact_postures"] = trajectories.build_pact_posture_shares_table(worlds)
    return replace(results, tables=tables)


def move_country_out_of_outcome(results: StudyResults, options: FigureOptions) -> FigureOptions:
    """Read a yearly outcome such as `alignment.Japan` as an outcome and a selected country."""
    outcome, _, name = (options.outcome or "").rpartition(".")
    code = _find_country(results.manifest, name.replace("_", " ")) if outcome and "paths" in results.tables else None
    if code is None:
        return options
    return replace(options, outcome=outcome, countries=tuple(dict.fromkeys((code, *options.countries))))


def load_selected_outcome(study: StoredStudy, results: StudyResults, outcome: str) -> tuple[StudyResults, str]:
    """Return results from which an outcome can be drawn, and the outcome's standard name.

    The `paths` table summarises only some yearly quantities. Any other is summarised here from the stored runs.
    Studies without that table, such as sweeps, leave the name to their figures.
    """
    import pandas as pd

    from sim.studies.analysis.stored_worlds import StoredWorldTrajectories, find_measurable_outcomes
    from sim.studies.analysis.trajectories import build_time_series_table

    if "paths" not in results.tables:
        return results, outcome
    quantity = find_yearly_quantity(results, outcome)
    if not results.path_frame(results.scenarios[0], quantity.path).empty:
        return results, quantity.name

    worlds = StoredWorldTrajectories(study)
    series: str | Outcome | None = None
    if quantity.outcome:
        series = find_measurable_outcomes(worlds, [quantity.outcome]).get(quantity.outcome)
    elif study.has_table(quantity.table) and worlds.panel(quantity.table).has_values(quantity.column):
        series = quantity.column
    if series is None and any(stored["name"] == quantity.outcome for stored in study.manifest.facts.outcomes):
        message = f"'{quantity.name}' is a custom outcome; load its file and use study.figure in Python to draw it"
        raise InputError.at("outcome", message)
    if series is None:
        raise InputError.at("outcome", f"this study did not record '{quantity.name}'; run it again to draw it")
    added_paths = build_time_series_table(worlds, {quantity.table: (series,)})
    paths = pd.concat([results.frame("paths"), added_paths], ignore_index=True)
    return replace(results, tables={**results.tables, "paths": paths}), quantity.name
