"""The `pactsim history` command."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from itertools import chain, pairwise
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any

import typer

from sim.cli.terminal import print_json, print_page, stdout_console
from sim.common.utils.page import Block
from sim.common.utils.text_table import RowStyle, TextTable
from sim.errors import EXIT_OK, InputError
from sim.evidence.provenance import MODEL_LABELLED
from sim.pipeline.completion import complete_country_codes
from sim.pipeline.options import JsonOption, SeedsOption

if TYPE_CHECKING:
    from sim.evidence.history_records import AlignmentHistory
    from sim.evidence.loader import Evidence
    from sim.extras.history.coding import DatedHistoryRecord, ObservedPosture, PosturePeriod

EXAMPLES = {
    "history": (
        "pactsim history                    postures since 1951, by country",
        "pactsim history THA                one country, with the underlying facts",
        "pactsim history --year 1980        all countries in one year",
        "pactsim history NZL --year 1987    how one country-year was coded",
        "pactsim history --results results  also save a figure and a table",
    )
}
END_OF_COLD_WAR = 1990
"""The rate of posture changes since this year is reported separately."""
DOUBTFUL_NOTE = "Doubtful: years in which the estimated depth ranges also allow another posture."
ATTRIBUTION = (
    f"The built-in coding (depths and thresholds) is {MODEL_LABELLED}. Treaty dates, troop counts and UN votes come "
    "from published sources."
)

"""Tables and paragraphs for the terminal."""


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
    from sim.common.storage.output_files import check_output_folder
    from sim.evidence.history_loader import load_alignment_history
    from sim.evidence.loader import load_evidence
    from sim.evidence.records import ALL_COUNTRIES
    from sim.scenario.names.country_resolvers import build_evidence_resolver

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
    if year is None:
        data, blocks = _describe_posture_periods(record, code)
    else:
        data, blocks = _describe_postures_in_year(record, code, year)
    data["attribution"] = ATTRIBUTION
    blocks.append(ATTRIBUTION)

    files = []
    if results is not None:
        files = _save_figure_and_table(record, [code] if code else list(record.chronicles), results)
        data["files"] = [str(path) for path in files]

    if json:
        print_json(data)
    else:
        _print_history_output(blocks, files, evidence)
    return EXIT_OK


def _print_history_output(blocks: list[Block], files: Sequence[Path], evidence: Evidence) -> None:
    """Print tables and paragraphs, with the powers' names in place of their roles, and then the saved files."""
    from sim.common.parsing.files import display_path
    from sim.common.schema.labels import replace_roles_with_power_names
    from sim.studies.simulation.provenance import extract_evidence_for_analysis

    console = stdout_console()
    metadata = extract_evidence_for_analysis(evidence, ())

    def name_powers(block: Block) -> Block:
        if isinstance(block, str):
            return replace_roles_with_power_names(block, metadata)
        rows = [[replace_roles_with_power_names(cell, metadata) for cell in row] for row in block.rows]
        return replace(block, rows=rows)

    print_page(map(name_powers, blocks))
    for path in files:
        console.print(display_path(path), soft_wrap=True)


# --- All years --------------------------------------------------------------------------------------------------------
def _describe_posture_periods(record: AlignmentHistory, code: str | None) -> tuple[dict[str, Any], list[Block]]:
    """Describe the periods of constant posture of one country or of all, as JSON data and as text."""
    from sim.extras.history.coding import compute_historical_posture_change_rate, split_history_by_posture_rule

    periods: list[PosturePeriod] = []
    for country in [code] if code else record.chronicles:
        periods.extend(split_history_by_posture_rule(record, country))
    rates = {since: compute_historical_posture_change_rate(record, since) for since in (record.begin, END_OF_COLD_WAR)}

    blocks: list[Block]
    if code:
        chronicle = record.chronicles[code]
        heading = f"{code}, {record.evidence.countries[code].name}"
        table = _build_country_periods_table(periods, record.evidence)
        blocks = [heading, chronicle.note, str(chronicle.address), table, DOUBTFUL_NOTE]
    else:
        blocks = [_build_all_periods_table(periods, record.evidence)]
        blocks.extend(
            f"Since {since}: {rate.changes} changes of posture in {rate.years:,} country-years, "
            f"or {rate.per_year:.3f} per country-year."
            for since, rate in rates.items()
        )
        blocks.append(f"{DOUBTFUL_NOTE} Facts: pactsim history THA")

    data = {
        "begin": record.begin,
        "end": record.end,
        "rules": [{"id": rule.id, "posture": rule.posture, "meaning": rule.meaning} for rule in record.rules],
        "runs": [_period_to_dict(period) for period in periods],
        "change_rate": {
            since: {"changes": rate.changes, "country_years": rate.years, "per_year": rate.per_year}
            for since, rate in rates.items()
        },
    }
    return data, blocks


