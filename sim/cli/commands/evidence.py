"""The `pactsim evidence` command."""

from __future__ import annotations

import shutil
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any

import typer

from sim.cli.evidence_record import EvidenceRecord, print_evidence_record
from sim.cli.terminal import print_json, print_page, print_warnings, stdout_console
from sim.common.parsing.files import display_path
from sim.common.schema.parameter_names import to_display_parameter_name
from sim.common.utils.page import Block
from sim.common.utils.quoting import format_shell_command
from sim.common.utils.text_table import TextTable
from sim.errors import EXIT_OK, InputError
from sim.evidence.provenance import PROVENANCE_LEGEND, count_provenances, format_provenance_counts
from sim.pipeline.options import JsonOption, SeedsOption
lazy from sim.cli.evidence_checks import validate_evidence_folder
lazy from sim.common.storage.data_notice import write_data_notice
lazy from sim.common.storage.output_files import describe_os_error
lazy from sim.common.storage.staging import list_files, temporary_folder
lazy from sim.common.utils.retry import rename_folder
lazy from sim.evidence.citations import iter_parameters, list_country_and_power_evidence
lazy from sim.evidence.history_loader import validate_history_files
lazy from sim.evidence.loader import load_evidence
lazy from sim.evidence.paths import find_evidence_folder
lazy from sim.evidence.posture_levels import varies_between_runs
lazy from sim.output.inputs.evidence_lookup import list_evidence_entries, list_evidence_entry_names, look_up_evidence

if TYPE_CHECKING:
    from sim.evidence.loader import Evidence

EXAMPLES = {
    "evidence": (
        "pactsim evidence                      an overview",
        "pactsim evidence JPN                  a country",
        "pactsim evidence trust_in_us          a parameter in all countries",
        "pactsim evidence JPN.trust_in_us      a parameter in one country",
        "pactsim evidence aging                the parameters on a topic",
        "pactsim evidence JPN-KOR              a pair of countries",
        "pactsim evidence C045                 a claim",
        "pactsim evidence trust                a mechanism of the model",
        "pactsim evidence reliability          actual US conduct, and trust in it",
        'pactsim evidence "domestic politics"  a term of the utility function',
        "pactsim evidence institutions         a whole category",
        "pactsim evidence JPN --edition 1990   a past year",
        "pactsim evidence --check              validate the evidence",
        "pactsim evidence --copy my_seeds      make a copy to edit",
    )
}
_MAX_LISTED_NAMES = 14
"""Number of names per category that the overview shows."""

_COUNTRIES_HINT = "Countries by their key parameters, and a table to edit: pactsim countries"

"""Tables and paragraphs for the terminal."""


def show_input_evidence(
    name: Annotated[str | None, typer.Argument(metavar="NAME", help="What to look up.", show_default=False)] = None,
    check: Annotated[bool, typer.Option("--check", help="Validate all input data.")] = False,
    copy: Annotated[
        Path | None, typer.Option("--copy", metavar="DIR", help="Copy the evidence to a new folder.")
    ] = None,
    edition: Annotated[
        int | None,
        typer.Option("--edition", metavar="YEAR", help="Use the evidence for a past year.", show_default=False),
    ] = None,
    json: JsonOption = False,
    seeds: SeedsOption = None,
) -> int:
    """Show the model's input data, with ranges and sources.

    NAME can be a country, power, parameter, coefficient, mechanism, posture,
    flashpoint, institution, document, claim, source or unit, a utility term such as
    "domestic politics", or a topic such as aging. A category in the plural lists
    all of its entries. Without NAME, an overview is shown. Editions contain the
    values for past years, for scenarios that select one (`edition: 1990`).

    Each value is marked as published, derived or estimated. Built-in estimates
    are model-labelled and not reviewed by a subject expert.

    To ask what happens if a parameter changes, use --set or `pactsim countries`.
    To correct an estimate or add a posture, copy the evidence, edit the copy and
    pass it to any command with --evidence. The baseline is then recalibrated to the
    new value, so the results differ from those of --set.
    """
    _check_option_conflicts(name, check, copy, edition)
    console = stdout_console()
    if copy is not None or check:
        data, message = _validate_evidence_editions(seeds) if copy is None else _copy_evidence_folder(seeds, copy)
        if json:
            print_json(data)
        else:
            console.print(message, soft_wrap=True)
        return EXIT_OK

    loaded = load_evidence(seeds, edition)
    print_warnings(loaded.notes)
    if name is None:
        data, blocks = _build_evidence_overview(loaded)
        _print_json_or_text(data, blocks, as_json=json)
    elif name in list_evidence_entry_names(loaded):
        entries = list_evidence_entries(loaded, name)
        _print_json_or_text({"kind": name, "entries": entries}, _build_category_tables(name, entries), as_json=json)
    elif json:
        print_json(look_up_evidence(loaded, name))
    else:
        _print_records(look_up_evidence(loaded, name), edition)
    return EXIT_OK


