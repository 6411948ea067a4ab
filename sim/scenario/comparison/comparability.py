"""Check that scenarios simulate the same years and actors, so that their results can be compared."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from sim.errors import InputError, InputProblem, SourceLocation
from sim.scenario.models import Scenario


def check_scenarios_comparable(scenarios: Sequence[Scenario]) -> None:
    """Raise `InputError` unless the scenarios have distinct names and the same years, great powers and countries."""
    names = [scenario.name for scenario in scenarios]
    check_same_scope(scenarios)
    message = "is listed twice with identical settings; change one, e.g. --set B:Japan.trust_in_us=0.2"
    if repeated := [name for index, name in enumerate(names) if name in names[:index]]:
        raise InputError(InputProblem(SourceLocation(name), "", message) for name in repeated)


def check_same_scope(scenarios: Sequence[Scenario], *, allow_other_steps: bool = False, in_file: bool = False) -> None:
    """Raise `InputError` unless the scenarios have the same years, time step, great powers and countries.

    With `in_file`, the advice is what to write in the second scenario's file, for callers without `--until` or `--set`.
    """
    have_same_years = len({(scenario.start, scenario.end) for scenario in scenarios}) == 1
    if not (allow_other_steps and have_same_years) and (problem := _find_period_mismatch(scenarios, in_file)):
        raise InputError([problem])
    if problems := list(_iter_actor_mismatches(scenarios, in_file)):
        raise InputError(problems)


def describe_other_steps_and_flashpoints(scenarios: Sequence[Scenario]) -> Iterator[str]:
    """Yield a warning for each scenario whose time step or flashpoints are not those of the first."""
    first = scenarios[0]
    for scenario in scenarios[1:]:
        if scenario.step != first.step:
            steps = f"{scenario.name} has step {scenario.step:g} and {first.name} has step {first.step:g}"
            yield f"{steps}, so their random events differ and `compare` would refuse them"
        if unmatched := set(scenario.evidence.flashpoints) ^ set(first.evidence.flashpoints):
            places = f"{scenario.name} and {first.name} have different flashpoints ({', '.join(sorted(unmatched))})"
            yield f"{places}, so their regional outcomes cover different places and `compare` would refuse them"


def check_same_flashpoints(scenarios: Sequence[Scenario]) -> None:
    """Raise `InputError` unless the scenarios have the same flashpoints, which the tables of one study require."""
    baseline = scenarios[0]
    problems = []
    for scenario in scenarios[1:]:
        if unmatched := set(scenario.evidence.flashpoints) ^ set(baseline.evidence.flashpoints):
            message = (
                f"has different flashpoints from '{baseline.name}' ({', '.join(sorted(unmatched))}); define each "
                "flashpoint in all compared scenarios, with hazard: 0 where it has no crises"
            )
            problems.append(InputProblem(SourceLocation(scenario.name), "flashpoints", message))
    if problems:
        raise InputError(problems)


def _iter_actor_mismatches(scenarios: Sequence[Scenario], in_file: bool) -> Iterator[InputProblem]:
    baseline = scenarios[0]
    advice = "use --set add+=CODE or --set drop+=CODE"
    if in_file:
        advice = f"write include: [{', '.join(baseline.include)}] in place of its own choice"
    for scenario in scenarios[1:]:
        location = SourceLocation(scenario.name)
        if scenario.roles != baseline.roles:
            message = f"has different great powers from '{baseline.name}', so the two cannot be compared"
            yield InputProblem(location, "powers", message)
        elif unmatched := set(scenario.include) ^ set(baseline.include):
            message = (
                f"has different countries from '{baseline.name}' ({', '.join(sorted(unmatched))}); compared scenarios "
                f"must have the same countries: {advice}"
            )
            yield InputProblem(location, "include", message)


def _find_period_mismatch(scenarios: Sequence[Scenario], in_file: bool) -> InputProblem | None:
    """Return a problem that lists each scenario's period, or None if all have the same years and time step."""
    names_by_period: dict[str, list[str]] = {}
    for scenario in scenarios:
        period = f"{scenario.start}-{scenario.end}"
        if scenario.step != 1.0:
            period += f" in steps of {scenario.step:g}"
        names = names_by_period.setdefault(period, [])
        if scenario.name not in names:
            names.append(scenario.name)
    if len(names_by_period) < 2:
        return None

    periods = "; ".join(f"{', '.join(names)}: {period}" for period, names in names_by_period.items())
    message = f"must cover the same years to be compared ({periods})"
    if len({scenario.start for scenario in scenarios}) == 1:
        ends = {scenario.end for scenario in scenarios}
        steps = {scenario.step for scenario in scenarios}
        if len(ends) > 1 and in_file:
            message += f"; write horizon: {scenarios[0].end} in the scenario's file"
        elif len(ends) > 1:
            message += (
                f"; use --until {max(ends)} to lengthen the shorter, or --until {min(ends)} to shorten the longer"
            )
        if len(steps) > 1 and in_file:
            message += f"; write step: {scenarios[0].step:g} in the scenario's file"
        elif len(steps) > 1:
            message += f"; use --set step={min(steps):g} to give all the same step"
    return InputProblem(SourceLocation("scenarios"), "", message)