def _label_postures(evidence: Evidence) -> dict[str, str]:
    """Return the display label of each posture."""
    from sim.common.schema.labels import label_posture
    from sim.studies.simulation.provenance import extract_evidence_for_analysis

    metadata = extract_evidence_for_analysis(evidence, ())
    return {posture: label_posture(posture, metadata) for posture in evidence.postures}


def _build_country_periods_table(periods: Sequence[PosturePeriod], evidence: Evidence) -> TextTable:
    """Build a table of one country's periods, each followed by its facts."""
    labels = _label_postures(evidence)
    rows = []
    row_styles: list[RowStyle] = []
    for period in periods:
        summary = f"{labels[period.posture]}: {_format_rule_name(period.rule.id)}"
        if period.doubtful_years:
            summary += f"; doubtful in {_format_doubtful_years(period)} years"
        rows.append((_format_year_range(period.begin, period.end), summary, ""))
        row_styles.append("group")
        for fact in period.facts:
            rows.append((_format_year_range(fact.begin, fact.end), fact.text.rstrip("."), ", ".join(fact.source)))
            row_styles.append("")
    return TextTable(("years", "facts", "sources"), rows, row_styles=row_styles)


def _build_all_periods_table(periods: Sequence[PosturePeriod], evidence: Evidence) -> TextTable:
    """Build a table of all countries' periods, naming each country in its first row."""
    labels = _label_postures(evidence)
    rows = []
    previous_country = None
    for period in periods:
        name = "" if period.country == previous_country else evidence.countries[period.country].name
        years = _format_year_range(period.begin, period.end)
        rule = _format_rule_name(period.rule.id)
        rows.append((name, years, labels[period.posture], rule, _format_doubtful_years(period)))
        previous_country = period.country
    return TextTable(("country", "years", "posture", "coding rule", "doubtful"), rows)


# --- One year ---------------------------------------------------------------------------------------------------------
def _describe_postures_in_year(
    record: AlignmentHistory, code: str | None, year: int
) -> tuple[dict[str, Any], list[Block]]:
    """Describe all countries' postures in a year, or the coding of one country, as JSON data and as text."""
    from sim.extras.history.coding import classify_historical_posture, find_hub_treaty_allies

    if not record.begin <= year <= record.end:
        raise InputError.at("--year", f"{year} is outside the historical record, {record.begin} to {record.end}")
    evidence = record.evidence
    partners = find_hub_treaty_allies(record, year)
    countries = [code] if code else [country for country in record.chronicles if year in record.years(country)]
    codings = [classify_historical_posture(record, country, year) for country in countries]
    data = {"year": year, "partners": partners, "countries": [_posture_coding_to_dict(coding) for coding in codings]}
    if code:
        return data, _explain_posture_coding(codings[0], evidence)

    blocks: list[Block] = [
        _build_year_postures_table(codings, evidence),
        f"Bound to the hub by a defence treaty: {', '.join(partners) or 'none'}.",
        f"Each power's column is the depth of security cooperation, 0 to 1. {DOUBTFUL_NOTE}",
    ]
    return data, blocks


