"""View a comparison of several scenarios as one of its baseline and one other scenario."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from sim.common.schema.measurement import OutcomeValues
from sim.common.schema.outcomes import Outcome
from sim.studies.analysis.results import PerWorldOutcomeProvider, StudyResults

_SCENARIO_TABLES = ("wars", "pact_votes", "assumptions", "reversals", "pact_reversals")
"""The tables that the overview reads."""


@dataclass(frozen=True)
class _SelectedScenarios:
    """The outcomes of some of the scenarios of another source."""

    source: PerWorldOutcomeProvider
    indices: list[int]

    @property
    def outcomes(self) -> Mapping[str, Outcome]:
        return self.source.outcomes

    def units(self, table: str) -> tuple[str, ...]:
        return self.source.units(table)

    def read(self, names: Sequence[str]) -> list[OutcomeValues]:
        return [OutcomeValues(*(array[self.indices] for array in values)) for values in self.source.read(names)]


def pair_with_baseline(stored: StudyResults, per_world: StudyResults, scenario: str) -> StudyResults:
    """Return the results that a comparison of only the baseline and one scenario would have.

    Args:
        stored: The study's results with their tables.
        per_world: The same results with a `source`.
        scenario: Any scenario but the baseline.
    """
    assert per_world.source is not None
    names = (stored.scenarios[0], scenario)
    manifest = stored.manifest.model_copy(
        update={"scenarios": {name: stored.manifest.scenarios[name] for name in names}}
    )
    tables = {table: [row for row in stored.rows(table) if row["scenario"] in names] for table in _SCENARIO_TABLES}
    source = _SelectedScenarios(per_world.source, [stored.scenarios.index(name) for name in names])
    return replace(per_world, manifest=manifest, tables=tables, source=source, _source_cache={})
