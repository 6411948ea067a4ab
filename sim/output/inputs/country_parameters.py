"""Format the countries' parameters for `pactsim countries`, in lines of at most 80 columns."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from textwrap import wrap
from typing import Any

from sim.common.schema.labels import fill_power_name_placeholders, label_posture
from sim.common.schema.parameter_names import to_display_parameter_name
from sim.common.utils.text_table import TextTable
from sim.evidence.loader import Evidence
from sim.evidence.provenance import ESTIMATED
from sim.evidence.records import TREATY_STATES
from sim.output.shared.terminal_layout import format_compact_table, keep_together, wrap_lines
from sim.policy.builtin import Tariff
from sim.scenario.country_table.columns import (
    KEY_PARAMETERS,
    STATUS_COLUMNS,
    describe_parameter,
    label_parameter_unit,
    list_editable_parameters,
)
from sim.scenario.country_table.values import (
    CHANGED,
    CountryValue,
    collect_power_values,
    collect_scenario_values,
)
from sim.scenario.effective import EffectiveValues
from sim.scenario.files.search import find_scenario_files
from sim.scenario.models import Scenario
from sim.scenario.names.power_metadata import build_great_power_metadata
from sim.scenario.names.short_paths import TARIFF
from sim.scenario.schedule import list_dated_policies, list_pact_candidates
from sim.scenario.tariffs import EffectiveTariffs

_LINE_WIDTH = 80
_MARKS = {ESTIMATED: "*", CHANGED: "!"}
_ESTIMATE_NOTE = "model-labelled estimate, not reviewed by a subject expert"
_TARIFF = "hub_tariff"
_KEY_HEADERS = {
    "hub_trust": ("Trust", "in {hub}", "0-1"),
    "export_share_challenger": ("Exports", "to {challenger}", "%"),
    "export_share_hub": ("Exports", "to {hub}", "%"),
    "working_age_change": ("Workers", "change", "%"),
    "median_age": ("Median", "age", "years"),
    "defence_effort": ("Defence", "spending", "% GDP"),
    _TARIFF: ("{hub}", "tariff", "%"),
}
"""The three header lines of each column of numbers in the overview."""


def format_country_overview(scenario: Scenario) -> list[str]:
    """Format a scenario's countries by their key parameters, with a legend and hints."""
    evidence = scenario.evidence
    powers = build_great_power_metadata(evidence)
    headers = [
        [fill_power_name_placeholders(line, powers).replace("the ", "") for line in _KEY_HEADERS[name]]
        for name in (*KEY_PARAMETERS, _TARIFF)
    ]
    columns = ["Country", "Posture", *map("\n".join, headers)]
    rows = []
    for code in scenario.include:
        values = collect_scenario_values(scenario, code)
        posture, _ = EffectiveValues(scenario).find_status(code)
        mark = _MARKS[CHANGED] if posture != evidence.countries[code].posture.value else ""
        cells = [_format_key_value(name, values[name]) for name in KEY_PARAMETERS]
        cells.append(_format_key_value(_TARIFF, _get_base_year_tariff(evidence, code)))
        rows.append([evidence.countries[code].name, label_posture(posture, powers) + mark, *cells])

    table = format_compact_table(TextTable(columns, rows))
    lines = [f"{scenario.title}: {len(scenario.include)} countries in {scenario.data_year}", "", *table]
    lines += ["", f"* A {_ESTIMATE_NOTE}, as are the", "  postures. Other values are published or derived."]
    if any(_MARKS[CHANGED] in cell for row in rows for cell in row[1:]):
        lines.append("! Changed by the scenario, --countries or --set.")
    if others := [code for code in evidence.countries if code not in scenario.include]:
        lines += wrap(f"Not in this scenario: {', '.join(others)} (--set add+={others[0]}).", _LINE_WIDTH)
    lines += format_tariff_changes(scenario, [*scenario.include, evidence.challenger.iso3])
    lines += ["", "The columns, by the names that --set and --vary take:"]
    lines += _format_definitions(_list_meanings(KEY_PARAMETERS, evidence) | _describe_tariff(scenario), indent="  ")

    example = "JPN" if "JPN" in scenario.include else scenario.include[0]
    return [
        *lines,
        "",
        f"Tweak: pactsim compare {choose_example_scenario(scenario)} --set {example}.trust_in_us=0.3",
        "Edit:  pactsim countries -o mine.csv",
        f"More:  pactsim countries {example}              pactsim countries --all",
    ]


def _get_base_year_tariff(evidence: Evidence, code: str) -> CountryValue:
    """Return the tariff that a country pays in the base year. Runs use its central value."""
    tariff = (evidence.countries.get(code) or evidence.powers[code]).parameters[_TARIFF]
    return CountryValue(tariff.value, None, tariff.provenance)


