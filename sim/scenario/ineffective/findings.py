"""`IneffectiveSetting`, which the rules of this package return, and the helpers that they share."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass

from sim.common.schema.parameter_names import to_display_path
from sim.common.utils.messages import make_possessive
from sim.common.utils.notes import InputNote, NoteKind
from sim.scenario.context import ScenarioContext, iter_possible_contexts
from sim.scenario.models import Scenario


@dataclass(frozen=True)
class IneffectiveSetting:
    """A setting that has no effect, or not the one that it suggests.

    Attributes:
        path: Canonical path of the setting.
        message: The explanation, which is printed after the path.
        is_default: Whether the value is a default or part of a definition, and so not a change that the user made.
        kind: The kind of its note.
    """

    path: str
    message: str
    is_default: bool = False
    kind: NoteKind = NoteKind.NO_EFFECT

    def __str__(self) -> str:
        return f"{to_display_path(self.path)} {self.message}"

    def to_note(self, scenario: Scenario) -> InputNote:
        """Return the finding as a note, which names a country's parameter as in `Japan's median_age`."""
        subject = to_display_path(self.path)
        match subject.split("."):
            case ["countries", code, name] if code in scenario.evidence.countries:
                subject = f"{make_possessive(scenario.evidence.countries[code].name)} {name}"
        return InputNote(self.kind, self.path, self.message, subject)


FieldMessages = Iterator[tuple[str, str]]
"""Pairs of a policy's field, or an empty string for the whole policy, and what is wrong with it."""


def format_no_effect_warning(reason: str) -> str:
    """Format the warning that a setting has no effect, with the reason."""
    return f"has no effect: {reason}"


def find_in_every_context(
    scenario: Scenario, find: Callable[[ScenarioContext], Iterable[IneffectiveSetting]]
) -> list[IneffectiveSetting]:
    """Return the findings of a rule that hold whichever of a scenario's conditions do."""
    findings, *others = (list(find(context)) for context in iter_possible_contexts(scenario))
    return [finding for finding in findings if all(finding in other for other in others)]
