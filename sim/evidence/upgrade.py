"""Upgrade a copy of the evidence that an earlier release made. The copy's files are never changed.

`upgrade_file` converts each file when it is opened, so the readers know only today's keys. `complete_copy` then adds
what the copy lacks from the built-in evidence.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import replace
from pathlib import Path
from typing import Any

from sim.common.parsing.files import display_path
from sim.common.parsing.yaml_reader import read_yaml
from sim.common.parsing.yaml_tree import YamlNode, copy_yaml_tree_without_node, yaml_node_from_data
from sim.common.utils.formatting import format_count
from sim.errors import InputProblem, suggest_similar_name
from sim.evidence.paths import PROJECTIONS_FILE, find_evidence_folder
from sim.evidence.provenance import DERIVED, ESTIMATED, PUBLISHED
from sim.evidence.records import ModelEvidence, ParameterDefinition, SourcedParameter
from sim.evidence.retired import RETIRED_PARAMETER, RETIRED_POSTURE_ATTRIBUTES, load_retired_coefficients

_PROVENANCE_BY_GRADE = {"A": PUBLISHED, "B": DERIVED, "C": ESTIMATED, "D": ESTIMATED}

_COEFFICIENTS_OF_0_11 = frozenset({
    "adjustment", "ageing", "alarm", "alarm_minor", "alarm_serious", "aloof", "america_first_consent",
    "america_first_wins", "appetite", "arming", "base_administration", "bomb", "bomb_cover", "breach",
    "buildup_response", "camp_access", "compliance", "conquest", "cooperation_response", "demographic_paths",
    "deterrence", "dispute_escalation", "distance_scale", "duty_as_deemed", "duty_level", "duty_to_consult",
    "dynamic_trade", "effort_ask_level", "effort_floor", "faith", "further_rung", "gifts", "goodwill",
    "government_signing", "gradual_moves", "hedger_cooperation", "heed", "home", "import_damage", "inauguration_cycle",
    "inauguration_year", "informal", "lesson", "lost_exports", "market", "military_balance", "noise", "offence_share",
    "offer", "opinion_signing", "order", "pact_alienation", "pact_anger", "pact_preparedness", "pact_price",
    "pact_probing", "partner_cover", "ppp_weight", "presence_anger", "presence_floor", "presence_half", "promise_level",
    "provocation", "provoke_by_claims", "punish", "readiness", "recovery", "reliability_gap", "reliability_sd",
    "relief", "resolve", "rupture", "sanction_backlash", "sanction_duration", "sanction_rate", "sanction_size",
    "sanctions_since", "self_reliance", "separate_reliability", "shared_bases", "spending_plans", "stake", "step",
    "tariff_elasticity", "tariff_trust", "tariff_wedge", "threat_horizon", "tie_substitution", "trade_trend_sd",
    "tradition", "treaty_exit", "trust_loss", "umbrella", "war_cost", "war_damage", "yield_price",
})  # fmt: skip
"""No value has been corrected since, so a copy of the evidence that has all of these needs no correction."""


# --- Files --------------------------------------------------------------------------------------------------------
def upgrade_file(path: Path, file: YamlNode) -> YamlNode:
    """Return the content of an evidence file in today's form. Warnings are in its `notes`."""
    match path.parent.name, path.stem:
        case _, "parameters":
            file = file.without_keys(RETIRED_PARAMETER)
        case _, "postures":
            file = _remove_from_entries(file, *RETIRED_POSTURE_ATTRIBUTES)
        case _, "flashpoints":
            file = _remove_from_entries(file, "distance")
        case _, "claims":
            file = _add_speakers(_map_children(file, _remove_retired_subject))
        case _, "law":
            file = _rename_edition_coefficients(file)
        case "countries", _:
            file = copy_yaml_tree_without_node(file.without_keys(RETIRED_PARAMETER), ("parameters", RETIRED_PARAMETER))
        case "law", _:
            file = _remove_from_entries(file, "since", "before")
    return _upgrade_values(file)


def _upgrade_values(node: YamlNode) -> YamlNode:
    """Convert the letter grades and the former ways of drawing, at any depth."""
    if node.get_text("draw") in ("triangular", "uniform"):
        node = _set_key(node, "draw", "even")
    assumption = node.child("assumption")
    if node.get_text("grade") in _PROVENANCE_BY_GRADE or (assumption and isinstance(assumption.value, bool)):
        node = _convert_grade(node)
    return _map_children(node, _upgrade_values)


def _convert_grade(entry: YamlNode) -> YamlNode:
    """Replace the keys `grade` and `assumption` by `provenance`."""
    stated = entry.data
    upgraded = entry.without_keys("grade", "assumption")
    if "provenance" in stated:
        return upgraded
    if stated.get("assumption") or not stated.get("source"):
        return _set_key(upgraded, "provenance", ESTIMATED)
    grade = entry.get_text("grade") or ""
    if grade == "C" and stated.get("low") == stated.get("high") and not stated.get("note"):
        upgraded = _set_key(upgraded, "note", "Graded C.")  # an estimate without a range now needs a note
    return _set_key(upgraded, "provenance", _PROVENANCE_BY_GRADE.get(grade, ESTIMATED))


