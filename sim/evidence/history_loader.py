"""Load and validate the files in `seeds/history/`."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import lru_cache
from itertools import pairwise
from pathlib import Path
from typing import Annotated, Any

from pydantic import BeforeValidator, Field, ValidationInfo

from sim.common.parsing.field_types import (
    IntegerOrNone,
    NameList,
    Nested,
    Text,
    get_validation_context,
    make_context_choice_validator,
)
from sim.common.parsing.files import display_path
from sim.common.parsing.validation import StrictYamlModel, YamlMappingValidator, read_yaml_mapping
from sim.errors import InputError, InputProblem, SourceLocation, suggest_similar_name
from sim.evidence.citations import find_unknown_citations
from sim.evidence.history_records import (
    HISTORY_MEASURES,
    VOTES,
    AlignmentHistory,
    HistoricalSecurityTiesRecord,
    PostureClassificationRule,
    PostureCodingCondition,
    SecurityTiePeriod,
    ValuesByCountryAndYear,
)
from sim.evidence.loader import Evidence, read_evidence
from sim.evidence.records import RANGE_AND_PROVENANCE, MeasurementUnit, ParameterDefinition, Units
from sim.evidence.schemas import GradeField, PostureName, ProvenanceField, SourcedParameterSchema
from sim.evidence.validation import (
    build_evidence_parameter,
    read_parameters_of_evidence_entry,
    validate_evidence_parameter,
)

MAX_COUNT_AGE = 5
"""The largest gap, in years, between two counts in a table, and between the last count and the end of the history."""

_SIDES = ("hub", "challenger", "others")
_TIE_DEPTH = ParameterDefinition("depth", "share", "depth of security work", "ties", required_keys=RANGE_AND_PROVENANCE)


# --- File formats -------------------------------------------------------------------------------------------------
class PostureRulesFileSchema(StrictYamlModel):
    """The file `rules.yaml`, which also sets the first and last year of the history."""

    begin: IntegerOrNone
    end: IntegerOrNone
    rules: list[Nested]


class HistoricalPostureCodingSchema(StrictYamlModel):
    """A coding rule. `when` maps the names of measures to their bounds."""

    id: Text
    posture: PostureName
    meaning: Text
    when: dict[str, Nested]


class PostureCodingBoundsSchema(StrictYamlModel):
    """The bounds of one measure in a coding rule."""

    at_least: Nested = Field(default_factory=dict)
    below: Nested = Field(default_factory=dict)


class TieHistoryFileSchema(StrictYamlModel):
    """The file `CODE.yaml` with the security ties of one country."""

    begin: Nested
    hub: list[Nested]
    challenger: list[Nested]
    others: list[Nested] = Field(default_factory=list)


class TieHistoryStartSchema(StrictYamlModel):
    """The `begin` of a chronicle."""

    year: IntegerOrNone
    source: NameList
    note: Text


class TiePeriodSchema(SourcedParameterSchema):
    """The depth of a tie in a span of years."""

    begin: IntegerOrNone
    end: IntegerOrNone


def _check_years(years: Any) -> list[int]:
    if not isinstance(years, list) or not years or not all(type(year) is int for year in years):
        raise ValueError("must be a list of years")
    return years


class TroopsOrVotesFileSchema(StrictYamlModel):
    """`troops.yaml`, `votes.yaml` and `alignment.yaml`. Older copies have a `grade` instead of a `provenance`."""

    unit: Annotated[Text, make_context_choice_validator("allowed_units")]
    source: NameList
    provenance: ProvenanceField = ""
    grade: GradeField = ""
    note: Text
    absent: dict[str, Text]
    years: Annotated[list[int], BeforeValidator(_check_years)]
    counts: Nested


def _check_count(count: Any, info: ValidationInfo) -> Any:
    unit = get_validation_context(info)["unit"]
    if count is None or (type(count) in (int, float) and unit.minimum <= count <= unit.maximum):
        return count
    raise ValueError(f"must be a number from {unit.minimum:g} to {unit.maximum:g}, or ~")


_Count = Annotated[float | None, BeforeValidator(_check_count)]


# --- Loading ------------------------------------------------------------------------------------------------------
@lru_cache(maxsize=8)
def load_alignment_history(evidence: Evidence) -> AlignmentHistory:
    """Load and validate the history in an evidence folder. The result is cached.

    Raises:
        InputError: The history is invalid. The error lists all problems.
    """
    problems: list[InputProblem] = []
    history = _read_history(evidence, problems)
    if history is None or problems:
        raise InputError(problems)
    return history


def validate_history_files(root: Path) -> list[InputProblem]:
    """Return all problems of the history in an evidence folder, including unknown sources."""
    problems: list[InputProblem] = []
    evidence = read_evidence(root, [])  # `validate_evidence_folder` reports the other files' problems
    history = _read_history(evidence, problems)
    if history is None:
        return problems
    try:
        source_ids = frozenset((*evidence.sources, *evidence.documents))
    except InputError:
        return problems
    records = (history.troops, history.votes, history.alignment, history.rules, history.chronicles)
    return [*problems, *find_unknown_citations(records, source_ids)]


def _read_history(evidence: Evidence, problems: list[InputProblem]) -> AlignmentHistory | None:
    """Read the history. Return None if a file is unreadable, or if its first or last year is not known."""
    folder = evidence.root / "history"
    file = read_yaml_mapping(folder / "rules.yaml", problems)
    if file is None:
        return None
    fields = file.validate(PostureRulesFileSchema)
    rules = _read_posture_rules(file, evidence)
    begin = fields.begin
    end = fields.end
    if begin is None or end is None:
        return None
    if end < begin:
        file.report(f"the record ends in {end}, before it begins in {begin}", "end")

    chronicles = _read_all_tie_histories(folder, evidence, begin, end, problems)
    first_years = {code: chronicle.begin for code, chronicle in chronicles.items()}
    troops = _read_count_table(folder / "troops.yaml", evidence.units["thousand_persons"], first_years, end, problems)
    votes = _read_count_table(folder / "votes.yaml", evidence.units["index"], first_years, end, problems)
    alignment = _read_alignment_index(folder / "alignment.yaml", evidence.units["index"], first_years, end, problems)
    if troops is None or votes is None:
        return None
    if troops.years and troops.years[0] > begin:
        problems.append(InputProblem(troops.address, "years", f"begin in {troops.years[0]}, the record in {begin}"))
    return AlignmentHistory(evidence, begin, end, rules, chronicles, troops, votes, alignment)


# --- Coding rules -------------------------------------------------------------------------------------------------
def _read_posture_rules(file: YamlMappingValidator, evidence: Evidence) -> tuple[PostureClassificationRule, ...]:
    entries = file.get_list_entries("rules")
    if not entries and "rules" in file:
        file.report("must have at least one rule", "rules")
    rules: list[PostureClassificationRule] = []
    for entry in entries:
        fields = entry.validate(HistoricalPostureCodingSchema, postures=evidence.postures)
        conditions = _read_rule_conditions(entry, evidence.units)
        if any(rule.id == fields.id for rule in rules):
            entry.report(f"'{fields.id}' is the id of another rule", "id")
        if {condition.measure for condition in conditions} == {VOTES}:
            entry.report("uses only votes, which are not evidence of alignment", "when", at_key=True)
        is_last = entry is entries[-1]
        if is_last == bool(conditions):
            entry.report("the last rule must have no conditions, and all others at least one", "when", at_key=True)
        rules.append(PostureClassificationRule(fields.id, fields.posture, fields.meaning, conditions, entry.location))
    return tuple(rules)


def _read_rule_conditions(rule: YamlMappingValidator, units: Units) -> tuple[PostureCodingCondition, ...]:
    conditions = []
    for entry in rule.get_named_entries("when"):
        measure = HISTORY_MEASURES.get(entry.name)
        if measure is None:
            entry.report("unknown measure", suggestion=suggest_similar_name(entry.name, HISTORY_MEASURES), at_key=True)
            continue
        entry.validate(PostureCodingBoundsSchema)
        if not entry.node.children:
            entry.report("has no bound; add at_least or below", at_key=True)
        bounds = read_parameters_of_evidence_entry(entry, {"at_least": measure, "below": measure}, units)
        conditions.append(PostureCodingCondition(entry.name, bounds.get("at_least"), bounds.get("below")))
    return tuple(conditions)


# --- Tables of troops, votes and alignment ------------------------------------------------------------------------
def _read_alignment_index(
    path: Path, unit: MeasurementUnit, first_years: Mapping[str, int], end: int, problems: list[InputProblem]
) -> ValuesByCountryAndYear | None:
    """Read the observed alignment index. Older copies lack it, and a country that a user adds need not have a row."""
    if not path.exists():
        return None
    index = _read_count_table(path, unit, first_years, end, problems, require_all_countries=False)
    if index and any(year != previous + 1 for previous, year in pairwise(index.years)):
        problems.append(InputProblem(index.address, "years", "must be consecutive"))
    return index


def _read_count_table(
    path: Path,
    unit: MeasurementUnit,
    first_years: Mapping[str, int],
    end: int,
    problems: list[InputProblem],
    *,
    require_all_countries: bool = True,
) -> ValuesByCountryAndYear | None:
    """Read a table in which each row must cover a country from its first year to the end of the history."""
    file = read_yaml_mapping(path, problems)
    if file is None:
        return None
    required = [] if "grade" in file else ["provenance"]
    fields = file.validate(TroopsOrVotesFileSchema, required=required, allowed_units=[unit.name])
    for key in ("counts", "absent"):
        for code in file.node.get_mapping(key):
            if code not in first_years:
                suggestion = suggest_similar_name(code, first_years)
                file.report("is not a country in the history", key, code, suggestion=suggestion, at_key=True)

    counts = {}
    table = file.get_entry("counts")
    if fields.years:
        _check_year_gaps(file, fields.years, end)
    if fields.years and table:
        for code, first_year in first_years.items():
            if code not in table and not require_all_countries:
                continue
            row = _read_country_counts(table, code, unit, len(fields.years))
            if row is None:
                continue
            counts[code] = row
            if code not in fields.absent:
                _check_row_is_complete(table, code, row, fields.years, first_year)
    return ValuesByCountryAndYear(fields.source, tuple(fields.years), counts, file.node.value_location)


def _check_year_gaps(file: YamlMappingValidator, years: Sequence[int], end: int) -> None:
    for index, (previous, year) in enumerate(pairwise(years), start=1):
        if not previous < year <= previous + MAX_COUNT_AGE:
            file.report(f"{year} must come after {previous}, by {MAX_COUNT_AGE} years at most", "years", index)
    if not end - MAX_COUNT_AGE <= years[-1] <= end:
        message = f"must end in the {MAX_COUNT_AGE} years up to {end}, the last of the record"
        file.report(message, "years", len(years) - 1)


def _read_country_counts(
    table: YamlMappingValidator, code: str, unit: MeasurementUnit, length: int
) -> list[float | None] | None:
    """Return a country's counts, or None if they are missing or invalid."""
    node = table.node.child(code)
    if node is None:
        table.report(f"{code} is missing", at_key=True)
        return None
    if not node.is_list or len(node.child_nodes()) != length:
        table.report(f"must be a list of {length} numbers, one for each of the years", code)
        return None
    row: list[float | None] | None = table.validate_value(list[_Count], code, unit=unit)
    return row


