"""Keep the meaning of the scenarios that were stored before format 3, in studies and in files that Pactsim wrote.

Until then, an exemption for allies did not reach the members of a pact, and overlapping strengths multiplied.
The page's `link-upgrade.js` does the same for links.
"""

from __future__ import annotations

import datetime
import math
import re
from collections.abc import Iterator
from typing import Any

from sim.common.parsing.scalars import to_decimal_year
from sim.common.parsing.yaml_tree import YamlNode, replace_in_tree, yaml_node_from_data

STRENGTH_TYPES = ("coercion", "inducement", "assertiveness")

FORMAT_COMMENT = "# Format 3\n"
"""Marks the saved sweeps, games and downloads that need no migration."""

_RECORD = re.compile(r"# (To repeat this sweep, run: pactsim sweep|A saved classroom game)")
_DOWNLOAD = re.compile(r"^# pactsim \d+\.\d+\S*, inputs ", re.MULTILINE)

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
    varies_exemption = ".exempt.ally" in str(content)  # in a sweep, whose tariffs need not have that key

    def migrate(value: Any, key: str = "") -> Any:
        if isinstance(value, dict):
            return {name: migrate(item, name) for name, item in value.items()}
        if not isinstance(value, list):
            return value
        if key != "policies" or not all(isinstance(policy, dict) for policy in value):
            return list(map(migrate, value))
        policies = [_keep_members_paying(policy, varies_exemption) for policy in value]
        return [*policies, *_restart_strengths(policies)]

    return migrate(content)


def _keep_members_paying(policy: Entry, varies_exemption: bool) -> Entry:
    exempt = policy.get("exempt") or {}
    if policy.get("type") == "tariff" and (varies_exemption or "ally" in exempt):
        return {**policy, "exempt": {**exempt, "pact": exempt.get("pact", 0.0)}}
    return policy


def _restart_strengths(policies: list[Entry]) -> Iterator[Entry]:
    """Yield a copy of each strength for each later start of its type. Strengths that start together still multiply.

    Their product could exceed the limit of the field.
    """
    dated = [policy for policy in policies if "start" in policy and not (policy.get("when") or policy.get("while"))]
    for policy_type in STRENGTH_TYPES:
        alike = [policy for policy in dated if policy.get("type") == policy_type]
        starts = {_read_time(policy["start"]): policy["start"] for policy in alike}
        for policy in alike:
            start = _read_time(policy["start"])
            end = start + (policy.get("duration") or math.inf)
            if policy.get("end"):
                end = _read_time(policy["end"], closing=True)
            for time in sorted(time for time in starts if start < time < end):
                copy = {name: value for name, value in policy.items() if name != "id"} | {"start": starts[time]}
                yield copy | ({"duration": end - time} if policy.get("duration") else {})


def _read_time(moment: int | str | datetime.date, *, closing: bool = False) -> float:
    return to_decimal_year(datetime.date.fromisoformat(moment) if isinstance(moment, str) else moment, closing=closing)