def _print_records(records: Sequence[EvidenceRecord], edition: int | None) -> None:
    """Print what a name has led to. A parameter that is one of several results is shown without its values."""
    console = stdout_console()
    for record in records:
        if record["kind"] == "country" and edition is None:
            console.print(f"For the values alone, on one screen: pactsim countries {record['id']}\n")
        if record["kind"] == "parameter" and len(records) > 1:
            command = f"pactsim evidence {to_display_parameter_name(record['id'])}"
            print_evidence_record(console, {**record, "claims": [], "values": command})
        else:
            print_evidence_record(console, record)


def _check_option_conflicts(name: str | None, check: bool, copy: Path | None, edition: int | None) -> None:
    """Raise `InputError` if options that exclude each other are combined."""
    if edition is not None and (check or copy is not None):
        raise InputError.at("--edition", "cannot be combined with --check or --copy, which cover all editions")
    if copy is not None and (check or name is not None):
        raise InputError.at("--copy", "copies all of the evidence and cannot be combined with NAME or --check")
    if check and name is not None:
        raise InputError.at("--check", f"checks all of the evidence; omit '{name}'")


def _print_json_or_text(data: Mapping[str, Any], blocks: list[Block], *, as_json: bool) -> None:
    """Print either the data as JSON or the blocks as text."""
    if as_json:
        print_json(data)
    else:
        print_page(blocks)


def _copy_evidence_folder(seeds: Path | None, target: Path) -> tuple[dict[str, Any], str]:
    """Copy the evidence folder, and return the JSON output and a confirmation."""
    source = find_evidence_folder(seeds)
    if target.exists():
        raise InputError.at(target, "already exists; choose a new folder")
    if not target.parent.is_dir():
        raise InputError.at(target, f"folder '{display_path(target.parent)}' does not exist")
    try:
        with temporary_folder(target.parent, "evidence") as staging_dir:
            for file in list_files(source):
                (staging_dir / file).parent.mkdir(parents=True, exist_ok=True)
                shutil.copyfile(source / file, staging_dir / file)
            write_data_notice(staging_dir)
            rename_folder(staging_dir, target)
    except OSError as error:
        raise InputError.at(target, f"cannot be written: {describe_os_error(error)}") from None
    shown_path = display_path(target)
    command = format_shell_command(["pactsim", "--evidence", shown_path, "run", "status_quo"])
    return {"ok": True, "folder": shown_path}, f"Created {shown_path}. Edit it, then run: {command}"


def _validate_evidence_editions(seeds: Path | None) -> tuple[dict[str, Any], str]:
    """Validate all editions, and return the JSON output and a confirmation. Raise `InputError` with every problem."""
    root = find_evidence_folder(seeds)
    problems = [*validate_evidence_folder(root), *validate_history_files(root)]
    if problems:
        raise InputError(problems)

    current = load_evidence(root)
    editions = [current, *(current.for_edition(year) for year in current.editions)]
    warnings: list[str] = []
    parameter_ids: set[int] = set()  # editions share unchanged parameter objects, which count once
    for edition in editions:
        warnings.extend(edition.notes)
        parameter_ids.update(id(parameter) for parameter in iter_parameters(edition))
    print_warnings(dict.fromkeys(warnings))

    data = {
        "ok": True,
        "folder": str(root),
        "figures": len(parameter_ids),
        "claims": len(current.claims),
        "sources": len(current.sources),
        "editions": list(current.editions),
    }
    contents = f"{len(parameter_ids)} parameters, {len(current.claims)} claims, {len(current.sources)} sources"
    if current.editions:
        contents += f", editions {', '.join(map(str, current.editions))}"
    return data, f"{display_path(root)} is valid: {contents}"


