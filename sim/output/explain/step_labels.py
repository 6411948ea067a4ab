"""Label the changes between a baseline and a scenario, each in one line."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from sim.common.parsing.country_groups import GROUPS
from sim.common.schema.labels import build_power_name_placeholders, label_posture
from sim.common.schema.metadata import StudyReferenceData
from sim.common.schema.stored_policies import Settings, get_builtin_type, read_first_active_year, read_start_year
from sim.common.utils.formatting import MINUS
from sim.common.utils.messages import (
    Message,
    capitalize_first,
    join_commas,
    join_semicolons,
    list_placeholders,
    translatable,
)
from sim.output.shared.changes import describe_values
from sim.output.shared.terminal_layout import shorten_to_width
from sim.policy.builtin import FormalPact, find_stored_policy_class
from sim.scenario.comparison.edits import GroupChange, ScenarioEdit, get_centre, read_value
from sim.scenario.comparison.group_changes import find_shared_change
from sim.scenario.comparison.linked_edits import find_exchanged_tariffs, find_resized_pact
from sim.scenario.effective import is_range_entry
from sim.scenario.models import Scenario
from sim.scenario.names.country_resolvers import select_groups
from sim.scenario.names.lookup import is_relation
from sim.scenario.wording.setting_labels import format_setting_value, label_setting

MAX_LABEL_WIDTH = 55
"""Leaves room for two columns of numbers."""

_MAX_WRAPPED_WIDTH = 80
"""What fits on two lines of a figure."""

_GROUP_CHANGE_LABELS = {"*": "\N{MULTIPLICATION SIGN}{:g}", "+": "{:+g}", "reset": translatable("reset")}

_MAX_PLACES_WIDTH = 18
_MAX_CODES = 4
_MAX_ITEMS = 100  # a message nests as deep as its list is long
_DURATIONS = translatable(
    {"duration": ("for 1 year", "for {number} years"), "years": ("over 1 year", "over {number} years")}
)
_CONDITIONS = translatable({"when": "when {condition}", "while": "while {condition}"})
_PLACE_FIELDS = ("countries", "country", "members", "invite", "flashpoints")

_ANY = object()
POLICY_LABELS = (
    ("administration", "holder", "america_first", "America First governs"),
    ("administration", "holder", _ANY, "{holder} administrations"),
    ("arms_and_technology", "withheld", True, "promised arms withheld"),
    ("decision", "posture", _ANY, "posture set to {posture}"),
    ("formal_pact", "in_force", True, "pact in force"),
    ("formal_pact", "type", _ANY, "pact offered"),
    ("grand_bargain", "type", _ANY, "grand bargain"),
    ("institution", "depth", 1, "institution {institution} enlarged"),
    ("minilateral", "duty", True, "alliance without {hub}"),
    ("reassurance", "type", _ANY, "reassurance"),
    ("treaty_offer", "ended", True, "{hubs} treaty ended"),
    ("treaty_offer", "type", _ANY, "{hubs} treaty offered"),
    ("war", "severity", "blockade", "blockade"),
    ("war", "severity", "minor", "minor crisis"),
    ("war", "severity", "serious", "serious crisis"),
)
"""The policies that no one number describes: a type, a field and its value, and a template with a row in `words.csv`.

