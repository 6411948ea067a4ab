"""The `pactsim history` command."""

from __future__ import annotations

from pathlib import Path
from typing import Annotated

import typer

from sim.cli.terminal import print_json, print_page, stdout_console
from sim.errors import EXIT_OK, InputError
from sim.evidence.provenance import MODEL_LABELLED
from sim.pipeline.completion import complete_country_codes
from sim.pipeline.options import JsonOption, SeedsOption
lazy from sim.common.parsing.files import display_path
lazy from sim.common.storage.output_files import check_output_folder
lazy from sim.evidence.history_loader import load_alignment_history
lazy from sim.evidence.loader import load_evidence
lazy from sim.evidence.records import ALL_COUNTRIES
lazy from sim.extras.history.files import save_history
lazy from sim.extras.history.views import HistoryViews
lazy from sim.scenario.names.country_resolvers import build_evidence_resolver

EXAMPLES = {
    "history": (
        "pactsim history                    postures since 1951, by country",
        "pactsim history THA                one country, with the underlying facts",
        "pactsim history --year 1980        all countries in one year",
        "pactsim history NZL --year 1987    how one country-year was coded",
        "pactsim history --results results  also save a figure and a table",
    )
}
ATTRIBUTION = (
    f"The built-in coding (depths and thresholds) is {MODEL_LABELLED}. Treaty dates, troop counts and UN votes come "
    "from published sources."
)


def show_posture_history(
    country: Annotated[
        str | None,
        typer.Argument(
            metavar="COUNTRY",
            help="Country code or name. [default: all]",
            show_default=False,
            autocompletion=complete_country_codes,
        ),
    ] = None,
    year: Annotated[int | None, typer.Option("--year", metavar="Y", help="Show only this year.")] = None,
    results: Annotated[
        Path | None, typer.Option("--results", metavar="DIR", help="Save a figure and a table in this folder.")
    ] = None,
    json: JsonOption = False,
    seeds: SeedsOption = None,
) -> int:
    """Show observed postures since 1951 and how they were coded.

    Explicit rules derive each country's posture in each year from dated facts:
    treaties, US troops, security cooperation with either power and, as a
    tie-break, UN votes. The facts and rules are in seeds/history/. The coding is
    model-labelled and not reviewed by a subject expert.

    A year is marked doubtful if another posture is possible within the ranges of
    the estimated depths of cooperation.
    """
    evidence = load_evidence(seeds)
    resolver = build_evidence_resolver(evidence)
    code = None
    if country is not None and resolver.find_group(country) != ALL_COUNTRIES:
        code = resolver.resolve_country(country, "COUNTRY")
    if results is not None:
        if year is not None:
            raise InputError.at("--results", "saves all years; omit --year")
        check_output_folder(results, "results")

    record = load_alignment_history(evidence)
    views = HistoryViews(record)
    data, blocks = views.describe_periods(code) if year is None else views.describe_year(code, year)
    data["attribution"] = ATTRIBUTION
    if results is not None:
        data["files"] = save_history(record, code, results)

    if json:
        print_json(data)
    else:
        print_page([*blocks, ATTRIBUTION])
        for path in data.get("files", ()):
            stdout_console().print(display_path(path), soft_wrap=True)
    return EXIT_OK
