"""The `pactsim compare` command."""

from __future__ import annotations

from typing import TYPE_CHECKING, Annotated, Any

import typer

from sim.errors import InputError
from sim.pipeline import completion, options
from sim.pipeline.question import Answer, QuestionSession, question
from sim.studies.simulation.run_options import RunOptions

if TYPE_CHECKING:
    from sim.scenario.loader import ScenarioSource
    from sim.scenario.models import Scenario


@question(
    "compare",
    "pactsim compare status_quo asian_nato",
    "pactsim compare asian_nato --set Japan.trust_in_us=0.3",
    'pactsim compare asian_nato --set "KOR.trade_dependence*=0.5"',
    "pactsim compare status_quo asian_nato --set B:tariff=25 --replicates 100",
    has_details=True,
)
@options.add_run_options
def run_scenario_comparison(
    session: QuestionSession,
    scenarios: Annotated[
        list[str],
        typer.Argument(
            metavar="A [B]...",
            help="Scenario names or files. With only one, it is compared before and after the changes.",
            show_default=False,
            autocompletion=completion.complete_scenario_names,
        ),
    ],
    replicates: options.ReplicatesOption = None,
    **run_options: Any,
) -> Answer:
    """Compare scenarios, or one scenario before and after a change.

    Each run uses the same random draws and parameter values in all scenarios,
    so any difference is caused by the scenario. B, C ... are each compared with
    A, which also sets the seed and the number of runs.

    With one scenario, A is the scenario as it is and B has the changes. With
    several, --set changes all; B:path=value or name:path=value changes only one.
    The study folder contains tables, figures and a summary. If you press Ctrl-C,
    the finished runs are saved. Outcomes are based on all runs; the yearly tables
    contain the first 1,000, or the number given by --keep.
    """
    from sim.pipeline.simulate import simulate_and_build_answer
    from sim.studies.simulation.request import RunRequest

    if len(scenarios) == 1:
        loaded = _load_before_and_after(session, scenarios[0], replicates)
    elif scenarios:
        loaded = session.load_scenarios(*scenarios, replicates=replicates)
    else:
        raise InputError.at("compare", "needs at least two scenarios, or one with --set")
    return simulate_and_build_answer(session, RunRequest("compare", loaded, options=RunOptions(**run_options)))


def _load_before_and_after(
    session: QuestionSession, source: ScenarioSource, replicates: int | None
) -> tuple[Scenario, ...]:
    """Load a scenario twice, the second time with the session's overrides."""
    from sim.scenario.study import restrict_overrides_to_second_scenario

    sets = restrict_overrides_to_second_scenario(session.sets)
    before, after = session.load_scenarios(source, source, replicates=replicates, sets=sets)
    if before != after:
        return before, after
    if any(override.startswith("B:") for override in sets):
        raise InputError.at("compare", f"the changes leave {before.name} as it is, so there is nothing to compare")
    name = source if isinstance(source, str) else before.name
    message = "needs at least two scenarios, or one with a change"
    if session.sets:
        message += " (the years, runs and countries simulated are the same before and after)"
    message += f"; to simulate one: pactsim run {name}"
    message += f"; to see the effect of a change: pactsim compare {name} --set Japan.trust_in_us=0.3"
    raise InputError.at("compare", message)