def _rename_edition_coefficients(file: YamlNode) -> YamlNode:
    """Give the coefficients in an edition's `law.yaml` their current names, and remove those that have none."""
    for name, entry in file.get_mapping().items():
        retired = load_retired_coefficients().get(name)
        if retired is None:
            continue
        file = file.without_keys(name)
        if not retired.successor:
            file = replace(file, notes=(*file.notes, f"{entry.key_location}: {name} {retired.advice}"))
            continue
        if entry.get_text("unit") == retired.unit:
            entry = _set_key(entry, "unit", retired.successor_unit)
        file = file.with_child(retired.successor, entry)
    return file


def _remove_retired_subject(claim: YamlNode) -> YamlNode:
    subjects = claim.child("bears_on")
    if subjects is None or not subjects.is_list:
        return claim
    current = [subject for subject in subjects.child_nodes() if subject.value != RETIRED_PARAMETER]
    return claim.with_child("bears_on", subjects.with_items(current))


def _add_speakers(file: YamlNode) -> YamlNode:
    """Give a file without speakers those of the built-in claims that have the same text."""
    claims = file.get_mapping()
    if any(claim.child("speaker") for claim in claims.values()):
        return file
    for key, builtin in read_yaml(find_evidence_folder() / "claims.yaml").data.items():
        if "speaker" in builtin and key in claims and claims[key].get_text("text") == builtin["text"]:
            file = file.with_child(key, _set_key(claims[key], "speaker", builtin["speaker"]))
    return file


def _set_key(entry: YamlNode, key: str, value: Any) -> YamlNode:
    return entry.with_child(key, yaml_node_from_data(value, entry.key_location))


def _remove_from_entries(file: YamlNode, *keys: str) -> YamlNode:
    return _map_children(file, lambda entry: entry.without_keys(*keys) if entry.is_mapping else entry)


def _map_children(node: YamlNode, convert: Callable[[YamlNode], YamlNode]) -> YamlNode:
    if node.children is None:
        return node
    return replace(node, children={key: convert(child) for key, child in node.children.items()})


# --- What a copy lacks --------------------------------------------------------------------------------------------
def complete_copy[EvidenceT: ModelEvidence](
    copy: EvidenceT, builtin: ModelEvidence, problems: list[InputProblem]
) -> EvidenceT:
    """Return a copy with the built-in coefficients, defaults, units and projections wherever it has none."""
    folder = display_path(copy.root)
    kept, notes = _select_coefficients(copy.law, builtin.law, problems)
    inherited = tuple(name for name in builtin.law if name not in kept)
    if absent := [name for name in inherited if name not in copy.law]:
        examples = ", ".join(absent[:3]) + (" ..." if len(absent) > 3 else "")
        count = format_count(len(absent), "coefficient")
        notes.insert(0, f"{folder} lacks {count} ({examples}); the built-in values are used")
    notes += copy.notes

    if not (copy.root / PROJECTIONS_FILE).exists():
        copy = replace(copy, projections=builtin.projections)
        notes.append(f"{folder} has no {PROJECTIONS_FILE}; the built-in projections are used")
    return replace(
        copy,
        units={**builtin.units, **copy.units},
        definitions=_add_defaults(copy.definitions, builtin.definitions),
        law={**builtin.law, **kept},
        inherited_coefficients=inherited,
        notes=tuple(notes),
    )


def _select_coefficients(
    copied: Mapping[str, SourcedParameter], builtin: Mapping[str, SourcedParameter], problems: list[InputProblem]
) -> tuple[dict[str, SourcedParameter], list[str]]:
    """Return the coefficients of a copy that still count, by their current names, and a warning for each lost edit."""
    retired_names = load_retired_coefficients()
    may_be_outdated = not _COEFFICIENTS_OF_0_11.issubset(copied)
    has_former_definitions = may_be_outdated and any(name in retired_names and name not in builtin for name in copied)
    kept: dict[str, SourcedParameter] = {}
    warnings = []
    for name, coefficient in copied.items():
        retired = retired_names.get(name)
        if retired is None and name not in builtin:
            suggestion = suggest_similar_name(name, builtin)
            problems.append(InputProblem(coefficient.address, name, "unknown coefficient", suggestion))
        elif retired is None or (name in builtin and not may_be_outdated):
            kept[name] = coefficient
        elif retired.last_range == (coefficient.low, coefficient.value, coefficient.high):
            continue  # it was not edited, so the built-in value applies
        elif name in builtin and not has_former_definitions:
            kept[name] = coefficient
        elif retired.successor:
            kept[retired.successor] = coefficient.defined_as(builtin[retired.successor])
        else:
            warnings.append(f"{coefficient.address}: {name} {retired.advice}")
    return kept, warnings


def _add_defaults(
    copied: Mapping[str, ParameterDefinition], builtin: Mapping[str, ParameterDefinition]
) -> dict[str, ParameterDefinition]:
    """Return the country parameters of a copy, with the built-in defaults and the parameters that have one."""
    names = list(copied)
    merged = dict(copied)
    for position, (name, definition) in enumerate(builtin.items()):
        if definition.default is None:
            continue
        own = copied.get(name)
        if own is None:
            names.insert(position, name)
            merged[name] = definition
        elif own.default is None and own.unit == definition.unit:
            merged[name] = replace(own, default=definition.default, warn_if_missing=definition.warn_if_missing)
    return {name: merged[name] for name in names}