def _build_year_postures_table(codings: Sequence[ObservedPosture], evidence: Evidence) -> TextTable:
    """Build a table of each country's posture, security cooperation and US troops in one year."""
    labels = _label_postures(evidence)
    rows = []
    for coding in codings:
        hub_depth = coding.measures["hub_work"].value or 0
        challenger_depth = coding.measures["challenger_work"].value or 0
        thousand_troops = coding.measures["troops"].value or 0
        rows.append(
            (
                evidence.countries[coding.country].name,
                labels[coding.posture],
                _format_rule_name(coding.rule.id),
                f"{hub_depth:.2f}",
                f"{challenger_depth:.2f}",
                f"{thousand_troops * 1000:,.0f}",
                "" if coding.is_robust else "doubtful",
            )
        )
    headers = ("country", "posture", "coding rule", evidence.hub.name, evidence.challenger.name, "troops", "")
    return TextTable(headers, rows)


def _explain_posture_coding(coding: ObservedPosture, evidence: Evidence) -> list[Block]:
    """Describe the rule, the measures and the facts behind the posture of one country in one year."""
    from sim.evidence.history_records import HISTORY_MEASURES

    conditions = {condition.measure: condition for condition in coding.rule.conditions}
    rows = []
    for name, (value, to_challenger, to_hub, _) in coding.measures.items():
        ends = sorted(round(end, 3) for end in (to_challenger, to_hub) if end is not None)
        value_range = f"{ends[0]:g} to {ends[-1]:g}" if ends and ends[0] < ends[-1] else ""
        requirements = []
        if name in conditions:
            bounds = (("at least", conditions[name].at_least), ("below", conditions[name].below))
            requirements = [f"{relation} {bound.value:g}" for relation, bound in bounds if bound]
        shown_value = "none" if value is None else f"{round(value, 3):g}"
        rows.append((HISTORY_MEASURES[name].meaning, shown_value, value_range, " and ".join(requirements)))

    doubt = "" if coding.is_robust else "  (doubtful)"
    blocks: list[Block] = [
        f"{evidence.countries[coding.country].name} {coding.year}: {_label_postures(evidence)[coding.posture]}{doubt}",
        f"{_format_rule_name(coding.rule.id)}: {coding.rule.meaning}.",
        str(coding.rule.address),
        TextTable(("measure", "value", "range", "required"), rows),
    ]
    for fact in coding.facts:
        citation = f"{', '.join(fact.source)}; {fact.address}"
        blocks.append(f"  {_format_year_range(fact.begin, fact.end)}: {fact.text.rstrip('.')} [{citation}]")
    return blocks


# --- Files ------------------------------------------------------------------------------------------------------------
def _save_figure_and_table(record: AlignmentHistory, codes: Sequence[str], results_dir: Path) -> list[Path]:
    """Save a figure and a CSV table of the given countries' postures, and return the files."""
    from sim.common.storage.data_notice import write_data_notice
    from sim.common.storage.staging import stage_output_files
    from sim.common.utils.csv_writer import write_csv_rows
    from sim.extras.history.coding import classify_all_historical_postures

    all_codings = classify_all_historical_postures(record)
    codings = {code: all_codings[code] for code in codes}
    folder = results_dir / f"history-{record.evidence.fingerprint[:8]}"
    stem = f"history-{codes[0]}" if len(codes) == 1 else "history"
    rows = [
        (coding.country, coding.year, coding.posture, coding.rule.id, coding.is_robust)
        for coding in chain.from_iterable(codings.values())
    ]
    with stage_output_files(folder, "the history") as staging_dir:
        figure_files = _save_posture_timeline_figure(record, codings, staging_dir, stem)
        table_file = staging_dir / f"{stem}.csv"
        write_csv_rows(table_file, ("country", "year", "posture", "rule", "firm"), rows)
    write_data_notice(folder)
    return [folder / path.name for path in (*figure_files, table_file)]


