"""Write the scenario file of `pactsim new`, which shows the main inputs and equals its parent until it is edited."""

from __future__ import annotations

import json
import re
from collections.abc import Sequence
from contextlib import suppress
from decimal import Decimal
from pathlib import Path

import yaml

from sim.common.parsing.files import display_path
from sim.common.parsing.yaml_reader import parse_yaml
from sim.common.parsing.yaml_tree import YamlNode
from sim.common.schema.labels import replace_roles_with_power_names
from sim.common.schema.parameter_names import to_display_parameter_name
from sim.common.utils.quoting import format_shell_command
from sim.errors import InputError
from sim.evidence.canonical_names import canonicalize_names_within_scenario
from sim.evidence.loader import Evidence
from sim.evidence.records import WORKFORCE_HORIZON
from sim.policy.builtin import offers_pact
from sim.scenario.country_table.changes import is_set_under_countries
from sim.scenario.effective import EffectiveValues
from sim.scenario.files import is_built_in_scenario_file, locate_scenario_file, looks_like_file_path
from sim.scenario.loader import load_scenario
from sim.scenario.models import Scenario
from sim.scenario.power_metadata import build_great_power_metadata
from sim.scenario.table_references import COUNTRY_TABLE, TABLE_KEYS

_UNITS = {
    "hub_trust": ("0 to 1", ""),
    "export_share_challenger": ("% of exports", "to the challenger"),
    "working_age_change": (f"% in {WORKFORCE_HORIZON} years", ""),
    "median_age": ("years", ""),
}
"""The columns of the table, each with its unit in two lines."""

_PACT_INVITEES = ("AUS", "JPN", "PHL")
_EMPTY_CELL = "n/a"


def render_starter_scenario(file: Path, parent: str, evidence: Evidence) -> str:
    """Return the text of a new scenario file, given the name of its parent or the path to it from that file."""
    source = locate_scenario_file(parent, file.parent, referrer=file)
    lines = [
        f"# Edit, then run: {' '.join(format_comparison_command(file, parent).splitlines())}",
        f"title: {_quote(file.stem)}",
        f"extends: {_quote(parent)}",
    ]
    policies = ["type: tariff, rate: 25%"]
    with suppress(InputError):  # the parent may need a user's own types of policy
        scenario = load_scenario(source, (), evidence)
        lines += [f"horizon: {scenario.end}  # the last year", "", *_render_country_table(scenario)]
        policies = _list_example_policies(scenario)
    lines += ["", "# Remove the # before a policy to switch it on. More: pactsim levers", "policies:"]
    lines += [f"#  - {{{policy}}}" for policy in policies]
    return "\n".join([*lines, ""])


def format_comparison_command(file: Path, parent: str) -> str:
    """Return the command that compares a new file with its parent."""
    source = locate_scenario_file(parent, file.parent, referrer=file)
    is_built_in = is_built_in_scenario_file(source) and not looks_like_file_path(parent)
    return format_shell_command(["pactsim", "compare", parent if is_built_in else display_path(source), file])


def append_country_table(text: str, source: Path, evidence: Evidence) -> str:
    """Return the text of a copy of a scenario file with the table of its countries, unless it has a table already."""
    with suppress(InputError):  # the file may be a sweep, be written as JSON, or need a user's own types of policy
        scenario = load_scenario(source, (), evidence)
        tree = canonicalize_names_within_scenario(parse_yaml(text, source.name))
        table = _render_country_table(scenario, tree.child("countries"))
        if table and not any(map(tree.child, TABLE_KEYS)):
            newline = "\r\n" if "\r\n" in text else "\n"
            extended = newline.join([text.removesuffix(newline), "", *table, ""])
            parse_yaml(extended, source.name)
            return extended
    return text


def _list_example_policies(parent: Scenario) -> list[str]:
    policies = [f"type: tariff, start: {parent.start + 1}, rate: 25%"]
    if set(_PACT_INVITEES) <= set(parent.include) and not any(map(offers_pact, parent.policies)):
        policies.append(f"type: formal_pact, invited: [{', '.join(_PACT_INVITEES)}], preparedness: 60%")
    return policies


def _render_country_table(scenario: Scenario, own_countries: YamlNode | None = None) -> list[str]:
    """Return the lines of a table of the main parameters, without those that the same file sets under `countries`."""
    values = EffectiveValues(scenario)
    allies = values.list_allies()
    rows: dict[str, list[float | None]] = {}
    for code in scenario.include:
        row: list[float | None] = []
        for name in _UNITS:
            is_set = own_countries is not None and is_set_under_countries(code, name, own_countries, allies)
            row.append(None if is_set else values[f"countries.{code}.{name}"].value)
        if any(number is not None for number in row):
            rows[scenario.evidence.countries[code].name] = row
    if not rows:
        return []

    countries = sorted(rows)
    labels = [f"- [{_quote(label)}," for label in ("country", *countries)]
    width = max(map(len, labels))
    powers = build_great_power_metadata(scenario.evidence)
    columns = []
    unit_lines = ["#".ljust(width - 1)] * 2
    for index, (name, unit) in enumerate(_UNITS.items()):
        heading = to_display_parameter_name(name)
        cells = _format_numbers([rows[country][index] for country in countries])
        columns.append([heading, *(cell.rjust(len(heading)) for cell in cells)])
        for line, text in enumerate(unit):
            unit_lines[line] += replace_roles_with_power_names(text, powers).rjust(len(heading) + 2)
    header, *body = (f"{label:{width}} {', '.join(cells)}]" for label, *cells in zip(labels, *columns, strict=True))
    return [
        f"# Estimates for {scenario.start}; runs vary around them. Edit a number to ask what happens",
        "# if it changes. More columns: pactsim countries --all",
        f"{COUNTRY_TABLE}:",
        header,
        *map(str.rstrip, unit_lines),
        *body,
    ]


def _format_numbers(numbers: Sequence[float | None]) -> list[str]:
    """Format a column with the decimals that its most exact number needs. A rounded cell would count as an edit."""
    texts = [f"{Decimal(f'{number or 0:.10g}'):f}" for number in numbers]
    decimals = max(len(text.partition(".")[2]) for text in texts)
    return [_EMPTY_CELL if number is None else f"{number:.{decimals}f}" for number in numbers]


def _quote(text: str) -> str:
    """Return a text as a YAML scalar, in quotes if it could be read as anything else."""
    is_plain = re.fullmatch(r"[A-Za-z][\w .]*", text) and yaml.safe_load(text) == text
    return text if is_plain else json.dumps(text, ensure_ascii=False)
