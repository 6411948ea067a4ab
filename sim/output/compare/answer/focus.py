"""Choose what a study's answer is about. The headline, the figure's title, "Why:" and `--json` all read the result.

1. What the user selected: the first `--outcome`, for the first `--country`. A country alone means its alignment.
2. Else the alignment of the country to which all that the user changed or varied belongs.
3. Else the chance of a pact, if the baseline offers it too or the offer is the only change.
4. Else the largest clear effect.

Only the last rule reads a result, so the others give the same subject with any seed and any number of runs.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import Any, Literal, NamedTuple

from sim.common.schema.manifest import Manifest
from sim.common.schema.outcomes import ALL, define_for_scope
from sim.common.schema.outcomes.resolver import ScopedOutcome
from sim.common.schema.risk_causes import has_yearly_causes
from sim.output.shared.changed_countries import count_changes, list_changed_countries, list_unsimulated_changes
from sim.studies.analysis.caveats import lacks_defenders
from sim.studies.analysis.main_outcomes import ALIGNMENT, PACT_CHANCES
from sim.studies.analysis.results import FOCUS_OPTION, Row, StudyResults


class Focus(NamedTuple):
    """The subject of an answer.

    Attributes:
        rule: Which of the four rules chose it.
        selected: The outcome and its place.
        year: The year in which an effect peaks that has faded by the last.
        sentence: The answer's first sentence.
        numbers: The effect that "Why:" explains, by its keys in `--json`.
        varied: The label and the values of each setting of a sweep, without which the sentence cannot be read.
    """

    rule: Literal["selected", "changed", "pact", "largest"]
    selected: ScopedOutcome
    year: int | None = None
    sentence: str = ""
    numbers: Mapping[str, Any] = {}
    varied: tuple[str, ...] = ()

    @property
    def country(self) -> str:
        """The code of its country, or `all`."""
        return self.selected.scope if self.selected.kind == "country" and not self.selected.is_group else ALL

    def spell_outcomes(self) -> tuple[str, ...]:
        """Return the `--outcome` with which `explain COUNTRY` opens with this subject."""
        if self.country == ALL:
            return (self.selected.key,)
        return () if self.selected.outcome.name == ALIGNMENT else (self.selected.outcome.name,)

    def to_dict(self) -> dict[str, Any]:
        """Return the keys that name the subject in `--json`."""
        return {
            "rule": self.rule,
            "outcome": self.selected.outcome.name,
            "scope": self.selected.scope,
            "year": self.year,
            **self.numbers,
        }

    def with_effect(self, sentence: str, row: Row | None) -> Focus:
        """Return a copy with its sentence, and with the numbers of its row in the table `comparison`."""
        numbers = {name: row[name] for name in ("level_a", "level_b", "difference") if name in row} if row else {}
        return self._replace(sentence=sentence, numbers=numbers)


def choose_focus(
    results: StudyResults,
    scenario: str,
    selected: Sequence[ScopedOutcome],
    pact_chance: str | None = None,
    find_largest: Callable[[], Focus | None] = lambda: None,
) -> Focus | None:
    """Apply the four rules. A comparison and a sweep each know their pact's chance and their largest effect."""
    if selected:
        return Focus("selected", pick_selected(selected))
    if list_unsimulated_changes(results.manifest, scenario):
        return None
    if code := find_changed_country(results, scenario):
        return Focus("changed", scope_outcome(results, ALIGNMENT, code))
    if pact_chance:
        return Focus("pact", scope_outcome(results, pact_chance))
    return find_largest()


def pick_selected(rows: Sequence[ScopedOutcome]) -> ScopedOutcome:
    """Return the first selected outcome: for the region if no place was named, and else for the first place."""
    return next((row for row in rows if row.outcome.name == rows[0].outcome.name and row.scope == ALL), rows[0])


def scope_outcome(results: StudyResults, name: str, code: str = ALL) -> ScopedOutcome:
    """Return an outcome of the region or of one country."""
    if code == ALL:
        return ScopedOutcome(results.outcomes[name])
    return ScopedOutcome(define_for_scope(results.outcomes[name]), code, results.manifest.country(code), (code,))


def find_changed_country(results: StudyResults, scenario: str) -> str | None:
    """Return the one country to which all of a sweep's dimensions, or all differences from the baseline, belong."""
    owners = list_changed_countries(results.manifest, scenario)
    is_measured = ALIGNMENT not in results.custom_outcomes and ALIGNMENT in results.outcomes
    scenarios = results.manifest.scenarios.values()
    if len(owners) == 1 and is_measured and all(owners[0] in resolved["include"] for resolved in scenarios):
        return owners[0]
    return None


def find_selected_country(manifest: Manifest) -> str | None:
    """Return the country whose alignment the latest command on a study asked about, if there is one."""
    name, _, code = manifest.options.get(FOCUS_OPTION, "").rpartition(".")
    return str(code) if name == ALIGNMENT and code in manifest.facts.countries else None


def has_causes(results: StudyResults, selected: ScopedOutcome) -> bool:
    """Return whether `explain` can split the effect on an outcome by cause."""
    name = results.get_builtin_name(selected.outcome.name)
    is_alignment = name == ALIGNMENT and selected.members == (selected.scope,)
    return is_alignment or name in PACT_CHANCES or has_yearly_causes(selected.outcome)


def is_worth_explaining(results: StudyResults, focus: Focus) -> bool:
    """Return whether `explain` would do more than repeat an effect: split it by cause, by place or by change."""
    selected = focus.selected
    if lacks_defenders(results.manifest.facts, selected.outcome, selected.scope):
        return False
    has_places = selected.scope == ALL and selected.outcome.across != "only"
    return has_causes(results, selected) or has_places or count_changes(results.manifest) > 1
