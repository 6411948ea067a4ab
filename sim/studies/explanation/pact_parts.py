"""Build the table `pact_parts`: whose decision changed a pact's chance, and why.

Only the runs in which the pact forms in exactly one scenario change its chance. Each is shared equally among the
countries that last signed in that scenario, but held out in the other. It goes to the hub if only its consent was
missing, and otherwise to the terms. The parts therefore add up in every run.
"""

from __future__ import annotations

from collections.abc import Generator, Iterator, Sequence
from contextlib import closing
from typing import Any, NamedTuple

import numpy as np

from sim.common.schema.causes import TERMS_PART, describe_cause
from sim.common.schema.labels import build_power_name_placeholders
from sim.common.schema.metadata import StudyReferenceData
from sim.common.utils.formatting import add_article_to_country_name
from sim.common.utils.messages import Message, capitalize_first, join_list, translatable
from sim.common.utils.resumable import run_to_completion
from sim.common.utils.statistics import mean_with_confidence_interval
from sim.model.mechanisms.offers import negotiate_pact
from sim.model.numerics import Floats
from sim.model.phases import iter_year_phases, record_year
from sim.studies.explanation.cause_inputs import SIGNING
from sim.studies.explanation.holdouts import PACT_CAUSES, Holdouts, PactDecisions, find_holdouts, find_other_obstacles
from sim.studies.simulation.batches import split_into_batches
from sim.studies.simulation.factory import ModelFactory, WorldIds
from sim.studies.simulation.runner import ProgressCallback
from sim.studies.simulation.workers import map_jobs_across_workers

_INVITEE_PHRASES = translatable(
    {
        (True, True): (
            "relying on {needed} instead of {left_out}, which would have signed",
            "relying on {left_out} instead of {needed}, which held out",
        ),
        (True, False): ("leaving out {left_out}, which would have signed", "the signature of {left_out}"),
        (False, True): ("relying on {needed}, which held out", "doing without {needed}, which held out"),
    }
)
"""By whether a signatory is left out and whether another country is needed: for a lower and for a higher chance."""

_MIN_SHARE = 0.25  # of the most frequent country's weight


class _HoldoutJob(NamedTuple):
    """Runs in which the pact forms by a year only in the scenario (`sign` 1), or only in the baseline (-1)."""

    ids: WorldIds
    sign: int
    year: int


def simulate_holdouts(
    factory: ModelFactory, changes: Floats, year: int, workers: int | None, progress: ProgressCallback
) -> Holdouts:
    """Find who held out in the runs that differ. The result has those runs only, and the signs of the effect.

    Args:
        factory: Builds the models of the baseline and the scenario.
        changes: For each run, 1 if the pact forms only in the scenario, and -1 if only in the baseline.
        year: The deadline.
        workers: Number of processes.
        progress: Called with the number of finished runs, summed over scenarios.
    """
    jobs = _plan_holdout_jobs(np.arange(len(changes)), changes, year)
    n_changed = sum(len(job.ids) for job in jobs)
    progress(2 * (len(changes) - n_changed))

    batches = []
    with closing(map_jobs_across_workers(factory, _run_holdout_job, jobs, 2 * n_changed, workers)) as results:
        for job, holdouts in zip(jobs, results, strict=True):
            batches.append(holdouts)
            progress(2 * len(job.ids))
    return _join_holdouts(factory, batches)


def iter_holdout_steps(
    factory: ModelFactory, ids: WorldIds, changes: Floats, year: int
) -> Generator[None, None, Holdouts]:
    """Do the work of `simulate_holdouts` for some runs in this process, yielding before each step."""
    batches = []
    for job in _plan_holdout_jobs(ids, changes, year):
        holdouts = yield from _iter_holdout_job(factory, job)
        batches.append(holdouts)
    return _join_holdouts(factory, batches)


def _plan_holdout_jobs(ids: WorldIds, changes: Floats, year: int) -> list[_HoldoutJob]:
    jobs = []
    for sign in (-1, 1):
        jobs += [_HoldoutJob(batch, sign, year) for batch in split_into_batches(ids[changes == sign].tolist())]
    return jobs


def _join_holdouts(factory: ModelFactory, batches: Sequence[Holdouts]) -> Holdouts:
    empty = Holdouts.create_empty(len(factory.scenario_arrays[0].evidence.countries), 0)
    return Holdouts._make(np.concatenate(arrays, axis=-1) for arrays in zip(empty, *batches, strict=True))


