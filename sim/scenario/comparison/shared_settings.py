"""Give the scenarios of a study one seed, one kind of draws and one number of runs."""

from __future__ import annotations

from collections.abc import Collection, Sequence

from sim.common.utils.formatting import join_first_words
from sim.errors import InputError, InputProblem, SourceLocation
from sim.scenario.models import STUDY_WIDE_SETTINGS, Scenario

_MAX_NAMED_SCENARIOS = 4

_OPTIONS = {"seed": "--seed {}", "draws": "--set draws={}", "replicates": "--runs {}"}


def format_shared_option(name: str, value: object) -> str:
    """Return the option that gives a study-wide setting to all scenarios, such as `--runs 200`."""
    return _OPTIONS[name].format(value)


def share_study_wide_settings(scenarios: Sequence[Scenario], unused: Collection[str] = ()) -> tuple[Scenario, ...]:
    """Give all scenarios the study-wide settings that the user wrote in any of them, or else those of the first.

    Args:
        scenarios: The scenarios of a study.
        unused: Settings that the study replaces, so that the scenarios may disagree on them.

    Raises:
        InputError: If the user wrote different values.
    """
    if len({scenario.start for scenario in scenarios}) != 1:
        return tuple(scenarios)  # scenarios with different base years cannot be compared
    settings = {}
    problems = []
    for name in STUDY_WIDE_SETTINGS:
        authors = [scenario for scenario in scenarios if name in scenario.own_keys] or [scenarios[0]]
        settings[name] = getattr(authors[0], name)
        if name not in unused and any(getattr(author, name) != settings[name] for author in authors):
            problems.append(_describe_disagreement(name, authors))
    if problems:
        raise InputError(problems)
    return tuple(scenario.model_copy(update=settings) for scenario in scenarios)


def _describe_disagreement(name: str, scenarios: Sequence[Scenario]) -> InputProblem:
    first_by_value: dict[object, str] = {}
    for scenario in scenarios:
        first_by_value.setdefault(getattr(scenario, name), scenario.name)
    values = join_first_words([f"{value} in {owner}" for value, owner in first_by_value.items()], _MAX_NAMED_SCENARIOS)
    first, second, *_ = (format_shared_option(name, value) for value in first_by_value)
    advice = f"give them the same value, or use {first} or {second}"
    message = f"is {values}, but compared scenarios share their runs; {advice}"
    return InputProblem(SourceLocation("scenarios"), "runs" if name == "replicates" else name, message)
