"""Choose what a study's answer is about. The headline, the figure's title, "Why:" and `--json` all read the result.

1. What the user selected: the first `--outcome`, for the first `--country`. A country alone means its alignment,
   and the US its gain.
2. Else the scenario's `subject`. Loading a comparison removes it if the user's own changes are part of the effect.
3. Else the alignment of the country to which all that the user changed or varied belongs, or its spending if a demand
   is the only change.
4. Else the chance of an offered pact, or how often defenders win under an imposed one. A pact on the baseline's terms
   whose chance does not clearly change gives way to a clear effect.
5. Else the largest clear effect. If the scenario has the US desert another country, it is that country's alignment.

The first three rules read no result, so they give the same subject with any seed and any number of runs.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from typing import Any, Literal, NamedTuple

from sim.common.schema.manifest import Manifest
from sim.common.schema.outcomes import ALL, define_for_scope
from sim.common.schema.outcomes.builtin import ALIGNMENT, HUB_UTILITY
from sim.common.schema.outcomes.lists import MAIN_HUB_OUTCOMES, PACT_CHANCES, names_of
from sim.common.schema.outcomes.resolver import ScopedOutcome
from sim.common.schema.outcomes.undefended import lacks_defenders
from sim.common.schema.risk_causes import has_yearly_causes
from sim.common.schema.stored_policies import list_builtin_policies
from sim.common.utils.statistics import paired_difference
from sim.errors import InputError, SourceLocation
from sim.output.shared.changed_countries import count_changes, list_changed_countries, list_unsimulated_changes
from sim.studies.analysis.caveats import is_void
from sim.studies.analysis.results import FOCUS_OPTION, Row, StudyResults


class Focus(NamedTuple):
    """The subject of an answer.

    Attributes:
        rule: Which of the five rules chose it.
        selected: The outcome and its place.
        year: The year in which an effect peaks that has faded by the last.
        sentence: The answer's first sentence.
        numbers: The effect that "Why:" explains, by its keys in `--json`.
        varied: The label and the values of each setting of a sweep, without which the sentence cannot be read.
    """

    rule: Literal["selected", "subject", "changed", "pact", "largest"]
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
        return () if self.selected.outcome.name == ALIGNMENT.name else (self.selected.outcome.name,)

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
    pact_outcome: str | None = None,
    find_largest: Callable[[], Focus | None] = lambda: None,
    subject: ScopedOutcome | None = None,
) -> Focus | None:
    """Apply the five rules. A comparison and a sweep each know their pact's outcome and their largest effect."""
    if selected:
        return Focus("selected", pick_selected(selected))
    if list_unsimulated_changes(results.manifest, scenario):
        return None
    if subject:
        return Focus("subject", subject)
    if code := find_changed_country(results, scenario):
        return Focus("changed", scope_outcome(results, ALIGNMENT.name, code))
    if pact_outcome:
        return Focus("pact", scope_outcome(results, pact_outcome))
    largest = find_largest()
    if largest and (code := _find_deserted_country(results, scenario)) and code != largest.country:
        return Focus("changed", scope_outcome(results, ALIGNMENT.name, code))
    return largest


def pick_selected(rows: Sequence[ScopedOutcome]) -> ScopedOutcome:
    """Return the first selected outcome: for the region if no place was named, and else for the first place."""
    return next((row for row in rows if row.outcome.name == rows[0].outcome.name and row.scope == ALL), rows[0])


def scope_outcome(results: StudyResults, name: str, code: str = ALL) -> ScopedOutcome:
    """Return an outcome of the region or of one country."""
    if code == ALL:
        return ScopedOutcome(results.outcomes[name])
    return ScopedOutcome(define_for_scope(results.outcomes[name]), code, results.manifest.country(code), (code,))


def find_subject(results: StudyResults, scenario: str) -> ScopedOutcome | None:
    """Return the outcome that a scenario names as its `subject`, unless the study has no value for it."""
    text = results.manifest.scenarios[scenario].get("subject")
    with suppress(InputError):  # its country or its year is not simulated
        if text and read_row(
            results, scenario, selected := results.outcome_resolver.resolve(text, SourceLocation(text))
        ):
            return selected
    return None