def _check_row_is_complete(
    table: YamlMappingValidator, code: str, row: Sequence[float | None], years: Sequence[int], first_year: int
) -> None:
    """Check that a country has every count from the one that applies in its first year."""
    start = max((index for index, year in enumerate(years) if year <= first_year), default=0)
    for index in range(start, len(years)):
        if row[index] is None:
            table.report(f"there is no count for {years[index]}; give the reason under 'absent'", code, index)


# --- Chronicles ---------------------------------------------------------------------------------------------------
def _read_all_tie_histories(
    folder: Path, evidence: Evidence, begin: int, end: int, problems: list[InputProblem]
) -> dict[str, HistoricalSecurityTiesRecord]:
    """Read the chronicle of every country in the evidence. A custom country need not have one."""
    paths = {path.stem: path for path in sorted(folder.glob("[A-Z][A-Z][A-Z].yaml"))}
    for code, path in paths.items():
        if code not in evidence.countries:
            message = f"'{code}' is not a country in the evidence"
            suggestion = suggest_similar_name(code, evidence.countries)
            problems.append(InputProblem(SourceLocation(display_path(path)), "", message, suggestion))

    chronicles = {}
    for code in evidence.countries:
        if code in paths:
            if file := read_yaml_mapping(paths[code], problems):
                chronicles[code] = _read_country_tie_history(file, code, evidence.units, begin, end)
        elif code not in evidence.custom_country_notes:
            message = f"the chronicle {code}.yaml is missing"
            problems.append(InputProblem(SourceLocation(display_path(folder)), "", message))
    return chronicles