def _build_evidence_overview(evidence: Evidence) -> tuple[dict[str, Any], list[Block]]:
    """Summarise the size and provenance of the evidence and list its names, as JSON data and as text."""
    names_by_category = list_evidence_entry_names(evidence)
    parameters = list(iter_parameters(evidence))
    provenance_counts = count_provenances(parameter.provenance for parameter in parameters)
    actor_counts = count_provenances(parameter.provenance for parameter in list_country_and_power_evidence(evidence))
    disputed = [parameter.name for parameter in parameters if parameter.disputed]
    n_with_alternatives = sum(bool(parameter.alternatives) for parameter in parameters)
    n_sampled = sum(varies_between_runs(parameter, evidence.law) for parameter in parameters)
    n_fixed = sum(parameter.low < parameter.high for parameter in parameters) - n_sampled
    data = {
        "folder": str(evidence.root),
        "edition": evidence.year,
        "fingerprint": evidence.fingerprint,
        "figures": len(parameters),
        "disputed": disputed,
        "with_alternatives": n_with_alternatives,
        "ranges": {"sampled": n_sampled, "fixed": n_fixed},
        "editions": list(evidence.editions),
        "names": names_by_category,
        "provenance": provenance_counts,
        "country_provenance": actor_counts,
    }

    as_of = f" as of {evidence.year}" if evidence.edition else ""
    blocks: list[Block] = [f"Evidence in {display_path(evidence.root)}{as_of}, fingerprint {evidence.fingerprint[:8]}"]
    if evidence.edition:
        blocks.append(f"{evidence.edition.title}. {evidence.edition.note}")
        blocks.extend(f"  without {code}: {reason}" for code, reason in evidence.edition.absent.items())
    blocks += [
        f"{len(parameters)} values: {format_provenance_counts(provenance_counts)}; "
        f"{n_with_alternatives} list alternative values.",
        f"Of these, {sum(actor_counts.values())} describe countries and powers: "
        f"{format_provenance_counts(actor_counts)}.",
        PROVENANCE_LEGEND,
        f"Runs sample {n_sampled} of the ranges. The other {n_fixed} are marked as fixed: every run uses their value.",
        f"Disputed between the documents: {', '.join(disputed)}.",
        _build_category_summary_table(names_by_category),
    ]
    if evidence.editions and not evidence.edition:
        blocks.append(f"Editions of past years: {', '.join(map(str, evidence.editions))} (--edition YEAR).")
    blocks.append("Show one entry: pactsim evidence JPN; list a category: pactsim evidence institutions")
    blocks.append(_COUNTRIES_HINT)
    return data, blocks


def _build_category_summary_table(names_by_category: Mapping[str, Sequence[str]]) -> TextTable:
    """Build a table with the size and the first names of each category that is not empty."""
    rows = []
    for category, names in names_by_category.items():
        if not names:
            continue
        # List all countries, because a scenario can include any of them.
        listed = names if category == "countries" else names[:_MAX_LISTED_NAMES]
        text = ", ".join(map(to_display_parameter_name, listed))
        if len(listed) < len(names):
            text += f" and {len(names) - len(listed)} more"
        rows.append((str(len(names)), category, text))
    return TextTable(("", "kind", "names"), rows)


def _build_category_tables(category: str, entries: Sequence[EvidenceRecord]) -> list[Block]:
    """Build the tables that list a category. Institutions that a policy can change get a table of their own."""
    title_rows = [(entry["id"], entry["title"]) for entry in entries if not entry.get("body")]
    title = f"{len(entries)} {category}"
    if category == "parameters":
        return [
            TextTable(("name", "unit", "meaning"), list(map(_format_parameter_row, entries)), title),
            _COUNTRIES_HINT,
        ]
    if category == "countries":
        return [TextTable((category, ""), title_rows, title), _COUNTRIES_HINT]
    if category != "institutions":
        return [TextTable((category, ""), title_rows, title)]

    body_rows = [_format_institution_row(entry) for entry in entries if entry.get("body")]
    return [
        TextTable(
            ("id", "kind", "since", "depth", "duty", "countries"),
            body_rows,
            "Security institutions: the policy `institution` changes existing ones",
        ),
        TextTable(("id", ""), title_rows, "Others: treaties with a power (policy `treaty_offer`), forums and markets"),
    ]


def _format_parameter_row(entry: EvidenceRecord) -> tuple[str, ...]:
    """Format a country parameter's name, unit and meaning. An alias is followed by the stored name."""
    names = dict.fromkeys((entry["shown_as"], entry["id"]))
    return " or ".join(names), entry["unit"], entry["title"]


def _format_institution_row(entry: EvidenceRecord) -> tuple[str, ...]:
    """Format a security institution's ID, type, years, depth, defence duty and members."""
    years = f"{entry['year']}-{entry['ended']}" if entry["ended"] else str(entry["year"])
    depth = "" if entry["depth"] is None else f"{entry['depth']:g}"
    duty = "yes" if entry["duty"] else "no"
    return entry["id"], entry["type"], years, depth, duty, ", ".join(entry["spokes"])