def read_row(results: StudyResults, scenario: str, selected: ScopedOutcome) -> Row | None:
    """Return any outcome's row of the table `comparison`, or that of `levels` in a run. None if it has no value."""
    name = selected.outcome.name
    if is_void(results.manifest, selected, scenario):
        return None
    if results.outcomes.is_standard(name) and not selected.is_group:
        if results.is_comparison:
            return results.effect_rows(name, scenario, selected.kind).get(selected.scope)
        return results.level_rows(scenario, name, selected.kind).get(selected.scope)
    runs = results.measure_runs(selected)
    if runs is None:
        return None
    effect = paired_difference(runs[0], runs[results.scenarios.index(scenario)])._asdict()
    row = {column: float(value) for column, value in effect.items()}
    return {**row, "mean": row["level_b"], "worlds": runs.shape[1]}


def find_changed_country(results: StudyResults, scenario: str) -> str | None:
    """Return the one country to which all of a sweep's dimensions, or all differences from the baseline, belong."""
    owners = list_changed_countries(results.manifest, scenario)
    scenarios = results.manifest.scenarios.values()
    if len(owners) == 1 and all(owners[0] in resolved["include"] for resolved in scenarios):
        return owners[0]
    return None


def _find_deserted_country(results: StudyResults, scenario: str) -> str | None:
    """Return the one country that the hub leaves alone in a scenario's clashes, apart from those of the baseline."""
    manifest = results.manifest
    if manifest.kind == "sweep":
        return None
    usual = list_builtin_policies(manifest.scenarios[results.scenarios[0]], "war") if results.is_comparison else []
    deserted: set[str] = set()
    for clash in list_builtin_policies(manifest.scenarios[scenario], "war"):
        if clash.get("us_response") == "stays_out" and clash not in usual:
            for flashpoint in clash["flashpoints"]:
                deserted.update(manifest.facts.main_claimants.get(flashpoint, ()))
    return deserted.pop() if len(deserted) == 1 else None


def find_selected_country(manifest: Manifest) -> str | None:
    """Return the country whose alignment the latest command on a study asked about, if there is one."""
    name, _, code = manifest.options.get(FOCUS_OPTION, "").rpartition(".")
    return str(code) if name == ALIGNMENT.name and code in manifest.facts.countries else None


def find_advised_actor(manifest: Manifest) -> str | None:
    """Return the selected country, or the hub if the latest command asked about its gain."""
    if manifest.facts.hub and manifest.options.get(FOCUS_OPTION) == HUB_UTILITY.name:
        return manifest.facts.hub.code
    return find_selected_country(manifest)


def is_hub(results: StudyResults, code: str) -> bool:
    """Return whether a code is that of the hub."""
    hub = results.manifest.facts.hub
    return hub is not None and hub.code == code


def find_owner(results: StudyResults, selected: ScopedOutcome) -> str:
    """Return the code of the country or the hub for which `--country` selects an outcome, or else `all`."""
    hub = results.manifest.facts.hub
    return hub.code if hub and selected.key in names_of(MAIN_HUB_OUTCOMES) else selected.scope


def has_causes(results: StudyResults, selected: ScopedOutcome) -> bool:
    """Return whether `explain` can split the effect on an outcome by cause."""
    name = results.get_builtin_name(selected.outcome.name)
    is_alignment = name == ALIGNMENT.name and selected.members == (selected.scope,)
    return is_alignment or name in names_of(PACT_CHANCES) or has_yearly_causes(selected.outcome)


def is_worth_explaining(results: StudyResults, focus: Focus) -> bool:
    """Return whether `explain` would do more than repeat an effect: split it by cause, by place or by change."""
    selected = focus.selected
    if lacks_defenders(results.manifest.facts, selected.outcome, selected.scope) or not results.is_modelled(selected):
        return False
    has_places = selected.scope == ALL and selected.outcome.across != "only"
    return has_causes(results, selected) or has_places or count_changes(results.manifest) > 1