def _save_posture_timeline_figure(
    record: AlignmentHistory, codings: Mapping[str, Sequence[ObservedPosture]], folder: Path, stem: str
) -> list[Path]:
    """Draw one strip of postures per country, with the countries closest to the hub first, and save the figure."""
    from sim.common.schema.environment import git_commit
    from sim.extras.history.figure import plot_historical_postures
    from sim.output.plotting.files import save_figure
    from sim.output.plotting.style import use_figure_style
    from sim.version import program_version

    evidence = record.evidence

    def sort_key(code: str) -> tuple[int, str]:
        latest_posture = evidence.postures[codings[code][-1].posture]
        return -latest_posture.rung, evidence.countries[code].name

    strips = {evidence.countries[code].name: codings[code] for code in sorted(codings, key=sort_key)}
    sides = {name: posture.attributes["side"].value for name, posture in evidence.postures.items()}
    version = program_version()
    source_note = (
        f"pactsim {version}, evidence {evidence.fingerprint[:8]}. Model-labelled; not reviewed by a subject expert."
    )
    file_metadata = f"pactsim {version}; commit {git_commit() or 'none'}; evidence {evidence.fingerprint}"
    with use_figure_style():
        figure = plot_historical_postures(strips, sides, _compose_figure_title(record, strips), source_note)
        return save_figure(figure, folder, stem, version, file_metadata)


def _compose_figure_title(record: AlignmentHistory, strips: Mapping[str, Sequence[ObservedPosture]]) -> str:
    """Return a title with the number of posture changes. `strips` holds the yearly codings by country name."""
    from sim.common.utils.formatting import format_count
    from sim.extras.history.coding import compute_historical_posture_change_rate

    n_changes = 0
    for strip in strips.values():
        n_changes += sum(before.posture != after.posture for before, after in pairwise(strip))
    changes = f"{format_count(n_changes, 'change')} of posture"
    if len(strips) == 1:
        (name,) = strips
        return f"{changes} of {name} since {strips[name][0].year}"
    overall_rate = compute_historical_posture_change_rate(record).per_year
    recent_rate = compute_historical_posture_change_rate(record, END_OF_COLD_WAR).per_year
    return (
        f"{changes} since {record.begin}: {overall_rate:.3f} per country-year, "
        f"{recent_rate:.3f} since {END_OF_COLD_WAR}"
    )


# --- Formatting -------------------------------------------------------------------------------------------------------
def _period_to_dict(period: PosturePeriod) -> dict[str, Any]:
    return {
        "country": period.country,
        "begin": period.begin,
        "end": period.end,
        "posture": period.posture,
        "rule": period.rule.id,
        "doubtful": period.doubtful_years,
        "facts": [_fact_to_dict(fact) for fact in period.facts],
    }


def _posture_coding_to_dict(coding: ObservedPosture) -> dict[str, Any]:
    measures = {
        name: {"value": value, "to_challenger": to_challenger, "to_hub": to_hub}
        for name, (value, to_challenger, to_hub, _) in coding.measures.items()
    }
    return {
        "country": coding.country,
        "year": coding.year,
        "posture": coding.posture,
        "rule": coding.rule.id,
        "firm": coding.is_robust,
        "measures": measures,
        "facts": [_fact_to_dict(fact) for fact in coding.facts],
    }


def _fact_to_dict(fact: DatedHistoryRecord) -> dict[str, Any]:
    return {
        "begin": fact.begin,
        "end": fact.end,
        "text": fact.text,
        "source": fact.source,
        "address": str(fact.address),
    }


def _format_rule_name(rule_id: str) -> str:
    return rule_id.replace("_", " ")


def _format_doubtful_years(period: PosturePeriod) -> str:
    """Return text such as "3 of 10", or an empty string if no year of the period is doubtful."""
    if not period.doubtful_years:
        return ""
    return f"{len(period.doubtful_years)} of {period.end - period.begin + 1}"


def _format_year_range(begin: int, end: int | None) -> str:
    """Format an inclusive range of years. An `end` of None means that it continues."""
    if end is None:
        return f"since {begin}"
    return str(begin) if begin == end else f"{begin}-{end}"