def _list_tariff_rows(evidence: Evidence, code: str) -> list[list[str]]:
    """Return the row of the base year's tariff, if a country or power has one."""
    if code not in evidence.base_year_tariffs:
        return []
    tariff = _get_base_year_tariff(evidence, code)
    return [[TARIFF, f"{tariff.value:g}", "fixed", "%", tariff.provenance]]


def _describe_tariff(scenario: Scenario) -> dict[str, str]:
    powers = build_great_power_metadata(scenario.evidence)
    meaning = fill_power_name_placeholders("average rate that {hub} levies in the base year", powers)
    return {TARIFF: f"{meaning} [%]"}


def format_tariff_changes(scenario: Scenario, codes: Collection[str]) -> list[str]:
    """Format the base-year and the new rate of some countries, for each year in which a tariff takes full effect."""
    policies = [policy for policy in list_dated_policies(scenario.policies) if isinstance(policy, Tariff)]
    if not policies:
        return []
    tariffs = EffectiveTariffs(scenario)
    codes_by_step: dict[int, set[str]] = {}
    for policy in policies:
        payers = policy.select_countries(codes if policy.countries else set(codes) - {tariffs.grid.challenger})
        codes_by_step.setdefault(tariffs.find_first_step(policy), set()).update(payers)

    hub = fill_power_name_placeholders("{hub}", build_great_power_metadata(scenario.evidence)).removeprefix("the ")
    names = {actor.iso3: actor.name for actor in scenario.evidence.actors}
    lines = []
    for step, concerned in sorted(codes_by_step.items()):
        changes = [
            f"{names[code]} {duty:.4g}% → {_format_new_rate(scenario, tariffs, code, step)}"
            for code, duty in zip(tariffs.grid.countries, tariffs.grid.duties, strict=True)
            if code in concerned
        ]
        if changes:
            text = f"{hub} tariffs in {int(tariffs.grid.starts[step])}: {', '.join(map(keep_together, changes))}"
            lines += wrap_lines(text, indent=2)
    return lines


def _format_new_rate(scenario: Scenario, tariffs: EffectiveTariffs, code: str, step: int) -> str:
    """Format the rate that a country pays in its first posture, and the rate after it gains or loses an exemption."""

    def format_rate(posture: str | None) -> str:
        waiver = tariffs.get_waiver(code, step, posture) if posture else 0
        return f"{round(tariffs.get_rate(code, step) - waiver, 6) + 0.0:.4g}%"

    if code in scenario.evidence.powers:
        return format_rate(None)
    posture, _ = EffectiveValues(scenario).find_status(code)
    rate = format_rate(posture)
    if rate != format_rate(None):
        return f"{rate} (exempt as {posture}, otherwise {format_rate(None)})"
    if rate != format_rate("pact") and code in list_pact_candidates(scenario):
        return f"{rate} ({format_rate('pact')} in the pact)"
    return rate


def _format_key_value(name: str, value: CountryValue) -> str:
    decimals = 2 if name == "hub_trust" else 1
    return f"{value.value:.{decimals}f}{_MARKS.get(value.provenance, ' ')}"


def format_country_details(scenario: Scenario, codes: Sequence[str], *, with_meanings: bool = False) -> list[str]:
    """Format every parameter of some countries with its range, unit and provenance."""
    evidence = scenario.evidence
    powers = build_great_power_metadata(evidence)
    parameters = list_editable_parameters(evidence)
    lines = []
    for code in codes:
        if power := evidence.powers.get(code):
            lines.append(f"{power.name} ({code}), {scenario.data_year}: a great power, which follows the scenario")
            table = _format_values(collect_power_values(scenario, code), evidence, *_list_tariff_rows(evidence, code))
            lines += [*table, *format_tariff_changes(scenario, [code]), ""]
            continue
        values = collect_scenario_values(scenario, code)
        posture, has_treaty = EffectiveValues(scenario).find_status(code)
        posture = label_posture(posture, powers)
        treaty = "in force" if has_treaty else str(values["treaty"].value).replace("_", " ")
        absent = "" if code in scenario.include else f"; not in {scenario.name}"
        lines.append(
            f"{evidence.countries[code].name} ({code}), {scenario.data_year}: {posture}; treaty: {treaty}{absent}"
        )
        table = _format_values(
            {name: values[name] for name in parameters}, evidence, *_list_tariff_rows(evidence, code)
        )
        lines += [*table, *format_tariff_changes(scenario, [code]), ""]

    if with_meanings:
        meanings = _list_meanings(_list_parameters(scenario, codes), evidence)
        if any(code in evidence.base_year_tariffs for code in codes):
            meanings |= _describe_tariff(scenario)
        lines += [*_format_definitions(meanings), ""]
    cited, halved, listing = "trust_in_us", "trade_dependence", "--all"
    if codes[0] in evidence.powers:
        cited, halved, listing = "gdp", "growth_per_worker", f"{codes[0]} --all"
    return [
        *lines,
        "Each run draws its value from the range. Estimates and built-in ranges are",
        "model-labelled and not reviewed by a subject expert.",
        f"Sources: pactsim evidence {codes[0]}.{cited}    Meanings: pactsim countries {listing}",
        f'Tweak:   pactsim compare {choose_example_scenario(scenario)} --set "{codes[0]}.{halved}*=0.5"',
    ]


