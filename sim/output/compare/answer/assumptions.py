"""Name a sampled assumption in words, with its range."""

from __future__ import annotations

from sim.common.schema.labels import replace_roles_with_power_names
from sim.common.schema.parameter_names import to_display_path
from sim.common.utils.formatting import (
    COEFFICIENT_LABELS,
    attach_unit,
    format_number,
    format_unit,
    humanize_setting_path,
    strip_setting_path_section,
)
from sim.common.utils.messages import Message, capitalize_first
from sim.output.compare.answer.parts import Assumption
from sim.policy.base import path_to_parameter_name
from sim.scenario.wording.setting_labels import label_setting
from sim.studies.analysis.results import Row, StudyResults

MAX_LABEL_LENGTH = 66


def describe_assumption(results: StudyResults, row: Row) -> Assumption:
    """Describe the parameter of a row of the table `assumptions`, `reversals` or `pact_reversals`."""
    span = ""
    for number in results.scenario_rows("numbers", row["scenario"]):
        if number["path"] == row["parameter"] and number["low"] < number["high"]:
            high = attach_unit(format_number(number["high"]), format_unit(row["unit"]))
            span = Message("{low} to {high}", low=format_number(number["low"]), high=high)
    return Assumption(format_assumption_name(row["parameter"]), label_assumption(results, row), span)


def format_assumption_name(path: str) -> str:
    """Return the short name that `--set` takes for a parameter, such as `provocation` or `JPN.trust_in_us`."""
    return strip_setting_path_section(to_display_path(path))


def name_assumption(results: StudyResults, path: str) -> str:
    """Return a parameter in words, with the name that `--set` takes, such as "Weight of domestic politics (home)"."""
    return f"{label_assumption_at(results, path)} ({format_assumption_name(path)})"


def label_assumption_at(results: StudyResults, path: str) -> str:
    """Return the short description of the parameter with some path."""
    meanings = (number["meaning"] for number in results.rows("numbers") if number["path"] == path)
    return label_assumption(results, {"parameter": path, "meaning": next(meanings, "")})


def label_assumption(results: StudyResults, row: Row) -> str:
    """Return a short description of a row's parameter, such as "Japan, trust in the US"."""
    facts = results.manifest.facts
    section, *keys = row["parameter"].split(".")
    if section == "flashpoints":
        return f"{results.manifest.flashpoint(keys[0])}: {row['meaning']}"
    if section in ("countries", "powers") and len(keys) == 2:
        return capitalize_first(label_setting(row["parameter"], {}, facts))
    has_short_meaning = section == "parameters" and 0 < len(row["meaning"]) <= MAX_LABEL_LENGTH
    fallback = row["meaning"] if has_short_meaning else humanize_setting_path(row["parameter"])
    label = COEFFICIENT_LABELS.get(path_to_parameter_name(row["parameter"])) or capitalize_first(fallback)
    return replace_roles_with_power_names(label, facts)
