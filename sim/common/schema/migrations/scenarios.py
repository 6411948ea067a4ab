"""Keep the meaning of the scenarios that were stored before format 3, in studies and in files that Pactsim wrote.

Until then, an exemption for allies did not reach the members of a pact, the exempt missed a cut in a `rate`, and
overlapping strengths multiplied. The page's `link-upgrade.js` does the same for links.
"""

from __future__ import annotations

import datetime
import math
import re
from collections.abc import Iterable, Iterator
from typing import Any

from sim.common.parsing.scalars import to_decimal_year
from sim.common.parsing.yaml_tree import YamlNode, replace_in_tree, yaml_node_from_data

STRENGTH_TYPES = ("coercion", "inducement", "assertiveness")

FORMAT_COMMENT = "# Format 3\n"
"""Marks the saved sweeps, games and downloads that need no migration."""

_RECORD = re.compile(r"# (To repeat this sweep, run: pactsim sweep|A saved classroom game)")
_DOWNLOAD = re.compile(r"^# pactsim \d+\.\d+\S*, inputs ", re.MULTILINE)
_VARIED_FIELD = re.compile(r"([\w-]+)]?\.(strength|start|end|duration)\b")
_VARIED_TARIFF_TERM = re.compile(r"\.(rate|exempt\.\w+)\b")

Entry = dict[str, Any]


def is_resolved_file(text: str) -> bool:
    """Return whether Pactsim wrote a file with bare numbers. Today's downloads from the page spell out their units."""
    return bool(_RECORD.match(text) or (_DOWNLOAD.search(text) and FORMAT_COMMENT.strip() not in text))


def open_written_file(tree: YamlNode, text: str) -> YamlNode:
    """Return the content of a file, which is migrated and marked as resolved if Pactsim wrote it."""
    if not is_resolved_file(text):
        return tree
    if FORMAT_COMMENT.strip() not in text and (migrated := migrate_scenarios(tree.data)) != tree.data:
        tree = yaml_node_from_data(migrated, tree.value_location)
    return replace_in_tree(tree, is_resolved=True)


def migrate_scenarios(content: Any) -> Any:
    """Restate every list of policies within a manifest, a plan or a file."""
    text = str(content)
    is_sweep = isinstance(content, dict) and ("design" in content or content.get("kind") == "sweep")
    varied = set(_VARIED_FIELD.findall(text)) if is_sweep else set()
    varied_terms = set(_VARIED_TARIFF_TERM.findall(text)) if is_sweep else set()

    def migrate(value: Any) -> Any:
        if isinstance(value, list):
            return list(map(migrate, value))
        if not isinstance(value, dict):
            return value
        policies = value.get("policies")
        if not (isinstance(policies, list) and all(isinstance(policy, dict) for policy in policies)):
            return {name: migrate(item) for name, item in value.items()}
        policies = [_restate_exemption(policy, varied_terms) for policy in policies]
        for policy_type in STRENGTH_TYPES:
            if varied:
                policies = _separate_varied_strengths(policies, policy_type, varied, value)
            alike = list(_select_dated(policies, policy_type).values())
            policies += [copy for policy in alike for copy in _restart_strength(policy, alike)]
        return {**value, "policies": policies}

    return migrate(content)


def _restate_exemption(policy: Entry, varied_terms: set[str]) -> Entry:
    """Spell out whom a tariff's exemption reached. A sweep can vary terms that its stored tariffs do not have."""
    if policy.get("type") != "tariff":
        return policy
    exempt = policy.get("exempt") or {}
    has_rate = policy.get("rate") is not None or "rate" in varied_terms
    if has_rate and (exempt or varied_terms - {"rate"}):
        policy = {**policy, "exempt_from_cut": True}
    if "ally" in exempt or "exempt.ally" in varied_terms:
        policy = {**policy, "exempt": {**exempt, "pact": exempt.get("pact", 0.0)}}
    return policy


def _select_dated(policies: list[Entry], policy_type: str) -> dict[int, Entry]:
    """Return the policies of a type that have a start and no condition, by position."""
    return {
        index: policy
        for index, policy in enumerate(policies)
        if policy.get("type") == policy_type and "start" in policy and not (policy.get("when") or policy.get("while"))
    }


def _restart_strength(policy: Entry, alike: Iterable[Entry]) -> Iterator[Entry]:
    """Yield a copy of a strength for each later start of its type. Strengths that start together still multiply.

    Their product could exceed the limit of the field.
    """
    starts = {_read_time(other["start"]): other["start"] for other in alike}
    start = _read_time(policy["start"])
    end = start + (policy.get("duration") or math.inf)
    if policy.get("end"):
        end = _read_time(policy["end"], closing=True)
    for time in sorted(time for time in starts if start < time < end):
        copy = {name: value for name, value in policy.items() if name != "id"} | {"start": starts[time]}
        yield copy | ({"duration": end - time} if policy.get("duration") else {})


def _separate_varied_strengths(
    policies: list[Entry], policy_type: str, varied: set[tuple[str, str]], scenario: Entry
) -> list[Entry]:
    """Give all strengths of a type but one a condition that always holds, if copies would not follow a sweep.

    A strength with a condition still multiplies the others, but it cannot act in the first step.

    Args:
        policies: The policies of the scenario.
        policy_type: One of `STRENGTH_TYPES`.
        varied: The id or position of each policy that the sweep varies, with the field.
        scenario: The stored scenario.
    """
    alike = _select_dated(policies, policy_type)
    swept = []
    for index, policy in alike.items():
        fields = {field for name, field in varied if name in (policy.get("id"), str(index))}
        if fields - {"strength"} or (fields and any(_restart_strength(policy, alike.values()))):
            swept.append(index)
    if not swept or not {"horizon", "step"} <= scenario.keys():  # an edited file may lack them
        return policies
    base_year = scenario["horizon"]["start"]
    early = [index for index, policy in alike.items() if _read_time(policy["start"]) < base_year + scenario["step"]]
    conditional = alike.keys() - (early or swept[:1])
    condition = {"when": f"year >= {base_year}"}
    return [policy | condition if index in conditional else policy for index, policy in enumerate(policies)]


def _read_time(moment: int | str | datetime.date, *, closing: bool = False) -> float:
    return to_decimal_year(datetime.date.fromisoformat(moment) if isinstance(moment, str) else moment, closing=closing)