Any other built-in policy has the label of its first number.
"""


@dataclass(frozen=True)
class StepLabeller:
    """Labels the steps from a baseline to a scenario. A page wraps its labels, so it does not need `fits_terminal`."""

    baseline: Scenario
    scenario: Scenario
    facts: StudyReferenceData
    fits_terminal: bool = True

    def label_step(self, edits: Sequence[ScenarioEdit]) -> str:
        """Return a label such as `US tariff: 25% (2027)` or `Japan, trust in the US: 0.48 → 0.30`."""
        if not edits:
            label = "none"
        elif change := find_shared_change(edits):
            label = self._count_members(self._label_shared_value(change), change.group, edits)
        elif len(linked := find_resized_pact(edits)) == len(edits):
            # The table wraps this label, because shortening it would drop the quorum.
            return join_semicolons([self.label_step([edit]) for edit in linked])
        elif len(find_exchanged_tariffs(edits)) == len(edits):
            label = self._label_exchange(edits)
        elif len(edits) > 1:
            label = self._label_group(edits)
        elif edits[0].family == "postures" and len(edits[0].parts) == 2:
            posture = label_posture(edits[0].parts[1], self.facts)
            label = posture if edits[0].after else Message("removed: {label}", label=posture)
        elif edits[0].policy is None:
            label = self._label_value(edits[0])
        elif edits[0].is_whole_policy:
            label = self._label_policy(edits[0])
        else:
            label = self._label_policy_field(edits[0])
        return self._shorten(capitalize_first(_use_minus_signs(label)), _MAX_WRAPPED_WIDTH)

    def _shorten(self, text: str, width: int) -> str:
        return shorten_to_width(text, width) if self.fits_terminal else text

    def _label_group(self, edits: Sequence[ScenarioEdit]) -> str:
        subjects = []
        removals = []  # they come last, or "removed:" would seem to cover the changes after it
        for edit in edits:
            if edit.policy is None:
                subjects.append(self._name_setting(edit.path, with_owner=False))
                continue
            policy = edit.policy.model_dump(mode="json")
            has_label = edit.is_whole_policy and _find_template(policy)
            name = self._name_policy(policy) if has_label else edit.policy.type.replace("_", " ")
            if edit.is_whole_policy and not edit.after:
                removals.append(Message("removed: {label}", label=name))
            else:
                subjects.append(name)
        count = Message("{number} changes", number=len({edit.shared or edit for edit in edits}))
        names = self._shorten(
            join_commas(list(dict.fromkeys(subjects + removals))), MAX_LABEL_WIDTH - len(f" ({count})")
        )
        return Message("{label} ({details})", label=names, details=count)

    # --- Values ---

    def _label_value(self, edit: ScenarioEdit) -> str:
        subject = self._name_setting(edit.path)
        before = read_value(edit.parts, edit.before, self.baseline)
        after = read_value(edit.parts, edit.after, self.scenario)
        if is_relation((*edit.parts, "")):  # a scenario writes only some of the pairs
            others = {**(before or {}), **(after or {})}
            before = {other: read_value((*edit.parts, other), {}, self.baseline) for other in others}
            after = {other: read_value((*edit.parts, other), {}, self.scenario) for other in others}
        if before == after:
            return Message("{setting}: fixed at {value}", setting=subject, value=self._format(after))
        if get_centre(before) == get_centre(after):
            return Message("{setting}: range changed", setting=subject)
        return self._state(edit.path, before, after, {})

    def _label_shared_value(self, change: GroupChange) -> str:
        path = f"countries.{change.group}.{change.parameter}"
        if change.operator == "=":
            return self._state(path, None, change.amount, {})
        return _join_with_colon(self._name_setting(path), _GROUP_CHANGE_LABELS[change.operator].format(change.amount))

    def _count_members(self, label: str, group: str, edits: Sequence[ScenarioEdit]) -> str:
        """Say how many members of a group a change reaches, unless it reaches all."""
        members = select_groups(self.scenario.include, self.baseline.by_country, self.scenario.evidence)[group]
        n_reached = sum(edit.parts[1] in members for edit in edits)
        if n_reached == len(members):
            return label
        share = Message("{number} of {total}", number=n_reached, total=len(members))
        return Message("{label} ({details})", label=label, details=share)

    def _name_setting(self, path: str, *, with_owner: bool = True) -> str:
        if path.startswith("parameters.") and not with_owner:
            return Message("coefficients")
        return label_setting(path, {}, self.facts, names={} if with_owner else dict.fromkeys(path.split(".")[1:2], ""))

    # --- Policies ---

    def _label_policy(self, edit: ScenarioEdit) -> str:
        (policy,) = (edit.after or edit.before).values()
        if edit.policy is not None and edit.policy.one_time and read_start_year(policy) == self.scenario.start:
            year = read_first_active_year(policy, self.scenario.resolved())  # the base year stays as it was observed
            policy = policy if year == self.scenario.start else {**policy, "start": year}
        details = [self._name_places(policy), _format_period(policy)]
        for field, (singular, plural) in _DURATIONS.items():
            if get_builtin_type(policy) and policy.get(field):
                details.append(Message(singular if policy[field] == 1 else plural, number=f"{policy[field]:g}"))
        if get_builtin_type(policy) == "tariff" and policy.get("coverage", 1) < 1:
            details.append(Message("{number}% of exports", number=f"{100 * policy['coverage']:g}"))
            if policy.get("sector"):
                details.insert(0, f"“{policy['sector']}”")
        listed = join_commas(list(filter(None, details)))
        label = Message("{label} ({details})", label=self._name_policy(policy), details=listed)
        return label if edit.after else Message("removed: {label}", label=label)

    def _label_exchange(self, edits: Sequence[ScenarioEdit]) -> str:
        """Label tariffs that replace others."""
        old = [policy for edit in edits for policy in edit.before.values()]
        new = [edit for edit in edits if edit.after]
        before = self._name_policy(old[0]) if len(old) == 1 else Message("{number} tariffs", number=len(old))
        after = self._label_policy(new[0]) if len(new) == 1 else Message("{number} tariffs", number=len(new))
        return Message("{before} → {after}", before=before, after=after)

    def _name_policy(self, policy: Settings) -> str:
        """Name a policy without its places and dates."""
        if template := _find_template(policy):
            fields = {name: self._format(policy.get(name)) for name in list_placeholders(template)}
            if "posture" in fields:
                fields["posture"] = label_posture(policy["posture"], self.facts)
            return Message(template, **(fields | build_power_name_placeholders(self.facts)))
        if field := _find_main_number(policy):
            without_places = {name: value for name, value in policy.items() if name not in _PLACE_FIELDS}
            return self._state(f"policies.0.{field}", None, policy[field], {"policies": [without_places]})
        return str(policy["type"]).replace("_", " ")

    def _name_places(self, policy: Settings) -> str:
        """Name the countries or flashpoints of a policy, briefly. May be empty."""
        field = next((name for name in _PLACE_FIELDS if policy.get(name)), None)
        if field is None:
            return ""
        places = policy[field]
        text = self._format(places)
        if not isinstance(places, list) or len(places) == 1 or len(text) <= _MAX_PLACES_WIDTH:
            return text
        if field == "flashpoints":
            return Message("{number} flashpoints", number=len(places))

        scenario = self.scenario
        for group, members in select_groups(scenario.include, scenario.by_country, scenario.evidence).items():
            if set(members) == set(places):
                return GROUPS[group].label
        if len(places) <= _MAX_CODES:
            return ", ".join(places)
        return f"{', '.join(places[:2])} +{len(places) - 2}"

    def _label_policy_field(self, edit: ScenarioEdit) -> str:
        assert edit.policy is not None
        field = edit.parts[-1]
        old_fields = {keys[-1]: value for keys, value in edit.before.items()}
        new_fields = {keys[-1]: value for keys, value in edit.after.items()}
        if field == "start":  # a condition takes the place of a date
            field = next(
                (word for word in _CONDITIONS if new_fields.get(word) not in (None, old_fields.get(word))), field
            )
        before, after = old_fields.get(field), new_fields.get(field)
        if field == "start":
            before, after = _format_period(old_fields), _format_period(new_fields)
        if field == "quorum" and isinstance(edit.policy, FormalPact):  # without one, a pact needs all invitees
            old = next(policy.needed for policy in self.baseline.policies if isinstance(policy, FormalPact))
            after = edit.policy.needed
            before = None if old == after else old
        owner = self.scenario if edit.policy in self.scenario.policies else self.baseline
        return self._state(f"policies.{owner.policies.index(edit.policy)}.{field}", before, after, owner.resolved())

    # --- Numbers and names ---

    def _state(self, path: str, before: Any, after: Any, resolved: Mapping[str, Any]) -> str:
        """Give a setting's label and its values. Of a table, only the changed items are given."""
        if _is_table(before) or _is_table(after):
            old, new = before or {}, after or {}
            keys = [key for key in {**old, **new} if old.get(key) != new.get(key)]
            return join_semicolons([self._state(f"{path}.{key}", old.get(key), new.get(key), resolved) for key in keys])
        values = describe_values(self.facts, resolved, path, get_centre(before), get_centre(after))
        return _join_with_colon(self._shorten(label_setting(path, resolved, self.facts), MAX_LABEL_WIDTH), values)

    def _format(self, value: Any) -> str:
        if isinstance(value, list):
            return join_commas([self._format(item) for item in value[:_MAX_ITEMS]])
        return format_setting_value(get_centre(value), self.facts)