def _run_holdout_job(factory: ModelFactory, job: _HoldoutJob) -> Holdouts:
    return run_to_completion(_iter_holdout_job(factory, job))


def _iter_holdout_job(factory: ModelFactory, job: _HoldoutJob) -> Generator[None, None, Holdouts]:
    scenario = factory.scenarios[0]
    n_steps = round((job.year + 1 - scenario.start) / scenario.step)
    behind, ahead = factory.build_models(job.ids)
    if job.sign < 0:  # the pact forms in `ahead`
        behind, ahead = ahead, behind
    latest = Holdouts.create_empty(len(ahead.state.posture), ahead.worlds)
    is_open = np.ones(ahead.worlds, np.bool_)

    try:
        while ahead.t < n_steps and is_open.any():
            yield
            with np.errstate(all="ignore"):  # extreme parameters may overflow
                for phase, _same_phase in zip(iter_year_phases(behind), iter_year_phases(ahead), strict=True):
                    if phase is negotiate_pact:
                        current = find_holdouts(PactDecisions(behind), PactDecisions(ahead), is_open)
                        latest = latest.replace_worlds(current.is_found, current)
                    elif phase is record_year:
                        has_formed = is_open & ahead.state.pact
                        is_unexplained = behind.state.hub_blocks | ~latest.is_found
                        latest = latest.replace_worlds(has_formed & is_unexplained, find_other_obstacles(behind, ahead))
                        is_open = is_open & ~has_formed
    finally:
        behind.release()
        ahead.release()
    return Holdouts._make(job.sign * values / latest.shares.sum(0) for values in latest)


def iter_pact_parts(
    holdouts: Holdouts, n_runs: int, countries: tuple[str, ...], facts: StudyReferenceData
) -> Iterator[dict[str, Any]]:
    """Yield a row for the total, and one for everyone who held out in any of `n_runs` runs, the largest first."""
    labels = {code: facts.countries[code].name for code in countries}
    labels["hub"] = capitalize_first(build_power_name_placeholders(facts)["hub"])
    labels[TERMS_PART] = Message("Terms or timing")

    rows = []
    for actor, (part, label) in enumerate(labels.items()):
        if holdouts.shares[actor].any():
            row = _summarise_part(part, label, holdouts.shares[actor], n_runs)
            if row["ci_low"] > 0 or row["ci_high"] < 0:  # noise has no cause
                cause, direction = _find_main_cause(holdouts, actor)
                row |= {"cause": cause, "phrase": describe_cause(cause, direction, facts)}
                if cause in ("needed", "invitees"):
                    row["phrase"] = _describe_invitees(holdouts, actor, countries, facts)
            rows.append(row)
    yield _summarise_part("total", "Total", holdouts.shares.sum(0).round(), n_runs)
    yield from sorted(rows, key=lambda row: -abs(row["difference"]))


def _describe_invitees(holdouts: Holdouts, actor: int, countries: Sequence[str], facts: StudyReferenceData) -> str:
    """Name who signs in one scenario but is not invited in the other, and the actor if it has to sign there."""
    names = [add_article_to_country_name(facts.countries[code].name) for code in countries]
    sign = np.sign(holdouts.shares[actor].sum())
    totals = np.maximum(sign * holdouts.left_out[: len(names)], 0).sum(-1)
    main = [name for name, total in zip(names, totals, strict=True) if total > _MIN_SHARE * totals.max()]
    left_out = join_list(main) if main else ""
    needed = names[actor] if actor < len(names) else ""
    return Message(_INVITEE_PHRASES[bool(left_out), bool(needed)][int(sign > 0)], left_out=left_out, needed=needed)


def _summarise_part(part: str, label: str, shares: Floats, n_runs: int) -> dict[str, Any]:
    mean, low, high = map(float, mean_with_confidence_interval(np.pad(shares, (0, n_runs - len(shares)))))
    interval = {"ci_low": low, "ci_high": high}
    return {"part": part, "label": label, "difference": mean, **interval, "worlds": n_runs, "cause": "", "phrase": ""}


def _find_main_cause(holdouts: Holdouts, actor: int) -> tuple[str, float]:
    """Return the cause that does most in the direction of an actor's part, and whether it has risen or fallen."""
    sign = np.sign(holdouts.shares[actor].sum())
    cause = list(PACT_CAUSES)[np.argmax(sign * holdouts.causes[:, actor].sum(-1))]
    if cause in SIGNING.causes:
        return cause, SIGNING.find_direction(cause, holdouts.input_weights[:, actor].sum(-1))
    return cause, sign * PACT_CAUSES[cause]