def _read_country_tie_history(
    file: YamlMappingValidator, code: str, units: Units, begin: int, end: int
) -> HistoricalSecurityTiesRecord:
    file.validate(TieHistoryFileSchema)
    first_year = begin
    note = ""
    source: tuple[str, ...] = ()
    if start := file.get_entry("begin"):
        fields = start.validate(TieHistoryStartSchema)
        first_year = fields.year or begin
        note = fields.note
        source = fields.source
        if not begin <= first_year <= end:
            start.report(f"{first_year} is outside the record, {begin} to {end}", "year")
    spans = {side: _read_tie_periods(file, code, side, units, first_year, end) for side in _SIDES}
    return HistoricalSecurityTiesRecord(first_year, note, source, spans, file.node.value_location)


def _read_tie_periods(
    file: YamlMappingValidator, code: str, side: str, units: Units, begin: int, end: int
) -> tuple[SecurityTiePeriod, ...]:
    """Read the ties with one side. They may not overlap, and those with the hub and challenger may not leave gaps."""
    allows_gaps = side == "others"
    spans = []
    next_year = begin
    previous: YamlMappingValidator | None = None
    for entry in file.get_list_entries(side):
        fields = validate_evidence_parameter(entry, TiePeriodSchema, units, _TIE_DEPTH)
        depth = build_evidence_parameter(entry, fields, units, _TIE_DEPTH, f"{code}.{side} {fields.begin}-{fields.end}")
        if "note" not in entry:
            entry.report("needs a note that describes the tie", at_key=True)
        if fields.begin is None or fields.end is None:
            continue

        if fields.end < fields.begin:
            entry.report(f"ends in {fields.end}, before it begins in {fields.begin}", "end")
        if fields.begin < next_year and previous:
            entry.report(f"begins in {fields.begin}, before the previous span has ended ({next_year - 1})", "begin")
        elif fields.begin < next_year:
            entry.report(f"begins in {fields.begin}, before the country's record does ({begin})", "begin")
        elif fields.begin > next_year and not allows_gaps:
            entry.report(_describe_gap_in_years(next_year, fields.begin - 1), "begin")
        next_year = fields.end + 1
        previous = entry
        if depth:
            spans.append(SecurityTiePeriod(fields.begin, fields.end, depth))

    has_final_gap = next_year <= end and not allows_gaps
    if previous and next_year > end + 1:
        previous.report(f"ends in {next_year - 1}, after the record does ({end})", "end")
    elif previous and has_final_gap:
        previous.report(_describe_gap_in_years(next_year, end), "end")
    elif side in file and has_final_gap:
        file.report(_describe_gap_in_years(next_year, end), side)
    return tuple(spans)


def _describe_gap_in_years(first: int, last: int) -> str:
    years = str(first) if first == last else f"{first} to {last}"
    return f"no span covers {years}"
