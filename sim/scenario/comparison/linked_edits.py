"""Find the edits that one setting makes together, so that they count as one change."""

from __future__ import annotations

from collections.abc import Sequence

from sim.common.schema.stored_policies import TAXED_POWER
from sim.policy.builtin import FormalPact, Tariff
from sim.scenario.comparison.edits import ScenarioEdit


def find_exchanged_tariffs(edits: Sequence[ScenarioEdit]) -> list[ScenarioEdit]:
    """Return one rate and the tariffs whose place it takes, or that take its place. Empty if there are none."""
    tariffs = {edit: edit.policy for edit in edits if edit.is_whole_policy and isinstance(edit.policy, Tariff)}
    for edit, tariff in tariffs.items():
        others = [
            other for other in tariffs if bool(other.after) != bool(edit.after) and _covers(tariff, tariffs[other])
        ]
        if tariff.rate is not None and others:
            return [other for other in tariffs if other is edit or other in others]
    return []


def _covers(tariff: Tariff, other: Tariff) -> bool:
    payers = set(other.countries or ())
    if not tariff.countries:
        return TAXED_POWER not in payers
    return bool(payers) and payers <= set(tariff.countries)


def find_resized_pact(edits: Sequence[ScenarioEdit]) -> list[ScenarioEdit]:
    """Return a pact's invitees, and the numbers of members that had to shrink to fit the shorter list."""
    fields = {
        edit.parts[-1]: edit for edit in edits if isinstance(edit.policy, FormalPact) and not edit.is_whole_policy
    }
    if "invited" not in fields:
        return []
    invited = fields["invited"]
    fewest = min(map(len, (*invited.before.values(), *invited.after.values())))
    numbers = [fields[name] for name in ("quorum", "minimum") if name in fields]
    linked = [edit for edit in numbers if min([*edit.before.values(), *edit.after.values()]) == fewest]
    return [invited, *linked] if linked else []