def _list_parameters(scenario: Scenario, codes: Sequence[str]) -> list[str]:
    """Return the stored names of the parameters that some countries and powers have."""
    names: list[str] = []
    for code in codes:
        if code in scenario.evidence.powers:
            names += collect_power_values(scenario, code)
        else:
            names += list_editable_parameters(scenario.evidence)
    return list(dict.fromkeys(names))


def _format_values(values: Mapping[str, CountryValue], evidence: Evidence, *last_rows: list[str]) -> list[str]:
    rows = []
    for name, value in values.items():
        bounds = "{:g} to {:g}".format(*value.bounds) if value.bounds else "fixed"
        unit = label_parameter_unit(name, evidence)
        rows.append([to_display_parameter_name(name), f"{value.value:g}", bounds, unit, value.provenance])
    return format_compact_table(TextTable(("parameter", "value", "range", "unit", "provenance"), [*rows, *last_rows]))


def choose_example_scenario(scenario: Scenario) -> str:
    """Return the scenario for a suggested command: the one shown, or the main use if it is only the baseline."""
    if scenario.name == "status_quo":
        return "asian_nato"
    return scenario.name if scenario.name in find_scenario_files() else "SCENARIO"


def format_parameter_list(evidence: Evidence) -> list[str]:
    """Format the name, unit and meaning of everything that the country table holds."""
    powers = build_great_power_metadata(evidence)
    postures = ", ".join(f"{name} ({label_posture(name, powers)})" for name in evidence.postures)
    treaty = fill_power_name_placeholders("defence treaty with {hub}", powers)
    entries = _list_meanings(list_editable_parameters(evidence), evidence)
    entries["posture"] = f"at the start: {postures}"
    entries["treaty"] = f"{treaty}: {', '.join(TREATY_STATES)}"
    return [
        "Country parameters [unit], for --set, --vary and --countries",
        "",
        *_format_definitions(entries),
        "",
        "Values: pactsim countries Japan     Sources: pactsim evidence trust_in_us",
    ]


def _list_meanings(parameters: Iterable[str], evidence: Evidence) -> dict[str, str]:
    meanings = {}
    for name in parameters:
        unit = label_parameter_unit(name, evidence).replace(" ", "\N{NO-BREAK SPACE}")
        meanings[to_display_parameter_name(name)] = f"{describe_parameter(name, evidence)} [{unit}]"
    return meanings


def _format_definitions(entries: Mapping[str, str], indent: str = "") -> list[str]:
    """Format names with their wrapped definitions beside them."""
    width = len(indent) + max(map(len, entries)) + 2
    lines = []
    for name, text in entries.items():
        first = f"{indent}{name}".ljust(width)
        lines += wrap(text, _LINE_WIDTH, initial_indent=first, subsequent_indent=" " * width, break_on_hyphens=False)
    return [line.replace("\N{NO-BREAK SPACE}", " ") for line in lines]


def build_country_json(scenario: Scenario, codes: Sequence[str]) -> dict[str, Any]:
    """Return the output of `pactsim countries --json`: the definition and the values of every parameter."""
    evidence = scenario.evidence
    names = {to_display_parameter_name(name): name for name in list_editable_parameters(evidence)}
    definitions = {
        to_display_parameter_name(name): {
            "stored_name": name,
            "unit": label_parameter_unit(name, evidence),
            "meaning": describe_parameter(name, evidence),
        }
        for name in _list_parameters(scenario, codes)
    }
    countries: list[dict[str, Any]] = []
    for code in codes:
        if power := evidence.powers.get(code):
            own = {name: _value_to_dict(value) for name, value in collect_power_values(scenario, code).items()}
            countries.append({"country": code, "name": power.name, "role": power.role, "parameters": own})
            if code in evidence.base_year_tariffs:
                countries[-1][TARIFF] = evidence.base_year_tariffs[code]
            continue
        values = collect_scenario_values(scenario, code)
        countries.append(
            {
                "country": code,
                "name": evidence.countries[code].name,
                **{name: values[name].value for name in STATUS_COLUMNS},
                TARIFF: _get_base_year_tariff(evidence, code).value,
                "parameters": {shown: _value_to_dict(values[name]) for shown, name in names.items()},
            }
        )
    return {"scenario": scenario.name, "year": scenario.data_year, "parameters": definitions, "countries": countries}


def _value_to_dict(value: CountryValue) -> dict[str, Any]:
    low, high = value.bounds or (value.value, value.value)
    return {"value": value.value, "low": low, "high": high, "provenance": value.provenance}