def _use_minus_signs(text: str) -> str:
    if isinstance(text, Message):
        return Message(text.template, **{name: _use_minus_signs(part) for name, part in text.arguments.items()})
    return re.sub(r"(?<!\S)-(?=\w)", MINUS, text)


def _join_with_colon(setting: str, values: str) -> str:
    return Message("{setting}: {values}", setting=setting, values=values)


def _find_template(policy: Settings) -> str | None:
    builtin_type = get_builtin_type(policy)
    for policy_type, field, value, template in POLICY_LABELS:
        if policy_type == builtin_type and field in policy and value in (_ANY, policy[field]):
            return template
    return None


def _find_main_number(policy: Settings) -> str | None:
    """Return the field that gives a built-in policy its size, if it has one."""
    kind = find_stored_policy_class(policy)
    if kind is None or not get_builtin_type(policy):
        return None
    return next((field for field in ("value", "to", *kind.numbers) if policy.get(field) is not None), None)


def _format_period(policy: Settings) -> str:
    for word, template in _CONDITIONS.items():
        if policy.get(word):
            return Message(template, condition=policy[word])
    return "\N{EN DASH}".join(str(policy[name]) for name in ("start", "end") if name in policy)


def _is_table(value: Any) -> bool:
    return isinstance(value, Mapping) and not is_range_entry(value)
